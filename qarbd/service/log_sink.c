/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/log_sink.h"

#include <inttypes.h>
#include <qb/qblog.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <syslog.h>
#include <unistd.h>

#include "qarbd/service/blackbox.h"

bool log_sink_is_journal(int fd, const char *stream)
{
	struct stat st;
	uint64_t device;
	uint64_t inode;
	char more;

	return stream != NULL && fstat(fd, &st) == 0 &&
	       sscanf(stream, "%" SCNu64 ":%" SCNu64 "%c", &device, &inode, &more) == 2 &&
	       st.st_dev == device && st.st_ino == inode;
}

/* Any user can make libqb repeat its messages about new connections without end: drop them. */
static void log_sink_filter(struct qb_log_callsite *site)
{
	if (strcmp(site->filename, "ipc_setup.c") == 0)
		site->targets = 0;
}

void log_sink_open(bool foreground, bool debug)
{
	uint8_t level = debug ? LOG_DEBUG : LOG_INFO;
	/* Of libqb's messages about its own connections only errors are of interest, except
	 * for debugging. */
	uint8_t of_libqb = debug ? LOG_DEBUG : LOG_ERR;

	qb_log_init("qarbd", LOG_DAEMON, level);
	if (!debug)
		(void)qb_log_filter_fn_set(log_sink_filter);
	(void)qb_log_ctl(QB_LOG_SYSLOG, QB_LOG_CONF_ENABLED, QB_TRUE);
	qb_log_format_set(QB_LOG_SYSLOG, "%b");
	(void)qb_log_filter_ctl(QB_LOG_SYSLOG, QB_LOG_FILTER_CLEAR_ALL, QB_LOG_FILTER_FILE, "*",
				LOG_TRACE);
	(void)qb_log_filter_ctl(QB_LOG_SYSLOG, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FUNCTION,
				"log_sink_write", level);
	(void)qb_log_filter_ctl(QB_LOG_SYSLOG, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
				of_libqb);
	if (foreground && !log_sink_is_journal(STDERR_FILENO, getenv("JOURNAL_STREAM"))) {
		(void)qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_CLEAR_ALL, QB_LOG_FILTER_FILE,
					"*", LOG_TRACE);
		(void)qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FUNCTION,
					"log_sink_write", level);
		(void)qb_log_filter_ctl(QB_LOG_STDERR, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
					of_libqb);
		qb_log_format_set(QB_LOG_STDERR, "%T %7p %b");
		(void)qb_log_ctl(QB_LOG_STDERR, QB_LOG_CONF_ENABLED, QB_TRUE);
	}
	blackbox_open();
}

void log_sink_close(void)
{
	qb_log_fini();
}

void log_sink_write(enum log_level level, const char *text)
{
	switch (level) {
	case LEVEL_CRIT:
		qb_log(LOG_CRIT, "%s", text);
		break;
	case LEVEL_ERR:
		qb_log(LOG_ERR, "%s", text);
		break;
	case LEVEL_WARNING:
		qb_log(LOG_WARNING, "%s", text);
		break;
	case LEVEL_NOTICE:
		qb_log(LOG_NOTICE, "%s", text);
		break;
	case LEVEL_INFO:
		qb_log(LOG_INFO, "%s", text);
		break;
	case LEVEL_DEBUG:
		qb_log(LOG_DEBUG, "%s", text);
		break;
	}
}

void log_sink_direct(const char *path, enum log_level level, const char *text)
{
	static const int priority[] = {
		[LEVEL_CRIT] = LOG_CRIT,     [LEVEL_ERR] = LOG_ERR,   [LEVEL_WARNING] = LOG_WARNING,
		[LEVEL_NOTICE] = LOG_NOTICE, [LEVEL_INFO] = LOG_INFO, [LEVEL_DEBUG] = LOG_DEBUG
	};
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	char line[SHM_LOG_SIZE + 64];
	ssize_t done;
	int fd;

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%s", path != NULL ? path : "/dev/log");
	/* Leave out the time, which syslog adds: computing it would need the file of the time
	 * zone. */
	(void)snprintf(line, sizeof(line), "<%d>qarbd[%d]: %s", LOG_DAEMON | priority[level],
		       (int)getpid(), text);
	fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd < 0)
		return;
	done = sendto(fd, line, strlen(line), MSG_NOSIGNAL, (struct sockaddr *)&a, sizeof(a));
	(void)done;
	(void)close(fd);
}
