/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/witness.h"

#include <sched.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/util.h"
#include "qarbd/worker/worker_ops.h"
#include "sys/clock.h"
#include "qarbd/shared/latest.h"
#include "qarbd/shared/proc.h"
#include "qarbd/shared/log.h"
#include "sys/thread.h"

enum {
	WITNESS_RESOLVE_S = 30,
	/* how long to wait for the first answer of the name service */
	WITNESS_LOOKUP_MS = 1000,
	WITNESS_REPLY_MS = 50, /* the shortest time to wait for an answer */
	WITNESS_REPLY_MAX_MS = 2000,
	/* After a restart all nodes connect at once. One that gave up would waste the witness's
	   work. */
	WITNESS_HANDSHAKE_MS = 3000,
	WITNESS_PAUSE_MS = 20, /* first pause after a failure; it doubles, with jitter */
	WITNESS_PAUSE_MAX_MS = 1000,
	WITNESS_AGAIN_MS = 100, /* initial pause between attempts to reach a silent witness */
	WITNESS_AGAIN_MAX_MS = 1000,
	/* In a long outage, the pause is the duration of the outage divided by this number. */
	WITNESS_AGAIN_PART = 100,
	WITNESS_PEEK_MS = 3000,
	WITNESS_POLL_MS = 50,
	WITNESS_DOUBLINGS = 7,
	WITNESS_STACK_SIZE = 1024 * 1024, /* all of it is locked in memory */
};

/* ---- name resolution, in a separate thread ---- */

static LATEST_OF(struct net_hosts, resolved);
static atomic_bool reached; /* false from the start of an attempt to connect until one succeeds */
static sem_t connecting;    /* wakes the resolver when such an attempt starts */

static void *run_resolver(void *address)
{
	struct net_hosts hosts = {};

	/* This thread must not compete with the worker, whose priority it has inherited. */
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
	for (;;) {
		struct timespec until;

		witness_resolve(address, &hosts);
		LATEST_PUT(&resolved, &hosts);
		/* A witness that cannot be reached may have a new address, so look again soon. */
		clock_sleep_ms(1000);
		while (sem_trywait(&connecting) == 0)
			;
		(void)clock_gettime(CLOCK_MONOTONIC, &until);
		until.tv_sec += WITNESS_RESOLVE_S - 1;
		if (reached)
			(void)sem_clockwait(&connecting, CLOCK_MONOTONIC, &until);
	}
	return nullptr;
}

/* Right after the start the first lookup is still running. That is not an error, so wait for it. */
static void wait_for_hosts(struct witness_link *r)
{
	uint64_t end_ms = clock_now_ms() + WITNESS_LOOKUP_MS;

	while (LATEST_COUNT(&resolved) == 0 && clock_now_ms() < end_ms && !r->must_end(r->context))
		clock_sleep_ms(2);
	if (LATEST_GET(&resolved, &r->hosts) == 0)
		witness_explain(&r->w, FAILURE_NO_NAME,
				"host %.100s: the name service has not answered yet",
				r->address.host[0]);
	else if (r->hosts.count == 0)
		witness_explain(&r->w, r->hosts.failure, "%s", r->hosts.why);
}

/* ---- the connection ---- */

bool witness_link_start(struct witness_link *r, const char *device)
{
	if (witnessaddr_parse(device, &r->address) != nullptr || r->address.export[0] == 0)
		return false;
	r->name.role = EXPORT_NODE;
	memcpy(r->name.cluster, r->address.export, sizeof(r->name.cluster));
	return sem_init(&connecting, 0, 0) == 0 &&
	       thread_start(run_resolver, &r->address, WITNESS_STACK_SIZE) &&
	       sem_init(&r->rekey.wake, 0, 0) == 0 && sem_init(&r->spare.wake, 0, 0) == 0 &&
	       (r->address.host_count < 2 || thread_start(spare_watch, r, WITNESS_STACK_SIZE)) &&
	       (!r->address.tls || thread_start(rekey_watch, r, WITNESS_STACK_SIZE));
}

static uint32_t backoff_ms(uint32_t ms, uint32_t times, uint32_t most)
{
	return min_u32(ms << min_u32(times, WITNESS_DOUBLINGS), most);
}

/* How long a path may be silent. A lost packet is repaired within two round trips, and a dead path
 * never answers. So wait for only a quarter of the lease more. That leaves time to try another
 * path, and a late reply is still accepted. The wait doubles with each timeout. */
static uint32_t reply_ms(const struct witness_link *r)
{
	return backoff_ms(max_u32(r->hold_ms / 4, WITNESS_REPLY_MS), r->timeouts,
			  WITNESS_REPLY_MAX_MS) +
	       2 * r->w.round_trip_ms;
}

static enum rc fail_with(struct witness_link *r, enum rc rc, enum arbiter_failure failure,
			 const char *why)
{
	witness_explain(&r->w, failure, "%s", why);
	return rc;
}

static void report(const struct witness_link *r, enum arbiter_failure failure, const char *why)
{
	if (r->report != nullptr)
		r->report(r->context, failure, why);
}

/* Log a request that has waited for a whole lease, and again when the reason changes. */
static void log_if_overdue(struct witness_link *r)
{
	report(r, r->w.failure, r->w.why);
	if (clock_now_ms() < r->since_ms + r->hold_ms || strcmp(r->logged, r->w.why) == 0)
		return;
	memcpy(r->logged, r->w.why, sizeof(r->logged));
	log_warning("device=witness:%s: does not answer: %s", r->address.host[0], r->w.why);
}

/* As long as TCP gets its acknowledgements, the witness is slow or makes this node wait, and
 * another connection would only add to its load. That wait has a limit too, because a proxy may
 * acknowledge what it cannot deliver.  returns: as witness_wait(). */
static enum rc ask(struct witness_link *r, struct witness_request *request)
{
	uint64_t sent_ms = clock_now_ms();
	uint64_t end_ms = sent_ms + ((uint64_t)r->hold_ms << min_u32(r->timeouts + 1, 3));
	uint64_t silent_ms = 0;
	enum rc rc;

	witness_send(&r->w, request);
	end_ms += 2 * (uint64_t)r->w.round_trip_ms;
	do {
		rc = witness_wait(&r->w,
				  (uint32_t)min_u64(reply_ms(r) - silent_ms, WITNESS_POLL_MS));
		if (rc != RC_TIMEOUT)
			return rc;
		/* It takes a while until TCP shows why there is no answer. */
		if (clock_now_ms() >= sent_ms + r->hold_ms)
			log_if_overdue(r);
		silent_ms = clock_now_ms() - r->w.alive_ms;
	} while (silent_ms < reply_ms(r) && clock_now_ms() < end_ms && !r->must_end(r->context));
	r->timeouts++;
	return RC_TIMEOUT;
}

/* An attempt costs one small packet. So retry often at first, to regain the vote as soon as the
 * path is back, and less often during a long outage. Each attempt needs time for its answer. */
static uint32_t again_ms(const struct witness_link *r)
{
	uint64_t ms = r->failures != 0 ? (clock_now_ms() - r->lost_ms) / WITNESS_AGAIN_PART : 0;

	return (uint32_t)min_u64(max_u64(ms, WITNESS_AGAIN_MS), WITNESS_AGAIN_MAX_MS) +
	       r->w.round_trip_ms;
}

/* No new connection is needed once the late reply has arrived, or when this process must end. */
static bool should_stop_connecting(void *context)
{
	struct witness_link *r = context;

	if (r->late.nbd != nullptr && !r->answered)
		r->answered = witness_wait(&r->late, 0) == RC_OK;
	return r->answered || r->must_end(r->context);
}

static void move_connection(struct witness *to, struct witness *from)
{
	*to = *from;
	from->nbd = nullptr;
	from->exchange = nullptr;
}

static enum rc connect_once(struct witness_link *r)
{
	struct witness_params asked = {
		.hosts = &r->hosts,
		.address = &r->address,
		.name = &r->name,
		.timeout_ms = WITNESS_HANDSHAKE_MS,
		.again_ms = again_ms(r),
		.slow = r->failures % 2 ==
			1, /* the short attempts in between follow a new address */
		.must_end = should_stop_connecting,
		.context = r,
	};
	enum rc rc = RC_NOTFOUND;

	witness_close(&r->w);
	wait_for_hosts(r);
	if (r->hosts.count != 0 && !should_stop_connecting(r))
		rc = rekey_connect(r, &asked);
	if (!r->answered) {
		/* Until there is another connection, the late answer may still come. */
		if (rc == RC_OK)
			witness_close(&r->late);
		return rc;
	}
	witness_close(&r->w);
	move_connection(&r->w, &r->late);
	return RC_OK;
}

/* in: h, the header that the witness has shown, or nullptr. */
static void note_found(struct witness_link *r, const struct disk_header *h)
{
	memset(&r->found, 0, sizeof(r->found));
	if (h != nullptr) {
		r->found.generation = h->generation;
		memcpy(r->found.uuid, h->facts.uuid, UUID_SIZE);
	}
	r->gone = r->uuid != nullptr &&
		  (h == nullptr || memcmp(h->facts.uuid, r->uuid, UUID_SIZE) != 0);
}

/* Check which disk it is before sending any request. */
enum rc witness_link_open(struct witness_link *r, struct disk_header *h)
{
	struct witness_request head = { .part[REQUEST_READ] = { r->head, sizeof(r->head), 0 } };
	enum rc rc;

	if (r->failures == 0)
		r->lost_ms = clock_now_ms();
	reached = false;
	(void)sem_post(&connecting);
	rc = connect_once(r);
	reached = rc == RC_OK;
	r->failures = r->answered ? 0 : r->failures + 1;
	/* The witness refuses a node if it has a file that it does not use. */
	if (rc == RC_NOTFOUND && r->w.failure == FAILURE_NOT_INITIALISED)
		note_found(r, nullptr);
	if (rc != RC_OK || r->answered)
		return rc;
	rc = ask(r, &head);
	if (rc != RC_OK || head.rc[REQUEST_READ] != RC_OK) {
		witness_close(&r->w);
		/* A timeout is not a refusal: the witness may be busy or just starting. */
		r->w.heard = r->w.heard && rc != RC_TIMEOUT;
		return RC_NOTFOUND;
	}
	r->failures = 0;
	spare_connected(r);
	rc = headwire_choose(r->head, h);
	note_found(r, rc == RC_OK || rc == RC_PARTIAL ? h : nullptr);
	if (rc == RC_BADMAGIC)
		return fail_with(r, rc, FAILURE_NOT_INITIALISED, WORKER_NO_DISK);
	if (rc != RC_OK && rc != RC_PARTIAL)
		return fail_with(r, rc, FAILURE_BAD_HEADER, rc_text(rc));
	if (r->gone)
		return fail_with(r, RC_BADUUID, FAILURE_REPLACED, WORKER_OTHER_DISK);
	return rc;
}

bool witness_link_peek(const struct witness_link *r, struct witness *w,
		       const struct net_hosts *hosts, const struct credentials *c,
		       uint8_t head[HEADWIRE_SLOT_OFFSET])
{
	struct export_name reader = { .role = EXPORT_READ };
	const struct witness_params params = { .address = &r->address,
					       .hosts = hosts,
					       .credentials = c,
					       .name = &reader,
					       .timeout_ms = WITNESS_PEEK_MS };
	struct disk_header h = {};
	enum rc rc;

	memcpy(reader.cluster, r->name.cluster, sizeof(reader.cluster));
	rc = witness_connect(w, &params);
	if (rc == RC_OK)
		rc = witness_transfer(w, REQUEST_READ,
				      (struct transfer){ head, HEADWIRE_SLOT_OFFSET, 0 },
				      WITNESS_PEEK_MS);
	witness_close(w);
	if (rc != RC_OK)
		return false;
	rc = headwire_choose(head, &h);
	if ((rc == RC_OK || rc == RC_PARTIAL) && memcmp(h.facts.uuid, r->uuid, UUID_SIZE) == 0)
		return true;
	witness_explain(w, FAILURE_REPLACED,
			"it is another witness, which does not have this disk");
	return false;
}

/* ---- requests ---- */

/* Wait for a random time, so that nodes that lost the same witness do not all reconnect at once.
 * returns: false if this process must end. */
static bool wait_before_retry(struct witness_link *r, uint32_t failures)
{
	/* Back off further from a witness that refuses us, because each attempt costs it work. */
	uint32_t ms = backoff_ms(WITNESS_PAUSE_MS, failures,
				 r->w.heard ? WITNESS_PAUSE_MAX_MS : again_ms(r));
	uint64_t end_ms = clock_now_ms() + ms / 2 + proc_random() % (ms / 2 + 1);
	uint64_t now_ms = clock_now_ms();

	while (now_ms < end_ms && !should_stop_connecting(r)) {
		clock_sleep_ms(min_u64(end_ms - now_ms, WITNESS_POLL_MS));
		now_ms = clock_now_ms();
	}
	return !r->must_end(r->context);
}

/* returns: RC_OK | RC_IO | RC_AGAIN: not yet | RC_GONE. */
static enum rc connect_again(struct witness_link *r)
{
	struct disk_header h;
	enum rc rc = witness_link_open(r, &h);

	if (rc == RC_OK || rc == RC_PARTIAL)
		return RC_OK;
	if (rc == RC_GONE)
		return rc;
	/* The witness answers, but no longer has our disk. Retrying would not help. */
	if (r->w.nbd != nullptr || r->w.failure == FAILURE_NOT_INITIALISED) {
		witness_close(&r->w);
		return RC_IO;
	}
	return wait_before_retry(r, r->failures) ? RC_AGAIN : RC_GONE;
}

enum rc witness_link_do(struct witness_link *r, struct witness_request *request)
{
	uint32_t breaks = 0;

	r->since_ms = clock_now_ms();
	r->logged[0] = 0;
	if (r->w.nbd != nullptr) {
		rekey_renew(r);
		spare_renew(r);
	}
	for (;;) {
		enum rc rc = r->w.nbd != nullptr ? RC_OK : connect_again(r);

		if (rc == RC_OK && !r->answered)
			rc = ask(r, request);
		if (rc == RC_OK)
			break;
		if (rc == RC_TIMEOUT)
			move_connection(&r->late, &r->w);
		/* A witness may accept each connection and then end it. Do not flood it. */
		if (r->must_end(r->context) ||
		    (rc == RC_GONE && breaks++ != 0 && !wait_before_retry(r, breaks)))
			return RC_GONE;
		if (rc == RC_IO) {
			request->rc[REQUEST_WRITE] = request->rc[REQUEST_READ] = RC_IO;
			report(r, r->w.failure, r->w.why);
			return RC_OK;
		}
		log_if_overdue(r);
	}
	r->answered = false;
	r->timeouts = 0;
	if (request->rc[REQUEST_WRITE] != RC_OK || request->rc[REQUEST_READ] != RC_OK) {
		report(r, r->w.failure, r->w.why);
		return RC_OK;
	}
	report(r, FAILURE_NONE, "");
	if (r->logged[0] != 0)
		log_info("device=witness:%s: answers again after %llu ms", r->address.host[0],
			 (unsigned long long)(clock_now_ms() - r->since_ms));
	return RC_OK;
}

/* ---- the worker ---- */

static bool witness_worker_start(struct worker *w)
{
	static struct witness_link state;

	w->state = &state;
	state = (struct witness_link){
		.name = { .node_id = w->latest.own_node_id, .start = w->m->start },
		.hold_ms = w->latest.policy.hold_ms,
		.must_end = worker_must_end,
		.report = worker_report,
		.context = w,
		/* The previous worker process may have checked the disk already. */
		.uuid = w->disk.open ? w->disk.facts.uuid : nullptr,
		.rekey.dir = CREDENTIALS_DIR,
		.rekey.key_file = w->config->key,
	};
	return witness_link_start(&state, w->config->device);
}

static void witness_worker_configure(struct worker *w)
{
	struct witness_link *r = w->state;

	/* Over a slow line the decider lengthens the lease, and a request may take longer too. */
	r->hold_ms = latency_hold_ms(&w->diskio->write_latency, &w->latest.policy);
	r->rest_ms = w->latest.policy.rest_ms;
	if (atomic_exchange(&w->m->renewal.look_wanted, false))
		w->retry_ms = 0;
}

static bool witness_worker_is_open(const struct worker *w)
{
	const struct witness_link *r = w->state;

	return r->uuid != nullptr && !r->gone;
}

static enum rc witness_worker_open(struct worker *w, struct disk_header *h)
{
	struct witness_link *r = w->state;
	enum rc rc = witness_link_open(r, h);

	w->banned = r->rekey.ban[0] != 0;
	/* renew_admit() decides about another disk of this cluster. */
	if (rc == RC_BADUUID && strcmp(h->cluster_name, w->latest.cluster_name) == 0)
		return RC_OK;
	if (rc != RC_OK && rc != RC_PARTIAL)
		return worker_fail(w, rc, r->w.failure, "%s", r->w.why);
	return rc;
}

static enum rc witness_worker_use(struct worker *w, const struct disk_header *h)
{
	struct witness_link *r = w->state;

	if (!w->disk.open || memcmp(h->facts.uuid, w->disk.facts.uuid, UUID_SIZE) != 0)
		atomic_store(&w->m->renewal.may_be_unsaved, h->facts.renewed);
	/* worker_open() copies the header to w->disk. */
	r->uuid = w->disk.facts.uuid;
	r->gone = false;
	return RC_OK;
}

static void witness_worker_discard(struct worker *w)
{
	struct witness_link *r = w->state;

	witness_close(&r->w);
	r->gone = r->uuid != nullptr;
}

static void witness_worker_describe(const struct worker *w, struct shm_trouble *now)
{
	const struct witness_link *r = w->state;

	(void)snprintf(now->key_warning, sizeof(now->key_warning), "%s", r->rekey.warning);
	(void)snprintf(now->address, sizeof(now->address), "%s", r->w.address);
	(void)snprintf(now->dead_host, sizeof(now->dead_host), "%s", r->spare.dead_host);
	(void)snprintf(now->dead_host_why, sizeof(now->dead_host_why), "%s", r->spare.why);
	(void)snprintf(now->rejected_key, sizeof(now->rejected_key), "%s", r->rekey.rejected);
	now->storage = r->w.storage;
	now->in_memory = r->w.in_memory;
	renew_publish_sight(w, now->code);
	if (now->in_memory && !w->trouble.in_memory)
		log_warning("arbiter=%s: the witness cannot save its disk, and would lose it in a "
			    "restart",
			    w->config->name);
	if (now->storage == w->trouble.storage)
		return;
	if (now->storage != STORAGE_WORKS)
		log_err("arbiter=%s: the storage of the witness %s, so it cannot decide a failover",
			w->config->name, storage_state_text(now->storage));
	else if (r->w.nbd != nullptr && !r->gone)
		log_info("arbiter=%s: the storage of the witness works again", w->config->name);
}

/* Carry out a write, a read, or both at once. The witness reads after it has written, but this
 * process cannot know when, so the read is dated at the start of the write.
 * in: write and read, or nullptr. */
static void witness_worker_do(struct worker *w, struct shm_io *write, struct shm_io *read)
{
	struct witness_link *r = w->state;
	struct shm_io *io[REQUEST_PARTS] = { write, read };
	struct witness_request request = { .rc = { RC_IO, RC_IO } };
	const char *why = r->uuid != nullptr ? r->w.why : rc_text(RC_IO);
	uint64_t start_ms = clock_now_ms();
	uint64_t start_us = clock_now_us();
	bool good = true;

	for (int i = 0; i < REQUEST_PARTS; i++)
		if (io[i] != nullptr)
			request.part[i] = worker_begin(w, io[i], start_ms);
	if (witness_worker_is_open(w) && witness_link_do(r, &request) == RC_GONE)
		return; /* This process is exiting, and nobody waits for the result. */
	for (int i = 0; i < REQUEST_PARTS; i++) {
		if (io[i] != nullptr) {
			worker_end(w, io[i], start_us, request.rc[i] == RC_OK, why);
			good = good && request.rc[i] == RC_OK;
		}
	}
	if (good && r->w.is_saved)
		atomic_store(&w->m->renewal.may_be_unsaved, false);
	/* If a read follows this write, the decider needs both results. */
	if (read != nullptr || !good || !shm_io_pending(&w->diskio->read))
		shm_wake(w->m, PROC_DECIDER);
	/* A witness that has replied with an error would repeat it on a new connection. */
	if (good)
		worker_log_recovery(w);
	else if (clock_now_ms() >= w->retry_ms && r->w.nbd == nullptr)
		worker_open(w, w->config->device);
}

static void witness_worker_serve(struct worker *w)
{
	struct shm_io *write = &w->diskio->write;
	struct shm_io *read = &w->diskio->read;

	renew_if_ordered(w);
	if (shm_io_pending(write))
		witness_worker_do(w, write, shm_io_pending(read) ? read : nullptr);
	if (shm_io_pending(read) && !shm_io_pending(write))
		witness_worker_do(w, nullptr, read);
}

/* Replace a connection that has ended during a rest, so that the next heartbeat is not late.
 * returns: whether there is a connection. */
static bool witness_worker_reconnect(struct worker *w)
{
	struct witness_link *r = w->state;
	struct disk_header h;
	enum rc rc;

	if (r->w.nbd != nullptr || clock_now_ms() < w->retry_ms)
		return r->w.nbd != nullptr;
	w->retry_ms = clock_now_ms() + WORKER_RETRY_MS;
	rc = witness_link_open(r, &h);
	if (rc != RC_OK && rc != RC_PARTIAL)
		witness_close(&r->w);
	return r->w.nbd != nullptr;
}

static void witness_worker_wait(struct worker *w)
{
	struct witness_link *r = w->state;
	bool may_rest = r->rest_ms != 0 && witness_worker_is_open(w);
	bool ready = may_rest ? witness_worker_reconnect(w) : witness_worker_is_open(w);

	if (worker_wait(w, ready, may_rest ? witness_fd(&r->w) : -1))
		witness_close(&r->w);
}

void witness_worker_run(struct shm *m, uint32_t arbiter_index)
{
	static const struct worker_ops ops = {
		.start = witness_worker_start,
		.is_open = witness_worker_is_open,
		.open = witness_worker_open,
		.admit = renew_admit,
		.use = witness_worker_use,
		.serve = witness_worker_serve,
		.discard = witness_worker_discard,
		.configure = witness_worker_configure,
		.describe = witness_worker_describe,
		.wait = witness_worker_wait,
	};

	worker_loop(m, arbiter_index, &ops);
}
