/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lines of qarb-crm on standard error. */
#include <stdio.h>
#include <unistd.h>

#include "crm-snippets/crm.h"

void crm_print(const char *line)
{
	/* On a terminal, erase the progress line first. */
	(void)fprintf(stderr, "%sqarb-crm: %s\n", isatty(STDERR_FILENO) != 0 ? "\r\033[K" : "",
		      line);
}

void crm_quit(int code, const char *message)
{
	(void)fflush(stdout);
	crm_message("%s", message);
	_exit(code);
}
