/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A worker and the commands with a mock store. Rules can be switched off: see BUCKET_RULES in
 * mk/tests.mk. */
#ifndef QARB_TESTS_FIXTURE_BUCKET_H
#define QARB_TESTS_FIXTURE_BUCKET_H

#ifndef MUTANT_ENABLE
#define MUTANT_ENABLE 1
#endif
#include <limits.h>
#include <netdb.h>

#include "fixture_tool.h"

#include "fixture_store.h"
#include "arbiter/access.h"
#include "arbiter/bucket/trial.h"
#include "arbiter/bucket/store.h"
#include "base/mutant.h"
#include "qarbctl/disk/disk.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum { PATIENCE_MS = 60000, IN_VAIN_MS = 2000 };
#define KEY_FILE "aws_access_key_id = FIRST\naws_secret_access_key = SECRET\n"

static struct shm *shm;
static struct config config;
static struct shm_disk disk;
static char target[BLKDEV_PATH_SIZE], folder[BLKDEV_PATH_SIZE];
static pid_t child;
static struct {
	atomic_bool no_names, no_libraries, no_threads;
	_Atomic uint64_t later_ms;
} *world;

int __real_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);
const char *__real_http_load(void);
const char *__wrap_http_load(void);
bool __real_thread_start(void *(*run)(void *user), void *user, size_t stack_size);
bool __wrap_thread_start(void *(*run)(void *user), void *user, size_t stack_size);

/* Whatever the name, no request leaves this machine. */
int __wrap_getaddrinfo(const char *, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list)
{
	return world->no_names ? EAI_NONAME : __real_getaddrinfo("127.0.0.1", service, hints, list);
}

uint64_t __wrap_clock_now_ms(void)
{
	return __real_clock_now_ms() + world->later_ms;
}

const char *__wrap_http_load(void)
{
	return world->no_libraries ? "no libcurl" : __real_http_load();
}

bool __wrap_thread_start(void *(*run)(void *user), void *user, size_t stack_size)
{
	return !world->no_threads && __real_thread_start(run, user, stack_size);
}

/* Wait for a condition.  returns: whether it came true. */
#define WITHIN(ms, condition)                                                                      \
	(__extension__({                                                                           \
		uint64_t end_ms = __real_clock_now_ms() + (ms);                                    \
		bool holds_;                                                                       \
		while (!(holds_ = (condition)) && __real_clock_now_ms() < end_ms)                  \
			(void)usleep(2000);                                                        \
		holds_;                                                                            \
	}))
/* For what a story judges. Without its rule it may never come, so the wait is short then. */
#define SOON(condition) WITHIN(MUTANT_SELECTED ? IN_VAIN_MS : PATIENCE_MS, condition)
/* For what must come, with or without the rule. */
#define AWAIT(condition) assert_true(WITHIN(PATIENCE_MS, condition))

static inline void save_credentials(const char *text)
{
	char path[BLKDEV_PATH_SIZE];

	assert_true(fixture_file("bucket.credentials", 0, path));
	assert_true(fixture_put(path, text, strlen(text), 0));
}

static inline void use_address(const char *bucket)
{
	(void)snprintf(target, sizeof(target), "%s/demo?endpoint=http://store.invalid:%u", bucket,
		       mock_port);
	memcpy(config.arbiter[0].device, target, sizeof(target));
}

static inline int begin(void **)
{
	world = mmap(nullptr, sizeof(*world), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS,
		     -1, 0);
	assert_true(world != MAP_FAILED);
	mock_start();
	fixture_path(".", folder);
	access_use_keys(folder);
	save_credentials(KEY_FILE);
	config = (struct config){ .policy = { .arbiter_count = 1, .hold_ms = 1000 },
				  .own_node_id = 1,
				  .scheduler = SCHEDULER_OTHER,
				  .cluster_name = "demo",
				  .arbiter[0].name = "bucket" };
	use_address("s3://votes");
	return 0;
}

static inline void kill_worker(void)
{
	if (child > 0) {
		(void)kill(child, SIGKILL);
		(void)waitpid(child, nullptr, 0);
	}
	child = 0;
}

static inline int end(void **)
{
	kill_worker();
	mock_stop();
	assert_true(mutant_select(nullptr));
	return 0;
}

static inline int init(void)
{
	return call(disk_main, "disk", "init", "--force", "--while-running", "--label", "b",
		    "--config", conf, target, nullptr);
}

/* The trial takes seconds, so most stories begin with the objects of one earlier init. */
static inline void make_disk(void)
{
	static struct mock_object objects[MOCK_OBJECTS];
	static bool made;

	if (!made && init() != 0)
		fail_msg("%s", err);
	if (!made)
		memcpy(objects, mock->object, sizeof(objects));
	made = true;
	memcpy(mock->object, objects, sizeof(objects));
	mock->puts = mock->gets = 0;
}

static inline void fork_worker(void)
{
	child = fork();
	assert_true(child >= 0);
	if (child != 0)
		return;
	log_init(shm, PROC_DISK0);
	worker_run(shm, 0);
	_exit(0);
}

static inline void start_daemon(void)
{
	shm = shm_create();
	assert_non_null(shm);
	shm->life_fd = -1;
	LATEST_PUT(&shm->config, &config);
	fork_worker();
}

static inline bool is_open(void)
{
	return LATEST_GET(&shm->diskio[0].disk, &disk) != 0 && disk.open;
}

static inline const struct shm_trouble *trouble(void)
{
	static struct shm_trouble t;

	if (LATEST_GET(&shm->diskio[0].trouble, &t) == 0)
		memset(&t, 0, sizeof(t));
	return &t;
}

static inline void submit(struct shm_io *io, uint64_t offset, uint32_t size)
{
	io->offset = offset;
	io->size = size;
	atomic_fetch_add(&io->submitted, 1);
}

static inline void submit_write(uint64_t sequence)
{
	const struct slot s = { .node_id = 1, .state = SLOT_RUNNING, .sequence = sequence };

	slotwire_encode(&s, disk.facts.uuid, 0, sequence % 2, shm->buffer[0]);
	submit(&shm->diskio[0].write, headwire_slot_offset(0, sequence % 2), SLOTWIRE_SIZE);
}

static inline void submit_read(void)
{
	submit(&shm->diskio[0].read, HEADWIRE_SLOT_OFFSET, 2 * SHM_PAIR_SIZE);
}

static inline enum rc outcome(const struct shm_io *io)
{
	shm_wake(shm, PROC_DISK0);
	return SOON(!shm_io_pending(io)) ? io->rc : RC_TIMEOUT;
}

static inline void await_success(const struct shm_io *io)
{
	shm_wake(shm, PROC_DISK0);
	AWAIT(!shm_io_pending(io));
	assert_int_equal(io->rc, RC_OK);
}

static inline void must_write(uint64_t sequence)
{
	submit_write(sequence);
	await_success(&shm->diskio[0].write);
}

static inline void must_read(void)
{
	submit_read();
	await_success(&shm->diskio[0].read);
}

static inline enum rc write_block(uint64_t sequence)
{
	submit_write(sequence);
	return outcome(&shm->diskio[0].write);
}

static inline enum rc read_slots(void)
{
	submit_read();
	return outcome(&shm->diskio[0].read);
}

static inline uint64_t sequence_in(const uint8_t *pair)
{
	static struct slot_read newest;
	uint64_t fingerprint;

	assert_int_equal(slotwire_choose(pair, disk.facts.uuid, 0, &newest, &fingerprint), RC_OK);
	return newest.slot.sequence;
}

static inline uint64_t sequence_read(void)
{
	return sequence_in(shm->buffer[0] + SHM_WRITE_SIZE);
}

static inline uint64_t sequence_stored(void)
{
	static struct bucket_object o;
	const struct mock_object *stored = mock_find("slot-0");

	assert_int_equal(bucketwire_decode(stored->body, stored->size, &o), RC_OK);
	return sequence_in(o.pair);
}

/* The worker has opened the bucket, and has read the slots. */
static inline void start_and_read(void)
{
	start_daemon();
	AWAIT(is_open());
	must_read();
}

#define with_store(test) cmocka_unit_test_setup_teardown(test, begin, end)

#endif
