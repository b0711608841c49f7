/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * In a split, each side logs that it has lost the other. The lost side is the one that was fenced,
 * else the one without the vote, else the smaller one, else the one whose own log has a fault.
 * Without the vote, only the larger side can have quorum. If the lines do not say, it is unclear.
 */
#include "qarbctl/timeline/timeline.h"

/* What became of the writer of a ring, until its next ring. */
struct split_fate {
	const struct timeline_entry *vote;
	bool inquorate;
	bool rebooted;
};

/* What followed a ring that has lost nodes, until these were back. */
struct split_course {
	const struct timeline_entry *ring;
	const struct timeline_entry *rejoin;
	const struct timeline_entry *end;
};

static struct split_fate split_follow(const struct timeline *t, const struct timeline_entry *ring)
{
	struct split_fate fate = { .vote = nullptr };

	for (const struct timeline_entry *e =
		     events_seek(t, timeline_earlier(ring->at_ms, TIMELINE_SKEW_MS));
	     e < TIMELINE_END(t) && fate.vote == nullptr && !fate.rebooted; e++) {
		if (e->fact == FACT_VOTE && e->yes && ring_same(&e->ring, &ring->ring))
			fate.vote = e;
		if (e < ring || e->node_id != ring->node_id)
			continue;
		if (e->fact == FACT_END ||
		    (e->fact == FACT_RING && !ring_same(&e->ring, &ring->ring)))
			break;
		if (e->fact == FACT_QUORUM)
			fate.inquorate = !e->yes;
		fate.rebooted = e->fact == FACT_BOOT || e->fact == FACT_START;
	}
	return fate;
}

const struct timeline_entry *split_vote(const struct timeline *t, const struct timeline_entry *ring)
{
	return split_follow(t, ring).vote;
}

/* The course goes on for a moment after the join, because a node that was paused logs its loss only
 * then, and because Pacemaker also fences a node that was back at once. */
static struct split_course split_find_course(const struct timeline *t,
					     const struct timeline_entry *ring)
{
	uint64_t writer = node_names_bit(t, ring->node_id);

	for (const struct timeline_entry *e = ring; e < TIMELINE_END(t); e++) {
		uint64_t joiners = e->fact == FACT_RING ? events_joiners(t, e) : 0;

		if ((joiners & writer) != 0 && (joiners & ring->lost) != 0 &&
		    e->ring.seq >= ring->ring.seq)
			return (struct split_course){
				ring, e, events_seek(t, e->at_ms + TIMELINE_REACTION_MS)
			};
	}
	return (struct split_course){ ring, TIMELINE_END(t), TIMELINE_END(t) };
}

/* Is this the same split, as one of the lost nodes has seen it? */
static bool split_mirrors(const struct timeline *t, const struct split_course *c,
			  const struct timeline_entry *e)
{
	if (e->fact != FACT_RING || (c->ring->silent & node_names_bit(t, e->node_id)) == 0 ||
	    (e->silent & node_names_bit(t, c->ring->node_id)) == 0)
		return false;
	if (e < c->rejoin || ring_same(&e->ring, &c->rejoin->ring))
		return true;
	return e->ring.seq < c->rejoin->ring.seq && e->at_ms <= c->rejoin->at_ms + TIMELINE_SKEW_MS;
}

/* returns: the first of these nodes that was fenced before the join, as a set; or 0. */
static uint64_t split_first_fenced(const struct timeline *t, const struct split_course *c,
				   uint64_t nodes)
{
	for (const struct timeline_entry *e = c->ring; e < c->rejoin; e++)
		if (e->fact == FACT_FENCED && e->yes && (nodes & node_names_bit(t, e->about)) != 0)
			return node_names_bit(t, e->about);
	return 0;
}

/* returns: the first of these nodes that the scheduler missed after the join, as a set; or 0. */
static uint64_t split_first_missed(const struct timeline *t, const struct split_course *c,
				   uint64_t nodes)
{
	for (const struct timeline_entry *e = c->rejoin; e < c->end; e++)
		if (e->fact == FACT_DECISION && !timeline_has(e, WHY_FENCED))
			return nodes & node_names_bit(t, e->about);
	return 0;
}

/* Has the writer logged a fault of its own? Both sides see a link go down, so that is none. */
static bool split_is_at_fault(const struct timeline *t, const struct timeline_entry *ring)
{
	const struct timeline_entry *line = cause_of_silence(t, ring->node_id, ring);

	return line != nullptr && line->node_id == ring->node_id && line->peer_id == 0;
}

/* returns: 1 if only a holds, -1 if only b holds, else 0. */
static int split_prefer(bool a, bool b)
{
	return (int)a - (int)b;
}

/* returns: 1 if the side of the course's ring stays, -1 if that of its mirror, else 0. */
static int split_compare(const struct timeline *t, const struct split_course *c,
			 const struct timeline_entry *mirror)
{
	const struct timeline_entry *ring = c->ring;
	const struct split_fate a = split_follow(t, ring), b = split_follow(t, mirror);
	uint64_t fenced = split_first_fenced(t, c, ring->lost ^ mirror->lost);
	uint64_t missed = split_first_missed(t, c, ring->lost ^ mirror->lost);
	int a_lost = __builtin_popcountll(ring->lost), b_lost = __builtin_popcountll(mirror->lost);
	/* The vote for a ring that has both sides again is for neither of them. */
	bool a_won = a.vote != nullptr && (ring->joined & ring->lost) == 0;
	bool b_won = b.vote != nullptr && (mirror->joined & mirror->lost) == 0;
	const int steps[] = {
		split_prefer((fenced & ring->lost) != 0, (fenced & mirror->lost) != 0),
		a_won && b_won ? split_prefer(a.vote < b.vote, b.vote < a.vote)
			       : split_prefer(a_won, b_won),
		split_prefer(b_lost > a_lost, a_lost > b_lost),
		split_prefer(split_is_at_fault(t, mirror), split_is_at_fault(t, ring)),
		split_prefer((missed & ring->lost) != 0, (missed & mirror->lost) != 0),
	};

	for (size_t i = 0; i < ARRAY_SIZE(steps); i++)
		if (steps[i] != 0)
			return steps[i];
	return 0;
}

/* Would the logs of these nodes show it if they had lived on? */
static bool split_is_read(const struct timeline *t, uint64_t nodes, uint64_t at_ms)
{
	for (; nodes != 0; nodes &= nodes - 1) {
		uint64_t logs_ms = t->node[slot_first(nodes)].logs_ms;

		if (logs_ms == 0 || logs_ms > at_ms)
			return false;
	}
	return true;
}

/* returns: the side of a ring whose lost nodes have not logged a split. */
static enum timeline_side split_judge_alone(const struct timeline *t, const struct split_course *c)
{
	const struct timeline_entry *ring = c->ring;
	const struct split_fate fate = split_follow(t, ring);
	bool back_at_once = (ring->joined & ring->lost) != 0;
	bool beaten = fate.vote == nullptr && (fate.inquorate || fate.rebooted);

	if (split_first_fenced(t, c, ring->lost) != 0 ||
	    split_is_read(t, ring->silent, ring->at_ms))
		return SIDE_STAYS;
	if ((back_at_once || beaten) && split_is_at_fault(t, ring))
		return SIDE_LOST;
	return beaten ? SIDE_UNCLEAR : SIDE_STAYS;
}

/* With three sides, one defeat is enough. */
static void split_mark(struct timeline_entry *ring, int outcome)
{
	ring->mirrored = true;
	if (outcome < 0)
		ring->side = SIDE_LOST;
	else if (outcome == 0 && ring->side != SIDE_LOST)
		ring->side = SIDE_UNCLEAR;
}

void split_decide(struct timeline *t)
{
	for (struct timeline_entry *ring = t->entry; ring < TIMELINE_END(t); ring++) {
		struct split_course course;

		if (ring->fact != FACT_RING || ring->silent == 0 || ring->node_id == 0)
			continue;
		course = split_find_course(t, ring);
		for (struct timeline_entry *e = ring + 1; e < course.end; e++) {
			int outcome;

			if (!split_mirrors(t, &course, e))
				continue;
			outcome = split_compare(t, &course, e);
			split_mark(ring, outcome);
			split_mark(e, -outcome);
		}
		if (!ring->mirrored)
			ring->side = split_judge_alone(t, &course);
	}
}
