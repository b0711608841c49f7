/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc_acl.h"

#include <grp.h>
#include <pthread.h>
#include <pwd.h>
#include <stdatomic.h>
#include <stdint.h>
#include <sys/socket.h>

#include "sys/clock.h"

enum {
	IPC_ACL_REFRESH_MS = 60000,
	IPC_ACL_GROUPS_MAX = 1024,
	IPC_ACL_STACK = 1024 * 1024, /* for the modules of the name service switch */
};

/* The ID plus one, or 0 while it is unknown. */
static _Atomic uint64_t ipc_acl_user;
static _Atomic uint64_t ipc_acl_group;
static _Atomic bool lookup_running;

static void *lookup_thread(void *user)
{
	const struct group *g = getgrnam("haclient");
	const struct passwd *p;

	(void)user;
	if (g != NULL)
		atomic_store(&ipc_acl_group, (uint64_t)g->gr_gid + 1);
	p = getpwnam("hacluster");
	if (p != NULL)
		atomic_store(&ipc_acl_user, (uint64_t)p->pw_uid + 1);
	atomic_store(&lookup_running, false);
	return NULL;
}

void ipc_acl_refresh(void)
{
	static uint64_t last_ms;
	uint64_t now_ms = clock_now_ms();
	pthread_attr_t attributes;
	pthread_t thread;

	if ((last_ms != 0 && now_ms < last_ms + IPC_ACL_REFRESH_MS) ||
	    atomic_exchange(&lookup_running, true))
		return;
	last_ms = now_ms;
	if (pthread_attr_init(&attributes) != 0) {
		atomic_store(&lookup_running, false);
		return;
	}
	(void)pthread_attr_setstacksize(&attributes, IPC_ACL_STACK);
	(void)pthread_attr_setdetachstate(&attributes, PTHREAD_CREATE_DETACHED);
	if (pthread_create(&thread, &attributes, lookup_thread, NULL) != 0)
		atomic_store(&lookup_running, false);
	(void)pthread_attr_destroy(&attributes);
}

bool ipc_acl_may_order(uid_t uid)
{
	return uid == 0 || (uint64_t)uid + 1 == atomic_load(&ipc_acl_user);
}

/* The kernel knows the groups that a process had when it connected. */
static bool ipc_acl_has_group(int fd, uint64_t wanted)
{
	gid_t groups[IPC_ACL_GROUPS_MAX];
	socklen_t size = sizeof(groups);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, &size) != 0)
		return false;
	for (size_t i = 0; i < size / sizeof(groups[0]); i++)
		if ((uint64_t)groups[i] + 1 == wanted)
			return true;
	return false;
}

bool ipc_acl_may_read(uid_t uid, gid_t gid, int fd)
{
	uint64_t wanted = atomic_load(&ipc_acl_group);

	return ipc_acl_may_order(uid) || (uint64_t)gid + 1 == wanted ||
	       (wanted != 0 && ipc_acl_has_group(fd, wanted));
}
