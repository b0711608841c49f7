/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/qnetd_model.h"

static void send_vote(struct qnetd_model *m, uint32_t i, enum qnet_vote vote)
{
	struct qnetd_session *s = &m->session[i];
	struct qnet_reply r = { .type = QNET_VOTE, .ring = s->ring, .vote = vote };

	r.number = ++s->number;
	m->send(m->user, i, &r);
}

static int score(const struct qnetd_session *s)
{
	return (s->heuristics == QNET_PASS) - (s->heuristics == QNET_FAIL);
}

/* Which of two nodes in different rings wins? */
static uint32_t better_node(const struct qnetd_model *m, bool keeps_active)
{
	if (score(&m->session[0]) != score(&m->session[1]))
		return score(&m->session[1]) > score(&m->session[0]);
	if (keeps_active && m->active[0] != m->active[1])
		return m->active[1];
	return m->session[1].wins_ties;
}

/* ---- ffsplit ---- */

static bool vote_is_due(const struct qnetd_session *s, enum qnet_vote vote)
{
	return s->logged_in && s->due == vote;
}

static bool send_due_votes(struct qnetd_model *m, enum qnet_vote vote)
{
	bool sent = false;

	m->sending = vote;
	for (uint32_t i = 0; i < 2; i++) {
		if (vote_is_due(&m->session[i], vote)) {
			send_vote(m, i, vote);
			sent = true;
		}
	}
	return sent;
}

static bool lists_agree(const struct qnetd_session s[2])
{
	for (uint32_t i = 0; i < 2; i++)
		if (s[i].logged_in && !s[i].has_members)
			return false;
	if (!s[0].logged_in || !s[1].logged_in)
		return true;
	return ring_same(&s[0].ring, &s[1].ring) || (!s[0].together && !s[1].together);
}

static void ffsplit_decide(struct qnetd_model *m)
{
	struct qnetd_session *s = m->session;
	uint32_t best = s[1].logged_in;

	m->sending = QNET_WAIT;
	if (!lists_agree(s))
		return;
	if (s[0].logged_in && s[1].logged_in)
		best = better_node(m, s[0].keep_active && s[1].keep_active);
	for (uint32_t i = 0; i < 2; i++) {
		m->active[i] = s[best].logged_in && (i == best || s[best].together);
		s[i].due = m->active[i] ? QNET_ACK : QNET_NACK;
	}
	if (!send_due_votes(m, QNET_NACK))
		(void)send_due_votes(m, QNET_ACK);
}

/* A late confirmation of an earlier vote cancels the vote that is due. */
static void ffsplit_confirm(struct qnetd_model *m, uint32_t i, uint32_t number)
{
	struct qnetd_session *s = m->session;

	if (number != s[i].number)
		return;
	s[i].due = QNET_NO_CHANGE;
	if (m->sending == QNET_NACK && !vote_is_due(&s[1 - i], QNET_NACK))
		(void)send_due_votes(m, QNET_ACK);
}

/* ---- lms: it answers only the node that asks, and ranks the lists that it has stored ---- */

static enum qnet_vote lms_decide(struct qnetd_model *m, uint32_t i, const struct ring_id *ring,
				 uint64_t now_ms)
{
	struct qnetd_session *s = &m->session[i];
	const struct qnetd_session *other = &m->session[1 - i];
	bool apart = other->logged_in && !ring_same(ring, &other->ring);

	s->retry_ms = 0;
	if (apart && (s->together || other->together)) {
		s->retry_ms = now_ms + s->heartbeat_ms / 4;
		s->due = QNET_WAIT;
	} else if (!other->logged_in || ring_same(&s->ring, &other->ring)) {
		s->due = QNET_ACK;
	} else if (apart && s->due == 0 && other->due == QNET_ACK) {
		return QNET_NACK; /* a newcomer, which stays one */
	} else {
		bool wins = ring_same(&m->session[better_node(m, false)].ring, ring);

		s->due = wins ? QNET_ACK : QNET_NACK;
	}
	return s->due;
}

void qnetd_model_retry(struct qnetd_model *m, uint32_t i, uint64_t now_ms)
{
	enum qnet_vote vote = lms_decide(m, i, &m->session[i].ring, now_ms);

	if (vote != QNET_WAIT)
		send_vote(m, i, vote);
}

/* ---- sessions ---- */

static bool wins_ties(uint32_t i, const struct qnet_request *r)
{
	if (r->init.tie_breaker == TIE_NODE)
		return r->init.tie_node_id == r->init.node_id;
	return (r->init.tie_breaker == TIE_LOWEST) == (i == 0);
}

struct qnet_reply qnetd_model_login(struct qnetd_model *m, uint32_t i, const struct qnet_request *r,
				    uint64_t now_ms)
{
	struct qnet_reply reply = { .type = QNET_INIT_REPLY, .knows_keep_active_partition = true };
	const struct qnetd_session *other = &m->session[1 - i];

	if (m->session[i].logged_in)
		reply.error = QNET_ERROR_SAME_NODE_ID;
	else if (other->logged_in && other->algorithm != r->init.algorithm)
		reply.error = QNET_ERROR_OTHER_ALGORITHM;
	else
		m->session[i] = (struct qnetd_session){
			.logged_in = true,
			.algorithm = r->init.algorithm,
			.heartbeat_ms = r->init.heartbeat_ms,
			.wins_ties = wins_ties(i, r),
			.ring = r->init.ring,
			.heard_ms = now_ms,
		};
	return reply;
}

static void take_list(struct qnetd_model *m, uint32_t i, const struct qnet_request *r,
		      uint64_t now_ms)
{
	struct qnetd_session *s = &m->session[i];
	struct qnet_reply reply = { .type = QNET_NODE_LIST_REPLY,
				    .number = r->number,
				    .list = r->list.kind,
				    .ring = r->list.ring,
				    .vote = QNET_NO_CHANGE };

	s->has_nodes = true;
	if (r->list.kind == QNET_MEMBERS) {
		if (s->algorithm == QNET_LMS)
			reply.vote = lms_decide(m, i, &r->list.ring, now_ms);
		s->has_members = true;
		s->ring = r->list.ring;
		s->together = r->list.nodes.count == 2;
		s->heuristics = r->list.heuristics;
		if (s->algorithm == QNET_FFSPLIT)
			ffsplit_decide(m);
	}
	m->send(m->user, i, &reply);
}

void qnetd_model_take(struct qnetd_model *m, uint32_t i, const struct qnet_request *r,
		      uint64_t now_ms)
{
	struct qnetd_session *s = &m->session[i];

	s->heard_ms = now_ms;
	if (r->type == QNET_SET_OPTION) {
		s->keep_active = r->keep_active_partition;
		if (r->heartbeat_ms != 0)
			s->heartbeat_ms = r->heartbeat_ms;
	} else if (r->type == QNET_ECHO) {
		struct qnet_reply echo = { .type = QNET_ECHO_REPLY, .number = r->number };

		m->send(m->user, i, &echo);
	} else if (r->type == QNET_NODE_LIST) {
		take_list(m, i, r, now_ms);
	} else if (r->type == QNET_VOTE_SEEN && s->algorithm == QNET_FFSPLIT) {
		ffsplit_confirm(m, i, r->number);
	}
}

uint64_t qnetd_model_overdue_ms(const struct qnetd_model *m, uint32_t i)
{
	const struct qnetd_session *s = &m->session[i];

	return s->logged_in ? s->heard_ms + s->heartbeat_ms * 3 / 2 : UINT64_MAX;
}

void qnetd_model_drop(struct qnetd_model *m, uint32_t i)
{
	struct qnetd_session *s = &m->session[i];

	if (!s->logged_in)
		return;
	s->logged_in = false;
	s->retry_ms = 0;
	if (s->algorithm == QNET_FFSPLIT)
		ffsplit_decide(m);
}
