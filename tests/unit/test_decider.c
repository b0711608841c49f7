/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The production decider, in a process of its own: what its trace shows that the core has heard. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <signal.h>
#include <sys/wait.h>
#include <unistd.h>

#include "qarbd/decider/decider.h"
#include "qarbd/shared/log.h"
#include "rules/timing.h"
#include "sys/clock.h"

static struct shm *shm;
static pid_t decider_pid;
static int life_ends[2];

void *__wrap_runfile_map(const char *path, size_t size, uint64_t layout);

/* A qarbd on this machine may keep its state in the real file. */
void *__wrap_runfile_map(const char *, size_t, uint64_t)
{
	return nullptr;
}

static int start(void **)
{
	static struct config config = { .own_node_id = 1,
					.scheduler = SCHEDULER_OTHER,
					.policy = { .token_ms = 3000,
						    .consensus_ms = 3600,
						    .timeout_ms = 1125,
						    .sync_timeout_ms = 2250 } };

	shm = shm_create();
	assert_non_null(shm);
	assert_int_equal(pipe(life_ends), 0);
	shm->life_fd = life_ends[0];
	timing_derive(&config.policy);
	LATEST_PUT(&shm->config, &config);
	decider_pid = fork();
	assert_true(decider_pid >= 0);
	if (decider_pid == 0) {
		(void)close(life_ends[1]);
		log_init(shm, PROC_DECIDER);
		decider_run(shm);
		_exit(0);
	}
	return 0;
}

static int end(void **)
{
	(void)kill(decider_pid, SIGKILL);
	(void)waitpid(decider_pid, nullptr, 0);
	(void)close(life_ends[0]);
	(void)close(life_ends[1]);
	return 0;
}

/* returns: whether the trace gets a line with these words, within a while. */
static bool traced(const char *words)
{
	static char line[64 * 1024];
	uint64_t until_ms = clock_now_ms() + 5000;

	while (clock_now_ms() < until_ms) {
		uint32_t size = queue_take(&shm->trace.queue, line, sizeof(line) - 1);

		line[size] = 0;
		if (strstr(line, words) != nullptr)
			return true;
		if (size == 0)
			(void)usleep(1000);
	}
	return false;
}

static void report_ring(uint64_t seq, uint32_t count, bool second_registered)
{
	struct voter_report r = { .host_life = 7,
				  .registered = true,
				  .ring = { .seq = seq, .node_id = 1 },
				  .members = { count, { 1, count == 2 ? 2 : 0 } },
				  .peer_registered = { true, second_registered } };

	LATEST_PUT(&shm->voter, &r);
	shm_wake(shm, PROC_DECIDER);
}

/* It may come back with corosync alone. */
static void a_node_that_leaves_the_ring_has_no_device(void **)
{
	report_ring(4, 2, true);
	assert_true(traced("node=2 registered=1"));
	report_ring(8, 1, false);
	assert_true(traced("node=2 registered=0"));
	report_ring(12, 2, true);
	assert_true(traced("node=2 registered=1"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_node_that_leaves_the_ring_has_no_device, start,
						end),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
