/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the corosync.conf of each node.  The file is reloaded node by node. */
#include "base/check.h"
#include "rules/timing.h"
#include "tests/sim/world/world.h"

/* ---- times ---- */

/* A longer dead_ms, with an interval and a settle time that still leave the configuration valid. */
static void take_t(const struct policy *p, struct conf *c, bool longer)
{
	uint32_t most_ms;

	c->interval_ms = p->interval_ms;
	c->dead_ms = p->dead_ms;
	c->settle_ms = p->settle_ms;
	if (!longer)
		return;
	c->interval_ms = p->hold_ms / 3;
	c->dead_ms = 2 * p->dead_ms;
	most_ms = p->sync_timeout_ms - p->margin_ms - c->interval_ms;
	if (p->settle_ms <= p->interval_ms)
		c->settle_ms = c->interval_ms;
	else
		c->settle_ms = 2 * p->settle_ms < most_ms ? 2 * p->settle_ms : most_ms;
}

struct conf config_times(const struct world *w, const struct node *n, uint32_t longer)
{
	const struct policy *p = &w->policy;
	struct conf c = n->conf;
	uint32_t d = (longer & LONGER_D) != 0 ? 2 : 1, h = (longer & LONGER_H) != 0 ? 2 : 1;

	c.timeout_ms = p->timeout_ms * d;
	c.sync_timeout_ms = p->sync_timeout_ms * d;
	c.hold_ms = p->hold_ms * h;
	c.poll_ms = p->poll_ms * h;
	take_t(p, &c, (longer & LONGER_T) != 0);
	return c;
}

static void print_reload(struct world *w, const struct node *n, const struct conf *c)
{
	char text[80] = "";
	size_t used = 0;

	if (c->hold_ms != n->conf.hold_ms)
		used = (size_t)snprintf(text, sizeof(text), ", hold %u", c->hold_ms);
	if (c->interval_ms != n->conf.interval_ms)
		snprintf(text + used, sizeof(text) - used, ", interval %u, T %u, settle %u",
			 c->interval_ms, c->dead_ms, c->settle_ms);
	TRACE(w, "node %u: reloads, timeout %u%s", n->id, c->timeout_ms, text);
}

/* Corosync uses new times at once. Then it notifies the daemon. */
static void times_changed(struct world *w, struct node *n)
{
	if (w->now <= n->vq.d_until)
		n->vq.d_until = check_d_until(n);
	n->decider.config_changed = true;
	decider_wake(w, n);
}

void config_reload(struct world *w, struct node *n, uint32_t longer)
{
	struct conf c = config_times(w, n, longer), *now = &n->conf;

	if (now->timeout_ms == c.timeout_ms && now->hold_ms == c.hold_ms &&
	    now->interval_ms == c.interval_ms)
		return;
	print_reload(w, n, &c);
	w->cover[COVER_SLOWER_BEATS] += c.interval_ms > now->interval_ms;
	*now = c;
	now->extras = (struct extras){}; /* the file has none */
	times_changed(w, n);
}

void config_extras(struct world *w, struct node *n, struct extras extras)
{
	struct extras before = n->conf.extras;

	if (extras_same(before, extras))
		return;
	if (extras.stretch_ms != before.stretch_ms)
		TRACE(w, "node %u: sync_timeout is stretched by %u ms", n->id, extras.stretch_ms);
	if (extras.grace_ms != before.grace_ms)
		TRACE(w, "node %u: timeout has a grace of %u ms", n->id, extras.grace_ms);
	if (extras.wait_ms != before.wait_ms)
		TRACE(w, "node %u: sync_timeout has a long wait of %u ms", n->id, extras.wait_ms);
	w->cover[COVER_STRETCHED] += extras.stretch_ms > before.stretch_ms;
	w->cover[COVER_GRACE] += extras.grace_ms > before.grace_ms;
	n->conf.extras = extras;
	times_changed(w, n);
}

uint32_t config_counted_ms(const struct node *n)
{
	return n->conf.timeout_ms + n->conf.sync_timeout_ms + n->conf.extras.stretch_ms +
	       n->conf.extras.grace_ms;
}

struct policy config_policy(const struct world *w, const struct node *n)
{
	const struct conf *c = &n->conf;
	struct policy p = w->policy;

	p.timeout_ms = c->timeout_ms;
	p.sync_timeout_ms = c->sync_timeout_ms;
	p.hold_ms = c->hold_ms;
	p.poll_ms = c->poll_ms;
	p.interval_ms = c->interval_ms;
	p.dead_ms = c->dead_ms;
	p.settle_ms = c->settle_ms;
	policy_set_extras(&p, c->extras);
	p.hash = 1u + (c->timeout_ms != w->policy.timeout_ms ? 1 : 0) +
		 (c->hold_ms != w->policy.hold_ms ? 2 : 0) +
		 (c->interval_ms != w->policy.interval_ms ? 4 : 0);
	/* Safety must not depend on the settle time, nor on the wait for survivors. */
	if (p.settle_ms <= p.interval_ms)
		p.token_ms = p.consensus_ms = 0;
	/* The last poll of an undecided ring may take poll_ms. */
	if (p.poll_ms != w->policy.poll_ms) {
		p.margin_ms = 0;
		timing_derive(&p);
	}
	return p;
}

/* ---- the node list ---- */

/* The votes of the device, and of all nodes and the device. */
static void take_list(const struct world *w, struct node *n)
{
	uint32_t total = 0;

	n->conf.listed = all_nodes(w) & ~w->unlisted;
	for (uint32_t i = 0; i < w->nodes; i++)
		total += (n->conf.listed & slot_bit(i)) != 0 ? w->node[i].votes : 0;
	n->conf.device_votes = w->policy.algorithm == ALGORITHM_FFSPLIT ? 1 : total - 1;
	n->conf.expected = total + n->conf.device_votes;
}

void config_votes(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		take_list(w, &w->node[i]);
}

struct nodelist config_nodelist(const struct world *w, const struct node *n)
{
	struct nodelist l = {};
	uint32_t votes = 0;

	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((n->conf.listed & slot_bit(i)) == 0)
			continue;
		l.node_id[l.count] = w->node[i].id;
		l.votes[l.count++] = w->node[i].votes;
		votes += w->node[i].votes;
	}
	l.device_votes = w->policy.algorithm == ALGORITHM_LMS ? votes - 1 : 1;
	return l;
}

/* Votequorum takes the highest number that any counted node expects. */
uint32_t config_quorum(const struct world *w, const struct node *n)
{
	uint32_t expected = n->conf.expected;

	for (uint64_t m = w->change.any ? n->vq.counted : 0; m != 0; m &= m - 1) {
		uint32_t other = w->node[__builtin_ctzll(m)].conf.expected;

		expected = other > expected ? other : expected;
	}
	return expected / 2 + 1;
}

/* The node's next message makes the other nodes recount the votes. */
void config_list(struct world *w, struct node *n)
{
	if (w->change.any && n->conf.listed == (all_nodes(w) & ~w->unlisted))
		return;
	take_list(w, n);
	if (!w->story)
		TRACE(w, "node %u: nodelist %llx", n->id, (unsigned long long)n->conf.listed);
	if (n->vq.up && n->vq.ring >= 0)
		queue_push(w, w->now + totem_rotation_us(w), EV_NODEINFO, n->index, n->vq.epoch,
			   (uint64_t)n->vq.ring);
	/* The feed sends the whole configuration again, and that starts a round at once. A story
	 * sends only the list, so that its faults can be timed against the regular rounds. */
	if (w->story) {
		struct event e = { .type = EVENT_NODELIST, .u.nodelist = config_nodelist(w, n) };

		decider_post(w, n, &e, CHANNEL_STATE);
		return;
	}
	n->decider.config_changed = true;
	decider_wake(w, n);
}
