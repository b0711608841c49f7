/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: what the deciding process publishes for the voter, and how the voter judges it. The
 * judgement is pure, so that the simulator runs the same code (doc/protocol.md section 5, One
 * poller). Times are CLOCK_BOOTTIME milliseconds of this node.
 */
#ifndef QARB_MODEL_VOTE_H
#define QARB_MODEL_VOTE_H

#include "model/node.h"

enum answer {
	ANSWER_SILENT = 0, /* do not poll: corosync's sync waits for the decision */
	ANSWER_NO,
	ANSWER_YES,
};

struct publication {
	uint64_t generation; /* grows by one with each change of answer, ring or host life */
	enum answer answer;
	struct ring_id ring; /* the ring that was decided */
	uint64_t host_life;  /* of the corosync that was decided for */
	uint64_t until_ms;   /* of a yes or a silence: from then on poll "no"; unused for a no */
	uint32_t poll_ms;    /* P */
	uint32_t repeat_ms;  /* polls of one answer are at most this far apart (timeout / 3) */
	/* A yes also holds in a later ring of exactly these members; empty: in no other ring. */
	struct members next;
	uint32_t ahead_ms; /* how long it is useful to poll for that ring before it forms */
	/* A yes may turn the vote on only while this much of the hold is left (core/cover.c). */
	uint32_t turn_on_ms;
};

/* Does the ring carry messages? */
enum ring_test {
	RING_TEST_WAIT,	  /* not known yet */
	RING_TEST_SYNC,	  /* corosync is in the synchronisation of a new ring */
	RING_TEST_PASSED, /* a message has just come back, and no synchronisation has begun */
};

/* What the voter knows about its own corosync connection and polls. */
struct voter_state {
	uint64_t host_life;	/* 0: not connected */
	bool registered;	/* device registered */
	struct ring_id ring;	/* votequorum's newest */
	struct members members; /* of that ring */
	bool polled; /* at least one poll on this connection and ring since `host_life` */
	uint64_t polled_generation; /* of the last poll that returned */
	enum answer polled_answer;  /* of it */
	uint64_t polled_ms;	    /* when it started */
	bool forced_no; /* that poll was the voter's own "no", not the publication's answer */
	/* If there is no publication for this corosync by then, the voter polls "no" on its own. */
	uint64_t unguided_ms;
	bool asks_cover; /* a yes waits for a publication with a shorter `turn_on_ms` */
	/* A yes has turned the vote on, and may still be in votequorum's queue: the number of ring
	 * tests that must pass. */
	uint32_t unconfirmed;
};

struct voter_order {
	enum answer answer; /* SILENT: nothing to poll now */
	bool forced_no;	    /* the voter's own: hold passed, wrong ring, decider gone */
	uint64_t again_ms;  /* judge again at this time at the latest */
};

/* returns: unguided_ms of a voter that started at start_ms and is connected now. A predecessor's
 * vote ends at most a hold after that start, and the deciding process gets poll_ms to learn of
 * the connection. */
uint64_t vote_unguided_ms(uint64_t start_ms, uint32_t hold_ms, uint64_t now_ms, uint32_t poll_ms);

/* What to poll now.  in: the publication as just read, own state, the time.
 * If vote_turn_on() does not follow, the caller clears `asks_cover`. */
struct voter_order vote_judge(const struct publication *p, const struct voter_state *s,
			      uint64_t now_ms);

/* vote_judge() has ordered a yes, and votequorum does not count the vote now. Such a poll is a
 * message of votequorum to itself, which must not be left waiting in a broken ring.
 * in: test, from a ring test if vote_needs_test(), otherwise RING_TEST_WAIT.
 * returns: the yes, or what to poll in its place. */
struct voter_order vote_turn_on(const struct publication *p, struct voter_state *s,
				enum ring_test test, uint64_t now_ms);
bool vote_needs_test(const struct publication *p, const struct voter_state *s, uint64_t now_ms);
/* A yes has returned. Call this before the poll is recorded in s. */
void vote_yes_returned(const struct publication *p, struct voter_state *s, uint64_t start_ms,
		       uint64_t end_ms);
/* Is a ring test due, to confirm the last poll? */
bool vote_awaits_test(const struct voter_state *s);
/* That test has passed. */
void vote_confirmed(struct voter_state *s);
/* For the report of each poll: is the voter turning the vote on? */
bool vote_turning_on(const struct voter_state *s);

/* May the voter poll a yes now for the ring that is expected next, before votequorum names it? Only
 * if this node is alone in the decision. The id of a ring does not name its members, but one node
 * cannot be in two rings.
 * out: ring, on true. */
bool vote_ahead(const struct publication *p, const struct voter_state *s, uint64_t now_ms,
		struct ring_id *ring);

/* A poll with a yes returned at end_ms. Must a "no" follow at once, because the hold passed or
 * the answer changed in the meantime?
 * in: p, the publication as read again after the return. A poll that merely took long is
 * judged by the hold in force now. Otherwise a "no" would briefly end the quorum of a node
 * that serves alone. */
bool vote_overran(const struct publication *p, uint64_t end_ms);

#endif
