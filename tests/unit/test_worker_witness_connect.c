/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How a disk worker finds its witness and comes back to it, and what it logs meanwhile. */
#include "fixture_worker_witness.h"

#include "fixture_witness.h"
#include "qarbd/worker/worker.h"
#include "sys/certificate.h"

static void why_a_witness_is_not_used_is_logged_in_one_line(void **)
{
	struct shm_disk disk = { .open = false };

	worker_start();
	expect_logged("no quorum disk: see qarbctl disk init");
	expect_failure(FAILURE_NOT_INITIALISED);
	make_disk("other", nullptr);
	expect_logged("the disk belongs to cluster 'other', not to 'demo', so it is not used");
	expect_failure(FAILURE_OTHER_CLUSTER);
	witness_kill();
	expect_logged("connection refused, so no witness is listening; check host and port");
	expect_failure(FAILURE_NOT_LISTENING);
	witness_start_at(port, "off");
	make_disk("demo", "--force");
	wait_open(&disk);
	expect_logged(": open");
	expect_failure(FAILURE_NONE);
	assert_string_equal(disk.path, target);
}

/* One address of the machine does not answer: there is no listener, or a silent one. */
static void one_address_that_answers_is_enough(void **)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	struct shm_disk disk = { .open = false };
	int silent = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	make_disk("demo", nullptr);
	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 2);
	assert_true(silent >= 0 && bind(silent, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
		    listen(silent, 8) == 0);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:127.0.0.2,127.0.0.3,127.0.0.1:%u/demo?tls=off", port);
	spy->patient = true;
	worker_start();
	wait_open(&disk);
	(void)close(silent);
}

static void expect_dead_address(const struct shm_disk *disk, const char *why)
{
	struct shm_trouble trouble = { .code = FAILURE_NONE };

	for (uint64_t beat = 1; trouble.dead_host[0] == 0; beat++) {
		assert_true(beat < PATIENCE_MS / 50);
		submit_block(disk, beat);
		assert_true(ended(&shm->diskio[0].write, PATIENCE_MS));
		(void)usleep(50000);
		(void)LATEST_GET(&shm->diskio[0].trouble, &trouble);
	}
	assert_string_equal(trouble.dead_host, "127.0.0.3");
	assert_non_null(strstr(trouble.dead_host_why, why));
	expect_logged("127.0.0.3: this address cannot replace the one in use");
}

static void start_with_spare_address(struct shm_disk *disk)
{
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:127.0.0.1,localhost,127.0.0.3:%u/demo?tls=off", port);
	start_with_disk(disk);
}

static void a_dead_address_is_found_while_another_one_works(void **)
{
	struct shm_disk disk = { .open = false };

	start_with_spare_address(&disk);
	expect_dead_address(&disk, "connection refused");
}

/* The worker is connected before the other server starts, so it cannot choose that one. */
static void an_address_of_another_server_is_no_spare(void **)
{
	struct shm_disk disk = { .open = false };
	char number[16];
	pid_t other;

	(void)snprintf(number, sizeof(number), "%u", port);
	start_with_spare_address(&disk);
	other = fork();
	assert_true(other >= 0);
	if (other == 0) {
		(void)execlp("nbdkit", "nbdkit", "--exit-with-parent", "--tls=off", "-i",
			     "127.0.0.3", "-p", number, "memory", "1M", nullptr);
		_exit(127);
	}
	expect_dead_address(&disk, "it is another witness");
	(void)kill(other, SIGKILL);
	assert_int_equal(waitpid(other, nullptr, 0), other);
}

static void a_host_that_nobody_knows_is_logged(void **)
{
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:nohost.invalid/demo?tls=off");
	worker_start();
	expect_logged("host nohost.invalid: ");
	expect_failure(FAILURE_NO_NAME);
}

static void a_healthy_start_logs_no_error_while_the_host_is_looked_up(void **)
{
	struct shm_disk disk = { .open = false };
	struct log_record r;

	make_disk("demo", nullptr);
	lookup_us = 100000;
	worker_start();
	wait_open(&disk);
	while (queue_take(&shm->log_lines[PROC_DISK0].queue, &r, sizeof(r)) != 0)
		if (strstr(r.text, "trying again") != nullptr)
			fail_msg("%s", r.text);
}

static void a_name_service_that_hangs_is_logged(void **)
{
	lookup_us = 60000000;
	worker_start();
	expect_logged("host 127.0.0.1: the name service has not answered yet");
	expect_failure(FAILURE_NO_NAME);
}

static void the_name_of_a_silent_witness_is_looked_up_again(void **)
{
	struct shm_disk disk = { .open = false };

	make_disk("demo", nullptr);
	fixture_path("moved", moved);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:moving.invalid:%u/demo?tls=off", port);
	worker_start();
	expect_logged("127.0.0.2 port ");
	assert_int_equal(mkdir(moved, 0700), 0);
	wait_open(&disk);
	assert_int_equal(rmdir(moved), 0);
}

static void another_reason_is_logged_too(void **)
{
	struct shm_disk disk = { .open = false };

	start_with_disk(&disk);
	witness_kill();
	submit_block(&disk, 1);
	expect_logged("does not answer: 127.0.0.1 port ");
	witness_start_at(port, "on");
	expect_logged("the witness requires TLS: remove tls: off");
	expect_failure(FAILURE_TLS_DIFFERS);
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

int __real_poll(struct pollfd *p, nfds_t count, int timeout_ms);
int __wrap_poll(struct pollfd *p, nfds_t count, int timeout_ms);
void __real_clock_sleep_ms(uint64_t ms);
void __wrap_clock_sleep_ms(uint64_t ms);
void __real_certificate_check_servers(struct certificate_check *check);
void __wrap_certificate_check_servers(struct certificate_check *check);

/* Add up the waits that the worker's main thread asks for. A busy machine does not make them
 * longer, unlike the time on the clock. */
static void count_wait(uint64_t ms)
{
	if (child == 0 && gettid() == getpid() && !spy->greeted)
		spy->idle_ms += (unsigned int)ms;
}

int __wrap_poll(struct pollfd *p, nfds_t count, int timeout_ms)
{
	int ready = __real_poll(p, count, timeout_ms);

	if (ready == 0)
		count_wait((uint64_t)timeout_ms);
	return ready;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	__real_clock_sleep_ms(ms);
	count_wait(ms);
}

/* Every handshake begins with this call, even without TLS. */
void __wrap_certificate_check_servers(struct certificate_check *check)
{
	spy->greeted = true;
	__real_certificate_check_servers(check);
}

/* Start the witness, and expect the worker to connect at once and complete the pending write. */
static void witness_is_back(const struct shm_diskio *p)
{
	spy->greeted = false;
	witness_start_at(port, "off");
	spy->idle_ms = 0;
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
	assert_in_range(spy->idle_ms, 0, 300);
}

/* The kernel retransmits a lost SYN after 1 s, 3 s and 7 s. The worker must not wait for that. */
static void a_witness_that_was_not_heard_is_back_at_once(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	int fds[3];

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
static void a_refusal_does_not_end_the_asking(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	struct sockaddr_in a;
	int silent;

	start_with_disk(&disk);
	witness_kill();
	submit_block(&disk, 1);
	assert_false(ended(&p->write, 1000));
	silent = be_silent(&a);
	assert_false(ended(&p->write, 500));
	(void)close(silent);
	witness_is_back(p);
}

static FILE *slow_run;

/* The test of a silent witness has to outwait the kernel's timers, which takes 11 s. So a second
 * process runs it at the same time as the other tests. */
static void the_slow_test_has_passed(void **)
{
	char output[8192];

	assert_non_null(slow_run);
	output[fread(output, 1, sizeof(output) - 1, slow_run)] = 0;
	if (pclose(slow_run) != 0 || strstr(output, "[  PASSED  ] 1 test") == nullptr)
		fail_msg("%s", output);
}

int main(int argc, char **argv)
{
	const struct CMUnitTest slow[] = {
		with_witness(a_witness_that_was_not_heard_is_back_at_once),
	};
	const struct CMUnitTest tests[] = {
		with_witness(why_a_witness_is_not_used_is_logged_in_one_line),
		with_witness(one_address_that_answers_is_enough),
		with_witness(a_dead_address_is_found_while_another_one_works),
		with_witness(an_address_of_another_server_is_no_spare),
		with_witness(a_host_that_nobody_knows_is_logged),
		with_witness(a_healthy_start_logs_no_error_while_the_host_is_looked_up),
		with_witness(a_name_service_that_hangs_is_logged),
		with_witness(the_name_of_a_silent_witness_is_looked_up_again),
		with_witness(another_reason_is_logged_too),
		with_witness(a_refusal_does_not_end_the_asking),
		cmocka_unit_test(the_slow_test_has_passed),
	};
	char command[64];

	if (argc > 1 && strcmp(argv[1], "--slow") == 0)
		return cmocka_run_group_tests(slow, make_folder, remove_folder);
	(void)snprintf(command, sizeof(command), "/proc/%d/exe --slow 2>&1", (int)getpid());
	slow_run = popen(command, "re");
	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
