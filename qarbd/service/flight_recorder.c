/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Writes what the decider has recorded to files in /run/qarb. A file begins with the decider's
 * start, or with a snapshot of its state. qarbd/decider/tracer.c marks the steps that are worth
 * saving, and a thread then copies the files to /var/lib/qarb. If a node loses power or reboots
 * itself, what it recorded after the last save is lost, and so may be a save of the last few
 * seconds.
 *
 * If one of the two directories is full, the daemon logs that and tries again every minute. Up to
 * eight files wait in /run/qarb to be saved.
 */
#include "qarbd/service/service.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/util.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/thread.h"
#include "sys/tracefile.h"
#include "wire/trace/line.h"

enum {
	RECORDER_RETRY_MS = 60000,     /* pause after a failed open or write */
	RECORDER_AFTER_MS = 10000,     /* what follows an event is saved this much later */
	RECORDER_SIZE_MAX = 1 << 20,   /* then the next file begins */
	RECORDER_SET_MS = 5,	       /* a larger change means that the system clock was set */
	RECORDER_STEP_MS = 1000,       /* a larger one is logged, too */
	RECORDER_LIVE_MAX = 8,	       /* files that wait to be saved */
	RECORDER_SAVED_MAX = 64 << 20, /* all saved files together */
	RECORDER_SAVED_MIN = 64 << 10, /* a file counts as at least this, to limit their number */
	RECORDER_RECENT_S = 86400,
	RECORDER_STACK = 256 * 1024,
};

static struct {
	struct shm *m;
	FILE *file; /* nullptr: the lines are dropped until one comes that a replay can begin with
		     */
	char path[PATH_MAX];
	uint32_t number; /* in the name of the newest file */
	bool failed;	 /* the failure was logged */
	uint64_t retry_ms;
	uint64_t save_ms; /* when to save what has followed an event, or UINT64_MAX */
	bool wanted;	  /* a snapshot was requested */
	_Atomic uint32_t saves_asked, saves_done;
	uint64_t size;
	uint64_t day_ms;	/* the clock_day_ms() that was last written to the file */
	uint64_t logged_day_ms; /* the one at the start, or at the last line about a step */
} recorder = { .save_ms = UINT64_MAX };

/* ---- saving ---- */

/* Append to the saved copy of a live file what it lacks.  returns: 0, or an errno. */
static int flight_recorder_copy(const char *live, bool flush)
{
	char path[PATH_MAX];
	int from = open(live, O_RDONLY | O_CLOEXEC);
	int to, error;
	ssize_t n;
	off_t at;

	if (from < 0)
		return errno == ENOENT ? 0 : errno;
	(void)snprintf(path, sizeof(path), "%s/%s", tracefile_saved_dir, basename(live));
	to = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0640);
	at = to >= 0 ? lseek(to, 0, SEEK_END) : -1;
	n = at >= 0 ? 0 : -1;
	while (n >= 0 && (n = sendfile(to, from, &at, RECORDER_SIZE_MAX)) > 0)
		continue;
	/* Only start the flush: the process could not exit while this thread waited for it. */
	error = n < 0 || (flush && sync_file_range(to, 0, 0, SYNC_FILE_RANGE_WRITE) != 0) ? errno
											  : 0;
	(void)close(from);
	if (to >= 0)
		(void)close(to);
	return error;
}

/* Remove one saved file if they are too large together. That is the oldest one, unless all are
 * recent: of a long flapping, the beginning and the end tell most.  returns: whether it did. */
static bool flight_recorder_prune(void)
{
	uint64_t total = 0;
	struct stat st = {};
	glob_t files;
	bool removed;

	tracefile_find(tracefile_saved_dir, &files);
	/* Go backwards, so that st is about the oldest file in the end. */
	for (size_t i = files.gl_pathc; i-- > 0;)
		if (stat(files.gl_pathv[i], &st) == 0)
			total += max_u64((uint64_t)st.st_size, RECORDER_SAVED_MIN);
	removed = total > RECORDER_SAVED_MAX &&
		  unlink(files.gl_pathv[st.st_mtime < time(nullptr) - RECORDER_RECENT_S
						? 0
						: files.gl_pathc / 2]) == 0;
	globfree(&files);
	return removed;
}

/* Two threads may do this at once, because both would write the same bytes to the same places.
 * returns: 0, or an errno. */
static int flight_recorder_save(bool flush)
{
	glob_t live;
	int error = 0;

	tracefile_find(tracefile_live_dir, &live);
	for (size_t i = 0; i < live.gl_pathc && error == 0; i++)
		error = flight_recorder_copy(live.gl_pathv[i], flush);
	globfree(&live);
	while (flight_recorder_prune())
		continue;
	return error;
}

/* Events come when the fence bridge needs the service, so another thread waits for the disk. */
static void *run_saver(void *shm)
{
	struct shm *m = shm;
	struct pollfd p = { .fd = m->wake_fd[PROC_SAVER], .events = POLLIN };

	log_init_thread(PROC_SAVER);
	for (int before = 0, error;; before = error) {
		uint32_t asked;

		shm_wait(&p, 1, before != 0 ? clock_now_ms() + RECORDER_RETRY_MS : UINT64_MAX);
		if (atomic_load(&m->ending) != 0)
			return nullptr;
		asked = recorder.saves_asked;
		error = flight_recorder_save(true);
		if (error == 0)
			recorder.saves_done = asked;
		if (error != 0 && before == 0)
			log_warning("flight recorder: write: %s; events are not saved in %s",
				    strerror(error), tracefile_saved_dir);
		else if (error == 0 && before != 0)
			log_info("flight recorder: recording again in %s", tracefile_saved_dir);
	}
}

static void ask_to_save(void)
{
	recorder.saves_asked++;
	shm_wake(recorder.m, PROC_SAVER);
}

/* ---- the live files ---- */

static void close_file(void)
{
	if (recorder.file != nullptr)
		(void)fclose(recorder.file);
	recorder.file = nullptr;
}

static void flight_recorder_fail(const char *what)
{
	if (!recorder.failed)
		log_warning("flight recorder: %s: %s; recording is paused", what, strerror(errno));
	recorder.failed = true;
	recorder.retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
	close_file();
}

static const char *flight_recorder_name(uint32_t number)
{
	(void)snprintf(recorder.path, sizeof(recorder.path), "%s/" TRACEFILE_NAME,
		       tracefile_live_dir, number);
	return recorder.path;
}

/* The previous file stays, because it has what came before an event early in the new one. Older
 * files stay while a save is outstanding. */
static void begin_file(void)
{
	uint32_t stay = recorder.saves_done == recorder.saves_asked ? 1 : RECORDER_LIVE_MAX - 1;

	close_file();
	for (uint32_t age = stay; age < RECORDER_LIVE_MAX; age++)
		(void)unlink(flight_recorder_name(recorder.number - age));
	recorder.size = recorder.day_ms = 0;
	recorder.wanted = false;
	recorder.file = fopen(flight_recorder_name(++recorder.number), "we");
	if (recorder.file == nullptr)
		flight_recorder_fail(recorder.path);
}

static void want_snapshot(void)
{
	recorder.wanted = true;
	atomic_fetch_add(&recorder.m->snapshot_wanted, 1);
	shm_wake(recorder.m, PROC_DECIDER);
}

static void note_number(void *, const char *path)
{
	uint32_t number;

	if (sscanf(basename(path), "trace-%u", &number) == 1)
		recorder.number = max_u32(recorder.number, number);
}

void flight_recorder_open(struct shm *m)
{
	recorder.m = m;
	recorder.logged_day_ms = clock_day_ms();
	tracefile_visit(note_number, nullptr);
	/* A process that crashed has not saved its files. */
	if (access(flight_recorder_name(recorder.number), F_OK) == 0)
		ask_to_save();
	if (!thread_start(run_saver, m, RECORDER_STACK))
		log_warning("flight recorder: cannot create a thread; events are not saved");
	if (LATEST_COUNT(&m->config) != 0)
		want_snapshot(); /* the decider's trace has already begun */
}

/* Times in the trace count from this node's boot. Record the offset to the time of day, so that
 * `qarbctl timeline` can merge the traces of several nodes. A replay skips this comment line. */
static void write_day(void)
{
	uint64_t day_ms = clock_day_ms();

	if (llabs((long long)(day_ms - recorder.day_ms)) <= RECORDER_SET_MS)
		return;
	recorder.day_ms = day_ms;
	(void)fprintf(recorder.file, "# day_ms=%llu\n", (unsigned long long)day_ms);
}

/* Without this line, `qarbctl history` could not compare this node's log with the others. */
static void log_step(void)
{
	uint64_t day_ms = clock_day_ms();
	long long step_ms = (long long)(day_ms - recorder.logged_day_ms);

	if (llabs(step_ms) <= RECORDER_STEP_MS)
		return;
	recorder.logged_day_ms = day_ms;
	log_notice("the clock was set %s by %lld ms", step_ms > 0 ? "forward" : "back",
		   llabs(step_ms));
}

static void flight_recorder_line(const char *line, uint32_t length)
{
	bool head = strncmp(line, "begin ", 6) == 0 || strncmp(line, "snapshot ", 9) == 0;

	if (head && (recorder.file == nullptr || recorder.size >= RECORDER_SIZE_MAX))
		begin_file();
	if (recorder.file == nullptr)
		return;
	write_day();
	recorder.size += length;
	if (fwrite(line, 1, length, recorder.file) != length)
		flight_recorder_fail("write");
}

void flight_recorder_take(void)
{
	char line[TRACELINE_SIZE];
	uint32_t length;
	bool event;

	if (recorder.m == nullptr)
		return;
	log_step();
	event = atomic_exchange(&recorder.m->trace_event, false);
	while ((length = queue_take(&recorder.m->trace.queue, line, sizeof(line))) != 0)
		flight_recorder_line(line, length);
	if (recorder.file != nullptr && fflush(recorder.file) != 0)
		flight_recorder_fail("write");
	if (recorder.file != nullptr && recorder.failed) {
		log_info("flight recorder: recording again");
		recorder.failed = false;
	}
	if (recorder.file != nullptr ? recorder.size >= RECORDER_SIZE_MAX && !recorder.wanted
				     : recorder.failed && clock_now_ms() >= recorder.retry_ms) {
		recorder.retry_ms = clock_now_ms() + RECORDER_RETRY_MS;
		want_snapshot();
	}
	if (event || clock_now_ms() >= recorder.save_ms) {
		recorder.save_ms = event ? clock_now_ms() + RECORDER_AFTER_MS : UINT64_MAX;
		ask_to_save();
	}
}

uint64_t flight_recorder_retry_ms(void)
{
	return min_u64(recorder.save_ms, recorder.failed ? recorder.retry_ms : UINT64_MAX);
}

enum rc flight_recorder_flush(char *path, size_t size)
{
	flight_recorder_take();
	(void)snprintf(path, size, "%s",
		       recorder.file != nullptr ? recorder.path : "nothing is recorded yet");
	return recorder.file != nullptr ? RC_OK : RC_AGAIN;
}

void flight_recorder_close(void)
{
	flight_recorder_take();
	/* Do not wait for the disk: a sole holder keeps its vote only if it restarts quickly. */
	if (recorder.file != nullptr)
		(void)flight_recorder_save(false);
	close_file();
}
