/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the core stores and exchanges for tenure (doc/protocol.md#tenure). */
#ifndef QARB_MODEL_TENURE_H
#define QARB_MODEL_TENURE_H

#include "model/node.h"

/* The numbers are sent to the other node. */
enum note_kind {
	NOTE_ASK = 0, /* end your tenure */
	NOTE_FREE,    /* the answer: I have none, and no vote of an earlier ring */
	NOTE_OFFER,   /* I am leaving: do you stay? */
	NOTE_READY,   /* the answer: yes */
	NOTE_PLEDGE,  /* I have stored my pledge */
	NOTE_TAKEN,   /* the answer: I have tenure */
	NOTE_DECLINE, /* the other answer to an offer or a pledge */
	NOTE_KIND_COUNT
};

/* A message through CPG. The notes of one node arrive in order, but any of them may be lost. */
struct tenure_note {
	enum note_kind kind;
	uint32_t node_id; /* of the sender */
	uint32_t to_node_id;
	struct ring_id ring;
	uint64_t host_life; /* of the sender */
	uint64_t asker;	    /* the incarnation that asks, or that is answered */
	uint64_t read_life; /* in the block of its peer that the asker had read before it asked */
};

/* Stands for the other node of the pair, if the stored pledge cannot be read. */
#define PLEDGE_UNREADABLE UINT32_MAX

/* A promise not to vote before the heir has answered NOTE_FREE. It outlasts a reboot. */
struct pledge {
	uint32_t heir_id;     /* 0: there is no pledge */
	uint64_t incarnation; /* that has asked to store it; 0: it was found at the start */
	uint64_t ring_seq;    /* in which it was made; 0: unknown */
};

/* What outlasts the daemon, but not its corosync. So no backup can bring it back. */
struct tenure_memory {
	uint64_t host_life;
	uint64_t until_ms;  /* the end of this node's term; 0: it has no tenure */
	uint64_t since_seq; /* the ring in which its tenure began */
	uint64_t pledger;   /* the incarnation whose pledge gave it, or 0 */
	bool unmarked;	    /* it rests on a report of a fencing alone */
	/* The last NOTE_FREE, until the slot of its sender has caught up with it. */
	uint64_t freed_seq;
	uint64_t freed_life;
	uint64_t ended_life; /* an earlier corosync instance of its sender, or 0 */
	uint32_t freed_by;
	bool declared_off; /* `qarbctl alone` has voided the mark of the other node */
};

/* What a new decider finds. */
struct tenure_past {
	struct tenure_memory memory;
	uint32_t heir_id; /* of the pledge */
	uint64_t pledge_seq;
};

#endif
