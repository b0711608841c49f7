/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * An outage has two lengths. The most time runs from the earliest moment at which the service can
 * have stopped until its next run is seen. The least time counts only while it is certainly down:
 * it may serve during its stop and its start, and a node that is cut off may serve until it is
 * fenced.
 */
#include "fence-bridge/outage/service.h"

#include "fence-bridge/outage/store.h"

enum {
	/* After a hole of this length, the CIB and the ring still show why an outage has begun. */
	SERVICE_HOLE_MS = 20000,
	/* A hang that was seen this long before the loss of its node may have lasted until then. */
	SERVICE_HANG_MS = 60000,
	/* The changes of the CIB that have waited for a ring arrive within this time of its vote.
	 */
	SERVICE_BACKLOG_MS = 5000,
};

static bool service_is_down(const struct service *s)
{
	return s->line.type == OUTAGE_DOWN;
}

static bool service_is_fenced(const struct outage_span *o)
{
	return o->step_ms[OUTAGE_STEP_FENCED] != 0;
}

/* Move the line to this time, and add the time in between to its outage.  returns: that time. */
static uint64_t service_pass_time(struct service *s, const struct outage_time *now)
{
	struct outage_span *o = &s->line.outage;
	const struct outage_time *then = &s->line.at;
	bool by_day = then->boot != now->boot || then->now_ms > now->now_ms;
	bool known = !by_day || (then->unix_ms != 0 && then->unix_ms < now->unix_ms);
	uint64_t ms = by_day ? now->unix_ms - then->unix_ms : now->now_ms - then->now_ms;

	ms = known ? ms : 0;
	o->by_day |= by_day;
	o->unbounded |= !known;
	o->most_ms += ms;
	o->least_ms += s->counts ? ms : 0;
	s->line.at = *now;
	return ms;
}

/* Note a step that was ago_ms before the time of the line. */
static void service_note(struct outage_span *o, enum outage_step step, uint64_t ago_ms)
{
	if (o->step_ms[step] == 0 && ago_ms < o->most_ms)
		o->step_ms[step] = o->most_ms - ago_ms;
}

/* ---- the beginning ---- */

/* Begin an outage at the last time at which the service was known to run. */
static struct outage_span *service_open(struct service *s, enum outage_kind kind,
					const struct service_moment *m)
{
	struct outage_span *o = &s->line.outage;

	if (s->watched && !s->unsure)
		s->line.at = m->at;
	s->line.type = OUTAGE_DOWN;
	s->counts = false;
	*o = (struct outage_span){ .kind = kind, .most_ms = m->late_ms, .hole = !s->watched };
	(void)service_pass_time(s, &m->at);
	return o;
}

/* If another node dies while a ring is being formed, Corosync waits once more.
 * returns: how long it can have waited for a node.  in: loss, of that node, or nullptr. */
static uint64_t service_wait_ms(const struct evict_answer *a, const struct evict_loss *loss)
{
	uint64_t lost = 0;

	if (loss == nullptr || loss->ring_seq == 0)
		return a->detection_ms;
	for (uint32_t i = 0; i < a->node_count; i++)
		lost += a->node[i].loss.ring_seq == loss->ring_seq ? 1 : 0;
	return lost * a->detection_ms;
}

/* The CIB takes no change while Corosync waits for a node.
 * returns: for how long a change that is seen now can have been held up by that. */
static uint64_t service_held_up_ms(const struct service_moment *m)
{
	const struct evict_answer *a = &m->look->b->answer;
	uint64_t held_ms = 0;

	for (uint32_t i = 0; i < a->node_count; i++) {
		const struct evict_loss *loss = &a->node[i].loss;

		if (loss->left_ms == 0 ||
		    max_u64(loss->left_ms, loss->voted_ms) + SERVICE_BACKLOG_MS < m->at.now_ms)
			continue;
		held_ms = max_u64(held_ms, m->at.now_ms - loss->left_ms + service_wait_ms(a, loss));
	}
	return held_ms;
}

/* The node may have died as long before its loss as Corosync waits. If it has hung before, so may
 * its services. Only a cluster node has a ring, and only a qarbd that tells the wait bounds it. */
static void service_begin_loss(struct outage_span *o, const struct sight *now,
			       const struct service_moment *m)
{
	const struct bridge *b = m->look->b;
	uint32_t i = bridge_index_of(b, now->node != nullptr ? now->node->node_id : 0);
	uint64_t left_ms = now->absent != nullptr ? now->absent->left_ms : 0;
	uint64_t ago_ms = left_ms != 0 ? m->at.now_ms - left_ms : o->most_ms;
	uint64_t silent_ms = ago_ms + service_wait_ms(&b->answer, now->absent);

	o->kind = OUTAGE_NODE_LOST;
	o->unbounded |= b->answer.detection_ms == 0 || i == b->answer.node_count;
	o->most_ms = silent_ms;
	if (i < b->answer.node_count && m->missed[i].misses != 0 &&
	    m->missed[i].missed_ms + SERVICE_HANG_MS + silent_ms > m->at.now_ms) {
		o->most_ms = max_u64(silent_ms,
				     m->at.now_ms - m->missed[i].first_ms + CONTACT_FRESH_MS);
		service_note(o, OUTAGE_STEP_SILENT, silent_ms);
	}
	service_note(o, OUTAGE_STEP_NOTICED, ago_ms);
}

static enum outage_kind service_kind_of_stop(const struct service *s, const struct sight *now,
					     const struct service_moment *m)
{
	if (!m->look->quorate && !m->look->b->cib.quorum_ignored)
		return OUTAGE_NO_QUORUM;
	if (now->disabled)
		return OUTAGE_DISABLED;
	if (s->leaving)
		return OUTAGE_SHUTDOWN;
	if (now->node != nullptr && now->node->serving.unable == UNABLE_STANDBY)
		return OUTAGE_STANDBY;
	return m->look->fails_back || m->ordered ? OUTAGE_REQUESTED : OUTAGE_MOVED;
}

/* A shutdown can be over between two looks. */
static bool service_lost_its_host(const struct service *s, const struct sight *now)
{
	if (now->host_current || (s->leaving && now->node != nullptr && now->node->controller_left))
		return false;
	return s->watched || (now->absent != nullptr && now->absent->left_ms != 0);
}

static void service_begin(struct service *s, const struct sight *now,
			  const struct service_moment *m)
{
	struct outage_span *o = service_open(s, OUTAGE_UNSEEN, m);
	bool recent = s->watched || (!o->by_day && o->most_ms <= SERVICE_HOLE_MS);

	if (recent && service_lost_its_host(s, now)) {
		service_begin_loss(o, now, m);
		/* A node that has left during maintenance is fenced only after it. */
		o->hole |= s->managed_ms != 0 && s->managed_ms + o->most_ms > m->at.now_ms;
	} else if (recent && now->failure != 0) {
		uint64_t seen_ms = o->most_ms;

		o->kind = OUTAGE_FAILED;
		o->mark = now->failure;
		o->most_ms += now->stop_ms + now->unnoticed_ms + service_held_up_ms(m);
		if (s->since_ms != 0)
			o->most_ms = min_u64(o->most_ms, m->at.now_ms - s->since_ms + m->late_ms);
		service_note(o, OUTAGE_STEP_NOTICED, seen_ms + now->stop_ms);
	} else if (s->watched) {
		o->kind = service_kind_of_stop(s, now, m);
		o->most_ms += now->stop_ms;
	} else {
		/* The fault can be older than the hole. */
		o->most_ms += max_u64(now->unnoticed_ms, m->look->b->answer.detection_ms);
	}
}

/* ---- the middle ---- */

/* returns: whether the outage has changed so that a later bridge, or a reader, must know. */
static bool service_advance(struct service *s, const struct sight *now,
			    const struct service_moment *m)
{
	struct outage_span *o = &s->line.outage;
	const struct outage_span before = *o;
	const struct evict_loss *loss = now->absent;
	bool host_ended = now->node != nullptr && now->node->controller_left;

	o->troubled |= now->troubled;
	o->stopping |= now->stopping;
	o->quorate = m->look->quorate;
	o->has_others = m->look->has_others;
	if (now->stopping && !now->pending && !now->troubled)
		service_note(o, OUTAGE_STEP_STOPPED, 0);
	if (loss != nullptr && loss->left_ms != 0 && o->ring_seq == 0 && !o->by_day)
		o->ring_seq = loss->ring_seq;
	if (loss != nullptr && loss->voted_ms != 0 && o->kind == OUTAGE_NODE_LOST && !o->by_day)
		service_note(o, OUTAGE_STEP_VOTED, m->at.now_ms - loss->voted_ms);
	if (host_ended && (o->kind == OUTAGE_NODE_LOST || o->troubled))
		service_note(o, OUTAGE_STEP_FENCED, 0);
	/* Without quorum, only this node's own stop for that reason shows that it is down. */
	s->counts = now->state == SIGHT_DOWN && !now->pending &&
		    (o->quorate || o->kind == OUTAGE_NO_QUORUM) &&
		    (host_ended || service_is_fenced(o) || o->step_ms[OUTAGE_STEP_STOPPED] != 0 ||
		     (now->host_current && !o->troubled));
	return service_is_fenced(o) != service_is_fenced(&before) || o->kind != before.kind ||
	       o->quorate != before.quorate || o->has_others != before.has_others;
}

/* ---- the end ---- */

/* Write a line of this type for a run, which is then the state.  in: run, or nullptr for the same.
 */
static void service_write_run(struct service *s, enum outage_type type, const struct sight_run *run)
{
	struct outage_line *line = &s->line;

	line->type = type;
	line->after = line->run;
	memcpy(line->from, line->host, sizeof(line->from));
	if (run != nullptr) {
		line->run = run->id;
		line->call = run->call;
		(void)g_strlcpy(line->host, run->host, sizeof(line->host));
	}
	outage_count(s->total, line);
	store_add(line);
	store_log(line);
	line->type = OUTAGE_RUN;
	line->after = line->run;
	s->counts = false;
}

/* The CIB does not show which stops a request has caused. It has not caused a restart on the same
 * node, and after a failure it need not have caused a move. */
static bool service_fits_request(const struct service *s, const struct sight *now,
				 const struct service_moment *m)
{
	if (cibvalue_is(now->run.host, s->line.host))
		return false;
	return m->failed_ms == 0 ||
	       m->failed_ms + SERVICE_REACTION_MS + s->line.outage.most_ms < m->at.now_ms;
}

static void service_end(struct service *s, const struct sight *now, const struct service_moment *m)
{
	struct outage_span *o = &s->line.outage;
	uint64_t start_ms = now->run.start_ms + m->late_ms;

	/* After a start of Pacemaker on this node, the probe and the start can come in one look. */
	o->saw_end = now->run.started &&
		     ((s->watched && (s->down_nodes & look_bit(now->run.host)) != 0) ||
		      (s->unsure && strcmp(now->run.host, s->line.node) == 0));
	/* The fencing and a quick start can come in one look, too. */
	if (o->kind == OUTAGE_NODE_LOST && now->node != nullptr && now->node->controller_left)
		service_note(o, OUTAGE_STEP_FENCED, now->run.start_ms);
	/* The host is back unfenced. It was only out of sight, and its own record counts. */
	if (o->kind == OUTAGE_NODE_LOST && !service_is_fenced(o) && now->host_current) {
		o->kind = OUTAGE_UNSEEN;
		o->hole = true;
	}
	if (o->kind == OUTAGE_REQUESTED && !service_fits_request(s, now, m))
		o->kind = OUTAGE_MOVED;
	/* A probe has found it, so nothing shows that it has ever stopped. */
	if (o->kind == OUTAGE_UNSEEN && !now->run.started)
		o->kind = OUTAGE_UNWATCHED;
	if (s->counts)
		o->least_ms -= min_u64(o->least_ms, start_ms);
	if (!o->saw_end && (o->kind == OUTAGE_NO_QUORUM || o->kind >= OUTAGE_UNSEEN))
		o->least_ms = 0;
	if (o->saw_end)
		service_note(o, OUTAGE_STEP_STARTING, now->run.start_ms);
	if (now->run.id != s->line.run)
		o->mark = 0;
	service_write_run(s, OUTAGE_BACK, &now->run);
	s->since_ms = o->saw_end ? m->at.now_ms - min_u64(start_ms, m->at.now_ms) : 0;
}

/* Has the run only got another name, by a probe, a live migration or a reload? */
static bool service_goes_on(const struct service *s, const struct sight_run *run)
{
	if (s->line.run == 0 || s->line.run == run->id || run->several || s->run.several)
		return true;
	if (!s->watched || !run->started)
		return s->watched;
	return run->fixed_parameters != 0 && run->fixed_parameters == s->run.fixed_parameters &&
	       run->parameters != s->run.parameters && cibvalue_is(run->host, s->line.host);
}

static void service_on_up(struct service *s, const struct sight *now,
			  const struct service_moment *m)
{
	bool same = now->run.id == s->line.run;

	if (!service_is_down(s) && !service_goes_on(s, &now->run)) {
		service_begin(s, now, m);
		(void)service_advance(s, now, m);
		s->down_nodes = UINT64_MAX;
	}
	s->line.at = m->at;
	/* A run that was only out of sight has had no outage. A monitor can also succeed again. */
	if (service_is_down(s) && (!same || s->line.outage.kind == OUTAGE_FAILED))
		service_end(s, now, m);
	else if (service_is_down(s) || !same || !cibvalue_is(now->run.host, s->line.host))
		service_write_run(s, OUTAGE_RUN, &now->run);
	s->run = now->run;
	s->run.host = nullptr;
	s->leaving = s->leaving && same;
}

/* Pacemaker does not know whether a service runs that it does not manage.
 * returns: whether that is so now. */
static bool service_follow_management(struct service *s, const struct sight *now,
				      const struct service_moment *m)
{
	if (now->unmanaged && service_is_down(s)) {
		s->line.outage.hole = true;
		s->counts = false;
	} else if (now->unmanaged && s->line.run != 0) {
		service_open(s, OUTAGE_UNMANAGED, m)->mark = m->look->version;
		store_add(&s->line);
	} else if (service_is_down(s) && s->line.outage.kind == OUTAGE_UNMANAGED) {
		service_write_run(s, OUTAGE_BACK, nullptr);
		s->watched = s->unsure = true;
		s->managed_ms = m->at.now_ms;
	}
	return now->unmanaged;
}

/* While this node was away, other nodes may have run the service, also behind a cut. */
static void service_doubt_kind(struct outage_span *o)
{
	bool cut = o->kind == OUTAGE_NO_QUORUM ||
		   (o->kind == OUTAGE_NODE_LOST && !service_is_fenced(o));

	if (outage_is_certain(o) && (o->has_others || cut))
		*o = (struct outage_span){ .kind = OUTAGE_UNSEEN,
					   .most_ms = o->most_ms,
					   .hole = true,
					   .by_day = o->by_day,
					   .unbounded = o->unbounded };
}

bool service_is_failing(const struct service *s)
{
	return service_is_down(s) && outage_class_of(&s->line.outage) == OUTAGE_FAILURE;
}

void service_follow(struct service *s, const xmlNode *rsc, const struct service_moment *m)
{
	struct sight now = look_at(m->look, rsc, s->line.host, s->line.call);
	struct outage_span *o = &s->line.outage;
	bool begins;

	if (service_is_down(s) && service_pass_time(s, &m->at) > SERVICE_HOLE_MS && !s->watched)
		service_doubt_kind(o);
	if (service_follow_management(s, &now, m))
		return;
	/* A join erases the pending operations, so a run that is being stopped appears again. */
	if (now.state == SIGHT_UP && now.run.id == s->line.run && service_is_down(s) && o->stopping)
		now.state = SIGHT_UNCLEAR;
	if (now.state == SIGHT_DOWN && !now.probed && !s->watched)
		now.state = SIGHT_UNCLEAR;
	if (now.host_current && now.node != nullptr)
		s->leaving = now.node->shutting_down;
	begins = now.state == SIGHT_DOWN && !service_is_down(s) && s->line.run != 0;
	if (begins)
		service_begin(s, &now, m);
	if (now.state == SIGHT_UP)
		service_on_up(s, &now, m);
	else if (service_is_down(s) && (service_advance(s, &now, m) || begins))
		store_add(&s->line);
	else if (s->watched && !s->unsure)
		s->line.at = m->at;
	s->unsure = now.state != SIGHT_UP;
	s->watched |= now.state != SIGHT_UNCLEAR;
	s->down_nodes = now.down_nodes;
}

void service_stop_watching(struct service *s, const struct outage_time *at)
{
	if (s->watched && service_is_down(s)) {
		(void)service_pass_time(s, at);
		s->line.outage.hole = true;
		store_add(&s->line);
	} else if (s->watched && !s->unsure) {
		s->line.at = *at;
	}
	s->watched = s->counts = s->leaving = false;
	s->since_ms = 0;
}
