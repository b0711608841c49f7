/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What each node keeps of the changes that are finished. */
#ifndef QARBCTL_CHANGE_TASKS_PAST_CHANGES_H
#define QARBCTL_CHANGE_TASKS_PAST_CHANGES_H

#include "qarbctl/change/tasks/job.h"

#define HISTORY "/var/lib/qarb/history"

enum past_changes_kind {
	HISTORY_LAST,  /* the last change, unless that was an undo */
	HISTORY_SETUP, /* the change that made qarb the device */
};

/* corosync.conf before and after a change. Both are nullptr if the node knows of no such change. */
struct past_changes_change {
	const char *before, *after;
	bool before_taken_over, after_taken_over; /* as in struct conf */
	bool added_delay;			  /* it has set Pacemaker's transition-delay */
};

/* The texts are valid until the next call for this kind. */
struct past_changes_change past_changes_find(enum past_changes_kind kind);
/* Whether a dated copy has this arbiter.  in: word, as for conf_find_arbiter(). */
bool past_changes_had_arbiter(const char *word);
/* Remember a change that is made, and keep a dated copy of the old file. It can be repeated.
 * returns: whether it succeeded; the reason was printed. */
bool past_changes_add(const struct job *job);

#endif
