/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness's log, on standard error or in the system log. */
#ifndef QARB_WITNESS_LOG_H
#define QARB_WITNESS_LOG_H

#include <syslog.h>

/* Write to the system log from now on. */
void log_to_syslog(void);

/* Log one line; the newline is added. errno is preserved. */
void log_line(int level, const char *format, ...) __attribute__((format(printf, 2, 3)));
#define log_error(...) log_line(LOG_ERR, __VA_ARGS__)
#define log_info(...) log_line(LOG_INFO, __VA_ARGS__)

#endif
