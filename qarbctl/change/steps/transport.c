/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the transports share. */
#include "qarbctl/change/steps/transport.h"

#include <stdlib.h>
#include <string.h>

#include "qarbctl/change/tasks/corosync_timeout.h"

bool transport_is_member(const struct change_node *node)
{
	struct disk_ring ring;

	return corosync_timeout_ask_ring(node->id, &ring) == RC_OK && ring.joined;
}

void transport_show_reply(const struct change_node *node, struct task_reply *reply)
{
	static const char prefix[] = "qarbctl: ";
	char *rest = reply->text;

	for (const char *line; (line = strsep(&rest, "\r\n")) != nullptr;) {
		if (strncmp(line, prefix, strlen(prefix)) == 0)
			line += strlen(prefix);
		if (line[0] != 0)
			(void)command_refuse(COMMAND_FAILED, "%s: %s", node->name, line);
	}
	free(reply->text);
	reply->text = nullptr;
}
