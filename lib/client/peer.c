/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/peer.h"

#include <errno.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

enum { PEER_GROUPS_MAX = 1024 };

/* Judge the listener by its credentials. For an unconnected socket the uid is -1. */
static enum rc peer_judge(int fd, int32_t *pid)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
		return RC_AGAIN;
	*pid = peer.pid;
	return peer.uid == 0 || peer.uid == geteuid() ? RC_OK : RC_REFUSED;
}

bool peer_trusted(int fd)
{
	return peer_judge(fd, &(int32_t){}) == RC_OK;
}

bool peer_has_group(int fd, gid_t wanted)
{
	gid_t groups[PEER_GROUPS_MAX];
	struct ucred peer;
	socklen_t size = sizeof(peer);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == 0 && peer.gid == wanted)
		return true;
	size = sizeof(groups);
	if (getsockopt(fd, SOL_SOCKET, SO_PEERGROUPS, groups, &size) != 0)
		return false;
	for (size_t i = 0; i < size / sizeof(groups[0]); i++)
		if (groups[i] == wanted)
			return true;
	return false;
}

/* libqb listens on the name in the abstract namespace, padded with zeros to the full size. */
enum rc peer_find(const char *name, int32_t *pid)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	enum rc rc = RC_AGAIN;

	*pid = 0;
	if (fd < 0)
		return RC_AGAIN;
	(void)snprintf(a.sun_path + 1, sizeof(a.sun_path) - 1, "%s", name);
	if (connect(fd, (const struct sockaddr *)&a, sizeof(a)) == 0)
		rc = peer_judge(fd, pid);
	else if (errno == ECONNREFUSED)
		rc = RC_NOTFOUND;
	(void)close(fd);
	return rc;
}

enum rc peer_name_check(const char *name)
{
	int32_t pid;
	enum rc rc = peer_find(name, &pid);

	return rc == RC_NOTFOUND ? RC_OK : rc;
}

/* With `qb_ipc_type: socket` in corosync.conf libqb uses a datagram socket, and the kernel does
 * not know the other end. Then find the listener by its name. */
enum rc peer_check(int fd, const char *name)
{
	socklen_t size = sizeof(int);
	int type = 0;
	int32_t pid;
	enum rc rc;

	if (getsockopt(fd, SOL_SOCKET, SO_TYPE, &type, &size) != 0 || type != SOCK_DGRAM)
		return peer_trusted(fd) ? RC_OK : RC_REFUSED;
	rc = peer_find(name, &pid);
	return rc == RC_NOTFOUND ? RC_AGAIN : rc;
}
