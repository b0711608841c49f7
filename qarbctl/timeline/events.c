/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Merges the events of all sources by the time of day. Afterwards each fact is there once for each
 * node that has recorded it, and each ring knows how it came about. */
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"

enum {
	/* Two records of the same thing lie within this time. */
	MERGE_SAME_MS = 2 * TIMELINE_SKEW_MS,
	/* One line with USE_REPEATS is kept in this time. */
	MERGE_REPEAT_MS = 60000,
};

/* What the events so far say about one node. */
struct merge_node {
	struct timeline_entry traced[FACT_COUNT]; /* the last of each fact in its trace */
	bool has_trace;
	uint64_t repeated_ms;	   /* the last kept line about it that has USE_REPEATS */
	uint64_t volatile_boot_ms; /* its last boot, if that journal is not persistent */
};

struct timeline_entry *events_add(struct timeline *t, enum timeline_kind kind, uint64_t at_ms)
{
	t->entry = timeline_grow(t->entry, t->count, sizeof(*t->entry));
	t->entry[t->count] = (struct timeline_entry){ .kind = kind,
						      .at_ms = at_ms,
						      .order = t->count };
	return &t->entry[t->count++];
}

void events_add_gap(struct timeline *t, const char *node, const char *reason)
{
	if (t->gap_count < ARRAY_SIZE(t->gap))
		t->gap[t->gap_count++] = (struct timeline_gap){ node, reason };
}

static int merge_compare(const void *a, const void *b)
{
	const struct timeline_entry *x = a;
	const struct timeline_entry *y = b;

	if (x->at_ms != y->at_ms)
		return x->at_ms < y->at_ms ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

struct timeline_entry *events_seek(const struct timeline *t, uint64_t at_ms)
{
	size_t low = 0, high = t->count;

	while (low < high) {
		size_t middle = low + (high - low) / 2;

		if (t->entry[middle].at_ms < at_ms)
			low = middle + 1;
		else
			high = middle;
	}
	return t->entry + low;
}

uint64_t events_joiners(const struct timeline *t, const struct timeline_entry *ring)
{
	uint64_t writer = node_names_bit(t, ring->node_id);

	/* A Corosync that starts logs that its own node has joined. */
	if (ring->fact != FACT_RING || (ring->joined & ~writer) == 0)
		return 0;
	return ring->joined | writer;
}

/* ---- repetitions ---- */

static void merge_describe_view(const struct timeline *t, struct timeline_entry *e,
				const struct timeline_entry *before)
{
	if (before->fact == FACT_RING) {
		e->lost = before->members & ~e->members;
		e->joined = e->members & ~before->members;
	}
	e->text = text_make("ring %x.%llx: %s%s%s%s%s", e->ring.node_id,
			    (unsigned long long)e->ring.seq, node_names_list(t, e->members),
			    e->lost != 0 ? "; without " : "", node_names_list(t, e->lost),
			    e->joined != 0 ? "; new: " : "", node_names_list(t, e->joined));
}

/* A trace repeats its ring, its quorum and its vote. */
static bool merge_repeats_state(const struct timeline *t, struct merge_node *n,
				struct timeline_entry *e)
{
	struct timeline_entry *before = &n->traced[e->fact];
	bool same = before->fact == e->fact && before->yes == e->yes &&
		    ring_same(&before->ring, &e->ring) && before->members == e->members &&
		    before->span_ms == e->span_ms;

	n->has_trace = true;
	/* A node that has booted is alone at first, but it has not lost another node. */
	if (e->fact == FACT_INSTANCE && !same)
		n->traced[FACT_RING].fact = FACT_NONE;
	if (e->fact == FACT_RING && !same)
		merge_describe_view(t, e, before);
	*before = *e;
	return same && (e->fact == FACT_RING || e->fact == FACT_QUORUM || e->fact == FACT_VOTE);
}

/* A file can have lines that the journal has too, and a restarted daemon traces Pacemaker's fencing
 * history again.  in: count, the number of entries kept so far. */
static bool merge_is_copy(const struct timeline *t, size_t count, const struct timeline_entry *e)
{
	if (e->phrase == nullptr && e->fact != FACT_FENCED)
		return false;
	for (const struct timeline_entry *k = t->entry + count;
	     k-- > t->entry && k->at_ms + MERGE_SAME_MS >= e->at_ms;) {
		if (k->node_id != e->node_id || k->phrase != e->phrase || k->text == nullptr ||
		    strcmp(k->text, e->text) != 0)
			continue;
		return e->phrase == nullptr || k->source != e->source;
	}
	return false;
}

/* Lines about strangers count as repetitions, because they explain nothing. */
static bool merge_repeats_line(struct merge_node *about, const struct timeline_entry *e)
{
	if (!timeline_has(e, USE_REPEATS))
		return false;
	if (e->about == 0 || e->at_ms < about->repeated_ms + MERGE_REPEAT_MS)
		return true;
	about->repeated_ms = e->at_ms;
	return false;
}

/* Note what a line says about the logs of its node. */
static void merge_note_line(struct timeline *t, struct merge_node *n, struct timeline_entry *e)
{
	uint32_t i = node_names_index(t, e->node_id);

	e->hidden = timeline_has(e, USE_HIDDEN) || (timeline_has(e, USE_TRACED) && n->has_trace);
	if (e->fact == FACT_JOURNAL)
		n->volatile_boot_ms = e->yes ? 0 : e->at_ms;
	if (i < NODES_MAX && t->node[i].logs_ms == 0 && strcmp(e->phrase->program, "corosync") == 0)
		t->node[i].logs_ms = e->at_ms;
}

static void merge_drop_repetitions(struct timeline *t)
{
	static struct merge_node nodes[NODES_MAX + 1]; /* the last one is for all strangers */
	size_t count = 0;

	memset(nodes, 0, t->node_count * sizeof(*nodes));
	memset(&nodes[NODES_MAX], 0, sizeof(*nodes));
	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		struct merge_node *writer = &nodes[node_names_index(t, e->node_id)];

		if (e->phrase != nullptr)
			merge_note_line(t, writer, e);
		else if (merge_repeats_state(t, writer, e))
			continue;
		if (!merge_repeats_line(&nodes[node_names_index(t, e->about)], e) &&
		    !merge_is_copy(t, count, e))
			t->entry[count++] = *e;
	}
	t->count = count;
	for (uint32_t i = 0; i < t->node_count; i++)
		if (nodes[i].volatile_boot_ms != 0)
			events_add_gap(
				t, node_names_one(t, t->node[i].id),
				text_make("its lines before the boot at %s: it is not persistent; "
					  "give that node's /var/log/pacemaker/pacemaker.log as a "
					  "file",
					  ctl_local_time(
						  (time_t)(nodes[i].volatile_boot_ms / 1000))));
}

/* ---- traces and logs ---- */

/* Does a log have this event of a trace? It then counts, because it says more. */
static bool merge_is_logged(const struct timeline *t, const struct timeline_entry *e)
{
	uint32_t i = node_names_index(t, e->node_id);

	if (e->fact == FACT_RING)
		return i < NODES_MAX && t->node[i].logs_ms != 0 &&
		       t->node[i].logs_ms <= e->at_ms + TIMELINE_SKEW_MS;
	for (const struct timeline_entry *k =
		     events_seek(t, timeline_earlier(e->at_ms, MERGE_SAME_MS));
	     k < TIMELINE_END(t) && k->at_ms <= e->at_ms + MERGE_SAME_MS; k++)
		if (k->phrase != nullptr && k->fact == FACT_FENCED && k->about == e->about &&
		    k->yes)
			return true;
	return false;
}

/* ---- rings ---- */

/* Not each node logs the timeout of the token. The wait for consensus is 1.2 times as long.
 * returns: the writer's own line since its last ring, or else that of another node, or nullptr. */
static const struct timeline_entry *merge_find_token(const struct timeline *t,
						     const struct timeline_entry *ring)
{
	const struct timeline_entry *other = nullptr;

	for (const struct timeline_entry *e = ring;
	     e-- > t->entry && e->at_ms + TIMELINE_LONGEST_MS > ring->at_ms;) {
		bool own = e->node_id == ring->node_id;

		if (own && e->fact == FACT_RING && !ring_same(&e->ring, &ring->ring))
			break;
		if (own && e->fact == FACT_TOKEN)
			return e;
		if (e->fact == FACT_TOKEN && other == nullptr &&
		    e->at_ms + 2 * e->span_ms + MERGE_SAME_MS >= ring->at_ms)
			other = e;
	}
	return other;
}

static void merge_complete_ring(const struct timeline *t, struct timeline_entry *ring)
{
	ring->token = merge_find_token(t, ring);
	for (const struct timeline_entry *e = ring;
	     e < TIMELINE_END(t) && e->at_ms <= ring->at_ms + TIMELINE_SKEW_MS; e++) {
		if (e->node_id != ring->node_id)
			continue;
		if (e->fact == FACT_RING && !ring_same(&e->ring, &ring->ring))
			break;
		if (e->fact == FACT_NO_LEAVE)
			ring->silent |= e->lost & ring->lost;
	}
	/* A trace does not tell how a node left, and an excerpt of a log may lack that line. */
	if (ring->phrase == nullptr ||
	    (ring->silent == 0 && ring->token != nullptr && ring->token->node_id == ring->node_id))
		ring->silent = ring->lost;
}

void events_settle(struct timeline *t)
{
	if (t->count == 0)
		return;
	former_ids_replace(t);
	clocks_align(t);
	qsort(t->entry, t->count, sizeof(*t->entry), merge_compare);
	merge_drop_repetitions(t);
	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		if (e->phrase != nullptr || (e->fact != FACT_RING && e->fact != FACT_FENCED))
			continue;
		if ((e->fact == FACT_FENCED && !e->yes) || merge_is_logged(t, e))
			e->fact = FACT_NONE;
	}
	for (struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->fact == FACT_RING && e->lost != 0)
			merge_complete_ring(t, e);
}
