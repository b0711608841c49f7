/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: the state of the decisions. It has no pointers and no padding that matters: arb_init()
 * clears it with memset. Only files of lib/core look inside. All times are milliseconds of this
 * node's CLOCK_BOOTTIME; a time of 0 means "not set".
 *
 * Each part has a comment that names the file which mainly writes it. Fields that several files
 * write are in struct arb itself.
 */
#ifndef QARB_CORE_ARB_STATE_H
#define QARB_CORE_ARB_STATE_H

#include "model/action.h"
#include "model/config.h"
#include "model/status.h"

/* ---- arbiter.c: one arbiter, a disk or a witness, as a place that keeps blocks ---- */

enum cycle_phase {
	CYCLE_IDLE = 0,
	CYCLE_WRITING,
	CYCLE_LATE, /* a write failed: nothing is written until it cannot land any more */
	CYCLE_READING,
	CYCLE_READ_WAIT, /* the read failed or was incomplete: it is repeated alone */
};

enum read_purpose {
	READ_ROUND = 0, /* the second half of a round */
	READ_FAILED,	/* did the write that failed land after all? */
	READ_OWNERSHIP, /* is the own slot still ours to write? */
};

/* What this arbiter showed of one slot, and what the slot's owner claimed in its hellos (S6).
 * hello.c writes it. rolled_back() in arbiter.c compares the next read with it. */
struct shown {
	bool read;
	bool matched; /* a hello of its present incarnation was found here */
	uint32_t node_id;
	uint64_t incarnation;
	uint64_t sequence;
	/* the oldest hello that this arbiter has not confirmed yet; hello_since_ms 0:
	 * there is none */
	uint64_t hello_since_ms;
	uint32_t hello_node_id;
	uint64_t hello_incarnation;
	uint64_t hello_sequence;
	uint64_t heard_incarnation; /* of the last hello */
};

struct arbiter {
	enum disk_phase phase;
	struct disk_facts facts;
	enum cycle_phase io;
	enum read_purpose purpose; /* of the read outstanding */
	bool landed;		   /* the last block that was submitted is known to be there */
	bool not_shared;
	bool own_older;	  /* the last read of the own slot showed less than had landed */
	bool read_faulty; /* the last read failed, or had a slot that did not verify */
	bool lost_logged;
	uint8_t rolled_back_reads; /* reads in a row that showed less than was seen before */
	uint8_t copy_complete;	   /* holds the newest block that is known to be complete */
	uint64_t round;		   /* the one whose block was written last */
	uint64_t sequence;	   /* of that block */
	uint64_t taken_sequence;   /* each daemon that takes the slot over here later is above it */
	uint64_t token;		   /* of the I/O outstanding */
	uint64_t mask;		   /* slots of the last read */
	uint64_t verified;	   /* of them, those that verified */
	uint64_t cycle_verified;   /* the same in the last complete visit */
	uint64_t due_ms;	   /* of the next I/O */
	uint64_t write_ms;	   /* the last write was emitted */
	uint64_t ready_ms;	   /* the own slot was taken over */
	uint64_t cycle_begin_ms;   /* write_ms of the last visit that was complete */
	uint64_t read_ms;	   /* its read was submitted */
	uint64_t read_taken_ms;	   /* the core took its result; 0: no visit was complete */
	uint64_t hello_due_ms;
	uint64_t cut_off_due_ms; /* of the next hello that says that this arbiter is lost */
	/* adopt.c: until the own slot is taken over */
	uint64_t watched_since_ms;
	uint64_t watched_sequence;
	uint64_t watched_incarnation;
	uint64_t watched_ms;  /* end of the last read that found nothing to wait for; 0: none */
	uint64_t owned_ms;    /* start of the last read of all slots */
	uint64_t answered_ms; /* end of the last read, whatever it showed */
	struct shown shown[NODES_MAX];
};

/* ---- round.c: the heartbeat over all arbiters ---- */

struct round {
	struct slot own;	  /* what the next round will write */
	struct slot written;	  /* what the present or last round writes */
	uint64_t number;	  /* of that round */
	struct timings published; /* the shortest times written since the last complete round */
	uint32_t finished;   /* arbiters, by bit, that took this block and then showed all slots */
	bool open;	     /* not complete yet */
	bool checking;	     /* it writes nothing: it only checks that the own slot is still ours */
	bool again;	     /* the next one follows at once */
	bool ready;	     /* the own slot was taken over */
	bool claimed;	     /* several arbiters: this start has a number of its own */
	uint64_t claim_seen; /* the highest claim in the own slot before this start */
	uint64_t due_ms;     /* of the next one */
	uint64_t begin_ms;   /* its block was first submitted */
	uint64_t read_ms;    /* its first read was submitted; 0: none was */
	uint64_t read_end_ms;	 /* the latest end of any read; reads are not taken in that order */
	uint64_t hurry_until_ms; /* rounds follow each other at once until then */
	uint64_t ready_ms;	 /* the own slot was taken over, and rounds began */
	uint64_t complete_begin_ms; /* begin_ms of the last complete round */
	uint64_t complete_end_ms;
	uint64_t check_begin_ms; /* the present or last look began */
	uint64_t owned_ms;	 /* the own slot was ours then, as enough arbiters showed */
	uint64_t unseen_ms;	 /* pause in reading before that round; 0: none */
	/* the blocks that the present visit shows first may have been written since then */
	uint64_t written_since_ms;
	/* newer blocks of slots than the last complete round showed, from other arbiters */
	uint64_t newer_mask;
	uint64_t newer_since_ms[NODES_MAX]; /* written_since_ms of the visit that showed it */
	struct slot newer[NODES_MAX];
};

/* ---- liveness.c: one slot, as this node has read it ---- */

struct peer {
	bool read;	      /* ever verified */
	bool classified;      /* known to be live or dead */
	bool alive;	      /* its slot has changed within dead_ms */
	bool logged_up;	      /* edge memory of the notes */
	uint64_t starting_ms; /* since when it is starting; 0: it is not */
	uint64_t heard_ms;    /* first_end_ms plus the time in which this node did not read */
	/* end of the first read that showed this incarnation, or the end of a silence */
	uint64_t back_ms;
	uint64_t first_end_ms; /* end of the first read that showed this block */
	/* the block may have been written this long before that read; 0: just before */
	uint64_t unseen_ms;
	uint64_t view_ms;     /* since when it shows its present ring */
	uint64_t watch_ms;    /* since when it is being classified */
	bool returns;	      /* it was dead before, and is back */
	uint64_t watch_beats; /* its beats counter then */
	uint64_t watch_incarnation;
	uint64_t differs_ms; /* since when its configuration differs; 0: it does not */
	bool differs_logged;
	/* eviction (evict.c) */
	uint64_t ran_incarnation; /* the incarnation that this daemon has seen running */
	uint64_t first_beats;	  /* the beats of the first block of this incarnation */
	uint64_t joined_ms;	  /* when it joined the own ring, or registered its device */
	uint64_t defy_beats;	  /* its beats when it was first seen casting though excluded */
	uint64_t defy_incarnation;
	uint64_t fit_incarnation; /* the incarnation in which its checks were seen to pass */
	uint64_t unfit_since_ms;  /* 0: fit */
	uint64_t cut_off_ms;	  /* its last hello for a lost arbiter; 0: none */
	uint64_t disk_lost_ms;	  /* the same for a disk that this node reaches */
	uint64_t disk_since_ms;	  /* since when such hellos have come without a gap */
	uint64_t poison_seen_ms;  /* since when its slot holds a poison order; 0: none */
	struct slot slot;
};

/* ---- register.c: the value on which all nodes agree ---- */

/* The highest of everything that one complete round showed. */
struct read_summary {
	uint64_t start_ms;
	struct ballot mbal;
	uint8_t mbal_slot;
	struct proposal_id bal;
	uint8_t bal_slot;
	struct proposal_id seen;
};

struct agreement {
	/* with one arbiter: a value that one read showed, until a second read confirms it
	 * (Accept) */
	bool candidate_valid;
	struct proposal_id candidate_bal;
	struct agreed_state candidate;
	bool accepted_valid;
	struct proposal_id accepted_bal;
	struct agreed_state accepted;
	uint64_t accept_ms;  /* when the accepted grant's number became known */
	struct grant newest; /* the last accepted grant that names any node */
	struct grant older;  /* the last one of the ring before that */
};

/* ---- election.c, grant.c: what a leader does ---- */

enum lead_phase {
	LEAD_NONE = 0,
	LEAD_PREPARE, /* mbal written: the read of that round finds the current value */
	LEAD_COMMIT,  /* a value was proposed: the read of the round that writes it commits it */
	LEAD_STEADY,
};

struct leader {
	enum lead_phase phase;
	uint64_t elect_at_ms;
	struct ballot elect_mbal;  /* the highest mbal when the back-off began */
	uint32_t logged_node_id;   /* the leader that was logged last */
	uint32_t logged_no_slot;   /* a node for which there is no slot */
	uint64_t stuck_since_ms;   /* the leader wants to decide and cannot */
	uint64_t unsettled_ms;	   /* since when live members contradict each other */
	struct ring_id first_ring; /* the ring that waits for its first grant (S6) */
	uint64_t first_ring_ms;
	uint64_t wait_until_ms; /* the takeover time of the last old holder is over then */
	struct ring_id rival;	/* the ring that leads the ranking instead of the heir's */
	uint64_t rival_since_ms;
	/* since when the granted ring has no fit node while another ring has one */
	uint64_t less_fit_ms;
	/* for status */
	enum wait_kind waiting;
	uint64_t waiting_slots;
	uint64_t waiting_until_ms;
	struct proposal_id
		proposed_number; /* of the grant that `proposed` led to; none: not proposed yet */
	struct decision_status proposed;
};

/* ---- cast.c, ahead.c: may this node vote by the accepted grant? ---- */

/* Three things are easily confused. `active`: a yes may be published. vote.counting: votequorum may
 * still count one. round.own.cast: the slot shows this before the first begins, and until both have
 * ended. */
struct casting {
	/* it votes: the casting sequence is complete for the current ring, and still holds */
	bool active;
	bool confirmed;	  /* the last complete round showed the own cast of the accepted
			   * value, and nothing newer */
	uint64_t stop_ms; /* when casting was stopped: only a round that began later counts */
	uint64_t lease_until_ms; /* end of the hold of the votes that the grant allowed; 0: none */
	bool view_visible;	 /* a complete round wrote the present view */
	struct proposal_id view_bal; /* highest bal in the read of that round */
};

/* ---- times.c, outage.c: the times that the own slot publishes ---- */

/* A publication that allows less than the one before. The recall stays open until the voter has
 * reported a poll that it made by this publication or a later one. */
struct recall {
	bool open;
	uint64_t generation;
	/* polls that began earlier do not count: the previous daemon's generation may be higher */
	uint64_t since_ms;
};

struct times {
	bool wait; /* longer times are configured; they are used when the slot has published them */
	uint64_t due_ms; /* the slot may stop publishing the earlier, longer times then */
	uint64_t
		old_counted_ms; /* a longer counted time: votequorum's timer may be armed with it */
	uint64_t old_counted_until_ms;
};

/* A long hold while no other node could have the vote. */
struct extended_lease {
	bool on;
	bool shorten; /* the hold is short again, but the slot still publishes the long one */
	bool carried; /* the previous daemon published the long hold */
	struct recall recall; /* open until the voter has polled by the short hold */
};

/* cover.c: a longer counted time while the voter turns the vote on. */
struct yes_cover {
	bool wanted;	      /* the voter's last report says so */
	bool on;	      /* new blocks publish it */
	struct recall recall; /* open until the voter knows that the cover ends */
};

/* ---- vote.c: what the voter may poll ---- */

struct vote {
	bool publication_known; /* EVENT_PUBLICATION arrived: nothing is published before it */
	struct publication publication;
	enum vote_reason reason;
	uint64_t yes_ended_ms; /* each poll of the last withdrawn yes has returned by then */
	/* a node of the own ring that is configured with more arbiters; 0: there is none */
	uint32_t other_list_node_id;
	uint64_t other_list_incarnation;
	bool counting;		    /* votequorum may be counting a yes of this node */
	uint64_t counting_instance; /* host life of the corosync that may count it */
	/* the same, if only a timeout ended the counting; 0: a "no" did, or it still counts */
	uint64_t lapsed_instance;
	uint64_t instance_generation; /* older generations were for an earlier corosync */
	uint64_t no_generation;	      /* a "no" of this or a later generation ends the counting */
	uint64_t poll_end_ms;	      /* return of the last poll */
	bool republish;		      /* the next publication needs a new generation */
	struct recall ahead;	      /* a published decision ahead that does not stand any more */
	struct ring_id entered;	      /* a yes was polled in this ring because of such a decision */
	/* a predecessor's vote lasts until then: without a new yes it becomes "no" */
	uint64_t restart_lease_ms;
};

/* ---- evict.c, gate.c, poison.c, self_policy.c ---- */

/* One eviction, from the order to its end; kept for status until its target's next incarnation. */
struct eviction {
	struct evict_order order; /* id 0: this place is free */
	uint64_t ordered_ms;
	bool shown; /* a complete round wrote the poison */
	uint32_t attempts;
	bool sent;  /* the bridge has it */
	bool ended; /* the bridge is done with it, or never got it */
	enum evict_progress progress;
	char text[EVICT_TEXT_SIZE];
};

/* What is known about the fencing of a node, whoever requested it. The times are of the own
 * clock; 0: never. */
struct fenced {
	uint32_t node_id; /* 0: free */
	uint64_t started_ms;
	uint64_t done_ms;
	uint64_t failed_ms;
};

/* A node whose eviction is due but held up by a gate. It is kept for status, and so that each
 * change is logged once. */
struct blocked {
	uint32_t node_id; /* 0: free */
	enum evict_why why;
	enum evict_gate gate;
	uint64_t incarnation;
	uint64_t since_ms;
};

struct evictor {
	struct bridge_facts facts;
	struct eviction eviction[EVICT_ORDERS_MAX];
	struct fenced fenced[NODES_MAX];
	struct blocked blocked[NODES_MAX];
	uint64_t last_id;
	uint64_t back_ms;     /* the end of this node's last outage of the arbiters; 0: none */
	uint32_t shown_count; /* poison orders that the last complete round wrote */
	struct poison shown[POISON_MAX];
	bool poisoned; /* the own poison was read: sticky for this incarnation */
	uint32_t watchdog_ms;
	bool held_vote;	  /* a yes was granted to this daemon since corosync came */
	uint64_t lost_ms; /* the vote was lost then; 0: it was not */
	bool acted;	  /* on_loss was carried out for this loss */
	bool unfit_acted; /* and for this loss of fitness */
};

struct arb {
	uint32_t node_id;
	uint64_t incarnation;
	uint64_t start_ms;
	uint64_t now_ms; /* time of the present event; between steps, of the last one */
	/* when the loop woke up after sleeping too long: only rounds that began later count */
	uint64_t gap_ms;
	uint64_t token_last;
	bool configured;
	struct policy policy; /* in use */
	struct policy wanted; /* configured; longer times wait until the slot publishes them */
	struct nodelist nodes;
	/* corosync */
	uint64_t host_life; /* 0: not connected */
	bool registered;
	bool quorate;
	bool warm;			 /* it has been quorate since this corosync started */
	bool cold_barred;		 /* cold_start keeps the own ring from the vote */
	struct view view;		 /* incarnation 0: none */
	uint64_t view_ms;		 /* when the view was noticed */
	struct members registered_peers; /* by votequorum's flags */
	/* this node's checks and workload */
	bool fit;
	bool was_fit; /* its checks have passed since this daemon started */
	uint32_t score, score_max;
	uint32_t spread_ms; /* how much later other nodes may notice the same failure */
	bool yields;	    /* it does not vote, because another node is fit */
	/* since when this node is not fit while another one is; 0: it is not so */
	uint64_t less_fit_ms;
	uint32_t weight;
	/* the end of this daemon */
	bool leaving;
	bool left;
	uint64_t leave_until_ms; /* until then the shutdown waits for the end of a decision ahead */

	struct arbiter arbiter[ARBITERS_MAX];
	struct round round;
	/* the slots: any visit may change the map, but peer and scan wait for a complete round */
	struct disk_facts facts; /* the header of one arbiter of the set */
	uint8_t own_slot;
	struct proposal_id map_bal; /* of the value that holds the map below */
	struct slot_map map;	    /* of the highest value ever read */
	struct arbiter_set set;	    /* of that value; count 0: one arbiter, or no value is known */
	bool agreed;		    /* some node is known to have accepted a value */
	struct peer peer[NODES_MAX];
	struct read_summary scan;
	struct agreement reg;
	struct leader leader;
	struct decision_status decision; /* the last one, for status */
	struct casting cast;
	struct times times;
	struct extended_lease extended;
	struct yes_cover cover;
	struct vote vote;
	struct evictor evictor;
};

#endif
