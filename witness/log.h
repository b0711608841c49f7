/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness's log, on standard error or in the system log. Any thread may log. */
#ifndef QARB_WITNESS_LOG_H
#define QARB_WITNESS_LOG_H

#include <syslog.h>

enum {
	LOG_REPEAT_MS = 60000,
	LOG_RARE_LINES_MAX = 100, /* in LOG_REPEAT_MS */
};

/* Write to the system log from now on. */
void log_to_syslog(void);

/* Log one line; the newline is added. Control characters and invalid UTF-8 become '?'. errno is
 * preserved. */
[[gnu::format(printf, 2, 3)]]
void log_line(int level, const char *format, ...);
#define log_error(...) log_line(LOG_ERR, __VA_ARGS__)
#define log_info(...) log_line(LOG_INFO, __VA_ARGS__)

/* Like log_line(), for lines that a client or a lasting failure can repeat without end. Repeats are
 * counted and reported once a minute. Lines that differ only in a client's port count as the same.
 * Beyond LOG_RARE_LINES_MAX different lines, only their number is logged. */
[[gnu::format(printf, 2, 3)]]
void log_rarely(int level, const char *format, ...);
/* Log the counts that are due. log_rarely() does this too, but the last repeats need a timer. */
void log_repeats(void);

/* Compare two lines, but skip the port in 192.0.2.1:40000 and [2001:db8::1]:40000. It changes
 * with every connection. */
bool log_same_line(const char *a, const char *b);

#endif
