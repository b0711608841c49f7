/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/log_sink.h"

#include <errno.h>
#include <glob.h>
#include <inttypes.h>
#include <qb/qblog.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <syslog.h>
#include <unistd.h>

#include "sys/notify.h"

enum { LOG_SINK_BLACKBOX_SIZE = 128 * 1024 };

bool log_sink_is_journal(int fd, const char *stream)
{
	struct stat st;
	uint64_t device;
	uint64_t inode;
	char more;

	return stream != nullptr && fstat(fd, &st) == 0 &&
	       sscanf(stream, "%" SCNu64 ":%" SCNu64 "%c", &device, &inode, &more) == 2 &&
	       st.st_dev == device && st.st_ino == inode;
}

/* Drop libqb's messages about new connections: any user could flood the log with them. */
static void log_sink_filter(struct qb_log_callsite *site)
{
	if (strcmp(site->filename, "ipc_setup.c") == 0)
		site->targets = 0;
}

/* Unless debug is set, libqb's own messages are logged only if they are errors. */
static void log_sink_enable(int32_t target, const char *format, bool debug)
{
	(void)qb_log_filter_ctl(target, QB_LOG_FILTER_CLEAR_ALL, QB_LOG_FILTER_FILE, "*",
				LOG_TRACE);
	(void)qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FUNCTION, "log_sink_write",
				debug ? LOG_DEBUG : LOG_INFO);
	(void)qb_log_filter_ctl(target, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
				debug ? LOG_DEBUG : LOG_ERR);
	qb_log_format_set(target, format);
	(void)qb_log_ctl(target, QB_LOG_CONF_ENABLED, QB_TRUE);
}

/* libqb keeps the blackbox in files that are named after the pid. Remove those of dead
 * processes. */
static void log_sink_clean_blackboxes(void)
{
	glob_t files;
	int pid;

	if (glob("/dev/shm/qb-qarbd-*-blackbox*", GLOB_NOSORT, nullptr, &files) != 0)
		return;
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (sscanf(files.gl_pathv[i], "/dev/shm/qb-qarbd-%d", &pid) == 1 &&
		    kill(pid, 0) != 0 && errno == ESRCH)
			(void)unlink(files.gl_pathv[i]);
	globfree(&files);
}

void log_sink_open(bool foreground, bool debug)
{
	qb_log_init("qarbd", LOG_DAEMON, debug ? LOG_DEBUG : LOG_INFO);
	if (!debug)
		(void)qb_log_filter_fn_set(log_sink_filter);
	log_sink_enable(QB_LOG_SYSLOG, "%b", debug);
	if (foreground && !log_sink_is_journal(STDERR_FILENO, getenv("JOURNAL_STREAM")))
		log_sink_enable(QB_LOG_STDERR, "%T %b", debug);
	log_sink_clean_blackboxes();
	(void)qb_log_filter_ctl(QB_LOG_BLACKBOX, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
				LOG_DEBUG);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_SIZE, LOG_SINK_BLACKBOX_SIZE);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_THREADED, QB_FALSE);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void log_sink_close(void)
{
	qb_log_fini();
}

void log_sink_write(enum log_level level, const char *text)
{
	uint8_t priority = (uint8_t)(LOG_CRIT + level);

	static_assert(LOG_CRIT + LEVEL_DEBUG == LOG_DEBUG, "the levels are those of syslog");
	qb_log(priority, "%s%s", notify_prefix(priority), text);
}

void log_sink_save_blackbox(void)
{
	static const char path[] = "/var/lib/qarb/blackbox";

	(void)unlink(path);
	(void)qb_log_blackbox_write_to_file(path);
}
