/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/trial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <unistd.h>

#include "arbiter/bucket/store.h"
#include "base/crc32c.h"
#include "base/mutant.h"
#include "sys/clock.h"

enum {
	BODY_SIZE = 512, /* about that of a slot */
	WRITERS = 3,
	RACES = 5,
	READERS = 2,
	LATE_TRIES = 2,
	LATE_HEAD_START_MS = 200, /* for the store to begin with the late write */
	LATE_OVERTAKE_MS = 800,	  /* for the newer one; some stores make it wait instead */
	POLL_MS = 10,
};

static_assert((int)TRIAL_WHY_SIZE == (int)STORE_WHY_SIZE, "the reason is copied whole");

struct session {
	struct store store;
	struct trial *result;
	char name[32];			 /* of the object */
	char etag[STOREREPLY_ETAG_SIZE]; /* its present one */
	const char *history;
	uint8_t body[WRITERS][BODY_SIZE]; /* of the write with the same index */
};

/* Begin to write new random bytes. */
static struct http_call *begin_put(struct session *s, uint32_t index, const char *etag, bool stall)
{
	const struct store_put put = { s->body[index], BODY_SIZE, etag, stall };

	while (getrandom(s->body[index], BODY_SIZE, 0) != BODY_SIZE)
		;
	return store_begin(&s->store, index, s->name, &put);
}

static const struct http_call *put(struct session *s, const char *etag)
{
	const struct http_call *c = begin_put(s, 0, etag, false);

	store_finish(&s->store, nullptr, nullptr);
	return c;
}

/* Note the ETag of an answer that must be a success. */
static bool take_success(struct session *s, const struct http_call *c)
{
	if (!storereply_is_success(&c->answer))
		return store_blame(&s->store, c);
	if (c->answer.etag[0] == 0)
		return store_fail(&s->store, FAILURE_NOT_A_STORE,
				  "the store answers without an ETag");
	memcpy(s->etag, c->answer.etag, sizeof(s->etag));
	if (c->answer.history != nullptr)
		s->history = c->answer.history;
	return true;
}

/* Read on two connections at once.  in: body, what the object must hold, or nullptr. */
static bool read_back(struct session *s, const uint8_t *body)
{
	for (uint32_t i = 0; i < READERS; i++)
		(void)store_begin(&s->store, i, s->name, nullptr);
	store_finish(&s->store, nullptr, nullptr);
	for (const struct http_call *c = s->store.http.call; c < s->store.http.call + READERS;
	     c++) {
		if (!take_success(s, c))
			return false;
		if (body != nullptr &&
		    (c->answer.size != BODY_SIZE || memcmp(c->answer.body, body, BODY_SIZE) != 0))
			return store_fail(&s->store, FAILURE_UNSUITABLE,
					  "a read has not shown the last write that succeeded");
	}
	return true;
}

/* The daemons aim their own check at the object "scratch" (B9). */
static bool try_access(struct session *s)
{
	const struct store_put scratch = { .body = s->body[0], .size = BODY_SIZE, .etag = "" };
	const struct http_call *c = store_begin(&s->store, 0, s->name, nullptr);

	store_finish(&s->store, nullptr, nullptr);
	if (storereply_is_missing(&c->answer))
		c = put(s, "");
	if (!take_success(s, c))
		return false;
	c = store_begin(&s->store, 0, "scratch", &scratch);
	store_finish(&s->store, nullptr, nullptr);
	if (!storereply_is_success(&c->answer) && !storereply_is_conflict(&c->answer))
		return store_blame(&s->store, c);
	return read_back(s, nullptr);
}

/* Ceph's gateway compares the quotes of an ETag too. */
static bool overwrite(struct session *s)
{
	const struct http_call *c = put(s, s->etag);

	if (c->answer.status == 412 && !s->store.bare_etags) {
		s->store.bare_etags = s->result->bare_etags = true;
		c = put(s, s->etag);
	}
	if (c->answer.status == 412)
		return store_fail(&s->store, FAILURE_CONDITIONS_IGNORED,
				  "the store has refused a write with the right ETag");
	return take_success(s, c);
}

/* An object from an earlier trial does not show what was switched on since, so write it anew. */
static bool try_history(struct session *s)
{
	s->history = nullptr;
	if (!overwrite(s) || !read_back(s, nullptr))
		return false;
	return s->history == nullptr ||
	       store_fail(&s->store, FAILURE_UNSUITABLE,
			  "the store announces %s for these objects, which can bring back an old "
			  "vote or delete the present one: turn that off. If the provider has no "
			  "such setting, choose another one",
			  s->history);
}

static bool is_refused(struct session *s, const char *etag, const char *what)
{
	const struct http_call *c = put(s, etag);

	if (storereply_is_success(&c->answer))
		return store_fail(
			&s->store, FAILURE_CONDITIONS_IGNORED,
			"the store has accepted a write with %s ETag: it ignores If-Match, "
			"so a late request could undo a decision",
			what);
	return storereply_is_conflict(&c->answer) || store_blame(&s->store, c);
}

static bool try_conditions(struct session *s)
{
	char old[STOREREPLY_ETAG_SIZE], wrong[STOREREPLY_ETAG_SIZE];
	uint8_t written[BODY_SIZE];

	memcpy(old, s->etag, sizeof(old));
	if (!overwrite(s))
		return false;
	memcpy(written, s->body[0], BODY_SIZE);
	store_wrong_etag(s->etag, wrong);
	return is_refused(s, wrong, "a wrong") && is_refused(s, old, "an old") &&
	       read_back(s, written);
}

/* Judge writes that had the same ETag. A store may refuse them all, and Ceph refuses with 500. */
static bool has_one_winner(struct session *s, uint32_t count, const char *otherwise)
{
	const uint8_t *winner = nullptr;

	store_finish(&s->store, nullptr, nullptr);
	for (uint32_t i = 0; i < count; i++) {
		const struct http_call *c = &s->store.http.call[i];

		if (storereply_is_success(&c->answer) && winner != nullptr)
			return store_fail(&s->store, FAILURE_CONDITIONS_IGNORED, "%s", otherwise);
		if (storereply_is_success(&c->answer))
			winner = s->body[i];
		else if (c->answer.status == 429)
			return store_blame(&s->store, c);
	}
	return read_back(s, winner);
}

/* Let the calls work for that long, or until this one has ended. */
static void work(struct session *s, const struct http_call *c, uint32_t ms)
{
	uint64_t end_ms = clock_now_ms() + ms;

	while (c->running && clock_now_ms() < end_ms)
		(void)http_work(&s->store.http, POLL_MS);
}

/* A write stalls in its body, and a second one overtakes it. */
static bool try_late_write(struct session *s)
{
	for (uint32_t n = 0; n < LATE_TRIES; n++) {
		struct http_call *late = begin_put(s, 0, s->etag, true);

		while (late->running && !late->stalled)
			(void)http_work(&s->store.http, POLL_MS);
		work(s, late, LATE_HEAD_START_MS);
		work(s, begin_put(s, 1, s->etag, false), LATE_OVERTAKE_MS);
		http_release(late);
		if (!has_one_winner(s, 2,
				    "the store has accepted a late write after a newer one: it "
				    "checks If-Match too early"))
			return false;
	}
	return true;
}

static bool try_race(struct session *s)
{
	for (uint32_t n = 0; n < RACES; n++) {
		for (uint32_t i = 0; i < WRITERS; i++)
			(void)begin_put(s, i, s->etag, false);
		if (!has_one_winner(s, WRITERS,
				    "the store has accepted two writes with the same ETag: it does "
				    "not check If-Match and write in one step"))
			return false;
	}
	return true;
}

static int compare_times(const void *a, const void *b)
{
	uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;

	return (x > y) - (x < y);
}

static bool try_rounds(struct session *s)
{
	uint32_t ms[TRIAL_ROUND_COUNT];

	for (uint32_t n = 0; n < TRIAL_ROUND_COUNT; n++) {
		uint64_t begin_us = clock_now_us();

		if (!take_success(s, put(s, s->etag)) || !read_back(s, s->body[0]))
			return false;
		ms[n] = (uint32_t)((clock_now_us() - begin_us) / 1000 + 1);
	}
	qsort(ms, TRIAL_ROUND_COUNT, sizeof(ms[0]), compare_times);
	s->result->best_round_ms = ms[0];
	s->result->median_round_ms = ms[TRIAL_ROUND_COUNT / 2];
	s->result->worst_round_ms = ms[TRIAL_ROUND_COUNT - 1];
	return true;
}

/* Each machine has an object of its own, so that several can test at once. A random name would
 * leave one more object each time, because the credentials need not allow to delete. */
static void choose_name(struct session *s)
{
	char host[256] = "";

	(void)gethostname(host, sizeof(host) - 1);
	(void)snprintf(s->name, sizeof(s->name), "trial-%08x",
		       crc32c_sum((const uint8_t *)host, strlen(host)));
}

/* An error that may pass repeats the whole step, so that it cannot hide a fault. */
static bool passes(struct session *s, enum trial_step step)
{
	static bool (*const steps[TRIAL_STEP_COUNT])(struct session *s) = {
		[TRIAL_ACCESS] = try_access,
		[TRIAL_HISTORY] = try_history,
		[TRIAL_CONDITIONS] = try_conditions,
		[TRIAL_LATE_WRITE] = try_late_write,
		[TRIAL_RACE] = try_race,
		[TRIAL_ROUNDS] = try_rounds,
	};

	if (steps[step](s))
		return true;
	for (uint32_t failures = 1;; failures++) {
		/* Throttling is among the faults that the trial looks for. */
		if (s->store.failure == FAILURE_THROTTLED ||
		    !store_may_try_again(&s->store, failures))
			return false;
		/* A write may have been carried out in spite of its error, so read the ETag. */
		if ((step == TRIAL_ACCESS || read_back(s, nullptr)) && steps[step](s))
			return true;
	}
}

bool trial_run(const char *address, const char *dir, struct trial *t)
{
	static struct session session;
	struct session *s = &session;

	memset(s, 0, sizeof(*s));
	memset(t, 0, sizeof(*t));
	s->result = t;
	choose_name(s);
	if (store_open_here(&s->store, address, dir))
		while (t->passed < TRIAL_STEP_COUNT && passes(s, t->passed))
			t->passed++;
	(void)storekey_expiry_date(&s->store.key, t->expiry);
	store_close(&s->store);
	if (t->passed == TRIAL_STEP_COUNT || !RULE(a_store_must_pass_its_trial))
		return true;
	t->failure = s->store.failure;
	memcpy(t->why, s->store.why, sizeof(t->why));
	return false;
}
