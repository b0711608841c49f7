/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Finds the services that each incident has interrupted, and where the time went.
 *
 * A service is a resource that runs on one node, or the promoted role of a clone. Fence devices and
 * other clones are none. One pass follows each service from node to node. Each start or promotion
 * ends an outage, which is charged to the incident that has caused it, if there is one.
 */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/timeline/timeline.h"

enum away_kind { AWAY_PLAIN = 0, AWAY_PROMOTABLE, AWAY_CLONE, AWAY_DEVICE };

/* A resource, and its current outage. Each entry may be nullptr. */
struct away_service {
	const char *name;
	enum away_kind kind;
	uint32_t host;	   /* where it ran last; 0: not known */
	uint64_t since_ms; /* when it was started there; 0: not known */
	struct away_outage {
		const struct timeline_entry *plan;	/* the scheduler's first word on it */
		const struct timeline_entry *last_plan; /* its last word before the start */
		const struct timeline_entry *stop;
		const struct timeline_entry *stopped;
		const struct timeline_entry *begin;
		bool provoked; /* the stop, or else the plan, is a reaction to an incident */
		bool tried;    /* a start has begun, and may have failed */
		const struct timeline_entry *done;
	} outage;
};

/* The outages that were charged to one incident so far. */
struct away_sum {
	size_t count;
	bool doubtful; /* a service may have been stopped before, as only a missing log shows */
	const char *steps;
	const struct timeline_entry *stop, *stopped, *plan;
};

struct away {
	struct timeline *t;
	struct away_service *service;
	size_t count;
	struct away_sum *sum; /* one for each incident */
	bool reacting; /* Pacemaker has not come to rest since the last sign of an incident */
};

enum { AWAY_NAMES_MAX = 4 }; /* further services are only counted */

static bool away_is_read(const struct timeline *t, uint32_t node_id)
{
	uint32_t i = node_names_index(t, node_id);

	return i < NODES_MAX && t->node[i].read;
}

/* Pacemaker planned a start without an incident as its reason, and no log has the stop. */
static bool away_start_is_unexplained(const struct away_outage *o)
{
	return o->plan != nullptr && o->stop == nullptr && !o->provoked;
}

/* Pacemaker reacts to a silent node, to a fencing, and to a loss of quorum. */
static bool away_provokes_reaction(const struct timeline_entry *e)
{
	if (e->silent != 0)
		return true;
	if (e->fact == FACT_FENCED)
		return e->yes;
	return e->fact == FACT_QUORUM && !e->yes;
}

/* ---- whose outage it is ---- */

/* returns: until when Pacemaker's actions are its reaction to the incident. */
static uint64_t away_reaction_ms(const struct timeline_incident *i)
{
	uint64_t last_ms = i->loss != nullptr ? i->loss->at_ms : i->first->at_ms;

	if (incident_is_fenced(i))
		last_ms = max_u64(last_ms, i->result->at_ms);
	return min_u64(i->end_ms, last_ms + TIMELINE_REACTION_MS);
}

/* returns: the end of the scheduler's first run since the incident began, or nullptr. */
static const struct timeline_entry *away_first_run(const struct timeline *t,
						   const struct timeline_incident *i)
{
	for (const struct timeline_entry *e = events_seek(t, i->begin_ms); e < TIMELINE_END(t); e++)
		if (e->fact == FACT_SCHEDULED)
			return e;
	return nullptr;
}

/* returns: the last incident of this node, or with 0 of any node, that began by then; or
 * nullptr. */
static struct timeline_incident *away_last_incident(const struct timeline *t, uint32_t node_id,
						    uint64_t at_ms)
{
	for (struct timeline_incident *i = t->incident; i < t->incident + t->incident_count; i++)
		if (i->begin_ms <= at_ms && (node_id == 0 || i->node_id == node_id))
			return i;
	return nullptr;
}

/* returns: the incident that has taken the service's own node away, or nullptr. */
static struct timeline_incident *away_of_host(const struct timeline *t,
					      const struct away_service *s)
{
	const struct away_outage *o = &s->outage;
	const struct timeline_entry *last = o->stopped != nullptr ? o->stopped : o->done;
	struct timeline_incident *i = away_last_incident(
		t, s->host, last != nullptr ? last->at_ms : UINT64_MAX);

	if (s->host == 0 || i == nullptr || s->since_ms > i->begin_ms)
		return nullptr;
	if (o->stop != nullptr)
		return o->stop->at_ms <= i->end_ms ? i : nullptr;
	if (o->done != nullptr)
		return o->plan != nullptr ? i : nullptr;
	/* Nothing has stopped or started it, so it is away only if its node still is. */
	if (i->end_ms != UINT64_MAX || i->cause.others != 0)
		return nullptr;
	return incident_is_fenced(i) || (i->loss != nullptr && !incident_left_cleanly(t, i))
		       ? i
		       : nullptr;
}

/* An incident also stops services on other nodes, which lose quorum or depend on one that moves.
 * And the logs that were read may not say where a service ran. returns: the incident to which
 * Pacemaker has reacted with this outage, or nullptr. */
static struct timeline_incident *away_of_reaction(const struct timeline *t,
						  const struct away_service *s)
{
	const struct away_outage *o = &s->outage;
	const struct timeline_entry *first = o->plan != nullptr ? o->plan : o->done;
	struct timeline_incident *i;

	first = o->stop != nullptr ? o->stop : first;
	i = first != nullptr ? away_last_incident(t, 0, first->at_ms) : nullptr;
	if (i == nullptr || (o->stop != nullptr && !o->provoked))
		return nullptr;
	if (first != o->plan)
		return first->at_ms <= away_reaction_ms(i) && first->about != i->node_id ? i
											 : nullptr;
	if (s->host != 0 || incident_left_cleanly(t, i) || o->done == nullptr)
		return nullptr;
	return first < away_first_run(t, i) ? i : nullptr;
}

/* ---- the sum for one incident ---- */

/* A fencing of a node that still works interrupts its services only when the node falls silent. */
static uint64_t away_fault_ms(const struct timeline_incident *i)
{
	if (timeline_has(i->cause.line, WHY_FENCED) && i->cause.line->fact != FACT_DECISION)
		return max_u64(i->begin_ms, cause_silence_ms(i->loss));
	return i->begin_ms;
}

/* in: a and b, or nullptr. */
static const struct timeline_entry *away_older(const struct timeline_entry *a,
					       const struct timeline_entry *b)
{
	return a == nullptr || (b != nullptr && b < a) ? b : a;
}

static const char *away_describe(const struct away_service *s)
{
	const struct away_outage *o = &s->outage;
	const char *verb = s->kind == AWAY_PROMOTABLE ? "promotes" : "starts";

	if (o->begin == nullptr || o->done->fact != FACT_DONE ||
	    o->done->at_ms < o->begin->at_ms + 100)
		return text_make("%s %s", verb, s->name);
	return text_make("%s %s (%s in its agent)", verb, s->name,
			 text_seconds(o->done->at_ms - o->begin->at_ms));
}

static const char *away_append(const char *list, const char *item)
{
	return list != nullptr ? text_make("%s, %s", list, item) : item;
}

static void away_charge(struct away *a, const struct away_service *s)
{
	const struct away_outage *o = &s->outage;
	struct timeline_incident *own = away_of_host(a->t, s);
	struct timeline_incident *i = own != nullptr ? own : away_of_reaction(a->t, s);
	struct away_sum *sum = i != nullptr ? &a->sum[i - a->t->incident] : nullptr;
	uint64_t from_ms;

	if (i == nullptr)
		return;
	from_ms = o->stop != nullptr ? o->stop->at_ms : away_fault_ms(i);
	if (own != nullptr && !incident_left_cleanly(a->t, i) && i->cause.others == 0)
		from_ms = min_u64(from_ms, away_fault_ms(i));
	i->away.from_ms = sum->count == 0 ? from_ms : min_u64(i->away.from_ms, from_ms);
	if (sum->count++ < AWAY_NAMES_MAX) {
		i->away.services = away_append(i->away.services, s->name);
		sum->steps = o->done != nullptr ? away_append(sum->steps, away_describe(s))
						: sum->steps;
	}
	if (away_start_is_unexplained(o) && !away_is_read(a->t, i->node_id))
		sum->doubtful = true;
	sum->stop = away_older(sum->stop, o->stop);
	sum->plan = away_older(sum->plan, o->last_plan);
	if (o->stopped != nullptr && (sum->stopped == nullptr || o->stopped > sum->stopped))
		sum->stopped = o->stopped;
	if (o->done != nullptr)
		i->away.to_ms = max_u64(i->away.to_ms, o->done->at_ms);
	i->away.state = o->done != nullptr && i->away.state != AWAY_NOT_BACK ? AWAY_BACK
									     : AWAY_NOT_BACK;
}

/* Add a part that ends at this time, if that lies within the outage. */
static void away_add_part(struct timeline_away *away, uint64_t end_ms, const char *text)
{
	size_t at = away->part_count;

	if (end_ms < away->from_ms || end_ms > away->to_ms)
		return;
	for (; at > 0 && away->part[at - 1].to_ms > end_ms; at--)
		away->part[at] = away->part[at - 1];
	away->part[at] = (struct timeline_part){ end_ms, text };
	away->part_count++;
}

/* returns: up to when the parts that end by this time account for the outage. */
static uint64_t away_covered_ms(const struct timeline_away *away, uint64_t by_ms)
{
	size_t count = away->part_count;

	while (count > 0 && away->part[count - 1].to_ms > by_ms)
		count--;
	return count > 0 ? away->part[count - 1].to_ms : away->from_ms;
}

/* Corosync's wait begins only when the node falls silent. The vote cannot precede its ring,
 * although another node can record it first. */
static void away_add_ring(const struct timeline *t, struct timeline_away *away,
			  const struct timeline_entry *ring, const char *node)
{
	const struct timeline_entry *vote = split_vote(t, ring);
	uint64_t silence_ms = cause_silence_ms(ring), token_ms = ring->token->span_ms;

	if (silence_ms >= away_covered_ms(away, ring->token->at_ms) + TIMELINE_SKEW_MS)
		away_add_part(away, silence_ms, text_make("until %s falls silent", node));
	away_add_part(away, ring->at_ms,
		      token_ms != 0 ? text_make("Corosync waits for %s (token %" PRIu64 ")", node,
						token_ms)
				    : text_make("Corosync waits for %s", node));
	if (vote != nullptr)
		away_add_part(away, max_u64(vote->at_ms, ring->at_ms), "the vote");
}

static void away_divide(const struct timeline *t, struct timeline_incident *i,
			const struct away_sum *sum)
{
	const char *node = i->cause.others != 0 ? "the other side" : node_names_one(t, i->node_id);
	struct timeline_away *away = &i->away;

	away_add_part(away, timeline_time(sum->stopped), "until the services have stopped");
	away_add_part(away, timeline_time(i->request), "until the fencing is requested");
	if (i->loss != nullptr && i->loss->token != nullptr)
		away_add_ring(t, away, i->loss, node);
	if (!incident_is_fenced(i))
		away_add_part(away, timeline_time(i->back), text_make("until %s is back", node));
	else if (i->failures == 0)
		away_add_part(away, i->result->at_ms, "fencing");
	else
		away_add_part(away, i->result->at_ms,
			      text_make("fencing, with %u failed attempt%s", i->failures,
					i->failures == 1 ? "" : "s"));
	if (sum->plan != nullptr && sum->plan->at_ms >= away_covered_ms(away, UINT64_MAX) + 100)
		away_add_part(away, sum->plan->at_ms, "until Pacemaker schedules the start");
	away->part[away->part_count++] = (struct timeline_part){
		away->to_ms, text_make("Pacemaker %s%s", sum->steps,
				       sum->count > AWAY_NAMES_MAX ? ", and the others" : "")
	};
}

static bool away_has_read_others(const struct timeline *t, const struct timeline_incident *i)
{
	for (uint32_t k = 0; k < t->names.nodes.count; k++)
		if (!t->node[k].read && t->node[k].id != i->node_id)
			return false;
	return true;
}

/* A node whose log is missing may have run the services meanwhile. */
static bool away_is_known(const struct timeline *t, const struct timeline_incident *i)
{
	if (!away_has_read_others(t, i))
		return false;
	if (i->away.services != nullptr)
		return true;
	/* A DC that shuts down is the only one to log the stops. */
	if (incident_left_cleanly(t, i) && !away_is_read(t, i->node_id))
		return false;
	return i->cause.others == 0 && away_first_run(t, i) != nullptr;
}

/* Did the fault come at an unknown time before the incident's first sign? */
static bool away_began_earlier(const struct timeline *t, const struct timeline_incident *i)
{
	if (i->before || i->cause.group == phrase_with_code("never-seen"))
		return true;
	return cause_silence_ms(i->loss) == 0 && !incident_left_cleanly(t, i) &&
	       (i->cause.group->symptom || i->cause.line == i->boot);
}

static void away_conclude(const struct timeline *t, struct timeline_incident *i,
			  const struct away_sum *sum)
{
	if (sum->doubtful || !away_is_known(t, i)) {
		i->away = (struct timeline_away){ .state = AWAY_UNKNOWN };
		return;
	}
	if (sum->count == 0) {
		i->away.state = AWAY_NONE;
		return;
	}
	if (sum->count > AWAY_NAMES_MAX)
		i->away.services = text_make("%s and %zu more", i->away.services,
					     sum->count - AWAY_NAMES_MAX);
	i->away.at_least = sum->stop == nullptr && away_began_earlier(t, i);
	i->away.to_ms = max_u64(i->away.to_ms, i->away.from_ms);
	if (i->away.state == AWAY_BACK)
		away_divide(t, i, sum);
}

/* ---- following the services ---- */

/* The scheduler names the instances of a clone NAME:NUMBER. */
static struct away_service *away_find(struct away *a, const struct timeline_entry *e)
{
	size_t length = strcspn(e->resource, ":");
	struct away_service *s;

	for (s = a->service; s < a->service + a->count; s++)
		if (strncmp(s->name, e->resource, length) == 0 && s->name[length] == 0)
			return s;
	a->service = reallocarray(a->service, a->count + 1, sizeof(*s));
	if (a->service == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	s = &a->service[a->count++];
	*s = (struct away_service){ .name = text_make("%.*s", (int)length, e->resource) };
	if (a->t->fence_devices != nullptr &&
	    strstr(a->t->fence_devices, text_make(" %s ", s->name)) != nullptr)
		s->kind = AWAY_DEVICE;
	return s;
}

static void away_learn_kind(struct away_service *s, const struct timeline_entry *e)
{
	if (e->fact == FACT_DEVICE)
		s->kind = AWAY_DEVICE;
	else if (timeline_has(e, USE_PROMOTED))
		s->kind = AWAY_PROMOTABLE;
	else if (s->kind == AWAY_PLAIN && strchr(e->resource, ':') != nullptr)
		s->kind = AWAY_CLONE;
}

static void away_on_done(struct away *a, struct away_service *s, const struct timeline_entry *e,
			 uint32_t host)
{
	s->outage.done = e;
	away_charge(a, s);
	s->host = host;
	s->since_ms = e->at_ms;
	s->outage = (struct away_outage){ .plan = nullptr };
}

static void away_on_plan(struct away_service *s, const struct timeline_entry *e)
{
	struct away_outage *o = &s->outage;

	/* After a start that has failed, the scheduler names that node. */
	if (timeline_has(e, USE_HOST) && !o->tried && s->host != e->about) {
		s->host = e->about;
		s->since_ms = 0;
	}
	o->plan = o->plan != nullptr ? o->plan : e;
	o->last_plan = o->tried ? o->last_plan : e;
}

static void away_follow(struct away *a, struct away_service *s, const struct timeline_entry *e)
{
	struct away_outage *o = &s->outage;
	bool in_role = timeline_has(e, USE_PROMOTED) == (s->kind == AWAY_PROMOTABLE);

	if (s->kind == AWAY_CLONE || s->kind == AWAY_DEVICE)
		return;
	if (e->fact == FACT_PLAN && in_role) {
		o->provoked = o->plan != nullptr ? o->provoked : a->reacting;
		away_on_plan(s, e);
	} else if (e->fact == FACT_BEGIN && in_role) {
		o->begin = e;
		o->tried = true;
	} else if (e->fact == FACT_DONE && in_role) {
		away_on_done(a, s, e, e->about);
	} else if (e->fact == FACT_STOP && o->begin != nullptr && e->about == o->begin->about) {
		o->begin = nullptr;
	} else if (e->fact == FACT_STOP && e->about == s->host && !o->tried) {
		o->provoked = o->stop != nullptr ? o->provoked : a->reacting;
		o->stop = away_older(o->stop, e);
	} else if (e->fact == FACT_STOPPED && e->about == s->host && !o->tried) {
		o->stopped = away_older(o->stopped, e);
	}
}

/* Only the node that starts a service logs the result. Without its log, the DC's next rest must do.
 */
static void away_on_idle(struct away *a, const struct timeline_entry *e)
{
	a->reacting = false;
	for (struct away_service *s = a->service; s < a->service + a->count; s++) {
		const struct timeline_entry *begin = s->outage.begin;

		if (begin != nullptr && begin->node_id == e->node_id &&
		    !away_is_read(a->t, begin->about))
			away_on_done(a, s, e, begin->about);
	}
}

/* A service that was last seen stopping, or on a node that has left since, may have moved to a node
 * whose log is missing. So at that node's incident, nothing is known about it. */
static void away_on_incident(struct away *a, const struct timeline_incident *i)
{
	a->reacting = true;
	if (away_is_read(a->t, i->node_id))
		return;
	for (struct away_service *s = a->service; s < a->service + a->count; s++) {
		const struct timeline_incident *last = away_last_incident(a->t, s->host,
									  i->begin_ms);
		bool runs = s->host != 0 && s->outage.stopped == nullptr &&
			    (last == nullptr || last->begin_ms < s->since_ms);

		if (s->host == i->node_id || runs)
			continue;
		away_charge(a, s);
		*s = (struct away_service){ .name = s->name, .kind = s->kind };
	}
}

static void away_follow_all(struct away *a)
{
	const struct timeline *t = a->t;
	size_t ahead = t->incident_count;

	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++) {
		while (ahead > 0 && t->incident[ahead - 1].begin_ms <= e->at_ms)
			away_on_incident(a, &t->incident[--ahead]);
		if (e->resource != nullptr)
			away_follow(a, away_find(a, e), e);
		else if (e->fact == FACT_IDLE)
			away_on_idle(a, e);
		else if (away_provokes_reaction(e))
			a->reacting = true;
	}
	for (const struct away_service *s = a->service; s < a->service + a->count; s++)
		away_charge(a, s);
}

void downtime_find(struct timeline *t)
{
	struct away a = { .t = t, .sum = calloc(t->incident_count, sizeof(*a.sum)) };
	struct timeline_incident *end = t->incident + t->incident_count;

	if (a.sum == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	for (const struct timeline_entry *e = t->entry; e < TIMELINE_END(t); e++)
		if (e->resource != nullptr)
			away_learn_kind(away_find(&a, e), e);
	away_follow_all(&a);
	for (struct timeline_incident *i = t->incident; i < end; i++)
		away_conclude(t, i, &a.sum[i - t->incident]);
	/* Nodes that were lost together have interrupted the services together. */
	for (struct timeline_incident *i = t->incident; i < end; i++)
		for (const struct timeline_incident *k = t->incident;
		     k < end && i->away.services == nullptr; k++)
			if (k->away.services != nullptr && incident_same_event(i, k))
				i->away = k->away;
	free(a.service);
	free(a.sum);
}
