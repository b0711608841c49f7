/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Merges what the fence bridges have recorded into one list of outages. No two clocks are compared:
 * the lines of a service are the links of a chain of runs (wire/outagewire.h). Links that end in
 * the same run tell of the same outage, and the best informed one counts.
 */
#include <stdlib.h>
#include <string.h>

#include "cli/utf8.h"
#include "qarbctl/timeline/timeline.h"

/* A bridge that watches renews the head of its file three times in this time. */
enum { RECORDS_FRESH_MS = 30000 };

struct timeline_record {
	struct outage_line line;
	const struct timeline_writer
		*writer; /* nullptr: it comes from a log, which has only links */
	uint64_t file, order;
};

/* The records of one service. */
struct chain {
	struct timeline *t;
	const struct timeline_record *first, *end;
	const struct outage_line **into, **out; /* its links, sorted by `run` and by `after` */
	size_t count;
};

/* ---- reading ---- */

/* returns: nullptr if there are too many. */
static struct timeline_writer *records_find_writer(struct timeline *t, const char *node)
{
	struct timeline_writer *w = t->writer;

	while (w < t->writer + t->writer_count && strcmp(w->head.node, node) != 0)
		w++;
	if (w == t->writer + ARRAY_SIZE(t->writer))
		return nullptr;
	if (w == t->writer + t->writer_count) {
		*w = (struct timeline_writer){ .first_ms = UINT64_MAX };
		memcpy(w->head.node, node, NAME_SIZE);
		t->writer_count++;
	}
	return w;
}

bool records_add(struct timeline *t, const char *text, bool logged)
{
	struct timeline_record r = { .order = t->record_count };
	uint64_t now_ms;
	struct timeline_writer *w;

	if (text[0] != OUTAGEWIRE_MAGIC[0] || !outagewire_decode(text, &r.line))
		return false;
	now_ms = (uint64_t)time(nullptr) * 1000U;
	utf8_make_printable(r.line.service);
	utf8_make_printable(r.line.node);
	utf8_make_printable(r.line.from);
	utf8_make_printable(r.line.host);
	r.writer = w = logged ? nullptr : records_find_writer(t, r.line.node);
	if (r.line.type == OUTAGE_HEAD && w != nullptr) {
		w->file = r.line.file;
		if (r.line.file >= w->head.file)
			w->head = r.line;
		w->watches = w->head.watching && w->head.at.unix_ms + RECORDS_FRESH_MS > now_ms &&
			     w->head.at.unix_ms < now_ms + RECORDS_FRESH_MS;
	}
	if (r.line.type == OUTAGE_HEAD || r.line.type == OUTAGE_TOTAL)
		return true;
	if (w != nullptr) {
		r.file = w->file;
		w->first_ms = min_u64(w->first_ms, r.line.at.unix_ms);
	}
	t->record = timeline_grow(t->record, t->record_count, sizeof(r));
	t->record[t->record_count++] = r;
	return true;
}

static int records_order(uint64_t a, uint64_t b)
{
	return (a > b) - (a < b);
}

/* By service, and then each node's lines in the order in which it wrote them. */
static int records_compare(const void *a, const void *b)
{
	const struct timeline_record *x = a, *y = b;
	int order = strcmp(x->line.service, y->line.service);

	if (order == 0)
		order = records_order((uintptr_t)x->writer, (uintptr_t)y->writer);
	if (order == 0)
		order = records_order(x->file, y->file);
	return order != 0 ? order : records_order(x->order, y->order);
}

/* ---- links ---- */

/* A time in maintenance, or a failure that passes, leads back to the same run. */
static bool link_is_loop(const struct outage_line *l)
{
	return l->after == l->run;
}

static bool link_is_one(const struct outage_line *l)
{
	return l->type == OUTAGE_BACK ||
	       (l->type == OUTAGE_RUN && l->after != 0 && !link_is_loop(l));
}

static uint64_t link_mark(const struct outage_line *l)
{
	return link_is_loop(l) ? l->outage.mark + 1 : 0;
}

static int link_compare_ends(const void *a, const void *b)
{
	const struct outage_line *const *x = a, *const *y = b;
	int order = records_order((*x)->run, (*y)->run);

	return order != 0 ? order : records_order(link_mark(*x), link_mark(*y));
}

static int link_compare_origins(const void *a, const void *b)
{
	const struct outage_line *const *x = a, *const *y = b;

	return records_order((*x)->after, (*y)->after);
}

/* Is there a link into this run?  in: mark, of a loop; 0: from another run. */
static bool chain_reaches(const struct chain *c, uint64_t run, uint64_t mark)
{
	const struct outage_line link = { .run = run,
					  .after = mark != 0 ? run : ~run,
					  .outage.mark = mark - 1 };
	const struct outage_line *key = &link;

	return bsearch(&key, c->into, c->count, sizeof(*c->into), link_compare_ends) != nullptr;
}

/* Does a link lead from this run to another one than `except`? */
static bool chain_leaves(const struct chain *c, uint64_t run, uint64_t except)
{
	const struct outage_line link = { .after = run }, *key = &link;
	const struct outage_line **l = bsearch(&key, c->out, c->count, sizeof(*c->out),
					       link_compare_origins);

	while (l != nullptr && l > c->out && l[-1]->after == run)
		l--;
	for (; l != nullptr && l < c->out + c->count && (*l)->after == run; l++)
		if ((*l)->run != run && (*l)->run != except)
			return true;
	return false;
}

/* A node that was away names an older run than the nodes that saw the runs in between. */
static bool chain_skips_runs(const struct chain *c, const struct outage_line *l)
{
	return !link_is_loop(l) && chain_leaves(c, l->after, l->run);
}

/* returns: a number that is smaller for a better informed link. */
static uint32_t chain_doubt(const struct chain *c, const struct outage_line *l)
{
	const struct outage_span *o = &l->outage;
	const bool doubts[] = {
		chain_skips_runs(c, l),
		l->type == OUTAGE_BACK,
		o->kind == OUTAGE_UNWATCHED,
		o->kind == OUTAGE_UNSEEN,
		!o->saw_end,
		o->hole,
		o->kind == OUTAGE_MOVED,
		o->step_ms[OUTAGE_STEP_SILENT] == 0,
		/* This node counts it for monitoring, so both give the same figure. */
		strcmp(l->node, l->host) != 0,
	};
	uint32_t doubt = 0;

	for (size_t i = 0; i < ARRAY_SIZE(doubts); i++)
		doubt = 2 * doubt + (doubts[i] ? 1 : 0);
	return doubt;
}

/* ---- outages ---- */

static void chain_take_times(const struct chain *c, struct timeline_outage *to,
			     const struct outage_line *l)
{
	to->end_ms = clocks_correct(c->t, node_names_find_name(c->t, l->node), l->at.unix_ms);
	to->begin_ms = timeline_earlier(to->end_ms, l->outage.most_ms);
	to->o.most_ms = l->outage.most_ms;
	to->o.unbounded = l->outage.unbounded;
	to->o.by_day = l->outage.by_day;
}

static struct timeline_outage *chain_add(const struct chain *c, const struct outage_line *l,
					 enum timeline_away_state state)
{
	struct timeline *t = c->t;
	struct timeline_outage *added;

	t->outage = timeline_grow(t->outage, t->outage_count, sizeof(*added));
	added = &t->outage[t->outage_count++];
	*added = (struct timeline_outage){ .service = l->service,
					   .from = l->type == OUTAGE_BACK ? l->from : l->host,
					   .to = l->type == OUTAGE_BACK ? l->host : "",
					   .state = state,
					   .o = l->outage };
	chain_take_times(c, added, l);
	return added;
}

/* The bounds of each node hold. So if none has watched all the time, the closest ones count. */
static void chain_merge(const struct chain *c, const struct outage_line **link, size_t count)
{
	const struct outage_line *best = link[0];
	struct timeline_outage *merged;

	for (size_t i = 1; i < count; i++) {
		int order = records_order(chain_doubt(c, link[i]), chain_doubt(c, best));

		if (order < 0 || (order == 0 && strcmp(link[i]->node, best->node) < 0))
			best = link[i];
	}
	if (best->type != OUTAGE_BACK)
		return;
	merged = chain_add(c, best, AWAY_BACK);
	for (size_t i = 0; i < count && best->outage.hole; i++) {
		const struct outage_span *o = &link[i]->outage;

		if (link[i]->type != OUTAGE_BACK)
			continue;
		if (!chain_skips_runs(c, link[i]))
			merged->o.least_ms = max_u64(merged->o.least_ms, o->least_ms);
		if (o->unbounded || (!merged->o.unbounded && o->most_ms >= merged->o.most_ms))
			continue;
		chain_take_times(c, merged, link[i]);
		memset(merged->o.step_ms, 0, sizeof(merged->o.step_ms));
	}
	merged->o.least_ms = min_u64(merged->o.least_ms, merged->o.most_ms);
}

/* The chain has one beginning. Each further run that no link leads to follows a hole. */
static void chain_find_holes(const struct chain *c)
{
	const struct outage_line **root = nullptr;
	size_t count = 0, oldest = 0;

	for (const struct timeline_record *r = c->first; r < c->end; r++) {
		uint64_t run = link_is_one(&r->line) ? r->line.after : r->line.run;
		size_t i = 0;

		if (r->writer == nullptr || chain_reaches(c, run, 0))
			continue;
		while (i < count && (link_is_one(root[i]) ? root[i]->after : root[i]->run) != run)
			i++;
		if (i < count)
			continue;
		root = timeline_grow(root, count, sizeof(*root));
		root[count++] = &r->line;
		oldest = r->line.at.unix_ms < root[oldest]->at.unix_ms ? i : oldest;
	}
	for (size_t i = 0; i < count; i++) {
		struct timeline_outage *hole = i != oldest ? chain_add(c, root[i], AWAY_BACK)
							   : nullptr;

		if (hole == nullptr)
			continue;
		hole->o = (struct outage_span){ .kind = OUTAGE_UNWATCHED, .unbounded = true };
		hole->end_ms = hole->begin_ms;
	}
	free(root);
}

/* Does a node's last line tell of an outage that no node has seen end? A node that has stopped
 * watching may only have lost sight of the service. */
static bool chain_is_open(const struct chain *c, const struct timeline_record *last)
{
	const struct outage_span *o = &last->line.outage;

	if (last->line.type != OUTAGE_DOWN || chain_leaves(c, last->line.run, 0) ||
	    chain_reaches(c, last->line.run, o->mark + 1))
		return false;
	if (o->kind == OUTAGE_NODE_LOST && o->step_ms[OUTAGE_STEP_FENCED] == 0)
		return last->writer->watches;
	return o->kind != OUTAGE_UNSEEN || last->writer->watches;
}

/* Only a node that watches now, and has quorum, knows that a service is not back. */
static void chain_find_open(const struct chain *c)
{
	const struct timeline_record *open = nullptr;
	const struct outage_span *o;
	bool sure;

	for (const struct timeline_record *r = c->first; r < c->end; r++) {
		if (r->writer == nullptr || (r + 1 < c->end && r[1].writer == r->writer))
			continue;
		if (r->writer->watches && r->line.type != OUTAGE_DOWN)
			return;
		if (chain_is_open(c, r) &&
		    (open == nullptr || (r->writer->watches && r->line.outage.quorate)))
			open = r;
	}
	if (open == nullptr)
		return;
	o = &open->line.outage;
	sure = open->writer->watches && o->quorate && outage_is_certain(o) &&
	       (o->kind != OUTAGE_NODE_LOST || o->step_ms[OUTAGE_STEP_FENCED] != 0);
	(void)chain_add(c, &open->line, sure ? AWAY_NOT_BACK : AWAY_UNKNOWN);
}

static void chain_follow(struct chain *c)
{
	struct timeline *t = c->t;
	struct timeline_life life = { UINT64_MAX, UINT64_MAX };
	bool was_deleted = false;

	c->count = 0;
	for (const struct timeline_record *r = c->first; r < c->end; r++) {
		life.first_ms = min_u64(life.first_ms, r->line.at.unix_ms);
		life.gone_ms = r->line.type == OUTAGE_GONE ? r->line.at.unix_ms : UINT64_MAX;
		was_deleted |= r->line.type == OUTAGE_GONE;
		if (link_is_one(&r->line)) {
			c->into[c->count] = c->out[c->count] = &r->line;
			c->count++;
		}
	}
	t->life = timeline_grow(t->life, t->life_count, sizeof(life));
	t->life[t->life_count++] = life;
	qsort(c->into, c->count, sizeof(*c->into), link_compare_ends);
	qsort(c->out, c->count, sizeof(*c->out), link_compare_origins);
	for (size_t i = 0, k = 0; i < c->count; i = k) {
		while (k < c->count && link_compare_ends(&c->into[i], &c->into[k]) == 0)
			k++;
		chain_merge(c, c->into + i, k - i);
	}
	/* A service that is made again begins another chain. */
	if (!was_deleted)
		chain_find_holes(c);
	chain_find_open(c);
}

void records_merge(struct timeline *t)
{
	struct chain c = { .t = t, .end = t->record };

	if (t->record_count == 0)
		return;
	qsort(t->record, t->record_count, sizeof(*t->record), records_compare);
	c.into = calloc(2 * t->record_count, sizeof(*c.into));
	if (c.into == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	c.out = c.into + t->record_count;
	for (c.first = c.end; c.first < t->record + t->record_count; c.first = c.end) {
		while (c.end < t->record + t->record_count &&
		       strcmp(c.end->line.service, c.first->line.service) == 0)
			c.end++;
		chain_follow(&c);
	}
	free(c.into);
}
