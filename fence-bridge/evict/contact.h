/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Counts the questions that the controller of one member misses. No I/O.
 *
 * A missing answer proves nothing while this node's controller hangs, or while corosync delivers no
 * messages. So a question counts as missed only after an echo: this node's controller has answered
 * the same question, and then a message has gone round the ring. If the echo is late, this node has
 * stalled too, and that question does not count.
 *
 * A broken ring holds back the question and its echo, and then delivers both at once. So the first
 * echo only shows that the question has arrived. The time to answer ends with a second one.
 *
 * Storage that stalls under both nodes may block only one controller, because the log of the other
 * goes to the page cache. So the second echo also waits for a write to this node's system disk.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_CONTACT_H
#define QARB_FENCE_BRIDGE_EVICT_CONTACT_H

#include "model/evict.h"

enum {
	CONTACT_PROMPT_MS = 500,  /* from a question to the request for its first echo */
	CONTACT_ANSWER_MS = 1500, /* from that echo to the request for the second one */
	CONTACT_LATE_MS = 7000,	  /* from the time at which a question was due to its echoes */
	CONTACT_FRESH_MS = 5000,  /* for this long, a miss shows the present */
};

enum contact_phase { CONTACT_IDLE = 0, CONTACT_ASKED, CONTACT_ECHOING };
enum contact_step { CONTACT_WAIT = 0, CONTACT_ASK, CONTACT_ECHO };

/* It is all zero while the node is not watched. */
struct contact {
	uint32_t node_id;
	enum contact_phase phase;
	uint64_t due_ms; /* of the open question, or else of the next one */
	uint64_t asked_ms;
	uint64_t echo_due_ms;
	bool arrived;	    /* the first echo has come */
	uint32_t misses;    /* since the last answer */
	uint64_t first_ms;  /* when the first of them was asked */
	uint64_t missed_ms; /* when the last of them was counted */
};

/* in: node_id, 0 to end the watch. */
void contact_watch(struct contact *c, uint32_t node_id, uint64_t now_ms);
/* in: disk_ms, when a write to the system disk last ended. */
bool contact_awaits_disk(const struct contact *c, uint64_t disk_ms);
/* returns: what the caller must send now. */
enum contact_step contact_take_step(struct contact *c, uint64_t now_ms, uint64_t disk_ms);
void contact_answered(struct contact *c);
void contact_echoed(struct contact *c, uint64_t now_ms);
/* returns: for how long the controller has missed the questions that count. */
uint64_t contact_missed_ms(const struct contact *c);
/* returns: when that time will reach hang_ms, if it has not yet. */
uint64_t contact_reaches_ms(const struct contact *c, uint64_t hang_ms);
/* Has it missed a question just now? */
bool contact_is_fresh(const struct contact *c, uint64_t now_ms);

#endif
