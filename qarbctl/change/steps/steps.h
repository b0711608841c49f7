/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The steps of a change, as the plan shows them. run_steps.c decides which way they are taken. */
#ifndef QARBCTL_CHANGE_STEPS_STEPS_H
#define QARBCTL_CHANGE_STEPS_STEPS_H

#include "qarbctl/change/steps/team.h"

/* The steps are sorted by their phase. The comments are for a change that pauses the device. */
enum phase {
	PHASE_PREPARE, /* the old device votes */
	PHASE_STOP,    /* it still votes on some nodes */
	PHASE_SWITCH,  /* no device runs on any node */
	PHASE_TRY,     /* the new device may vote on any node */
	PHASE_KEEP,    /* it has voted on all nodes; these steps are never undone */
};

enum { STEP_TASKS_MAX = 4 };

struct step_task {
	enum task task; /* TASK_NONE ends a list that is not full */
	enum team_scope scope;
};

struct change_step {
	enum phase phase;
	const char *sentence;
	bool (*is_needed)(const struct job *job);
	/* If set, it prints the lines that follow the sentence in the plan. */
	void (*print_details)(const struct job *job);
	struct step_task tasks[STEP_TASKS_MAX];
	const char *undo_sentence;
	/* These tasks undo the step, even if only a part of it was done. */
	struct step_task undo[STEP_TASKS_MAX];
};

extern const struct change_step steps[];
extern const size_t steps_count;

/* returns: the number of a step in the plan, which has only the steps that are needed. */
uint32_t steps_number(const struct job *job, const struct change_step *step);
uint32_t steps_total(const struct job *job);
/* returns: the first step of a phase, whether it is needed or not. */
const struct change_step *steps_first(enum phase phase);

#endif
