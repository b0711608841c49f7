/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes the report to qarbd: the state of Pacemaker, and that of each order and each hang. */
#include "fence-bridge/evict/bridge.h"

#include <stdio.h>
#include <string.h>

static enum evict_progress bridge_progress(const struct bridge_entry *e)
{
	static const enum evict_progress progress[] = { BRIDGE_PHASES(ROW_TEXT) };
	bool failed = progress[e->phase] == EVICT_ACCEPTED && e->failed_count > 0;

	return failed ? EVICT_FAILED : progress[e->phase];
}

static void bridge_report_order(const struct bridge_entry *e, struct evict_report *r)
{
	r->id = e->order.id;
	r->incarnation = e->order.incarnation;
	r->node_id = e->order.node_id;
	r->progress = bridge_progress(e);
	r->attempts = e->asked_count;
	(void)snprintf(r->text, sizeof(r->text), "%s", e->text);
}

/* While a node hangs, its last order is shown only if it is in force, if its fencing is under way,
 * or if that fencing has ended during this hang. qarbd must see each end of a fencing. */
static const struct bridge_entry *bridge_shown_order(struct bridge *b, uint32_t i)
{
	const struct bridge_entry *e = bridge_find(b, &b->hang[i].order);

	if (e == nullptr || e->order.node_id != b->answer.node[i].node_id)
		return nullptr;
	if (b->contact[i].misses == 0 || e->listed || e->phase == BRIDGE_ASKED)
		return e;
	return e->phase == BRIDGE_DONE && e->phase_ms >= b->contact[i].first_ms ? e : nullptr;
}

static void bridge_report_hang(struct bridge *b, uint32_t i, struct hang_reports *out)
{
	const struct bridge_entry *e = bridge_shown_order(b, i);
	const struct contact *c = &b->contact[i];
	struct hang_report *h;

	if ((c->misses == 0 && e == nullptr) || out->count == EVICT_ORDERS_MAX)
		return;
	h = &out->item[out->count++];
	h->node_id = b->answer.node[i].node_id;
	h->lasts = c->misses != 0;
	if (e != nullptr) {
		h->since_ms = e->since_ms;
		bridge_report_order(e, &h->order);
	} else {
		h->since_ms = c->first_ms;
		h->gate = b->hang[i].gate;
		h->due_ms = contact_reaches_ms(c, b->answer.hang_ms);
	}
}

/* The hangs that last come first, because the list may become full. */
static void bridge_report_hangs(struct bridge *b, struct hang_reports *out)
{
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (b->contact[i].misses != 0)
			bridge_report_hang(b, i, out);
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (b->contact[i].misses == 0)
			bridge_report_hang(b, i, out);
}

static void bridge_report_facts(const struct bridge *b, struct bridge_facts *out)
{
	out->connected = true;
	out->leaves_running = b->cib.leaves_running;
	out->fencer = b->fencer;
	out->known = b->cib.known;
	out->fencing_enabled = b->cib.known && b->cib.disabled == nullptr;
	out->maintenance = b->cib.maintenance;
	for (uint32_t i = 0; i < b->answer.node_count; i++) {
		const struct evict_node *n = &b->answer.node[i];
		const struct cibnode *f = cluster_state_find(&b->cib, n->name);
		struct node_facts *o = &out->node[out->count++];

		o->node_id = n->node_id;
		o->known = f != nullptr && f->node_id == n->node_id;
		if (!o->known)
			continue;
		/* Fencing that leaves the node running would not end its silence. */
		o->lost = n->silent && n->node_id == b->cib.inquorate_dc_id &&
			  !b->cib.leaves_running;
		o->maintenance = f->maintenance;
		o->shutting_down = f->shutting_down || f->controller_left;
	}
}

static void bridge_report_pacemaker(const struct bridge *b, struct pacemaker_report *out)
{
	out->quorum_ignored = b->cib.known && b->cib.quorum_ignored;
	for (uint32_t i = 0; i < b->answer.node_count && b->cib.known && b->fencer; i++) {
		const struct evict_node *n = &b->answer.node[i];
		const struct cibnode *f = cluster_state_find(&b->cib, n->name);

		if (f != nullptr && f->fenced_if_missing)
			out->expected |= slot_bit(i);
		if (f != nullptr && b->failed[i].node_id == n->node_id)
			out->failed[out->failed_count++] = b->failed[i];
	}
}

void bridge_make_sync(struct bridge *b, struct evict_sync *s)
{
	memset(s, 0, sizeof(*s));
	bridge_report_facts(b, &s->facts);
	bridge_report_pacemaker(b, &s->pacemaker);
	bridge_report_hangs(b, &s->hangs);
	for (const struct bridge_entry *e = b->entry; e < b->entry + BRIDGE_ENTRIES; e++) {
		bool of_qarbd = e->phase != BRIDGE_FREE && e->listed && e->order.why != EVICT_HUNG;

		if (of_qarbd && s->report_count < EVICT_ORDERS_MAX)
			bridge_report_order(e, &s->report[s->report_count++]);
	}
	b->reported_count = 0;
	if (b->answer.node_count == 0)
		return; /* no names are known yet */
	while (b->reported_count < b->seen_count && s->fencing_count < EVICT_FENCINGS_MAX) {
		const struct bridge_seen *seen = &b->seen[b->reported_count++];
		uint32_t node_id = bridge_id_of(b, seen->name);

		if (node_id == 0)
			continue; /* a remote node */
		s->fencing[s->fencing_count] = seen->fencing;
		s->fencing[s->fencing_count++].node_id = node_id;
	}
}
