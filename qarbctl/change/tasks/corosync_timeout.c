/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/corosync_timeout.h"

#include <signal.h>
#include <string.h>
#include <unistd.h>

#include "rules/timing.h"

/* Longer than votequorum's default wait for a silent device, which is 30 s. */
enum { LIMIT_SPARE_S = 40, LIMIT_DEFAULT_S = 60, LIMIT_LINE_SIZE = 256 };

static unsigned int limit_s = LIMIT_DEFAULT_S;
static const char *limit_outcome;
static pid_t limit_reporter;
static char limit_line[LIMIT_LINE_SIZE];
static uint32_t limit_depth;

void corosync_timeout_fit(const struct policy *p)
{
	limit_s = LIMIT_SPARE_S + (unsigned int)(2 * timing_detection_ms(p) / 1000);
}

void corosync_timeout_report(const char *outcome)
{
	limit_outcome = outcome;
	limit_reporter = getpid();
}

/* The libraries repeat a call that a signal has interrupted, so the handler must not return. */
static void corosync_timeout_expire(int)
{
	(void)!write(STDERR_FILENO, limit_line, strlen(limit_line));
	_exit(COMMAND_FAILED);
}

void corosync_timeout_begin(void)
{
	/* If a task runs out of time, the command goes on, and has the last line. */
	bool reports = getpid() == limit_reporter;

	if (limit_depth++ != 0)
		return;
	(void)snprintf(
		limit_line, sizeof(limit_line),
		"%s: corosync has not answered for %u s (see 'journalctl -u corosync'): %s%srun "
		"the same command again when its membership is stable\n",
		command_program, limit_s, reports ? limit_outcome : "", reports ? ": " : "");
	(void)signal(SIGALRM, corosync_timeout_expire);
	(void)alarm(limit_s);
}

void corosync_timeout_end(void)
{
	if (--limit_depth == 0)
		(void)alarm(0);
}

enum rc corosync_timeout_ask_ring(uint32_t node_id, struct disk_ring *ring)
{
	enum rc rc;

	corosync_timeout_begin();
	rc = disk_ring_ask(node_id, ring);
	corosync_timeout_end();
	return rc;
}

struct quorumstate corosync_timeout_ask_quorum(void)
{
	struct quorumstate state;

	corosync_timeout_begin();
	state = quorumstate_ask();
	corosync_timeout_end();
	return state;
}
