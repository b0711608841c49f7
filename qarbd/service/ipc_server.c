/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc_server.h"

#include <errno.h>
#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/mutant.h"
#include "sys/clock.h"
#include "qarbd/service/recorder.h"
#include "qarbd/shared/log.h"
#include "qarbd/service/ipc_bridge.h"
#include "qarbd/service/ipc_checks.h"
#include "qarbd/service/ipc_accept.h"
#include "qarbd/service/ipc_acl.h"
#include "qarbd/service/ipc_weight.h"
#include "wire/evictwire.h"
#include "wire/ipcwire.h"

enum {
	SVCIPC_WAIT_MS = 300, /* for the decider's report; after that the last one is sent */
	SVCIPC_WAITING_MAX = 256,
	SVCIPC_ASKING_MAX = 32,
	SVCIPC_VERDICT_MS = 1500,  /* for the decider's verdict of an order */
	SVCIPC_RETRY_MS = 2000,	   /* between attempts to listen */
	SVCIPC_REFUSED_MS = 60000, /* between lines about clients that are refused */
};

struct svcipc_answer {
	struct qb_ipc_response_header head;
	uint8_t data[IPCWIRE_RESPONSE_SIZE];
};

/* Large buffers, allocated by the process that uses them, because the other processes lock
 * their memory. */
struct svcipc_room {
	struct svcipc_answer answer;
	struct ipc_response text;
	struct ipc_response status;
	struct config config;
};

static struct shm *svcipc_shm;
static struct svcipc_room *svcipc_room;
static qb_loop_t *svcipc_loop;
static qb_ipcs_service_t *svcipc_service;
static struct svcipc_waiting {
	qb_ipcs_connection_t *c;
	enum ipc_type type; /* IPC_STATUS or IPC_WHY */
} svcipc_waiting[SVCIPC_WAITING_MAX];
static uint32_t svcipc_waiting_count;
static uint64_t svcipc_wanted; /* the report those wait for */
static qb_loop_timer_handle svcipc_timer;
/* Manual orders that wait for their verdict. */
static struct {
	qb_ipcs_connection_t *c; /* NULL: free */
	uint64_t number;
	enum ipc_type type;
} svcipc_asking[SVCIPC_ASKING_MAX];
static uint64_t svcipc_number;

/* ---- permissions ---- */

/* Any user can be refused any number of times, so libqb's own line for each refusal is filtered
 * out (svclog.c). */
static void svcipc_say_refused(uid_t uid)
{
	static uint64_t said_ms;
	uint64_t now_ms = clock_now_ms();

	if (said_ms != 0 && now_ms < said_ms + SVCIPC_REFUSED_MS)
		return;
	said_ms = now_ms;
	say(SAY_WARNING, "client of uid=%u refused: root and the group haclient may ask", uid);
}

/* What is known about a client fits into the pointer: nothing needs to be freed. */
static void svcipc_know(qb_ipcs_connection_t *c, bool order, uint32_t version)
{
	qb_ipcs_context_set(c, (void *)((uintptr_t)version << 1 | order));
}

static bool svcipc_may_order(qb_ipcs_connection_t *c)
{
	return ((uintptr_t)qb_ipcs_context_get(c) & 1) != 0;
}

static uint32_t svcipc_version(qb_ipcs_connection_t *c)
{
	return (uint32_t)((uintptr_t)qb_ipcs_context_get(c) >> 1);
}

static int32_t svcipc_on_accept(qb_ipcs_connection_t *c, uid_t uid, gid_t gid)
{
	bool order = svcusers_may_order(uid);

	if (!svcusers_may_read(uid, gid, svcdoor_entering())) {
		/* The group may have been created after this process started. */
		svcusers_look();
		svcipc_say_refused(uid);
		return -EACCES;
	}
	qb_ipcs_connection_auth_set(c, uid, gid, 0600);
	svcipc_know(c, order, 0);
	return 0;
}

static int32_t svcipc_on_closed(qb_ipcs_connection_t *c)
{
	svcbridge_closed(c);
	for (uint32_t i = 0; i < SVCIPC_ASKING_MAX; i++)
		if (svcipc_asking[i].c == c)
			svcipc_asking[i].c = NULL;
	/* A client that did not wait for its answer may be in the list more than once. */
	for (uint32_t i = 0; i < svcipc_waiting_count;) {
		if (svcipc_waiting[i].c == c)
			svcipc_waiting[i] = svcipc_waiting[--svcipc_waiting_count];
		else
			i++;
	}
	return 0;
}

/* ---- answers ---- */

/* Answer a client of an earlier release in its own version. */
static void svcipc_send(qb_ipcs_connection_t *c, struct ipc_response *r)
{
	struct svcipc_answer *answer = &svcipc_room->answer;
	size_t n;

	r->version = svcipc_version(c);
	n = ipcwire_encode_response(r, answer->data, sizeof(answer->data));
	if (n == 0) {
		qb_ipcs_disconnect(c);
		return;
	}
	answer->head.id = (int32_t)r->type;
	answer->head.error = 0;
	answer->head.size = (int32_t)(sizeof(answer->head) + n);
	if (qb_ipcs_response_send(c, answer, sizeof(answer->head) + n) < 0)
		qb_ipcs_disconnect(c);
}

static void svcipc_send_text(qb_ipcs_connection_t *c, enum ipc_type type, enum rc rc,
			     const char *text)
{
	struct ipc_response *r = &svcipc_room->text;

	memset(r, 0, sizeof(*r));
	r->type = type;
	r->rc = rc;
	(void)snprintf(r->text, sizeof(r->text), "%s", text);
	svcipc_send(c, r);
}

static struct ipc_latency svcipc_latency(const struct latency *l)
{
	struct latency_summary s = latency_summarize(l);

	return (struct ipc_latency){ .count = s.count,
				     .last_us = s.last_us,
				     .p50_us = s.p50_us,
				     .p99_us = s.p99_us,
				     .max_us = s.max_us };
}

static void svcipc_fill_disk(struct ipc_disk *d, const struct arbiter_config *c, uint32_t index)
{
	const struct shm_diskio *diskio = &svcipc_shm->diskio[index];
	struct shm_disk disk;

	(void)snprintf(d->name, sizeof(d->name), "%s", c->name);
	(void)snprintf(d->label, sizeof(d->label), "%s", c->label);
	(void)snprintf(d->device, sizeof(d->device), "%s", c->device);
	d->rc = RC_NOTFOUND;
	d->read = svcipc_latency(&diskio->read_latency);
	d->write = svcipc_latency(&diskio->write_latency);
	if (LATEST_GET(&diskio->disk, &disk) == 0)
		return;
	d->rc = disk.open ? RC_OK : disk.rc;
	if (!disk.open)
		return;
	(void)snprintf(d->label, sizeof(d->label), "%s", disk.label);
	(void)snprintf(d->device, sizeof(d->device), "%s", disk.path);
	memcpy(d->uuid, disk.facts.uuid, UUID_SIZE);
}

static void svcipc_fill_status(struct ipc_status *s, const struct config *config)
{
	static struct voter_report voter;

	if (LATEST_GET(&svcipc_shm->voter, &voter) != 0) {
		memcpy(s->other_device, voter.other_device, sizeof(s->other_device));
		s->quorum_votes = voter.quorum_votes;
		s->expected_votes = voter.expected_votes;
	}
	memcpy(s->cluster_name, config->cluster_name, sizeof(s->cluster_name));
	if (RULE(wait_for_all_is_reported))
		s->wait_for_all = (enum ipc_wait_for_all)atomic_load(&svcipc_shm->wait_for_all);
	s->config_refused = atomic_load(&svcipc_shm->config_refused) != 0;
	svccheck_status(svcipc_shm, s);
	s->node_count = config->nodes.count;
	for (uint32_t i = 0; i < config->nodes.count; i++) {
		s->node[i].node_id = config->nodes.node_id[i];
		memcpy(s->node[i].name, config->node_name[i], NAME_SIZE);
	}
	for (uint32_t i = 0; i < s->arb.arbiter_count && i < config->policy.arbiter_count; i++)
		svcipc_fill_disk(&s->disk[i], &config->arbiter[i], i);
}

/* in: late, the decider did not answer in time. */
static void svcipc_send_status(const struct svcipc_waiting *w, bool late)
{
	static const char *const waits_for[] = {
		[SHM_WAIT_COROSYNC] = "waiting: corosync does not run on this node",
		[SHM_WAIT_DEVICE] = "waiting: corosync.conf has no quorum device yet: add one of "
				    "model qarb, by 'pcs quorum device add' or by hand",
		[SHM_WAIT_CORRECTION] = "waiting: corosync.conf was refused: 'qarbctl check' says "
					"why",
	};
	struct ipc_response *r = &svcipc_room->status;
	struct config *config = &svcipc_room->config;

	if (LATEST_GET(&svcipc_shm->config, config) == 0) {
		svcipc_send_text(w->c, w->type, RC_AGAIN,
				 waits_for[atomic_load(&svcipc_shm->waits_for)]);
		return;
	}
	memset(r, 0, sizeof(*r));
	r->type = w->type;
	if (LATEST_GET(&svcipc_shm->report, &r->status.arb) == 0) {
		svcipc_send_text(w->c, w->type, RC_AGAIN, "the deciding process does not answer");
		return;
	}
	if (late)
		(void)snprintf(r->text, sizeof(r->text),
			       "the deciding process does not answer: this is %llu ms "
			       "old",
			       (unsigned long long)(clock_now_ms() - r->status.arb.now_ms));
	svcipc_fill_status(&r->status, config);
	svcipc_send(w->c, r);
}

static void svcipc_answer_all(bool late)
{
	while (svcipc_waiting_count > 0) {
		struct svcipc_waiting w = svcipc_waiting[--svcipc_waiting_count];

		qb_ipcs_connection_ref(w.c);
		svcipc_send_status(&w, late);
		qb_ipcs_connection_unref(w.c);
	}
}

static void svcipc_on_timer(void *user)
{
	(void)user;
	svcipc_answer_all(true);
}

void svcipc_report_ready(void)
{
	if (svcipc_waiting_count == 0 || atomic_load(&svcipc_shm->report_done) < svcipc_wanted)
		return;
	(void)qb_loop_timer_del(svcipc_loop, svcipc_timer);
	svcipc_answer_all(false);
}

static void svcipc_want_status(qb_ipcs_connection_t *c, enum ipc_type type)
{
	if (svcipc_waiting_count == SVCIPC_WAITING_MAX) {
		svcipc_send_text(c, type, RC_BUSY, "too many clients wait");
		return;
	}
	/* One report answers all clients that came before it was made. A client that comes while a
	 * report is being made waits for the next one. */
	svcipc_wanted = atomic_fetch_add(&svcipc_shm->report_wanted, 1) + 1;
	if (svcipc_waiting_count == 0)
		(void)qb_loop_timer_add(svcipc_loop, QB_LOOP_MED,
					(uint64_t)SVCIPC_WAIT_MS * QB_TIME_NS_IN_MSEC, NULL,
					svcipc_on_timer, &svcipc_timer);
	svcipc_waiting[svcipc_waiting_count++] = (struct svcipc_waiting){ c, type };
	shm_wake(svcipc_shm, PROC_DECIDER);
}

/* ---- requests ---- */

static void svcipc_weight(qb_ipcs_connection_t *c, const struct ipc_request *q)
{
	svcweight_answer(q, clock_now_ms(), &svcipc_room->text);
	svcipc_send(c, &svcipc_room->text);
}

static bool svcipc_is_order(enum ipc_type type)
{
	return type == IPC_WEIGHT || type == IPC_WEIGHT_CLEAR || type == IPC_EVICT ||
	       type == IPC_POISON;
}

static void svcipc_answer_order(uint32_t i, enum rc rc, const char *text)
{
	qb_ipcs_connection_t *c = svcipc_asking[i].c;

	svcipc_asking[i].c = NULL;
	qb_ipcs_connection_ref(c);
	svcipc_send_text(c, svcipc_asking[i].type, rc, text);
	qb_ipcs_connection_unref(c);
}

static void svcipc_on_late(void *user)
{
	uint64_t number = (uint64_t)(uintptr_t)user;

	for (uint32_t i = 0; i < SVCIPC_ASKING_MAX; i++)
		if (svcipc_asking[i].c != NULL && svcipc_asking[i].number == number)
			svcipc_answer_order(i, RC_TIMEOUT,
					    "the deciding process does not answer: the order may "
					    "still be taken");
}

void svcipc_verdicts(void)
{
	struct evict_verdict v;

	while (queue_take(&svcipc_shm->verdicts.queue, &v, sizeof(v)) == sizeof(v)) {
		for (uint32_t i = 0; i < SVCIPC_ASKING_MAX; i++)
			if (svcipc_asking[i].c != NULL && svcipc_asking[i].number == v.number)
				svcipc_answer_order(i,
						    v.gate == EVICT_GATE_OPEN ? RC_OK : RC_UNSAFE,
						    evict_gate_text(v.gate));
	}
}

static void svcipc_order(qb_ipcs_connection_t *c, const struct ipc_request *q)
{
	struct evict_request ask;
	qb_loop_timer_handle timer;
	uint32_t i = 0;

	while (i < SVCIPC_ASKING_MAX && svcipc_asking[i].c != NULL)
		i++;
	memset(&ask, 0, sizeof(ask));
	ask.number = ++svcipc_number;
	ask.node_id = q->u.evict.node_id;
	ask.ask = q->type == IPC_POISON ? EVICT_ASK_POISON : EVICT_ASK_EVICT;
	if (i == SVCIPC_ASKING_MAX || !queue_put(&svcipc_shm->asks.queue, &ask, sizeof(ask))) {
		svcipc_send_text(c, q->type, RC_BUSY, "too many orders wait");
		return;
	}
	svcipc_asking[i].c = c;
	svcipc_asking[i].number = ask.number;
	svcipc_asking[i].type = q->type;
	(void)qb_loop_timer_add(svcipc_loop, QB_LOOP_MED,
				(uint64_t)SVCIPC_VERDICT_MS * QB_TIME_NS_IN_MSEC,
				(void *)(uintptr_t)ask.number, svcipc_on_late, &timer);
	shm_wake(svcipc_shm, PROC_DECIDER);
}

static void svcipc_request(qb_ipcs_connection_t *c, const struct ipc_request *q)
{
	char path[IPCWIRE_TEXT_SIZE];

	if (svcipc_is_order(q->type) && !svcipc_may_order(c)) {
		svcipc_send_text(c, q->type, RC_REFUSED,
				 "not permitted: root and hacluster may order");
		return;
	}
	switch (q->type) {
	case IPC_STATUS:
	case IPC_WHY:
		svcipc_want_status(c, q->type);
		break;
	case IPC_WEIGHT:
	case IPC_WEIGHT_CLEAR:
	case IPC_WEIGHT_LIST:
		svcipc_weight(c, q);
		break;
	case IPC_HEURISTICS:
		svccheck_answer(svcipc_shm, clock_now_ms(), &svcipc_room->config,
				&svcipc_room->text);
		svcipc_send(c, &svcipc_room->text);
		break;
	case IPC_VERSION:
		svcipc_send_text(c, q->type, RC_OK, QARB_VERSION);
		break;
	case IPC_TRACE:
		svcipc_send_text(c, q->type, recorder_flush(path, sizeof(path)), path);
		break;
	case IPC_EVICT:
	case IPC_POISON:
		svcipc_order(c, q);
		break;
	case IPC_TYPE_END:
		svcipc_send_text(c, q->type, RC_REFUSED, "not available in this version");
		break;
	}
}

static int32_t svcipc_on_message(qb_ipcs_connection_t *c, void *data, size_t size)
{
	struct qb_ipc_request_header head = { .id = 0 };
	const uint8_t *body = (const uint8_t *)data + sizeof(head);
	struct ipc_request q = { .version = 0 };
	enum rc rc = RC_BADVALUE;

	/* After a message of an odd size the next message is not aligned. */
	if (size >= sizeof(head))
		memcpy(&head, data, sizeof(head));
	if (head.id == EVICTWIRE_SYNC_ID) {
		svcbridge_sync(c, body, size - sizeof(head), svcipc_may_order(c));
		return 0;
	}
	if (size > sizeof(head))
		rc = ipcwire_decode_request(body, size - sizeof(head), &q);
	/* After this answer a client of a later release asks again in the version of the answer. */
	svcipc_know(c, svcipc_may_order(c), rc == RC_BADVERSION ? 0 : q.version);
	if (rc == RC_OK)
		svcipc_request(c, &q);
	else
		svcipc_send_text(c, IPC_VERSION, rc, rc_text(rc));
	return 0;
}

/* ---- listening ---- */

static bool svcipc_listen(void)
{
	struct qb_ipcs_service_handlers handlers = {
		.connection_accept = svcipc_on_accept,
		.msg_process = svcipc_on_message,
		.connection_closed = svcipc_on_closed,
	};

	/* Use shared memory, whose files only the client can open. libqb's sockets have names in
	 * the abstract namespace. Any user who reads /proc/net/unix could send to such a socket
	 * with the permissions of its client. */
	svcipc_service = qb_ipcs_create("qarb", 0, QB_IPC_SHM, &handlers);
	if (svcipc_service == NULL)
		return false;
	qb_ipcs_enforce_buffer_size(svcipc_service,
				    IPCWIRE_RESPONSE_SIZE +
					    (uint32_t)sizeof(struct qb_ipc_response_header));
	svcdoor_open(svcipc_loop, svcipc_service, svcusers_may_read);
	if (qb_ipcs_run(svcipc_service) == 0)
		return true;
	svcipc_service = NULL; /* freed by qb_ipcs_run() */
	return false;
}

/* Any user can bind this name first: keep trying. */
static void svcipc_try(void *user)
{
	static bool said;
	qb_loop_timer_handle timer;

	(void)user;
	if (svcipc_listen()) {
		if (said)
			say(SAY_NOTICE, "status is served again");
		return;
	}
	if (!said)
		say(SAY_ERR, "status cannot be served: the name 'qarb' is in use or not permitted: "
			     "evictions, fence_qarb and weights do not work either: trying again "
			     "quietly");
	said = true;
	(void)qb_loop_timer_add(svcipc_loop, QB_LOOP_LOW,
				(uint64_t)SVCIPC_RETRY_MS * QB_TIME_NS_IN_MSEC, NULL, svcipc_try,
				&timer);
}

enum rc svcipc_open(struct shm *m, void *loop)
{
	svcipc_room = calloc(1, sizeof(*svcipc_room));
	if (svcipc_room == NULL)
		return RC_AGAIN;
	svcipc_shm = m;
	svcipc_loop = loop;
	svcweight_open(m);
	svcusers_look();
	svcipc_wanted = atomic_load(&m->report_wanted);
	if (svcbridge_open(m, loop) != RC_OK)
		return RC_AGAIN;
	/* A verdict for a former service may still come: use other numbers. */
	svcipc_number = clock_now_us();
	svcipc_try(NULL);
	return RC_OK;
}

void svcipc_close(void)
{
	if (svcipc_service != NULL)
		qb_ipcs_destroy(svcipc_service);
	svcipc_service = NULL;
}
