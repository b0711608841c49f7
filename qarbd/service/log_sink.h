/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The log, through libqb: syslog, the blackbox, and standard error in the foreground. */
#ifndef QARBD_SERVICE_LOG_SINK_H
#define QARBD_SERVICE_LOG_SINK_H

#include "qarbd/shared/log.h"

/* Is fd connected to systemd's journal? Then writing to it would duplicate the syslog lines.
 * in: stream, the environment variable JOURNAL_STREAM, or nullptr. */
bool log_sink_is_journal(int fd, const char *stream);
/* in: foreground, also log to standard error; debug, also log libqb's own messages. */
void log_sink_open(bool foreground, bool debug);
void log_sink_close(void);
void log_sink_write(enum log_level level, const char *text);
/* Write the last lines of all levels to a file, for qb-blackbox(8). */
void log_sink_save_blackbox(void);

#endif
