/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes from a process the rights that only the administrator's programs need. */
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "qarbd/supervisor/supervisor.h"

enum {
	CONFINE_REAL_TIME = 1U << CAP_SYS_NICE | 1U << CAP_IPC_LOCK | 1U << CAP_SYS_RESOURCE,
	CONFINE_FILES = 1U << CAP_CHOWN | 1U << CAP_FOWNER | 1U << CAP_DAC_OVERRIDE |
			1U << CAP_DAC_READ_SEARCH,
	CONFINE_PROCESSES = 1U << CAP_KILL | 1U << CAP_SYS_PTRACE | 1U << CAP_SYS_BOOT,
	CONFINE_KEPT = CONFINE_REAL_TIME | CONFINE_FILES | CONFINE_PROCESSES | 1U << CAP_NET_RAW,
};

void confine_process(void)
{
	struct __user_cap_header_struct header = { .version = _LINUX_CAPABILITY_VERSION_3 };
	struct __user_cap_data_struct had[_LINUX_CAPABILITY_U32S_3] = { 0 };
	struct __user_cap_data_struct kept[_LINUX_CAPABILITY_U32S_3] = { 0 };

	/* Without this, root would regain everything with an exec. */
	(void)prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
	if (syscall(SYS_capget, &header, had) != 0)
		return;
	kept[0].permitted = had[0].permitted & CONFINE_KEPT;
	kept[0].effective = had[0].effective & CONFINE_KEPT;
	(void)syscall(SYS_capset, &header, kept);
}
