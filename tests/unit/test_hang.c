/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which children the supervisor restarts. The processes are real. The test moves the clock. */
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_skip.h"
#include "qarbd/shared/log.h"
#include "qarbd/supervisor/supervisor.h"
#include "sys/clock.h"

enum { MANY_LOOKS = 30 };

static const struct policy policy = { .interval_ms = 280 };
static struct children children;
static struct shm *m;
static uint64_t now_ms = 1000;
static pid_t pid;

uint64_t __wrap_clock_now_ms(void);

uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

static int begin(void **)
{
	m = shm_create();
	children = (struct children){ .m = m };
	log_init(m, PROC_SUPERVISOR);
	return 0;
}

static int end(void **)
{
	children_kill(&children, PROC_COUNT);
	for (; !children_all_ended(&children); clock_sleep_ms(1))
		children_reap(&children, true);
	return 0;
}

static void start(uint32_t id)
{
	(void)end(nullptr);
	pid = fork();
	assert_true(pid >= 0);
	while (pid == 0)
		(void)pause();
	children.pid[id] = pid;
}

static siginfo_t await(int change)
{
	siginfo_t info;

	assert_int_equal(waitid(P_PID, (id_t)pid, &info, change | WNOWAIT), 0);
	return info;
}

static void stop(void)
{
	assert_int_equal(kill(pid, SIGSTOP), 0);
	(void)await(WSTOPPED);
}

/* returns: whether anything was logged. If not, the clock moves to the next look. */
static bool look(void)
{
	uint64_t due_ms = children_repair(&children, &policy);

	if (queue_waiting(&m->log_lines[PROC_SUPERVISOR].queue) != 0)
		return true;
	now_ms = due_ms;
	clock_sleep_ms(1);
	return false;
}

/* returns: how long that took. */
static uint64_t expect_killed(const char *words)
{
	uint64_t since_ms = now_ms;
	struct log_record line;

	for (int i = 0; !look(); i++)
		assert_true(i < MANY_LOOKS);
	(void)queue_take(&m->log_lines[PROC_SUPERVISOR].queue, &line, sizeof(line));
	assert_non_null(strstr(line.text, words));
	assert_int_equal(await(WEXITED).si_status, SIGKILL);
	return now_ms - since_ms;
}

static void expect_spared(void)
{
	for (int i = 0; i < MANY_LOOKS; i++)
		assert_false(look());
}

static void each_child_may_wait_but_not_stay_stopped(void **)
{
	for (uint32_t i = 0; i < PROC_COUNT; i++) {
		start(i);
		expect_spared();
		stop();
		assert_int_equal(expect_killed("hangs (stopped)"), 1000);
	}
}

static void a_fragile_quorum_leaves_only_an_interval(void **)
{
	atomic_store(&m->quorum_is_fragile, true);
	start(PROC_VOTER);
	stop();
	assert_int_equal(expect_killed("process=qarbd-voter"), policy.interval_ms);
}

static void a_pause_of_the_whole_daemon_is_no_hang(void **)
{
	start(PROC_VOTER);
	for (int i = 0; i < 3; i++) {
		stop();
		assert_false(look());
		now_ms += 60000;
		assert_false(look());
		assert_int_equal(kill(pid, SIGCONT), 0);
		expect_spared();
	}
}

static void a_voter_that_registers_is_only_continued(void **)
{
	siginfo_t info = {};

	atomic_store(&m->registering, 1);
	start(PROC_VOTER);
	stop();
	expect_spared();
	assert_int_equal(waitid(P_PID, (id_t)pid, &info, WCONTINUED | WNOHANG), 0);
	assert_int_equal(info.si_pid, pid);
}

static void traces(void)
{
	if (ptrace(PTRACE_SEIZE, pid, nullptr, nullptr) != 0 ||
	    ptrace(PTRACE_INTERRUPT, pid, nullptr, nullptr) != 0)
		_exit(1);
	(void)waitpid(pid, nullptr, 0);
	(void)raise(SIGSTOP);
	_exit(0);
}

static void a_child_that_a_debugger_holds_is_spared(void **)
{
	bool logged = false;
	pid_t tracer;
	int status;

	start(PROC_DECIDER);
	tracer = fork();
	assert_true(tracer >= 0);
	if (tracer == 0)
		traces();
	assert_int_equal(waitpid(tracer, &status, WUNTRACED), tracer);
	if (WIFEXITED(status))
		skip_because("ptrace is not permitted");
	for (int i = 0; i < MANY_LOOKS && !logged; i++)
		logged = look();
	assert_int_equal(kill(tracer, SIGKILL), 0);
	assert_false(logged);
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, begin, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(each_child_may_wait_but_not_stay_stopped),
		TEST(a_fragile_quorum_leaves_only_an_interval),
		TEST(a_pause_of_the_whole_daemon_is_no_hang),
		TEST(a_voter_that_registers_is_only_continued),
		TEST(a_child_that_a_debugger_holds_is_spared),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
