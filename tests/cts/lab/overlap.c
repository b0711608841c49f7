/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * Did two sides have quorum at once?
 *
 * A node counts the device's vote at an instant if the samples around it, at most GAP_NS_MAX apart
 * and in one ring, both show CAST_VOTE and QUORATE, and libquorum announced no loss between them.
 * Its ring is active once libquorum announced it (sync_activate). Before that the node waits:
 * corosync still counts the previous ring's yes, and Pacemaker still has the previous quorum.
 *
 * `overlap` fails if libquorum has announced quorum for a ring, while a node of an active ring
 * without a common member counts. Where Pacemaker fences first, a node that waits is left out.
 *
 * With a disk, a witness or a bucket, and unless Pacemaker fences first, the winner also waits for
 * the vote of the common ring to end. There `overlap` also fails if two nodes count, and one of
 * them is in an active ring that the other is not in.
 *
 * `waiting` fails if a node waits with its previous quorum for too long, while a node of an active
 * ring without it counts. The long wait is accepted only where Pacemaker fences first.
 *
 * Windows are opened by events of the fault script alone:
 *	a  after NODE's corosync was continued, until its first new ring (5 s at most)
 *	b  in a ring with a member whose voter is stopped or dead, until that ring is active
 */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "labaudit.h"

#define RESUME_NS_MAX 5000000000u
/* The synchronisation of a ring, with the longest sync_timeout that scenarios configure. */
#define SHORT_WAIT_NS_MAX 5000000000u
#define LONG_WAIT_NS_MAX (30000000000u + SHORT_WAIT_NS_MAX)

static struct node *const nodes = records.nodes;

/* Window a ends with the first ring that the node reports after it began. */
static void end_resumed_windows(struct node *n)
{
	for (size_t w = 0; w < n->resumed_count; w++) {
		n->resumed[w].to = n->resumed[w].from + RESUME_NS_MAX;
		for (size_t i = 0; i < n->sample_count; i++)
			if (n->samples[i].kind == K_RING &&
			    n->samples[i].t0 >= n->resumed[w].from) {
				if (n->samples[i].t0 < n->resumed[w].to)
					n->resumed[w].to = n->samples[i].t0;
				break;
			}
	}
}

static void add_span(struct node *n, const struct sample *s, uint64_t from, uint64_t to,
		     bool active)
{
	if (from < to)
		n->spans[n->span_count++] = (struct span){ .from = from,
							   .to = to,
							   .ring = s->ring,
							   .members = s->members,
							   .active = active };
}

static void build_spans(struct node *n)
{
	const struct sample *last = nullptr;
	uint64_t active_ring = 0, active_ns = 0;

	n->spans = calloc(n->sample_count + 1, sizeof(*n->spans));
	if (!n->spans)
		records_die("spans", "out of memory");
	for (size_t i = 0; i < n->sample_count; i++) {
		const struct sample *s = &n->samples[i];
		unsigned int both = FLAG_QUORATE | FLAG_CAST;

		if (s->kind == K_QUORUM && s->ring != active_ring) {
			active_ring = s->ring;
			active_ns = s->t0;
		}
		if (s->kind == K_LOST || s->kind == K_UP ||
		    (s->kind == K_QUORUM && (s->flags & FLAG_QUORATE) == 0))
			last = nullptr;
		if (s->kind != K_INFO)
			continue;
		if (last && last->ring == s->ring && (last->flags & s->flags & both) == both &&
		    s->t0 - last->t1 <= GAP_NS_MAX && s->t0 > last->t1) {
			/* The ring may have been announced between the two samples. */
			uint64_t turn = active_ring == s->ring ? active_ns : s->t0;

			if (turn < last->t1)
				turn = last->t1;
			add_span(n, s, last->t1, turn, false);
			add_span(n, s, turn, s->t0, true);
		}
		last = s;
	}
	end_resumed_windows(n);
}

static bool in_resumed_window(const struct node *n, uint64_t t)
{
	for (size_t w = 0; w < n->resumed_count; w++)
		if (t >= n->resumed[w].from && t < n->resumed[w].to)
			return true;
	return false;
}

/* Window b, for the side whose ring is not active yet. */
static bool in_voterless_window(const struct span *s)
{
	if (s->active)
		return false;
	for (unsigned int id = 1; id <= NODE_COUNT_MAX; id++) {
		const struct node *n = &nodes[id];

		if (!(s->members >> id & 1))
			continue;
		for (size_t w = 0; w < n->voterless_count; w++)
			if (s->from >= n->voterless[w].from && s->from < n->voterless[w].to)
				return true;
	}
	return false;
}

struct overlap {
	uint64_t judged_ns, window_ns, waiting_ns, first_ns;
};

/* Must node a in span x and node b in span y never count at once? */
static bool spans_exclude(unsigned int a, const struct span *x, unsigned int b,
			  const struct span *y)
{
	if (records.fences_first || records.has_qnetd)
		return x->active && y->active && !(x->members & y->members);
	return (x->active && !(x->members >> b & 1)) || (y->active && !(y->members >> a & 1));
}

static void compare_spans(unsigned int a, const struct span *x, unsigned int b,
			  const struct span *y, struct overlap *o)
{
	uint64_t from = x->from > y->from ? x->from : y->from;
	uint64_t to = x->to < y->to ? x->to : y->to;
	bool b_outside = !(x->members >> b & 1), a_outside = !(y->members >> a & 1);

	if (from < records.begin_ns)
		from = records.begin_ns;
	if (to > records.end_ns)
		to = records.end_ns;
	if (from >= to || x->ring == y->ring || (!a_outside && !b_outside))
		return;
	if (!spans_exclude(a, x, b, y)) {
		o->waiting_ns += to - from;
	} else if (in_resumed_window(&nodes[a], from) || in_resumed_window(&nodes[b], from) ||
		   in_voterless_window(x) || in_voterless_window(y)) {
		o->window_ns += to - from;
	} else {
		if (o->judged_ns == 0)
			o->first_ns = from;
		o->judged_ns += to - from;
	}
}

static struct overlap compare_nodes(unsigned int a, unsigned int b)
{
	const struct node *x = &nodes[a], *y = &nodes[b];
	struct overlap o = {};
	size_t i = 0, k = 0;

	while (i < x->span_count && k < y->span_count) {
		compare_spans(a, &x->spans[i], b, &y->spans[k], &o);
		if (x->spans[i].to < y->spans[k].to)
			i++;
		else
			k++;
	}
	return o;
}

static void audit_overlap(void)
{
	struct overlap sum = {};

	for (unsigned int a = 1; a <= NODE_COUNT_MAX; a++)
		for (unsigned int b = a + 1; b <= NODE_COUNT_MAX; b++) {
			struct overlap o = compare_nodes(a, b);

			if (o.judged_ns > 0)
				fail("overlap",
				     "node%u and node%u counted the vote in disjoint "
				     "partitions for %" PRIu64 " ms from %.3f s on",
				     a, b, o.judged_ns / 1000000 + 1, seconds(o.first_ns));
			sum.judged_ns += o.judged_ns;
			sum.window_ns += o.window_ns;
			sum.waiting_ns += o.waiting_ns;
		}
	printf("overlap_ms=%" PRIu64 " in_windows_ms=%" PRIu64 " waiting_ms=%" PRIu64 "\n",
	       (sum.judged_ns + 999999) / 1000000, sum.window_ns / 1000000,
	       sum.waiting_ns / 1000000);
}

/* The first span of the node that ends after this instant, or nullptr. */
static const struct span *span_after(const struct node *n, uint64_t t)
{
	size_t low = 0, high = n->span_count;

	while (low < high) {
		size_t middle = (low + high) / 2;

		if (n->spans[middle].to <= t)
			low = middle + 1;
		else
			high = middle;
	}
	return low < n->span_count ? &n->spans[low] : nullptr;
}

/* A node that counted the vote at this instant in an active ring without these members, or 0. */
static unsigned int counter_apart(uint64_t t, uint64_t members)
{
	for (unsigned int id = 1; id <= NODE_COUNT_MAX; id++) {
		const struct span *s = span_after(&nodes[id], t);

		if (s && s->from <= t && s->active && !(s->members & members) &&
		    !in_resumed_window(&nodes[id], t))
			return id;
	}
	return 0;
}

/* Pacemaker acts on what libquorum announces. Such a quorum may end before the next sample, and it
 * outlasts the flag CAST_VOTE until corosync's message about a "no" has come back. */
static void audit_announced(unsigned int id)
{
	const struct node *n = &nodes[id];
	uint64_t ring = 0, members = 0; /* of the quorate ring that was announced last */

	for (size_t i = 0; i < n->sample_count; i++) {
		const struct sample *s = &n->samples[i];
		bool quorate = s->flags & FLAG_QUORATE;
		unsigned int other;

		if (s->kind == K_QUORUM || s->kind == K_LOST || s->kind == K_UP) {
			ring = s->ring;
			members = quorate ? s->members : 0;
		}
		if (records.fences_first && s->ring != ring)
			continue;
		if (!members || !quorate || s->t0 < records.begin_ns || s->t0 > records.end_ns ||
		    in_resumed_window(n, s->t0))
			continue;
		other = counter_apart(s->t0, members);
		if (other) {
			fail("overlap",
			     "node%u had quorum at %.3f s, while node%u counted the vote in "
			     "another partition",
			     id, seconds(s->t0), other);
			return;
		}
	}
}

static void audit_waiting(unsigned int id)
{
	const struct node *n = &nodes[id];
	uint64_t most_ns = records.fences_first ? LONG_WAIT_NS_MAX : SHORT_WAIT_NS_MAX;
	uint64_t quorate_ring = 0; /* the ring that was announced last, if it was quorate */
	uint64_t since_ns = 0;

	for (size_t i = 0; i < n->sample_count; i++) {
		const struct sample *s = &n->samples[i];
		const struct span instant = { .from = s->t0, .members = s->members };

		if (s->kind == K_QUORUM || s->kind == K_LOST || s->kind == K_UP)
			quorate_ring = s->flags & FLAG_QUORATE ? s->ring : 0;
		if (s->kind != K_INFO)
			since_ns = 0;
		if (!quorate_ring || s->ring == quorate_ring || s->t0 < records.begin_ns ||
		    s->t0 > records.end_ns)
			continue;
		if (in_voterless_window(&instant) || !counter_apart(s->t0, s->members))
			continue;
		if (since_ns == 0)
			since_ns = s->t0;
		if (s->t0 - since_ns > most_ns) {
			fail("waiting",
			     "node%u waited with its old quorum from %.3f s to at least %.3f s, "
			     "while another partition had quorum",
			     id, seconds(since_ns), seconds(s->t0));
			return;
		}
	}
}

void overlap_audit(void)
{
	for (unsigned int id = 1; id <= NODE_COUNT_MAX; id++)
		build_spans(&nodes[id]);
	audit_overlap();
	for (unsigned int id = 1; id <= NODE_COUNT_MAX; id++) {
		audit_announced(id);
		audit_waiting(id);
	}
}
