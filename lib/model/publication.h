/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the decider publishes for the voter. Times are CLOCK_BOOTTIME milliseconds of this node. */
#ifndef QARB_MODEL_PUBLICATION_H
#define QARB_MODEL_PUBLICATION_H

#include "model/node.h"

enum answer {
	ANSWER_SILENT = 0, /* do not poll: corosync's sync waits for the decision */
	ANSWER_NO,
	ANSWER_YES,
};

struct publication {
	uint64_t generation; /* grows with each change of answer, ring or corosync instance */
	enum answer answer;
	struct ring_id ring; /* the ring that was decided */
	uint64_t host_life;  /* the corosync instance for which it was decided */
	uint64_t until_ms;   /* when a yes or a silence turns into "no"; unused for a no */
	uint32_t poll_ms;    /* how long a poll may take */
	uint32_t repeat_ms;  /* polls of one answer are at most this far apart (timeout / 3) */
	/* A yes also holds in a later ring of exactly these members; empty: in no other ring. */
	struct members next;
	uint32_t ahead_ms; /* how long it is useful to poll for that ring before it forms */
	/* A yes may turn the vote on only while this much of the lease is left
	 * (core/vote/cover.c). */
	uint32_t turn_on_ms;
};

#endif
