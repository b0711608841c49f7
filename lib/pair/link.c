/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The conversation with the server (doc/qnetd-protocol.md#the-connection). */
#include "base/check.h"
#include "pair/rules.h"

enum {
	HEARTBEAT_MAX_MS = 120000, /* the server's limit, unless it was started with another */
	STOCK_HEARTBEAT_MS = 8000, /* the default of corosync-qdevice */
	/* TCP repeats a lost SYN ever more slowly, so a holder starts again sooner. */
	HOLDER_CONNECT_MS = 3000,
	RETRY_MS = 500,
	SOON_MS = 100,
	REFUSED_RETRY_MS = 2000,
	ASK_MS = 1000,
	/* The server can lose the ACK that a knock causes, so the first ones follow quickly. */
	QUICK_KNOCKS = 4,
	KNOCK_MS = 30,
};

static struct qnet_order *add_order(const struct pair *p, enum qnet_order_type type,
				    struct pair_output *out)
{
	CHECK(out->order_count < PAIR_ORDERS_MAX);
	out->order[out->order_count] = (struct qnet_order){ .type = type,
							    .connection = p->connection };
	return &out->order[out->order_count++];
}

static struct qnet_request *add_request(const struct pair *p, enum qnet_request_type type,
					uint32_t number, struct pair_output *out)
{
	struct qnet_request *r = &add_order(p, QNET_SEND, out)->request;

	r->type = type;
	r->number = number;
	return r;
}

uint32_t link_heartbeat_ms(const struct pair *p)
{
	uint32_t wanted_ms = p->policy.qnetd_heartbeat_ms;

	if (wanted_ms > p->refused_heartbeat_ms)
		return wanted_ms;
	if (QNETD_HEARTBEAT_MIN_MS > p->refused_heartbeat_ms)
		return QNETD_HEARTBEAT_MIN_MS;
	return max_u32(wanted_ms, STOCK_HEARTBEAT_MS);
}

/* The rules need ffsplit. Only a stock client gets the algorithm of the file, because the server
 * refuses a second one. The server drops a node after one and a half heartbeats. */
static struct pair_login wanted_login(const struct pair *p)
{
	bool lms = beside_stock(p) && p->policy.algorithm == ALGORITHM_LMS &&
		   RULE(a_stock_client_gets_its_algorithm);
	uint32_t heartbeat_ms = link_heartbeat_ms(p);

	if (p->peer.client != CLIENT_QARBD)
		heartbeat_ms = max_u32(heartbeat_ms, STOCK_HEARTBEAT_MS);
	return (struct pair_login){
		.algorithm = lms ? QNET_LMS : QNET_FFSPLIT,
		.heartbeat_ms = min_u32(heartbeat_ms, HEARTBEAT_MAX_MS),
		.tie_breaker = p->policy.tie_breaker,
		.tie_node_id = p->policy.tie_node_id,
		.keep_active = stance_keeps_active(p),
	};
}

/* The other settings can change within a connection. */
static bool login_is_outdated(const struct pair *p)
{
	const struct pair_login *used = &p->link.login;
	struct pair_login wanted = wanted_login(p);

	return used->algorithm != wanted.algorithm || used->tie_breaker != wanted.tie_breaker ||
	       used->tie_node_id != wanted.tie_node_id;
}

static void forget_link(struct pair *p, uint32_t retry_ms)
{
	claim_link_ends(p);
	p->link = (struct pair_link){ .phase = LINK_CLOSED };
	p->retry_ms = p->now_ms + retry_ms;
}

void link_close(struct pair *p, struct pair_output *out)
{
	if (p->link.phase == LINK_CLOSED)
		return;
	(void)add_order(p, QNET_CLOSE, out);
	forget_link(p, 0);
}

static void log_lost(struct pair *p, struct pair_output *out)
{
	if (p->link.phase != LINK_UP)
		p->refusal = FAILURE_NONE;
	else if (!p->lost_logged)
		pair_log(out, LOG_DISK_LOST, p->now_ms - p->link.heard_ms, 0);
	p->lost_logged = p->lost_logged || p->link.phase == LINK_UP;
}

/* ---- what the server sends ---- */

static void take_refusal(struct pair *p, enum arbiter_failure refusal, struct pair_output *out)
{
	p->refusal = refusal;
	link_close(p, out);
	/* The first two end as soon as the server has dropped another connection. */
	if (refusal == FAILURE_SAME_NODE)
		p->retry_ms += 2 * SOON_MS;
	else
		p->retry_ms += refusal == FAILURE_SETTINGS_DIFFER ? RETRY_MS : REFUSED_RETRY_MS;
}

static void take_login(struct pair *p, const struct qnet_reply *r, struct pair_output *out)
{
	enum arbiter_failure refusal = qnetlink_refusal(r);

	if (refusal != FAILURE_NONE) {
		take_refusal(p, refusal, out);
	} else {
		p->link.phase = LINK_UP;
		p->refusal = FAILURE_NONE;
		pair_log(out, p->lost_logged ? LOG_DISK_BACK : LOG_DISK_OPENED,
			 p->lost_logged ? p->now_ms - p->beat_ms : 0, 0);
		p->lost_logged = false;
	}
}

static void take_vote(struct pair *p, const struct qnet_reply *r, struct pair_output *out)
{
	bool decides = r->vote == QNET_ACK || r->vote == QNET_NACK;

	if (decides && is_alone(p) && ring_same(&r->ring, &p->view.ring)) {
		verdict_note(p, r->vote == QNET_ACK);
		if (r->vote == QNET_NACK)
			stance_lose(p);
	}
	if (r->vote == QNET_ACK) {
		if (ring_same(&r->ring, &p->reported_ring))
			p->farewell_ms = 0;
		claim_ack(p, &r->ring, out);
		p->link.nacks = 0;
	} else if (r->vote == QNET_NACK) {
		claim_nack(p);
		p->link.nacks++;
	}
	if (r->type != QNET_VOTE)
		return;
	if (r->vote != QNET_NACK) {
		/* The server expects only the confirmation of its last vote. */
		p->link.owed_ms = 0;
		(void)add_request(p, QNET_VOTE_SEEN, r->number, out);
		return;
	}
	p->link.owed_number = r->number;
	if (p->link.owed_ms == 0)
		p->link.owed_ms = p->now_ms;
}

/* The number of an echo is the low half of the time at which it was sent. */
static void take_echo(struct pair *p, uint32_t number)
{
	uint32_t age_ms = (uint32_t)p->now_ms - number;

	if (age_ms > p->now_ms)
		return;
	p->beats++;
	p->beat_ms = p->now_ms - age_ms;
	/* The server may have answered an older echo with the old heartbeat. */
	if (p->beat_ms > p->link.options_ms)
		claim_echo(p, RULE(a_lease_begins_with_its_echo) ? p->beat_ms : p->now_ms);
}

/* With lms, the reply to a list has the vote. */
static bool carries_vote(const struct pair *p, const struct qnet_reply *r)
{
	if (r->type == QNET_NODE_LIST_REPLY)
		return p->link.login.algorithm == QNET_LMS;
	return r->type == QNET_VOTE;
}

static void take_reply(struct pair *p, const struct qnet_reply *r, struct pair_output *out)
{
	if (r->error == QNET_ERROR_HEARTBEAT)
		p->refused_heartbeat_ms = p->link.login.heartbeat_ms;
	if (r->type == QNET_SERVER_ERROR)
		take_refusal(p, qnetlink_refusal(r), out);
	else if (r->type == QNET_INIT_REPLY && p->link.phase == LINK_LOGIN)
		take_login(p, r, out);
	if (p->link.phase != LINK_UP)
		return;
	if (r->type == QNET_ECHO_REPLY)
		take_echo(p, r->number);
	if (carries_vote(p, r))
		take_vote(p, r, out);
	if (r->type == QNET_NODE_LIST_REPLY)
		p->link.answered = r->number;
}

static void send_login(struct pair *p, struct pair_output *out)
{
	struct qnet_request *r = add_request(p, QNET_INIT, 0, out);

	p->link.phase = LINK_LOGIN;
	r->init.node_id = p->node_id;
	r->init.algorithm = p->link.login.algorithm;
	r->init.heartbeat_ms = p->link.login.heartbeat_ms;
	r->init.tie_breaker = p->link.login.tie_breaker;
	r->init.tie_node_id = p->link.login.tie_node_id;
	r->init.ring = p->reported_ring;
}

void link_news(struct pair *p, const struct qnet_news *news, struct pair_output *out)
{
	if (news->connection != p->connection || p->link.phase == LINK_CLOSED)
		return;
	if (news->type == QNET_CLOSED) {
		log_lost(p, out);
		forget_link(p, p->link.phase == LINK_UP ? SOON_MS : RETRY_MS);
		return;
	}
	p->link.heard_ms = p->now_ms;
	if (news->type == QNET_RECEIVED)
		take_reply(p, &news->reply, out);
	else if (p->link.phase == LINK_OPENING)
		send_login(p, out);
}

/* ---- when a connection may exist ---- */

/* The rules hold only for the two nodes of the node list. */
static bool ring_is_known(const struct pair *p)
{
	for (uint32_t i = 0; i < p->view.members.count; i++) {
		if (nodelist_find(&p->nodes, p->view.members.node_id[i]) == p->nodes.count)
			return false;
	}
	return p->view.members.count != 0 && p->nodes.count <= QNETD_NODES_MAX;
}

/* If the voter or corosync hangs, this node's list is out of date, and blocks the peer. */
static bool voter_works(struct pair *p)
{
	uint32_t limit_ms = max_u32(p->policy.timeout_ms + p->policy.poll_ms,
				    QNETD_HEARTBEAT_MIN_MS);

	return p->publication.answer == ANSWER_SILENT || !is_due(p, p->polled_ms + limit_ms) ||
	       !RULE(a_node_without_polls_leaves);
}

/* A corosync that stops cleanly leaves the ring at once, so the peer has had no time to wait. Its
 * node therefore stays connected for a moment, loses the split, and knocks. */
static bool says_farewell(struct pair *p)
{
	return p->host_life == 0 && p->link.phase == LINK_UP && !is_due(p, p->farewell_ms);
}

static bool wants_link(struct pair *p)
{
	return says_farewell(p) || (!(p->leaving && p->stopped) && ring_is_known(p));
}

static uint64_t patience_ms(const struct pair *p)
{
	if (p->link.phase != LINK_OPENING)
		return 2 * (uint64_t)p->link.login.heartbeat_ms;
	/* Otherwise the worker gives up first, after net.connect_timeout. */
	return claim_runs(p) ? HOLDER_CONNECT_MS : HEARTBEAT_MAX_MS;
}

/* Like is_due(), but only a tick acts on it. */
static bool has_expired(struct pair *p, bool expired, bool tick)
{
	if (expired && !tick)
		p->deadline_ms = p->now_ms;
	return expired && tick;
}

static bool must_close(struct pair *p, bool tick)
{
	bool has_no_verdict = p->link.acked_ms == 0 && p->link.nacks == 0;

	if (!wants_link(p) || login_is_outdated(p))
		return true;
	if (p->host_life != 0 && has_expired(p, !voter_works(p), tick))
		return true;
	return has_no_verdict && !claim_may_connect(p);
}

static bool may_open(struct pair *p)
{
	return wants_link(p) && claim_may_connect(p) && voter_works(p) && is_due(p, p->retry_ms);
}

void link_check(struct pair *p, bool tick, struct pair_output *out)
{
	const struct pair_link *l = &p->link;

	if (l->phase == LINK_CLOSED)
		return;
	if (has_expired(p, is_due(p, l->heard_ms + patience_ms(p)), tick)) {
		log_lost(p, out);
		link_close(p, out);
	} else if (must_close(p, tick)) {
		link_close(p, out);
	}
}

/* ---- what this node sends ---- */

static struct qnet_request *add_list(struct pair *p, enum qnet_list kind, struct pair_output *out)
{
	struct qnet_request *r = add_request(p, QNET_NODE_LIST, ++p->link.lists, out);

	r->list.kind = kind;
	return r;
}

static void send_nodes(struct pair *p, struct pair_output *out)
{
	struct qnet_request *r = add_list(
		p, p->link.lists == 0 ? QNET_FIRST_CONFIG : QNET_CHANGED_CONFIG, out);

	for (uint32_t i = 0; i < p->nodes.count; i++)
		(void)members_add(&r->list.nodes, p->nodes.node_id[i]);
	p->link.nodes_listed = true;
}

static void send_options(struct pair *p, struct pair_output *out)
{
	struct pair_link *l = &p->link;
	struct pair_login wanted = wanted_login(p);
	struct qnet_request *r;

	if (l->options_ms != 0 && l->login.heartbeat_ms == wanted.heartbeat_ms &&
	    l->login.keep_active == wanted.keep_active)
		return;
	r = add_request(p, QNET_SET_OPTION, 0, out);
	r->heartbeat_ms = l->login.heartbeat_ms = wanted.heartbeat_ms;
	r->keep_active_partition = l->login.keep_active = wanted.keep_active;
	l->options_ms = p->now_ms;
	l->echo_ms = p->now_ms + 1;
}

static void send_members(struct pair *p, struct pair_output *out)
{
	struct pair_link *l = &p->link;
	struct qnet_request *r = add_list(p, QNET_MEMBERS, out);

	if (!ring_same(&l->listed, &p->reported_ring))
		l->first_list = l->lists;
	r->list.nodes = p->view.members;
	(void)members_add(&r->list.nodes, p->node_id);
	r->list.ring = l->listed = p->reported_ring;
	r->list.heuristics = l->stance = stance_of(p);
	l->ask_ms = p->now_ms + ASK_MS;
}

/* lms does not tell the holder when another node wins, so there a lone node asks once. */
static bool list_is_due(struct pair *p)
{
	const struct pair_link *l = &p->link;
	bool asks_once = l->login.algorithm == QNET_LMS && is_alone(p);
	bool exchange_is_open = l->answered != l->lists || l->owed_ms != 0;

	if (!ring_same(&l->listed, &p->reported_ring))
		return true;
	if (asks_once || exchange_is_open)
		return false;
	if (is_alone(p) && l->stance != stance_of(p))
		return true;
	return !l->ring_acked && is_due(p, l->ask_ms) && RULE(a_list_is_repeated);
}

static void confirm_nack(struct pair *p, struct pair_output *out)
{
	struct pair_link *l = &p->link;

	if (l->owed_ms == 0 || (!p->stopped && RULE(a_node_stops_before_it_confirms)))
		return;
	(void)add_request(p, QNET_VOTE_SEEN, l->owed_number, out);
	l->owed_ms = 0;
	if (l->nacks <= QUICK_KNOCKS && !beside_stock(p))
		l->ask_ms = p->now_ms + KNOCK_MS;
}

static void send_echo(struct pair *p, struct pair_output *out)
{
	struct pair_link *l = &p->link;

	if (!is_due(p, l->echo_ms))
		return;
	(void)add_request(p, QNET_ECHO, (uint32_t)p->now_ms, out);
	l->echo_ms = p->now_ms + min_u32(p->policy.interval_ms, l->login.heartbeat_ms / 4);
	if (l->ready_ms > p->now_ms)
		l->echo_ms = min_u64(l->echo_ms, l->ready_ms);
	(void)is_due(p, l->echo_ms);
}

/* The server crashes if a connection ends while another one has sent no node list. So the lists do
 * not wait for the reply to the login. */
static bool may_send(const struct pair_link *l)
{
	return l->phase == LINK_UP || (l->phase == LINK_LOGIN && RULE(the_lists_follow_the_login));
}

void link_run(struct pair *p, struct pair_output *out)
{
	struct pair_link *l = &p->link;

	if (l->phase == LINK_CLOSED && may_open(p)) {
		p->connection++;
		l->phase = LINK_OPENING;
		l->login = wanted_login(p);
		l->heard_ms = p->now_ms;
		(void)add_order(p, QNET_OPEN, out);
		(void)is_due(p, l->heard_ms + patience_ms(p));
	}
	if (!may_send(l))
		return;
	if (!l->nodes_listed)
		send_nodes(p, out);
	/* A server that will be refused again must not decide anything because of this node. */
	if (l->phase == LINK_LOGIN && p->refusal == FAILURE_OLD_SERVER)
		return;
	send_options(p, out);
	confirm_nack(p, out);
	if (list_is_due(p))
		send_members(p, out);
	send_echo(p, out);
}
