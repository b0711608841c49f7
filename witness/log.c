/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/log.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <syslog.h>

enum { LOG_LINE_SIZE = 600 };

static bool log_system;

void log_to_syslog(void)
{
	log_system = true;
	openlog("qarb-witness", LOG_PID, LOG_DAEMON);
}

__attribute__((format(printf, 2, 0))) static void log_line(int level, const char *format,
							   va_list ap)
{
	char line[LOG_LINE_SIZE];
	int error = errno;

	(void)vsnprintf(line, sizeof(line), format, ap);
	if (log_system)
		syslog(level, "%s", line);
	else
		(void)fprintf(stderr, "qarb-witness: %s\n", line);
	errno = error;
}

void log_error(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_line(LOG_ERR, format, ap);
	va_end(ap);
}

void log_info(const char *format, ...)
{
	va_list ap;

	va_start(ap, format);
	log_line(LOG_INFO, format, ap);
	va_end(ap);
}
