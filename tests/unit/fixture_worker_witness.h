/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A disk worker in a child process, its witness, and the requests of the deciding process. */
#ifndef QARB_TESTS_FIXTURE_WORKER_WITNESS_H
#define QARB_TESTS_FIXTURE_WORKER_WITNESS_H

#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include "fixture_tool.h"

#include "fixture_witness.h"
#include "arbiter/access.h"
#include "arbiter/witness/witness.h"
#include "arbiter/witness/witness.h"
#include "qarbctl/disk/disk.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker.h"
#include "sys/clock.h"

enum { PATIENCE_MS = 60000 }; /* for what must happen; only a failing test waits this long */

static struct shm *shm;
static struct config config;
static char target[BLKDEV_PATH_SIZE];
static uint32_t port;
static pid_t child;
static useconds_t lookup_us;
static char moved[BLKDEV_PATH_SIZE]; /* if this file exists, moving.invalid has its new address */

int __real_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);

int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list)
{
	(void)usleep(lookup_us);
	if (strcmp(host, "nohost.invalid") == 0)
		return EAI_NONAME;
	if (strcmp(host, "moving.invalid") == 0)
		host = access(moved, F_OK) == 0 ? "127.0.0.1" : "127.0.0.2";
	return __real_getaddrinfo(host, service, hints, list);
}

/* Shared with the worker: what it does, and the faults that it meets. */
static struct {
	atomic_uint connections;
	atomic_uint reads;
	atomic_uint read_size;
	bool no_window;	 /* like a plain NBD server */
	bool wrong_step; /* the witness then ends each connection at its first write */
	bool patient;	 /* no handshake times out */
	atomic_uint probes;
	atomic_bool greeted; /* a handshake has begun */
	atomic_uint idle_ms; /* how long it has chosen to wait until then */
} *spy;

enum rc __real_witness_connect(struct witness *w, const struct witness_params *params);
enum rc __wrap_witness_connect(struct witness *w, const struct witness_params *params);
struct transfer __real_mirror_write(struct mirror *m, struct transfer blocks);
struct transfer __wrap_mirror_write(struct mirror *m, struct transfer blocks);
int64_t __real_nbd_get_size(struct nbd_handle *h);
int64_t __wrap_nbd_get_size(struct nbd_handle *h);
int64_t __real_nbd_aio_pread(struct nbd_handle *h, void *data, size_t size, uint64_t offset,
			     nbd_completion_callback done, uint32_t flags);
int64_t __wrap_nbd_aio_pread(struct nbd_handle *h, void *data, size_t size, uint64_t offset,
			     nbd_completion_callback done, uint32_t flags);

enum rc __wrap_witness_connect(struct witness *w, const struct witness_params *params)
{
	struct witness_params changed = *params;

	if (spy->patient)
		changed.timeout_ms = 10 * PATIENCE_MS;
	spy->connections++;
	return __real_witness_connect(w, &changed);
}

struct transfer __wrap_mirror_write(struct mirror *m, struct transfer blocks)
{
	m->step = (uint8_t)(m->step + spy->wrong_step);
	return __real_mirror_write(m, blocks);
}

int64_t __real_nbd_aio_flush(struct nbd_handle *h, nbd_completion_callback done, uint32_t flags);
int64_t __wrap_nbd_aio_flush(struct nbd_handle *h, nbd_completion_callback done, uint32_t flags);

int64_t __wrap_nbd_aio_flush(struct nbd_handle *h, nbd_completion_callback done, uint32_t flags)
{
	spy->probes++;
	return __real_nbd_aio_flush(h, done, flags);
}

int64_t __wrap_nbd_get_size(struct nbd_handle *h)
{
	return spy->no_window ? HEADWIRE_DISK_SIZE : __real_nbd_get_size(h);
}

int64_t __wrap_nbd_aio_pread(struct nbd_handle *h, void *data, size_t size, uint64_t offset,
			     nbd_completion_callback done, uint32_t flags)
{
	spy->read_size = (unsigned int)size;
	spy->reads++;
	return __real_nbd_aio_pread(h, data, size, offset, done, flags);
}

static inline void make_disk(const char *cluster, const char *force)
{
	if (call(disk_main, "disk", "init", "--label", "w1", "--cluster", cluster, "--config", conf,
		 target, force, nullptr) != 0)
		fail_msg("%s", err);
}

static inline int begin(void **)
{
	lookup_us = 0;
	spy = mmap(nullptr, sizeof(*spy), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		   0);
	assert_true(spy != MAP_FAILED);
	port = witness_free_port();
	witness_start_at(port, "off");
	(void)snprintf(target, sizeof(target), "witness:127.0.0.1:%u/demo?tls=off", port);
	memset(&config, 0, sizeof(config));
	config.policy.arbiter_count = 1;
	config.policy.hold_ms = 450;
	config.own_node_id = 1;
	config.scheduler = SCHEDULER_OTHER;
	(void)snprintf(config.cluster_name, sizeof(config.cluster_name), "demo");
	(void)snprintf(config.arbiter[0].name, NAME_SIZE, "w1");
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device), "%s", target);
	shm = shm_create();
	assert_non_null(shm);
	shm->life_fd = -1;
	return 0;
}

static inline void worker_start(void)
{
	LATEST_PUT(&shm->config, &config);
	child = fork();
	assert_true(child >= 0);
	if (child != 0)
		return;
	log_init(shm, PROC_DISK0);
	worker_run(shm, 0);
	_exit(0);
}

static inline void worker_end(void)
{
	if (child > 0) {
		(void)kill(child, SIGKILL);
		(void)waitpid(child, nullptr, 0);
	}
	child = 0;
}

static inline int end(void **)
{
	worker_end();
	witness_kill();
	witness_remove_state();
	return 0;
}

static inline void expect_logged(const char *phrase)
{
	struct log_record r;

	for (int i = 0; i < PATIENCE_MS / 10; i++) {
		while (queue_take(&shm->log_lines[PROC_DISK0].queue, &r, sizeof(r)) != 0)
			if (strstr(r.text, phrase) != nullptr)
				return;
		(void)usleep(10000);
	}
	fail_msg("the worker did not log '%s'", phrase);
}

static inline void expect_failure(enum arbiter_failure failure)
{
	struct shm_trouble t = { .code = FAILURE_COUNT };

	for (int i = 0; i < PATIENCE_MS / 10 && t.code != failure; i++) {
		(void)usleep(10000);
		(void)LATEST_GET(&shm->diskio[0].trouble, &t);
	}
	assert_int_equal(t.code, failure);
}

static inline void wait_open(struct shm_disk *disk)
{
	for (int i = 0; i < PATIENCE_MS / 10 && !disk->open; i++) {
		(void)usleep(10000);
		(void)LATEST_GET(&shm->diskio[0].disk, disk);
	}
	assert_true(disk->open);
}

static inline void start_with_disk(struct shm_disk *disk)
{
	make_disk("demo", nullptr);
	worker_start();
	wait_open(disk);
	spy->connections = spy->reads = 0;
}

static inline void wait_for_count(const atomic_uint *count)
{
	for (int i = 0; i < PATIENCE_MS / 10 && *count == 0; i++)
		(void)usleep(10000);
	assert_int_not_equal(*count, 0);
}

static inline void submit(struct shm_io *io, uint64_t offset, uint32_t size)
{
	io->offset = offset;
	io->size = size;
	atomic_fetch_add(&io->submitted, 1);
	shm_wake(shm, PROC_DISK0);
}

/* returns: whether it ended within ms. */
static inline bool ended(const struct shm_io *io, int ms)
{
	uint64_t end_ms = clock_now_ms() + (uint64_t)ms;

	while (clock_now_ms() < end_ms && atomic_load(&io->submitted) != atomic_load(&io->ended))
		(void)usleep(1000);
	return atomic_load(&io->submitted) == atomic_load(&io->ended);
}

/* The next block of node 1, as the deciding process has it written. */
static inline void submit_block(const struct shm_disk *disk, uint64_t sequence)
{
	struct slot s;

	memset(&s, 0, sizeof(s));
	s.node_id = 1;
	s.state = SLOT_RUNNING;
	s.sequence = sequence;
	slotwire_encode(&s, disk->facts.uuid, 0, sequence % 2, shm->buffer[0]);
	submit(&shm->diskio[0].write, disk->slots_offset + sequence % 2 * SLOTWIRE_SIZE,
	       SLOTWIRE_SIZE);
}

/* Stop a child process, and wait until it has stopped. */
static inline void stop(pid_t pid)
{
	assert_int_equal(kill(pid, SIGSTOP), 0);
	assert_int_equal(waitpid(pid, nullptr, WUNTRACED), pid);
}

#define with_witness(test) cmocka_unit_test_setup_teardown(test, begin, end)

#endif
