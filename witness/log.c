/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/log.h"

#include <errno.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdio.h>

enum { LOG_LINE_SIZE = 600 };

static bool log_system;

void log_to_syslog(void)
{
	log_system = true;
	openlog("qarb-witness", LOG_PID, LOG_DAEMON);
}

void log_line(int level, const char *format, ...)
{
	char line[LOG_LINE_SIZE];
	int error = errno;
	va_list ap;

	va_start(ap, format);
	(void)vsnprintf(line, sizeof(line), format, ap);
	va_end(ap);
	if (log_system)
		syslog(level, "%s", line);
	else
		(void)fprintf(stderr, "qarb-witness: %s\n", line);
	errno = error;
}
