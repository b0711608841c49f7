/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a command asks of the engine that changes the cluster, apart from the new corosync.conf.
 * Below, "the file" is corosync.conf. */
#ifndef QARBCTL_NODE_OPTIONS_H
#define QARBCTL_NODE_OPTIONS_H

#include "qarbctl/node/conf.h"

struct change_options {
	bool yes;
	bool dry_run;
	bool verbose; /* the plan also has the diff, the steps, the reasons and all costs */
	bool no_ssh;
	const char *ssh_user; /* nullptr: as ssh_config says */
	bool initialise;      /* initialise the arbiters even if they stay the same */
	bool repair;	      /* do that if the file stays the same, and a node has no vote */
	bool undo;	      /* take back an unfinished change by undoing its steps */
	bool reverts;	      /* the new file takes back the last change, which may be unfinished */
	bool of_arbiters;     /* only the arbiters change, which also works while nodes are off */
	bool others_are_off;  /* leave out the nodes that are no members */
	bool lacks_history;   /* the new file has no device only because the old one is not known */
	bool temporary;	      /* the removed node will be added again, so Pacemaker keeps it */
	/* Pacemaker's transition-delay is set or removed together with the new file. */
	bool adds_delay, drops_delay;
	/* The new file of an unfinished change, with what was edited since; or nullptr. */
	const char *edited_goal;
	/* The plan shows the errors and warnings that `qarb-crm check` finds. */
	bool shows_pacemaker;
};

/* Whether one of the following options was given. */
static inline bool change_options_given(const struct change_options *o)
{
	return o->yes || o->dry_run || o->verbose || o->no_ssh || o->ssh_user != nullptr;
}

/* The rows of a command's option table, and their help. */
/* clang-format off */
#define CHANGE_OPTIONS(o)                                                                          \
	{ "yes", 'y', .flag = &(o).yes },                                                          \
	{ "dry-run", 'n', .flag = &(o).dry_run },                                                  \
	{ "verbose", 'v', .flag = &(o).verbose },                                                  \
	{ "ssh-user", 0, .text = &(o).ssh_user },                                                  \
	{ "no-ssh", 0, .flag = &(o).no_ssh }
/* clang-format on */
#define CHANGE_HELP                                                                                \
	"  -y, --yes             do not ask before the change\n"                                   \
	"  -n, --dry-run         check and show the plan, but change nothing\n"                    \
	"  -v, --verbose         also show the diff, the steps, the reasons and all costs\n"       \
	"      --ssh-user=NAME   log in to the other machines as this user, and use sudo\n"        \
	"      --no-ssh          wait until the same command runs on every other node\n"

#endif
