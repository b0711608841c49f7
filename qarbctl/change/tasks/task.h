/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tasks of a change, and how one is handed to the process that does it.
 * The old and the new file are corosync.conf before and after the change. */
#ifndef QARBCTL_CHANGE_TASKS_TASK_H
#define QARBCTL_CHANGE_TASKS_TASK_H

#include "qarbctl/change/tasks/job.h"
#include "qarbctl/change/steps/ssh.h"

/* clang-format off */
enum task {
	TASK_NONE,
#define TASK(id, word, function, awaited) id,
#include "qarbctl/change/tasks/tasks.def"
	TASK_COUNT
};
/* clang-format on */

/* Do a task on this node. It runs in a process of its own, so it may also end the program.
 * What it prints on standard error reaches the administrator. Standard output is discarded.
 * returns: whether it succeeded; the reason was printed. */
#define TASK(id, word, function, awaited) bool function(const struct job *job);
#include "qarbctl/change/tasks/tasks.def"

struct task_call {
	const struct job *job;
	enum task task;
	uint32_t node_id;
	bool interruptible; /* whether a signal to the command ends the task at once */
};

enum task_result {
	TASK_SUCCEEDED,
	TASK_FAILED,
	TASK_REFUSED,	    /* it failed because the change is unsafe */
	TASK_OTHER_RELEASE, /* the node did not understand the call */
	TASK_NOT_RUN,	    /* ssh has logged in, but no answer of qarbctl came back */
	TASK_UNANSWERED,    /* ssh has failed; the node may have done any part of the task */
};

struct task_reply {
	enum task_result result;
	char *text;	/* what the task printed, for the caller to free; may be nullptr */
	bool not_found; /* with TASK_NOT_RUN: the shell has found no qarbctl */
};

/* Do a task in a child of this process. */
struct task_reply task_run_here(const struct task_call *call);
/* Do a task on another node. Only the answer of qarbctl there counts, never the exit code of ssh.
 * Without an answer, the text has what ssh and the shell have printed. */
struct task_reply task_run_by_ssh(const struct task_call *call, const struct ssh_login *login);

/* The part of task_check() for a new file without qarb. */
bool task_check_leaving(const struct job *job);
/* returns: the flag `voteless`, as this node finds it. */
bool task_leaves_without_vote(const struct job *job);

/* End the program unless corosync-qdevice is installed, and the qnetd of the new file answers or
 * the job is voteless.  in: other_way, for the end of the message. */
void task_require_qnetd(const struct job *job, const char *other_way);

/* End the program unless this node can write all files of the change, or only those of systemd. */
void task_require_writes(const struct job *job);
void task_require_unit_writes(const struct job *job);

/* Whether the job brings a key for a new arbiter which this node cannot open without it. */
bool task_needs_key(const struct job *job, uint32_t arbiter);

/* Whether this node can open a disk, witness or bucket of the new file, with the job's key. */
bool task_reaches(const struct job *job, uint32_t arbiter);

/* Whether so many arbiters that go cannot be reached that they could give a vote to a node that is
 * left out. */
bool task_leaves_old_majority(const struct job *job);

/* How often a task looks at what it waits for, and how long it waits beyond the expected time. */
enum { TASK_POLL_MS = 100, TASK_SPARE_MS = 20000 };
/* How long a qarbd that starts may take to get the vote. */
uint64_t task_vote_limit_ms(const struct policy *p);

#endif
