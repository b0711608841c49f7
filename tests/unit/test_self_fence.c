/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How a node ends itself. Nothing here reboots the machine: the trigger is an ordinary file, and
 * the method that would call the kernel is never configured. */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <linux/capability.h>
#include <sched.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_skip.h"
#include "qarbd/supervisor/supervisor.h"
#include "qarbd/shared/shm.h"
#include "qarbd/shared/log.h"

static char trigger[] = "/tmp/qarb-trigger.XXXXXX";
static struct config only_sysrq = { .self_fence_count = 1,
				    .self_fence = { SELF_FENCE_SYSRQ },
				    .stop_timeout_ms = 5000 };

/* While a path is forbidden, signals are only counted: kill(SELF_FENCE_UNKNOWN) would reach every
 * process of this machine. */
static char forbidden[64];
static uint32_t signals;

DIR *__real_opendir(const char *path);
DIR *__wrap_opendir(const char *path);
FILE *__real_fopen(const char *path, const char *mode);
FILE *__wrap_fopen(const char *path, const char *mode);
int __real_kill(pid_t pid, int number);
int __wrap_kill(pid_t pid, int number);

DIR *__wrap_opendir(const char *path)
{
	if (strcmp(path, forbidden) != 0)
		return __real_opendir(path);
	errno = EACCES;
	return nullptr;
}

FILE *__wrap_fopen(const char *path, const char *mode)
{
	if (strcmp(path, forbidden) != 0)
		return __real_fopen(path, mode);
	errno = EACCES;
	return nullptr;
}

int __wrap_kill(pid_t pid, int number)
{
	if (forbidden[0] == 0)
		return __real_kill(pid, number);
	signals++;
	return 0;
}

static int open_trigger(void **)
{
	int fd;

	(void)snprintf(trigger, sizeof(trigger), "/tmp/qarb-trigger.XXXXXX");
	fd = mkstemp(trigger);
	return fd < 0 ? -1 : close(fd);
}

static int drop_trigger(void **)
{
	forbidden[0] = 0;
	return unlink(trigger);
}

/* returns: what was written to the trigger so far. */
static const char *triggered(void)
{
	static char text[16];
	FILE *f = fopen(trigger, "re");
	size_t n = f != nullptr ? fread(text, 1, sizeof(text) - 1, f) : 0;

	text[n] = 0;
	if (f != nullptr)
		(void)fclose(f);
	return text;
}

static void without_a_trigger_nothing_is_asked(void **)
{
	struct self_fence s;

	self_fence_open(&s, "/nonexistent/sysrq-trigger");
	assert_int_equal(s.sysrq_fd, -1);
}

static void a_reboot_writes_to_the_trigger_and_tries_again_later(void **)
{
	struct self_fence s;
	uint64_t next;

	self_fence_open(&s, trigger);
	assert_true(self_fence_step(&s, &only_sysrq, 1000) == UINT64_MAX);
	self_fence_begin(&s, SELF_NOTHING, 1000);
	assert_true(self_fence_step(&s, &only_sysrq, 1000) == UINT64_MAX);
	assert_string_equal(triggered(), "");
	self_fence_begin(&s, SELF_REBOOT, 1000);
	next = self_fence_step(&s, &only_sysrq, 1000);
	assert_string_equal(triggered(), "b");
	assert_true(next > 1000);
	/* Begun twice is begun once. */
	self_fence_begin(&s, SELF_REBOOT, 1001);
	(void)self_fence_step(&s, &only_sysrq, next - 1);
	assert_string_equal(triggered(), "b");
	(void)self_fence_step(&s, &only_sysrq, next);
	assert_string_equal(triggered(), "bb");
	(void)close(s.sysrq_fd);
}

/* A process of this name. */
static pid_t pretend(const char *name)
{
	int ends[2];
	char byte;
	pid_t pid;

	assert_int_equal(pipe(ends), 0);
	pid = fork();
	if (pid == 0) {
		(void)prctl(PR_SET_NAME, (unsigned long)name, 0, 0, 0);
		(void)!write(ends[1], "", 1);
		(void)pause();
		(void)pause();
		_exit(0);
	}
	assert_int_equal(read(ends[0], &byte, 1), 1);
	(void)close(ends[0]);
	(void)close(ends[1]);
	return pid;
}

static void a_process_is_found_by_its_name_alone(void **)
{
	pid_t pid = pretend("qarbtest-found");

	assert_int_equal(self_fence_find("qarbtest-found"), pid);
	assert_int_equal(self_fence_find("qarbtest-foun"), 0);
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
	assert_int_equal(self_fence_find("qarbtest-found"), 0);
}

/* Any user can start a process of any name.  Of one that cannot be dumped even the directory in
 * /proc is root's. */
static void what_another_user_has_started_is_not_meant(void **)
{
	int ends[2];
	char byte;
	pid_t pid;

	if (geteuid() != 0)
		skip_because("needs root, to become another user");
	assert_int_equal(pipe(ends), 0);
	pid = fork();
	if (pid == 0) {
		if (setresuid(65534, 0, 0) != 0)
			_exit(1);
		(void)prctl(PR_SET_NAME, (unsigned long)"qarbtest-other", 0, 0, 0);
		(void)prctl(PR_SET_DUMPABLE, 0, 0, 0, 0);
		(void)!write(ends[1], "", 1);
		(void)pause();
		_exit(0);
	}
	assert_int_equal(read(ends[0], &byte, 1), 1);
	assert_int_equal(self_fence_find("qarbtest-other"), 0);
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
	(void)close(ends[0]);
	(void)close(ends[1]);
}

/* An administrator may take rights from the unit: "not seen" must not become "gone". */
static void a_process_is_found_without_the_right_to_trace_it(void **)
{
	struct __user_cap_header_struct head = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct data[2];
	pid_t pid = pretend("qarbtest-traced");
	pid_t seeker;
	int status = 1;

	seeker = fork();
	if (seeker == 0) {
		if (syscall(SYS_capget, &head, data) != 0)
			_exit(2);
		data[0].effective &= ~(1U << CAP_SYS_PTRACE);
		data[0].permitted &= ~(1U << CAP_SYS_PTRACE);
		if (syscall(SYS_capset, &head, data) != 0)
			_exit(2);
		_exit(self_fence_find("qarbtest-traced") != pid);
	}
	assert_int_equal(waitpid(seeker, &status, 0), seeker);
	assert_int_equal(status, 0);
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
}

static void a_process_whose_owner_cannot_be_read_is_unknown(void **)
{
	pid_t pid = pretend("qarbtest-hidden");
	int found;

	(void)snprintf(forbidden, sizeof(forbidden), "/proc/%d/status", (int)pid);
	found = self_fence_find("qarbtest-hidden");
	forbidden[0] = 0;
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
	assert_int_equal(found, SELF_FENCE_UNKNOWN);
}

/* Pacemaker may still run its services, so the stack must not count as stopped. */
static void a_stop_that_cannot_see_the_processes_ends_in_a_reboot(void **)
{
	const uint64_t end_ms = 1000 + only_sysrq.stop_timeout_ms;
	struct self_fence s;

	(void)snprintf(forbidden, sizeof(forbidden), "/proc");
	self_fence_open(&s, trigger);
	self_fence_begin(&s, SELF_STOP, 1000);
	for (uint64_t now_ms = 1000; now_ms < end_ms;) {
		now_ms = self_fence_step(&s, &only_sysrq, now_ms);
		assert_int_equal(s.phase, SELF_FENCE_PACEMAKER);
	}
	assert_int_equal(signals, 0);
	assert_string_equal(triggered(), "");
	(void)self_fence_step(&s, &only_sysrq, end_ms);
	assert_string_equal(triggered(), "b");
	(void)close(s.sysrq_fd);
}

static void where_sbd_may_run_unseen_no_watchdog_is_armed(void **)
{
	struct watchdog w;
	char why[160];

	(void)snprintf(forbidden, sizeof(forbidden), "/proc");
	assert_int_equal(watchdog_arm(&w, trigger, 5000, why, sizeof(why)), RC_REFUSED);
	assert_string_equal(why, "cannot determine whether sbd runs on this node");
}

/* Only that of the host reboots by sysrq. */
static void a_container_is_known_by_its_processes(void **)
{
	pid_t inner;
	pid_t pid;
	int status = 1;

	pid = fork();
	if (pid == 0) {
		if (unshare(CLONE_NEWPID) != 0)
			_exit(77);
		inner = fork();
		if (inner == 0)
			_exit(!self_fence_contained());
		_exit(waitpid(inner, &status, 0) != inner || status != 0);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	if (WIFEXITED(status) && WEXITSTATUS(status) == 77)
		skip_because("needs the right to make a pid namespace");
	assert_int_equal(status, 0);
}

static void in_a_container_the_trigger_is_not_opened(void **)
{
	struct self_fence s;

	self_fence_open(&s, nullptr);
	assert_int_equal(s.sysrq_fd, -1);
}

static void a_watchdog_that_is_none_is_refused_with_a_reason(void **)
{
	struct watchdog w;
	char why[160];

	if (self_fence_find("sbd") != 0)
		skip_because("sbd runs on this machine");
	assert_int_equal(watchdog_arm(&w, "/nonexistent/watchdog", 5000, why, sizeof(why)),
			 RC_NOTFOUND);
	assert_int_equal(w.fd, -1);
	assert_int_equal(watchdog_arm(&w, trigger, 5000, why, sizeof(why)), RC_BADVALUE);
	assert_string_equal(why, "not a watchdog");
	assert_int_equal(w.fd, -1);
	/* Neither harms what is not there. */
	watchdog_feed(&w);
	assert_int_equal(watchdog_disarm(&w), RC_OK);
}

/* Of two that feed one watchdog neither's silence would reset the node. */
static void where_sbd_runs_no_watchdog_is_armed(void **)
{
	pid_t pid = pretend("sbd");
	struct watchdog w;
	char why[160];

	assert_int_equal(watchdog_arm(&w, trigger, 5000, why, sizeof(why)), RC_REFUSED);
	assert_string_equal(why, "sbd is configured on this node and feeds its watchdog");
	assert_int_equal(w.fd, -1);
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
}

static void the_holder_of_a_device_is_named(void **)
{
	FILE *f = fopen(trigger, "re");
	char name[PROC_NAME_SIZE];
	char own[32] = "";
	pid_t holder = fork();

	if (holder == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		(void)pause();
		_exit(0);
	}
	assert_true(f != nullptr && holder > 0);
	(void)prctl(PR_GET_NAME, (unsigned long)own, 0, 0, 0);
	assert_int_equal(proc_find_holder(trigger, "", name), holder);
	assert_string_equal(name, own);
	(void)kill(holder, SIGKILL);
	(void)waitpid(holder, nullptr, 0);
	assert_int_equal(proc_find_holder(trigger, "", name), 0);
	(void)fclose(f);
}

/* Hold a descriptor of a filesystem whose server hangs: a process that looks at the file
 * has to wait. */
[[noreturn]] static void hold_what_hangs(const char *place, int ready)
{
	char options[64];
	int fuse = open("/dev/fuse", O_RDWR | O_CLOEXEC);
	int error = 0;

	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)snprintf(options, sizeof(options), "fd=%d,rootmode=40000,user_id=0,group_id=0", fuse);
	if (fuse < 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
	    mount("none", place, "fuse", MS_NOSUID | MS_NODEV, options) != 0 ||
	    open(place, O_PATH | O_CLOEXEC) < 0)
		error = errno;
	(void)!write(ready, &error, sizeof(error));
	if (error == 0)
		(void)pause();
	_exit(0);
}

/* The supervisor looks for the holder, and nothing is started or rebooted while it waits. */
static void a_file_that_hangs_does_not_hold_up_the_search_for_a_holder(void **)
{
	char place[] = "/tmp/qarb-hangs.XXXXXX";
	int error = ECHILD; /* unless the holder says something else */
	char name[64];
	bool ended = false;
	pid_t holder;
	pid_t seeker;
	int ends[2];

	assert_non_null(mkdtemp(place));
	assert_int_equal(pipe2(ends, O_CLOEXEC), 0);
	holder = fork();
	if (holder == 0)
		hold_what_hangs(place, ends[1]);
	(void)!read(ends[0], &error, sizeof(error));
	seeker = error == 0 ? fork() : -1;
	if (seeker == 0) {
		(void)proc_find_holder(trigger, "", name);
		_exit(0);
	}
	for (int i = 0; i < 1500 && seeker > 0 && !ended; i++) {
		ended = waitpid(seeker, nullptr, WNOHANG) == seeker;
		(void)usleep(20000);
	}
	(void)kill(holder, SIGKILL);
	(void)waitpid(holder, nullptr, 0);
	if (seeker > 0 && !ended)
		(void)waitpid(seeker, nullptr, 0);
	(void)rmdir(place);
	(void)close(ends[0]);
	(void)close(ends[1]);
	if (error != 0)
		skip_without("a FUSE mount in a mount namespace", error);
	assert_true(ended);
}

static void a_power_off_that_hangs_becomes_a_reboot(void **)
{
	struct config reboots = only_sysrq;
	struct self_fence s;

	self_fence_open(&s, trigger);
	reboots.evict_action_is_set = true;
	self_fence_prefer_off(&s, &reboots);
	assert_false(s.off_is_due);
	for (uint64_t now_ms = 1000; now_ms <= 5000; now_ms += 1000) {
		self_fence_prefer_off(&s, &only_sysrq);
		self_fence_begin(&s, SELF_REBOOT, now_ms);
		(void)self_fence_step(&s, &only_sysrq, now_ms);
		assert_string_equal(triggered(), now_ms < 5000 ? "o" : "ob");
	}
	(void)close(s.sysrq_fd);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(without_a_trigger_nothing_is_asked),
		cmocka_unit_test_setup_teardown(
			a_reboot_writes_to_the_trigger_and_tries_again_later, open_trigger,
			drop_trigger),
		cmocka_unit_test(a_process_is_found_by_its_name_alone),
		cmocka_unit_test(what_another_user_has_started_is_not_meant),
		cmocka_unit_test(a_process_is_found_without_the_right_to_trace_it),
		cmocka_unit_test(a_process_whose_owner_cannot_be_read_is_unknown),
		cmocka_unit_test_setup_teardown(
			a_stop_that_cannot_see_the_processes_ends_in_a_reboot, open_trigger,
			drop_trigger),
		cmocka_unit_test_setup_teardown(where_sbd_may_run_unseen_no_watchdog_is_armed,
						open_trigger, drop_trigger),
		cmocka_unit_test(a_container_is_known_by_its_processes),
		cmocka_unit_test(in_a_container_the_trigger_is_not_opened),
		cmocka_unit_test_setup_teardown(a_watchdog_that_is_none_is_refused_with_a_reason,
						open_trigger, drop_trigger),
		cmocka_unit_test_setup_teardown(where_sbd_runs_no_watchdog_is_armed, open_trigger,
						drop_trigger),
		cmocka_unit_test_setup_teardown(the_holder_of_a_device_is_named, open_trigger,
						drop_trigger),
		cmocka_unit_test_setup_teardown(
			a_file_that_hangs_does_not_hold_up_the_search_for_a_holder, open_trigger,
			drop_trigger),
		cmocka_unit_test_setup_teardown(a_power_off_that_hangs_becomes_a_reboot,
						open_trigger, drop_trigger),
	};
	struct shm *m = shm_create();

	if (m == nullptr)
		return 1;
	log_init(m, PROC_SUPERVISOR);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
