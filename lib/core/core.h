/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: what the files of this folder offer to each other. No other folder includes this.
 *
 * From a block to a vote:
 *  1. round.c writes the own slot to the arbiters, and arbiter.c then reads all slots. When more
 *     than half of the arbiters have done both, complete() in round.c runs steps 2 to 4.
 *  2. liveness.c keeps the newest block of each node. The leader ranks the rings that these blocks
 *     report (choice.c), waits until old holders have stopped, and proposes a grant (grant.c).
 *  3. register.c accepts the grant when no later leader can miss it.
 *  4. cast.c publishes in the own slot that this node casts the grant. If that round shows nothing
 *     newer, the node may vote.
 *  5. vote.c publishes "yes" for the voter, until the end of the hold. arb_step() calls it.
 * This takes several rounds, because steps 2 to 4 each wait for a later round to confirm them.
 * doc/core.md names the functions of each round.
 *
 * To add a rule:
 *  - Write its condition with RULE(name) in the file that owns the decision, and its state in that
 *    file's part of arb_state.h. Name its test in tests/sim/runner/mutants.c.
 *  - Call a new function from complete() if it needs a read, otherwise from arb_step().
 *  - A reason not to lead belongs in election_run(). A leader goes on until register_resign().
 *    Some node must still be able to lead: without a leader no new ring gets the vote.
 *  - A reason not to vote belongs in may_hold() of cast.c and decide() of vote.c. is_loss() of
 *    self_policy.c says whether on_loss follows.
 *  - A new field of the slot is set in own_state_update(), and stored by wire/slotwire.c.
 *
 * "Section N" and S1 to S6 are in doc/protocol.md. T1 to T9 are in doc/safety.md.
 *
 * Terms (doc/core.md has more; model/slot.h has the fields of a block, such as mbal and bal):
 *  fit            the node's heuristics (its checks) pass
 *  voter          the process that passes the answer to votequorum. Each such call is a poll
 *  to cast        votequorum may count a yes of this node
 *  hold           how long a yes may be polled without another complete round
 *  counted time   how long votequorum counts a yes after a poll, `counted_ms`
 *  takeover time  how long a silent node may still cast, `takeover_ms` (model/timing.h)
 *  host life      identifies one run of corosync; an incarnation, one run of the decider
 */
#ifndef QARB_CORE_CORE_H
#define QARB_CORE_CORE_H

#include "base/check.h"
#include "base/mutant.h"
#include "base/util.h"
#include "core/arb.h"
#include "model/timing.h"

struct choice;
struct contender;

/* One call of arb_step(). */
struct step {
	struct arb *a;
	struct actions *out;
	uint64_t entropy;
	bool voting; /* the answer published before this step was yes */
	bool early;  /* deciding by an older read: may revoke, must not grant */
};

/* --- arb.c */
/* Append an action. s is the arbiter that the action is for, or NULL. */
struct action *step_action(struct step *st, const struct arbiter *s, enum action_type type);
void step_log_event(struct step *st, const struct arbiter *s, const struct note *event);
/* Log an event: its id, and up to four values (model/note.h). */
#define step_log_arbiter(st, s, ...) step_log_event(st, s, &(struct note){ .id = __VA_ARGS__ })
#define step_log(st, ...) step_log_arbiter(st, NULL, __VA_ARGS__)

static inline uint32_t arbiter_index(const struct arb *a, const struct arbiter *s)
{
	return (uint32_t)(s - a->arbiter);
}

/* A set of arbiters is a uint32_t with one bit for each. */
static inline uint32_t arbiter_bit(const struct arb *a, const struct arbiter *s)
{
	return 1U << arbiter_index(a, s);
}

/* Put the state of this node into its next block.  returns: whether that has changed the block. */
bool own_state_update(struct arb *a);

/* --- invariants.c */
void invariants_check(const struct arb *a, const struct actions *out);

/* --- times.c: a configuration that changes while votes rest on its times */
void times_config(struct arb *a, const struct policy *p);
/* A round was completed. */
void times_complete(struct arb *a);
/* A round is about to write a new block. */
void times_next_block(struct arb *a);
/* Use the longer times as soon as the slot has published them. */
void times_run(struct arb *a);
struct timings times_longest(const struct timings *a, const struct timings *b);
/* votequorum's timer may have been armed with this counted time. */
void times_keep_counted(struct arb *a, uint64_t old_counted_ms);
/* The counted time to reckon with: the longest that votequorum's timer may be armed with. */
uint64_t times_counted_ms(const struct arb *a);
/* What the own slot is to publish about the watchdog (T7), together with the times in `own`. */
uint32_t times_watchdog_ms(const struct arb *a, const struct slot *own);

/* --- fitness.c: nodes that are not fit give way to those that are */
void fitness_run(struct arb *a);
/* Is a node known to be fit? While its score is 0 no check has passed yet, and `fit` is only
 * assumed. A node without checks is always fit. */
bool fitness_proven(bool fit, uint32_t score, uint32_t score_max);
/* Is this node not fit while another one is? */
bool less_fit_than_peer(const struct arb *a);
/* For this long another node may not have noticed yet what this node has. */
uint64_t fitness_patience_ms(const struct arb *a);
/* As leader: has the granted ring been without a fit node for long, while another ring has one? */
bool fitness_ring_yields(const struct arb *a);
void fitness_watch_ring(struct arb *a, const struct choice *c, const struct contender *own);

/* --- outage.c: a pause of the disk while no other node could have the vote */
/* A round was completed: may the hold be long? */
void lease_round(struct arb *a);
/* End the long hold at once. */
void lease_end_extension(struct arb *a);
/* A reload has shortened the usual hold. A recall that is still open must now wait for that one. */
void lease_shortened(struct arb *a);
/* Publish the short hold once the voter has polled by it. */
void lease_run(struct arb *a);
/* returns: the hold in use. */
uint32_t lease_ms(const struct arb *a);
/* returns: the times that the own slot is to publish. */
struct timings lease_timings(const struct arb *a);

/* --- cover.c: a yes that waits in votequorum's queue may come back */
/* What the next block adds to the counted time. */
uint32_t cover_ms(const struct arb *a);
/* How much longer a queued yes may wait than the own slot covers after the end of the hold. */
uint32_t cover_lacking_ms(const struct arb *a);
/* May an earlier yes still replace what this poll said? */
bool cover_doubts(const struct arb *a, const struct event_poll *p);
void cover_poll_done(struct arb *a, const struct event_poll *p);

/* --- ahead.c: the decision on a ring that has not formed yet */
/* As leader, while the granted ring `own` stands.  returns: nothing else may be decided now. */
bool ahead_run(struct step *st, const struct contender *own);
/* As leader: the ring that was decided ahead forms.  returns: nothing else may be decided now. */
bool ahead_grant_new_ring(struct step *st, const struct choice *c);
/* A node that leaves must not leave a block that earlier releases cannot read.
 * returns: false while the newest block still has a decision ahead. */
bool ahead_clear(struct arb *a);
/* A round was completed, and its read was taken. */
void ahead_round(struct arb *a);
/* May this node go on casting in its new ring, because of a decision made before the
 * ring formed? */
bool ahead_enters(const struct arb *a);
/* Does v decide ahead that the node of this slot may cast in this view? */
bool ahead_names(const struct agreed_state *v, uint8_t slot_index, const struct view *view,
		 uint64_t host_life);
/* out: next, the members of the later ring in which a yes may be polled; empty: there is
 * no such ring. */
void ahead_next(const struct arb *a, struct members *next);

/* --- arbiter.c: writes and reads of one arbiter */
void arbiter_open(struct step *st, struct arbiter *s, const struct disk_facts *facts);
/* Out of use until the daemon restarts. */
void arbiter_out(struct arb *a, struct arbiter *s);
/* Read again where a read is due. */
void arbiter_run(struct step *st, struct arbiter *s);
void arbiter_write(struct step *st, struct arbiter *s);
/* Read without a write before. */
void arbiter_check_ownership(struct step *st, struct arbiter *s);
void arbiter_write_done(struct step *st, struct arbiter *s, const struct event_io *io);
void arbiter_read_done(struct step *st, struct arbiter *s, const struct event_io *io);
/* When the write of the last complete visit began; before the first one, when visits began. */
uint64_t arbiter_last_ms(const struct arbiter *s);
/* Has it had no complete visit for a hold, nor a read of a starting daemon? One that was visited in
 * the present round is not lost: it waits for the others. */
bool arbiter_lost(const struct arb *a, const struct arbiter *s);
/* Is it usable, and did its last read have no fault? */
bool arbiter_sound(const struct arbiter *s);
/* Is it one of the arbiters that belong together, as far as they are known? If not, it may be a new
 * disk: it does not count, and its next read refuses it. */
bool arbiter_in_set(const struct arb *a, const struct arbiter *s);
/* returns: the slots in use that could be verified. */
uint64_t blocks_verified(const struct arb *a, const struct event_io *io, uint64_t used,
			 const struct slot_map *map);
/* Log the first of the `bad` slots, unless the last read was faulty too. `bad` is not empty. */
void arbiter_log_unverified(struct step *st, struct arbiter *s, const struct event_io *io,
			    uint64_t bad);
/* The slot map of the highest known value: this read is judged by it. in: scan, of this read. */
const struct slot_map *blocks_map(const struct arb *a, const struct event_io *io,
				  const struct read_summary *scan);

/* --- round.c: the heartbeat over all arbiters */
void heartbeat_run(struct step *st);
uint64_t heartbeat_deadline_ms(const struct arb *a);
/* Begin the next round as soon as possible, because the own slot has news for the other nodes. */
void round_now(struct arb *a);
/* Let rounds follow each other at once until this time. */
void round_fast_until(struct arb *a, uint64_t until_ms);
/* When the last complete round began; before the first one, when rounds began. */
uint64_t round_last_ms(const struct arb *a);
/* A visit has ended, perhaps that of an earlier round. This may complete the present round.
 * in: io, without the slots that did not verify in its mask. */
void round_cycle_done(struct step *st, struct arbiter *s, const struct event_io *io, uint64_t used);
/* This arbiter showed that the own slot is still ours, or that both of its copies are corrupt.
 * in: due_ms, when the next write is due. */
void round_ownership_checked(struct arb *a, struct arbiter *s, const struct event_io *io,
			     uint64_t due_ms);
/* How old is what a read shows of the own slot? It is dated by the start of the read, because a
 * read may hang, or wait for a decider that stands still. */
uint64_t round_read_date_ms(const struct arb *a, uint64_t start_ms);
/* This arbiter must take the block once more, or is out of use. in: due_ms, when; 0: as before. */
void round_again(struct arb *a, struct arbiter *s, uint64_t due_ms);
/* The own slot belongs to another node: no arbiter is written any more. */
void round_out(struct arb *a);
/* The newest block of slot i, among this read and everything that other arbiters showed. */
const struct slot *blocks_newest(const struct arb *a, const struct event_io *io, uint8_t i);
/* Keep what was seen: the next complete round may come without this arbiter. in: since_ms, when the
 * blocks may have been written that this read shows for the first time. */
void blocks_remember(struct arb *a, const struct event_io *io, uint64_t used, uint64_t since_ms);
/* How old may the block be that blocks_newest() names, when it is shown for the first time? 0: it
 * is new. */
uint64_t blocks_age_ms(const struct arb *a, const struct event_io *io, uint8_t i);
/* Does the present block have a number that only this start of the daemon can have? Only then may a
 * vote rest on it (struct block_order in model/slot.h). Always true with one arbiter. */
bool round_has_own_start(const struct arb *a);
bool several_arbiters(const struct arb *a);
/* Are there several arbiters, and is no value known to be agreed on? */
bool majority_needs_all(const struct arb *a);
/* in: arbiters, by bit.
 * returns: whether they are enough. That is more than half of all, or all of them until a first
 * value is agreed on. */
bool is_majority(const struct arb *a, uint32_t arbiters);
/* Was each of these slots verified on enough of these arbiters, in their last reads? */
bool majority_verified(const struct arb *a, uint32_t arbiters, uint64_t used);
/* Are enough arbiters usable, sound, shared by the nodes, not out of use for good? Have enough of
 * them taken the newest block? */
bool round_usable(const struct arb *a);
bool round_sound(const struct arb *a);
bool round_shared(const struct arb *a);
bool round_possible(const struct arb *a);
bool round_landed(const struct arb *a);

/* --- adopt.c: from an opened arbiter to the first own round */
/* Arbiters that wait for their next read are read at once. */
void arbiter_hurry_adoption(struct arb *a);
void adopt_read(struct step *st, struct arbiter *s, const struct event_io *io,
		const struct read_summary *scan);

/* --- hello.c: is each arbiter the same for all nodes? */
enum { HELLO_INTERVAL_MS = 1000, HELLO_GAP_MS = 3 * HELLO_INTERVAL_MS };
void hello_check_read(struct step *st, struct arbiter *s, const struct event_io *io, uint64_t used);
void hello_take(struct arb *a, struct arbiter *s, const struct event_hello *h);
void hello_send(struct step *st, struct arbiter *s);
/* Keep answering while arbiters are lost, so that no other node takes this one for dead. */
void hello_run(struct step *st);
uint64_t hello_deadline_ms(const struct arb *a);
/* The next visit to each arbiter sends a hello. */
void hello_again(struct arb *a);
/* Is the owner of this slot known to use enough of the same arbiters? */
bool hello_matched(const struct arb *a, uint8_t slot_index);
/* ... and every registered peer of the own ring? */
bool hello_ring_matched(const struct arb *a);
/* Did a member of the own ring claim a block that the arbiters do not show (yet)? */
bool hello_pending(const struct arb *a);

/* --- liveness.c */
/* Take one complete round: its blocks become a->peer, which everything else is decided by. */
void liveness_take_round(struct step *st, const struct event_io *io, uint64_t used);
/* Is the node known to be alive, is its daemon running, and does it report a ring? */
bool peer_live(const struct arb *a, uint8_t i);
/* Does any slot hold a poison order for the writer of this block? */
bool peer_poisoned(const struct arb *a, const struct slot *s);
/* Could it use a grant? It is live, has registered its device and is not poisoned. */
bool peer_available(const struct arb *a, uint8_t i);
/* Must a leader wait for this slot to be classified? */
bool peer_unclassified(const struct arb *a, uint8_t i);
/* Does this block show that its node has no vote and asks for none? Its daemon has never started,
 * has left, or has no corosync. */
bool peer_stopped(const struct slot *s);
/* The slowest recent round of any live node. */
uint32_t liveness_beat_ms_max(const struct arb *a);
/* The takeover time of the node in slot i, by the times that its own slot publishes. */
uint64_t peer_takeover_ms(const struct arb *a, uint8_t i);

/* --- register.c: ballots */
/* Find the highest mbal, bal and seen among the slots of mask in one read. */
void blocks_summarize(const struct event_io *io, uint64_t mask, struct read_summary *scan);
/* The same of a complete round, into a->scan: of each slot the newest block that any arbiter
 * showed.
 */
void blocks_summarize_round(struct arb *a, const struct event_io *io, uint64_t used);
/* Learn from the highest known value which node has which slot, and which arbiters belong
 * together. */
void blocks_learn(struct arb *a, const struct event_io *io, const struct read_summary *scan);
/* The value that a->scan found, before that read is in a->peer; NULL: there is none. */
const struct agreed_state *blocks_highest_value(const struct arb *a, const struct event_io *io);
/* Take one complete round: accept a value, commit a proposal, or be deposed. */
void register_round(struct step *st);
void register_lead(struct arb *a);
void register_resign(struct arb *a);
void register_propose(struct arb *a, const struct agreed_state *v);
/* The highest value of the last complete round, agreed on or not; NULL: there is none. */
const struct agreed_state *register_highest(const struct arb *a);

/* This node has no slot of its own yet: is the highest value agreed on? With one arbiter this
 * remembers the value, and the next read confirms it.  out: value, on true. */
bool register_confirm(struct arb *a, const struct event_io *io, struct agreed_state *value);

/* --- slots.c: which node has which slot */
/* Has the owner of slot i, by map, never written it?  in: s, what the slot shows. */
bool blocks_unwritten(const struct arb *a, const struct slot_map *map, const struct slot *s,
		      uint8_t i);
/* As leader: give a slot to each node of the node list that has none. */
void slots_run(struct step *st);
void slots_note(struct step *st, const struct slot_map *before, const struct slot_map *now);

/* --- election.c */
void election_run(struct step *st);

/* --- choice.c: contenders and ranking */
struct contender {
	struct view view;
	uint64_t set; /* live, available nodes that report exactly this view */
	uint64_t votes;
	uint64_t fit_votes; /* of these, of nodes that are fit */
	uint64_t weight;
	uint32_t active;
	uint32_t low, high; /* lowest and highest node id in set */
	bool serves;	    /* a node of set can run resources, and is fit if any node is */
	bool cold;	    /* cold_start keeps it from the vote */
	bool listed;	    /* one of them is in the node list */
	bool consistent;    /* every live member reports it */
	bool superseded;    /* a member of it is in a newer ring that another node reports */
};
struct choice {
	uint32_t count;
	bool settled; /* every live view is consistent */
	/* slots of the active nodes: they were in the last grant and have not rebooted since */
	uint64_t before;
	struct contender contender[NODES_MAX];
};
void choice_collect(const struct arb *a, struct choice *c);
/* returns: index of the best contender or -1.  out: step, what put the best above the next. */
int choice_best(const struct arb *a, const struct choice *c, enum rank_step *step);
bool choice_contends(const struct arb *a, const struct contender *c);
/* returns: the step by which x and y differ in rank. */
enum rank_step choice_differ(const struct arb *a, const struct contender *x,
			     const struct contender *y);
/* returns: false for a node that was removed from the node list; it has no votes. */
bool choice_node_votes(const struct arb *a, uint32_t node_id, uint32_t *votes);
uint64_t choice_all_votes(const struct arb *a);
/* The last granted set, without the nodes that have rebooted since. */
uint64_t choice_before(const struct arb *a);
const struct contender *choice_find(const struct choice *c, const struct ring_id *ring,
				    const struct members *members);

/* --- cold.c: the first vote after the whole cluster was down */
/* returns: what the own slot is to publish in its hints. */
uint32_t cold_hint(const struct arb *a);
/* in: block, the last one of the daemon before. */
void cold_adopt(struct arb *a, const struct slot *block);
/* Does cold_start keep these slots from the vote?  in: members, of their ring. */
bool cold_bars(const struct arb *a, uint64_t set, const struct members *members);
/* A round was completed: find out for status and log whether the own ring is barred. */
void cold_round(struct step *st);

/* --- grant.c: what a leader decides */
void grant_run(struct step *st);
/* Grant the ring of w to all nodes that report it. */
void grant_give(struct step *st, const struct choice *c, const struct contender *w,
		const struct contender *best, uint64_t set);
/* The number of what this leader proposes next. */
struct proposal_id register_next_number(const struct arb *a);
/* Has every node of set certainly stopped casting by grants older than this leader's value? */
bool grant_all_stopped(const struct arb *a, uint64_t set);
/* The own ring changed. If it is already clear that the grant must be revoked, revoke it in the
 * same write that publishes the new ring. */
void grant_view_changed(struct step *st);

/* --- without.c: rules that are left out, in test builds alone */
/* Is the owner known to have been fenced since its last block? */
bool without_silence(const struct arb *a, const struct peer *p);
/* All live members of the ring, also those that do not report it. */
uint64_t without_reports(const struct arb *a, const struct contender *w);
/* Count the listed members, whether or not they can cast.  in: old, those of the grant before. */
void without_availability(const struct arb *a, uint64_t old, struct contender *c);

/* --- why.c: the reasons of a decision, for status */
/* A leader proposes to revoke in favour of w, to grant to w, or to add nodes to the grant of w.
 * in: best, the first of the ranking; NULL: there was none. */
void why_propose(struct arb *a, const struct choice *c, const struct contender *w,
		 const struct contender *best, enum decision_kind kind);
/* A grant is about to be accepted. */
void why_accept(struct arb *a, const struct agreed_state *v);

/* --- cast.c: may this node vote by the accepted grant? */
void cast_round(struct arb *a);
void cast_stop(struct arb *a);
void cast_view_changed(struct arb *a);
void cast_clear(struct arb *a);
/* The accepted decision for the current ring. */
enum vote_reason cast_verdict(const struct arb *a);

/* --- evict.c: which node is evicted, by which node, and why not */
/* A node joined the own ring, or registered its device. What its slot showed before says nothing
 * about the node as it is now. */
void evict_joined(struct arb *a, uint32_t node_id);
/* One round was completed. */
void evict_round(struct step *st);
void evict_run(struct step *st);
void evict_bridge(struct step *st, const struct bridge_facts *f);
void evict_report(struct step *st, const struct evict_report *r);
void evict_fenced(struct step *st, const struct fencing_seen *f);
void evict_ask(struct step *st, const struct evict_request *q);
void evict_status(const struct arb *a, uint64_t now_ms, struct evict_status *s);

/* --- gate.c: what forbids an eviction */
/* What the slots show of one node. */
struct target {
	uint32_t node_id;
	bool fresh;   /* what follows is of a recent round */
	bool matched; /* the arbiters are known to be shared with the node */
	bool silent;  /* for evict_after_ms and its takeover time */
	/* If it is silent, these may still protect it: */
	bool cut_off; /* it answers, and evict_cut_off tolerates what it has lost */
	bool late;    /* it is not back yet from an outage that this node shared */
	bool defying;
	bool unfit;
	bool known; /* has a slot */
	bool ran;   /* seen running by this daemon */
	bool outweighed;
	bool other_evicts; /* another evictor's poison for this incarnation is young */
	enum slot_state state;
	uint64_t incarnation; /* the one that wrote last */
	uint64_t last_ms;     /* end of the first read of its last write */
	uint64_t due_ms;      /* since when it is due */
};
void gate_survey(const struct arb *a, uint32_t node_id, struct target *t);
/* returns: whether t gives a reason of its own. */
bool gate_due(const struct target *t, enum evict_why *why);
enum evict_gate gate_check(const struct arb *a, const struct target *t, enum evict_why why);
const struct node_facts *gate_facts(const struct arb *a, uint32_t node_id);

/* --- poison.c: the poison orders in the own slots */
bool poison_has(const struct poison *list, uint32_t count, uint32_t node_id, uint64_t incarnation);
/* returns: whether the own slot has room for one more. */
bool poison_room(const struct arb *a);
/* Into the own slot; the next round follows at once. */
void poison_write(struct arb *a, uint32_t node_id, uint64_t incarnation);
/* Drop the poison of a victim that has a new incarnation, or no slot any more. */
void poison_expire(struct arb *a);
void poison_status(const struct arb *a, struct evict_status *s);

/* --- self_policy.c: the node that is poisoned or loses its vote */
/* A complete read was taken: does it contain the own poison? */
void self_policy_round(struct step *st);
/* Is the own slot to say that the device is registered? With several arbiters a poisoned node
 * denies that, so that no leader grants it the vote. */
bool self_policy_registered(const struct arb *a);
void self_policy_run(struct step *st);

/* --- vote.c: the own vote */
void vote_run(struct step *st);
/* Does the accepted grant allow a yes in the present ring now? */
bool vote_granted(const struct arb *a);
void vote_view_changed(struct arb *a);
/* May the voter still act on a decision ahead that was published in the present ring? */
bool cast_ahead_outstanding(const struct arb *a);
/* Was a yes polled in the present ring because it was decided ahead? */
bool cast_entered_ahead(const struct arb *a);
/* This step publishes less than before: r stays open until the voter knows. */
void recall_begin(struct arb *a, struct recall *r);
void vote_poll_done(struct step *st, const struct event_poll *p);
void vote_corosync(struct step *st, uint64_t host_life);
void vote_hello(struct step *st, uint32_t arbiter_index, const struct event_hello *h);
void vote_publication(struct arb *a, const struct publication *p);
uint64_t vote_deadline_ms(const struct arb *a);
/* The end of the yes that a predecessor published for the present corosync; 0: there is none. */
uint64_t vote_left_ms(const struct arb *a);

#endif
