/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Chooses the line of a log that explains why a node was lost or fenced. A line counts only if it
 * is about that node, and was logged at a time at which it can have had that effect.
 *
 * A fencing can follow a loss, and a loss can follow a fencing. So the search goes back from the
 * one to the other, until it arrives at the first of them.
 */
#include <string.h>

#include "qarbctl/timeline/timeline.h"

enum {
	/* Pacemaker has a node fenced within this time after it has lost a daemon or a ring. */
	CAUSE_REACTION_MS = 30000,
	/* It takes no longer than this if the DC has survived. */
	CAUSE_AT_ONCE_MS = 3000,
	/* A detail is logged within this time before its cause. */
	CAUSE_DETAIL_MS = 30000,
	/* All nodes record the result of one fencing within this time. */
	CAUSE_RECORDS_MS = 2 * TIMELINE_SKEW_MS,
};

static bool cause_has(const struct timeline_entry *e, uint32_t use)
{
	return e != NULL && e->phrase != NULL && (e->phrase->use & use) != 0;
}

static uint64_t cause_earlier(uint64_t at_ms, uint64_t by_ms)
{
	return at_ms > by_ms ? at_ms - by_ms : 0;
}

/* returns: the first entry that is not older than this time, or the end of the entries. */
static const struct timeline_entry *cause_seek(const struct timeline *t, uint64_t at_ms)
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

static bool cause_is_in(const struct timeline *t, const struct timeline_entry *e, uint64_t to_ms)
{
	return e < t->entry + t->count && e->at_ms <= to_ms;
}

/* The earlier row of the table wins, and of two lines of one row the older one. */
static const struct timeline_entry *cause_better(const struct timeline_entry *best,
						 const struct timeline_entry *e)
{
	return best == NULL || e->phrase < best->phrase ? e : best;
}

/* returns: the best line about the node with this use in that time, or NULL. */
static const struct timeline_entry *cause_best(const struct timeline *t, uint32_t node_id,
					       uint32_t use, uint64_t from_ms, uint64_t to_ms)
{
	const struct timeline_entry *best = NULL;

	for (const struct timeline_entry *e = cause_seek(t, from_ms); cause_is_in(t, e, to_ms); e++)
		if (e->about == node_id && cause_has(e, use))
			best = cause_better(best, e);
	return best;
}

/* ---- a fencing ---- */

/* Each node logs the result of a fencing.  returns: the first request that led to it, or NULL. */
static const struct timeline_entry *cause_find_request(const struct timeline *t,
						       const struct timeline_entry *result)
{
	const struct timeline_entry *oldest = cause_seek(t, cause_earlier(result->at_ms,
									  TIMELINE_CAUSE_MS));
	const struct timeline_entry *request = NULL;

	for (const struct timeline_entry *e = result; e-- > oldest;) {
		if (e->about != result->about)
			continue;
		if (timeline_ends_fencing(e) && e->at_ms + CAUSE_RECORDS_MS < result->at_ms)
			break;
		if (cause_has(e, USE_REQUEST))
			request = e;
	}
	return request;
}

/* The scheduler gives its reason in each run, so the last one before the request counts. */
static const struct timeline_entry *cause_find_decision(const struct timeline *t,
							const struct timeline_entry *request)
{
	const struct timeline_entry *oldest = cause_seek(t, cause_earlier(request->at_ms,
									  TIMELINE_CAUSE_MS));
	const struct timeline_entry *near = cause_best(
		t, request->about, USE_DECISION, cause_earlier(request->at_ms, TIMELINE_SKEW_MS),
		request->at_ms + TIMELINE_SKEW_MS);

	for (const struct timeline_entry *e = request; near == NULL && e-- > oldest;) {
		if (timeline_joins(e, request->about) ||
		    (e->about == request->about && timeline_ends_fencing(e)))
			break;
		if (e->about == request->about && cause_has(e, USE_DECISION))
			return e;
	}
	return near;
}

/* returns: the line that says who wanted the fencing, or NULL. */
static const struct timeline_entry *cause_find_order(const struct timeline *t,
						     const struct timeline_cause *c,
						     const struct timeline_entry *result)
{
	const struct timeline_entry *line = NULL;

	if (c->request != NULL) {
		line = cause_best(t, c->node_id, USE_REQUEST, c->request->at_ms,
				  c->request->at_ms + TIMELINE_SKEW_MS);
		if (!cause_has(line, WHY_FENCED))
			line = cause_find_decision(t, c->request);
	}
	if (line != NULL)
		return line;
	/* The result names the client, too. */
	line = cause_best(t, c->node_id, USE_FENCED, cause_earlier(result->at_ms, TIMELINE_SKEW_MS),
			  result->at_ms + TIMELINE_SKEW_MS);
	return cause_has(line, WHY_FENCED) ? line : NULL;
}

/* ---- a loss ---- */

/* Did the lost nodes fail to say that they leave?  returns: the line that says so, or NULL. */
static const struct timeline_entry *cause_find_no_leave(const struct timeline *t,
							const struct timeline_entry *loss)
{
	return cause_best(t, loss->node_id, USE_NO_LEAVE,
			  cause_earlier(loss->at_ms, TIMELINE_SKEW_MS),
			  loss->at_ms + TIMELINE_SKEW_MS);
}

/* returns: the line by which the writer of this ring began to form it, or NULL. */
static const struct timeline_entry *cause_find_token(const struct timeline *t,
						     const struct timeline_entry *loss)
{
	const struct timeline_entry *oldest = cause_seek(t, timeline_whole_ms(t, loss));

	for (const struct timeline_entry *e = loss; e-- > oldest;)
		if (e->node_id == loss->node_id && cause_has(e, USE_TOKEN))
			return e;
	return NULL;
}

uint64_t timelinecause_silence_ms(const struct timeline *t, const struct timeline_entry *loss)
{
	const struct timeline_entry *token = cause_find_token(t, loss);

	/* The node was back before the token timed out, or the journal has no such line. */
	if (token == NULL)
		return max_u64(cause_earlier(loss->at_ms, CAUSE_REACTION_MS),
			       timeline_whole_ms(t, loss));
	/* Old releases do not log the timeout. The wait for consensus is longer than it. */
	if (token->span_ms == 0)
		return cause_earlier(token->at_ms, loss->at_ms - token->at_ms);
	return cause_earlier(token->at_ms, token->span_ms);
}

static bool cause_fits_silence(const struct timeline_entry *e, const struct timeline_entry *loss,
			       const struct timeline_entry *token, uint64_t silence_ms)
{
	/* A pause is logged when it is over, and explains only a token that timed out during it. */
	if (cause_has(e, USE_PAUSE))
		return token != NULL && e->at_ms >= token->at_ms &&
		       cause_earlier(e->at_ms, e->span_ms) <= token->at_ms;
	/* A link says nothing if a token came after it went down, or if its peer was lost, too. */
	if (e->peer_id != 0 &&
	    (token == NULL || e->at_ms < silence_ms || members_contain(&loss->lost, e->peer_id)))
		return false;
	return e->at_ms <= loss->at_ms + TIMELINE_SKEW_MS;
}

static const struct timeline_entry *cause_of_silence(const struct timeline *t, uint32_t node_id,
						     const struct timeline_entry *loss)
{
	const struct timeline_entry *token = cause_find_token(t, loss);
	const struct timeline_entry *best = token != NULL ? token : cause_find_no_leave(t, loss);
	uint64_t silence_ms = timelinecause_silence_ms(t, loss);

	for (const struct timeline_entry *e =
		     cause_seek(t, cause_earlier(silence_ms, TIMELINE_SKEW_MS));
	     e < t->entry + t->count; e++) {
		if (e->about != node_id)
			continue;
		/* A Corosync that has just started has no links yet. */
		if (cause_has(e, USE_START))
			break;
		if (cause_has(e, WHY_SILENT) && cause_fits_silence(e, loss, token, silence_ms))
			best = cause_better(best, e);
	}
	return best;
}

/* returns: the line in which the writer of this ring has logged it, or NULL. */
static const struct timeline_entry *cause_find_members(const struct timeline *t,
						       const struct timeline_entry *loss)
{
	for (const struct timeline_entry *e = loss;
	     cause_is_in(t, e, loss->at_ms + TIMELINE_SKEW_MS); e++)
		if (e->fact == FACT_MEMBERS && ring_same(&e->ring, &loss->ring) &&
		    e->node_id == loss->node_id)
			return e;
	return NULL;
}

/* A shutdown can take long, but it cannot have begun before the node joined. */
static const struct timeline_entry *cause_of_leaving(const struct timeline *t,
						     const struct timeline_cause *c)
{
	uint64_t from_ms = cause_earlier(c->loss->at_ms, TIMELINE_CAUSE_MS);
	uint32_t use = c->request != NULL ? WHY_LEFT : WHY_LEFT | WHY_SHUT_DOWN;
	const struct timeline_entry *members = cause_find_members(t, c->loss);
	const struct timeline_entry *best;

	/* A flight recorder does not tell whether the node left cleanly. */
	if (members == NULL)
		return NULL;
	for (const struct timeline_entry *e = cause_seek(t, from_ms); e < c->loss; e++)
		if (timeline_joins(e, c->node_id) && !ring_same(&e->ring, &c->loss->ring))
			from_ms = cause_earlier(e->at_ms, TIMELINE_SKEW_MS);
	best = cause_best(t, c->node_id, use, from_ms, c->loss->at_ms + TIMELINE_SKEW_MS);
	return best != NULL ? best : members;
}

/* ---- which of them came first ---- */

static bool cause_began_before(const struct timeline *t, const struct timeline_entry *result,
			       const struct timeline_entry *loss)
{
	const struct timeline_entry *request = cause_find_request(t, result);

	return request != NULL && request < loss;
}

/* returns: the result of a fencing that had begun before this loss, and can have caused it. */
static const struct timeline_entry *cause_fencing_before(const struct timeline *t, uint32_t node_id,
							 const struct timeline_entry *loss)
{
	uint64_t from_ms = cause_earlier(timelinecause_silence_ms(t, loss), TIMELINE_SKEW_MS);

	for (const struct timeline_entry *e = cause_seek(t, from_ms);
	     cause_is_in(t, e, loss->at_ms + TIMELINE_CAUSE_MS); e++) {
		if (e->about != node_id || !timeline_ends_fencing(e))
			continue;
		if (e >= loss)
			return cause_began_before(t, e, loss) ? e : NULL;
		if (e->yes && !timeline_joined_between(e, loss, node_id))
			return e;
	}
	return NULL;
}

/* returns: the last loss of the node before an entry, unless a fencing has dealt with it since. */
static const struct timeline_entry *cause_loss_before(const struct timeline *t, uint32_t node_id,
						      const struct timeline_entry *end)
{
	for (const struct timeline_entry *e = end; e-- > t->entry;) {
		if (e->fact == FACT_FENCED && e->yes && e->about == node_id &&
		    e->at_ms + CAUSE_RECORDS_MS < end->at_ms)
			return NULL;
		if (members_contain(&e->lost, node_id))
			return timeline_first_record(t, e, node_id);
	}
	return NULL;
}

/* Pacemaker also fences a node that it has lost, and that was back a moment later. */
static bool cause_is_recent(const struct timeline *t, const struct timeline_entry *loss,
			    const struct timeline_entry *start)
{
	return loss->at_ms + CAUSE_REACTION_MS >= start->at_ms &&
	       cause_find_no_leave(t, loss) != NULL;
}

/* Was the fencing the answer to the loss of this node, which had not come back? */
static bool cause_answers(const struct timeline *t, const struct timeline_cause *c,
			  const struct timeline_entry *loss)
{
	/* DLM and DRBD ask for the fencing of a lost node, as Pacemaker does. */
	if (cause_has(c->line, WHY_FENCED))
		return c->request != NULL && cause_is_recent(t, loss, c->request);
	if (c->request == NULL || cause_find_no_leave(t, loss) != NULL)
		return true;
	/* A node that has left cleanly needs no fencing, unless the scheduler misses it. */
	return c->line != NULL || loss->at_ms + CAUSE_AT_ONCE_MS >= c->request->at_ms;
}

static bool cause_stayed_away(const struct timeline_entry *loss, const struct timeline_entry *until,
			      uint32_t node_id)
{
	return !members_contain(&loss->joined, node_id) &&
	       !timeline_joined_between(loss, until, node_id);
}

/* Pacemaker survives the end of some of its daemons. So only the last such event counts.
 * returns: the line that says why Pacemaker ended on the node before this entry, or NULL. */
static const struct timeline_entry *cause_of_stop(const struct timeline *t, uint32_t node_id,
						  const struct timeline_entry *end)
{
	const struct timeline_entry *oldest = cause_seek(t, cause_earlier(end->at_ms,
									  CAUSE_REACTION_MS));

	for (const struct timeline_entry *e = end; e-- > oldest;)
		if (e->about == node_id && cause_has(e, WHY_STOPPED))
			return cause_best(t, node_id, WHY_STOPPED,
					  cause_earlier(e->at_ms, CAUSE_AT_ONCE_MS), e->at_ms);
	return NULL;
}

/* Set c->request and c->line for the fencing that has this result.
 * returns: the loss that the fencing was the answer to, or NULL. */
static const struct timeline_entry *cause_of_fencing(const struct timeline *t,
						     struct timeline_cause *c,
						     const struct timeline_entry *result)
{
	const struct timeline_entry *start, *loss, *stopped;

	c->request = cause_find_request(t, result);
	c->line = cause_find_order(t, c, result);
	start = c->request != NULL ? c->request : result;
	if (cause_has(c->line, USE_DECISION) && cause_has(c->line, WHY_FENCED))
		return NULL;
	loss = cause_loss_before(t, c->node_id, start);
	if (loss != NULL && cause_stayed_away(loss, start, c->node_id))
		return cause_answers(t, c, loss) ? loss : NULL;
	if (cause_has(c->line, WHY_FENCED))
		return NULL;
	stopped = cause_of_stop(t, c->node_id, start);
	if (stopped != NULL) {
		c->line = stopped;
		return NULL;
	}
	if (loss == NULL || !cause_is_recent(t, loss, start))
		return NULL;
	return cause_fencing_before(t, c->node_id, loss) == NULL ? loss : NULL;
}

/* returns: the line that makes this cause more exact, or NULL. */
static const struct timeline_entry *cause_find_detail(const struct timeline *t,
						      const struct timeline_entry *line)
{
	const struct timeline_entry *oldest = cause_seek(t, cause_earlier(line->at_ms,
									  CAUSE_DETAIL_MS));

	for (const struct timeline_entry *e = line; e-- > oldest;)
		if (e->about == line->about && e->node_id == line->node_id &&
		    cause_has(e, USE_DETAIL) &&
		    strcmp(e->phrase->details, phrase_group(line->phrase)->code) == 0)
			return e;
	return NULL;
}

struct timeline_cause timelinecause_find(const struct timeline *t, uint32_t node_id,
					 const struct timeline_entry *loss,
					 const struct timeline_entry *result)
{
	struct timeline_cause c = { .node_id = node_id, .loss = loss, .result = result };
	const struct timeline_entry *fencing = result;

	if (result == NULL)
		fencing = c.result = cause_fencing_before(t, node_id, loss);
	/* Each round arrives at an earlier fencing, or is the last. */
	while (fencing != NULL && (loss = cause_of_fencing(t, &c, fencing)) != NULL) {
		const struct timeline_entry *earlier = cause_fencing_before(t, node_id, loss);

		c.loss = loss;
		if (earlier == NULL || earlier->at_ms + CAUSE_RECORDS_MS >= fencing->at_ms)
			break;
		fencing = earlier;
	}
	if (loss != NULL && cause_find_no_leave(t, loss) != NULL)
		c.line = cause_of_silence(t, node_id, loss);
	else if (loss != NULL)
		c.line = cause_of_leaving(t, &c);
	if (c.line != NULL)
		c.detail = cause_find_detail(t, c.line);
	return c;
}

/* ---- why a node does not come back ---- */

/* Does this entry show that the node has got past the obstacle, or tries again? */
static bool cause_outdates(const struct timeline_entry *e, const struct timeline_entry *obstacle)
{
	if (cause_has(obstacle, WHY_IDLE))
		return e->node_id == obstacle->node_id && cause_has(e, USE_PACEMAKER);
	if (e->node_id == obstacle->node_id && cause_has(e, USE_START))
		return true;
	/* A node with an old config_version joins just before it quits. */
	return timeline_joins(e, obstacle->about) && e->at_ms > obstacle->at_ms + TIMELINE_SKEW_MS;
}

/* One attempt logs several lines on one node.
 * returns: the best line of the node's last attempt, unless it is outdated. */
static const struct timeline_entry *cause_of_absence(const struct timeline *t, uint32_t node_id)
{
	const struct timeline_entry *best = NULL;

	for (const struct timeline_entry *e = t->entry; e < t->entry + t->count; e++) {
		if (best != NULL && cause_outdates(e, best))
			best = NULL;
		if (e->about != node_id || !cause_has(e, WHY_AWAY | WHY_IDLE) || e->before_gap)
			continue;
		if (best != NULL &&
		    (e->node_id != best->node_id || e->at_ms > best->at_ms + CAUSE_REACTION_MS))
			best = NULL;
		best = cause_better(best, e);
	}
	return best;
}

struct timeline_cause timelinecause_find_obstacle(const struct timeline *t,
						  const struct members *lost)
{
	struct timeline_cause c = { .line = NULL };

	for (uint32_t i = 0; i < lost->count && c.line == NULL; i++)
		c.line = cause_of_absence(t, lost->node_id[i]);
	for (uint32_t i = 0; i < t->names.nodes.count && c.line == NULL; i++)
		c.line = cause_of_absence(t, t->names.nodes.node_id[i]);
	if (c.line != NULL) {
		c.node_id = c.line->about;
		c.detail = cause_find_detail(t, c.line);
	}
	return c;
}
