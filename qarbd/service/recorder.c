/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/service.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "sys/clock.h"
#include "qarbd/shared/log.h"
#include "wire/traceline.h"

enum {
	RECORDER_RETRY_MS = 60000,   /* pause after a failed open or write */
	RECORDER_SIZE_MAX = 4 << 20, /* per file; then the recorder switches to the other file */
	RECORDER_SET_MS = 5,	     /* a larger change means that the system clock was set */
};

static struct {
	struct shm *m;
	FILE *file;  /* NULL: the lines are dropped until one comes that a replay can begin with */
	bool failed; /* the failure was logged */
	uint64_t retry_ms;
	bool wanted;	/* a snapshot was requested */
	uint32_t index; /* of the file: 0 or 1 */
	uint64_t size;
	uint64_t day_ms; /* the clock_day_ms() that was last written to the file */
} recorder;

static const char *const recorder_path[] = { "/var/lib/qarb/trace-0.txt",
					     "/var/lib/qarb/trace-1.txt" };

static void recorder_close_file(void)
{
	if (recorder.file != NULL)
		(void)fclose(recorder.file);
	recorder.file = NULL;
}

static void recorder_fail(const char *what)
{
	if (!recorder.failed)
		log_warning("flight recorder: %s: %s; recording is paused", what, strerror(errno));
	recorder.failed = true;
	recorder.retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
	recorder_close_file();
	/* Retry with the same file, because the other one holds the only remaining trace. */
	recorder.index ^= 1;
}

static void recorder_begin_file(void)
{
	recorder_close_file();
	recorder.index ^= 1;
	recorder.size = recorder.day_ms = 0;
	recorder.wanted = false;
	recorder.file = fopen(recorder_path[recorder.index], "we");
	if (recorder.file == NULL)
		recorder_fail(recorder_path[recorder.index]);
}

static void recorder_want_snapshot(void)
{
	recorder.wanted = true;
	atomic_fetch_add(&recorder.m->snapshot_wanted, 1);
	shm_wake(recorder.m, PROC_DECIDER);
}

/* returns: the modification time of the file; 0 if it does not exist. */
static int64_t recorder_mtime(uint32_t index)
{
	struct stat st;

	return stat(recorder_path[index], &st) == 0 ? (int64_t)st.st_mtim.tv_sec : 0;
}

void recorder_open(struct shm *m)
{
	recorder.m = m;
	/* Keep the newer file, and overwrite the older one next. */
	recorder.index = recorder_mtime(0) > recorder_mtime(1) ? 0 : 1;
	if (LATEST_COUNT(&m->config) != 0)
		recorder_want_snapshot(); /* the decider's trace has already begun */
}

/* Times in the trace count from this node's boot. Record the offset to the time of day, so that
 * `qarbctl timeline` can merge the traces of several nodes. A replay skips this comment line. */
static void recorder_write_day(void)
{
	uint64_t day_ms = clock_day_ms();

	if (llabs((long long)(day_ms - recorder.day_ms)) <= RECORDER_SET_MS)
		return;
	recorder.day_ms = day_ms;
	(void)fprintf(recorder.file, "# day_ms=%llu\n", (unsigned long long)day_ms);
}

static void recorder_line(const char *line, uint32_t length)
{
	bool head = strncmp(line, "begin ", 6) == 0 || strncmp(line, "snapshot ", 9) == 0;

	if (head && (recorder.file == NULL || recorder.size >= RECORDER_SIZE_MAX))
		recorder_begin_file();
	if (recorder.file == NULL)
		return;
	recorder_write_day();
	recorder.size += length;
	if (fwrite(line, 1, length, recorder.file) != length)
		recorder_fail("write");
}

void recorder_take(void)
{
	char line[TRACELINE_SIZE];
	uint32_t length;

	if (recorder.m == NULL)
		return;
	while ((length = queue_take(&recorder.m->trace.queue, line, sizeof(line))) != 0)
		recorder_line(line, length);
	if (recorder.file != NULL && fflush(recorder.file) != 0)
		recorder_fail("write");
	if (recorder.file != NULL && recorder.failed) {
		log_info("flight recorder: recording again");
		recorder.failed = false;
	}
	if (recorder.file != NULL ? recorder.size >= RECORDER_SIZE_MAX && !recorder.wanted
				  : clock_now_ms() >= recorder_retry_ms()) {
		recorder.retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
		recorder_want_snapshot();
	}
}

uint64_t recorder_retry_ms(void)
{
	return recorder.failed ? recorder.retry_ms : UINT64_MAX;
}

enum rc recorder_flush(char *path, size_t size)
{
	recorder_take();
	(void)snprintf(path, size, "%s",
		       recorder.file != NULL ? recorder_path[recorder.index]
					     : "nothing is recorded yet");
	return recorder.file != NULL ? RC_OK : RC_AGAIN;
}

void recorder_close(void)
{
	recorder_take();
	recorder_close_file();
}
