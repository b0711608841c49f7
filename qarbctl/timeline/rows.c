/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Makes the rows of `history`. The outages of one kind that overlap on one node are one row. If the
 * logs have the incident behind it, that gives the cause. Each other incident gets a row, too. */
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"

static struct timeline_row *rows_add(struct timeline *t)
{
	t->row = timeline_grow(t->row, t->row_count, sizeof(*t->row));
	t->row[t->row_count] = (struct timeline_row){};
	return &t->row[t->row_count++];
}

/* ---- outages ---- */

static int rows_compare_kinds(const struct timeline_outage *a, const struct timeline_outage *b)
{
	if (a->o.kind != b->o.kind)
		return a->o.kind < b->o.kind ? -1 : 1;
	if (a->state != b->state)
		return a->state < b->state ? -1 : 1;
	return strcmp(a->from, b->from);
}

static int rows_compare_outages(const void *a, const void *b)
{
	const struct timeline_outage *x = a, *y = b;
	int order = rows_compare_kinds(x, y);

	if (order == 0 && x->begin_ms != y->begin_ms)
		order = x->begin_ms < y->begin_ms ? -1 : 1;
	return order != 0 ? order : strcmp(x->service, y->service);
}

static bool rows_belongs(const struct timeline_row *r, const struct timeline_outage *o)
{
	if (rows_compare_kinds(r->outage, o) != 0 ||
	    o->begin_ms > r->last->end_ms + TIMELINE_SKEW_MS)
		return false;
	for (size_t i = 0; i < r->count; i++)
		if (strcmp(r->outage[i].service, o->service) == 0)
			return false;
	return true;
}

/* The bounds of a row hold for each of its services. */
static void rows_extend(struct timeline_row *r, const struct timeline_outage *o)
{
	r->count++;
	r->last = o->end_ms > r->last->end_ms ? o : r->last;
	r->sum.least_ms = min_u64(r->sum.least_ms, o->o.least_ms);
	r->sum.most_ms = max_u64(r->sum.most_ms, r->last->end_ms - r->outage->begin_ms);
	r->sum.ring_seq = max_u64(r->sum.ring_seq, o->o.ring_seq);
	r->sum.unbounded |= o->o.unbounded;
	r->sum.by_day |= o->o.by_day;
	r->sum.hole |= o->o.hole;
	r->sum.troubled |= o->o.troubled;
	r->sum.saw_end &= o->o.saw_end;
}

static void rows_fold(struct timeline *t)
{
	struct timeline_row *r = nullptr;

	if (t->outage_count != 0)
		qsort(t->outage, t->outage_count, sizeof(*t->outage), rows_compare_outages);
	for (size_t i = 0; i < t->outage_count; i++) {
		const struct timeline_outage *o = &t->outage[i];

		if (r == nullptr || !rows_belongs(r, o)) {
			r = rows_add(t);
			*r = (struct timeline_row){ .begin_ms = o->begin_ms,
						    .state = o->state,
						    .outage = o,
						    .last = o,
						    .sum = o->o };
		}
		rows_extend(r, o);
	}
}

/* ---- their incidents ---- */

/* Was the node away, or about to leave, during the outage? */
static bool rows_meets(const struct timeline *t, const struct timeline_row *r,
		       const struct timeline_incident *i)
{
	uint64_t begin_ms = i->before ? i->last_line->at_ms : i->begin_ms;
	bool stops_first = r->sum.kind == OUTAGE_SHUTDOWN &&
			   (incident_left_cleanly(t, i) || incident_is_unexplained(i));

	return begin_ms <=
		       r->last->end_ms + (stops_first ? TIMELINE_REACTION_MS : TIMELINE_SKEW_MS) &&
	       i->end_ms >= timeline_earlier(r->begin_ms, TIMELINE_SKEW_MS);
}

static uint64_t rows_distance_ms(const struct timeline_row *r, const struct timeline_incident *i)
{
	return max_u64(r->begin_ms, i->begin_ms) - min_u64(r->begin_ms, i->begin_ms);
}

/* The ring that lost the node names the incident. Without one, the kind must say that the node has
 * left, or has lost its quorum. Nearness in time alone is no cause. */
static struct timeline_incident *rows_find_incident(const struct timeline *t,
						    const struct timeline_row *r)
{
	enum outage_kind kind = r->sum.kind;
	uint32_t node_id = node_names_find_name(t, r->outage->from);
	bool node_left = kind == OUTAGE_NODE_LOST || kind == OUTAGE_SHUTDOWN ||
			 kind == OUTAGE_UNSEEN || r->sum.ring_seq != 0;
	struct timeline_incident *best = nullptr, *of_ring = nullptr;
	size_t count = 0;

	if (!outage_is_certain(&r->sum) || kind == OUTAGE_DISABLED)
		return nullptr;
	for (size_t k = 0; k < t->incident_count; k++) {
		struct timeline_incident *i = &t->incident[k];
		bool own = i->node_id == node_id;

		if (i->loss != nullptr && i->loss->ring.seq == r->sum.ring_seq) {
			if (own)
				return i;
			/* The node may have been removed since, or have another id. */
			if (node_names_index(t, i->node_id) >= t->names.nodes.count)
				of_ring = i;
		}
		if ((kind != OUTAGE_NO_QUORUM && !(own && node_left)) || !rows_meets(t, r, i))
			continue;
		count++;
		if (best == nullptr || rows_distance_ms(r, i) < rows_distance_ms(r, best))
			best = i;
	}
	if (of_ring != nullptr)
		return of_ring;
	return kind == OUTAGE_UNSEEN && count > 1 ? nullptr : best;
}

/* Have the records an unbroken chain of runs for the time in which Pacemaker reacts? */
static bool rows_cover(const struct timeline *t, const struct timeline_incident *i)
{
	uint64_t end_ms = max_u64(i->begin_ms, timeline_time(i->result)) + TIMELINE_REACTION_MS;
	bool watched = false;

	for (const struct timeline_writer *w = t->writer; w < t->writer + t->writer_count; w++)
		watched |= w->first_ms <= i->begin_ms &&
			   (w->watches || w->head.at.unix_ms >= end_ms);
	for (size_t k = 0; k < t->row_count && watched; k++) {
		const struct timeline_row *r = &t->row[k];
		bool lost = r->sum.kind == OUTAGE_NODE_LOST && r->incident == nullptr;

		if (r->count == 0 || (!r->sum.hole && !lost && outage_is_certain(&r->sum)))
			continue;
		watched = (!r->sum.unbounded && r->outage->begin_ms > end_ms) ||
			  (r->state == AWAY_BACK && r->last->end_ms < i->begin_ms);
	}
	return watched;
}

static int rows_compare(const void *a, const void *b)
{
	const struct timeline_row *x = a, *y = b;

	if (x->begin_ms != y->begin_ms)
		return x->begin_ms > y->begin_ms ? -1 : 1;
	if (x->incident != y->incident)
		return (uintptr_t)x->incident < (uintptr_t)y->incident ? -1 : 1;
	return (uintptr_t)x->outage < (uintptr_t)y->outage ? -1 : 1;
}

/* Of several rows, one with a service that is not back counts, or else the longest. */
static bool rows_is_worse(const struct timeline_row *a, const struct timeline_row *b)
{
	if ((a->state == AWAY_BACK) != (b->state == AWAY_BACK))
		return b->state == AWAY_BACK;
	return a->sum.most_ms > b->sum.most_ms;
}

static void rows_link(struct timeline *t)
{
	for (const struct timeline_row *r = t->row; r < t->row + t->row_count; r++) {
		struct timeline_incident *i = r->incident;

		if (i != nullptr && (i->row == nullptr || rows_is_worse(r, i->row)))
			i->away = i->row = r;
	}
	/* Nodes that were lost together have interrupted the services together. */
	for (size_t a = 0; a < t->incident_count; a++)
		for (size_t b = a - min_u64(a, NODES_MAX);
		     b < min_u64(a + NODES_MAX, t->incident_count); b++)
			if (t->incident[a].away->count == 0 && t->incident[b].row->count != 0 &&
			    incident_same_event(&t->incident[a], &t->incident[b]))
				t->incident[a].away = t->incident[b].row;
}

void rows_make(struct timeline *t)
{
	records_merge(t);
	rows_fold(t);
	for (size_t k = 0; k < t->row_count; k++) {
		struct timeline_row *r = &t->row[k];

		r->incident = rows_find_incident(t, r);
		if (r->incident == nullptr)
			continue;
		r->incident->has_outage = true;
		r->begin_ms = r->incident->begin_ms;
	}
	for (size_t k = 0; k < t->incident_count; k++) {
		struct timeline_incident *i = &t->incident[k];
		enum timeline_away_state state;

		if (i->has_outage)
			continue;
		state = rows_cover(t, i) ? AWAY_NONE : AWAY_UNKNOWN;
		*rows_add(t) = (struct timeline_row){ .begin_ms = i->begin_ms,
						      .incident = i,
						      .state = state };
	}
	if (t->row_count == 0)
		return;
	qsort(t->row, t->row_count, sizeof(*t->row), rows_compare);
	rows_link(t);
}
