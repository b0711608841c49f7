/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A disk worker whose disk is on a witness: what it reports to the deciding process, and that a
 * short absence of the witness costs nothing. */
#include <netdb.h>
#include <poll.h>
#include <signal.h>
#include <sys/mman.h>
#include <sys/wait.h>

#include "fixture_tool.h"

#include "fixture_witness.h"
#include "disk/blknet.h"
#include "disk/witness.h"
#include "sys/clock.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/worker.h"
#include "qarbctl/disk/disk.h"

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
	if (strcmp(host, "moving.invalid") == 0)
		host = access(moved, F_OK) == 0 ? "127.0.0.1" : "127.0.0.2";
	return __real_getaddrinfo(host, service, hints, list);
}

/* Shared with the worker: what it does, and the faults that it meets. */
static struct {
	atomic_uint connections;
	atomic_uint reads;
	atomic_uint read_size;
	bool no_window;	 /* like a witness of release 0.2.0 */
	bool wrong_step; /* the witness then ends each connection at its first write */
	atomic_uint probes;
} * spy;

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
	spy->connections++;
	return __real_witness_connect(w, params);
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

static void make_disk(const char *cluster, const char *force)
{
	if (call(disk_main, "disk", "init", "--label", "w1", "--cluster", cluster, "--config", conf,
		 target, force, NULL) != 0)
		fail_msg("%s", err);
}

static int begin(void **state)
{
	(void)state;
	lookup_us = 0;
	spy = mmap(NULL, sizeof(*spy), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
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

static void worker_start(void)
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

static void worker_end(void)
{
	if (child > 0) {
		(void)kill(child, SIGKILL);
		(void)waitpid(child, NULL, 0);
	}
	child = 0;
}

static int end(void **state)
{
	(void)state;
	worker_end();
	witness_kill();
	witness_remove_state();
	return 0;
}

static void expect_logged(const char *phrase)
{
	struct log_record r;

	for (int i = 0; i < 300; i++) {
		while (queue_take(&shm->log_lines[PROC_DISK0].queue, &r, sizeof(r)) != 0)
			if (strstr(r.text, phrase) != NULL)
				return;
		(void)usleep(10000);
	}
	fail_msg("the worker did not log '%s'", phrase);
}

static void wait_open(struct shm_disk *disk)
{
	for (int i = 0; i < 500 && !disk->open; i++) {
		(void)usleep(10000);
		(void)LATEST_GET(&shm->diskio[0].disk, disk);
	}
	assert_true(disk->open);
}

static void start_with_disk(struct shm_disk *disk)
{
	make_disk("demo", NULL);
	worker_start();
	wait_open(disk);
	spy->connections = spy->reads = 0;
}

static void submit(struct shm_io *io, uint64_t offset, uint32_t size)
{
	io->offset = offset;
	io->size = size;
	atomic_fetch_add(&io->submitted, 1);
	shm_wake(shm, PROC_DISK0);
}

/* returns: whether it ended within ms. */
static bool ended(const struct shm_io *io, int ms)
{
	uint64_t end_ms = clock_now_ms() + (uint64_t)ms;

	while (clock_now_ms() < end_ms && atomic_load(&io->submitted) != atomic_load(&io->ended))
		(void)usleep(1000);
	return atomic_load(&io->submitted) == atomic_load(&io->ended);
}

/* The next block of node 1, as the deciding process has it written. */
static void submit_block(const struct shm_disk *disk, uint64_t sequence)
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

static void why_a_witness_is_not_used_is_logged_in_one_line(void **state)
{
	struct shm_disk disk = { .open = false };

	(void)state;
	worker_start();
	expect_logged("no quorum disk: see qarbctl disk init");
	make_disk("other", NULL);
	expect_logged("the disk belongs to cluster 'other', not to 'demo', so it is not used");
	witness_kill();
	expect_logged("connection refused, so no witness is listening; check host and port");
	witness_start_at(port, "off");
	make_disk("demo", "--force");
	wait_open(&disk);
	expect_logged(": open");
	assert_string_equal(disk.path, target);
}

/* One address of the machine does not answer: there is no listener, or a silent one. */
static void one_address_that_answers_is_enough(void **state)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	struct shm_disk disk = { .open = false };
	int silent = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	uint64_t start_ms;

	(void)state;
	make_disk("demo", NULL);
	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 2);
	assert_true(silent >= 0 && bind(silent, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
		    listen(silent, 8) == 0);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:127.0.0.2,127.0.0.3,127.0.0.1:%u/demo?tls=off", port);
	start_ms = clock_now_ms();
	worker_start();
	wait_open(&disk);
	assert_true(clock_now_ms() < start_ms + 3000);
	(void)close(silent);
}

static void a_host_that_nobody_knows_is_logged(void **state)
{
	(void)state;
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:nohost.invalid/demo?tls=off");
	worker_start();
	expect_logged("host nohost.invalid: ");
}

static void a_healthy_start_logs_no_error_while_the_host_is_looked_up(void **state)
{
	struct shm_disk disk = { .open = false };
	struct log_record r;

	(void)state;
	make_disk("demo", NULL);
	lookup_us = 100000;
	worker_start();
	wait_open(&disk);
	while (queue_take(&shm->log_lines[PROC_DISK0].queue, &r, sizeof(r)) != 0)
		if (strstr(r.text, "trying again") != NULL)
			fail_msg("%s", r.text);
}

static void a_name_service_that_hangs_is_logged(void **state)
{
	(void)state;
	lookup_us = 60000000;
	worker_start();
	expect_logged("host 127.0.0.1: the name service has not answered yet");
}

static void the_name_of_a_silent_witness_is_looked_up_again(void **state)
{
	struct shm_disk disk = { .open = false };

	(void)state;
	make_disk("demo", NULL);
	fixture_path("moved", moved);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:moving.invalid:%u/demo?tls=off", port);
	worker_start();
	expect_logged("127.0.0.2 port ");
	assert_int_equal(mkdir(moved, 0700), 0);
	wait_open(&disk);
	assert_int_equal(rmdir(moved), 0);
}

static void blocks_are_written_and_read(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	(void)state;
	make_disk("demo", NULL);
	/* A former daemon's write failed: here it cannot land any more. */
	atomic_store(&shm->diskio[0].write_failed_ms, clock_now_ms());
	worker_start();
	wait_open(&disk);
	assert_true(atomic_load(&p->write_failed_ms) == 0);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
	submit(&shm->diskio[0].read, disk.slots_offset, SHM_PAIR_SIZE);
	assert_true(ended(&p->read, 5000));
	assert_int_equal(p->read.rc, RC_OK);
	assert_memory_equal(shm->buffer[0] + SHM_WRITE_SIZE + SLOTWIRE_SIZE, shm->buffer[0],
			    SLOTWIRE_SIZE);
	/* A block that the witness refuses counts as a failed write. */
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	shm->buffer[0][100] ^= 1;
	submit(&shm->diskio[0].write, disk.slots_offset, SLOTWIRE_SIZE);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_IO);
	expect_logged("write failed: the witness refuses the block: see its log");
	assert_true(atomic_load(&p->write_failed_ms) == 0);
}

/* Stop a child process, and wait until it has stopped. */
static void stop(pid_t pid)
{
	assert_int_equal(kill(pid, SIGSTOP), 0);
	assert_int_equal(waitpid(pid, NULL, WUNTRACED), pid);
}

/* The worker finds both requests when it wakes up. */
static void submit_round(const struct shm_disk *disk, uint64_t sequence)
{
	stop(child);
	submit_block(disk, sequence);
	submit(&shm->diskio[0].read, disk->slots_offset, 2 * SHM_PAIR_SIZE);
	assert_int_equal(kill(child, SIGCONT), 0);
}

static void expect_round(uint64_t sequence)
{
	const struct shm_diskio *p = &shm->diskio[0];

	assert_true(ended(&p->read, 5000) && ended(&p->write, 0));
	assert_int_equal(p->write.rc, RC_OK);
	assert_int_equal(p->read.rc, RC_OK);
	assert_int_equal(p->read.start_ms, p->write.start_ms);
	assert_memory_equal(shm->buffer[0] + SHM_WRITE_SIZE + sequence % 2 * SLOTWIRE_SIZE,
			    shm->buffer[0], SLOTWIRE_SIZE);
}

/* returns: the size of the read. */
static unsigned int round_without_waiting(void)
{
	struct shm_disk disk = { .open = false };

	start_with_disk(&disk);
	stop(witness_pid);
	submit_round(&disk, 1);
	for (int i = 0; i < 500 && spy->reads == 0; i++)
		(void)usleep(10000);
	assert_int_equal(spy->reads, 1);
	assert_int_equal(kill(witness_pid, SIGCONT), 0);
	expect_round(1);
	/* Both are repeated on a new connection. */
	witness_kill();
	submit_round(&disk, 2);
	witness_start_at(port, "off");
	expect_round(2);
	return spy->read_size;
}

static void the_read_does_not_wait_for_the_reply_to_the_write(void **state)
{
	(void)state;
	assert_in_range(round_without_waiting(), 1, SLOTWIRE_SIZE / 2);
}

static void a_witness_without_a_window_gets_plain_blocks(void **state)
{
	(void)state;
	spy->no_window = true;
	assert_int_equal(round_without_waiting(), 2 * SHM_PAIR_SIZE);
}

static void a_slow_witness_keeps_its_connection(void **state)
{
	struct shm_disk disk = { .open = false };

	(void)state;
	config.policy.hold_ms = 2000;
	start_with_disk(&disk);
	stop(witness_pid);
	submit_round(&disk, 1);
	assert_false(ended(&shm->diskio[0].write, 800));
	assert_int_equal(kill(witness_pid, SIGCONT), 0);
	expect_round(1);
	assert_int_equal(spy->connections, 0);
	/* Each probe would add to the load of an overloaded witness. */
	assert_in_range(spy->probes, 1, 7);
}

static void a_refused_block_costs_no_connection(void **state)
{
	struct shm_disk disk = { .open = false };

	(void)state;
	start_with_disk(&disk);
	submit_round(&disk, 4);
	expect_round(4);
	(void)usleep(1000000); /* a device is opened again at most once per second */
	submit_round(&disk, 2);
	assert_true(ended(&shm->diskio[0].read, 5000));
	assert_int_equal(shm->diskio[0].write.rc, RC_IO);
	submit_round(&disk, 6);
	expect_round(6);
	assert_int_equal(spy->connections, 0);
}

static void a_witness_that_ends_every_connection_is_not_flooded(void **state)
{
	struct shm_disk disk = { .open = false };
	uint64_t start_ms = clock_now_ms();

	(void)state;
	spy->wrong_step = true;
	start_with_disk(&disk);
	submit_round(&disk, 1);
	expect_logged("does not answer: the witness closed the session");
	spy->wrong_step = false;
	expect_round(1);
	assert_in_range(spy->connections, 1, 6 + (clock_now_ms() - start_ms) / 500);
}

static void a_witness_that_restarts_costs_no_request(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	uint64_t start_ms;

	(void)state;
	start_with_disk(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	witness_kill();
	start_ms = clock_now_ms();
	submit_block(&disk, 2);
	assert_false(ended(&p->write, 700));
	witness_start_at(port, "off");
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
	/* The lease counts from the first attempt. */
	assert_true(p->write.start_ms < start_ms + 300);
	expect_logged("does not answer: ");
	expect_logged("answers again after ");
}

/* Relay bytes between two connections until one of them ends. After a SIGUSR1, the next reply to
 * the client is delayed. */
static volatile sig_atomic_t late;

static void be_late(int number)
{
	(void)number;
	late = 1;
}

static void relay(int client, int server)
{
	struct pollfd p[2] = { { .fd = client, .events = POLLIN },
			       { .fd = server, .events = POLLIN } };
	char bytes[65536];

	for (;;) {
		if (poll(p, 2, -1) < 0)
			continue;
		for (int i = 0; i < 2; i++) {
			ssize_t n = p[i].revents != 0 ? read(p[i].fd, bytes, sizeof(bytes)) : -1;

			if (p[i].revents == 0)
				continue;
			if (i == 1 && late != 0) {
				late = 0;
				(void)usleep(1500000);
			}
			if (n <= 0 || write(p[1 - i].fd, bytes, (size_t)n) != n)
				_exit(0);
		}
	}
}

/* A proxy to the witness that accepts one connection. out: at, its port. */
static pid_t one_connection(uint32_t *at)
{
	struct sockaddr_in a = { .sin_family = AF_INET };
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	socklen_t size = sizeof(a);
	pid_t pid;

	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_true(listener >= 0 && bind(listener, (const struct sockaddr *)&a, size) == 0 &&
		    getsockname(listener, (struct sockaddr *)&a, &size) == 0 &&
		    listen(listener, 8) == 0);
	*at = ntohs(a.sin_port);
	pid = fork();
	assert_true(pid >= 0);
	if (pid != 0) {
		(void)close(listener);
		(void)close(server);
		return pid;
	}
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGUSR1, be_late);
	a.sin_port = htons((uint16_t)port);
	if (connect(server, (const struct sockaddr *)&a, sizeof(a)) == 0)
		relay(accept(listener, NULL, NULL), server);
	_exit(1);
}

/* The worker tries a new connection meanwhile, but does not get one. */
static void an_answer_that_is_late_is_taken(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	uint32_t at;
	pid_t way = one_connection(&at);

	(void)state;
	make_disk("demo", NULL);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:127.0.0.1:%u/demo?tls=off", at);
	worker_start();
	wait_open(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(kill(way, SIGUSR1), 0);
	submit_block(&disk, 2);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
	submit_block(&disk, 3);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
	(void)kill(way, SIGKILL);
	(void)waitpid(way, NULL, 0);
}

static void another_reason_is_logged_too(void **state)
{
	struct shm_disk disk = { .open = false };

	(void)state;
	start_with_disk(&disk);
	witness_kill();
	submit_block(&disk, 1);
	expect_logged("does not answer: 127.0.0.1 port ");
	witness_start_at(port, "on");
	expect_logged("the witness requires TLS: remove tls: off");
}

/* A listener on the witness's port that never accepts. Once its queue is full, connection requests
 * get no answer. */
static int be_silent(struct sockaddr_in *a)
{
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int yes = 1;

	*a = (struct sockaddr_in){ .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	a->sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_true(fd >= 0 && setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &yes, sizeof(yes)) == 0 &&
		    bind(fd, (const struct sockaddr *)a, sizeof(*a)) == 0 && listen(fd, 0) == 0);
	return fd;
}

/* Packets to this port get no answer from now on.  out: fds, to be closed by hear_packets(). */
static void lose_packets(int fds[3])
{
	struct sockaddr_in a;

	fds[0] = be_silent(&a);
	for (int i = 1; i < 3; i++) {
		fds[i] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
		(void)connect(fds[i], (const struct sockaddr *)&a, sizeof(a));
	}
}

static void hear_packets(const int fds[3])
{
	for (int i = 2; i >= 0; i--)
		(void)close(fds[i]);
}

/* Start the witness, and expect the pending write to complete at once. */
static void witness_is_back(const struct shm_diskio *p)
{
	uint64_t start_ms;

	witness_start_at(port, "off");
	start_ms = clock_now_ms();
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
	assert_in_range(clock_now_ms() - start_ms, 0, 300);
}

/* The kernel retransmits a lost SYN after 1 s, 3 s and 7 s. The worker must not wait for that. */
static void a_witness_that_was_not_heard_is_back_at_once(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	int fds[3];

	(void)state;
	start_with_disk(&disk);
	for (uint64_t i = 1; i <= 4; i++) {
		witness_kill();
		lose_packets(fds);
		submit_block(&disk, i);
		assert_false(ended(&p->write, 1000 + 700 * (int)i));
		hear_packets(fds);
		witness_is_back(p);
	}
}

/* Of two attempts to connect one is refused, and the other one's request was lost. */
static void a_refusal_does_not_end_the_asking(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	struct sockaddr_in a;
	int silent;

	(void)state;
	start_with_disk(&disk);
	witness_kill();
	submit_block(&disk, 1);
	assert_false(ended(&p->write, 1000));
	silent = be_silent(&a);
	assert_false(ended(&p->write, 500));
	(void)close(silent);
	witness_is_back(p);
}

static void a_worker_that_dies_is_followed_by_one_that_goes_on(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	(void)state;
	start_with_disk(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	worker_end();
	witness_kill();
	submit_block(&disk, 2);
	worker_start();
	assert_false(ended(&p->write, 300));
	witness_start_at(port, "off");
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_OK);
}

static void another_disk_is_not_taken_for_the_one_that_was_used(void **state)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	(void)state;
	start_with_disk(&disk);
	make_disk("demo", "--force");
	submit_block(&disk, 1);
	assert_true(ended(&p->write, 5000));
	assert_int_equal(p->write.rc, RC_IO);
	expect_logged("this is not the quorum disk that was used before, so it is ignored until "
		      "qarbd restarts");
}

static FILE *slow_run;

/* The test of a silent witness has to outwait the kernel's timers, which takes 11 s. So a second
 * process runs it at the same time as the other tests. */
static void the_slow_test_has_passed(void **state)
{
	char output[8192];

	(void)state;
	assert_non_null(slow_run);
	output[fread(output, 1, sizeof(output) - 1, slow_run)] = 0;
	if (pclose(slow_run) != 0 || strstr(output, "[  PASSED  ] 1 test") == NULL)
		fail_msg("%s", output);
}

#define with_witness(test) cmocka_unit_test_setup_teardown(test, begin, end)

int main(int argc, char **argv)
{
	const struct CMUnitTest slow[] = {
		with_witness(a_witness_that_was_not_heard_is_back_at_once),
	};
	const struct CMUnitTest tests[] = {
		with_witness(why_a_witness_is_not_used_is_logged_in_one_line),
		with_witness(one_address_that_answers_is_enough),
		with_witness(a_host_that_nobody_knows_is_logged),
		with_witness(a_healthy_start_logs_no_error_while_the_host_is_looked_up),
		with_witness(a_name_service_that_hangs_is_logged),
		with_witness(the_name_of_a_silent_witness_is_looked_up_again),
		with_witness(blocks_are_written_and_read),
		with_witness(the_read_does_not_wait_for_the_reply_to_the_write),
		with_witness(a_witness_without_a_window_gets_plain_blocks),
		with_witness(a_slow_witness_keeps_its_connection),
		with_witness(a_refused_block_costs_no_connection),
		with_witness(a_witness_that_ends_every_connection_is_not_flooded),
		with_witness(a_witness_that_restarts_costs_no_request),
		with_witness(an_answer_that_is_late_is_taken),
		with_witness(another_reason_is_logged_too),
		with_witness(a_refusal_does_not_end_the_asking),
		with_witness(a_worker_that_dies_is_followed_by_one_that_goes_on),
		with_witness(another_disk_is_not_taken_for_the_one_that_was_used),
		cmocka_unit_test(the_slow_test_has_passed),
	};
	char command[64];

	if (argc > 1 && strcmp(argv[1], "--slow") == 0)
		return cmocka_run_group_tests(slow, make_folder, remove_folder);
	(void)snprintf(command, sizeof(command), "/proc/%d/exe --slow 2>&1", (int)getpid());
	slow_run = popen(command, "re");
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
