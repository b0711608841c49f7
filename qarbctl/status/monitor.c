/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl monitor`: the first part of `qarbctl status`, refreshed every second and cut to the size
 * of the terminal. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#include "qarbctl/shared/ctl.h"
#include "qarbctl/status/statustext.h"
#include "cli/utf8.h"

static const char monitor_help[] =
	"Usage: qarbctl monitor [--once]\n"
	"Show the vote, errors and warnings, the arbiters and the nodes. Refresh them every\n"
	"second until Ctrl-C. 'qarbctl status' shows more.\n"
	"\n"
	"      --once            print once and exit; needs no terminal\n"
	"  -h, --help            print this and exit\n";

static const char monitor_clear[] = "\033[H\033[2J";

static void monitor_frame(const struct ipc_response *r)
{
	(void)puts(ctl_local_time(time(NULL)));
	status_print_head(r);
}

/* returns: how many bytes of the line fit into the columns. A multibyte character is never split.
 */
static size_t monitor_fit(const char *line, size_t length, size_t columns)
{
	size_t at = 0;

	while (at < length && columns-- > 0) {
		size_t more = utf8_length(line + at);

		at += more != 0 ? more : 1;
	}
	return at < length ? at : length;
}

void monitor_cut(FILE *to, const char *text, size_t rows, size_t columns)
{
	/* The last row stays empty: a newline there would scroll the first row away. */
	for (; *text != 0 && rows > 1; rows--) {
		size_t length = strcspn(text, "\n");

		(void)fprintf(to, "%.*s\n", (int)monitor_fit(text, length, columns), text);
		text += length + (text[length] != 0 ? 1 : 0);
	}
}

static void monitor_show(const struct ipc_response *r)
{
	struct winsize w = { .ws_row = 24, .ws_col = 80 };
	FILE *terminal = stdout;
	char *text = NULL;
	size_t size = 0;
	FILE *memory = open_memstream(&text, &size);

	if (memory == NULL)
		return;
	/* The GNU C library lets a program set stdout. */
	stdout = memory;
	monitor_frame(r);
	stdout = terminal;
	if (fclose(memory) == 0) {
		if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &w) != 0 || w.ws_row == 0 || w.ws_col == 0)
			w = (struct winsize){ .ws_row = 24, .ws_col = 80 };
		(void)fputs(monitor_clear, stdout);
		monitor_cut(stdout, text, w.ws_row, w.ws_col);
		(void)fflush(stdout);
	}
	free(text);
}

int monitor_main(int argc, char **argv)
{
	static const struct ipc_request q = { .type = IPC_STATUS };
	static struct ipc_response r;
	bool once = false;
	const struct command_option options[] = { { "once", 0, .flag = &once }, { 0 } };
	const struct command_line line = { "monitor", monitor_help, options, 0, 0, NULL };

	ctl_parse(&line, &argc, &argv);
	if (once) {
		monitor_frame(ctl_answer(&q));
		return COMMAND_DONE;
	}
	if (!isatty(STDOUT_FILENO))
		return command_refuse(COMMAND_USAGE,
				      "standard output is not a terminal: use --once");
	for (int exit_code = COMMAND_DONE; ferror(stdout) == 0; (void)sleep(1)) {
		/* Clear the screen, so that an error does not appear below an old status. */
		if (exit_code != COMMAND_DONE) {
			(void)fputs(monitor_clear, stdout);
			(void)puts(ctl_local_time(time(NULL)));
			(void)fflush(stdout);
		}
		exit_code = ctl_ask(&q, &r);
		if (exit_code == COMMAND_DONE)
			monitor_show(&r);
	}
	return COMMAND_FAILED;
}
