/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl: chooses the command. */
#include <fcntl.h>

#include "cib/programs.h"
#include "qarbctl/shared/ctl.h"

static const char main_help[] =
	"Usage: qarbctl COMMAND [OPTION]... [ARGUMENT]...\n"
	"       qarbctl help [COMMAND]\n"
	"Inspect and manage the quorum arbiter of this node.\n"
#define COMMAND_GROUP(heading) "\n" heading ":\n"
#define COMMAND(name, help) "  " help "\n"
#include "qarbctl/commands.def"
	"\n"
	"Options:\n"
	"  -V, --version  print the version and exit\n"
	"  -h, --help     print this and exit; 'qarbctl help COMMAND' shows more\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 daemon not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

static const struct command_choice main_commands[] = {
#define COMMAND_GROUP(heading)
#define COMMAND(name, help) { #name, name##_main },
#include "qarbctl/commands.def"
	{ "own-problems", own_problems_main }, { "rehearse", rehearse_main },
	{ "standin", standin_main },	       { "step", step_main },
	{ "unit-hook", unit_hook_main },       { nullptr, nullptr },
};

int main(int argc, char **argv)
{
	if (!command_fill_stdfds(O_RDONLY))
		return COMMAND_FAILED;
	(void)cibprograms_clear();
	return command_end(command_choose(main_commands, "", main_help, argc, argv));
}
