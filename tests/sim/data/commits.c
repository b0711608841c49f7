/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * data: the copies, and the judge "no commit is lost". It knows no rule of qarb. A promotion may
 * lose a batch only for a cost or a limit of safety.md, which find_excuse() lists. A loss by a
 * known fault of costs.md does not fail the test, but is named and counted.
 */
#include "base/check.h"
#include "tests/sim/data/data.h"

enum {
	CATCH_UP_MS = 2000,
	RECORDED_MS = 1000,
	DECISION_MS = 4000, /* a node that is alone keeps its old quorum for so long */
	SHOWN_MS = 2000,    /* for the bridge's report, and a write */
	/* Clocks drift, and corosync needs some seconds to notice a change. */
	FIVE_MINUTES_LEAST_MS = 280000,
	FIVE_MINUTES_MOST_MS = 330000,
	OUTAGE_MS = 90000, /* without the arbiter for so long, a node could see nobody return */
};

uint32_t commits_newest(const struct data *d, uint32_t set)
{
	for (uint32_t n = d->commits.count; n-- > 0;)
		if ((d->commits.batch[n].holders & set) != 0)
			set &= d->commits.batch[n].holders;
	return (uint32_t)__builtin_ctz(set);
}

bool commits_are_newer(const struct data *d, uint32_t set, uint32_t i)
{
	for (uint32_t n = 0; n < d->commits.count; n++)
		if ((d->commits.batch[n].holders & set) != 0 &&
		    (d->commits.batch[n].holders & bit_of(i)) == 0)
			return true;
	return false;
}

bool commits_replicate(const struct data *d, uint32_t primary, uint32_t standby)
{
	const struct machine *m = &d->machine[standby];

	return m->role == ROLE_STANDBY && d->now_ms >= m->role_ms + CATCH_UP_MS &&
	       machines_can_talk(d, primary, standby) && !has(d, standby, LAGGING);
}

void commits_declare(struct data *d, uint32_t i)
{
	for (uint32_t n = 0; n < d->commits.count; n++)
		d->commits.batch[n].lack[i].declared = true;
	d->commits.given_up = machines_all(d) & ~bit_of(i);
}

/* returns: the cost or limit by which node i may go on without this batch, or nullptr. */
static const char *find_excuse(const struct data *d, const struct batch *b, uint32_t i)
{
	const struct lack *l = &b->lack[i];

	if (l->declared)
		return "qarbctl alone";
	if (host_has_qnetd && (d->commits.given_up & bit_of(i)) != 0)
		return "any-device: a node that was declared off has not stayed off";
	if (b->by_previous || l->by_previous || d->machine[i].view.is_previous)
		return "the previous release";
	if (l->has_waited && l->had_previous)
		return "the previous release has not recorded that it was behind";
	if (l->met && l->has_run_on)
		return "asynchronous: a failover";
	if (l->came_first)
		return "asynchronous: the standby has run all the time";
	if (l->was_cut_off && d->commits.cut_ms[i] >= b->begin_ms &&
	    (host_has_qnetd || b->end_ms < b->begin_ms + DECISION_MS))
		return "asynchronous: the standby was cut off from everything";
	if (!b->is_shown && !host_has_qnetd && b->end_ms < b->promoted_ms + RECORDED_MS)
		return "asynchronous: the primary has failed in the second of its promotion";
	/* Without the arbiter, a node cannot tell whether the primary has outlasted it. */
	if (l->has_waited && !host_has_qnetd && (l->met || !l->could_know))
		return "newest-data: the primary or its Pacemaker has not returned in time";
	return nullptr;
}

/* Node i has not recorded that another Pacemaker runs. */
static const char *find_known_fault(const struct data *d, const struct batch *b, uint32_t i)
{
	if ((d->commits.stale & bit_of(i)) != 0)
		return "commits are lost: the disk was read-only";
	if (!host_has_qnetd && b->lack[i].had_previous && !b->lack[i].could_know)
		return "commits are lost: the previous release has handed over unseen";
	return nullptr;
}

static void remove_batches(struct data *d, bool (*goes)(const struct data *, const struct batch *))
{
	struct commits *c = &d->commits;
	uint32_t kept = 0;

	for (uint32_t n = 0; n < c->count; n++)
		if (!goes(d, &c->batch[n]))
			c->batch[kept++] = c->batch[n];
	c->count = kept;
}

static bool is_everywhere(const struct data *d, const struct batch *b)
{
	return b->holders == machines_all(d);
}

static bool is_lost(const struct data *d, const struct batch *b)
{
	return (b->holders & pacemaker_primaries(d)) == 0;
}

/* Pacemaker could promote a node that has the batch. */
static bool is_within_reach(const struct data *d, const struct batch *b, uint32_t i)
{
	return (machines_ring(d, i) & b->holders & machines_with(d, PACEMAKER_JOINED) &
		~machines_with(d, PACEMAKER_STOPPING)) != 0;
}

/* From the moment at which Pacemaker may promote, a crash does not take the failover back. */
static void excuse_failover(struct data *d, struct batch *b, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	bool needs_no_fence_device = !d->fences_first && m->view.quorate &&
				     m->pacemaker >= PACEMAKER_STARTED &&
				     (m->view.members & b->holders) == 0;
	const char *excuse;

	if (b->may_be_lost || is_within_reach(d, b, i))
		return;
	if (!pacemaker_may_promote(d, i) && !needs_no_fence_device)
		return;
	excuse = find_excuse(d, b, i);
	b->may_be_lost = excuse != nullptr;
	if (excuse != nullptr)
		data_say(d, i, "may lose the commits since %u (%s)", (unsigned)b->begin_ms, excuse);
	else if (b->known_fault == nullptr)
		b->known_fault = find_known_fault(d, b, i);
}

/* returns: the nodes whose Pacemaker runs or is about to, unless node i can know that it shuts
 * down. */
static uint32_t seem_to_go_on(const struct data *d, uint32_t i)
{
	uint32_t set = machines_with(d, PACEMAKER_STARTED);

	for (EACH_NODE(k, d)) {
		const struct machine *m = &d->machine[k];
		uint64_t since_ms = max_u64(m->pacemaker_ms, d->right[i].quiet_ms);

		if (m->pacemaker == PACEMAKER_STOPPING && d->now_ms >= since_ms + SHOWN_MS)
			set &= ~bit_of(k);
		if (m->pacemaker == PACEMAKER_HELD && m->view.quorate)
			set |= bit_of(k);
	}
	return set;
}

/* The primary shows itself in its slot, and to its members. */
static void watch_knowledge(struct data *d, struct batch *b, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct lack *l = &b->lack[i];
	uint64_t writes_ms = d->commits.writes_ms[b->writer];
	bool is_idle_member = m->pacemaker < PACEMAKER_STARTED && m->bridge_ms != 0 &&
			      d->machine[b->writer].role == ROLE_PRIMARY &&
			      (machines_ring(d, i) & bit_of(b->writer)) != 0;

	if (track(d, &l->idle_ms, is_idle_member) >= SHOWN_MS ||
	    (writes_ms != 0 && d->now_ms >= max_u64(writes_ms, b->begin_ms) + SHOWN_MS))
		l->could_know = true;
}

static void watch_lack(struct data *d, struct batch *b, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct lack *l = &b->lack[i];
	bool runs = m->pacemaker >= PACEMAKER_STARTED;
	uint32_t holders_in_ring = machines_ring(d, i) & b->holders;
	uint64_t held_ms, alone_ms;

	if (runs && ((holders_in_ring & seem_to_go_on(d, i)) |
		     (m->view.members & b->holders & d->commits.just_died)) != 0)
		l->met = l->has_run_on = true;
	/* The cluster goes on with what that Pacemaker has begun. */
	for (EACH_NODE(k, d)) {
		if (!runs || (machines_ring(d, i) & ~b->holders & bit_of(k)) == 0 ||
		    d->machine[k].pacemaker < PACEMAKER_STARTED)
			continue;
		if (b->lack[k].has_run_on)
			l->met = l->has_run_on = true;
		l->by_previous |= m->has_followed && b->lack[k].by_previous;
		if (b->lack[k].has_waited) {
			l->has_waited = true;
			l->met |= b->lack[k].met;
			l->could_know &= b->lack[k].could_know;
		}
	}
	l->ran_apart |= runs && (m->has_met & b->holders) != 0 &&
			(m->view.members & b->holders) == 0;
	l->came_first = l->ran_apart && (l->came_first || holders_in_ring != 0);
	/* A node that has won goes on with its failover after a restart of Pacemaker. */
	if (!runs && !(host_has_qnetd && m->view.quorate && holders_in_ring == 0))
		l->has_run_on = l->ran_apart = l->came_first = l->was_cut_off = false;
	held_ms = track(d, &l->held_ms,
			m->pacemaker == PACEMAKER_HELD && (m->view.members & b->holders) != 0);
	alone_ms = track(d, &l->alone_ms,
			 m->view.corosync && holders_in_ring == 0 &&
				 (m->view.quorate ||
				  d->now_ms < d->commits.reach_ms[i] + OUTAGE_MS));
	if (runs)
		return;
	/* These are as they were when its Pacemaker started. */
	l->has_waited = max_u64(held_ms, alone_ms) >= FIVE_MINUTES_LEAST_MS;
	l->by_previous = m->view.is_previous;
}

static void judge_loss(struct data *d, struct batch *b, uint32_t i)
{
	bool is_needless = is_within_reach(d, b, i);

	if (b->may_be_lost || (!is_needless && find_excuse(d, b, i) != nullptr))
		return;
	if (!is_needless && b->known_fault == nullptr)
		b->known_fault = find_known_fault(d, b, i);
	if (b->known_fault != nullptr)
		d->known_fault = b->known_fault;
	else
		data_blame(d, "commits are lost: node %u lacks those of node %u since %u, %s",
			   i + 1, b->writer + 1, (unsigned)b->begin_ms,
			   b->lack[i].met ? "when it lagged" : "when it was away");
}

void commits_promote(struct data *d, uint32_t i)
{
	for (struct batch *b = d->commits.batch; b < d->commits.batch + d->commits.count; b++) {
		if ((b->holders & bit_of(i)) != 0)
			continue;
		watch_lack(d, b, i);
		judge_loss(d, b, i);
	}
	remove_batches(d, is_lost);
}

/* Until corosync notices a cut, the primary takes the other side for unchanged. */
static uint32_t seems_beside(struct data *d, uint32_t primary)
{
	uint32_t *running = &d->commits.seen_running;

	for (EACH_NODE(i, d))
		if (machines_can_talk(d, primary, i))
			*running = (*running & ~bit_of(i)) |
				   (machines_with(d, PACEMAKER_STARTED) & bit_of(i));
	return d->machine[primary].view.members & *running;
}

static void acknowledge(struct data *d, uint32_t primary)
{
	struct commits *c = &d->commits;
	struct batch *newest = c->count != 0 ? &c->batch[c->count - 1] : nullptr;
	struct batch b = {
		.writer = primary,
		.holders = bit_of(primary),
		.beside = seems_beside(d, primary),
		.promoted_ms = d->machine[primary].role_ms,
		.begin_ms = d->now_ms,
		.end_ms = d->now_ms,
		.by_previous = d->machine[primary].view.is_previous,
	};
	uint32_t changed = 0;

	for (EACH_NODE(i, d)) {
		bool was_beside = (b.beside & bit_of(i)) != 0;

		if (commits_replicate(d, primary, i))
			b.holders |= bit_of(i);
		if (was_beside)
			c->beside_ms[i] = d->now_ms;
		b.lack[i].met = b.lack[i].has_run_on = was_beside;
		b.lack[i].had_previous = d->machine[i].view.is_previous;
		b.lack[i].was_cut_off = d->machine[i].pacemaker_ms <= c->beside_ms[i] &&
					d->now_ms < c->beside_ms[i] + FIVE_MINUTES_MOST_MS;
		if (newest != nullptr && !b.lack[i].was_cut_off && newest->lack[i].was_cut_off)
			changed |= bit_of(i);
	}
	if (newest != nullptr && newest->writer == primary && newest->beside == b.beside &&
	    newest->holders == b.holders && newest->begin_ms >= d->machine[primary].role_ms &&
	    changed == 0) {
		newest->end_ms = d->now_ms;
		return;
	}
	CHECK(c->count < DATA_BATCHES_MAX);
	c->batch[c->count++] = b;
}

static void replicate(struct data *d, uint32_t primary)
{
	for (EACH_NODE(i, d)) {
		if (!commits_replicate(d, primary, i))
			continue;
		d->machine[i].was_replaced = false;
		for (uint32_t n = 0; n < d->commits.count; n++)
			if ((d->commits.batch[n].holders & bit_of(primary)) != 0)
				d->commits.batch[n].holders |= bit_of(i);
	}
}

/* Beside another Pacemaker, a node can record that it is not the last one, unless its disk is
 * read-only. */
static void watch_record(struct data *d, uint32_t i)
{
	struct commits *c = &d->commits;
	uint32_t running = machines_with(d, PACEMAKER_STARTED) & ~bit_of(i);
	bool is_told = host_has_qnetd && (machines_ring(d, i) & running) != 0 &&
		       machines_can_talk(d, 0, 1) && d->now_ms >= d->right[i].quiet_ms;

	if (is_told && has(d, i, READ_ONLY))
		c->stale |= bit_of(i);
	if (track(d, &c->learns_ms[i], is_told && !has(d, i, READ_ONLY)) >= RECORDED_MS) {
		c->stale &= ~bit_of(i);
		c->given_up &= ~bit_of(i);
	}
}

/* A promotion shows only afterwards: in a hello, or in a slot while its node can write. */
static void watch_slot(struct data *d, uint32_t i)
{
	const struct machine *m = &d->machine[i];
	struct commits *c = &d->commits;
	bool can_write = m->bridge_ms != 0 && (host_has_qnetd || machines_use_arbiter(d, i));

	if (m->role != ROLE_PRIMARY)
		c->shown &= ~bit_of(i);
	if (track(d, &c->writes_ms[i], m->role == ROLE_PRIMARY && can_write) >= SHOWN_MS)
		c->shown |= bit_of(i);
	for (struct batch *b = c->batch; b < c->batch + c->count; b++)
		b->is_shown |= b->writer == i && (c->shown & bit_of(i)) != 0;
}

void commits_run(struct data *d)
{
	struct commits *c = &d->commits;

	c->just_died = c->running & ~machines_with(d, PACEMAKER_LATE);
	c->running = machines_with(d, PACEMAKER_JOINED) & ~machines_with(d, PACEMAKER_STOPPING);
	for (EACH_NODE(i, d)) {
		const struct machine *m = &d->machine[i];

		/* The others may have started because it was held. A tick later, it runs too. */
		if (m->pacemaker == PACEMAKER_HELD && m->view.quorate)
			c->running |= bit_of(i);
		if (machines_reach_arbiter(d, i))
			c->reach_ms[i] = d->now_ms;
		else
			c->cut_ms[i] = d->now_ms;
		if (!machines_use_arbiter(d, i))
			c->mute_ms[i] = d->now_ms;
		watch_record(d, i);
		if (m->role == ROLE_PRIMARY) {
			acknowledge(d, i);
			replicate(d, i);
		}
		watch_slot(d, i);
	}
	remove_batches(d, is_everywhere);
	for (struct batch *b = c->batch; b < c->batch + c->count; b++) {
		for (EACH_NODE(i, d)) {
			if ((b->holders & bit_of(i)) != 0)
				continue;
			watch_knowledge(d, b, i);
			watch_lack(d, b, i);
			excuse_failover(d, b, i);
		}
	}
}
