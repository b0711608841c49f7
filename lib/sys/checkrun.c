/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/checkrun.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "sys/child.h"
#include "sys/clock.h"
#include "sys/execenv.h"

enum {
	CHECKRUN_FD = 3, /* the runner process writes the outcome here */
	CHECKRUN_READ_SIZE = 16384,
	CHECKRUN_STACK = 8 * 1024 * 1024,
	CHECKRUN_TERM_MS = 1000, /* from SIGTERM to SIGKILL */
	CHECKRUN_KILL_MS = 10,	 /* first pause between attempts to kill descendants */
	CHECKRUN_KILL_MAX_MS = 1000,
	CHECKRUN_END_MS = 500, /* how long a command waits for processes that hang in the kernel */
};

/* State of the runner process. */
struct run {
	const struct check_config *c;
	const char *const *extra_env;
	bool trial; /* see checkrun_all() */
	uint64_t start_ms;
	int signal_fd;
	int output_fd; /* -1 after the end of the output */
	int failed_fd; /* errno of an exec that failed */
	pid_t pid;
	struct check_outcome outcome;
	char line[CHECK_OUTPUT_SIZE]; /* the current, incomplete line */
	size_t length;
};

/* ---- the program itself ---- */

/* in: resource, whose type is unsigned with glibc and signed with musl. This one fits both. */
static void checkrun_limit(uint8_t resource, rlim_t wanted)
{
	struct rlimit l;

	if (getrlimit(resource, &l) != 0)
		return;
	l.rlim_cur = l.rlim_max < wanted ? l.rlim_max : wanted;
	(void)setrlimit(resource, &l);
}

/* Undo what is special about the daemon. */
static void checkrun_reset(void)
{
	int fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);

	/* Signals that are ignored stay so across exec. */
	for (int number = 1; number <= SIGRTMAX; number++)
		(void)signal(number, SIG_DFL);
	/* A check must not inherit the protection of the daemon from the OOM killer. */
	if (fd >= 0) {
		(void)!write(fd, "0", 1);
		(void)close(fd);
	}
	(void)sched_setscheduler(0, SCHED_OTHER, &(struct sched_param){});
	checkrun_limit(RLIMIT_STACK, CHECKRUN_STACK);
	checkrun_limit(RLIMIT_CORE, 0);
}

static void checkrun_prepare(void)
{
	(void)setsid();
	checkrun_reset();
}

/* Under corosync-qdevice, a write to a closed pipe does not end a program. */
static void checkrun_prepare_exec(void)
{
	checkrun_reset();
	(void)signal(SIGPIPE, SIG_IGN);
	(void)signal(SIGINT, SIG_IGN);
}

static void checkrun_environment(const struct run *r)
{
	if (check_is_exec(r->c)) {
		if (r->trial)
			execenv_leave_session();
		execenv_apply();
	} else {
		(void)clearenv();
		(void)setenv("PATH", CHECKRUN_PATH, 1);
		(void)setenv("LC_ALL", "C.UTF-8", 1);
		(void)setenv("HOME", "/", 1);
	}
	if (r->extra_env == nullptr)
		(void)setenv("QARB_CHECK", r->c->name, 1);
	for (const char *const *extra = r->extra_env; extra != nullptr && *extra != nullptr;
	     extra++)
		(void)putenv((char *)(uintptr_t)*extra);
}

/* ---- the program's output ---- */

/* Keep the last line that is not blank. */
static void checkrun_keep(struct run *r, const char *text, size_t size)
{
	for (size_t i = 0; i < size; i++) {
		unsigned char c = (unsigned char)text[i];

		if (c == '\n' || c == '\r') {
			r->line[r->length] = 0;
			if (r->line[strspn(r->line, " ")] != 0)
				memcpy(r->outcome.output, r->line, r->length + 1);
			r->length = 0;
		} else if (r->length + 1 < sizeof(r->line)) {
			r->line[r->length++] = c < ' ' || c == 0x7f ? ' ' : (char)c;
		}
	}
}

/* returns: whether there was any output to read. */
static bool checkrun_read(struct run *r)
{
	static char text[CHECKRUN_READ_SIZE];
	ssize_t n = read(r->output_fd, text, sizeof(text));

	if (n > 0)
		checkrun_keep(r, text, (size_t)n);
	else if (n == 0)
		r->output_fd = -1;
	return n > 0;
}

/* ---- the program's exit ---- */

static void checkrun_reap(struct run *r)
{
	struct signalfd_siginfo info;
	int status;
	pid_t pid;
	int why;

	while (read(r->signal_fd, &info, sizeof(info)) == (ssize_t)sizeof(info))
		;
	while ((pid = waitpid(-1, &status, WNOHANG)) > 0) {
		if (pid != r->pid)
			continue;
		r->outcome.result = WIFSIGNALED(status)	       ? CHECK_SIGNALLED
				    : WEXITSTATUS(status) == 0 ? CHECK_PASSED
							       : CHECK_FAILED;
		r->outcome.code = WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status);
		if (read(r->failed_fd, &why, sizeof(why)) == (ssize_t)sizeof(why)) {
			r->outcome.result = CHECK_NOT_STARTED;
			r->outcome.code = why;
		}
	}
}

/* Kill all children. This process is a subreaper, so their orphans become its children and are
 * killed by the next call. */
static void checkrun_kill_children(void)
{
	char path[64];
	int pid;
	FILE *f;

	(void)snprintf(path, sizeof(path), "/proc/self/task/%d/children", (int)getpid());
	f = fopen(path, "re");
	while (f != nullptr && fscanf(f, "%d", &pid) == 1)
		(void)kill(pid, SIGKILL);
	if (f != nullptr)
		(void)fclose(f);
}

static bool checkrun_all_ended(struct run *r)
{
	checkrun_reap(r);
	return waitpid(-1, nullptr, WNOHANG) < 0 && errno == ECHILD;
}

/* Kill all descendants and wait until they are gone. A process that is blocked in the kernel, for
 * example on a hung filesystem, only dies when it is unblocked. */
static void checkrun_clean(struct run *r)
{
	int pause_ms = CHECKRUN_KILL_MS;

	(void)kill(-r->pid, SIGKILL);
	for (;;) {
		struct pollfd p = { .fd = r->signal_fd, .events = POLLIN };

		checkrun_kill_children();
		if (checkrun_all_ended(r))
			return;
		(void)poll(&p, 1, pause_ms);
		if (pause_ms < CHECKRUN_KILL_MAX_MS)
			pause_ms *= 2;
	}
}

/* As under corosync-qdevice: what a finished run has started stays, such as a shared ssh
 * connection. An unfinished run gets time to remove its lock, or all later runs might fail. */
static void checkrun_clean_exec(struct run *r)
{
	uint64_t end_ms = clock_now_ms() + CHECKRUN_TERM_MS;

	if (r->outcome.result != CHECK_NONE && r->outcome.result != CHECK_LATE)
		return;
	/* The program is in the group of this process, unless it has made its own. */
	(void)kill(-getpid(), SIGTERM);
	(void)kill(-r->pid, SIGTERM);
	while (!checkrun_all_ended(r) && clock_now_ms() < end_ms)
		(void)poll(&(struct pollfd){ .fd = r->signal_fd, .events = POLLIN }, 1,
			   CHECKRUN_KILL_MS);
	checkrun_clean(r);
}

/* Wait for the outcome. There is none if the parent drops the run. */
static void checkrun_wait(struct run *r)
{
	uint64_t end_ms = r->start_ms + r->c->timeout_ms;

	while (r->outcome.result == CHECK_NONE) {
		uint64_t now_ms = clock_now_ms();
		struct pollfd p[3] = {
			{ .fd = r->signal_fd, .events = POLLIN },
			{ .fd = CHECKRUN_FD, .events = 0 },
			{ .fd = r->output_fd, .events = POLLIN },
		};

		if (now_ms >= end_ms) {
			r->outcome.result = CHECK_LATE;
		} else if (poll(p, 3, (int)(end_ms - now_ms)) > 0) {
			if (p[1].revents != 0)
				return;
			(void)checkrun_read(r);
			checkrun_reap(r);
		}
	}
	/* Do not wait for the end of the output: a grandchild may keep the pipe open. */
	while (clock_now_ms() < end_ms && checkrun_read(r))
		continue;
	checkrun_keep(r, "\n", 1);
}

/* The program inherits its environment, umask and directory from this process. */
static bool checkrun_fork(struct run *r)
{
	struct child_options options = { .prepare = checkrun_prepare };
	const char *const shell[] = { "/bin/sh", "-c", r->c->program, nullptr };
	char buffer[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1];
	sigset_t child;

	if (check_is_exec(r->c)) {
		/* Programs notice whether they lead their session, and whether they write to
		 * /dev/null. For example, grep then ends at its first match. */
		(void)setsid();
		(void)signal(SIGTERM, SIG_IGN);
		options.prepare = checkrun_prepare_exec;
		options.drop_stdout = options.drop_stderr = !r->trial;
	}
	checkrun_environment(r);
	(void)umask(022);
	(void)sigemptyset(&child);
	(void)sigaddset(&child, SIGCHLD);
	(void)sigprocmask(SIG_BLOCK, &child, nullptr);
	(void)prctl(PR_SET_CHILD_SUBREAPER, 1, 0, 0, 0);
	r->signal_fd = signalfd(-1, &child, SFD_NONBLOCK | SFD_CLOEXEC);
	if (r->signal_fd < 0 || chdir("/") != 0)
		return false;
	errno = EINVAL;
	if (!r->c->shell && argwords_split(r->c->program, buffer, sizeof(buffer), word) != nullptr)
		return false;
	r->pid = child_start(r->c->shell ? shell : (const char *const *)word, &options,
			     &r->output_fd, &r->failed_fd);
	return r->pid > 0;
}

static void checkrun_send(struct check_outcome outcome)
{
	(void)signal(SIGPIPE, SIG_IGN);
	(void)!write(CHECKRUN_FD, &outcome, sizeof(outcome));
}

[[noreturn]] static void checkrun_run(struct run *r)
{
	r->start_ms = clock_now_ms();
	(void)prctl(PR_SET_NAME, "qarbd-check", 0, 0, 0);
	if (!checkrun_fork(r)) {
		r->outcome.result = CHECK_NOT_STARTED;
		r->outcome.code = errno;
	} else {
		checkrun_wait(r);
	}
	r->outcome.took_ms = (uint32_t)(clock_now_ms() - r->start_ms);
	if (r->outcome.result != CHECK_NONE)
		checkrun_send(r->outcome);
	if (r->pid > 0 && check_is_exec(r->c))
		checkrun_clean_exec(r);
	else if (r->pid > 0)
		checkrun_clean(r);
	_exit(0);
}

/* ---- the parent ---- */

static bool checkrun_start_runner(struct run *run, struct checkrun *r)
{
	int ends[2];

	*r = (struct checkrun){ .fd = -1 };
	if (pipe2(ends, O_CLOEXEC | O_NONBLOCK) != 0)
		return false;
	r->pid = fork();
	if (r->pid == 0) {
		/* A check that hangs must not keep any file of the daemon open, especially not the
		 * lock file. */
		if (ends[1] != CHECKRUN_FD)
			(void)dup3(ends[1], CHECKRUN_FD, O_CLOEXEC);
		child_close_from(CHECKRUN_FD + 1);
		checkrun_run(run);
	}
	(void)close(ends[1]);
	if (r->pid > 0) {
		r->fd = ends[0];
		return true;
	}
	(void)close(ends[0]);
	r->pid = 0;
	return false;
}

bool checkrun_start(const struct check_config *c, const char *const *extra_env, struct checkrun *r)
{
	return checkrun_start_runner(&(struct run){ .c = c, .extra_env = extra_env }, r);
}

bool checkrun_take(struct checkrun *r, struct check_outcome *outcome)
{
	ssize_t n = read(r->fd, outcome, sizeof(*outcome));

	if (n == (ssize_t)sizeof(*outcome)) {
		r->outcome_taken = true;
		return true;
	}
	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return false;
	/* The runner has closed its pipe, so it is exiting and waitpid() does not block. */
	(void)waitpid(r->pid, nullptr, 0);
	checkrun_drop(r);
	if (r->outcome_taken)
		return false;
	*outcome = (struct check_outcome){ .result = CHECK_NOT_STARTED, .code = ECANCELED };
	r->outcome_taken = true;
	return true;
}

/* Each runner keeps its own timeout, so the outcomes can be read in turn. */
void checkrun_all(const struct heuristics *h, bool trial, struct check_outcome outcome[CHECKS_MAX])
{
	struct checkrun run[CHECKS_MAX];

	for (uint32_t i = 0; i < h->count; i++)
		if (!checkrun_start_runner(&(struct run){ .c = &h->check[i], .trial = trial },
					   &run[i]))
			outcome[i] = (struct check_outcome){ .result = CHECK_NOT_STARTED,
							     .code = EAGAIN };
	for (uint32_t i = 0; i < h->count; i++) {
		struct pollfd p = { .fd = run[i].fd, .events = POLLIN };

		while (run[i].pid != 0 &&
		       poll(&p, 1, run[i].outcome_taken ? CHECKRUN_END_MS : -1) != 0)
			(void)checkrun_take(&run[i], &outcome[i]);
	}
}

void checkrun_drop(struct checkrun *r)
{
	if (r->pid != 0)
		(void)close(r->fd);
	r->fd = -1;
	r->pid = 0;
}

void checkrun_describe(const struct check_outcome *o, char *text, size_t size)
{
	if (o->result == CHECK_FAILED)
		(void)snprintf(text, size, "exit status %d", o->code);
	else if (o->result == CHECK_SIGNALLED)
		(void)snprintf(text, size, "ended by signal %d", o->code);
	else if (o->result == CHECK_LATE)
		(void)snprintf(text, size, "timed out after %u ms", o->took_ms);
	else if (o->result == CHECK_NOT_STARTED)
		(void)snprintf(text, size, "cannot be run: %s", strerror(o->code));
	else
		(void)snprintf(text, size, "%s", check_result_text(o->result));
}
