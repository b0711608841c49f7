/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a process of the daemon sets for itself. */
#include <errno.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>

#include <cmocka.h>
#include <libnbd.h>

#include "base/util.h"
#include "fixture_skip.h"
#include "model/config_key.h"
#include "qarbd/shared/proc.h"

static bool ignored(int number)
{
	struct sigaction now;

	assert_int_equal(sigaction(number, nullptr, &now), 0);
	return now.sa_handler == SIG_IGN;
}

static void on_signal(int)
{
}

static void what_the_starting_program_ignored_or_blocked_is_undone(void **)
{
	static const int numbers[] = { SIGCHLD, SIGTERM, SIGINT, SIGPIPE, SIGUSR1, SIGALRM };
	struct sigaction now;
	sigset_t blocked;

	(void)sigemptyset(&blocked);
	for (size_t i = 0; i < ARRAY_SIZE(numbers); i++) {
		(void)signal(numbers[i], SIG_IGN);
		(void)sigaddset(&blocked, numbers[i]);
	}
	(void)signal(SIGUSR2, on_signal);
	assert_int_equal(sigprocmask(SIG_BLOCK, &blocked, nullptr), 0);
	proc_default_signals();
	assert_int_equal(sigprocmask(SIG_BLOCK, nullptr, &blocked), 0);
	for (size_t i = 0; i < ARRAY_SIZE(numbers); i++) {
		assert_false(ignored(numbers[i]));
		assert_int_equal(sigismember(&blocked, numbers[i]), 0);
	}
	assert_int_equal(sigaction(SIGUSR2, nullptr, &now), 0);
	assert_ptr_equal(now.sa_handler, on_signal);
	(void)signal(SIGUSR2, SIG_DFL);
}

static void a_hangup_that_nohup_has_ignored_stays_so(void **)
{
	(void)signal(SIGHUP, SIG_IGN);
	proc_default_signals();
	assert_true(ignored(SIGHUP));
	(void)signal(SIGHUP, SIG_DFL);
	proc_default_signals();
	assert_false(ignored(SIGHUP));
}

/* returns: how many mappings of the library are locked as a whole.  out: others, the rest. */
static unsigned locked(const char *library, unsigned *others)
{
	FILE *f = fopen("/proc/self/smaps", "re");
	unsigned long size = 0, resident = 0;
	unsigned count = 0;
	bool wanted = false;
	char line[512], rights[8];

	assert_non_null(f);
	*others = 0;
	while (fgets(line, sizeof(line), f) != nullptr) {
		if (sscanf(line, "%*x-%*x %7s", rights) == 1)
			wanted = rights[0] == 'r' && strstr(line, library) != nullptr;
		(void)!sscanf(line, "Size: %lu", &size);
		(void)!sscanf(line, "Rss: %lu", &resident);
		if (!wanted || strncmp(line, "VmFlags:", 8) != 0)
			continue;
		if (strstr(line, " lo") != nullptr && resident == size)
			count++;
		else
			++*others;
	}
	(void)fclose(f);
	return count;
}

static void expect_locked(const char *library, bool all)
{
	unsigned others;
	unsigned count = locked(library, &others);

	if (all ? count == 0 || others != 0 : count != 0 || others == 0)
		fail_msg("%s: %u mappings are locked, and %u are not", library, count, others);
}

static void all_libraries_are_locked_but_no_huge_table(void **)
{
	enum { TABLE_SIZE = 30 * 1024 * 1024 };
	int fd;

#ifdef __SANITIZE_ADDRESS__
	skip_because("nothing is locked under the sanitizer");
#endif
	/* This also makes the test depend on libnbd and its libraries. */
	nbd_close(nbd_create());
	/* ENOMEM means that the user's limit for locked memory is too low. */
	if (mlockall(MCL_CURRENT | MCL_ONFAULT) != 0)
		skip_without("the right to lock memory", errno == ENOMEM ? EPERM : errno);
	assert_int_equal(munlockall(), 0);
	fd = memfd_create("table", MFD_CLOEXEC);
	assert_int_equal(ftruncate(fd, TABLE_SIZE), 0);
	assert_true(mmap(nullptr, TABLE_SIZE, PROT_READ, MAP_PRIVATE, fd, 0) != MAP_FAILED);
	proc_lock_mappings();
	expect_locked("/test_proc", true);
	expect_locked("/libnbd.", true);
	expect_locked("/libgnutls.", true);
	expect_locked("/memfd:table", false);
	assert_int_equal(munlockall(), 0);
}

static uint32_t priority_for(enum scheduler scheduler, uint32_t priority)
{
	static struct config config;

	config.scheduler = scheduler;
	config.priority = priority;
	return proc_priority(&config);
}

static void a_single_processor_changes_only_the_default_priority(void **)
{
	uint32_t not_given = config_keys[KEY_priority].fallback;
	cpu_set_t all, one;

	assert_int_equal(sched_getaffinity(0, sizeof(all), &all), 0);
	if (CPU_COUNT(&all) > 1)
		assert_int_equal(priority_for(SCHEDULER_RR, not_given), 1);
	CPU_ZERO(&one);
	CPU_SET((size_t)sched_getcpu(), &one);
	assert_int_equal(sched_setaffinity(0, sizeof(one), &one), 0);
	assert_int_equal(priority_for(SCHEDULER_RR, not_given), 99);
	assert_int_equal(priority_for(SCHEDULER_FIFO, not_given), 1);
	assert_int_equal(priority_for(SCHEDULER_RR, 1), 1);
	assert_int_equal(priority_for(SCHEDULER_FIFO, 7), 7);
	assert_int_equal(sched_setaffinity(0, sizeof(all), &all), 0);
}

static int highest_allowed, priority_in_force;

int __wrap_sched_setscheduler(pid_t pid, int policy, const struct sched_param *p);

int __wrap_sched_setscheduler(pid_t pid, int policy, const struct sched_param *p)
{
	(void)pid, (void)policy;
	if (p->sched_priority > highest_allowed) {
		errno = EPERM;
		return -1;
	}
	priority_in_force = p->sched_priority;
	return 0;
}

static void a_refused_priority_gives_way_to_the_lowest(void **)
{
	static const struct {
		int allowed, in_force;
		bool warns;
	} cases[] = { { 99, 99, false }, { 50, 1, true }, { 0, 0, true } };
	static const struct config config = { .scheduler = SCHEDULER_RR, .priority = 99 };

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		_Atomic uint32_t warned = 0;

		highest_allowed = cases[i].allowed;
		priority_in_force = 0;
		proc_schedule(&config, &warned);
		assert_int_equal(priority_in_force, cases[i].in_force);
		assert_int_equal(warned != 0, cases[i].warns);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_the_starting_program_ignored_or_blocked_is_undone),
		cmocka_unit_test(all_libraries_are_locked_but_no_huge_table),
		cmocka_unit_test(a_hangup_that_nohup_has_ignored_stays_so),
		cmocka_unit_test(a_single_processor_changes_only_the_default_priority),
		cmocka_unit_test(a_refused_priority_gives_way_to_the_lowest),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
