/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/worker/bucket.h"

#include <sched.h>
#include <stdio.h>
#include <string.h>

#include "arbiter/access.h"
#include "base/mutant.h"
#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"
#include "qarbd/worker/worker_ops.h"
#include "sys/clock.h"
#include "sys/thread.h"

enum {
	BUCKET_RESOLVE_S = 30,
	BUCKET_FIRST_LOOK_MS = 1000, /* how long to wait for the first results of the threads */
	BUCKET_OPEN_MS = 3000,
	BUCKET_REPLY_MS = 250, /* the shortest time to wait for an answer */
	BUCKET_REPLY_MAX_MS = 4000,
	BUCKET_PAUSE_MS = 25, /* before the third attempt; it doubles, with jitter */
	BUCKET_PAUSE_MAX_MS = 1000,
	BUCKET_REFUSED_MS = 2000, /* the pause after a refusal, which may cost money too */
	BUCKET_DOUBLINGS = 6,
	BUCKET_POLL_MS = 20,
	BUCKET_CHECK_MS = 24 * 3600 * 1000,
	BUCKET_CHECK_AGAIN_MS = 60 * 1000,
	BUCKET_HEADER_MS = 15 * 60 * 1000,
	BUCKET_STACK_SIZE = 512 * 1024, /* all of it is locked in memory */
};

/* ---- the threads ---- */

/* A thread must not compete with the worker, whose priority it has inherited. */
static void drop_priority(void)
{
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
}

static void *run_resolver(void *context)
{
	struct store_hosts hosts = {};
	struct bucket_link *c = context;

	drop_priority();
	for (;;) {
		uint32_t waited_s = 0;

		store_resolve(&c->bucket.store, &hosts);
		LATEST_PUT(&c->hosts, &hosts);
		/* A store that cannot be reached may have a new address, so look again soon. */
		do
			clock_sleep_ms(1000);
		while (++waited_s < BUCKET_RESOLVE_S && c->reached);
	}
	return nullptr;
}

/* A file that is half written, or gone for a moment, must not cost the vote. */
static void *run_key_reader(void *context)
{
	struct bucket_key now = { .valid = false };
	struct bucket_link *c = context;
	struct storekey key;

	drop_priority();
	for (;;) {
		if (store_load_key(&c->bucket.store, c->dir, &key, now.why)) {
			now.valid = true;
			now.key = key;
		}
		LATEST_PUT(&c->keys, &now);
		clock_sleep_ms(1000);
	}
	return nullptr;
}

static void warn_of_key(struct bucket_link *c)
{
	const struct store *s = &c->bucket.store;
	char date[STOREKEY_DATE_SIZE], text[STORE_WHY_SIZE] = "";

	if (c->key.valid && c->key.why[0] != 0)
		memcpy(text, c->key.why, sizeof(text));
	else if (c->choice.refusal[0] != 0)
		memcpy(text, c->choice.refusal, sizeof(text));
	else if (store_now_s(s) >= s->key.renew_s && storekey_expiry_date(&s->key, date))
		(void)snprintf(text, sizeof(text), "the SAS is valid only until %s", date);
	if (text[0] != 0 && strcmp(text, c->warning) != 0)
		log_warning("device=%s: %s", c->device, text);
	memcpy(c->warning, text, sizeof(text));
}

/* Take what the threads have found. This never waits. */
static void renew(struct bucket_link *c)
{
	struct store *s = &c->bucket.store;

	(void)LATEST_TAKE(&c->hosts, c->hosts_count, &s->hosts);
	(void)LATEST_TAKE(&c->keys, c->key_count, &c->key);
	bucket_keys_choose(&c->choice, &c->key.key, s);
	warn_of_key(c);
}

/* returns: whether a request can be made. After that it always can. */
static bool is_ready(struct bucket_link *c)
{
	uint64_t end_ms = clock_now_ms() + BUCKET_FIRST_LOOK_MS;
	struct store *s = &c->bucket.store;

	while ((LATEST_COUNT(&c->hosts) == 0 || LATEST_COUNT(&c->keys) == 0) &&
	       clock_now_ms() < end_ms)
		clock_sleep_ms(2);
	renew(c);
	if (!c->key.valid)
		return store_fail(s, FAILURE_NO_CREDENTIALS, "%s",
				  c->key_count != 0 ? c->key.why
						    : "the credentials are being read");
	if (s->hosts.count == 0)
		return store_fail(s, FAILURE_NO_NAME, "%s",
				  c->hosts_count != 0 ? s->hosts.why
						      : "the name service has not answered yet");
	return true;
}

/* ---- attempts ---- */

static bool bucket_link_must_end(void *context)
{
	const struct bucket_link *c = context;

	return c->must_end(c->context);
}

/* returns: false if this process must end. */
static bool pause_until(struct bucket_link *c, uint64_t end_ms)
{
	for (uint64_t now_ms = clock_now_ms(); now_ms < end_ms && !bucket_link_must_end(c);
	     now_ms = clock_now_ms())
		clock_sleep_ms(min_u64(end_ms - now_ms, BUCKET_POLL_MS));
	return !bucket_link_must_end(c);
}

/* After half a lease, a new connection can still save the vote. A store that is only slow gets
 * twice the time of its last answer, and more with each attempt. */
static void set_timeout(struct bucket_link *c)
{
	uint32_t usual_ms = min_u32(2 * c->bucket.store.answer_ms, BUCKET_REPLY_MAX_MS);
	uint32_t ms = max_u32(max_u32(c->hold_ms / 2, BUCKET_REPLY_MS), usual_ms);

	c->bucket.store.timeout_ms = max_u32(
		ms, min_u32(ms << min_u32(c->timeouts, BUCKET_DOUBLINGS), BUCKET_REPLY_MAX_MS));
	if (!RULE(a_silent_connection_is_replaced))
		c->bucket.store.timeout_ms = UINT32_MAX;
}

/* The second attempt follows at once. */
static uint32_t pause_ms(const struct bucket_link *c)
{
	enum arbiter_failure f = c->bucket.store.failure;
	bool passing = f == FAILURE_OTHER || f == FAILURE_NO_ANSWER || f == FAILURE_NO_ROUTE ||
		       f == FAILURE_NOT_LISTENING || f == FAILURE_THROTTLED ||
		       f == FAILURE_STORE_UNAVAILABLE;
	uint32_t ms = min_u32((uint32_t)BUCKET_PAUSE_MS
				      << min_u32(c->failures - 2, BUCKET_DOUBLINGS),
			      BUCKET_PAUSE_MAX_MS);

	if (c->failures == 1)
		return 0;
	if (!passing)
		return BUCKET_REFUSED_MS;
	return ms / 2 + (uint32_t)(proc_random() % (ms / 2 + 1));
}

/* Log a transfer that has waited for a whole lease, and again when the reason changes. */
static void report_failure(struct bucket_link *c)
{
	const struct store *s = &c->bucket.store;

	c->report(c->context, s->failure, s->why);
	if (clock_now_ms() < c->since_ms + c->hold_ms || strcmp(c->logged, s->why) == 0)
		return;
	memcpy(c->logged, s->why, sizeof(c->logged));
	log_warning("device=%s: cannot be used: %s", c->device, s->why);
}

/* A malformed key can also get an answer of 400, with a code that seems to be about something else.
 */
static bool may_concern_key(enum arbiter_failure f)
{
	if (f == FAILURE_OTHER || f == FAILURE_WRONG_REGION || f == FAILURE_NO_BUCKET)
		return true;
	return failure_concerns_login(f) && f != FAILURE_WRONG_CLOCK;
}

/* returns: whether the previous credentials are to be tried now. */
static bool change_key(struct bucket_link *c)
{
	const struct store *s = &c->bucket.store;

	if (!may_concern_key(s->failure) || !bucket_keys_refused(&c->choice, s->why))
		return false;
	renew(c);
	return c->choice.uses_previous;
}

static bool try_again(void *context)
{
	struct bucket_link *c = context;

	if (change_key(c))
		return true;
	c->failures++;
	c->reached = false;
	if (c->brief)
		return c->failures == 1 && c->bucket.store.failure == FAILURE_WRONG_CLOCK;
	if (bucket_link_must_end(c) || !RULE(a_request_is_repeated))
		return false;
	c->timeouts += c->bucket.store.failure == FAILURE_NO_ANSWER;
	report_failure(c);
	if (!pause_until(c, clock_now_ms() + pause_ms(c)))
		return false;
	renew(c);
	set_timeout(c);
	return true;
}

static void begin(struct bucket_link *c, bool brief)
{
	c->brief = brief;
	c->failures = c->timeouts = 0;
	c->since_ms = clock_now_ms();
	c->logged[0] = 0;
	set_timeout(c);
}

static bool start(struct bucket_link *c)
{
	struct store *s = &c->bucket.store;

	if (!c->loaded) {
		if (!store_open(s, c->device))
			return false;
		/* libcurl has brought more libraries. */
		proc_lock_mappings();
		c->bucket.again = try_again;
		c->bucket.must_end = bucket_link_must_end;
		c->bucket.context = c;
		c->loaded = true;
	}
	c->resolves = c->resolves || thread_start(run_resolver, c, BUCKET_STACK_SIZE);
	c->reads_key = c->reads_key || thread_start(run_key_reader, c, BUCKET_STACK_SIZE);
	return (c->resolves && c->reads_key) ||
	       store_fail(s, FAILURE_OTHER, "a thread cannot be started");
}

/* A store behind a balancer may ignore only some conditions, so one failed check is final. */
static enum rc check_conditions(struct bucket_link *c)
{
	enum rc rc = bucket_check_conditions(&c->bucket);

	c->banned = rc == RC_IO;
	c->check_ms = clock_now_ms() + (rc == RC_OK ? BUCKET_CHECK_MS : BUCKET_CHECK_AGAIN_MS);
	return rc;
}

/* Make one attempt to read the header, and to check that the store obeys conditions.
 * returns: RC_OK | RC_PARTIAL, as headwire_choose() | RC_NOTFOUND. */
static enum rc bucket_link_open(struct bucket_link *c, struct disk_header *h)
{
	enum rc rc;

	if (c->banned || !start(c) || !is_ready(c))
		return RC_NOTFOUND;
	begin(c, true);
	c->bucket.store.timeout_ms = max_u32(c->bucket.store.timeout_ms, BUCKET_OPEN_MS);
	rc = bucket_read_header(&c->bucket, h);
	if ((rc != RC_OK && rc != RC_PARTIAL) || check_conditions(c) != RC_OK)
		return RC_NOTFOUND;
	bucket_keys_worked(&c->choice, false);
	bucket_keys_worked(&c->choice, true);
	c->reached = true;
	c->opened = true;
	c->header_lost = false;
	c->header_ms = clock_now_ms() + BUCKET_HEADER_MS;
	return rc;
}

/* From now on, accept only this disk. */
static void bucket_link_use(struct bucket_link *c, const uint8_t uuid[UUID_SIZE])
{
	memcpy(c->bucket.uuid, uuid, UUID_SIZE);
	c->bucket.is_disk = true;
}

/* A worker that replaces one that has died gets requests for a bucket that it has not opened. */
static enum rc open_again(struct bucket_link *c)
{
	struct disk_header h;

	while (bucket_link_open(c, &h) == RC_NOTFOUND) {
		c->report(c->context, c->bucket.store.failure, c->bucket.store.why);
		if (!pause_until(c, clock_now_ms() + BUCKET_PAUSE_MAX_MS))
			return RC_GONE;
	}
	return RC_OK;
}

/* returns: RC_OK | RC_IO | RC_GONE: this process must end. */
static enum rc bucket_link_transfer(struct bucket_link *c, struct transfer t, bool writing)
{
	const struct store *s = &c->bucket.store;
	enum rc rc = RC_IO;

	/* Objects that were wrong a moment ago are wrong still, and each look costs money. */
	if (c->failed_ms != 0 && !pause_until(c, c->failed_ms + BUCKET_PAUSE_MAX_MS))
		return RC_GONE;
	if (!c->opened && open_again(c) != RC_OK)
		return RC_GONE;
	renew(c);
	begin(c, false);
	if (writing)
		c->after_rest = c->since_ms > c->idle_ms + c->hold_ms;
	if (!c->banned)
		rc = writing ? bucket_write(&c->bucket, t) : bucket_read(&c->bucket, t);
	if (rc == RC_GONE)
		return rc;
	c->reached = true;
	c->idle_ms = clock_now_ms();
	c->failed_ms = rc == RC_OK ? 0 : clock_now_ms();
	/* After a failure, a mere read may have shown that the write has landed. */
	if (rc == RC_OK && c->failures == 0)
		bucket_keys_worked(&c->choice, writing);
	warn_of_key(c);
	if (rc == RC_OK)
		c->report(c->context, c->header_lost ? FAILURE_HEADER_LOST : FAILURE_NONE, "");
	else
		c->report(c->context, s->failure, s->why);
	if (rc == RC_OK && c->logged[0] != 0)
		log_info("device=%s: answers again after %llu ms", c->device,
			 (unsigned long long)(clock_now_ms() - c->since_ms));
	return rc;
}

/* A store closes idle connections. New ones after a rest do not show that the line is slow.
 * returns: how much of the last transfer went into their handshakes. */
static uint32_t bucket_link_reconnect_ms(const struct bucket_link *c)
{
	bool counts = c->after_rest && c->failures == 0 && c->failed_ms == 0;

	return counts ? c->bucket.store.connect_ms : 0;
}

/* Only a start needs the header, so no round would notice that it is gone. */
static void check_header(struct bucket_link *c)
{
	enum rc rc = bucket_check_header(&c->bucket);

	c->header_ms = clock_now_ms() + BUCKET_HEADER_MS;
	if (rc == RC_IO && !c->header_lost)
		log_warning("device=%s: the bucket has lost its header: see qarbctl health",
			    c->device);
	if (rc != RC_GONE)
		c->header_lost = rc == RC_IO;
}

/* Call this between rounds. Now and then it takes a round trip (B7, B9). */
static void bucket_link_watch(struct bucket_link *c)
{
	if (!c->opened || c->banned || c->failed_ms != 0)
		return;
	if (clock_now_ms() >= c->check_ms) {
		begin(c, true);
		if (check_conditions(c) == RC_IO)
			c->report(c->context, c->bucket.store.failure, c->bucket.store.why);
	} else if (clock_now_ms() >= c->header_ms) {
		begin(c, true);
		check_header(c);
	}
}

/* ---- the worker ---- */

static bool bucket_worker_start(struct worker *w)
{
	static struct bucket_link state;
	struct bucket_link *c = &state;

	w->state = c;
	c->device = w->config->device;
	c->dir = access_key_dir(&bucket_access_ops);
	c->must_end = worker_must_end;
	c->report = worker_report;
	c->context = w;
	c->bucket.node_id = w->latest.own_node_id;
	/* The previous worker process may have checked the disk already. */
	if (w->disk.open)
		bucket_link_use(c, w->disk.facts.uuid);
	return true;
}

static void bucket_worker_configure(struct worker *w)
{
	struct bucket_link *c = w->state;

	c->hold_ms = w->latest.policy.hold_ms;
}

static bool bucket_worker_is_open(const struct worker *w)
{
	const struct bucket_link *c = w->state;

	return c->bucket.is_disk;
}

static enum rc bucket_worker_open(struct worker *w, struct disk_header *h)
{
	struct bucket_link *c = w->state;
	enum rc rc = bucket_link_open(c, h);

	if (rc != RC_OK && rc != RC_PARTIAL)
		return worker_fail(w, rc, c->bucket.store.failure, "%s", c->bucket.store.why);
	return rc;
}

static enum rc bucket_worker_use(struct worker *w, const struct disk_header *h)
{
	bucket_link_use(w->state, h->facts.uuid);
	return RC_OK;
}

static void bucket_worker_describe(const struct worker *w, struct shm_trouble *now)
{
	const struct bucket_link *c = w->state;

	(void)snprintf(now->key_warning, sizeof(now->key_warning), "%s", c->warning);
	(void)snprintf(now->history, sizeof(now->history), "%s", bucket_history(&c->bucket));
}

/* B6: unlike a witness, a store keeps no order. So a read begins only when the write was answered.
 * Each counts from its first attempt. */
static void bucket_worker_do(struct worker *w, struct shm_io *io)
{
	struct bucket_link *c = w->state;
	uint64_t start_us = clock_now_us();
	struct transfer t = worker_begin(w, io, clock_now_ms());
	enum rc rc = RC_IO;

	if (bucket_worker_is_open(w))
		rc = bucket_link_transfer(c, t, io == &w->diskio->write);
	if (rc == RC_GONE)
		return; /* This process is exiting, and nobody waits for the result. */
	io->reconnect_ms = bucket_link_reconnect_ms(c);
	start_us = min_u64(start_us + (uint64_t)io->reconnect_ms * 1000, clock_now_us());
	worker_end(w, io, start_us, rc == RC_OK, c->bucket.store.why);
	shm_wake(w->m, PROC_DECIDER);
	if (rc == RC_OK)
		worker_log_recovery(w);
}

static void bucket_worker_serve(struct worker *w)
{
	struct shm_io *write = &w->diskio->write;
	struct shm_io *read = &w->diskio->read;

	if (shm_io_pending(read) && !RULE(reads_follow_the_write))
		bucket_worker_do(w, read);
	if (shm_io_pending(write))
		bucket_worker_do(w, write);
	if (shm_io_pending(read) && !shm_io_pending(write)) {
		bucket_worker_do(w, read);
		bucket_link_watch(w->state);
	}
}

void bucket_worker_run(struct shm *m, uint32_t arbiter_index)
{
	static const struct worker_ops ops = {
		.start = bucket_worker_start,
		.is_open = bucket_worker_is_open,
		.open = bucket_worker_open,
		.use = bucket_worker_use,
		.serve = bucket_worker_serve,
		.configure = bucket_worker_configure,
		.describe = bucket_worker_describe,
	};

	worker_loop(m, arbiter_index, &ops);
}
