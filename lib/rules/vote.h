/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * How the voter derives its polls from the answer that the decider has published
 * (protocol.md#polling). The functions are pure, so the simulator runs the same code. Times are
 * CLOCK_BOOTTIME milliseconds of this node.
 */
#ifndef QARB_RULES_VOTE_H
#define QARB_RULES_VOTE_H

#include "model/publication.h"

/* The result of a ring test, which checks that the ring still delivers this node's messages. */
enum ring_test {
	RING_TEST_WAIT,	  /* not known yet */
	RING_TEST_SYNC,	  /* corosync is in the synchronisation of a new ring */
	RING_TEST_PASSED, /* a message has just come back, and no synchronisation has begun */
};

/* What the voter knows about its own corosync connection and polls. */
struct voter_state {
	uint64_t host_life;	    /* 0: not connected */
	bool registered;	    /* device registered */
	struct ring_id ring;	    /* the last ring that votequorum reported */
	struct members members;	    /* of that ring */
	bool polled;		    /* there was a poll on this connection in this ring */
	uint64_t polled_generation; /* the publication behind the last completed poll */
	enum answer polled_answer;  /* the answer of that poll */
	uint64_t polled_ms;	    /* when that poll started */
	bool forced_no;		    /* the voter polled "no" on its own, not from the publication */
	/* If there is no publication for this corosync by then, the voter polls "no" on its own. */
	uint64_t unguided_ms;
	bool asks_cover; /* a yes is held back until a publication has a shorter `turn_on_ms` */
	/* The number of ring tests that must still pass. Not 0 while a yes that turned the vote on
	 * may still be in votequorum's queue. */
	uint32_t unconfirmed;
};

struct voter_order {
	enum answer answer; /* SILENT: nothing to poll now */
	bool forced_no;	    /* the voter's own "no": expired lease, wrong ring, or no decider */
	uint64_t again_ms;  /* call vote_next_poll() again no later than this */
};

/* Calculate voter_state.unguided_ms for a voter that has just connected to corosync. The previous
 * daemon's vote ends at most one lease after start_ms, when the voter started. The decider gets at
 * least poll_ms to learn of the connection. */
uint64_t vote_unguided_ms(uint64_t start_ms, uint32_t hold_ms, uint64_t now_ms, uint32_t poll_ms);

/* What to poll now, given the publication as just read. Unless vote_turn_on() follows, the caller
 * clears `asks_cover`. */
struct voter_order vote_next_poll(const struct publication *p, const struct voter_state *s,
				  uint64_t now_ms);

/* Call this when vote_next_poll() has ordered a yes that votequorum does not count yet. Such a poll
 * makes votequorum send a message to itself, which must not stay queued in a broken ring. `test` is
 * the result of a ring test if vote_needs_test(), and otherwise RING_TEST_WAIT.
 * returns: the yes, or what to poll in its place. */
struct voter_order vote_turn_on(const struct publication *p, struct voter_state *s,
				enum ring_test test, uint64_t now_ms);
bool vote_needs_test(const struct publication *p, const struct voter_state *s, uint64_t now_ms);
/* A yes has returned. Call this before the poll is recorded in s. */
void vote_yes_returned(const struct publication *p, struct voter_state *s, uint64_t start_ms,
		       uint64_t end_ms);
/* Is a ring test due, to confirm the last poll? */
bool vote_awaits_test(const struct voter_state *s);
/* Record that this ring test has passed. */
void vote_confirmed(struct voter_state *s);
/* For the report of each poll: is the voter turning the vote on? */
bool vote_turning_on(const struct voter_state *s);

/* May the voter poll a yes now for the expected next ring, before votequorum announces it? Only if
 * that ring consists of this node alone. A ring's id does not name its members, but one node cannot
 * be in two rings.
 * out: ring, if the result is true. */
bool vote_ahead(const struct publication *p, const struct voter_state *s, uint64_t now_ms,
		struct ring_id *ring);

/* The supervisor has died, and votequorum has a grace. May the voter end without a "no"? */
bool vote_may_be_left(const struct publication *p, const struct voter_state *s);

/* A poll of yes returned at end_ms. Must a "no" follow at once, because the lease has expired or
 * the answer has changed meanwhile? p is the publication as read again after the poll, so that a
 * slow poll is checked against the renewed lease. With the old publication, a needless "no" would
 * briefly take quorum from a lone node. */
bool vote_overran(const struct publication *p, uint64_t end_ms);

#endif
