/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sys/clock.h"
#include "qarbd/shared/log.h"
#include "wire/traceline.h"

enum {
	RECORDER_RETRY_MS = 60000,   /* pause after a failed open or write */
	RECORDER_SIZE_MAX = 4 << 20, /* per file; then the recorder switches to the other file */
	RECORDER_SET_MS = 5,	     /* a larger change means that the system clock was set */
};

struct recorder {
	struct shm *m;
	int fd;	     /* -1: none */
	bool failed; /* the failure was logged */
	uint64_t retry_ms;
	bool has_header; /* the file has a line that a replay can begin with */
	bool wanted;	 /* a snapshot was requested */
	uint32_t index;	 /* of the file: 0 or 1 */
	uint64_t size;
	uint64_t day_ms; /* the clock_day_ms() that was last written to the file */
	char line[TRACELINE_SIZE + 1];
};

/* Allocated by the process that uses it, because the other processes lock their memory. */
static struct recorder *recorder;

static const char *const recorder_path[] = { "/var/lib/qarb/trace-0.txt",
					     "/var/lib/qarb/trace-1.txt" };

static void recorder_close_file(void)
{
	if (recorder->fd >= 0)
		(void)close(recorder->fd);
	recorder->fd = -1;
}

static void recorder_fail(const char *what)
{
	if (!recorder->failed)
		log_warning("flight recorder: %s: %s; recording is paused", what, strerror(errno));
	recorder->failed = true;
	recorder->retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
	recorder_close_file();
	/* Retry with the same file, because the other one holds the only remaining trace. */
	recorder->index ^= 1;
}

static void recorder_begin_file(void)
{
	recorder_close_file();
	recorder->index ^= 1;
	recorder->size = 0;
	recorder->fd = open(recorder_path[recorder->index],
			    O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0640);
	if (recorder->fd < 0)
		recorder_fail(recorder_path[recorder->index]);
}

static void recorder_want_snapshot(void)
{
	if (recorder->wanted)
		return;
	recorder->wanted = true;
	atomic_fetch_add(&recorder->m->snapshot_wanted, 1);
	shm_wake(recorder->m, PROC_DECIDER);
}

/* returns: the modification time of the file; 0 if it does not exist. */
static int64_t recorder_mtime(uint32_t index)
{
	struct stat st;

	return stat(recorder_path[index], &st) == 0 ? (int64_t)st.st_mtim.tv_sec : 0;
}

void recorder_open(struct shm *m)
{
	recorder = calloc(1, sizeof(*recorder));
	if (recorder == NULL)
		return;
	recorder->m = m;
	recorder->fd = -1;
	/* Keep the newer file, and overwrite the older one next. */
	recorder->index = recorder_mtime(0) > recorder_mtime(1) ? 0 : 1;
	if (LATEST_COUNT(&m->config) != 0)
		recorder_want_snapshot(); /* the decider's trace has already begun */
}

static bool recorder_write(const char *text, size_t length)
{
	if (write(recorder->fd, text, length) != (ssize_t)length) {
		recorder_fail("write");
		recorder->has_header = false;
		return false;
	}
	recorder->size += length;
	return true;
}

/* Times in the trace count from this node's boot. Record the offset to the time of day, so that
 * `qarbctl timeline` can merge the traces of several nodes. A replay skips this comment line. */
static bool recorder_write_day(void)
{
	uint64_t day_ms = clock_day_ms();
	int64_t change_ms = (int64_t)(day_ms - recorder->day_ms);
	char text[64];
	int length;

	if (recorder->size != 0 && change_ms <= RECORDER_SET_MS && change_ms >= -RECORDER_SET_MS)
		return true;
	recorder->day_ms = day_ms;
	length = snprintf(text, sizeof(text), "# day_ms=%llu\n", (unsigned long long)day_ms);
	return recorder_write(text, (size_t)length);
}

static void recorder_line(uint32_t length)
{
	bool head = strncmp(recorder->line, "begin ", 6) == 0 ||
		    strncmp(recorder->line, "snapshot ", 9) == 0;

	if (head && (recorder->fd < 0 || recorder->size >= RECORDER_SIZE_MAX)) {
		recorder_begin_file();
		recorder->wanted = false;
		recorder->has_header = true;
	}
	if (recorder->fd < 0 || !recorder->has_header || !recorder_write_day() ||
	    !recorder_write(recorder->line, length))
		return;
	if (recorder->failed)
		log_info("flight recorder: recording again");
	recorder->failed = false;
}

void recorder_take(void)
{
	uint32_t length;

	if (recorder == NULL)
		return;
	while ((length = queue_take(&recorder->m->trace.queue, recorder->line,
				    sizeof(recorder->line) - 1)) != 0) {
		recorder->line[length] = 0;
		recorder_line(length);
	}
	if (recorder->size >= RECORDER_SIZE_MAX)
		recorder_want_snapshot();
	if (clock_now_ms() >= recorder_retry_ms()) {
		recorder->retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
		recorder->wanted = false;
		recorder_want_snapshot();
	}
}

uint64_t recorder_retry_ms(void)
{
	return recorder != NULL && recorder->fd < 0 && recorder->failed ? recorder->retry_ms
									: UINT64_MAX;
}

enum rc recorder_flush(char *path, size_t size)
{
	recorder_take();
	if (recorder == NULL || recorder->fd < 0) {
		(void)snprintf(path, size, "nothing is recorded yet");
		return RC_AGAIN;
	}
	(void)snprintf(path, size, "%s", recorder_path[recorder->index]);
	return RC_OK;
}

void recorder_close(void)
{
	recorder_take();
	if (recorder != NULL)
		recorder_close_file();
}
