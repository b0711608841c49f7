/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which node of a pair with a qnetd may ask for the vote alone (README.md has the details).
 * Each step is one event, after which both nodes apply the rules of lib/pair/last.c.
 */
#ifndef FAULT
#define FAULT no_fault
#endif
#define RULE(name) (FAULT != name)

mtype = { OFF, RUNS, STOPS };	  /* Pacemaker */
mtype = { AS_IT_IS, WRITE, REMOVE }; /* what is to become of the record */
mtype = { no_fault, a_lone_node_must_know, an_heir_needs_both_pacemakers, a_handover_makes_an_heir,
	  a_primary_is_an_heir, the_last_node_has_no_heir, an_heir_outlasts_its_daemon,
	  an_heir_ends_with_pacemaker, a_refusal_ends_an_heir, an_heir_without_the_vote_ends,
	  a_primary_stays_an_heir,
	  the_primary_is_last_after_a_stop, any_other_pacemaker_ends_the_record, a_record_goes_first,
	  a_fencing_makes_an_heir, a_primary_fences_before_it_is_last,
	  a_lone_former_primary_must_know, a_primary_outdates_its_peer,
	  only_an_outdated_peer_is_given_up };

typedef machine {
	/* Corosync and Pacemaker. */
	bit on, together, quorate, vote, primary;
	bit needs_no_fencing; /* its Pacemaker has fenced the peer, or has seen it stop */
	mtype pacemaker = OFF;
	/* qarbd. */
	bit heir, lasting, was_primary, held;
	mtype record = AS_IT_IS;
	bit on_disk, overdue; /* the record, and its removal has failed */
	bit old_data;	      /* the second record, which is flushed at once */
	/* The peer's last hello, and whether that is of this ring. */
	bit heard, its_last, its_primary;
	mtype its_pacemaker = OFF; /* also OFF after its fencing */
	/* For the judges. */
	bit older;    /* the peer has a newer version of the data */
	bit follows;  /* it has run beside the peer, and cannot know that it was left behind */
	bit due;      /* it must ask for the vote, as long as its Pacemaker runs */
	bit due_for_now; /* the same for five minutes */
	bit due_after_boot
};

machine node[2];
bit link; /* the nodes have a common ring that works */

#define ME node[me]
#define PEER node[1 - me]
#define IS_LAST(n) (n.record == WRITE || (n.record == AS_IT_IS && n.on_disk))
#define CLAIMS(n) (IS_LAST(n) || (n.on_disk && RULE(a_record_goes_first)))
#define ASKS(n) (n.heir || IS_LAST(n) || !RULE(a_lone_node_must_know))
#define UNFLUSHED(n) (n.record != AS_IT_IS && n.on_disk != (n.record == WRITE))
#define HAS_HEARD(n, p) (n.heard && n.its_last == CLAIMS(p) && n.its_primary == p.primary && \
			 n.its_pacemaker == p.pacemaker)
#define ALL_HEARD (!link || (HAS_HEARD(ME, PEER) && HAS_HEARD(PEER, ME)))
#define AT_REST (ALL_HEARD && (!UNFLUSHED(ME) || ME.overdue) && (!UNFLUSHED(PEER) || PEER.overdue))
#define BESIDE (link && PEER.pacemaker != OFF)
#define MAY_ACT (ME.pacemaker == RUNS && (link || ME.vote))
#define MAY_PROMOTE_ALONE (MAY_ACT && ME.needs_no_fencing)

#define WHEN(condition, action) if :: condition -> action :: else fi

inline inherit() { ME.heir = 1; ME.lasting = 0 }
inline give_way() { ME.heir = 0; ME.was_primary = 0; ME.record = REMOVE }

inline follow_heir()
{
	if
	:: ME.primary && RULE(a_primary_is_an_heir) -> inherit()
	:: else ->
		if
		:: ME.its_last && RULE(the_last_node_has_no_heir) -> give_way(); ME.old_data = 1
		:: else ->
			WHEN((ME.pacemaker == RUNS && (ME.its_pacemaker == RUNS ||
			      (ME.its_pacemaker == STOPS && RULE(a_handover_makes_an_heir)))) ||
			     !RULE(an_heir_needs_both_pacemakers), inherit())
		fi
	fi
}

inline follow_record()
{
	WHEN(ME.its_primary && !ME.primary && RULE(a_primary_outdates_its_peer),
	     ME.was_primary = 0; ME.old_data = 1);
	if
	:: ME.its_primary || (ME.its_pacemaker == RUNS && (ME.pacemaker == RUNS ||
			      RULE(any_other_pacemaker_ends_the_record))) ->
		ME.record = REMOVE
	:: else ->
		WHEN(ME.was_primary && ME.its_pacemaker != RUNS &&
		     RULE(the_primary_is_last_after_a_stop), ME.record = WRITE)
	fi
}

#define HAS_REPLACED_PEER \
	(ME.was_primary && \
	 (ME.its_pacemaker != RUNS || !RULE(a_primary_fences_before_it_is_last)))

inline run_alone()
{
	WHEN((ME.vote && ME.heir) || (ME.held && ME.pacemaker == RUNS), inherit());
	WHEN(!ME.heir && RULE(a_lone_former_primary_must_know), ME.was_primary = 0);
	WHEN(ME.heir && ME.was_primary && RULE(a_primary_stays_an_heir), ME.lasting = 1);
	WHEN(ME.vote && ME.heir && HAS_REPLACED_PEER, ME.record = WRITE)
}

#define HAS_NEWER_DATA \
	(!ME.old_data && ((PEER.old_data && !ASKS(PEER)) || !RULE(only_an_outdated_peer_is_given_up)))
#define MAY_BE_PROMOTED (ME.heir && (!ME.together || (ME.heard && !ME.its_primary)))

inline last_run()
{
	WHEN(ME.primary, ME.was_primary = 1);
	WHEN(ME.together && ME.heir, inherit());
	WHEN(ME.together && ME.heard, ME.held = 0; follow_heir(); follow_record());
	WHEN(ME.on && !ME.together, run_alone());
	WHEN(ME.pacemaker != RUNS && !ME.held && RULE(an_heir_ends_with_pacemaker), ME.heir = 0);
	WHEN(ME.primary || MAY_BE_PROMOTED, ME.old_data = 0)
}

/* The judges know no rule. Replication is asynchronous, so a primary always has the newer data. */
inline judge_commits()
{
	WHEN(ME.primary, PEER.older = 1);
	WHEN(ME.pacemaker == RUNS && BESIDE, ME.follows = 1);
	WHEN(ME.pacemaker != RUNS && !ME.held, ME.follows = 0);
	/* Once Pacemaker may promote, or the peer has begun to hand over, a failover stands. */
	WHEN(ME.follows && (MAY_PROMOTE_ALONE || (MAY_ACT && ME.vote && ME.its_pacemaker != RUNS)),
	     ME.older = 0);
	assert(!ME.primary || !ME.older)
}

inline judge_waits()
{
	WHEN(PEER.vote, ME.due = 0);
	/* Until a role shows it, a node cannot know that the peer's record is outdated. */
	WHEN(ME.together && (ME.its_last || PEER.on_disk) && !ME.primary && !PEER.primary,
	     ME.due = 0; ME.due_after_boot = 0);
	/* The known fault: a record that cannot be removed leaves no heir. */
	WHEN(PEER.on_disk && PEER.overdue && !ME.primary, ME.due = 0);
	WHEN(PEER.vote || PEER.primary, ME.due_after_boot = 0);
	WHEN(AT_REST && MAY_ACT && (ME.primary || (BESIDE && PEER.primary && !PEER.overdue)),
	     ME.due = 1);
	WHEN(AT_REST && !UNFLUSHED(ME) && ((ME.vote && ME.primary && MAY_PROMOTE_ALONE && ME.due) ||
	     (ME.primary && link && PEER.pacemaker == OFF)), ME.due_after_boot = 1);
	WHEN(BESIDE, ME.due_after_boot = 0);
	WHEN(PEER.on || ME.pacemaker != RUNS, ME.due_for_now = 0);
	assert(ASKS(ME) || !(ME.due || ME.due_for_now || ME.due_after_boot))
}

#ifdef WAITS
#define judge() WHEN(ME.primary, PEER.older = 1; ME.older = 0); judge_waits()
#else
#define judge() judge_commits()
#endif

/* States that differ only in what nothing reads again are one state. */
inline forget()
{
	WHEN(!UNFLUSHED(ME), ME.record = AS_IT_IS);
	WHEN(ME.record != REMOVE, ME.overdue = 0);
	WHEN(!ME.heir, ME.lasting = 0);
	WHEN(!ME.together, ME.heard = 0);
	WHEN(!ME.heard, ME.its_last = 0; ME.its_primary = 0);
	WHEN(!ME.heard && ME.its_pacemaker == STOPS, ME.its_pacemaker = OFF)
}

inline lose_quorum(n) { n.quorate = 0; n.vote = 0; n.primary = 0 }
inline is_left_behind(n) { n.follows = 0; n.due = 0 }

inline restart_daemon(n)
{
	n.was_primary = 0; n.record = AS_IT_IS; n.overdue = 0;
	n.heard = 0
}

/* A change of the record that was not flushed is lost. */
inline power_off(n)
{
	link = 0;
	lose_quorum(n);
	is_left_behind(n);
	restart_daemon(n);
	n.on = 0; n.together = 0; n.pacemaker = OFF; n.needs_no_fencing = 0;
	n.heir = 0; n.held = 0;
	n.its_last = 0; n.its_primary = 0; n.its_pacemaker = OFF
}

inline hear(n, p)
{
	n.heard = 1; n.its_last = CLAIMS(p); n.its_primary = p.primary; n.its_pacemaker = p.pacemaker
}

inline join(n) { n.together = 1; n.quorate = 1; n.vote = 0; n.heard = 0 }

inline event()
{
	if
	/* Machines and the network. */
	:: !ME.on -> ME.on = 1; printf("%d boots\n", me)
	:: ME.on -> power_off(ME); printf("%d loses power\n", me)
	:: link -> link = 0; printf("the link breaks\n")
	:: ME.together && !link -> ME.together = 0; printf("%d is alone\n", me)
	:: ME.on && PEER.on && !ME.together && !PEER.together ->
		link = 1; join(ME); join(PEER); printf("the nodes join\n")

	/* The qnetd may be down at any time, so no answer has to come, and a vote can always end.
	 * pair.pml shows that only one node has it. */
	:: ME.on && !ME.together && !ME.vote && ASKS(ME) && !PEER.quorate ->
		ME.vote = 1; ME.quorate = 1; ME.held = 1; printf("%d gets the vote\n", me)
	:: ME.on && !ME.together && ASKS(ME) && PEER.vote ->
		lose_quorum(ME); is_left_behind(ME); ME.held = 0; ME.due_after_boot = 0;
		WHEN(RULE(a_refusal_ends_an_heir), give_way());
		printf("%d is refused\n", me)
	:: ME.quorate && !ME.together -> lose_quorum(ME); printf("%d loses quorum\n", me)
	:: ME.on && !ME.together && !ME.quorate && !(PEER.quorate && !PEER.vote) ->
		WHEN(!ME.lasting && RULE(an_heir_without_the_vote_ends), ME.heir = 0);
		WHEN(!ME.held, ME.follows = 0);
		WHEN(ME.older || !PEER.older, ME.due = 0);
		ME.due_for_now = 0;
		printf("%d has had no vote for five minutes\n", me)

	/* qarbd. */
	:: link && !HAS_HEARD(ME, PEER) ->
		WHEN(!ME.heard && !PEER.heard, hear(PEER, ME));
		hear(ME, PEER);
		printf("%d hears its peer\n", me)
	:: UNFLUSHED(ME) -> ME.on_disk = !ME.on_disk; printf("%d has a record: %d\n", me, ME.on_disk)
#ifdef READ_ONLY
	:: UNFLUSHED(ME) && ME.on_disk && ALL_HEARD ->
		ME.overdue = 1; printf("%d cannot remove its record\n", me)
#endif
#ifdef RESTARTS
	:: ME.on && !UNFLUSHED(ME) && ALL_HEARD ->
		restart_daemon(ME); WHEN(!RULE(an_heir_outlasts_its_daemon), ME.heir = 0);
		WHEN(!ME.primary && !ME.older, ME.due = 0);
		ME.due_for_now = 0;
		printf("%d restarts qarbd\n", me)
#endif

	/* Pacemaker, which is slower than a hello. */
	:: ALL_HEARD && ME.pacemaker == OFF && (link || ME.vote) ->
		ME.pacemaker = RUNS; WHEN(link, PEER.its_pacemaker = RUNS);
		printf("%d starts Pacemaker\n", me)
	:: ALL_HEARD && ME.pacemaker == RUNS ->
		ME.pacemaker = STOPS; ME.due = 0; printf("%d stops Pacemaker\n", me)
	:: ALL_HEARD && ME.pacemaker == STOPS ->
		ME.pacemaker = OFF; ME.primary = 0; ME.needs_no_fencing = 0;
		WHEN(BESIDE, PEER.needs_no_fencing = 1);
		printf("%d has stopped Pacemaker\n", me)
	:: MAY_ACT && ME.vote && !ME.needs_no_fencing ->
		power_off(PEER); ME.needs_no_fencing = 1; ME.its_pacemaker = OFF;
		printf("%d fences its peer\n", me)
	/* The hold has ended after five minutes. That needs an heir, the last node, or an outdated peer. */
	:: link && AT_REST && ME.pacemaker == RUNS && PEER.pacemaker == OFF && !ME.needs_no_fencing &&
	   (ME.heir || IS_LAST(ME) || HAS_NEWER_DATA) ->
		/* asynchronous: it has run all the time. */
		WHEN(ME.follows, ME.older = 0);
		WHEN(PEER.older && !ME.old_data, ME.due_for_now = 1);
		WHEN(HAS_NEWER_DATA && RULE(a_fencing_makes_an_heir), inherit());
		power_off(PEER); ME.needs_no_fencing = 1; ME.its_pacemaker = OFF;
		printf("%d fences a member\n", me)
	:: (link -> AT_REST : !UNFLUSHED(ME)) && !ME.primary && !PEER.primary &&
	   (MAY_PROMOTE_ALONE || (MAY_ACT && BESIDE && !ME.older)) ->
		ME.primary = 1; WHEN(link, PEER.its_primary = 1);
		WHEN(link && !PEER.overdue, PEER.on_disk = 0; PEER.record = AS_IT_IS);
		printf("%d is promoted\n", me)
	fi;
	WHEN(link && ME.pacemaker != OFF && PEER.pacemaker != OFF,
	     ME.needs_no_fencing = 0; PEER.needs_no_fencing = 0)
}

active proctype world()
{
	bit me;

	do
	:: atomic {
		if
		:: me = 0
		:: me = 1
		fi;
		event();
		d_step {
			me = 0; last_run();
			me = 1; last_run();
			me = 0; judge();
			me = 1; judge(); forget();
			me = 0; forget()
		}
	}
	od
}
