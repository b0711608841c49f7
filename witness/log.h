/* SPDX-License-Identifier: GPL-2.0-or-later */
/* witness: lines of the service's log, on standard error or in the system log. */
#ifndef QARB_WITNESS_LOG_H
#define QARB_WITNESS_LOG_H

#include <stdbool.h>

/* Write to the system log from now on. */
void log_to_syslog(void);

/* One line, without its newline.  Keeps errno. */
void log_error(const char *format, ...) __attribute__((format(printf, 1, 2)));
void log_info(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
