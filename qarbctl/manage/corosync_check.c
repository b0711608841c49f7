/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/manage/corosync_check.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

enum {
	COROSYNC_CHECK_WAIT_MS = 20000, /* corosync looks up the nodes' names */
	COROSYNC_CHECK_NONE = 127,	/* exit status if there is no such program */
	COROSYNC_CHECK_OUTPUT_SIZE = 8192,
};

static long corosync_check_now_ms(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_BOOTTIME, &t);
	return (long)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}

static _Noreturn void corosync_check_child(const char *path, int to)
{
	int nothing = open("/dev/null", O_RDWR | O_CLOEXEC);

	(void)dup2(nothing, STDIN_FILENO);
	(void)dup2(nothing, STDOUT_FILENO);
	(void)dup2(to, STDERR_FILENO);
	if (path != NULL)
		(void)execlp("corosync", "corosync", "-t", "-c", path, (char *)NULL);
	else
		(void)execlp("corosync", "corosync", "-t", (char *)NULL);
	_exit(COROSYNC_CHECK_NONE);
}

/* Read the output of corosync to its end. out: text. returns: false if it takes too long. */
static bool corosync_check_hear(int fd, char text[COROSYNC_CHECK_OUTPUT_SIZE])
{
	long end_ms = corosync_check_now_ms() + COROSYNC_CHECK_WAIT_MS;
	size_t length = 0;

	for (;;) {
		struct pollfd p = { .fd = fd, .events = POLLIN };
		long left_ms = end_ms - corosync_check_now_ms();
		char more[512];
		ssize_t n;

		if (left_ms <= 0 || poll(&p, 1, (int)left_ms) != 1)
			return false;
		n = read(fd, more, sizeof(more));
		if (n <= 0)
			break;
		if ((size_t)n > COROSYNC_CHECK_OUTPUT_SIZE - 1 - length)
			n = (ssize_t)(COROSYNC_CHECK_OUTPUT_SIZE - 1 - length);
		memcpy(text + length, more, (size_t)n);
		length += (size_t)n;
	}
	text[length] = 0;
	return true;
}

/* Take the first line with an error, else the first line, without the prefix of the log. */
static void corosync_check_choose(char *text, char why[COROSYNC_CHECK_WHY_SIZE])
{
	char *rest = NULL;
	const char *first = NULL;
	const char *chosen = NULL;

	for (char *line = strtok_r(text, "\r\n", &rest); line != NULL && chosen == NULL;
	     line = strtok_r(NULL, "\r\n", &rest)) {
		const char *head = strstr(line, "] ");

		if (head != NULL && strstr(line, "error") != NULL && strstr(line, "error") < head)
			chosen = head + 2;
		else if (first == NULL)
			first = line;
	}
	if (chosen == NULL)
		chosen = first != NULL ? first : "its log says why";
	(void)snprintf(why, COROSYNC_CHECK_WHY_SIZE, "%s", chosen);
}

enum rc corosync_check(const char *path, char why[COROSYNC_CHECK_WHY_SIZE])
{
	char text[COROSYNC_CHECK_OUTPUT_SIZE] = "";
	int status = 0;
	bool heard;
	int ends[2];
	pid_t pid;

	why[0] = 0;
	/* corosync reads its key and opens its log, so only root can ask. */
	if (geteuid() != 0 || pipe2(ends, O_CLOEXEC) != 0)
		return RC_NOTFOUND;
	pid = fork();
	if (pid == 0)
		corosync_check_child(path, ends[1]);
	(void)close(ends[1]);
	heard = pid > 0 && corosync_check_hear(ends[0], text);
	(void)close(ends[0]);
	if (pid > 0 && !heard)
		(void)kill(pid, SIGKILL);
	if (pid < 0 || waitpid(pid, &status, 0) != pid)
		return RC_NOTFOUND;
	if (!heard) {
		(void)snprintf(why, COROSYNC_CHECK_WHY_SIZE, "no answer within %d s",
			       COROSYNC_CHECK_WAIT_MS / 1000);
		return RC_TIMEOUT;
	}
	if (WIFEXITED(status) && WEXITSTATUS(status) == 0)
		return RC_OK;
	if (WIFEXITED(status) && WEXITSTATUS(status) == COROSYNC_CHECK_NONE)
		return RC_NOTFOUND;
	corosync_check_choose(text, why);
	return RC_REFUSED;
}
