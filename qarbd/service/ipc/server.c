/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc/server.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "sys/clock.h"
#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "wire/evictwire.h"
#include "wire/ipcwire.h"

enum {
	IPC_SERVER_WAIT_MS = 300, /* how long to wait for a fresh report from the decider */
	IPC_SERVER_WAITING_MAX = 256,
	IPC_SERVER_PLACES = IPC_SERVER_WAITING_MAX + 32,
	IPC_SERVER_VERDICT_MS = 1500, /* how long to wait for the verdict on an order */
	IPC_SERVER_RETRY_MS = 2000,   /* between attempts to listen */
};

static struct shm *ipc_server_shm;
static qb_loop_t *ipc_server_loop;
static qb_ipcs_service_t *ipc_server_service;
/* The requests that wait for the decider. Only orders may use the last places. */
static struct ipc_server_waiting {
	qb_ipcs_connection_t *c; /* nullptr: free */
	enum ipc_type type;
	bool order;
	uint64_t number; /* of the order, or of the report that answers the request */
	qb_loop_timer_handle timer;
} ipc_server_waiting[IPC_SERVER_PLACES];
static uint64_t ipc_server_number;

/* ---- connections ---- */

/* A client's permission and version are stored in the context pointer itself, so nothing needs to
 * be freed. */
static void ipc_server_set_context(qb_ipcs_connection_t *c, bool order, uint32_t version)
{
	qb_ipcs_context_set(c, (void *)((uintptr_t)version << 1 | order));
}

static bool ipc_server_may_order(qb_ipcs_connection_t *c)
{
	return ((uintptr_t)qb_ipcs_context_get(c) & 1) != 0;
}

static uint32_t ipc_server_version(qb_ipcs_connection_t *c)
{
	return (uint32_t)((uintptr_t)qb_ipcs_context_get(c) >> 1);
}

static int32_t ipc_server_on_accept(qb_ipcs_connection_t *c, uid_t uid, gid_t gid)
{
	if (!ipc_accept_client(uid, gid))
		return -EACCES;
	qb_ipcs_connection_auth_set(c, uid, gid, 0600);
	ipc_server_set_context(c, ipc_acl_may_order(uid), 0);
	return 0;
}

/* Free the place of a request.  returns: its client. */
static qb_ipcs_connection_t *ipc_server_release(struct ipc_server_waiting *w)
{
	qb_ipcs_connection_t *c = w->c;

	(void)qb_loop_timer_del(ipc_server_loop, w->timer);
	w->c = nullptr;
	return c;
}

static int32_t ipc_server_on_closed(qb_ipcs_connection_t *c)
{
	ipc_bridge_closed(c);
	/* A client that did not wait for its answer may be in the list more than once. */
	for (uint32_t i = 0; i < IPC_SERVER_PLACES; i++)
		if (ipc_server_waiting[i].c == c)
			(void)ipc_server_release(&ipc_server_waiting[i]);
	return 0;
}

/* ---- answers ---- */

void ipc_server_reply(qb_ipcs_connection_t *connection, int32_t id, uint8_t *body, size_t size)
{
	struct qb_ipc_response_header head = { .id = id, .size = (int32_t)(sizeof(head) + size) };
	const struct iovec parts[] = { { &head, sizeof(head) }, { body, size } };

	if (size == 0 || qb_ipcs_response_sendv(connection, parts, 2) < 0)
		qb_ipcs_disconnect(connection);
}

/* Each client is answered in the version in which it asked. */
static void ipc_server_send(qb_ipcs_connection_t *c, struct ipc_response *r)
{
	uint8_t body[IPCWIRE_RESPONSE_SIZE];

	r->version = ipc_server_version(c);
	ipc_server_reply(c, (int32_t)r->type, body, ipcwire_encode_response(r, body, sizeof(body)));
}

static void ipc_server_send_text(qb_ipcs_connection_t *c, enum ipc_type type, enum rc rc,
				 const char *text)
{
	struct ipc_response r = { .type = type, .rc = rc };

	(void)snprintf(r.text, sizeof(r.text), "%s", text);
	ipc_server_send(c, &r);
}

/* late means that the decider did not report in time, so its previous report is sent. */
static void ipc_server_send_status(qb_ipcs_connection_t *c, enum ipc_type type, bool late)
{
	static const char *const waits_for[] = {
		[SHM_WAIT_COROSYNC] = "waiting: corosync is not running on this node",
		[SHM_WAIT_DEVICE] = ("waiting: corosync.conf has no quorum device yet; add one of "
				     "model qarb, with 'pcs quorum device add' or by hand"),
		[SHM_WAIT_CORRECTION] =
			("waiting: corosync.conf was refused; 'qarbctl check' shows why"),
		[SHM_WAIT_QDEVICE] =
			("waiting: corosync-qdevice runs on this node; 'qarbctl setup' lets "
			 "qarbd take over"),
	};
	struct ipc_response r = { .type = type };
	struct config config;

	if (LATEST_GET(&ipc_server_shm->config, &config) == 0) {
		ipc_server_send_text(c, type, RC_AGAIN,
				     waits_for[atomic_load(&ipc_server_shm->waits_for)]);
		return;
	}
	if (LATEST_GET(&ipc_server_shm->report, &r.status.arb) == 0) {
		ipc_server_send_text(c, type, RC_AGAIN, "the deciding process does not answer");
		return;
	}
	if (late)
		(void)snprintf(r.text, sizeof(r.text),
			       "the deciding process does not answer: this status is %llu ms old",
			       (unsigned long long)(clock_now_ms() - r.status.arb.now_ms));
	ipc_status_fill(ipc_server_shm, &r.status, &config);
	ipc_server_send(c, &r);
}

static void ipc_server_on_late(void *waiting)
{
	struct ipc_server_waiting *w = waiting;

	if (w->order)
		ipc_server_send_text(
			ipc_server_release(w), w->type, RC_TIMEOUT,
			"the deciding process does not answer: the order may still be carried out");
	else
		ipc_server_send_status(ipc_server_release(w), w->type, true);
}

void ipc_server_report_ready(void)
{
	for (uint32_t i = 0; i < IPC_SERVER_WAITING_MAX; i++) {
		struct ipc_server_waiting *w = &ipc_server_waiting[i];

		if (w->c != nullptr && !w->order &&
		    w->number <= atomic_load(&ipc_server_shm->report_done))
			ipc_server_send_status(ipc_server_release(w), w->type, false);
	}
}

void ipc_server_verdicts(void)
{
	struct evict_verdict v;

	while (queue_take(&ipc_server_shm->verdicts.queue, &v, sizeof(v)) == sizeof(v)) {
		for (uint32_t i = 0; i < IPC_SERVER_PLACES; i++) {
			struct ipc_server_waiting *w = &ipc_server_waiting[i];

			if (w->c != nullptr && w->order && w->number == v.number)
				ipc_server_send_text(ipc_server_release(w), w->type,
						     v.gate == EVICT_GATE_OPEN ? RC_OK : RC_UNSAFE,
						     evict_gate_text(v.gate));
		}
	}
}

/* ---- requests ---- */

/* returns: the number of the order; 0 if the decider's queue is full. */
static uint64_t ipc_server_put_order(const struct ipc_request *q)
{
	struct evict_request ask;

	memset(&ask, 0, sizeof(ask));
	ask.number = ++ipc_server_number;
	ask.node_id = q->u.evict.node_id;
	ask.ask = q->type == IPC_POISON ? EVICT_ASK_POISON : EVICT_ASK_EVICT;
	return queue_put(&ipc_server_shm->asks.queue, &ask, sizeof(ask)) ? ask.number : 0;
}

/* Pass on an order, or ask for a report. One report answers all clients that came before it was
 * made. A client that comes while a report is being made waits for the next one. */
static void ipc_server_ask_decider(qb_ipcs_connection_t *c, const struct ipc_request *q, bool order)
{
	struct ipc_server_waiting *w = ipc_server_waiting;
	const struct ipc_server_waiting *end = w +
					       (order ? IPC_SERVER_PLACES : IPC_SERVER_WAITING_MAX);
	uint64_t wait_ms = order ? IPC_SERVER_VERDICT_MS : IPC_SERVER_WAIT_MS;
	uint64_t number = 0;

	while (w < end && w->c != nullptr)
		w++;
	if (w < end)
		number = order ? ipc_server_put_order(q)
			       : atomic_fetch_add(&ipc_server_shm->report_wanted, 1) + 1;
	if (number == 0) {
		ipc_server_send_text(c, q->type, RC_BUSY,
				     order ? "too many orders are pending"
					   : "too many clients are waiting");
		return;
	}
	*w = (struct ipc_server_waiting){
		.c = c, .type = q->type, .order = order, .number = number
	};
	(void)qb_loop_timer_add(ipc_server_loop, QB_LOOP_MED, wait_ms * QB_TIME_NS_IN_MSEC, w,
				ipc_server_on_late, &w->timer);
	shm_wake(ipc_server_shm, PROC_DECIDER);
}

static void ipc_server_request(qb_ipcs_connection_t *c, const struct ipc_request *q)
{
	bool order = q->type == IPC_WEIGHT || q->type == IPC_WEIGHT_CLEAR || q->type == IPC_EVICT ||
		     q->type == IPC_POISON || q->type == IPC_WAKE || q->type == IPC_ALONE;
	struct ipc_response r = { .type = q->type };

	if (order && !ipc_server_may_order(c)) {
		ipc_server_send_text(c, q->type, RC_REFUSED,
				     "not permitted: only root and hacluster may give orders");
		return;
	}
	switch (q->type) {
	case IPC_STATUS:
	case IPC_WHY:
	case IPC_EVICT:
	case IPC_POISON:
		ipc_server_ask_decider(c, q, order);
		break;
	case IPC_WEIGHT:
	case IPC_WEIGHT_CLEAR:
	case IPC_WEIGHT_LIST:
		ipc_weight_answer(ipc_server_shm, q, clock_now_ms(), &r);
		ipc_server_send(c, &r);
		break;
	case IPC_HEURISTICS:
		ipc_status_checks(ipc_server_shm, clock_now_ms(), &r);
		ipc_server_send(c, &r);
		break;
	case IPC_WAKE:
		atomic_store(&ipc_server_shm->wake_wanted, true);
		shm_wake(ipc_server_shm, PROC_DECIDER);
		ipc_server_send(c, &r);
		break;
	case IPC_ALONE:
		atomic_store(&ipc_server_shm->alone_wanted, true);
		shm_wake(ipc_server_shm, PROC_DECIDER);
		ipc_server_send(c, &r);
		break;
	case IPC_VERSION:
		ipc_server_send_text(c, q->type, RC_OK, QARB_VERSION);
		break;
	case IPC_TRACE:
		r.rc = flight_recorder_flush(r.text, sizeof(r.text));
		ipc_server_send(c, &r);
		break;
	case IPC_TYPE_END:
		ipc_server_send_text(c, q->type, RC_REFUSED, "not available in this version");
		break;
	}
}

static int32_t ipc_server_on_message(qb_ipcs_connection_t *c, void *data, size_t size)
{
	struct qb_ipc_request_header head = { .id = 0 };
	const uint8_t *body = (const uint8_t *)data + sizeof(head);
	struct ipc_request q = { .version = 0 };
	enum rc rc = RC_BADVALUE;

	/* After a message of an odd size the next message is not aligned. */
	if (size >= sizeof(head))
		memcpy(&head, data, sizeof(head));
	if (head.id == EVICTWIRE_SYNC_ID) {
		ipc_bridge_sync(c, body, size - sizeof(head), ipc_server_may_order(c));
		return 0;
	}
	if (size > sizeof(head))
		rc = ipcwire_decode_request(body, size - sizeof(head), &q);
	/* Answer a newer client with RC_BADVERSION and our version, which it uses to retry. */
	ipc_server_set_context(c, ipc_server_may_order(c), rc == RC_BADVERSION ? 0 : q.version);
	if (rc == RC_OK)
		ipc_server_request(c, &q);
	else
		ipc_server_send_text(c, IPC_VERSION, rc, rc_text(rc));
	return 0;
}

/* ---- listening ---- */

static bool ipc_server_listen(void)
{
	struct qb_ipcs_service_handlers handlers = {
		.connection_accept = ipc_server_on_accept,
		.msg_process = ipc_server_on_message,
		.connection_closed = ipc_server_on_closed,
	};

	/* Use shared memory, whose files only the client can open. libqb's sockets have names in
	 * the abstract namespace. Any user who reads /proc/net/unix could send to such a socket
	 * with the permissions of its client. */
	ipc_server_service = qb_ipcs_create("qarb", 0, QB_IPC_SHM, &handlers);
	if (ipc_server_service == nullptr)
		return false;
	qb_ipcs_enforce_buffer_size(ipc_server_service,
				    IPCWIRE_RESPONSE_SIZE +
					    (uint32_t)sizeof(struct qb_ipc_response_header));
	ipc_accept_open(ipc_server_loop, ipc_server_service);
	if (qb_ipcs_run(ipc_server_service) == 0)
		return true;
	ipc_server_service = nullptr; /* freed by qb_ipcs_run() */
	return false;
}

/* Keep retrying, because another process may have bound the socket name first. */
static void ipc_server_try_listen(void *)
{
	static bool logged;

	if (ipc_server_listen()) {
		if (logged)
			log_notice("status is served again");
		return;
	}
	if (!logged)
		log_err("status cannot be served, and evictions, fence_qarb and weights do not "
			"work: cannot bind the socket name 'qarb'; retrying silently");
	logged = true;
	(void)qb_loop_timer_add(ipc_server_loop, QB_LOOP_LOW,
				(uint64_t)IPC_SERVER_RETRY_MS * QB_TIME_NS_IN_MSEC, nullptr,
				ipc_server_try_listen, nullptr);
}

enum rc ipc_server_open(struct shm *m, qb_loop_t *loop)
{
	ipc_server_shm = m;
	ipc_server_loop = loop;
	if (ipc_bridge_open(m, loop) != RC_OK)
		return RC_AGAIN;
	/* Do not reuse the previous process's order numbers: its verdicts may still arrive. */
	ipc_server_number = clock_now_us();
	ipc_server_try_listen(nullptr);
	return RC_OK;
}

void ipc_server_close(void)
{
	if (ipc_server_service != nullptr)
		qb_ipcs_destroy(ipc_server_service);
	ipc_server_service = nullptr;
}
