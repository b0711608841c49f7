/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: which nodes can talk to each other, and which rings totem forms of them. */
#include <string.h>

#include "base/check.h"
#include "tests/sim/world/world.h"

const char *totem_ring_text(const struct world *w, int ring)
{
	static char text[4][96];
	static unsigned turn;
	char *t = text[turn++ % 4];
	int used;

	if (ring < 0)
		return "none";
	used = snprintf(t, 96, "%u.%llu {", w->net.ring[ring].id.node_id,
			(unsigned long long)w->net.ring[ring].id.seq);
	for (uint32_t i = 0; i < w->nodes && used < 84; i++)
		if ((w->net.ring[ring].members & slot_bit(i)) != 0)
			used += snprintf(t + used, 96 - (size_t)used, " %u", w->node[i].id);
	snprintf(t + used, 96 - (size_t)used, " }");
	return t;
}

struct members totem_members(const struct world *w, uint64_t mask)
{
	struct members m = {};

	for (uint32_t i = 0; i < w->nodes; i++)
		if ((mask & slot_bit(i)) != 0)
			m.node_id[m.count++] = w->node[i].id;
	return m;
}

/* ---- which nodes can reach each other ---- */

bool totem_reachable(const struct world *w, uint32_t i)
{
	return w->node[i].power && w->node[i].vq.up && !w->node[i].vq.frozen;
}

uint64_t totem_component(const struct world *w, const struct node *n)
{
	uint64_t mask = 0;

	for (uint32_t i = 0; i < w->nodes; i++)
		if (totem_reachable(w, i) && w->net.part[i] == w->net.part[n->index])
			mask |= slot_bit(i);
	return mask;
}

/* Does the token pass: every member is there, in this ring, and nothing is cut? */
bool totem_ring_intact(const struct world *w, int ring)
{
	uint64_t members = ring >= 0 ? w->net.ring[ring].members : 0;
	uint32_t part = UINT32_MAX;

	for (uint32_t i = 0; i < w->nodes; i++) {
		if ((members & slot_bit(i)) == 0)
			continue;
		if (!totem_reachable(w, i) || w->node[i].vq.ring != ring ||
		    (part != UINT32_MAX && w->net.part[i] != part))
			return false;
		part = w->net.part[i];
	}
	return members != 0;
}

uint64_t totem_rotation_us(struct world *w)
{
	return (w->story ? 500 : rng_range(&w->rng, 300, 1500)) + 200 * w->nodes;
}

/* How long totem needs until the new ring forms. */
static uint64_t detection(struct world *w, bool loss, bool announced)
{
	uint64_t token = (uint64_t)w->policy.token_ms * 1000;
	uint64_t consensus = (uint64_t)w->policy.consensus_ms * 1000;

	if (w->story)
		return !loss || announced ? 20 * MS : token + consensus;
	if (!loss || announced)
		return rng_range(&w->rng, 5 * MS, loss ? 40 * MS : token / 3 + 20 * MS);
	/* The settle time covers the usual spread between partitions. While other faults happen,
	 * detection takes any time. */
	if (!w->plan.calm && w->class != CLASS_GENTLE)
		return rng_range(&w->rng, token * 9 / 10, token + consensus * 11 / 10);
	token -= rng_below(&w->rng, token / 8);
	return token + consensus + rng_below(&w->rng, consensus / 50 + 1);
}

static void form_later(struct world *w, uint64_t mask, uint64_t at, bool again)
{
	struct form *f = nullptr;

	for (uint32_t i = 0; i < FORMS; i++) {
		if (w->net.form[i].used && w->net.form[i].mask == mask)
			return;
		if (!w->net.form[i].used && f == nullptr)
			f = &w->net.form[i];
	}
	CHECK(f != nullptr);
	f->used = true;
	f->mask = mask;
	f->again = again;
	f->at = at;
	f->serial = ++w->serial;
	queue_push(w, at, EV_RING_FORM, 0, f->serial, (uint64_t)(f - w->net.form));
	fault_ring(w, mask, at);
}

void totem_form_in(struct world *w, uint64_t mask, uint64_t us)
{
	for (uint32_t i = 0; i < FORMS; i++) {
		if ((w->net.form[i].mask & mask) != 0)
			w->net.form[i].used = false;
	}
	form_later(w, mask, w->now + us, false);
}

/* Connectivity has changed. All nodes that can talk to each other will form a ring, unless they
 * have one of exactly these members. */
void totem_topology(struct world *w)
{
	uint64_t seen = 0;

	announced_network_changed(w);
	gather_topology(w);
	for (uint32_t i = 0; i < FORMS; i++) {
		bool live = false;

		if (!w->net.form[i].used)
			continue;
		for (uint32_t k = 0; k < w->nodes; k++)
			live |= totem_reachable(w, k) &&
				totem_component(w, &w->node[k]) == w->net.form[i].mask;
		w->net.form[i].used = live;
	}
	for (uint32_t i = 0; i < w->nodes; i++) {
		uint64_t mask;
		bool same = true, loss = false;

		if (!totem_reachable(w, i) || (seen & slot_bit(i)) != 0)
			continue;
		mask = totem_component(w, &w->node[i]);
		seen |= mask;
		for (uint32_t k = 0; k < w->nodes; k++) {
			int r = w->node[k].vq.ring;

			if ((mask & slot_bit(k)) == 0)
				continue;
			same &= r >= 0 && r == w->node[i].vq.ring && w->net.ring[r].members == mask;
			same &= !w->node[k].vq.totem.gathers;
			loss |= r >= 0 &&
				(w->net.ring[r].members & ~w->node[k].vq.totem.failed & ~mask) != 0;
		}
		if (!same)
			form_later(w, mask, w->now + detection(w, loss, w->net.quick_loss), false);
	}
	w->net.quick_loss = false;
}

void totem_form_alone(struct world *w, const struct node *n)
{
	totem_form_in(w, slot_bit(n->index), 0);
}

/* ---- rings ---- */

/* If no node is lost, the first ring may lack only nodes that totem has not heard of yet. To leave
 * out a node of the present ring takes the consensus timeout. */
static uint64_t whole_rings(struct world *w, uint64_t mask)
{
	uint64_t in = rng_next(&w->rng);

	for (uint32_t i = 0; i < w->nodes; i++) {
		int ring = w->node[i].vq.ring;

		for (uint32_t k = 0; k < i && ring >= 0 && (mask & slot_bit(i)) != 0; k++)
			if ((mask & slot_bit(k)) != 0 && w->node[k].vq.ring == ring) {
				in &= ~slot_bit(i);
				in |= (in & slot_bit(k)) != 0 ? slot_bit(i) : 0;
				break;
			}
	}
	return in;
}

/* The longest time until rings merge that hear each other. A long consensus does not delay that. */
static uint64_t merge_us(const struct world *w)
{
	return w->policy.end_consensus ? w->policy.token_ms * (uint64_t)1200
				       : w->policy.consensus_ms * MS;
}

void totem_form(struct world *w, const struct ev *e)
{
	struct form *f = &w->net.form[e->arg];
	struct ring *r;
	uint64_t seq = 0, sub = f->mask;
	uint32_t low = 0;
	bool gentle = w->class == CLASS_GENTLE;
	uint64_t spread = rng_chance(&w->rng, 8500) ? 3 * MS : 60 * MS;

	if (!f->used || f->serial != e->epoch || w->net.ring_count >= RINGS)
		return;
	f->used = false;
	w->net.formed_at = w->now;
	/* The settle time must cover detection, this ring and its spread together. */
	if (gentle && f->again)
		spread = 3 * MS;
	/* Now and then some of the nodes form a ring first. In a gentle schedule this happens only
	 * once, because the settle time must cover it. */
	if (!w->story && !(f->again && gentle) && rng_chance(&w->rng, w->plan.calm ? 0 : 500)) {
		sub &= gentle ? whole_rings(w, f->mask) : rng_next(&w->rng);
		form_later(w, f->mask,
			   w->now + rng_range(&w->rng, 5 * MS,
					      gentle ? (uint64_t)w->policy.settle_ms * 250
						     : merge_us(w)),
			   true);
		if (sub == 0)
			return;
	}
	for (uint32_t i = 0; i < w->nodes; i++)
		if ((sub & slot_bit(i)) != 0) {
			seq = w->node[i].vq.seq > seq ? w->node[i].vq.seq : seq;
			low = low == 0 ? w->node[i].id : low;
		}
	r = &w->net.ring[w->net.ring_count];
	memset(r, 0, sizeof(*r));
	r->members = sub;
	r->id.node_id = low;
	r->id.seq = seq + 4;
	ringid_formed(w, r);
	for (uint32_t i = 0; i < w->nodes; i++) {
		uint64_t at = w->now + (w->story ? i * MS : rng_below(&w->rng, spread));

		if ((sub & slot_bit(i)) == 0)
			continue;
		w->node[i].vq.seq = r->id.seq;
		gather_committed(w, &w->node[i]);
		if (w->net.install_delay_node == i + 1) {
			at += rng_range(&w->rng, 50 * MS, (uint64_t)w->policy.token_ms * 1000);
			w->net.install_delay_node = 0;
		}
		queue_push(w, at, EV_RING_INSTALL, i, w->node[i].vq.epoch, w->net.ring_count);
	}
	w->net.ring_count++;
	gather_topology(w);
}
