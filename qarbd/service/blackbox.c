/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/blackbox.h"

#include <errno.h>
#include <glob.h>
#include <qb/qblog.h>
#include <signal.h>
#include <stdio.h>
#include <syslog.h>
#include <unistd.h>

enum { BLACKBOX_SIZE = 128 * 1024 };

/* libqb keeps the blackbox in files that are named after the pid. Remove those of dead
 * processes. */
static void blackbox_clean(void)
{
	glob_t files;
	int pid;

	if (glob("/dev/shm/qb-qarbd-*-blackbox*", GLOB_NOSORT, NULL, &files) != 0)
		return;
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (sscanf(files.gl_pathv[i], "/dev/shm/qb-qarbd-%d", &pid) == 1 &&
		    kill(pid, 0) != 0 && errno == ESRCH)
			(void)unlink(files.gl_pathv[i]);
	globfree(&files);
}

void blackbox_open(void)
{
	blackbox_clean();
	(void)qb_log_filter_ctl(QB_LOG_BLACKBOX, QB_LOG_FILTER_ADD, QB_LOG_FILTER_FILE, "*",
				LOG_DEBUG);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_SIZE, BLACKBOX_SIZE);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_THREADED, QB_FALSE);
	(void)qb_log_ctl(QB_LOG_BLACKBOX, QB_LOG_CONF_ENABLED, QB_TRUE);
}

void blackbox_save(const char *path)
{
	(void)unlink(path);
	(void)qb_log_blackbox_write_to_file(path);
}
