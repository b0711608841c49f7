/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/ssh.h"

#include <unistd.h>

#include "qarbctl/shared/ctl.h"

const char *const *change_ssh(const char *name, const char *host, const char *const words[])
{
	static const char *argv[20] = { CHANGE_SSH, "-oBatchMode=yes", "-oServerAliveInterval=3" };
	/* Proxmox VE keeps the host keys in its cluster filesystem. */
	const char *keys = status_text("/etc/pve/nodes/%s/ssh_known_hosts", name);
	size_t n = 6;

	if (access(keys, F_OK) == 0) {
		argv[n++] = status_text("-oHostKeyAlias=%s", name);
		argv[n++] = status_text("-oUserKnownHostsFile=%s", keys);
	}
	argv[n++] = "--";
	argv[n++] = host;
	while ((argv[n++] = *words++) != NULL)
		continue;
	return argv;
}
