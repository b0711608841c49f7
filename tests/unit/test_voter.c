/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The production voter, in a process of its own, with a mock of votequorum. The mock is in this
 * file and replaces vq.c, corosync_instance.c and ringtest.c of shell/voter.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>
#include <signal.h>
#include <sys/eventfd.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/clock.h"
#include "qarbd/voter/corosync_instance.h"
#include "qarbd/shared/log.h"
#include "qarbd/voter/ringtest.h"
#include "qarbd/voter/voter.h"
#include "qarbd/voter/vq.h"

enum {
	REFUSE_VOTES = 1 << 20,
	LIFE = 0x1234,
	POLLS_MAX = 1024,
	REPEAT = 60,
	P = 250,
	HOLD_MS = 600,
};

struct played {
	_Atomic bool up;
	_Atomic bool listening;
	_Atomic int32_t pid;
	_Atomic uint64_t skipped_ms; /* is added to the clock */
	_Atomic uint32_t rounds;     /* how often the voter has begun to wait */
	_Atomic uint32_t slow_polls; /* so many polls take 3 P each */
	_Atomic bool poll_hangs;
	_Atomic uint64_t ring_seq;
	_Atomic bool alone;	     /* node 1 is its only member */
	_Atomic bool unnamed;	     /* the newest ring was not announced yet */
	_Atomic uint32_t other_ring; /* polls for a ring that is not there */
	_Atomic bool counted;	     /* a change of the quorum was not announced yet */
	_Atomic bool other;	     /* another device is registered */
	_Atomic uint32_t refuse;     /* bits of enum vq_against, or REFUSE_VOTES */
	_Atomic bool nameless;	     /* the other device has no name */
	_Atomic bool registered;
	_Atomic bool cast;
	_Atomic bool breaks; /* the ring does, with the next yes */
	_Atomic enum ring_test ring_test;
	_Atomic uint32_t count;
	struct {
		bool yes;
		uint64_t seq;
		uint64_t at_ms;
	} poll[POLLS_MAX];
	int fd;
};

static struct played *played;
static struct shm *shm;
static pid_t voter_pid;
static int life_ends[2];

/* ---- what the voter calls ---- */

static uint64_t announced_seq;

uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);

uint64_t __wrap_clock_now_ms(void)
{
	return __real_clock_now_ms() + atomic_load(&played->skipped_ms);
}

enum rc vq_connect(void)
{
	announced_seq = 0;
	return atomic_load(&played->up) ? RC_OK : RC_GONE;
}

void vq_close(void)
{
}

int vq_fd(void)
{
	return played->fd;
}

int32_t vq_server_pid(void)
{
	return atomic_load(&played->pid);
}

enum rc vq_probe(void)
{
	return atomic_load(&played->listening) ? RC_OK : RC_NOTFOUND;
}

enum rc vq_register(const char *name)
{
	if (strcmp(name, "qarb") != 0)
		return RC_BUSY;
	if (atomic_load(&played->refuse) != 0)
		return RC_REFUSED;
	atomic_store(&played->registered, true);
	return atomic_load(&played->other) ? RC_BUSY : RC_OK;
}

enum rc vq_unregister(const char *name)
{
	(void)name;
	atomic_store(&played->registered, false);
	return RC_OK;
}

enum rc vq_track(void)
{
	return RC_OK;
}

enum rc vq_dispatch(struct vq_news *news)
{
	uint64_t seq = atomic_load(&played->ring_seq);
	uint64_t count;

	if (read(played->fd, &count, sizeof(count)) < 0)
		count = 0;
	if (!atomic_load(&played->up))
		return RC_GONE;
	news->quorate_changed = atomic_exchange(&played->counted, false);
	if (seq != announced_seq && !atomic_load(&played->unnamed)) {
		announced_seq = seq;
		news->ring_changed = true;
		news->ring = (struct ring_id){ .seq = seq, .node_id = 1 };
		news->members = (struct members){ .count = 2, .node_id = { 1, 2 } };
		if (atomic_load(&played->alone))
			news->members = (struct members){ .count = 1, .node_id = { 1 } };
	}
	return RC_OK;
}

enum rc vq_getinfo(uint32_t node_id, struct vq_info *info)
{
	(void)node_id;
	memset(info, 0, sizeof(*info));
	info->registered = atomic_load(&played->registered) && atomic_load(&played->refuse) == 0;
	info->cast_vote = atomic_load(&played->cast);
	info->against = atomic_load(&played->refuse) & ~(uint32_t)REFUSE_VOTES;
	(void)snprintf(info->device_name, sizeof(info->device_name), "%s",
		       atomic_load(&played->other) ? "Qdevice" : "qarb");
	if (atomic_load(&played->nameless))
		info->device_name[0] = 0;
	return atomic_load(&played->up) ? RC_OK : RC_GONE;
}

enum rc vq_poll(const char *name, bool yes, const struct ring_id *ring)
{
	uint32_t n = atomic_load(&played->count);

	(void)name;
	if (atomic_load(&played->poll_hangs))
		(void)sleep(60);
	if (atomic_load(&played->slow_polls) != 0) {
		atomic_fetch_sub(&played->slow_polls, 1);
		atomic_fetch_add(&played->skipped_ms, 3 * (uint64_t)P);
	}
	if (!atomic_load(&played->up))
		return RC_GONE;
	if (atomic_load(&played->refuse) != 0)
		return RC_REFUSED;
	if (atomic_load(&played->other))
		return RC_NOTFOUND;
	if (ring->seq != atomic_load(&played->ring_seq)) {
		atomic_fetch_add(&played->other_ring, 1);
		return RC_AGAIN;
	}
	atomic_store(&played->cast, yes);
	if (yes && atomic_exchange(&played->breaks, false))
		atomic_store(&played->ring_test, RING_TEST_WAIT);
	if (n < POLLS_MAX) {
		played->poll[n].yes = yes;
		played->poll[n].seq = ring->seq;
		played->poll[n].at_ms = clock_now_ms();
		atomic_store(&played->count, n + 1);
	}
	return RC_OK;
}

enum rc corosync_instance_get(uint64_t fresh, uint64_t *life)
{
	(void)fresh;
	*life = LIFE;
	return RC_OK;
}

void ringtest_open(void)
{
}

int ringtest_fd(void)
{
	atomic_fetch_add(&played->rounds, 1);
	return -1;
}

void ringtest_dispatch(void)
{
}

void ringtest_new_ring(void)
{
}

enum ring_test ringtest_ask(uint32_t own_node_id)
{
	(void)own_node_id;
	return atomic_load(&played->ring_test);
}

/* ---- what the tests do ---- */

static void begin_voter(void)
{
	voter_pid = fork();
	assert_true(voter_pid >= 0);
	if (voter_pid == 0) {
		(void)close(life_ends[1]);
		log_init(shm, PROC_VOTER);
		voter_run(shm);
		_exit(0);
	}
}

static void kill_voter(void)
{
	(void)kill(voter_pid, SIGKILL);
	(void)waitpid(voter_pid, NULL, 0);
}

static int start(void **state)
{
	static struct config config;

	(void)state;
	played = mmap(NULL, sizeof(*played), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		      0);
	assert_true(played != MAP_FAILED);
	played->fd = eventfd(0, EFD_NONBLOCK);
	atomic_store(&played->up, true);
	atomic_store(&played->listening, true);
	atomic_store(&played->pid, (int32_t)getpid());
	atomic_store(&played->ring_seq, 8);
	atomic_store(&played->ring_test, RING_TEST_PASSED);
	shm = shm_create();
	assert_non_null(shm);
	assert_int_equal(pipe(life_ends), 0);
	shm->life_fd = life_ends[0];
	config.scheduler = SCHEDULER_OTHER;
	config.own_node_id = 1;
	config.policy.hold_ms = HOLD_MS;
	LATEST_PUT(&shm->config, &config);
	begin_voter();
	return 0;
}

static int end(void **state)
{
	(void)state;
	if (voter_pid > 0)
		kill_voter();
	(void)close(life_ends[0]);
	(void)close(life_ends[1]);
	(void)close(played->fd);
	(void)munmap(played, sizeof(*played));
	return 0;
}

/* Advance the clock in small steps, and let the voter run after each one. */
static void pass_ms(uint64_t ms)
{
	for (uint64_t until = clock_now_ms() + ms; clock_now_ms() < until;) {
		uint32_t rounds = atomic_load(&played->rounds);

		atomic_fetch_add(&played->skipped_ms, 20);
		/* The first round may have begun before the clock was advanced. */
		for (int i = 0; atomic_load(&played->rounds) < rounds + 2; i++) {
			assert_true(i < 50000);
			shm_wake(shm, PROC_VOTER);
			(void)usleep(100);
		}
	}
}

static uint32_t ahead_ms = 60000;

/* in: next, the members of a later ring in which a yes holds as well. */
static void publish_next(uint64_t generation, enum answer answer, uint64_t seq, uint64_t for_ms,
			 const struct members *next)
{
	struct publication p;

	memset(&p, 0, sizeof(p));
	p.generation = generation;
	p.answer = answer;
	p.ring = (struct ring_id){ .seq = seq, .node_id = 1 };
	p.host_life = LIFE;
	p.until_ms = clock_now_ms() + for_ms;
	p.poll_ms = P;
	p.repeat_ms = REPEAT;
	p.next = *next;
	p.ahead_ms = ahead_ms;
	LATEST_PUT(&shm->publication, &p);
	shm_wake(shm, PROC_VOTER);
}

static void publish(uint64_t generation, enum answer answer, uint64_t seq, uint64_t for_ms)
{
	static const struct members none;

	publish_next(generation, answer, seq, for_ms, &none);
}

static void new_ring(uint64_t seq)
{
	uint64_t one = 1;

	atomic_store(&played->ring_seq, seq);
	assert_int_equal(write(played->fd, &one, sizeof(one)), sizeof(one));
}

static uint32_t polls(bool yes)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < atomic_load(&played->count); i++)
		n += played->poll[i].yes == yes ? 1 : 0;
	return n;
}

static void wait_polls(bool yes, uint32_t wanted)
{
	uint64_t until = clock_now_ms() + 5000;

	while (polls(yes) < wanted && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(polls(yes) >= wanted);
}

static struct voter_report report(void)
{
	struct voter_report r;

	memset(&r, 0, sizeof(r));
	(void)LATEST_GET(&shm->voter, &r);
	return r;
}

static void wait_connected(void)
{
	uint64_t until = clock_now_ms() + 5000;

	while (!(report().registered && report().ring.seq != 0) && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(report().registered);
	assert_true(report().host_life == LIFE);
}

/* returns: whether a line that holds the words was logged since the last call, within a while. */
static bool said(const char *words, uint32_t *lines)
{
	uint64_t until = clock_now_ms() + 3000;
	struct log_record r;

	while (clock_now_ms() < until) {
		while (queue_take(&shm->says[PROC_VOTER].queue, &r, sizeof(r)) != 0) {
			*lines += 1;
			if (strstr(r.text, words) != NULL)
				return true;
		}
		(void)usleep(1000);
	}
	return false;
}

static void wait_registered(bool wanted)
{
	uint64_t until = clock_now_ms() + 5000;

	while (report().registered != wanted && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(report().registered == wanted);
}

/* The device is lost and another one has its place: the flag alone does not show whose it is. */
static void another_device_is_named_and_ours_comes_back_when_it_is_gone(void **state)
{
	uint32_t lines = 0;

	(void)state;
	wait_connected();
	atomic_store(&played->other, true);
	publish(1, ANSWER_NO, 8, 0);
	wait_registered(false);
	assert_true(said("'Qdevice'", &lines));
	pass_ms(700);
	assert_false(report().registered);
	assert_int_equal(queue_take(&shm->says[PROC_VOTER].queue, &(struct log_record){ 0 },
				    sizeof(struct log_record)),
			 0);
	atomic_store(&played->other, false);
	wait_registered(true);
	assert_true(said("has taken the quorum device", &lines));
	wait_polls(false, 1);
}

static void a_refusal_is_explained_by_its_key_once_and_ends(void **state)
{
	static const struct {
		uint32_t refuse;
		const char *key;
	} why[] = {
		{ VQ_TWO_NODE, "quorum.two_node" },
		{ VQ_AUTO_TIE_BREAKER, "quorum.auto_tie_breaker" },
		{ VQ_LAST_MAN_STANDING, "quorum.last_man_standing" },
		{ VQ_ALLOW_DOWNSCALE, "quorum.allow_downscale" },
		{ REFUSE_VOTES, "quorum.device.votes" },
	};
	struct log_record r;

	(void)state;
	wait_connected();
	publish(1, ANSWER_YES, 8, 600000);
	wait_polls(true, 1);
	/* skip the warnings about missing permissions */
	while (queue_take(&shm->says[PROC_VOTER].queue, &r, sizeof(r)) != 0)
		;
	for (size_t i = 0; i < ARRAY_SIZE(why); i++) {
		uint32_t lines = 0;

		atomic_store(&played->refuse, why[i].refuse);
		assert_true(said(why[i].key, &lines));
		assert_int_equal(lines, 1);
	}
	wait_registered(false);
	atomic_store(&played->refuse, 0);
	wait_registered(true);
	wait_polls(true, polls(true) + 1);
}

static void nothing_is_polled_before_something_is_published(void **state)
{
	(void)state;
	wait_connected();
	pass_ms(300);
	assert_int_equal(atomic_load(&played->count), 0);
}

static void a_silence_is_kept_and_ends_with_no(void **state)
{
	uint64_t until;

	(void)state;
	wait_connected();
	until = clock_now_ms() + 300;
	publish(1, ANSWER_SILENT, 8, 300);
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
	assert_true(played->poll[0].at_ms + 1 >= until);
}

static void a_yes_is_polled_at_once_and_repeated(void **state)
{
	(void)state;
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 4);
	assert_int_equal(polls(false), 0);
	assert_int_equal(played->poll[0].seq, 8);
}

static void the_answer_is_repeated_at_once_when_the_quorum_changes(void **state)
{
	struct publication p = { .generation = 1,
				 .answer = ANSWER_NO,
				 .ring = { .seq = 8, .node_id = 1 },
				 .host_life = LIFE,
				 .poll_ms = P,
				 .repeat_ms = 60000 };

	(void)state;
	wait_connected();
	LATEST_PUT(&shm->publication, &p);
	shm_wake(shm, PROC_VOTER);
	wait_polls(false, 1);
	atomic_store(&played->counted, true);
	new_ring(8);
	wait_polls(false, 2);
}

static void a_yes_ends_by_itself_when_the_decider_is_silent(void **state)
{
	uint64_t until;

	(void)state;
	wait_connected();
	until = clock_now_ms() + 250;
	publish(1, ANSWER_YES, 8, 250);
	wait_polls(false, 1);
	for (uint32_t i = 0; i < atomic_load(&played->count); i++)
		if (played->poll[i].yes)
			assert_true(played->poll[i].at_ms <= until + P);
	/* And stays ended. */
	assert_false(played->poll[atomic_load(&played->count) - 1].yes);
}

static void a_new_ring_is_not_polled_for_with_the_old_answer(void **state)
{
	uint32_t before;

	(void)state;
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	new_ring(12);
	while (report().ring.seq != 12)
		(void)usleep(1000);
	before = atomic_load(&played->count);
	pass_ms(400);
	assert_int_equal(atomic_load(&played->count), before);
	publish(2, ANSWER_YES, 12, 60000);
	wait_polls(true, before + 1);
	assert_int_equal(played->poll[before].seq, 12);
}

static void who_is_left_alone_polls_for_the_next_ring_before_it_forms(void **state)
{
	static const struct members alone = { 1, { 1 } };
	struct event_poll e;
	bool ahead = false;

	(void)state;
	wait_connected();
	publish_next(1, ANSWER_YES, 8, 60000, &alone);
	wait_polls(true, 1);
	for (int i = 0; i < 5000 && atomic_load(&played->other_ring) < 20; i++)
		(void)usleep(1000);
	assert_true(atomic_load(&played->other_ring) >= 20);
	/* The ring is there, and votequorum has not named it. */
	atomic_store(&played->unnamed, true);
	atomic_store(&played->alone, true);
	atomic_store(&played->ring_seq, 12);
	for (int i = 0; i < 5000 && !ahead; i++) {
		while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
			ahead = ahead || (e.ahead && e.ok && e.ring.seq == 12);
		(void)usleep(1000);
	}
	assert_true(ahead);
}

static void polling_for_a_ring_that_does_not_form_ends(void **state)
{
	static const struct members alone = { 1, { 1 } };
	uint32_t before;

	(void)state;
	wait_connected();
	ahead_ms = 500;
	publish_next(1, ANSWER_YES, 8, 60000, &alone);
	ahead_ms = 60000;
	pass_ms(1500);
	before = atomic_load(&played->other_ring);
	assert_int_not_equal(before, 0);
	pass_ms(200);
	assert_int_equal(atomic_load(&played->other_ring), before);
}

static void a_ring_that_was_decided_ahead_is_polled_for_at_once(void **state)
{
	static const struct members both = { 2, { 1, 2 } };
	uint32_t before;

	(void)state;
	wait_connected();
	publish_next(1, ANSWER_YES, 8, 60000, &both);
	wait_polls(true, 1);
	pass_ms(100);
	assert_int_equal(atomic_load(&played->other_ring), 0);
	new_ring(12);
	while (report().ring.seq != 12)
		(void)usleep(1000);
	before = atomic_load(&played->count);
	wait_polls(true, polls(true) + 1);
	assert_int_equal(played->poll[before].seq, 12);
}

/* Its decider was stopped before it knew of this corosync, which may count a dead daemon's yes. */
static void without_any_publication_the_voter_says_no_by_itself(void **state)
{
	(void)state;
	wait_connected();
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
}

/* A "no" would cost the quorum that the slow yes has kept. */
static void a_yes_that_took_long_is_kept_while_its_time_lasts(void **state)
{
	(void)state;
	wait_connected();
	atomic_store(&played->slow_polls, 2);
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	wait_polls(true, 3);
	assert_int_equal(polls(false), 0);
}

/* If the decider does not learn of a yes, it assumes that the vote has expired. */
static void a_yes_is_not_polled_when_its_report_finds_no_room(void **state)
{
	struct event_poll e = { .answer = ANSWER_YES };

	(void)state;
	wait_connected();
	while (queue_put(&shm->polls.queue, &e, sizeof(e)))
		;
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(false, 1);
	assert_int_equal(polls(true), 0);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) != 0)
		;
	publish(2, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
}

static void a_yes_that_outlasts_its_publication_is_taken_back(void **state)
{
	struct event_poll e;
	bool late_yes = false;
	bool no_after = false;

	(void)state;
	wait_connected();
	atomic_store(&played->slow_polls, 2);
	publish(1, ANSWER_YES, 8, 2 * P);
	wait_polls(true, 1);
	wait_polls(false, 1);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e)) {
		late_yes = late_yes || (e.answer == ANSWER_YES && e.end_ms - e.start_ms > P);
		no_after = no_after || (late_yes && e.answer == ANSWER_NO && e.ok);
	}
	assert_true(late_yes);
	assert_true(no_after);
}

static void a_broken_connection_proves_nothing(void **state)
{
	(void)state;
	wait_connected();
	atomic_store(&played->up, false);
	new_ring(8);
	while (report().connected)
		(void)usleep(1000);
	pass_ms(300);
	assert_true(report().host_life == LIFE);
	atomic_store(&played->up, true);
	while (!report().connected)
		(void)usleep(1000);
	assert_true(report().host_life == LIFE);
}

static void a_votequorum_that_no_longer_listens_is_gone(void **state)
{
	uint64_t until;

	(void)state;
	wait_connected();
	atomic_store(&played->listening, false);
	atomic_store(&played->up, false);
	new_ring(8);
	until = clock_now_ms() + 5000;
	while (report().host_life != 0 && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(report().host_life == 0);
}

static void a_yes_under_way_when_the_voter_was_killed_counts_as_polled(void **state)
{
	struct event_poll e;
	bool found = false;

	(void)state;
	wait_connected();
	atomic_store(&played->poll_hangs, true);
	publish(1, ANSWER_YES, 8, 60000);
	while (atomic_load(&shm->poll_started_ms) == 0)
		(void)usleep(1000);
	(void)usleep(50000);
	kill_voter();
	assert_true(atomic_load(&shm->poll_started_ms) != 0);
	atomic_store(&played->poll_hangs, false);
	publish(2, ANSWER_NO, 8, 0);
	begin_voter();
	wait_polls(false, 1);
	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
		found = found || (e.answer == ANSWER_YES && e.ok && e.turning_on);
	assert_true(found);
}

static void wait_ended(void)
{
	int status;

	assert_int_equal(waitpid(voter_pid, &status, 0), voter_pid);
	voter_pid = 0;
	assert_true(WIFEXITED(status));
}

static void a_dead_supervisor_ends_the_yes_and_the_voter(void **state)
{
	(void)state;
	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	assert_int_equal(polls(false), 0);
	(void)close(life_ends[1]);
	life_ends[1] = -1;
	wait_ended();
	assert_false(played->poll[atomic_load(&played->count) - 1].yes);
}

static void the_device_is_registered_only_in_a_ring_that_carries_messages(void **state)
{
	(void)state;
	kill_voter();
	atomic_store(&played->registered, false);
	atomic_store(&played->ring_test, RING_TEST_SYNC);
	begin_voter();
	pass_ms(200);
	atomic_store(&played->ring_test, RING_TEST_WAIT);
	pass_ms(200);
	assert_false(atomic_load(&played->registered));
	atomic_store(&played->ring_test, RING_TEST_PASSED);
	publish(1, ANSWER_NO, 8, 0);
	wait_polls(false, 1);
	assert_true(atomic_load(&played->registered));
}

/* The synchronisation may be waiting for its poll. */
static void a_restarted_voter_takes_its_device_over_during_a_synchronisation(void **state)
{
	(void)state;
	wait_connected();
	kill_voter();
	atomic_store(&played->ring_test, RING_TEST_SYNC);
	publish(1, ANSWER_YES, 8, 60000);
	begin_voter();
	wait_polls(true, 1);
}

/* returns: the last report of a poll. */
static struct event_poll last_report(void)
{
	static struct event_poll last;
	struct event_poll e;

	while (queue_take(&shm->polls.queue, &e, sizeof(e)) == sizeof(e))
		last = e;
	return last;
}

static void a_yes_waits_for_the_ring_and_is_reported_until_it_is_confirmed(void **state)
{
	(void)state;
	wait_connected();
	atomic_store(&played->ring_test, RING_TEST_WAIT);
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(false, 3);
	assert_int_equal(polls(true), 0);
	atomic_store(&played->breaks, true);
	atomic_store(&played->ring_test, RING_TEST_PASSED);
	wait_polls(true, 1);
	publish(2, ANSWER_NO, 8, 0);
	wait_polls(false, polls(false) + 2);
	assert_true(last_report().turning_on);
	atomic_store(&played->ring_test, RING_TEST_PASSED);
	wait_polls(false, polls(false) + 3);
	assert_false(last_report().turning_on);
}

static void begin_to_leave(void)
{
	wait_connected();
	atomic_store(&played->ring_test, RING_TEST_WAIT);
	atomic_store(&shm->left, 1);
	atomic_store(&shm->ending, 1);
	shm_wake(shm, PROC_VOTER);
	wait_polls(false, 1);
}

static void a_stop_in_a_broken_ring_leaves_the_device_registered(void **state)
{
	(void)state;
	begin_to_leave();
	pass_ms(20);
	atomic_fetch_add(&played->skipped_ms, 2000);
	wait_ended();
	assert_true(atomic_load(&played->registered));
}

static void a_stop_answers_the_next_ring_and_then_unregisters(void **state)
{
	(void)state;
	begin_to_leave();
	new_ring(12);
	while (played->poll[atomic_load(&played->count) - 1].seq != 12)
		wait_polls(false, polls(false) + 1);
	assert_true(atomic_load(&played->registered));
	atomic_store(&played->ring_test, RING_TEST_PASSED);
	wait_ended();
	assert_false(atomic_load(&played->registered));
}

static void a_device_without_a_name_asks_for_a_restart_of_corosync(void **state)
{
	uint32_t lines = 0;

	(void)state;
	wait_connected();
	atomic_store(&played->nameless, true);
	atomic_store(&played->other, true);
	publish(1, ANSWER_NO, 8, 0);
	assert_true(said("restart corosync on this node", &lines));
	assert_string_equal(report().other_device, "(no name)");
}

#define VOTER_TEST(f) cmocka_unit_test_setup_teardown(f, start, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		VOTER_TEST(nothing_is_polled_before_something_is_published),
		VOTER_TEST(a_silence_is_kept_and_ends_with_no),
		VOTER_TEST(a_yes_is_polled_at_once_and_repeated),
		VOTER_TEST(the_answer_is_repeated_at_once_when_the_quorum_changes),
		VOTER_TEST(a_yes_ends_by_itself_when_the_decider_is_silent),
		VOTER_TEST(a_new_ring_is_not_polled_for_with_the_old_answer),
		VOTER_TEST(who_is_left_alone_polls_for_the_next_ring_before_it_forms),
		VOTER_TEST(polling_for_a_ring_that_does_not_form_ends),
		VOTER_TEST(a_ring_that_was_decided_ahead_is_polled_for_at_once),
		VOTER_TEST(without_any_publication_the_voter_says_no_by_itself),
		VOTER_TEST(a_yes_that_took_long_is_kept_while_its_time_lasts),
		VOTER_TEST(a_yes_is_not_polled_when_its_report_finds_no_room),
		VOTER_TEST(a_yes_that_outlasts_its_publication_is_taken_back),
		VOTER_TEST(a_broken_connection_proves_nothing),
		VOTER_TEST(a_votequorum_that_no_longer_listens_is_gone),
		VOTER_TEST(a_yes_under_way_when_the_voter_was_killed_counts_as_polled),
		VOTER_TEST(a_dead_supervisor_ends_the_yes_and_the_voter),
		VOTER_TEST(another_device_is_named_and_ours_comes_back_when_it_is_gone),
		VOTER_TEST(a_refusal_is_explained_by_its_key_once_and_ends),
		VOTER_TEST(the_device_is_registered_only_in_a_ring_that_carries_messages),
		VOTER_TEST(a_restarted_voter_takes_its_device_over_during_a_synchronisation),
		VOTER_TEST(a_yes_waits_for_the_ring_and_is_reported_until_it_is_confirmed),
		VOTER_TEST(a_stop_in_a_broken_ring_leaves_the_device_registered),
		VOTER_TEST(a_stop_answers_the_next_ring_and_then_unregisters),
		VOTER_TEST(a_device_without_a_name_asks_for_a_restart_of_corosync),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
