/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: which block of one slot is the newest, when each of three arbiters may show another one.  A daemon
 * dies at any moment, and its successor reads two arbiters.  Verified: while votequorum counts a yes of this
 * node, the newest block on any two arbiters shows it as cast.
 *
 * Bounds and variants, by -D:
 *   STARTS  daemons, one after the other
 *   WRITES  blocks that they write beside those that they carry on
 *   one_sequence, no_claim, carried_counts  deliberate faults
 */

#ifndef STARTS
#define STARTS 4
#endif
#ifndef WRITES
#define WRITES 3
#endif

/* A block is {order; claim; cast}, and whether the present daemon wrote it.  Order is (start, count). */
#define BLOCK(order, claim, cast, written) (((order) << 5) | ((claim) << 2) | ((cast) << 1) | (written))
int arbiter[3] = BLOCK(1, 0, 0, 0);
#define ORDER(s) (arbiter[s] >> 5)
#define CLAIM(s) ((arbiter[s] >> 2) & 7)
#define CAST(s) ((arbiter[s] >> 1) & 1)
#define WRITTEN(s) (arbiter[s] & 1)
#define START(order) ((order) >> 3)
#define FIRST_OF(start) ((start) << 3)

bit counted; /* votequorum counts a yes */

#define SHOWS(s, t) \
	((ORDER(s) < ORDER(t) || CAST(s)) && (ORDER(s) > ORDER(t) || CAST(t)))
#define CHECK assert(!counted || (SHOWS(0, 1) && SHOWS(0, 2) && SHOWS(1, 2)))

#define FORGET(s) arbiter[s] = arbiter[s] & ~1
#define NEW_BLOCK FORGET(0); FORGET(1); FORGET(2)
#define COMPLETE (alive && WRITTEN(0) + WRITTEN(1) + WRITTEN(2) >= 2)

#if defined(one_sequence)
/* The next number after the newest block. */
#define BEGIN order++
#define NEXT order + 1
#define OWN true
#elif defined(no_claim)
/* The next start after that of the newest block, from the first block on. */
#define BEGIN order = FIRST_OF(START(order) + 1)
#define NEXT order + 1
#define OWN true
#else
/* The block that was read is written again unchanged, with a claim. Blocks with a new order
 * follow. */
#define BEGIN skip
#define NEXT (START(order) == claim -> order + 1 : FIRST_OF(claim))
#ifdef carried_counts
#define OWN true
#else
#define OWN (START(order) == claim)
#endif
#endif

/* The daemon reads arbiters s and t, and s has the newest block.  After a boot nothing is cast. */
inline start(s, t, booted)
{
	starts--;
	alive = 1;
	order = ORDER(s);
	cast = CAST(s) && !booted;
	claim = (CLAIM(s) > CLAIM(t) -> CLAIM(s) : CLAIM(t)) + 1;
	BEGIN;
	NEW_BLOCK
}
#define START_FROM(s, t) \
	:: d_step { !alive && starts > 0 && ORDER(s) >= ORDER(t) -> start(s, t, 0) } \
	:: d_step { !alive && starts > 0 && ORDER(s) >= ORDER(t) && !counted -> start(s, t, 1) }
#define LANDS(s) \
	:: d_step { alive && !WRITTEN(s) -> arbiter[s] = BLOCK(order, claim, cast, 1); CHECK }

active proctype node()
{
	unsigned order : 6, claim : 3, starts : 3 = STARTS, writes : 3 = WRITES;
	bit alive, cast;

end:	do
	START_FROM(0, 1) START_FROM(1, 0) START_FROM(0, 2) START_FROM(2, 0) START_FROM(1, 2) START_FROM(2, 1)
	LANDS(0) LANDS(1) LANDS(2)
	:: d_step { alive -> alive = 0; order = 0; cast = 0; claim = 0 }
	/* The voter polls "no", or the takeover time has passed. */
	:: d_step { counted -> counted = 0 }
	:: d_step { COMPLETE && cast && !counted && OWN -> counted = 1; CHECK }
	:: d_step { COMPLETE && writes > 0 -> writes--; cast = 1; order = NEXT; NEW_BLOCK }
	:: d_step { COMPLETE && writes > 0 && !counted -> writes--; cast = 0; order = NEXT; NEW_BLOCK }
	od
}
