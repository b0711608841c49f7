/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes the steps of a change: forward, and after a failure back.
 * The old and the new file are corosync.conf before and after the change. */
#ifndef QARBCTL_CHANGE_STEPS_RUN_STEPS_H
#define QARBCTL_CHANGE_STEPS_RUN_STEPS_H

#include "qarbctl/change/engine.h"

enum run_steps_end {
	COURSE_DONE,   /* all nodes have the new file and the vote */
	COURSE_UNDONE, /* all nodes are as they were before */
	/* After all other ends the change is unfinished, and the saved files stay. */
	COURSE_NODE_MISSING, /* a node has dropped out */
	COURSE_STEP_FAILED,  /* a step failed when the change could no longer be undone */
	COURSE_UNDO_FAILED,  /* a step of the way back failed */
	COURSE_NOT_STOPPED,  /* the new device may run on some node, so the undo has not begun */
	COURSE_NOT_CLOSED,   /* all steps are done or undone, but a node still has saved files */
	COURSE_NO_WAY_BACK,  /* the old file cannot give a vote, so the undo has not begun */
};

/* Make the change. If it is resumed, all steps are repeated. */
enum run_steps_end run_steps_forward(struct change *change);
/* Take back an unfinished change, however far it has come. */
enum run_steps_end run_steps_back(struct change *change);

#endif
