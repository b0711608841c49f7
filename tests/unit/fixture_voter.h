/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The production voter in its own process, with a mock of votequorum. The mock replaces vq.c,
 * ringtest.c and qdevice_lock.c of qarbd/voter.
 */
#ifndef QARB_TESTS_FIXTURE_VOTER_H
#define QARB_TESTS_FIXTURE_VOTER_H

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
#include "qarbd/shared/log.h"
#include "qarbd/voter/voter.h"

enum {
	REFUSE_VOTES = 1 << 20,
	INSTANCE = 0x1234,
	POLLS_MAX = 1024,
	REPEAT = 60,
	P = 250,
	HOLD_MS = 600,
};

struct mock {
	_Atomic bool up;
	_Atomic bool listening;
	_Atomic int32_t pid;
	_Atomic uint64_t skipped_ms; /* is added to the clock */
	_Atomic uint32_t rounds;     /* how often the voter has begun to wait */
	_Atomic uint32_t slow_polls; /* so many polls take 3 P each */
	_Atomic bool poll_hangs;
	_Atomic bool hanging; /* a poll does */
	_Atomic uint64_t ring_seq;
	_Atomic bool alone;	     /* node 1 is its only member */
	_Atomic bool unnamed;	     /* the newest ring was not announced yet */
	_Atomic bool echoes;	     /* messages go round the ring */
	_Atomic uint32_t other_ring; /* polls for a ring that is not there */
	_Atomic bool counted;	     /* a change of the quorum was not announced yet */
	_Atomic bool other;	     /* another device is registered */
	_Atomic uint32_t refuse;     /* bits of VQ_CONFLICTS, or REFUSE_VOTES */
	_Atomic bool nameless;	     /* the other device has no name */
	_Atomic bool model_net;
	_Atomic bool stock_runs; /* corosync-qdevice has its lock */
	_Atomic bool registered;
	_Atomic bool cast;
	_Atomic bool needs_vote; /* the ring does */
	_Atomic bool breaks;	 /* the ring does, with the next yes */
	_Atomic enum ring_test ring_test;
	_Atomic uint32_t releases;   /* of the token */
	_Atomic uint32_t peer_infos; /* requests about node 2 */
	_Atomic uint32_t count;
	struct {
		bool yes;
		uint64_t seq;
		uint64_t at_ms;
	} poll[POLLS_MAX];
	int fd;
};

static struct mock *mock;
static struct shm *shm;
static pid_t voter_pid;
static int life_ends[2];
static uint64_t stopped_at_ms; /* if not 0, only the test advances the clock */

/* ---- what the voter calls ---- */

static uint64_t announced_seq;

uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);

uint64_t __wrap_clock_now_ms(void)
{
	uint64_t real_ms = stopped_at_ms != 0 ? stopped_at_ms : __real_clock_now_ms();

	return real_ms + atomic_load(&mock->skipped_ms);
}

enum rc vq_connect(void)
{
	announced_seq = 0;
	return atomic_load(&mock->up) ? RC_OK : RC_GONE;
}

void vq_close(void)
{
}

int vq_fd(void)
{
	return mock->fd;
}

int32_t vq_server_pid(void)
{
	return atomic_load(&mock->pid);
}

enum rc vq_probe(void)
{
	return atomic_load(&mock->listening) ? RC_OK : RC_NOTFOUND;
}

bool qdevice_lock_hold(const char *)
{
	return !atomic_load(&mock->stock_runs);
}

enum rc vq_register(const char *name)
{
	if (strcmp(name, atomic_load(&mock->model_net) ? "Qdevice" : "qarb") != 0)
		return RC_BUSY;
	if (atomic_load(&mock->refuse) != 0)
		return RC_REFUSED;
	atomic_store(&mock->registered, true);
	return atomic_load(&mock->other) ? RC_BUSY : RC_OK;
}

enum rc vq_unregister(const char *)
{
	atomic_store(&mock->registered, false);
	return RC_OK;
}

enum rc vq_track(void)
{
	return RC_OK;
}

enum rc vq_dispatch(struct vq_changes *changes)
{
	uint64_t seq = atomic_load(&mock->ring_seq);
	uint64_t count;

	if (read(mock->fd, &count, sizeof(count)) < 0)
		count = 0;
	if (!atomic_load(&mock->up))
		return RC_GONE;
	changes->quorate_changed = atomic_exchange(&mock->counted, false);
	if (seq != announced_seq && !atomic_load(&mock->unnamed)) {
		announced_seq = seq;
		changes->ring_changed = true;
		changes->ring = (struct ring_id){ .seq = seq, .node_id = 1 };
		changes->members = (struct members){ .count = 2, .node_id = { 1, 2 } };
		if (atomic_load(&mock->alone))
			changes->members = (struct members){ .count = 1, .node_id = { 1 } };
	}
	return RC_OK;
}

enum rc vq_getinfo(uint32_t node_id, struct vq_info *info)
{
	atomic_fetch_add(&mock->peer_infos, node_id == 2);
	memset(info, 0, sizeof(*info));
	info->registered = atomic_load(&mock->registered) && atomic_load(&mock->refuse) == 0;
	info->cast_vote = atomic_load(&mock->cast);
	info->vote_is_spare = info->cast_vote && !atomic_load(&mock->needs_vote);
	info->conflicts = atomic_load(&mock->refuse) & ~(uint32_t)REFUSE_VOTES;
	(void)snprintf(info->device_name, sizeof(info->device_name), "%s",
		       atomic_load(&mock->other) || atomic_load(&mock->model_net) ? "Qdevice"
										  : "qarb");
	if (atomic_load(&mock->nameless))
		info->device_name[0] = 0;
	return atomic_load(&mock->up) ? RC_OK : RC_GONE;
}

enum rc vq_poll(const char *, bool yes, const struct ring_id *ring)
{
	uint32_t n = atomic_load(&mock->count);

	if (atomic_load(&mock->poll_hangs)) {
		atomic_store(&mock->hanging, true);
		(void)sleep(60);
	}
	if (atomic_load(&mock->slow_polls) != 0) {
		atomic_fetch_sub(&mock->slow_polls, 1);
		atomic_fetch_add(&mock->skipped_ms, 3 * (uint64_t)P);
	}
	if (!atomic_load(&mock->up))
		return RC_GONE;
	if (atomic_load(&mock->refuse) != 0)
		return RC_REFUSED;
	if (atomic_load(&mock->other))
		return RC_NOTFOUND;
	if (ring->seq != atomic_load(&mock->ring_seq)) {
		atomic_fetch_add(&mock->other_ring, 1);
		return RC_AGAIN;
	}
	atomic_store(&mock->cast, yes);
	if (yes && atomic_exchange(&mock->breaks, false))
		atomic_store(&mock->ring_test, RING_TEST_WAIT);
	if (n < POLLS_MAX) {
		mock->poll[n].yes = yes;
		mock->poll[n].seq = ring->seq;
		mock->poll[n].at_ms = clock_now_ms();
		atomic_store(&mock->count, n + 1);
	}
	return RC_OK;
}

enum rc vq_release_token(const char *)
{
	atomic_fetch_add(&mock->releases, 1);
	return RC_OK;
}

enum rc corosync_instance_get(uint64_t, uint64_t *instance)
{
	*instance = INSTANCE;
	return RC_OK;
}

void ringtest_open(void)
{
}

int ringtest_fd(void)
{
	atomic_fetch_add(&mock->rounds, 1);
	return -1;
}

void ringtest_dispatch(void)
{
}

void ringtest_new_ring(void)
{
}

enum ring_test ringtest_ask(uint32_t)
{
	return atomic_load(&mock->ring_test);
}

bool ringtest_echo(uint32_t, uint64_t *number)
{
	*number = 1;
	return atomic_load(&mock->echoes);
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
	(void)waitpid(voter_pid, nullptr, 0);
}

static int start(void **)
{
	static struct config config;

	mock = mmap(nullptr, sizeof(*mock), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		    0);
	assert_true(mock != MAP_FAILED);
	mock->fd = eventfd(0, EFD_NONBLOCK);
	atomic_store(&mock->up, true);
	atomic_store(&mock->listening, true);
	atomic_store(&mock->pid, (int32_t)getpid());
	atomic_store(&mock->ring_seq, 8);
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	shm = shm_create();
	assert_non_null(shm);
	assert_int_equal(pipe(life_ends), 0);
	shm->life_fd = life_ends[0];
	config.scheduler = SCHEDULER_OTHER;
	config.own_node_id = 1;
	config.policy.hold_ms = HOLD_MS;
	config.policy.sync_timeout_ms = 2250;
	config.policy.wait_ms = 30000;
	LATEST_PUT(&shm->config, &config);
	begin_voter();
	return 0;
}

/* With this clock, a busy machine lets no lease expire and no wait of the voter end. */
static inline int start_with_stopped_clock(void **state)
{
	stopped_at_ms = __real_clock_now_ms();
	return start(state);
}

static int end(void **)
{
	stopped_at_ms = 0;
	if (voter_pid > 0)
		kill_voter();
	(void)close(life_ends[0]);
	(void)close(life_ends[1]);
	(void)close(mock->fd);
	(void)munmap(mock, sizeof(*mock));
	return 0;
}

/* Advance the clock in small steps, and let the voter run after each one. */
static void pass_ms(uint64_t ms)
{
	for (uint64_t until = clock_now_ms() + ms; clock_now_ms() < until;) {
		uint32_t rounds = atomic_load(&mock->rounds);

		atomic_fetch_add(&mock->skipped_ms, 20);
		/* The first round may have begun before the clock was advanced. */
		for (int i = 0; atomic_load(&mock->rounds) < rounds + 2; i++) {
			assert_true(i < 600000);
			shm_wake(shm, PROC_VOTER);
			(void)usleep(100);
		}
	}
}

static void wait_a_moment(void)
{
	if (stopped_at_ms != 0)
		pass_ms(1);
	else
		(void)usleep(1000);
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
	p.host_life = INSTANCE;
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

static inline void new_ring(uint64_t seq)
{
	uint64_t one = 1;

	atomic_store(&mock->ring_seq, seq);
	assert_int_equal(write(mock->fd, &one, sizeof(one)), sizeof(one));
}

static uint32_t polls(bool yes)
{
	uint32_t n = 0;

	for (uint32_t i = 0; i < atomic_load(&mock->count); i++)
		n += mock->poll[i].yes == yes ? 1 : 0;
	return n;
}

static void wait_polls(bool yes, uint32_t wanted)
{
	uint64_t until = clock_now_ms() + 5000;

	while (polls(yes) < wanted && clock_now_ms() < until)
		wait_a_moment();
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
		wait_a_moment();
	assert_true(report().registered);
	assert_true(report().host_life == INSTANCE);
}

static inline void wait_ended(void)
{
	int status;

	assert_int_equal(waitpid(voter_pid, &status, 0), voter_pid);
	voter_pid = 0;
	assert_true(WIFEXITED(status));
}

#define VOTER_TEST(f) cmocka_unit_test_setup_teardown(f, start, end)
#define STEPPED_TEST(f) cmocka_unit_test_setup_teardown(f, start_with_stopped_clock, end)

#endif
