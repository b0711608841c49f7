/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/outage/store.h"

#include <fcntl.h>
#include <glib.h>
#include <stdatomic.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "client/outagefile.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

enum {
	STORE_HEAD_BYTES = 256, /* the head is overwritten in place */
	STORE_WAITING_BYTES = 2 * STORE_FILE_BYTES,
	STORE_WAIT_MS = 500,
};

/* While `busy`, the job belongs to the thread. */
static struct {
	atomic_bool busy;
	struct store_job {
		GString *lines; /* nullptr: the last job has been dealt with */
		char head[OUTAGEWIRE_LINE_SIZE];
		bool begins_file;
		bool failed;
		off_t old_size, size;
	} job;
	GString *waiting;
	off_t first_size;   /* of the file, when this bridge began it */
	bool lines_missing; /* so the state of all services must be written again */
} store;

/* ---- the thread ---- */

static bool store_put(int fd, const char *data, size_t size, off_t at)
{
	return pwrite(fd, data, size, at) == (ssize_t)size;
}

/* The head vouches for the lines, so it follows them. A power cut can have left half a line. */
static bool store_append(struct store_job *j, const char *path, int flags)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW | flags, 0640);
	char last = '\n';
	bool good;

	if (fd < 0)
		return false;
	j->old_size = lseek(fd, 0, SEEK_END);
	j->size = MAX(j->old_size, STORE_HEAD_BYTES);
	if (pread(fd, &last, 1, j->size - 1) == 1 && last != '\n')
		j->size += store_put(fd, "\n", 1, j->size) ? 1 : 0;
	good = store_put(fd, j->lines->str, j->lines->len, j->size) &&
	       (j->lines->len == 0 || fdatasync(fd) == 0) &&
	       store_put(fd, j->head, STORE_HEAD_BYTES, 0);
	if (good)
		j->size += (off_t)j->lines->len;
	else
		(void)!ftruncate(fd, j->old_size);
	if (good && j->old_size == 0 && fdatasync(fd) == 0)
		(void)smallfile_flush_name(AT_FDCWD, path);
	(void)close(fd);
	return good;
}

/* At each moment, the file under the usual name has the whole state. */
static bool store_begin_file(struct store_job *j)
{
	g_autofree char *new = g_strconcat(outagefile_path, ".new", nullptr);
	g_autofree char *old = g_strconcat(outagefile_path, OUTAGEFILE_OLD, nullptr);

	if (!store_append(j, new, O_TRUNC))
		return false;
	(void)unlink(old);
	(void)!link(outagefile_path, old);
	return rename(new, outagefile_path) == 0;
}

static gpointer store_run(gpointer)
{
	struct store_job *j = &store.job;

	j->failed = !(j->begins_file ? store_begin_file(j) : store_append(j, outagefile_path, 0));
	atomic_store(&store.busy, false);
	g_main_context_wakeup(nullptr);
	return nullptr;
}

/* ---- the main thread ---- */

/* A line that is dropped shows as a hole in the chain. */
void store_add(const struct outage_line *line)
{
	char text[OUTAGEWIRE_LINE_SIZE];
	size_t length = outagewire_encode(line, text);

	if (store.waiting == nullptr)
		store.waiting = g_string_new("");
	if (store.waiting->len + (store.job.lines != nullptr ? store.job.lines->len : 0) >
	    STORE_WAITING_BYTES)
		store.lines_missing = true;
	else
		g_string_append_printf(store.waiting, "%.*s\n", (int)length, text);
}

/* syslog() blocks while journald waits for the disk. Its socket must not fill up either, because
 * the bridge logs its evictions there. */
void store_log(const struct outage_line *line)
{
	static const struct sockaddr_un to = { AF_UNIX, "/run/systemd/journal/socket" };
	char text[OUTAGEWIRE_LINE_SIZE];
	size_t length = outagewire_encode(line, text);
	g_autofree char *entry = g_strdup_printf("SYSLOG_IDENTIFIER=qarb-fence-bridge\nSYSLOG_"
						 "FACILITY=3\nPRIORITY=6\nMESSAGE=%.*s\n",
						 (int)length, text);
	int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

	if (fd < 0)
		return;
	(void)sendto(fd, entry, strlen(entry), 0, (const struct sockaddr *)&to, sizeof(to));
	(void)close(fd);
}

static void store_finish_job(struct outage_line *head)
{
	struct store_job *j = &store.job;

	if (j->failed && !j->begins_file)
		g_string_prepend(store.waiting, j->lines->str);
	if (!j->failed && j->begins_file) {
		store.first_size = j->size;
		head->file++;
	}
	/* The file is new, or it was deleted. */
	if (!j->failed && !j->begins_file && j->old_size == 0)
		store.lines_missing = true;
	(void)g_string_free(g_steal_pointer(&j->lines), TRUE);
}

static void store_start_job(const struct outage_line *head, bool begins_file)
{
	struct store_job *j = &store.job;
	struct outage_line next = *head;
	size_t length;
	GThread *thread;

	/* Without all lines, the file does not show what has happened until now. */
	if (store.lines_missing)
		next.at = (struct outage_time){};
	next.file += begins_file ? 1 : 0;
	length = outagewire_encode(&next, j->head);
	memset(j->head + length, ' ', sizeof(j->head) - length);
	j->head[STORE_HEAD_BYTES - 1] = '\n';
	j->lines = g_steal_pointer(&store.waiting);
	store.waiting = g_string_new("");
	j->begins_file = begins_file;
	j->failed = true;
	atomic_store(&store.busy, true);
	thread = g_thread_try_new("outages", store_run, nullptr, nullptr);
	if (thread != nullptr)
		g_thread_unref(thread);
	else
		atomic_store(&store.busy, false);
}

/* After a failure, the next attempt waits until the head is due. */
bool store_write(struct outage_line *head, bool head_is_due, void (*add_all)(void))
{
	bool full;

	if (atomic_load(&store.busy))
		return false;
	if (store.waiting == nullptr)
		store.waiting = g_string_new("");
	if (store.job.lines != nullptr)
		store_finish_job(head);
	if (store.job.failed && !head_is_due)
		return false;
	full = store.waiting->len == 0 && store.job.size > store.first_size + STORE_FILE_BYTES;
	if (full || (store.lines_missing && store.waiting->len == 0)) {
		store.lines_missing = false;
		add_all();
	}
	if (store.waiting->len == 0 && !head_is_due)
		return false;
	store_start_job(head, full);
	return true;
}

void store_wait(void)
{
	for (uint32_t ms = 0; ms < STORE_WAIT_MS && atomic_load(&store.busy); ms++)
		clock_sleep_ms(1);
}
