/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A separate network namespace for the test, so that its abstract socket "qarb" does not collide
 * with another one, and child processes that end with the test.
 */
#ifndef QARB_TESTS_UNIT_FIXTURE_IPC_H
#define QARB_TESTS_UNIT_FIXTURE_IPC_H

#include <errno.h>
#include <grp.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "fixture_skip.h"

enum {
	IPC_NOBODY = 65534,
	IPC_PATIENCE_MS = 30000, /* for what must happen; only a failing test waits this long */
};

/* Enter a separate network namespace.
 * in: tests, all of the program.
 * returns: whether the tests can run. If this machine forbids the namespace, they were
 * reported as skipped. */
static inline bool ipc_permitted(const struct CMUnitTest *tests, size_t count)
{
	char reason[160];
	int error;

	if (unshare(CLONE_NEWNET) == 0)
		return true;
	error = errno;
	(void)snprintf(reason, sizeof(reason), "needs a network namespace: %s", strerror(error));
	if (!skip_is_forbidden(error)) {
		(void)printf("%s\n", reason);
		exit(1);
	}
	for (size_t i = 0; i < count; i++)
		skip_report(tests[i].name, reason);
	(void)printf("[  SKIPPED ] %zu test(s).\n[  PASSED  ] 0 test(s).\n", count);
	return false;
}

static inline void ipc_pause(int ms)
{
	const struct timespec t = { .tv_sec = ms / 1000, .tv_nsec = ms % 1000 * 1000000L };

	(void)nanosleep(&t, nullptr);
}

/* returns: the child's pid. */
static inline pid_t ipc_spawn(void (*run)(void))
{
	pid_t pid = fork();

	if (pid != 0)
		return pid;
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	run();
	_exit(0);
}

static inline bool ipc_alive(pid_t pid)
{
	return waitpid(pid, nullptr, WNOHANG) == 0;
}

/* Wait for the end of a child. returns: false if it had to be killed, or failed. */
static inline bool ipc_ended(pid_t pid)
{
	int status = 0;

	for (int i = 0; i < IPC_PATIENCE_MS / 20; i++) {
		if (waitpid(pid, &status, WNOHANG) == pid)
			return WIFEXITED(status) && WEXITSTATUS(status) == 0;
		ipc_pause(20);
	}
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
	return false;
}

/* Become an ordinary user, if the test may. That change would let the process survive the test, so
 * ask again for a signal at the end of its parent. */
static inline bool ipc_become_nobody(void)
{
	return setgroups(0, nullptr) == 0 && setgid(IPC_NOBODY) == 0 && setuid(IPC_NOBODY) == 0 &&
	       prctl(PR_SET_PDEATHSIG, SIGKILL) == 0;
}

#endif
