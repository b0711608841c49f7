/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/shared/ctl.h"

#include "config/confile.h"

int ctl_read(const char *path, struct config_items *items)
{
	char error[CONFIG_LINE_SIZE];
	enum rc rc = confile_read(path != NULL ? path : "/etc/corosync/corosync.conf", items, error,
				  sizeof(error));

	if (rc == RC_OK)
		return COMMAND_DONE;
	return command_refuse(rc == RC_REFUSED ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s",
			      error);
}

int ctl_config(const char *path, struct config *c)
{
	static struct config_items items;
	static struct config_problems problems;
	int exit_code = ctl_read(path, &items);

	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (config_parse(&items, c, &problems) == RC_OK)
		return COMMAND_DONE;
	confile_show(stderr, "", &problems);
	return COMMAND_FAILED;
}
