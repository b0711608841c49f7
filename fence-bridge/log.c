/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/log.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <crm/crm.h>

void bridge_log_open(bool foreground, bool debug, char *program)
{
	char *arguments[] = { program, NULL };

	/* Pacemaker's libraries write to Pacemaker's log, but use syslog only for daemons, so we
	 * call syslog ourselves. Under systemd, also logging to standard error would duplicate each
	 * line. */
	(void)crm_log_init("qarb-fence-bridge", debug ? LOG_DEBUG : LOG_NOTICE, FALSE,
			   foreground && getenv("JOURNAL_STREAM") == NULL, 1, arguments, TRUE);
	openlog("qarb-fence-bridge", LOG_PID, LOG_DAEMON);
}

void bridge_log(int level, const char *format, ...)
{
	char text[512];
	va_list list;

	va_start(list, format);
	(void)vsnprintf(text, sizeof(text), format, list);
	va_end(list);
	syslog(level, "%s", text);
	qb_log_from_external_source(__func__, __FILE__, "%s", (uint8_t)level, __LINE__, 0, text);
}
