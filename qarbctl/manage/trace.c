/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl trace: flushes the flight recorder. */
#include <stdio.h>

#include "qarbctl/shared/ctl.h"

static const char trace_help[] =
	"Usage: qarbctl trace\n"
	"Flush the flight recorder and print the name of its newest file, which\n"
	"'qarbctl replay' can read.\n";

int trace_main(int argc, char **argv)
{
	static const struct command_option options[] = { { 0 } };
	static const struct command_line line = { "trace", trace_help, options, 0, 0, NULL };
	static struct ipc_response r;
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	exit_code = ctl_ask(&(struct ipc_request){ .type = IPC_TRACE }, &r);
	if (exit_code == COMMAND_DONE)
		(void)printf("%s\n", r.text);
	return exit_code;
}
