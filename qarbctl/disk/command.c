/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk`: chooses the subcommand. */
#include "qarbctl/disk/disk.h"

int disk_main(int argc, char **argv)
{
	static const struct command_choice choices[] = {
		{ "init", disk_init_main },	{ "list", disk_list_main },
		{ "dump", disk_dump_main },	{ "probe", disk_probe_main },
		{ "repair", disk_repair_main }, { "accept", disk_accept_main },
		{ "test", disk_test_main },	{ nullptr, nullptr },
	};

	return command_choose(choices, "disk", disk_help, argc, argv);
}
