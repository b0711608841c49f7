/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: the register over three arbiters, without what its values mean.  Verified: all values that any
 * node accepts are one chain, in which each follows from the one before.
 *
 * Bounds and variants, by -D:
 *   NODES    2 or 3
 *   LEADERS  nodes that may lead: 0 .. LEADERS-1.  Each has one ballot
 *   KMAX     proposals within one ballot; the first is the current value
 *   RESTARTS restarts of leaders
 *   APART    write and read of an arbiter are two steps, else one
 *   LIST     the arbiters that node 1 is configured with, as a mask; the others have all three.  The first
 *            value names the set of arbiters
 *   USED     with LIST: arbiter 0 was used alone before.  It has an agreed value that names no set, of
 *            node 0, which has died
 *   JOINS    node 1 has no slot until a value gives it one
 *   second_read, restart_one_store, empty_counts, older_visit  deliberate faults
 *   half_at_first, known_at_once  with LIST
 *   map_not_agreed, old_slots  with JOINS
 */

#ifndef LEADERS
#define LEADERS 2
#endif
#ifndef KMAX
#define KMAX 2
#endif
#ifndef RESTARTS
#define RESTARTS 0
#endif
#ifndef USED
#define USED 0
#endif
#ifndef NODES
#define NODES 3
#endif
#define BALLOTS 1
#include "ballots.pml"

#define me _pid
#define BIT(i) (1 << (i))

/* The values that each ballot's first proposal follows from, as a mask; and the newest agreed value. */
short history[BALLOT_MAX + 1] = 1;
byte top = USED;

#define UP_TO(n) (BIT((n) + 1) - 1)
#define FOLLOWS(n) \
	((n) == 0 -> 1 : history[BALLOT_OF(n)] | (UP_TO(n) & ~UP_TO(NUMBER(BALLOT_OF(n), 0))))
#define AGREED(n) ((FOLLOWS(top) & BIT(n)) != 0)

#define MBAL_BITS 3
#define BAL_BITS 3
#define WANTS_MBAL (lead != NONE || (mbal <= BALLOT_OF(bal) && !AGREED(bal)))
#define HIGHEST (found > bal -> found : bal)

#ifdef LIST
#define FIXED_ORDER
#define ARBITERS (me == 1 -> LIST : 7)
#define DUE_FIRST(s) ((ARBITERS & BIT(s)) != 0 -> TO_WRITE : 0)
#define IN_USE COUNT(ARBITERS)
#define COUNT(arbiters) (((arbiters) & 1) + (((arbiters) >> 1) & 1) + (((arbiters) >> 2) & 1))
#else
#ifndef LATE
#define DUE_FIRST(s) TO_WRITE
#endif
#define IN_USE 3
#endif

#ifdef JOINS
#define MORE_BITS 2
#define MORE seen
#define SEEN(s, i) PART(s, i, MORE_AT, MORE_BITS)
#define HAS_SLOT (me != 1 || joined)
/* A bound: only a node that leads, joins or has accepted its value takes part. */
#define TAKES_PART (lead != NONE || !HAS_SLOT || (bal == seen && bal != 0))
#else
#define MORE_BITS 0
#define MORE 0
#define HAS_SLOT true
#define TAKES_PART true
#endif

#include "round.pml"

/* When a round is complete. */
#ifdef LIST
byte set[BALLOT_MAX + 1]; /* as the values of that ballot name it; 0: none */
#define VISITED \
	(ARBITERS & ((DUE(0, me) == 0) | ((DUE(1, me) == 0) << 1) | ((DUE(2, me) == 0) << 2)))
#define SET set[BALLOT_OF(HIGHEST)]
#define MOST_OF_SET (2 * COUNT(VISITED & SET) > COUNT(SET))
#define SET_AGREED ((FOLLOWS(HIGHEST) & FOLLOWS(top) & ~UP_TO(USED)) != 0)
#if defined(half_at_first)
#define ENOUGH (COUNT(VISITED) >= 2)
#elif defined(known_at_once)
#define ENOUGH (SET == 0 -> VISITED == ARBITERS : MOST_OF_SET)
#else
#define ENOUGH ((SET_AGREED || VISITED == ARBITERS) && (SET == 0 || MOST_OF_SET))
#endif
#else
#define ENOUGH (MISSING <= 1)
#endif

inline agree(n)
{
	if
	:: (n) > top -> assert((FOLLOWS(n) & BIT(top)) != 0); top = n
	:: else -> assert(AGREED(n))
	fi;
#ifdef JOINS
	seen = ((n) > seen -> (n) : seen)
#endif
}

inline use_agreed() { skip }

inline carry_on(n)
{
#ifdef LIST
	set[mbal] = (set[BALLOT_OF(n)] != 0 -> set[BALLOT_OF(n)] : ARBITERS);
#endif
	history[mbal] = FOLLOWS(n)
}

/* In the last ballot a second proposal could break nothing that the first does not. */
inline committed()
{
	if
	:: IS_LAST(bal) || mbal == BALLOT_MAX -> lead = NONE
	:: else -> bal++
	fi
}

#ifdef JOINS
/* Each value gives node 1 its slot. A node that knows no value does not read that slot. When a
 * round finds the first value, it visits the earlier arbiters again. */
inline read(s)
{
	look(s, 0);
	look(s, 2);
	if
	:: HIGHEST == 0 -> partly = 1
	:: else ->
		look(s, 1);
#ifndef old_slots
		if
		:: partly ->
			partly = 0;
			MARK(0, TO_WRITE);
			MARK(1, TO_WRITE);
			MARK(2, TO_WRITE);
			MARK(s, 0)
		:: else
		fi
#endif
	fi;
	if
	:: !HAS_SLOT ->
		seen = (SEEN(s, 0) > seen -> SEEN(s, 0) : seen);
		seen = (SEEN(s, 2) > seen -> SEEN(s, 2) : seen)
	:: else
	fi
}
inline forget() { partly = 0 }

#ifdef map_not_agreed
#define BELIEVED (found != 0)
#else
#define BELIEVED (found != 0 && found == seen)
#endif
/* A node without a slot has read a round.  It carries on the value that gives it one. */
inline join()
{
	if
	:: BELIEVED -> assert(AGREED(found)); joined = 1; bal = found
	:: else -> seen = 0
	fi
}
#else
inline read(s)
{
	look(s, 0);
	look(s, 1);
#if NODES == 3
	look(s, 2)
#endif
}
inline forget() { skip }
inline join() { skip }
#endif

#define MAY_LEAD (lead == NONE && me < LEADERS && BALLOT_AFTER(mbal, me) <= BALLOT_MAX)

/* The predecessor's write has landed, or never will. */
inline restart(s, t)
{
	restarts--;
	mbal = (MBAL(s, me) > MBAL(t, me) -> MBAL(s, me) : MBAL(t, me));
	bal = (BAL(s, me) > BAL(t, me) -> BAL(s, me) : BAL(t, me));
	lead = NONE;
	MARK(0, 0);
	MARK(1, 0);
	MARK(2, 0);
	next_round()
}
#ifdef restart_one_store
#define RESTART(s, t) :: d_step { restarts > 0 && me < LEADERS -> restart(s, s) }
#else
#define RESTART(s, t) :: d_step { restarts > 0 && me < LEADERS -> restart(s, t) }
#endif

#ifdef empty_counts
byte empties = 1;
#define DUES (3 | (3 << SIZE) | (3 << (2 * SIZE)))
#define EMPTY(s) :: d_step { empties > 0 -> empties--; arbiter[s] = arbiter[s] & DUES; sort() }
#else
#define EMPTY(s)
#endif

#ifdef older_visit
/* The arbiter still has the block of an earlier round. */
#define OLDER_VISIT(s) :: d_step { VISITS(s) -> MARK(s, 0); read(s); sort() }
#else
#define OLDER_VISIT(s)
#endif

byte restarts = RESTARTS;
#if USED
bit ready; /* arbiter 0 has what was agreed on before */
#endif

active [NODES] proctype node()
{
	unsigned mbal : 3 = (_pid == 0 -> USED : 0), bal : 3 = (_pid == 0 -> USED : 0);
	/* found: the highest value above this node's own that this round showed */
	unsigned found : 3, lead : 2;
	bit outbid;
#ifdef LATE
	unsigned older : 8; /* the block that one arbiter is behind with */
#endif
#ifdef JOINS
	unsigned seen : 2;
	bit joined, partly; /* partly: this round visited an arbiter without reading slot 1 */
#endif

#if USED
	if
	:: d_step { me == 0 -> WRITE(0); ready = 1 };
end_dead:	false
	:: me != 0 && ready
	fi;
#endif
end:	do
	:: d_step { VISITS(0) -> visit(0) }
	:: d_step { VISITS(1) -> visit(1) }
	:: d_step { VISITS(2) -> visit(2) }
	OLDER_VISIT(0) OLDER_VISIT(1) OLDER_VISIT(2)
	:: d_step { ENOUGH && HAS_SLOT -> LEAVE; complete(); next_round() }
	:: d_step { ENOUGH && !HAS_SLOT -> join(); next_round() }
	:: d_step { BETWEEN && HAS_SLOT && MAY_LEAD -> mbal = BALLOT_AFTER(mbal, me); lead = PREPARE }
	RESTART(0, 1) RESTART(0, 2) RESTART(1, 2)
	EMPTY(0) EMPTY(1) EMPTY(2)
	LANDS(0) LANDS(1) LANDS(2)
	od
}
