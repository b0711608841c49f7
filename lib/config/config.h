/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Turns flat keys into a checked and complete struct config. The keys are those of cmap,
 * or those of corosync.conf with its sections joined by dots. Pure: confile.c and confmap.c
 * read the keys.
 */
#ifndef QARB_CONFIG_CONFIG_H
#define QARB_CONFIG_CONFIG_H

#include <stddef.h>

#include "model/config.h"

enum {
	CONFIG_KEY_SIZE = 256,
	CONFIG_VALUE_SIZE = 256,
	CONFIG_ITEMS_MAX = 1024,
	CONFIG_PROBLEMS_MAX = 32,
	CONFIG_LINE_SIZE = 400,
};

struct config_item {
	char key[CONFIG_KEY_SIZE];
	char value[CONFIG_VALUE_SIZE];
};

/* Keys in any order; the last value of a repeated key counts. About half a MiB: never an
 * automatic variable. */
struct config_items {
	uint32_t count;
	uint32_t dropped;		/* did not fit */
	char too_long[CONFIG_KEY_SIZE]; /* a key whose value does not fit; empty: there is none */
	char twice[CONFIG_KEY_SIZE];	/* one of the device that a file has more than once */
	struct config_item item[CONFIG_ITEMS_MAX];
};

/* One line for each problem: `key = value: allowed ...: why`. */
struct config_problems {
	uint32_t count; /* may be above CONFIG_PROBLEMS_MAX: the rest is not kept */
	uint32_t votes; /* of these: device votes that do not fit the algorithm */
	char line[CONFIG_PROBLEMS_MAX][CONFIG_LINE_SIZE];
};

void config_add(struct config_items *items, const char *key, const char *value);
/* returns: the value, NULL if the key is not there. */
const char *config_find(const struct config_items *items, const char *key);

/* Every different NAME of the keys prefix.NAME.anything, in the order of the items.
 * in and out: at, 0 at first.  returns: false when there is no more. */
bool config_next_name(const struct config_items *items, const char *prefix, uint32_t *at,
		      char *name, size_t size);
/* A whole number up to max, without sign, blanks or unit. */
bool config_number(const char *text, uint64_t max, uint64_t *number);
/* Copy a name that is shown in tables and typed by people: no blanks, no control characters.
 * returns: whether it is valid and fits. */
bool config_copy_name(char *to, size_t size, const char *from);

/* Check and complete the configuration. The running corosync's own values
 * (runtime.config.totem.token, ...consensus, runtime.votequorum.this_node_id) count if they are
 * given. Otherwise they are derived in the same way as corosync does it.
 * out: c, meaningful only on RC_OK and with config_only_votes(); problems, all of them.
 * returns: RC_OK | RC_REFUSED. */
RC_MUST_CHECK enum rc config_parse(const struct config_items *items, struct config *c,
				   struct config_problems *problems);

/* The program that is run when an arbiter is lost or is back (qarbd/checks/arbhook.h). It is not
 * in struct config, because no decision needs it and nodes may differ in it. */
struct config_hook {
	char program[CHECK_PROGRAM_SIZE]; /* with its arguments; empty: none */
};

/* in: items, which config_parse() has accepted. */
void config_hook(const struct config_items *items, struct config_hook *hook);

/* Read only totem's times, from a configuration that may otherwise be refused.
 * out: c, its nodes and policy.token_ms and consensus_ms; problems, those of the node list and of
 * these times. */
void config_totem(const struct config_items *items, struct config *c,
		  struct config_problems *problems);

/* Does the file name a quorum device of any model? */
bool config_has_device(const struct config_items *items);

/* Are the device's votes the only reason for the refusal? Wrong votes affect which partition
 * can be quorate, but never make two partitions quorate, because votequorum needs a majority of
 * all votes. So a cluster that has run with them goes on, and logs that. Then c of
 * config_parse() is complete. */
bool config_only_votes(const struct config_problems *problems);

/* Check the times of a policy that timing_derive() completed.
 * out: problems, with one more line if a time is unsafe or impossible. */
void config_check_times(const struct policy *y, struct config_problems *problems);

/* Warn of settings that are valid but not recommended.
 * in: c, which config_parse() made of items.
 * out: warnings, a line each, `key = value: why`. */
void config_warn(const struct config_items *items, const struct config *c,
		 struct config_problems *warnings);

/* The part of config_warn() about times that can cost quorum. It needs only the policy.
 * in and out: warnings, with at most one more line.  returns: whether it added one. */
bool config_warn_quorum(const struct policy *y, struct config_problems *warnings);

/* May `next` replace `now` in a running daemon?
 * out: problems, one line for each change that needs a restart.
 * returns: RC_OK | RC_REFUSED. */
RC_MUST_CHECK enum rc config_reload_check(const struct config *now, const struct config *next,
					  struct config_problems *problems);

/* corosync takes quorum.device.timeout and sync_timeout from every reload, even from one that is
 * refused here, and votequorum uses them.
 * in: items, refused; now, in force.
 * out: next, `now` with these two values as corosync has them.
 * returns: whether that differs from `now`. */
bool config_follow_corosync(const struct config_items *items, const struct config *now,
			    struct config *next);
/* corosync refused a reload and has deleted keys from its map. votequorum goes on with the times
 * that it had, but takes those of the map when another key of the map is changed. It is not known
 * which times it uses, so allow for the longer ones.
 * in: items, of that map; now, in force.
 * out: next, `now` with the longer times.
 * returns: whether that differs from `now`. */
bool config_follow_longest(const struct config_items *items, const struct config *now,
			   struct config *next);

#endif
