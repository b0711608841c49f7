/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Edits the text of corosync.conf in memory. Keys and sections are named by their path in cmap.
 * Comments, order, indentation and line ends stay as the administrator wrote them.
 *
 * An edit that is already made changes nothing. After an error, each function prints the reason and
 * ends the program.
 */
#ifndef QARBCTL_NODE_CONF_H
#define QARBCTL_NODE_CONF_H

#include "config/config.h"

/* The struct is too large for the stack. It must be zero at first. */
struct conf {
	char *text;
	const char *origin; /* the text as change_begin() loaded it, or nullptr */
	/* If the arbiter of the text or of the origin is a qnetd: whether qarbd is the device. */
	bool taken_over, origin_taken_over;
	struct config_items items;	/* the keys of the text */
	struct config_problems notes;	/* what the administrator must know of the edits */
	struct config_problems reasons; /* why they chose their values, for --verbose */
};

/* Begin with a file, or with a copy of a text.  in: path, nullptr for CTL_CONFIG. */
void conf_load(struct conf *f, const char *path);
void conf_begin(struct conf *f, const char *text);

/* Set a key, and add the sections that it needs. Neither text may be a part of f. */
void conf_set(struct conf *f, const char *key, const char *value);
void conf_set_number(struct conf *f, const char *key, uint32_t value);
/* Add a section that has only this id behind the last node. The file must have a node. */
void conf_add_node(struct conf *f, uint32_t node_id);
/* Remove a key, or a section with all that is in it. */
void conf_remove(struct conf *f, const char *path);
/* The same, and remove each section within the section qarb that is empty then. */
void conf_unset(struct conf *f, const char *path);

/* Whether the key has this value, in any case. */
bool conf_has(const struct conf *f, const char *key, const char *value);
bool conf_has_key_in(const struct conf *f, const char *section);
/* Whether the text has the section, even an empty one. */
bool conf_has_section(const struct conf *f, const char *section);

/* Whether qarb is the quorum device, and uses disks or witnesses. */
bool conf_has_slots(const struct conf *f);
/* Set timeout, sync_timeout and dead_ms. */
void conf_set_times(struct conf *f, const struct policy *p);
/* returns: the path of `word` in the section of this node, as text_make(). */
const char *conf_node_key(const struct conf *f, uint32_t node_id, const char *word);
void conf_remove_node(struct conf *f, uint32_t node_id);

#endif
