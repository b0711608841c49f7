/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The wait is long only for a plain cut of a pair's link, and short only for a plain death. In
 * every other case it lasts as long as with corosync's default times, so a second fault costs
 * nothing more than it does there.
 */
#include "rules/gather.h"

#include "base/mutant.h"
#include "base/util.h"
#include "rules/timing.h"

enum {
	GATHER_LOOK_MS = 250,	      /* between two steps while the ring works */
	GATHER_LOOK_WAITING_MS = 100, /* and while totem waits */
	GATHER_ANSWER_MS = 250,	      /* by default, a node repeats its answer every 50 ms */
	GATHER_TURN_MS = 100,
};

/* The inputs of one step. */
struct look {
	const struct gather_wait *wait;
	const struct config *config;
	const struct gather_facts *facts;
	bool has_sight; /* facts->sight is about the ring that totem has now */
};

/* ---- following totem ---- */

/* Totem leaves GATHER only through COMMIT. The counts fall if an administrator clears them. */
static void gather_follow_totem(struct gather *g, const struct gather_facts *f)
{
	struct gather_wait *w = &g->wait;
	const struct gather_counts before = g->counts;

	if (f->counts.commits != before.commits)
		g->old_ring = g->ring;
	g->ring = f->voter.ring;
	g->counts = f->counts;
	if (f->counts.commits != before.commits || f->counts.gathers < before.gathers) {
		*w = (struct gather_wait){};
		return;
	}
	/* A ring may have broken again between two steps. Then only the joins show it. */
	if (w->began_ms == 0 &&
	    (f->counts.joins > before.joins || !RULE(a_working_ring_is_left_alone))) {
		w->began_ms = w->since_ms = f->now_ms;
		w->late_ms = f->now_ms - min_u64(f->now_ms, g->again_ms);
	}
	if (w->began_ms != 0 && f->counts.gathers > before.gathers) {
		w->since_ms = f->now_ms;
		w->written = false;
	}
}

static void gather_follow_links(struct gather_wait *w, const struct gather_facts *f)
{
	for (uint32_t i = 0; i < f->voter.members.count; i++) {
		struct gather_member *m = &w->member[i];

		if (m->packets != 0 && f->packets[i] > m->packets)
			m->heard_ms = f->now_ms;
		m->packets = f->packets[i];
	}
}

static void gather_follow_decision(struct gather_wait *w, const struct gather_facts *f)
{
	const struct publication *p = &f->publication;
	bool present = p->host_life == f->voter.host_life && ring_same(&p->ring, &f->voter.ring);
	bool holds = p->answer == ANSWER_YES && f->now_ms < p->until_ms;

	if (!present || !holds || p->next.count == 0)
		w->decided_ms = 0;
	else if (w->decided_ms == 0)
		w->decided_ms = f->now_ms;
}

/* A voter that has stood still reports a ring that totem has left long ago. */
static bool gather_has_sight(const struct gather *g, const struct gather_facts *f)
{
	if (ring_same(&f->voter.ring, &g->old_ring) && RULE(an_old_ring_shows_nothing))
		return false;
	return f->sight.host_life == f->voter.host_life &&
	       ring_same(&f->sight.ring, &f->voter.ring);
}

/* ---- what is known of member i ---- */

static bool is_own(const struct look *l, uint32_t i)
{
	return l->facts->voter.members.node_id[i] == l->config->own_node_id;
}

/* Has it answered since totem last began to gather? Then ending the wait does not drop it. */
static bool is_heard(const struct look *l, uint32_t i)
{
	uint64_t heard_ms = l->wait->member[i].heard_ms;

	return heard_ms > l->wait->since_ms && l->facts->now_ms < heard_ms + GATHER_ANSWER_MS;
}

static enum sighting sighting(const struct look *l, uint32_t i)
{
	return l->has_sight ? l->facts->sight.member[i].seen : SIGHTED_ABSENT;
}

/* The link to a member failed between two times, which the steps know only roughly. */
struct span {
	uint64_t from_ms;
	uint64_t until_ms;
};

static uint64_t ring_broke_ms(const struct look *l)
{
	uint64_t unnoticed_ms = l->config->policy.token_ms + GATHER_LOOK_MS;

	return l->wait->began_ms - min_u64(l->wait->began_ms, unnoticed_ms);
}

static struct span link_failed(const struct look *l, uint32_t i)
{
	uint64_t heard_ms = l->wait->member[i].heard_ms;

	if (heard_ms != 0)
		return (struct span){ heard_ms - min_u64(heard_ms, GATHER_LOOK_MS), heard_ms };
	return (struct span){ ring_broke_ms(l),
			      l->wait->began_ms + 2 * (uint64_t)GATHER_LOOK_WAITING_MS };
}

/* If the step that found totem waiting was late, the link may have failed as much earlier. Beyond
 * one token, too many double faults would look like a death. */
static uint64_t link_doubt_ms(const struct look *l, uint32_t i)
{
	if (l->wait->member[i].heard_ms != 0)
		return 0;
	return min_u64(l->wait->late_ms, l->config->policy.token_ms);
}

/* Can it run resources, while no node of the decision ahead can? */
static bool is_irreplaceable(const struct look *l, uint32_t i)
{
	const struct gather_facts *f = l->facts;

	for (uint32_t k = 0; k < f->voter.members.count; k++) {
		if (members_contain(&f->publication.next, f->voter.members.node_id[k]) &&
		    !f->sight.member[k].unable)
			return false;
	}
	return !f->sight.member[i].unable;
}

/* A node that dies falls silent on its link and on the arbiters at once. One that lost them at
 * different times has two faults, and may well be serving. */
static bool looks_dead(const struct look *l, uint32_t i)
{
	uint64_t written_ms = l->facts->sight.member[i].written_ms;
	uint64_t slack_ms = 2 * (uint64_t)l->config->policy.interval_ms;
	struct span failed = link_failed(l, i);

	if (sighting(l, i) == SIGHTED_NO_COROSYNC)
		return true;
	if (sighting(l, i) != SIGHTED_SILENT || l->facts->one_path)
		return false;
	/* It may only have paused, and fencing it early would bring no failover. */
	if (is_irreplaceable(l, i) && RULE(an_early_end_needs_an_able_node))
		return false;
	if (!RULE(a_death_ends_both_paths_at_once))
		return true;
	return written_ms + slack_ms + link_doubt_ms(l, i) >= failed.from_ms &&
	       written_ms <= failed.until_ms + slack_ms;
}

/* ---- what is known of the ring ---- */

/* Do both members of a pair still write to the arbiters? Then only their link has failed. A larger
 * cluster may have a partial cut, which nothing here can tell from a plain one. */
static bool is_plain_cut(const struct look *l)
{
	const struct gather_facts *f = l->facts;
	uint64_t known_until_ms = f->sight.read_ms + timing_own_takeover_ms(&l->config->policy);

	if (l->config->nodes.count > 2 && RULE(only_a_pair_is_patient))
		return false;
	if (f->now_ms >= known_until_ms && RULE(a_cut_off_node_ends_its_wait))
		return false;
	for (uint32_t i = 0; i < f->voter.members.count; i++) {
		if (!is_own(l, i) && sighting(l, i) != SIGHTED_WRITING &&
		    RULE(a_second_fault_ends_the_patience))
			return false;
	}
	return RULE(a_plain_cut_is_waited_for);
}

static bool is_left_behind(const struct look *l)
{
	for (uint32_t i = 0; i < l->facts->voter.members.count; i++) {
		if (sighting(l, i) == SIGHTED_MOVED_ON)
			return RULE(a_node_left_behind_follows);
	}
	return false;
}

/* May this node use the decision ahead? The other survivors read it with their next heartbeat, and
 * then confirm it. */
static bool decision_is_ripe(const struct look *l)
{
	const struct members *next = &l->facts->publication.next;
	uint64_t spread_ms = next->count > 1 ? l->config->policy.interval_ms * 3 / 2 : 0;

	if (l->wait->decided_ms == 0)
		return false;
	if (next->node_id[0] != l->config->own_node_id && RULE(one_survivor_ends_the_wait))
		return false;
	return l->facts->now_ms >= l->wait->decided_ms + spread_ms;
}

/* ---- the decision ---- */

static uint64_t default_detection_ms(const struct look *l)
{
	return timing_default_detection_ms(&l->config->policy, l->config->nodes.count);
}

/* When would the default times drop member i? They miss the token after a third of their detection
 * time, and drop all members together that have failed by then. */
static uint64_t default_drops_ms(const struct look *l, uint32_t i)
{
	uint64_t detection_ms = default_detection_ms(l);
	uint64_t failed_ms = link_failed(l, i).from_ms;

	if (failed_ms < ring_broke_ms(l) + detection_ms / 3)
		failed_ms = ring_broke_ms(l);
	/* While this node did not look, the link may have worked again. */
	return max_u64(failed_ms, l->wait->resumed_ms) + detection_ms;
}

/* returns: why member i, which is not heard, may be dropped now; GATHER_WAIT if it may not. */
static enum gather_end reason_to_drop(const struct look *l, uint32_t i)
{
	const struct gather_facts *f = l->facts;
	bool decided_without = !members_contain(&f->publication.next, f->voter.members.node_id[i]);

	if (is_left_behind(l))
		return GATHER_LEFT_BEHIND;
	if (decision_is_ripe(l) && decided_without && looks_dead(l, i))
		return GATHER_OTHERS_STOPPED;
	if (!is_plain_cut(l) && f->now_ms >= default_drops_ms(l, i))
		return GATHER_OVERDUE;
	return GATHER_WAIT;
}

/* Ending the wait drops every member that is not heard, so each of them needs a reason. */
static enum gather_end reason_to_end(const struct look *l)
{
	enum gather_end end = GATHER_WAIT;

	for (uint32_t i = 0; i < l->facts->voter.members.count; i++) {
		enum gather_end reason;

		if (is_own(l, i) || is_heard(l, i))
			continue;
		reason = reason_to_drop(l, i);
		if (reason == GATHER_WAIT && RULE(each_dropped_node_needs_a_reason))
			return GATHER_WAIT;
		if (reason > end)
			end = reason;
	}
	if (end != GATHER_WAIT || !RULE(each_dropped_node_needs_a_reason))
		return end;
	/* All members answer, so totem waits for a node that was about to join. */
	if (l->facts->now_ms + l->config->policy.token_ms >=
	    l->wait->since_ms + default_detection_ms(l))
		return GATHER_OVERDUE;
	return GATHER_WAIT;
}

/* The nodes of a partition take turns, because two writes at once may drop live nodes. */
static uint64_t turn_ms(const struct look *l, enum gather_end end)
{
	const struct gather_facts *f = l->facts;
	uint64_t ms = 0;

	if (end == GATHER_OTHERS_STOPPED)
		return 0;
	for (uint32_t i = 0; i < f->voter.members.count && !is_own(l, i); i++) {
		if (is_heard(l, i) || !f->has_links)
			ms += GATHER_TURN_MS;
	}
	return ms;
}

/* Live nodes need time to answer, and ending the wait makes totem begin again. */
static bool is_too_soon(const struct gather_wait *w, uint64_t now_ms)
{
	return w->written || now_ms < w->since_ms + GATHER_ANSWER_MS;
}

enum gather_end gather_step(struct gather *g, const struct config *c, const struct gather_facts *f)
{
	struct gather_wait *w = &g->wait;
	struct look l = { .wait = w, .config = c, .facts = f };
	enum gather_end end = GATHER_WAIT;

	if (gather_waits(g) && f->now_ms > g->again_ms + c->policy.token_ms)
		w->resumed_ms = f->now_ms;
	gather_follow_totem(g, f);
	if (!gather_waits(g)) {
		g->again_ms = f->now_ms + GATHER_LOOK_MS;
		return GATHER_WAIT;
	}
	g->again_ms = f->now_ms + GATHER_LOOK_WAITING_MS;
	gather_follow_links(w, f);
	gather_follow_decision(w, f);
	l.has_sight = gather_has_sight(g, f);
	if (!is_too_soon(w, f->now_ms))
		end = reason_to_end(&l);
	if (end == GATHER_WAIT) {
		w->due_ms = 0;
		return GATHER_WAIT;
	}
	if (w->due_ms == 0)
		w->due_ms = f->now_ms;
	if (f->now_ms < w->due_ms + turn_ms(&l, end))
		return GATHER_WAIT;
	w->written = true;
	return end;
}

void gather_not_ended(struct gather *g)
{
	g->wait.written = false;
}
