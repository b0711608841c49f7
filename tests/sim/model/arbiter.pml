/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: one disk, three nodes, the register, casting and the change of a grant, without time
 * (protocol.md).  README.md names for each step the
 * function of lib/core that it stands for, and what was left out.
 *
 * Bounds and variants, by -D:
 *   NODES    2 or 3
 *   LEADERS  nodes that may stand for election: 0 .. LEADERS-1 (1 to 3)
 *   BALLOTS  ballots each of them may begin
 *   KMAX     proposals within one ballot; the first is the current value
 *   RING1, RING2  member masks of the rings that can follow ring 0, which is all nodes
 *   RESTARTS restarts of the decider, of all nodes together
 *   SILENCES times that X may pass for a node, of all nodes together
 *   DEAD     mask of nodes whose decider has died: they write nothing, their vote counts on
 *   EMPTY    begin with the value of disk init, else with ring 0 granted to all and everybody casting
 *   ONE_CASTS  that grant holds node 2 alone
 *   DOWNWARD  a read takes the slots from the highest to the lowest; ANY_ORDER  in any order
 *   RING3    member mask of a fourth ring (not with EMPTY)
 *   SUBSETS  the leader may take for dead or unfit any of the nodes that report the winning view
 *   ADVANCE  the leader may decide ahead of the ring: narrowing, ahead, withdrawal
 *   POLLS    the voter may poll ahead, before the decider hears of the ring
 *   SHARED   ring 0 has nodes 0 and 1 alone, and they share a lease
 *   GROWTH   the leader decides nothing for another ring than the first
 *   CHANGES  decisions of all leaders together; else as many as KMAX allows
 *   no_second_read, no_pending, restart_cast_none, vote_before_write  deliberate faults
 *   one_commit, narrowing_cast, narrowing_forgotten, any_members, no_withdrawal  with ADVANCE
 *   several_poll, no_report, report_refused  with POLLS
 *   always_normal, asked_once, unshared_early  with SHARED
 */

#ifndef LEADERS
#define LEADERS 2
#endif
#ifndef BALLOTS
#define BALLOTS 2
#endif
#ifndef KMAX
#define KMAX 3
#endif
#ifndef RING1
#define RING1 1
#endif
#ifndef RING2
#define RING2 6
#endif
#ifndef RESTARTS
#define RESTARTS 1
#endif
#ifndef SILENCES
#define SILENCES 1
#endif

#ifndef DEAD
#define DEAD 0
#endif

#ifdef CHANGES
byte changes = CHANGES;
#define MORE_CHANGES (changes > 0)
#define CHANGED changes--
#else
#define MORE_CHANGES true
#define CHANGED skip
#endif

#ifndef NODES
#define NODES 3
#endif
#define ALL ((1 << NODES) - 1)
#define BIT(i) (1 << (i))
#ifdef SHARED
#define RING0 3
#else
#define RING0 ALL
#endif

#include "ballots.pml"

/* A value is {grant: number, ring, set, kind; pending}. Each proposal (b, k) has exactly one value,
 * so slots hold the number and the values are in one table. A narrowing is a grant with pending
 * nodes. */
#define RING_NONE 3
#define PLAIN 0
#define AHEAD 1	    /* also in a later ring whose members are exactly the set */
#define WITHDRAWN 2 /* no longer */
#define VALUE(number, ring, set, pending, kind) \
	((number) | ((ring) << 5) | ((set) << 7) | ((pending) << 10) | ((kind) << 13))
#define GRANT_NUMBER(v) ((v) & 31)
#define GRANT_RING(v) (((v) >> 5) & 3)
#define GRANT_SET(v) (((v) >> 7) & 7)
#define PENDING(v) (((v) >> 10) & 7)
#define KIND(v) (((v) >> 13) & 3)
#define OLD(v) (GRANT_SET(v) | PENDING(v))

/* cast, the published and the newest polled grant: its number + 1; 0: none. */
#define CAST_UNKNOWN 63
#define NAMED(n) ((n) + 1)

#ifdef RING3
#define MEMBERS(ring) \
	((ring) == 0 -> RING0 : ((ring) == 1 -> RING1 : ((ring) == 2 -> RING2 : RING3)))
#else
#define MEMBERS(ring) ((ring) == 0 -> RING0 : ((ring) == 1 -> RING1 : RING2))
#endif

/* the leader's phases */
#define NONE 0
#define PREPARE 1
#define COMMIT 2
#define STEADY 3

/* The initial state. */
#ifdef EMPTY
#define FIRST_VALUE VALUE(0, RING_NONE, 0, ALL, PLAIN)
#define FIRST_CAST CAST_UNKNOWN
#define FIRST 0
#define FIRST_PAIR 0
#else
#define FIRST_VALUE VALUE(0, 0, ((BIT(2) & RING0) | (FIRST_PAIR * 3)), 0, PLAIN)
#define FIRST_CAST NAMED(0)
#define FIRST 1 /* the grant above, accepted, published and counted */
#ifdef ONE_CASTS
#define FIRST_PAIR 0
#else
#define FIRST_PAIR 1
#endif
#endif

#if NODES == 3 && !defined(SHARED)
#define FIRST_THIRD FIRST
#else
#define FIRST_THIRD 0
#endif

typedef slot {
	unsigned mbal : 4;
	unsigned bal : 6;
	unsigned cast : 6 = FIRST_CAST;
	unsigned view : 2;
	unsigned silent : 1; /* shown unchanged for X: the node is certainly not casting */
#ifdef SHARED
	unsigned shared : 1 = 1; /* ... unless it publishes a shared long lease that has not expired */
#endif
}

slot disk[3];
short value[NUMBERS] = FIRST_VALUE;
/* votequorum counts a yes of this node, polled in its present ring or in an earlier one */
#define POLLED 1
#define KEPT 2
byte yes[3] = { FIRST_PAIR, FIRST_PAIR, FIRST_THIRD };
byte newest = FIRST; /* the newest grant for which a yes was polled */
byte restarts = RESTARTS;
byte silences = SILENCES;

byte view[3];
#ifdef POLLS
/* The ring in which corosync accepted a yes that was polled ahead, until the decider learns of that
 * ring; 0: none. */
byte taken[3];
#define RING(i) (taken[i] != 0 -> taken[i] : view[i])
#define TAKEN (taken[me] != 0)
#else
#define RING(i) view[i]
#define TAKEN false
#endif

#define COUNTS(i) (yes[i] != 0 -> BIT(i) : 0)
#define CASTING (COUNTS(0) | COUNTS(1) | COUNTS(2))

/* S1: every casting node is in the set of the newest grant that was polled for. Its ring shares a
 * member with each ring in which a polled yes is still counted. */
#define MEET(i, j) \
	(yes[i] == 0 || yes[j] == 0 || (yes[i] != POLLED && yes[j] != POLLED) || \
	 (MEMBERS(RING(i)) & MEMBERS(RING(j))) != 0)
#ifdef SHARED
/* A node that shares a lease may be outside that set. Its ring must then have a node of the set. A yes
 * that is only kept is not announced. */
#define NEAR(i) (yes[i] != POLLED || (MEMBERS(RING(i)) & GRANT_SET(value[newest - 1])) != 0)
#define S1 (NEAR(0) && NEAR(1) && NEAR(2))
#else
#define S1 \
	((newest == 0 || (CASTING & ~GRANT_SET(value[newest - 1])) == 0) && \
	 MEET(0, 1) && MEET(0, 2) && MEET(1, 2))
#endif

/* Slot j has stopped if its cast is none, if X has passed, or if it casts a grant that is not older
 * than this leader's value while that value waits for a node. */
#define WAITS(v) (GRANT_SET(v) == 0 || PENDING(v) != 0 || KIND(v) == WITHDRAWN)
#ifdef ADVANCE
#define MAY_NARROW(v) (KIND(v) == PLAIN)
#else
#define MAY_NARROW(v) false
#endif
#define STOPPED(j, v) \
	((MAY_NARROW(v) && (disk[j].silent || disk[j].cast == 0)) || \
	 (WAITS(v) && (disk[j].silent || disk[j].cast == 0 || \
		       (disk[j].cast != CAST_UNKNOWN && disk[j].cast >= NAMED(GRANT_NUMBER(v))))))

/* A decision ahead names a later ring as well, whose members are exactly the set. */
#ifdef any_members
#define EXACT(set, members) (((members) & ~(set)) == 0)
#else
#define EXACT(set, members) ((members) == (set))
#endif
#define NAMES_AHEAD(v, r) \
	(KIND(v) == AHEAD && GRANT_RING(v) < (r) && EXACT(GRANT_SET(v), MEMBERS(r)))
#define NAMES_ME(v) \
	((GRANT_SET(v) & BIT(me)) != 0 && (GRANT_RING(v) == view[me] || NAMES_AHEAD(v, view[me])))
#define ACCEPTED value[accepted - 1]
#define ACCEPTED_NAMES_ME (accepted != 0 && NAMES_ME(ACCEPTED))

/* cast_clear() */
#define MAY_CLEAR (cast != 0 && !granted && !ACCEPTED_NAMES_ME && !TAKEN)

/* What this round's read can be used for. The rest is not remembered, so that more states are
 * equal. */
#define START_PENDING \
	(!granted && cast != 0 && ACCEPTED_NAMES_ME && cast == NAMED(GRANT_NUMBER(ACCEPTED)) && \
	 PENDING(ACCEPTED) == 0)
#define MAY_STAND (me < LEADERS && BALLOT_AFTER(mbal, me) <= BALLOT_MAX)
#ifdef no_second_read
#define WANTS_MBAL true
#else
#define WANTS_MBAL (lead != NONE || candidate != 0 || START_PENDING || MAY_STAND)
#endif
#define WANTS_BAL(n) (lead == PREPARE || (n) + 1 > accepted)

/* A round that neither writes nor can learn anything new is left out (README.md explains why that
 * is safe). */
#define NEW_BLOCK \
	(disk[me].mbal != mbal || disk[me].bal != bal || disk[me].cast != cast || \
	 disk[me].view != view[me])
#define NEW_BAL \
	(disk[0].bal + 1 > accepted || disk[1].bal + 1 > accepted || disk[2].bal + 1 > accepted)
#define NEW_MBAL_AT(j) (disk[j].mbal > mbal && disk[j].mbal > read_mbal)
#define NEW_MBAL \
	((lead != NONE || MAY_STAND) && (NEW_MBAL_AT(0) || NEW_MBAL_AT(1) || NEW_MBAL_AT(2)))
/* The voter's report may allow cast to follow the accepted value. */
#define CAST_DUE \
	(ACCEPTED_NAMES_ME && cast != NAMED(GRANT_NUMBER(ACCEPTED)) && MAY_CAST(ACCEPTED))
#define USEFUL \
	(NEW_BLOCK || NEW_BAL || NEW_MBAL || START_PENDING || CAST_DUE || DECIDES)

/* arbiter_write() */
inline write()
{
	disk[me].mbal = mbal;
	disk[me].bal = bal;
	disk[me].cast = cast;
	disk[me].view = view[me];
	disk[me].silent = 0;
#ifdef SHARED
	disk[me].shared = shares;
	read_shared = 0;
#endif
	stale = 0;
	unread = ALL & ~BIT(me);
	read_mbal = (WANTS_MBAL -> mbal : 0);
	read_bal = (WANTS_BAL(bal) -> bal : 0);
	read_view = 0;
	read_stopped = 0;
	note(me)
}

/* The fields of slot j that only a leader uses. */
inline note(j)
{
	if
	:: lead >= COMMIT ->
		read_view = read_view | (disk[j].view << (2 * (j)));
#ifdef SHARED
		read_shared = read_shared | (((j) < 2 && disk[j].shared && disk[j].cast != 0) << (j));
#endif
		if
		:: STOPPED(j, value[bal]) -> read_stopped = read_stopped | BIT(j)
		:: else
		fi
	:: else
	fi
}

inline read(j)
{
	if
	:: disk[j].mbal > read_mbal && WANTS_MBAL -> read_mbal = disk[j].mbal
	:: else
	fi;
	if
	:: disk[j].bal > read_bal && WANTS_BAL(disk[j].bal) -> read_bal = disk[j].bal
	:: else
	fi;
	note(j);
	unread = unread & ~BIT(j);
	if
	:: unread == 0 -> complete()
	:: else
	fi
}

inline accept(n)
{
	if
	:: accepted < (n) + 1 -> accepted = (n) + 1
	:: else
	fi
}

/* register_round(), then cast_round(). grant_run() and election_run() come with the next write. */
inline complete()
{
#ifdef no_second_read
	if
	:: read_mbal <= BALLOT_OF(read_bal) -> accept(read_bal)
	:: else
	fi;
#endif
	if
	:: candidate != 0 && read_mbal <= BALLOT_OF(candidate - 1) -> accept(candidate - 1)
	:: else
	fi;
	candidate = (read_bal + 1 > accepted -> read_bal + 1 : 0);
	if
	:: lead != NONE && read_mbal > mbal -> lead = NONE
	:: lead == PREPARE && read_mbal <= mbal -> commit_current()
	:: lead == COMMIT && read_mbal <= mbal ->
		lead = STEADY;
		accept(bal);
		candidate = (candidate > accepted -> candidate : 0)
	:: else
	fi;
	cast_beat();
#ifdef POLLS
	if
	:: granted && KIND(ACCEPTED) == AHEAD && GRANT_RING(ACCEPTED) == view[me] ->
		polls = GRANT_SET(ACCEPTED)
	:: else
	fi;
#endif
	/* Clear what is no longer needed, so that it does not make states differ. */
	if
	:: lead != STEADY || IS_LAST(bal) || !MORE_CHANGES -> read_view = 0; read_stopped = 0
	:: else
	fi;
	if
	:: lead != NONE || me >= LEADERS || BALLOT_AFTER(read_mbal, me) > BALLOT_MAX ->
		read_mbal = 0
	:: else
	fi;
#ifdef SHARED
	read_shared = (lead == STEADY -> read_shared : 0);
#endif
	read_bal = 0;
	stale = 0
}

inline commit_current()
{
	bal = NUMBER(mbal, 1);
	value[bal] = value[read_bal];
#ifdef EMPTY
	if
	:: read_bal == 0 -> value[bal] = VALUE(bal, RING_NONE, 0, ALL, PLAIN)
	:: else
	fi;
#endif
	lead = COMMIT
}

/* No node casts a narrowing: the remaining nodes keep casting the older grant. */
#ifdef narrowing_cast
#define MAY_CAST(v) true
#else
#define MAY_CAST(v) (PENDING(v) == 0 && VOTER_KNOWS(v))
#endif
/* The slot shows the withdrawal when the voter cannot poll ahead any more. */
#if defined(POLLS) && !defined(no_report)
#define VOTER_KNOWS(v) (polls == 0 || KIND(v) == AHEAD)
#else
#define VOTER_KNOWS(v) true
#endif

inline cast_beat()
{
	if
	:: ACCEPTED_NAMES_ME && MAY_CAST(ACCEPTED) -> start()
	:: ACCEPTED_NAMES_ME && !MAY_CAST(ACCEPTED) -> skip
	:: else -> granted = 0
	fi
}

/* A published yes may be polled at any later moment, so it counts from now on. Corosync refuses it
 * if it already has the next ring. */
inline yes_polled()
{
	if
	:: !TAKEN ->
		yes[me] = POLLED;
		if
		:: newest < NAMED(GRANT_NUMBER(ACCEPTED)) -> newest = NAMED(GRANT_NUMBER(ACCEPTED))
		:: else
		fi;
		assert(S1)
	:: else
	fi
}

inline start()
{
#ifdef vote_before_write
	cast = NAMED(GRANT_NUMBER(ACCEPTED));
	granted = 1;
	yes_polled()
#else
	if
	:: cast != NAMED(GRANT_NUMBER(ACCEPTED)) -> cast = NAMED(GRANT_NUMBER(ACCEPTED))
	:: else ->
		if
		:: !granted && disk[me].cast == cast && !stale &&
		   read_mbal <= BALLOT_OF(accepted - 1) && read_bal <= accepted - 1 ->
			granted = 1
		:: else
		fi
	fi;
	if
	:: granted -> yes_polled()
	:: else
	fi
#endif
}

#define REPORTS(j, r) (((read_view >> (2 * (j))) & 3) == (r))
#define REPORTERS(r) \
	(((REPORTS(0, r) -> 1 : 0) | (REPORTS(1, r) -> 2 : 0) | (REPORTS(2, r) -> 4 : 0)) & MEMBERS(r))
/* peer_shares_elsewhere(): a shared long lease bars each set that has no member of its ring. */
#if !defined(SHARED) || defined(always_normal)
#define BARS(j, set) false
#else
#ifdef asked_once
#define ASKED OLD(value[bal])
#else
#define ASKED ALL
#endif
#define BARS(j, set) \
	((read_shared & ASKED & BIT(j)) != 0 && (MEMBERS((read_view >> (2 * (j))) & 3) & (set)) == 0)
#endif
#define UNBARRED(set) (!BARS(0, set) && !BARS(1, set))
#ifdef SUBSETS
#define MAY_WIN(r, set) (((set) & ~REPORTERS(r)) == 0)
#else
#define MAY_WIN(r, set) ((set) == REPORTERS(r))
#endif
#define IS_DEAD ((DEAD & BIT(me)) != 0)
#define DECIDES (unread == 0 && lead == STEADY && !IS_LAST(bal) && MORE_CHANGES)
#define V value[bal]
#define LEFT(set) (OLD(V) & ~(set))
/* propose_growth(): the nodes that are granted in this ring stay in the set. */
#define GROWN(r, set) ((set) | (GRANT_RING(V) == (r) -> GRANT_SET(V) : 0))

/* propose_grant(): each node that may cast is in the new set, or is known to have stopped since the
 * revocation in favour of this ring. */
#ifdef narrowing_forgotten
#define FORGETS(r) (GRANT_SET(V) != 0 && GRANT_RING(V) == (r))
#else
#define FORGETS(r) false
#endif
#ifdef no_pending
#define MAY_GRANT(r, set) true
#else
#define MAY_GRANT(r, set) \
	(((LEFT(set) == 0 || FORGETS(r)) && MAY_GROW(r)) || \
	 (GRANT_SET(V) == 0 && GRANT_RING(V) == (r) && (LEFT(set) & ~read_stopped) == 0))
#endif
/* An outsider is added when each holder has shown that it knows of the withdrawal, or has stopped. */
#ifdef no_withdrawal
#define MAY_GROW(r) true
#else
#define MAY_GROW(r) \
	(KIND(V) == PLAIN || GRANT_RING(V) != (r) || \
	 (KIND(V) == WITHDRAWN && (GRANT_SET(V) & ~read_stopped) == 0))
#endif
#define NEWS(r, set) (GRANT_SET(V) == 0 || GRANT_RING(V) != (r) || ((set) & ~GRANT_SET(V)) != 0)
#define MAY_REVOKE(r, set) (LEFT(set) != 0 && (GRANT_SET(V) != 0 || GRANT_RING(V) != (r)))

/* move_grant() and propose_growth(), then the write that makes the proposal. */
#define GRANT(r, set) \
	:: d_step { DECIDES && MAY_WIN(r, set) && NEWS(r, set) && MAY_GRANT(r, GROWN(r, set)) && \
		    UNBARRED(GROWN(r, set)) -> \
		value[bal + 1] = VALUE(bal + 1, r, GROWN(r, set), 0, PLAIN); \
		bal = bal + 1; lead = COMMIT; CHANGED; write() }
#define GROW(set) GRANT(0, set)
#define DECIDE(r, set) \
	GRANT(r, set) \
	:: d_step { DECIDES && MAY_WIN(r, set) && MAY_REVOKE(r, set) -> \
		value[bal + 1] = VALUE(bal + 1, r, 0, OLD(value[bal]), PLAIN); \
		bal = bal + 1; lead = COMMIT; CHANGED; write() }
#define DECIDE_RING(r) \
	DECIDE(r, 1) DECIDE(r, 2) DECIDE(r, 3) DECIDE(r, 4) DECIDE(r, 5) DECIDE(r, 6) DECIDE(r, 7)

/* ahead_run(): first narrow the set to the remaining nodes, with the others pending. When those
 * have stopped, decide the next ring. */
#define PROPOSE(set, pending, kind) \
	value[bal + 1] = VALUE(bal + 1, GRANT_RING(value[bal]), set, pending, kind); \
	bal = bal + 1; lead = COMMIT; CHANGED; write()
#ifdef one_commit
#define NARROWED(set) PROPOSE(set, 0, AHEAD)
#else
#define NARROWED(set) PROPOSE(set, OLD(value[bal]) & ~(set), PLAIN)
#endif
#define NARROW(set) \
	:: d_step { DECIDES && KIND(V) == PLAIN && GRANT_SET(V) != (set) && \
		    ((set) & ~(GRANT_SET(V) & REPORTERS(GRANT_RING(V)))) == 0 && \
		    (ALL & ~(set) & ~read_stopped) == 0 -> \
		NARROWED(set) }

/* The yes continues in a ring that was decided ahead. Otherwise it is kept until the ring is
 * decided. */
#define VIEW_CHANGES(r) \
	:: d_step { view[me] < (r) && (MEMBERS(r) & BIT(me)) != 0 && HEARS(r) -> \
		view[me] = (r); UNSHARE; \
		if \
		:: granted && ACCEPTED_NAMES_ME -> FORGET_POLLS; yes_polled() \
		:: else -> \
			granted = 0; stale = (unread != 0); \
			yes[me] = (yes[me] != 0 && !TAKEN -> KEPT : yes[me]); \
			FORGET_POLLS; assert(S1) \
		fi } \
	POLL_AHEAD(r)

#ifdef SHARED
#define UNSHARE shares = 0
#else
#define UNSHARE skip
#endif

#ifdef POLLS
/* ... and corosync took it: it is still in the granted ring. */
#ifdef report_refused
#define REPORTED true
#else
#define REPORTED !TAKEN
#endif
#define HEARS(r) (!TAKEN || taken[me] == (r))
#define NO_POLLS polls = 0
#define FORGET_POLLS taken[me] = 0; NO_POLLS
/* The voter knows the members of a ring that votequorum has announced. A node that is alone in the
 * set polls earlier, and corosync accepts that poll in the next ring, whatever its members. */
#ifdef several_poll
#define MAY_POLL(r) true
#else
#define MAY_POLL(r) (polls == BIT(me) || polls == MEMBERS(r))
#endif
#define POLL_AHEAD(r) \
	:: d_step { polls != 0 && MAY_POLL(r) && HEARS(r) && view[me] < (r) && \
		    (MEMBERS(r) & BIT(me)) != 0 -> \
		taken[me] = (r); yes[me] = POLLED; assert(S1) }
#else
#define HEARS(r) true
#define NO_POLLS skip
#define FORGET_POLLS skip
#define POLL_AHEAD(r)
#endif

#ifdef DOWNWARD
#define IN_ORDER(before, after) ((unread & (after)) == 0)
#elif defined(ANY_ORDER)
#define IN_ORDER(before, after) true
#else
#define IN_ORDER(before, after) ((unread & (before)) == 0)
#endif

active [NODES] proctype node()
{
	/* what the decider remembers */
	unsigned mbal : 4, bal : 6, cast : 6 = (_pid == 2 -> FIRST_THIRD : FIRST_PAIR);
	unsigned accepted : 6 = FIRST, candidate : 6; /* number + 1; 0: none */
	unsigned lead : 2;
	bit granted = (_pid == 2 -> FIRST_THIRD : FIRST_PAIR);
	/* the round: slots not read yet, and what was found; stale: begun before the last stop */
	unsigned unread : 3, read_mbal : 4, read_bal : 6, read_view : 6, read_stopped : 3;
	bit stale;
#ifdef POLLS
	unsigned polls : 3; /* the set for which the voter may poll ahead */
#endif
#ifdef SHARED
	bit shares = (_pid < 2);
	unsigned read_shared : 2;
#endif
	byte me = _pid;

end:	do
	/* a round: the write, then the other slots one by one (IN_ORDER) */
	:: d_step { !IS_DEAD && unread == 0 && USEFUL -> write() }
	:: d_step { (unread & 1) != 0 && IN_ORDER(0, 6) -> read(0) }
	:: d_step { (unread & 2) != 0 && IN_ORDER(1, 4) -> read(1) }
	:: d_step { (unread & 4) != 0 && IN_ORDER(3, 0) -> read(2) }
	/* register_lead(), then the write that publishes the ballot */
	:: d_step { !IS_DEAD && unread == 0 && lead == NONE && me < LEADERS &&
		    BALLOT_AFTER((read_mbal > mbal -> read_mbal : mbal), me) <= BALLOT_MAX ->
		mbal = BALLOT_AFTER((read_mbal > mbal -> read_mbal : mbal), me);
		lead = PREPARE;
		write() }
#ifdef GROWTH
	GROW(3) GROW(5) GROW(6) GROW(7)
#else
	DECIDE_RING(0)
	DECIDE_RING(1)
	DECIDE_RING(2)
#ifdef RING3
	DECIDE_RING(3)
#endif
#endif
#ifdef RING3
	VIEW_CHANGES(3)
#endif
#ifdef ADVANCE
	NARROW(1) NARROW(2) NARROW(3) NARROW(4) NARROW(5) NARROW(6)
	:: d_step { DECIDES && GRANT_SET(V) != 0 && PENDING(V) != 0 &&
		    (PENDING(V) & ~read_stopped) == 0 && UNBARRED(GRANT_SET(V)) ->
		PROPOSE(GRANT_SET(value[bal]), 0, AHEAD) }
	:: d_step { DECIDES && GRANT_SET(V) != 0 && PENDING(V) != 0 ->
		PROPOSE(OLD(value[bal]), 0, PLAIN) }
	:: d_step { DECIDES && KIND(V) == AHEAD -> PROPOSE(GRANT_SET(value[bal]), 0, WITHDRAWN) }
	:: d_step { DECIDES && KIND(V) == WITHDRAWN && (GRANT_SET(V) & ~read_stopped) == 0 ->
		PROPOSE(GRANT_SET(value[bal]), 0, PLAIN) }
#endif
	/* the same when the voter polled "no" and it was reported, or D has passed */
	:: d_step { !IS_DEAD && unread == 0 && MAY_CLEAR -> yes[me] = 0; cast = 0; NO_POLLS; UNSHARE; write() }
	VIEW_CHANGES(1)
	VIEW_CHANGES(2)
#ifdef POLLS
	/* The voter reports a poll that was not based on the decision ahead. */
	:: d_step { polls != 0 && !(granted && KIND(ACCEPTED) == AHEAD) && REPORTED -> polls = 0 }
#endif
#ifdef SHARED
	/* lease_end_extension() and published_run(), after a round that renewed the lease */
#ifdef unshared_early
	:: d_step { shares && unread == 0 -> UNSHARE; write() }
#else
	:: d_step { shares && unread == 0 && !disk[me].silent && candidate == 0 && ACCEPTED_NAMES_ME ->
		UNSHARE; write() }
#endif
	/* The short takeover time has passed, and the shared long lease goes on. */
	:: d_step { silences > 0 && shares && !disk[me].silent ->
		silences--; disk[me].silent = 1; stale = (unread != 0) }
#endif
	/* X has passed since this node's last write, so its lease and D have passed too */
	:: d_step { silences > 0 && (!disk[me].silent || yes[me] != 0) ->
		silences--;
		disk[me].silent = 1;
#ifdef SHARED
		disk[me].shared = 0;
		UNSHARE;
#endif
		granted = 0; yes[me] = 0; NO_POLLS;
		stale = (unread != 0) }
	/* the decider restarts: the slot's content is carried over, and the voter keeps running */
	:: d_step { !IS_DEAD && restarts > 0 ->
		restarts--;
		mbal = disk[me].mbal; bal = disk[me].bal; cast = disk[me].cast;
		accepted = 0; candidate = 0; lead = NONE;
		granted = 0;
		unread = 0; read_mbal = 0; read_bal = 0; read_view = 0; read_stopped = 0; stale = 0;
#ifdef restart_cast_none
		cast = 0
#endif
		}
	od
}
