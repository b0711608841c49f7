/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core, arbiter I/O. In each round this node writes one block to its slot on all arbiters, and then
 * reads all slots. The write and the read on one arbiter are a cycle. The round is complete when a
 * majority of the arbiters has finished its cycle.
 */
#ifndef QARB_CORE_IO_H
#define QARB_CORE_IO_H

#include "core/common/common.h"

/* One read of one arbiter. */
struct read {
	struct event_io io;
	struct read_summary scan;
	const struct slot_map *map; /* the slot map of the newest known value */
	uint64_t used;		    /* the slots of that map */
};

/* --- blocks.c: evaluation of the slots that were read */
/* Fill in the rest of r from r->io. */
void blocks_summarize(const struct arb *a, struct read *r);
/* Set a->scan from the newest block of each slot. */
void blocks_summarize_round(struct arb *a, const struct event_io *io, uint64_t used);
/* If r has the highest value so far, take the slot map and the set of arbiters from it. */
void blocks_learn(struct arb *a, const struct read *r);
/* The newest value according to a->scan, or nullptr. This works before a->peer has been updated. */
const struct agreed_state *blocks_highest_value(const struct arb *a, const struct event_io *io);
/* Does block s, read from slot i, show that the slot's owner in `map` has not written there yet? */
bool blocks_unwritten(const struct arb *a, const struct slot_map *map, const struct slot *s,
		      uint8_t i);
/* The slots of `used` that are intact and match the map. */
uint64_t blocks_verified(const struct arb *a, const struct event_io *io, uint64_t used,
			 const struct slot_map *map);
/* The newest block of slot i, from this read or from any earlier read of any arbiter. */
const struct slot *blocks_newest(const struct arb *a, const struct event_io *io, uint8_t i);
/* The greatest possible age of that block when it is first seen; 0 if it was written just now. */
uint64_t blocks_age_ms(const struct arb *a, const struct event_io *io, uint8_t i);
/* The round of this block of p has begun by now. */
void blocks_know(const struct arb *a, struct peer *p, uint64_t incarnation, uint64_t number);
/* Keep the new blocks of this read, because the next round may complete without this arbiter. They
 * were written at since_ms or later. */
void blocks_remember(struct arb *a, const struct event_io *io, uint64_t used, uint64_t since_ms);

/* --- round.c: the progress of the present round */
/* Begin the next round no later than at_ms. */
void round_wake_at(struct arb *a, uint64_t at_ms);
/* Begin the next round as soon as possible, because this node's block has changed. */
void round_now(struct arb *a);
/* The times on which a vote may rely. Other nodes may have read the block of the last complete
 * round or any later one, so each time is the shortest of those. */
struct timings round_times_in_force(const struct arb *a);
/* Run rounds back to back until this time. */
void round_fast_until(struct arb *a, uint64_t until_ms);
/* When the last complete round began. If there was none yet, when the slot was taken over. */
uint64_t round_last_ms(const struct arb *a);
/* The same, or when the last rest ended. No lease may be renewed from this time. */
uint64_t round_touch_ms(const struct arb *a);
/* Have the arbiters answered within the short lease? */
bool round_in_touch(const struct arb *a);
/* May other nodes read a shared long lease in this node's slot? */
bool round_shows_shared(const struct arb *a);
/* A read proves only that this node owned its slot when the read started, because the read may have
 * hung, or its result may have waited for a stalled decider.  returns: that time. */
uint64_t round_read_date_ms(const struct arb *a, uint64_t start_ms);
/* Does the present block have a number that is unique to this start of the daemon? A vote may only
 * be based on such a block (struct block_order). Always true with one arbiter. */
bool round_has_own_start(const struct arb *a);
/* Cancel the cycle of s. Its next write is due at due_ms; 0 leaves the schedule unchanged. */
void round_again(struct arb *a, struct arbiter *s, uint64_t due_ms);
/* s has shown that this node still owns its slot, or that both copies of the slot are corrupt. The
 * next write is due at due_ms. */
void round_ownership_checked(struct arb *a, struct arbiter *s, const struct event_io *io,
			     uint64_t due_ms);
/* s has finished a cycle, possibly of an earlier round.
 * returns: whether the present round is complete now. The caller then makes its decisions and calls
 * round_end(). */
bool round_cycle_done(struct arb *a, struct arbiter *s, struct read *read);
void round_end(struct arb *a);

/* If two reads are further apart than this, this node has paused and may have missed blocks. */
static inline uint64_t round_pause_ms(const struct arb *a)
{
	return 2 * (uint64_t)a->policy.interval_ms;
}

/* --- arbiter.c: the writes and reads of one arbiter */
/* What the caller must do after a read. */
enum read_result {
	READ_HANDLED,	   /* nothing */
	READ_FOR_ADOPTION, /* take over this node's slot on the arbiter */
	READ_BAD_ARBITER,  /* stop using the arbiter */
	READ_SLOT_LOST,	   /* stop using all arbiters: the slot belongs to another node */
	READ_CYCLE_DONE,   /* count the cycle; io.mask now lacks the slots that did not verify */
};

void arbiter_open(struct step *st, struct arbiter *s, const struct disk_facts *facts);
/* Take s out of use until the daemon restarts. */
void arbiter_out(struct arb *a, struct arbiter *s);
/* Begin a repeated read if one is due. */
void arbiter_run(struct step *st, struct arbiter *s);
void arbiter_write(struct step *st, struct arbiter *s);
/* Read without writing first, to check that this node still owns its slot. */
void arbiter_check_ownership(struct step *st, struct arbiter *s);
void arbiter_write_done(struct step *st, struct arbiter *s, const struct event_io *io);
/* in: r->io.  out: the rest of r, unless the result is READ_HANDLED. */
enum read_result arbiter_read_done(struct step *st, struct arbiter *s, struct read *r);
void arbiter_read_later(const struct arb *a, struct arbiter *s, uint64_t delay_ms);
/* Read at once all arbiters on which the slot is still to be taken over. */
void arbiter_hurry_adoption(struct arb *a);
/* Has a whole lease passed since s last completed a cycle (during startup: a read)? An arbiter that
 * has finished the present round is not lost, because it only waits for the others. */
bool arbiter_lost(const struct arb *a, const struct arbiter *s);
void arbiter_log_lost(struct step *st);
/* Log the first of the `bad` slots, unless the last read was faulty too. `bad` is not empty. */
void arbiter_log_unverified(struct step *st, struct arbiter *s, const struct event_io *io,
			    uint64_t bad);

/* --- heartbeat.c: begin rounds, and the cycles that are due */
/* What a new block adds to its times (see cover.c, stretch.c and grace.c in vote/). */
struct added_times {
	uint32_t cover_ms;
	uint32_t extra_ms; /* what is added to votequorum's timeout and sync_timeout */
};

void heartbeat_run(struct step *st, struct added_times added);
uint64_t heartbeat_deadline_ms(const struct arb *a);

/* --- hello.c: do all nodes use the same arbiters? */
enum { HELLO_INTERVAL_MS = 1000, HELLO_GAP_MS = 3 * HELLO_INTERVAL_MS };

/* Compare a read with the hellos of other nodes.
 * returns: whether this read is the first to show that the arbiter is not shared. */
bool hello_check_read(struct step *st, struct arbiter *s, const struct read *r);
void hello_take(struct arb *a, struct arbiter *s, const struct event_hello *h);
/* s has finished a cycle: send a hello if one is due.  in: needed, false if it may be left out. */
void hello_send(struct step *st, struct arbiter *s, bool needed);
/* Send a hello for each arbiter that works, which says whether this node is ready for fewer
 * heartbeats. */
void hello_tell_calm(struct step *st, bool calm);
/* Report each lost arbiter in hellos, so that the other nodes know that this node still runs. */
void hello_run(struct step *st);
uint64_t hello_deadline_ms(const struct arb *a);
/* Send a hello after the next cycle of each arbiter. */
void hello_again(struct arb *a);
/* Is the owner of this slot known to share a majority of the arbiters with this node? */
bool hello_matched(const struct arb *a, uint8_t slot_index);
/* Is that known for every registered peer in this node's ring? */
bool hello_ring_matched(const struct arb *a);
/* Has a member of this node's ring claimed a block that the arbiters do not show yet? */
bool hello_pending(const struct arb *a);

#endif
