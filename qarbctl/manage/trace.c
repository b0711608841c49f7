/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl trace: flushes the flight recorder. */
#include "qarbctl/shared/ctl.h"

static const char trace_help[] =
	"Usage: qarbctl trace\n"
	"Flush the flight recorder and print the name of its newest file, which\n"
	"'qarbctl replay' can read.\n";

int trace_main(int argc, char **argv)
{
	const struct command_line line = { "trace", trace_help, NULL, 0, 0, NULL };

	ctl_parse(&line, &argc, &argv);
	(void)puts(ctl_answer(&(struct ipc_request){ .type = IPC_TRACE })->text);
	return COMMAND_DONE;
}
