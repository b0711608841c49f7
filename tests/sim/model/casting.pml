/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: casting over three arbiters, with two nodes that a split leaves alone.  Both may lead.  Verified:
 * rule S1, as arbiter.pml has it for one disk.
 *
 * In the beginning both nodes cast the grant of their common ring.  Arbiter 2 shows what was before that.
 *
 * Bounds and variants, by -D:
 *   LEADERS  1 or 2; each has one ballot
 *   KMAX     proposals within one ballot; the first is the current value
 *   RESTARTS restarts of the decider, of both nodes together
 *   SILENCES times that the takeover time may pass for a node, of both nodes together
 *   MISSES   rounds that may end without the third arbiter, of both nodes together
 *   MEMORY   what a leader saw of the other slot stays seen (not with SILENCES)
 *   any_store_stopped, restart_one_store, no_pending  deliberate faults
 */

#ifndef LEADERS
#define LEADERS 2
#endif
#ifndef KMAX
#define KMAX 3
#endif
#ifndef RESTARTS
#define RESTARTS 0
#endif
#ifndef SILENCES
#define SILENCES 0
#endif
#ifndef MISSES
#define MISSES 1
#endif
#define BALLOTS 1
#define NODES 2
#include "ballots.pml"

#define me _pid
#define BIT(i) (1 << (i))

/* A value is {grant: number, ring, set; pending}.  Ring 0 has both nodes, ring i + 1 only node i. */
#define VALUE(number, ring, set, pending) ((number) | ((ring) << 3) | ((set) << 5) | ((pending) << 7))
#define GRANT_NUMBER(v) ((v) & 7)
#define GRANT_RING(v) (((v) >> 3) & 3)
#define GRANT_SET(v) (((v) >> 5) & 3)
#define PENDING(v) (((v) >> 7) & 3)
#define OLD(v) (GRANT_SET(v) | PENDING(v))
#define NAMED(n) ((n) + 1) /* as cast and the polled grant are kept; 0: none */

short value[NUMBERS] = VALUE(0, 0, 3, 0);
#define POLLED 1
#define KEPT 2
byte yes[2] = POLLED; /* votequorum counts a yes, polled in the present ring or in an earlier one */
byte newest = 1;      /* the newest grant because of which a yes was polled */
bit alone[2];
byte restarts = RESTARTS;
byte silences = SILENCES;
byte misses = MISSES;

#define CASTING ((yes[0] != 0) | ((yes[1] != 0) << 1))
#define APART_BOTH (alone[0] && alone[1] && CASTING == 3 && (yes[0] == POLLED || yes[1] == POLLED))
#define S1 ((CASTING & ~GRANT_SET(value[newest - 1])) == 0 && !APART_BOTH)

#define ACCEPTED value[accepted - 1]
#define ACCEPTED_NAMES_ME \
	(accepted != 0 && (GRANT_SET(ACCEPTED) & BIT(me)) != 0 && \
	 GRANT_RING(ACCEPTED) == (alone[me] -> me + 1 : 0))
#define ACCEPTED_CAST (ACCEPTED_NAMES_ME && cast == NAMED(GRANT_NUMBER(ACCEPTED)))

/* The rest of a block, besides mbal and bal. Order sorts the blocks of one slot for these
 * fields. */
#define MBAL_BITS 2
#define BAL_BITS 3
#define MORE_BITS 8
#define MORE (cast | (order << 3) | (alone[me] << 6))
#define CAST(s, i) PART(s, i, MORE_AT, 3)
#define ORDER(s, i) PART(s, i, MORE_AT + 3, 3)
#define ALONE(s, i) PART(s, i, MORE_AT + 6, 1)
#define SILENT(s, i) PART(s, i, MORE_AT + 7, 1) /* the takeover time has passed since it was written */

#define DECIDES (BETWEEN && lead == STEADY)
#define WANTS_MBAL \
	(lead != NONE || (mbal <= BALLOT_OF(bal) && \
			  (accepted <= bal || (!granted && ACCEPTED_CAST))))
#define HAS_SLOT true
#define TAKES_PART true
#define IN_USE 3
#define DUE_FIRST(s) TO_WRITE
#include "round.pml"

#define ENOUGH (MISSING <= 1 && MISSING <= misses)

#define OTHER (1 - me)
#define AGE(s, j) ((ORDER(s, j) << 1) | !SILENT(s, j))
#define CAST_STOPPED(c) ((c) == 0 || (c) >= NAMED(GRANT_NUMBER(value[bal])))
#define OTHER_STOPPED ((other_age & 1) == 0 || CAST_STOPPED(other_cast))
#define FORGET_OTHER other_alone = 0; other_cast = 0; other_age = 0
#ifdef any_store_stopped
#define NEWEST(s) true
#else
#define NEWEST(s) (AGE(s, OTHER) >= other_age)
#endif

/* A leader needs the newest block of the other slot. */
inline read(s)
{
	look(s, 0);
	look(s, 1);
	if
	:: lead < COMMIT || IS_LAST(bal)
#ifdef any_store_stopped
	:: lead >= COMMIT && !IS_LAST(bal) && other_age != 0 && OTHER_STOPPED
#endif
	:: else ->
		other_alone = other_alone | ALONE(s, OTHER);
		if
		:: NEWEST(s) -> other_age = AGE(s, OTHER); other_cast = CAST(s, OTHER)
		:: else
		fi
	fi
}

/* With MEMORY a leader uses the newest block that any of its rounds showed; otherwise that of its
 * last round. */
inline forget()
{
	stale = 0;
#ifdef MEMORY
	if
	:: lead >= COMMIT
	:: else -> FORGET_OTHER
	fi
#else
	FORGET_OTHER
#endif
}
inline agree(n)
{
	accepted = (accepted <= (n) -> (n) + 1 : accepted)
}

/* A yes that is published may be polled at any later moment, so it counts from now on. */
inline use_agreed()
{
	if
	:: !ACCEPTED_NAMES_ME -> granted = 0
	:: ACCEPTED_NAMES_ME && !ACCEPTED_CAST -> cast = NAMED(GRANT_NUMBER(ACCEPTED)); order++
	:: ACCEPTED_CAST && !granted && !stale && !outbid && found == 0 && lead != PREPARE &&
	   accepted == bal + 1 && mbal <= BALLOT_OF(bal) ->
		granted = 1
	:: else
	fi;
	if
	:: granted ->
		yes[me] = POLLED;
		newest = (newest < cast -> cast : newest);
		assert(S1)
	:: else
	fi
}

inline carry_on(n)
{
	value[NUMBER(mbal, 1)] = value[n]
}

inline committed()
{
	lead = (IS_LAST(bal) -> NONE : STEADY)
}

/* The ring of node i alone. */
#define REPORTED(i) ((i) == me -> alone[me] : other_alone)
#define HAS_STOPPED(i) ((i) == me -> CAST_STOPPED(cast) : OTHER_STOPPED)
#define V value[bal]
#define MAY_REVOKE(i) (REPORTED(i) && GRANT_RING(V) != (i) + 1 && (OLD(V) & ~BIT(i)) != 0)
#ifdef no_pending
#define MAY_GRANT(i) (GRANT_SET(V) == 0 && GRANT_RING(V) == (i) + 1)
#else
#define MAY_GRANT(i) \
	(GRANT_SET(V) == 0 && GRANT_RING(V) == (i) + 1 && \
	 ((PENDING(V) & BIT(1 - (i))) == 0 || HAS_STOPPED(1 - (i))))
#endif
#define PROPOSE(ring, set, pending) \
	value[bal + 1] = VALUE(bal + 1, ring, set, pending); bal++; lead = COMMIT; forget()
#define DECIDE(i) \
	:: d_step { DECIDES && MAY_REVOKE(i) -> PROPOSE((i) + 1, 0, OLD(value[bal])) } \
	:: d_step { DECIDES && MAY_GRANT(i) -> PROPOSE((i) + 1, BIT(i), 0) }

/* The predecessor's write has landed, or never will.  The new order is above all that the slot had. */
#define NEWER(s, t) (ORDER(s, me) > ORDER(t, me) -> CAST(s, me) : CAST(t, me))
#define MAX(a, b) ((a) > (b) -> (a) : (b))
inline restart(s, t)
{
	restarts--;
	mbal = MAX(MBAL(s, me), MBAL(t, me));
	bal = MAX(BAL(s, me), BAL(t, me));
	cast = NEWER(s, t);
	order = MAX(ORDER(0, me), ORDER(1, me));
	order = MAX(order, ORDER(2, me));
	order++;
	accepted = 0;
	lead = NONE;
	granted = 0;
	next_round()
}
#ifdef restart_one_store
#define RESTART(s, t) :: d_step { restarts > 0 -> restart(s, s) }
#else
#define RESTART(s, t) :: d_step { restarts > 0 -> restart(s, t) }
#endif

/* Both slots after the first grant. */
#define FIRST ((9 << MORE_AT) | (9 << (SIZE + MORE_AT)))

#define IS_SILENT (1 << (SIZE * me + MORE_AT + 7))
#define SILENCE(s) arbiter[s] = arbiter[s] | IS_SILENT
#define OLDER(s) arbiter[s] = (DUE(s, me) != 0 -> arbiter[s] | IS_SILENT : arbiter[s])
#define VOTE_ENDS silences--; granted = 0; yes[me] = 0; stale = !BETWEEN

active [NODES] proctype node()
{
	unsigned mbal : 2, bal : 3, found : 3, lead : 2;
	unsigned accepted : 3 = 1, cast : 3 = 1, order : 3 = 1;
	bit outbid, granted = 1;
	bit stale; /* this round began before the last stop */
	unsigned other_age : 4, other_cast : 3;
	bit other_alone;

	/* One arbiter missed the first grant. */
	if
	:: d_step { me == 0 -> arbiter[1] = FIRST; arbiter[2] = FIRST }
	:: me != 0 && arbiter[2] != 0
	fi;
end:	do
	:: d_step { VISITS(0) -> visit(0) }
	:: d_step { VISITS(1) -> visit(1) }
	:: d_step { VISITS(2) -> visit(2) }
	:: d_step { ENOUGH -> misses = misses - MISSING; complete(); next_round() }
	:: d_step { BETWEEN && lead == NONE && me < LEADERS &&
		    BALLOT_AFTER(mbal, me) <= BALLOT_MAX ->
		mbal = BALLOT_AFTER(mbal, me); lead = PREPARE }
	DECIDE(0)
	DECIDE(1)
	/* The voter polled "no", and it was reported. */
	:: d_step { BETWEEN && cast != 0 && !granted && !ACCEPTED_NAMES_ME ->
		yes[me] = 0; cast = 0; order++ }
	/* The ring changes: the old yes is kept, and nothing is polled. */
	:: d_step { !alone[me] ->
		alone[me] = 1;
		granted = 0;
		stale = !BETWEEN;
		yes[me] = (yes[me] != 0 -> KEPT : 0);
		assert(S1) }
	/* The takeover time has passed since the last write, or since the last that most arbiters have. */
	:: d_step { silences > 0 -> SILENCE(0); SILENCE(1); SILENCE(2); VOTE_ENDS; sort() }
	:: d_step { silences > 0 && MISSING != 0 -> OLDER(0); OLDER(1); OLDER(2); VOTE_ENDS; sort() }
	RESTART(0, 1) RESTART(0, 2) RESTART(1, 2)
	od
}
