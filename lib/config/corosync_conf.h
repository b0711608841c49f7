/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads corosync.conf without a running corosync. The names of sections are joined by dots, as in
 * cmap. Nodes are numbered in the order of the file, and the sections interface by their link.
 */
#ifndef QARB_CONFIG_COROSYNC_CONF_H
#define QARB_CONFIG_COROSYNC_CONF_H

#include <stdio.h>

#include "config/config.h"

/* in: path.  out: items, emptied first; error, one line that begins with the path, empty on
 * RC_OK.
 * returns: RC_OK | RC_NOTFOUND | RC_REFUSED (not permitted) | RC_IO | RC_SYNTAX. */
enum rc corosync_conf_read(const char *path, struct config_items *items, char *error,
			   size_t error_size);

/* Read the file without parsing it.  in: path, nullptr for standard input.
 * out: text and its size. The caller frees text, which is nullptr after an error. Errors are
 * reported as in corosync_conf_read(). */
enum rc corosync_conf_load(const char *path, char **text, size_t *size, char *error,
			   size_t error_size);

/* As corosync_conf_read(), for a text in memory, and without config_derive_node_ids(). The error
 * begins with the line number. */
enum rc corosync_conf_parse(const char *text, size_t size, struct config_items *items, char *error,
			    size_t error_size);

enum { COROSYNC_CONF_DEPTH_MAX = 16 };

/* The state of reading a text line by line. */
struct corosync_conf_reader {
	const char *line;	      /* the current line */
	size_t length;		      /* of the line, with its line end */
	char mark;		      /* '{', ':' or '}'; 0 for a comment or an empty line */
	char path[CONFIG_KEY_SIZE];   /* the line's key, or else its section and a dot */
	char prefix[CONFIG_KEY_SIZE]; /* the open sections: "quorum.device." */
	enum rc rc;
	const char *end;
	struct config_items *items;
	char error[CONFIG_LINE_SIZE];
	unsigned line_number;
	unsigned depth;
	size_t prefix_length[COROSYNC_CONF_DEPTH_MAX]; /* length of prefix outside each section */
	unsigned node_count;			       /* nodelist.node sections so far */
	unsigned node_lists;			       /* nodelist sections after the first node */
};

/* Like corosync_conf_parse(), but each call of corosync_conf_next() reads one line. It returns
 * false at the end of the text and after an error, and f->rc then has the result. */
struct corosync_conf_reader corosync_conf_begin(const char *text, size_t size,
						struct config_items *items);
bool corosync_conf_next(struct corosync_conf_reader *f);

/* Print each problem with the prefix `what`, and then the number of dropped lines. */
void corosync_conf_show(FILE *f, const char *what, const struct config_problems *p);

#endif
