/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Chooses the line of a log that explains an incident. A line counts only if it is about that node,
 * and was logged at a time at which it can have had that effect. */
#include <string.h>

#include "qarbctl/timeline/timeline.h"

/* The lines about one death of a daemon lie within this time. */
enum { CAUSE_AT_ONCE_MS = 3000 };

/* The earlier row of the table wins, and of two lines of one row the older one. */
static const struct timeline_entry *cause_better(const struct timeline_entry *best,
						 const struct timeline_entry *e)
{
	return best == nullptr || e->phrase < best->phrase ? e : best;
}

/* returns: the best line about the node with this use in that time, or nullptr. */
static const struct timeline_entry *cause_best(const struct timeline *t, uint32_t node_id,
					       uint32_t use, uint64_t from_ms, uint64_t to_ms)
{
	const struct timeline_entry *best = nullptr;

	for (const struct timeline_entry *e = events_seek(t, from_ms);
	     e < TIMELINE_END(t) && e->at_ms <= to_ms; e++)
		if (e->about == node_id && timeline_has(e, use))
			best = cause_better(best, e);
	return best;
}

/* returns: the line that makes this cause more exact, or nullptr. */
static const struct timeline_entry *cause_find_detail(const struct timeline *t,
						      const struct timeline_entry *line)
{
	for (const struct timeline_entry *e = line;
	     e-- > t->entry && e->at_ms + TIMELINE_PAUSE_MS >= line->at_ms;) {
		if (e->about != line->about || e->phrase == nullptr)
			continue;
		if (e->fact == FACT_START || (e->fact == FACT_FENCED && e->yes))
			break;
		if (e->node_id == line->node_id && e->phrase->details != nullptr &&
		    strcmp(e->phrase->details, phrase_group(line->phrase)->code) == 0)
			return e;
	}
	return nullptr;
}

/* in: line, or nullptr. */
static struct timeline_cause cause_from(const struct timeline *t, uint32_t node_id,
					const struct timeline_entry *line)
{
	struct timeline_cause c = { .node_id = node_id, .group = phrase_with_code("unknown") };

	if (line == nullptr || line->phrase == nullptr)
		return c;
	c.line = line;
	c.detail = line->phrase->details == nullptr ? cause_find_detail(t, line) : nullptr;
	c.group = phrase_group(c.detail != nullptr ? c.detail->phrase : line->phrase);
	return c;
}

/* ---- a node fell silent ---- */

uint64_t cause_silence_ms(const struct timeline_entry *ring)
{
	const struct timeline_entry *token = ring != nullptr ? ring->token : nullptr;

	if (token == nullptr)
		return 0;
	/* Old releases do not log the timeout. The wait for consensus is longer than it. */
	return timeline_earlier(token->at_ms,
				token->span_ms != 0 ? token->span_ms : ring->at_ms - token->at_ms);
}

static bool cause_fits_silence(const struct timeline *t, const struct timeline_entry *e,
			       const struct timeline_entry *ring)
{
	const struct timeline_entry *token = ring->token;
	bool own_view = ring->node_id == e->about;
	bool peer_lost = (ring->lost & node_names_bit(t, e->peer_id)) != 0;

	/* A node that wakes up may meet the others again before it has missed the token. */
	if (timeline_has(e, USE_PAUSE) && token == nullptr)
		return own_view && (ring->joined & ring->lost) != 0 && e->at_ms <= ring->at_ms &&
		       ring->at_ms <= e->at_ms + e->span_ms;
	/* A pause is logged when it is over, and explains only a token that timed out during it. */
	if (timeline_has(e, USE_PAUSE))
		return e->at_ms + (own_view ? TIMELINE_SKEW_MS : 0) >= token->at_ms &&
		       timeline_earlier(e->at_ms, e->span_ms) <= token->at_ms;
	/* A link says nothing if a token came after it went down, or if it leads to the same side.
	 */
	if (e->peer_id != 0 &&
	    (token == nullptr || e->at_ms < cause_silence_ms(ring) || peer_lost != own_view))
		return false;
	return e->at_ms <= ring->at_ms + TIMELINE_SKEW_MS;
}

static uint64_t cause_previous_ring_ms(const struct timeline *t, const struct timeline_entry *ring)
{
	for (const struct timeline_entry *e = ring; e-- > t->entry;)
		if (e->fact == FACT_RING && e->node_id == ring->node_id &&
		    !ring_same(&e->ring, &ring->ring))
			return e->at_ms;
	return 0;
}

const struct timeline_entry *cause_of_silence(const struct timeline *t, uint32_t node_id,
					      const struct timeline_entry *ring)
{
	const struct timeline_entry *best = nullptr;
	uint64_t from_ms;

	/* Without a timeout, the node was back before the token was missed. */
	if (ring->token != nullptr)
		from_ms = cause_silence_ms(ring);
	else
		from_ms = max_u64(timeline_earlier(ring->at_ms, TIMELINE_REACTION_MS),
				  cause_previous_ring_ms(t, ring));
	for (const struct timeline_entry *e =
		     events_seek(t, timeline_earlier(from_ms, TIMELINE_SKEW_MS));
	     e < TIMELINE_END(t); e++) {
		if (e->about != node_id)
			continue;
		/* A Corosync that has just started has no links yet. */
		if ((e->fact == FACT_START && e->at_ms > from_ms) ||
		    (e->fact == FACT_RING && e->at_ms > ring->at_ms + TIMELINE_SKEW_MS))
			break;
		if (timeline_has(e, WHY_SILENT) && cause_fits_silence(t, e, ring))
			best = cause_better(best, e);
	}
	return best;
}

/* returns: the line that shows no more than that the ring has lost a node. */
static const struct timeline_entry *cause_find_symptom(const struct timeline *t,
						       const struct timeline_entry *ring)
{
	if (ring->token != nullptr)
		return ring->token;
	for (const struct timeline_entry *e = ring; e < TIMELINE_END(t) && ring->phrase != nullptr;
	     e++)
		if (e->fact == FACT_NO_LEAVE && e->node_id == ring->node_id)
			return e;
	return nullptr;
}

/* The node's journal ends without a shutdown, and before it has noticed any trouble. A fencing ends
 * a journal in the same way, and can lose the lines of the seconds before it. Only the clocks could
 * say that the boot came first, and they are least true at a boot. */
static void cause_blame_power(struct timeline_incident *i, bool fenced)
{
	i->cause.detail = i->cause.line;
	i->cause.line = i->boot;
	if (fenced && i->boot->fact == FACT_BOOT)
		i->cause.group = phrase_with_code("journal-ends");
	else
		i->cause.group = phrase_group(i->boot->phrase);
}

/* The node has booted since its last event, and other nodes left the ring together with it. */
static bool cause_left_with_others(const struct timeline *t, const struct timeline_incident *i)
{
	return i->boot != nullptr && i->last_line < i->loss &&
	       i->loss->lost != node_names_bit(t, i->node_id);
}

static void cause_of_loss(const struct timeline *t, struct timeline_incident *i)
{
	const struct timeline_entry *line = cause_of_silence(t, i->node_id, i->loss);
	uint64_t silence_ms = cause_silence_ms(i->loss);
	const struct timeline_entry *late = cause_best(t, i->node_id, USE_LATE, i->loss->at_ms,
						       min_u64(i->end_ms,
							       i->loss->at_ms + TIMELINE_PAUSE_MS));

	if (late != nullptr)
		line = cause_better(line, late);
	i->cause = cause_from(t, i->node_id,
			      line != nullptr ? line : cause_find_symptom(t, i->loss));
	if (silence_ms != 0)
		i->begin_ms = min_u64(i->begin_ms, silence_ms);
	else
		silence_ms = i->loss->at_ms;
	if (timeline_has(line, USE_PAUSE) && i->loss->side != SIDE_STAYS)
		i->begin_ms = min_u64(i->begin_ms, timeline_earlier(line->at_ms, line->span_ms));
	if (i->loss->side == SIDE_UNCLEAR) {
		i->cause = cause_from(t, i->node_id, i->loss);
		i->cause.group = phrase_with_code("split");
		i->cause.others = i->loss->lost;
	} else if (line == nullptr && i->boot != nullptr &&
		   i->last_line->at_ms <= silence_ms + TIMELINE_SKEW_MS / 2) {
		cause_blame_power(i, i->request != nullptr || i->result != nullptr);
	} else if (line == nullptr && cause_left_with_others(t, i)) {
		/* Another node had stopped the token, and this one lived on for a while. */
		i->begin_ms = i->last_line->at_ms;
	}
}

/* ---- a node left, or was fenced ---- */

/* A shutdown can take long, but it cannot have begun before the node joined. */
static void cause_of_leaving(const struct timeline *t, struct timeline_incident *i)
{
	const struct timeline_entry *end = i->loss != nullptr ? i->loss : i->exit;
	bool missed = i->order != nullptr && i->order->fact == FACT_DECISION;
	uint64_t from_ms = timeline_earlier(end->at_ms, TIMELINE_LONGEST_MS);
	const struct timeline_entry *line;

	if (i->well != nullptr)
		from_ms = max_u64(from_ms, timeline_earlier(i->well->at_ms, TIMELINE_SKEW_MS));
	line = cause_best(t, i->node_id, missed ? WHY_LEFT : WHY_LEFT | WHY_SHUT_DOWN, from_ms,
			  end->at_ms + TIMELINE_SKEW_MS);
	i->cause = cause_from(t, i->node_id, line != nullptr ? line : i->loss);
	if (line != nullptr)
		i->begin_ms = min_u64(i->begin_ms, line->at_ms);
}

/* Pacemaker survives the end of some of its daemons. So only the last such event counts.
 * returns: the line that says why Pacemaker ended on the node before this entry, or nullptr. */
static const struct timeline_entry *cause_of_stop(const struct timeline *t, uint32_t node_id,
						  const struct timeline_entry *end)
{
	for (const struct timeline_entry *e = end;
	     e-- > t->entry && e->at_ms + TIMELINE_REACTION_MS >= end->at_ms;)
		if (e->about == node_id && timeline_has(e, WHY_STOPPED))
			return cause_best(t, node_id, WHY_STOPPED,
					  timeline_earlier(e->at_ms, CAUSE_AT_ONCE_MS), e->at_ms);
	return nullptr;
}

static void cause_of_fencing(const struct timeline *t, struct timeline_incident *i)
{
	const struct timeline_entry *stop = nullptr;

	if (!timeline_has(i->order, WHY_FENCED))
		stop = cause_of_stop(t, i->node_id, i->first);
	i->cause = cause_from(t, i->node_id, stop != nullptr ? stop : i->order);
	if (stop != nullptr)
		i->begin_ms = stop->at_ms;
	/* Pacemaker has not seen the node because that had gone down, together with the others. */
	if (i->cause.group == phrase_with_code("never-seen") && i->boot != nullptr &&
	    i->loss == nullptr) {
		i->before = true;
		cause_blame_power(i, false);
	}
}

/* Did the fencing come first? Not if the token had timed out before it, and only the ring later. */
static bool cause_is_fencing(const struct timeline_incident *i)
{
	const struct timeline_entry *token = i->loss != nullptr ? i->loss->token : nullptr;

	if (i->first->fact == FACT_RING || i->first->fact == FACT_END || i->first == i->boot)
		return false;
	return token == nullptr || token > i->first;
}

/* A line that names a cause speaks for itself. That there is none, or that a journal has ended in
 * time, can also come from a wrong clock. */
static bool cause_needs_clocks(const struct timeline *t, const struct timeline_incident *i)
{
	const struct timeline_entry *loss = i->loss;

	if (loss == nullptr || (!i->cause.group->symptom && i->cause.line != i->boot))
		return false;
	return clocks_are_in_doubt(t, i->node_id, loss->at_ms) ||
	       clocks_are_in_doubt(t, loss->node_id, loss->at_ms);
}

void cause_explain(const struct timeline *t, struct timeline_incident *i)
{
	if (cause_is_fencing(i)) {
		cause_of_fencing(t, i);
	} else if (incident_left_cleanly(t, i)) {
		cause_of_leaving(t, i);
	} else if (i->loss != nullptr) {
		cause_of_loss(t, i);
	} else if (i->exit != nullptr) {
		i->cause = cause_from(t, i->node_id,
				      cause_best(t, i->node_id, WHY_SILENT,
						 timeline_earlier(i->begin_ms, TIMELINE_SKEW_MS),
						 i->begin_ms + TIMELINE_SKEW_MS));
	} else {
		i->cause = cause_from(t, i->node_id, i->boot);
		i->before = true;
	}
	if (cause_needs_clocks(t, i))
		i->cause = (struct timeline_cause){ .node_id = i->node_id,
						    .group = phrase_with_code("clock-changed"),
						    .others = i->cause.others };
}

/* ---- why a node does not come back ---- */

/* Does this entry show that the node has got past the obstacle, or tries again? */
static bool cause_outdates(const struct timeline *t, const struct timeline_entry *e,
			   const struct timeline_entry *obstacle)
{
	if (timeline_has(obstacle, WHY_IDLE))
		return e->node_id == obstacle->node_id && e->about == e->node_id &&
		       e->fact == FACT_PACEMAKER;
	if (e->node_id == obstacle->node_id && e->fact == FACT_START)
		return true;
	/* A node with an old config_version joins just before it quits. */
	return (events_joiners(t, e) & node_names_bit(t, obstacle->about)) != 0 &&
	       e->at_ms > obstacle->at_ms + TIMELINE_SKEW_MS;
}

/* One attempt logs several lines on one node.
 * returns: the best line of the node's last attempt, unless it is outdated. */
static const struct timeline_entry *cause_of_absence(const struct timeline *t, uint32_t node_id)
{
	const struct timeline_entry *best = nullptr;

	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		if (best != nullptr && cause_outdates(t, e, best))
			best = nullptr;
		if (e->about != node_id || !timeline_has(e, WHY_AWAY | WHY_IDLE))
			continue;
		if (best != nullptr &&
		    (e->node_id != best->node_id || e->at_ms > best->at_ms + TIMELINE_REACTION_MS))
			best = nullptr;
		best = cause_better(best, e);
	}
	return best;
}

struct timeline_cause cause_find_obstacle(const struct timeline *t, uint64_t first)
{
	const struct timeline_entry *line = nullptr;

	for (; first != 0 && line == nullptr; first &= first - 1)
		line = cause_of_absence(t, t->node[slot_first(first)].id);
	for (uint32_t i = 0; i < t->names.nodes.count && line == nullptr; i++)
		line = cause_of_absence(t, t->node[i].id);
	return line != nullptr ? cause_from(t, line->about, line) : (struct timeline_cause){};
}
