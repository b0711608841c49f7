/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The job: all that a node is told about a change, such as the old and the new corosync.conf. It is
 * sent again each time that the node has something to do. */
#ifndef QARBCTL_CHANGE_TASKS_JOB_H
#define QARBCTL_CHANGE_TASKS_JOB_H

#include "qarbctl/node/node.h"

/* Without ssh, a flag that one command sets is set in all commands at their next meeting. */
struct job_flags {
	/* What the change needs. plan.c decides that. */
	bool pause;	    /* the quorum device stops during the change */
	bool initialise;    /* the arbiters are initialised */
	bool maintenance;   /* maintenance mode is switched on and off */
	bool one_way;	    /* once the switch has begun, the old file must not be used again */
	bool reverts;	    /* it takes back another change */
	bool voteless;	    /* corosync-qdevice returns while the qnetd gives no vote */
	bool lacks_history; /* as in struct change_options */
	bool adds_delay, drops_delay; /* likewise */
	bool temporary;		      /* likewise */
	/* The arbiter of the old or the new file is a qnetd, and the device is qarbd. */
	bool old_taken, new_taken;
	/* While nodes are off. nodes_off.c decides that. */
	bool others_off; /* nodes may be left out: see park.h */
	/* The present nodes have no quorum even with the device's votes. So the change ends with
	 * `qarbctl alone` in force. */
	bool too_few;
	bool unretired; /* the old arbiters may still give a vote to the nodes that are left out */
	bool dropped;	/* one of them took part in an earlier run, and may have done any step */
	bool catch_up;	/* the job is for such a node, whose corosync may not be running */
	/* How it goes. */
	bool resumed;	/* an earlier run may have done any of the steps */
	bool back;	/* the goal is the old file */
	bool node_lost; /* a node has dropped out */
};

struct job {
	struct node_file before, after;
	const char *key[ARBITERS_MAX]; /* each new arbiter's key or credentials, or nullptr */
	const char *ca[ARBITERS_MAX];  /* the private CA of a bucket, or nullptr */
	struct members absent;	       /* the nodes that are off, and are left out */
	uint32_t sender_id;	       /* with catch_up: the node whose file it is */
	struct job_flags flags;
	uint32_t node_id; /* in a task: the node for which the task is meant */
};

/* The file that the nodes are leaving, and the one that they are going to. */
const struct node_file *job_source(const struct job *job);
const struct node_file *job_goal(const struct job *job);

/* Whether the old file has qarb, and the new one does not. */
bool job_leaves(const struct job *job);
/* Whether only the program changes that asks the qnetd, or qarbd is restarted. */
bool job_keeps_file(const struct job *job);
/* Whether the nodes that are left out miss the file or a key. */
bool job_outdates_absent(const struct job *job);
/* Whether fewer nodes have quorum without a device in the new file. A node that drops out may have
 * loaded it. So the others cannot go back, where the device could give them quorum, too. */
bool job_lowers_quorum(const struct job *job);
/* returns: the nodes that only the goal has, or that only the source has. They must not run. */
struct members job_added(const struct job *job);
struct members job_removed(const struct job *job);
/* Whether Pacemaker must forget a removed node. */
bool job_removes_for_good(const struct job *job);
/* Whether any node is added or removed. */
bool job_resizes(const struct job *job);
/* returns: the nodes that both files have, and that are not left out. */
struct members job_present(const struct job *job);

/* The flags as one number, which uses at most the lowest JOB_FLAG_BITS bits. */
enum { JOB_FLAG_BITS = 24 };
uint32_t job_pack_flags(const struct job_flags *flags);
/* Set the flags that are set in the number. The others stay. */
void job_merge_flags(struct job_flags *flags, uint32_t packed);

/* Write the old file, the new file, the keys, the CAs, the absent nodes and the sender, each ended
 * by NUL.  returns: a file in memory that is open at its beginning, for the caller to close. */
int job_write_texts(const struct job *job);
/* Read that from standard input, or end the program. */
void job_read_texts(struct job *job);

#endif
