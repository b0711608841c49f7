/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/child.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/clock.h"

enum {
	CHILD_TERM_MS = 2000, /* from SIGTERM to SIGKILL, and from SIGKILL to giving up */
	CHILD_POLL_MS = 50,
};

struct child {
	const struct child_options *o;
	pid_t pid;
	int fd; /* the child's output; -1 after its end */
	FILE *text;
	size_t remaining; /* how many more bytes of output may be stored */
	bool has_enough;
	bool ending;	  /* it has got a signal */
	uint64_t note_ms; /* when slow_note is due; 0: never, or it was printed */
};

static pid_t parent;

/* Runs in the child. in: failed, gets errno if the program cannot be executed. */
[[noreturn]] static void child_exec(char **argv, const struct child_options *o, int output,
				    int failed)
{
	int null = open("/dev/null", O_RDWR | O_CLOEXEC);
	int errors = o->error_fd != 0 ? o->error_fd : output;
	int code = 0;
	sigset_t none;

	if (o->interrupt != nullptr)
		(void)setpgid(0, 0);
	/* Blocked and ignored signals are inherited. */
	(void)sigemptyset(&none);
	(void)sigprocmask(SIG_SETMASK, &none, nullptr);
	(void)signal(SIGPIPE, SIG_DFL);
	(void)signal(SIGXFSZ, SIG_DFL);
	if (o->prepare != nullptr)
		o->prepare();
	if (null >= 0 && (o->input_fd == 0 || dup2(o->input_fd, STDIN_FILENO) >= 0) &&
	    dup2(o->drop_stdout ? null : output, STDOUT_FILENO) >= 0 &&
	    dup2(o->drop_stderr ? null : errors, STDERR_FILENO) >= 0) {
		if (o->function != nullptr) {
			(void)close(failed);
			(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
			/* No signal comes if the parent has died since the fork. */
			if (getppid() != parent)
				_exit(127);
			while (argv[code] != nullptr)
				code++;
			code = o->function(code, argv);
			(void)fflush(stdout);
			_exit(code);
		}
		if (o->input_fd != 0 || dup2(null, STDIN_FILENO) >= 0)
			(void)execvp(argv[0], argv);
	}
	code = errno;
	(void)!write(failed, &code, sizeof(code));
	_exit(127);
}

/* Close the child's end of a pipe, or both ends without a child. returns: the parent's end. */
static int keep_reader(const int ends[2], bool started)
{
	(void)close(ends[1]);
	if (!started)
		(void)close(ends[0]);
	return started ? ends[0] : -1;
}

pid_t child_start(const char *const argv[], const struct child_options *o, int *output_fd,
		  int *failed_fd)
{
	int output[2];
	int failed[2];
	pid_t pid = -1;

	/* If SIGCHLD is ignored, waitpid() returns no status. */
	(void)signal(SIGCHLD, SIG_DFL);
	/* Without an exec, the child would write the parent's buffered output a second time. */
	if (o->function != nullptr)
		(void)fflush(nullptr);
	if (pipe2(output, O_CLOEXEC) != 0)
		return -1;
	(void)fcntl(output[0], F_SETFL, O_NONBLOCK);
	if (pipe2(failed, O_CLOEXEC) == 0) {
		parent = getpid();
		pid = fork();
		if (pid == 0)
			child_exec((char **)(uintptr_t)argv, o, output[1], failed[1]);
		*failed_fd = keep_reader(failed, pid > 0);
	}
	*output_fd = keep_reader(output, pid > 0);
	return pid;
}

/* returns: whether there was any output to read. */
static bool child_read(struct child *c)
{
	char data[16384];
	ssize_t n = c->fd >= 0 ? read(c->fd, data, sizeof(data) - 1) : 0;

	if (n > 0) {
		c->remaining -= fwrite(data, 1, (size_t)min_u64((size_t)n, c->remaining), c->text);
		data[n] = 0;
		c->has_enough |= c->o->has_enough != nullptr && c->o->has_enough(data);
	} else if (c->fd >= 0 && (n == 0 || errno != EAGAIN)) {
		(void)close(c->fd);
		c->fd = -1;
	}
	return n > 0;
}

static void child_note_if_due(struct child *c)
{
	if (c->note_ms == 0 || clock_now_ms() < c->note_ms)
		return;
	c->note_ms = 0;
	(void)fflush(stdout);
	(void)fprintf(stderr, "%s\n", c->o->slow_note);
}

/* returns: whether the child exited by end_ms. If interruptible, a signal shortens the wait. */
static bool child_wait(struct child *c, uint64_t end_ms, bool interruptible, int *status)
{
	while (waitpid(c->pid, status, WNOHANG) != c->pid) {
		struct pollfd p = { .fd = c->fd, .events = POLLIN };

		if (interruptible && *c->o->interrupt != 0)
			end_ms = min_u64(end_ms, clock_now_ms() + c->o->grace_ms);
		if (clock_now_ms() >= end_ms || (c->has_enough && !c->ending))
			return false;
		child_note_if_due(c);
		(void)poll(&p, 1, c->fd >= 0 ? CHILD_POLL_MS : 2);
		(void)child_read(c);
	}
	/* Do not wait for the end of the output: a grandchild may keep the pipe open. */
	end_ms = clock_now_ms() + CHILD_TERM_MS;
	while (child_read(c) && clock_now_ms() < end_ms)
		continue;
	return true;
}

/* returns: as child_run(). */
static int child_finish(struct child *c)
{
	bool has_group = c->o->interrupt != nullptr;
	int status = 0;
	int code;

	if (c->o->slow_note != nullptr)
		c->note_ms = clock_now_ms() + CHILD_NOTE_MS;
	if (child_wait(c, clock_now_ms() + c->o->timeout_ms, has_group, &status))
		return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
	code = has_group && *c->o->interrupt != 0 ? CHILD_INTERRUPTED : CHILD_TIMED_OUT;
	code = c->has_enough ? 0 : code;
	c->ending = true;
	for (int i = 0; i < 2; i++) {
		(void)kill(has_group ? -c->pid : c->pid, i == 0 ? SIGTERM : SIGKILL);
		if (child_wait(c, clock_now_ms() + CHILD_TERM_MS, false, &status))
			break;
	}
	return code;
}

int child_run(const char *const argv[], const struct child_options *o, char **output)
{
	struct child c = { .o = o, .remaining = o->output_max != 0 ? o->output_max : SIZE_MAX };
	int code = CHILD_NOT_RUN;
	int error = 0;
	int failed;
	size_t size;
	ssize_t n;

	*output = nullptr;
	c.pid = child_start(argv, o, &c.fd, &failed);
	if (c.pid < 0)
		return CHILD_NOT_RUN;
	do
		n = read(failed, &error, sizeof(error));
	while (n < 0 && errno == EINTR);
	if (n > 0) {
		while (waitpid(c.pid, nullptr, 0) < 0 && errno == EINTR)
			continue;
	} else {
		c.text = open_memstream(output, &size);
		if (c.text == nullptr)
			abort();
		code = child_finish(&c);
		if (ferror(c.text) != 0 || fclose(c.text) != 0)
			abort();
	}
	(void)close(failed);
	if (c.fd >= 0)
		(void)close(c.fd);
	errno = error;
	return code;
}

void child_search_sbin(void)
{
	const char *path = getenv("PATH");
	char *longer;

	if (asprintf(&longer, "%s:/usr/sbin", path != nullptr ? path : "/usr/bin:/bin") >= 0) {
		(void)setenv("PATH", longer, 1);
		free(longer);
	}
}

char *child_output_of(const char *const argv[], uint32_t timeout_ms)
{
	const struct child_options options = { .prepare = child_search_sbin,
					       .drop_stderr = true,
					       .timeout_ms = timeout_ms };
	char *output = nullptr;

	if (child_run(argv, &options, &output) == 0)
		return output;
	free(output);
	return nullptr;
}

bool child_find_sibling(const char *name, char path[PATH_MAX])
{
	size_t size = strlen(name) + 1;
	ssize_t length = readlink("/proc/self/exe", path, PATH_MAX - size);
	char *slash = length > 0 ? memrchr(path, '/', (size_t)length) : nullptr;

	if (slash == nullptr)
		return false;
	memcpy(slash + 1, name, size);
	return true;
}

void child_close_from(int first)
{
#ifdef SYS_close_range
	if (syscall(SYS_close_range, first, ~0U, 0) == 0)
		return;
#endif
	for (int fd = first; fd < FD_SETSIZE; fd++)
		(void)close(fd);
}
