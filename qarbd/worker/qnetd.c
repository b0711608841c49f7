/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker of a corosync-qnetd. It carries messages between the decider and the server
 * (wire/qnetlink.h), and tells the status and the log why that fails. */
#include "qarbd/worker/worker.h"

#include <stdio.h>
#include <string.h>

#include "arbiter/qnetd/dial.h"
#include "arbiter/qnetd/qnetd.h"
#include "base/util.h"
#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"
#include "sys/clock.h"

enum {
	QNETD_ECHOES = 16,	/* whose round trips can be measured at once */
	QNETD_SILENT_MS = 200,	/* without an answer for so long, a reset might not arrive either */
	QNETD_REOPEN_MS = 1000, /* rules that want another connection order it within this time */
};

struct qnetd_worker {
	struct shm *m;
	struct shm_diskio *diskio;
	uint64_t config_count;
	struct config config;
	struct qnetd qnetd;
	uint64_t connection; /* 0: none */
	/* A silent connection that the rules have ended, or -1. If its reset were lost, the server
	 * would keep the session and refuse the next login. So the reset waits for a path that
	 * works. */
	int silent_fd;
	uint64_t closed_ms; /* when the last connection ended, or the attempt to open it */
	struct {
		uint32_t number;
		uint64_t sent_us; /* 0: answered */
	} echo[QNETD_ECHOES];
	uint64_t unanswered_ms;	    /* since when the server owes an answer; 0: it owes none */
	struct shm_trouble trouble; /* as last published */
};

static void qnetd_worker_report(struct qnetd_worker *c, enum arbiter_failure failure,
				const char *why)
{
	const struct arbiter_config *a = &c->config.arbiter[0];
	struct shm_trouble now = { .code = failure };

	(void)snprintf(now.failure, sizeof(now.failure), "%.399s", why);
	(void)snprintf(now.address, sizeof(now.address), "%s", c->qnetd.address);
	if (qnetd_certificate_is_out_of_date(&c->qnetd))
		(void)snprintf(now.key_warning, sizeof(now.key_warning),
			       "its certificate has expired, or this node's clock is wrong");
	if (memcmp(&now, &c->trouble, sizeof(now)) == 0)
		return;
	/* The causes of one outage take turns, so only a new kind of failure is logged. */
	if (failure == FAILURE_NONE && c->trouble.code != FAILURE_NONE)
		log_info("arbiter=%s device=%s: works again", a->name, a->device);
	else if (failure != c->trouble.code)
		log_err("arbiter=%s device=%s: %s; trying again quietly", a->name, a->device, why);
	if (now.key_warning[0] != 0 && failure == FAILURE_NONE)
		log_warning("arbiter=%s device=%s: %s", a->name, a->device, now.key_warning);
	c->trouble = now;
	LATEST_PUT(&c->diskio->trouble, &now);
}

/* returns: false if the decider has not taken the earlier news. */
static bool qnetd_worker_tell(struct qnetd_worker *c, enum qnet_news_type type,
			      const struct qnet_reply *reply)
{
	struct qnet_news news = { .type = type, .connection = c->connection };
	bool told;

	if (reply != nullptr)
		news.reply = *reply;
	told = queue_put(&c->m->qnet_news.queue, &news, sizeof(news));
	shm_wake(c->m, PROC_DECIDER);
	return told;
}

static void qnetd_worker_forget(struct qnetd_worker *c)
{
	qnetd_close(&c->qnetd);
	c->closed_ms = clock_now_ms();
	c->connection = c->unanswered_ms = 0;
	memset(c->echo, 0, sizeof(c->echo));
	atomic_store(&c->m->qnet_connection, 0);
}

/* If this news is lost, the rules notice that the connection is silent. */
static void qnetd_worker_end(struct qnetd_worker *c)
{
	(void)qnetd_worker_tell(c, QNET_CLOSED, nullptr);
	qnetd_worker_forget(c);
}

static void qnetd_worker_fail(struct qnetd_worker *c)
{
	qnetd_worker_report(c, c->qnetd.failure, c->qnetd.why);
	qnetd_worker_end(c);
}

/* The rules end a connection that is silent, and also a sound one, to begin anew. */
static void qnetd_worker_close(struct qnetd_worker *c)
{
	uint64_t silent_ms = c->unanswered_ms != 0 ? clock_now_ms() - c->unanswered_ms : 0;

	if (silent_ms >= QNETD_SILENT_MS)
		c->silent_fd = qnetd_detach(&c->qnetd);
	if (silent_ms >= c->config.policy.hold_ms / 2)
		qnetd_worker_report(c, FAILURE_NO_ANSWER, "no answer in time");
	qnetd_worker_forget(c);
}

static void qnetd_worker_open(struct qnetd_worker *c, uint64_t connection)
{
	enum rc rc;

	qnetd_worker_close(c);
	c->connection = connection;
	atomic_store(&c->m->qnet_connection, connection);
	rc = qnetd_open(&c->qnetd);
	if (rc == RC_OK)
		dial_reset(&c->silent_fd);
	if (rc == RC_IO)
		qnetd_worker_fail(c);
	else if (rc == RC_GONE || !qnetd_worker_tell(c, QNET_OPENED, nullptr))
		qnetd_worker_end(c);
}

static void qnetd_worker_send(struct qnetd_worker *c, const struct qnet_request *request)
{
	if (request->type == QNET_ECHO) {
		c->echo[request->number % QNETD_ECHOES].number = request->number;
		c->echo[request->number % QNETD_ECHOES].sent_us = clock_now_us();
	}
	if (c->unanswered_ms == 0 && request->type != QNET_VOTE_SEEN)
		c->unanswered_ms = clock_now_ms();
	if (qnetd_send(&c->qnetd, request) != RC_OK)
		qnetd_worker_fail(c);
}

static void qnetd_worker_take_orders(struct qnetd_worker *c)
{
	struct qnet_order order;

	while (queue_take(&c->m->qnet_orders.queue, &order, sizeof(order)) == sizeof(order)) {
		if (order.type == QNET_OPEN)
			qnetd_worker_open(c, order.connection);
		else if (order.connection != c->connection || c->connection == 0)
			continue;
		else if (order.type == QNET_SEND)
			qnetd_worker_send(c, &order.request);
		else
			qnetd_worker_close(c);
	}
}

/* returns: nullptr if the error has no text of its own. */
static const char *qnetd_worker_error_text(uint32_t error)
{
	static const struct {
		uint32_t error;
		const char *text;
	} rows[] = {
		{ QNET_ERROR_HEARTBEAT, "its heartbeat_interval_min or heartbeat_interval_max "
					"rules out this cluster's times" },
		{ QNET_ERROR_OTHER_TIE_BREAKER,
		  "another node with this cluster's name has logged in with another tie_breaker" },
		{ QNET_ERROR_OTHER_ALGORITHM,
		  "another node with this cluster's name has logged in with another algorithm" },
		{ QNET_ERROR_SAME_NODE_ID,
		  "a node with this id and this cluster's name is logged in already" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (rows[i].error == error)
			return rows[i].text;
	}
	return nullptr;
}

static void qnetd_worker_publish_login(const struct qnetd_worker *c)
{
	struct shm_qnet_login login = { .at_ms = clock_now_ms(),
					.tls = c->qnetd.tls != nullptr,
					.sent_certificate = c->qnetd.sent_certificate };

	LATEST_PUT(&c->m->qnet_login, &login);
}

static void qnetd_worker_note_login(struct qnetd_worker *c, const struct qnet_reply *reply)
{
	enum arbiter_failure refusal = qnetlink_refusal(reply);
	const char *text = qnetd_worker_error_text(reply->error);
	struct shm_disk disk = { .open = true };
	char why[64];

	if (refusal == FAILURE_NONE) {
		qnetd_worker_report(c, refusal, "");
		qnetd_worker_publish_login(c);
		memcpy(disk.path, c->config.arbiter[0].device, sizeof(disk.path));
		LATEST_PUT(&c->diskio->disk, &disk);
	} else if (refusal == FAILURE_OLD_SERVER) {
		qnetd_worker_report(c, refusal, "it is older than corosync-qnetd 3.0.1");
	} else if (text != nullptr) {
		qnetd_worker_report(c, refusal, text);
	} else {
		(void)snprintf(why, sizeof(why), "it refuses this node with the error %u",
			       reply->error);
		qnetd_worker_report(c, refusal, why);
	}
}

static void qnetd_worker_note_echo(struct qnetd_worker *c, uint32_t number)
{
	uint64_t *sent_us = &c->echo[number % QNETD_ECHOES].sent_us;

	if (c->echo[number % QNETD_ECHOES].number == number && *sent_us != 0)
		latency_add(&c->diskio->read_latency, clock_now_us() - *sent_us);
	*sent_us = 0;
}

/* A reply that the decider does not get ends the connection, so that it never sees a gap. */
static void qnetd_worker_take_replies(struct qnetd_worker *c)
{
	struct qnet_reply reply;
	enum rc rc = RC_AGAIN;

	while (c->connection != 0 && (rc = qnetd_receive(&c->qnetd, &reply)) == RC_OK) {
		c->unanswered_ms = 0;
		c->diskio->read.end_ms = clock_now_ms();
		if (reply.type == QNET_INIT_REPLY ||
		    (reply.type == QNET_SERVER_ERROR && reply.error != QNET_ERROR_NO_LOGIN))
			qnetd_worker_note_login(c, &reply);
		else if (reply.type == QNET_ECHO_REPLY)
			qnetd_worker_note_echo(c, reply.number);
		if (!qnetd_worker_tell(c, QNET_RECEIVED, &reply))
			qnetd_worker_end(c);
	}
	if (rc == RC_IO)
		qnetd_worker_fail(c);
}

static void qnetd_worker_take_config(struct qnetd_worker *c)
{
	if (LATEST_TAKE(&c->m->config, c->config_count, &c->config))
		proc_schedule(&c->config, &c->m->warned);
}

static void qnetd_worker_on_outage(void *context, enum arbiter_failure failure, const char *why)
{
	qnetd_worker_report(context, failure, why);
	qnetd_worker_take_config(context);
}

/* returns: when the silent connection is reset although no other one has replaced it. */
static uint64_t qnetd_worker_reset_due_ms(const struct qnetd_worker *c)
{
	return c->silent_fd >= 0 ? c->closed_ms + QNETD_REOPEN_MS : UINT64_MAX;
}

/* While a connection is being opened, the only orders are those that end it. */
static bool qnetd_worker_must_end(void *context)
{
	const struct qnetd_worker *c = context;

	return queue_waiting(&c->m->qnet_orders.queue) != 0 || shm_must_end(c->m);
}

/* returns: false when the process must exit. */
static bool qnetd_worker_wait(struct qnetd_worker *c)
{
	struct pollfd p[] = {
		{ .fd = c->m->wake_fd[PROC_DISK0], .events = POLLIN },
		{ .fd = c->m->life_fd, .events = POLLIN },
		{ .fd = c->qnetd.fd, .events = POLLIN },
	};

	shm_wait(p, ARRAY_SIZE(p), qnetd_worker_reset_due_ms(c));
	return p[1].revents == 0 && atomic_load(&c->m->ending) == 0;
}

void qnetd_worker_run(struct shm *m, uint32_t arbiter_index)
{
	static struct qnetd_worker storage;
	struct qnetd_worker *c = &storage;

	c->m = m;
	c->silent_fd = -1;
	c->diskio = &m->diskio[arbiter_index];
	c->config_count = LATEST_GET(&m->config, &c->config);
	c->qnetd = (struct qnetd){ .config = &c->config,
				   .must_end = qnetd_worker_must_end,
				   .on_outage = qnetd_worker_on_outage,
				   .context = c,
				   .fd = -1 };
	shm_keep_buffers(m, 0, ARBITERS_MAX);
	proc_realtime(&c->config, &m->warned);
	(void)LATEST_GET(&c->diskio->trouble, &c->trouble);
	memcpy(c->qnetd.address, c->trouble.address, sizeof(c->qnetd.address));
	lookup_remember(&c->qnetd.lookup, c->qnetd.address);
	/* The connection of the previous worker has ended with it. */
	c->connection = atomic_load(&m->qnet_connection);
	if (c->connection != 0)
		qnetd_worker_end(c);
	do {
		qnetd_worker_take_config(c);
		qnetd_worker_take_orders(c);
		qnetd_worker_take_replies(c);
		if (clock_now_ms() >= qnetd_worker_reset_due_ms(c))
			dial_reset(&c->silent_fd);
	} while (qnetd_worker_wait(c));
	dial_reset(&c->silent_fd);
}
