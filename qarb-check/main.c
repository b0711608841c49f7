/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarb-check: ready-made checks for the heuristics of qarb.conf(5). */
#include <fcntl.h>

#include "qarb-check/checks.h"

int main(int argc, char **argv)
{
	command_program = "qarb-check";
	if (!command_fill_stdfds(O_RDONLY))
		return COMMAND_FAILED;
	return command_end(checks_main(argc, argv));
}
