/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Sorts the events of qarbctl timeline, and finds the last failover. */
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"

enum {
	/* Events after the loss of a node belong to the failover until there is a pause of this
	 * length. Fencing takes time, and the node may come back. */
	TIMELINE_PAUSE_MS = 120000,
	/* Totem's log lines are shown for this long before the new ring. */
	TIMELINE_BEFORE_MS = 60000,
	/* An older sign of life belongs to an earlier incident. */
	TIMELINE_SILENT_MS = 600000,
	/* A restarted daemon records Pacemaker's fencing history again, at about the same times. */
	TIMELINE_SAME_FENCING_MS = 2000,
};

struct timeline_entry *timeline_add(struct timeline *t, enum timeline_kind kind, uint64_t at_ms)
{
	/* The array may be full if its count is a power of two. */
	if ((t->count & (t->count - 1)) == 0)
		t->entry = reallocarray(t->entry, 2 * t->count + 1, sizeof(*t->entry));
	if (t->entry == NULL)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	t->entry[t->count] = (struct timeline_entry){ .kind = kind,
						      .at_ms = at_ms,
						      .order = t->added++ };
	return &t->entry[t->count++];
}

static int timeline_compare(const void *a, const void *b)
{
	const struct timeline_entry *x = a;
	const struct timeline_entry *y = b;

	if (x->at_ms != y->at_ms)
		return x->at_ms < y->at_ms ? -1 : 1;
	return x->order < y->order ? -1 : 1;
}

/* ---- repetitions ---- */

/* returns: the node's last entry of this type among the first `count` entries, or NULL. */
static const struct timeline_entry *timeline_last(const struct timeline *t, size_t count,
						  uint32_t node_id, enum timeline_fact fact)
{
	while (count-- > 0)
		if (t->entry[count].fact == fact && t->entry[count].node_id == node_id)
			return &t->entry[count];
	return NULL;
}

/* out: difference, the nodes of a that are not in b. */
static void timeline_without(const struct members *a, const struct members *b,
			     struct members *difference)
{
	for (uint32_t i = 0; i < a->count; i++)
		if (!members_contain(b, a->node_id[i]))
			(void)members_add(difference, a->node_id[i]);
}

static void timeline_describe_ring(const struct timeline *t, struct timeline_entry *e,
				   const struct timeline_entry *before)
{
	struct members joined = { .count = 0 };

	e->text[0] = 0;
	sentence_add(e->text, "ring %x.%llx: ", e->ring.node_id, (unsigned long long)e->ring.seq);
	sentence_add_nodes(e->text, &t->names, "", &e->members);
	if (before == NULL)
		return;
	timeline_without(&before->members, &e->members, &e->lost);
	timeline_without(&e->members, &before->members, &joined);
	sentence_add_nodes(e->text, &t->names, "; without ", &e->lost);
	sentence_add_nodes(e->text, &t->names, "; new: ", &joined);
}

static bool timeline_fenced_before(const struct timeline *t, size_t count,
				   const struct timeline_entry *e)
{
	while (count-- > 0 && t->entry[count].at_ms + TIMELINE_SAME_FENCING_MS >= e->at_ms)
		if (t->entry[count].fact == FACT_FENCED && t->entry[count].node_id == e->node_id &&
		    strcmp(t->entry[count].text, e->text) == 0)
			return true;
	return false;
}

/* in: count, the number of entries kept so far.  returns: whether e is a repetition. */
static bool timeline_repeats(const struct timeline *t, size_t count, struct timeline_entry *e)
{
	const struct timeline_entry *before = timeline_last(t, count, e->node_id, e->fact);
	bool same;

	if (e->fact == FACT_FENCED)
		return timeline_fenced_before(t, count, e);
	if (e->fact == FACT_INSTANCE && before != NULL && before->instance == e->instance)
		e->fact = FACT_NONE;
	/* A node that has booted is alone at first, but it has not lost another node. */
	if (e->fact == FACT_RING && before != NULL) {
		const struct timeline_entry *boot = timeline_last(t, count, e->node_id,
								  FACT_INSTANCE);

		before = boot != NULL && boot > before ? NULL : before;
	}
	same = before != NULL && before->yes == e->yes && ring_same(&before->ring, &e->ring) &&
	       members_same(&before->members, &e->members);
	if (e->fact == FACT_RING && !same)
		timeline_describe_ring(t, e, before);
	return same && (e->fact == FACT_RING || e->fact == FACT_QUORATE || e->fact == FACT_POLL);
}

void timeline_settle(struct timeline *t)
{
	size_t count = 0;

	if (t->count != 0)
		qsort(t->entry, t->count, sizeof(*t->entry), timeline_compare);
	for (size_t i = 0; i < t->count; i++)
		if (!timeline_repeats(t, count, &t->entry[i]))
			t->entry[count++] = t->entry[i];
	t->count = count;
}

/* ---- the last failover ---- */

/* returns: when a node first got the vote in this ring, or 0. The survivors' ring gets the vote. */
static uint64_t timeline_vote_ms(const struct timeline *t, const struct ring_id *ring)
{
	for (const struct timeline_entry *e = t->entry; e < t->entry + t->count; e++)
		if (e->fact == FACT_POLL && e->yes && ring_same(&e->ring, ring))
			return e->at_ms;
	return 0;
}

/* returns: the index of the last ring that lost a node, or t->count if there is none. */
static size_t timeline_find_loss(const struct timeline *t)
{
	size_t found = t->count;

	for (size_t i = t->count; i-- > 0;) {
		const struct timeline_entry *e = &t->entry[i];

		if ((e->fact != FACT_RING && e->fact != FACT_LEFT) || e->lost.count == 0)
			continue;
		if (found != t->count && e->at_ms + TIMELINE_PAUSE_MS < t->entry[found].at_ms)
			break;
		if (timeline_vote_ms(t, &e->ring) != 0)
			return i;
		if (found == t->count)
			found = i;
	}
	return found;
}

/* returns: when the ring formed that the lost nodes have left, or 0. What is older belongs to an
 * earlier incident. */
static uint64_t timeline_whole_ms(const struct timeline *t, size_t loss)
{
	const struct timeline_entry *whole = timeline_last(t, loss, t->entry[loss].node_id,
							   FACT_RING);

	return whole != NULL ? whole->at_ms : 0;
}

/* returns: the last sign of life of a lost node before the new ring; 0: not known. */
static uint64_t timeline_seen_ms(const struct timeline *t, const struct timeline_entry *ring,
				 uint64_t whole_ms)
{
	uint64_t seen_ms = 0;

	for (const struct timeline_entry *e = t->entry; e < t->entry + t->count; e++)
		if (e->fact == FACT_DEAD && members_contain(&ring->lost, e->about) &&
		    e->at_ms > whole_ms && e->seen_ms <= ring->at_ms &&
		    e->seen_ms + TIMELINE_SILENT_MS > ring->at_ms && e->seen_ms > seen_ms)
			seen_ms = e->seen_ms;
	return seen_ms;
}

/* Is this a log line of totem from shortly before the ring? */
static bool timeline_led_to_ring(const struct timeline_entry *e, const struct timeline_entry *ring)
{
	return e->kind == TIMELINE_RING && e->fact == FACT_NONE &&
	       e->at_ms + TIMELINE_BEFORE_MS > ring->at_ms;
}

bool timeline_choose(const struct timeline *t, uint64_t since_ms, struct timeline_window *w)
{
	size_t loss = timeline_find_loss(t);
	const struct timeline_entry *ring;
	uint64_t whole_ms;

	memset(w, 0, sizeof(*w));
	if (since_ms != 0) {
		w->end = t->count;
		while (w->first < w->end && t->entry[w->first].at_ms < since_ms)
			w->first++;
		w->zero_ms = w->first < w->end ? t->entry[w->first].at_ms : 0;
		return w->first < w->end;
	}
	if (loss == t->count)
		return false;
	ring = &t->entry[loss];
	w->lost = ring->lost;
	w->ring_ms = ring->at_ms;
	w->vote_ms = timeline_vote_ms(t, &ring->ring);
	whole_ms = timeline_whole_ms(t, loss);
	w->zero_ms = timeline_seen_ms(t, ring, whole_ms);
	w->seen = w->zero_ms != 0;
	w->first = loss;
	for (size_t i = loss; i-- > 0 && t->entry[i].at_ms + TIMELINE_SILENT_MS > ring->at_ms;)
		if (w->seen ? t->entry[i].at_ms >= w->zero_ms
			    : t->entry[i].at_ms > whole_ms &&
				      timeline_led_to_ring(&t->entry[i], ring))
			w->first = i;
	if (!w->seen)
		w->zero_ms = t->entry[w->first].at_ms;
	for (w->end = loss + 1; w->end < t->count; w->end++)
		if (t->entry[w->end].at_ms > t->entry[w->end - 1].at_ms + TIMELINE_PAUSE_MS)
			break;
	for (const struct timeline_entry *e = &t->entry[w->first];
	     e < t->entry + w->end && w->fenced_ms == 0; e++)
		if (e->fact == FACT_FENCED && e->yes && members_contain(&w->lost, e->about))
			w->fenced_ms = e->at_ms;
	return true;
}
