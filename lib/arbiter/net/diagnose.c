/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/net/diagnose.h"

#include <errno.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <netdb.h>
#include <string.h>

/* A connection that has carried less than this may not have needed a packet of full size yet. */
enum { DIAGNOSE_SMALL_BYTES = 4096 };

static struct diagnosis found(enum arbiter_failure failure, const char *text)
{
	return (struct diagnosis){ failure, text };
}

struct diagnosis diagnose_lookup(const char *host, int error)
{
	if (error == EAI_NONAME && strchr(host, ':') != nullptr && strchr(host, '%') != nullptr)
		return found(FAILURE_NO_ROUTE,
			     "not a link-local address with a network interface of this node");
	if (error == EAI_NONAME && strchr(host, ':') != nullptr)
		return found(FAILURE_NO_NAME, "not a valid IPv6 address");
	if (error == EAI_NONAME || error == EAI_NODATA)
		return found(FAILURE_NO_NAME, "no such name");
	if (error == EAI_AGAIN)
		return found(FAILURE_NO_NAME, "the name service does not answer");
	return found(FAILURE_NO_NAME, gai_strerror(error));
}

struct diagnosis diagnose_connect(const char *address, int error)
{
	if (error == ECONNREFUSED)
		return found(FAILURE_NOT_LISTENING,
			     "connection refused, so no witness is listening; check host and port");
	if (error == ETIMEDOUT)
		return found(FAILURE_NO_ANSWER,
			     "no answer: check host and port, and the firewalls");
	if (error == ENETUNREACH || error == EADDRNOTAVAIL)
		return found(FAILURE_NO_ROUTE, "this node has no route to that network");
	if (error == EHOSTUNREACH)
		return found(FAILURE_NO_ANSWER,
			     "no route to the host: it is off, or a firewall rejects the port");
	if (error == EACCES || error == EPERM)
		return found(FAILURE_NO_ROUTE,
			     "a firewall or a security policy forbids the connection");
	if (error == EINVAL && strncmp(address, "fe80:", 5) == 0)
		return found(
			FAILURE_NO_ROUTE,
			"a link-local address needs its network interface, as in fe80::1%eth0");
	return found(FAILURE_OTHER, strerror(error));
}

bool diagnose_heard(int fd)
{
	struct tcp_info tcp = {};
	socklen_t size = sizeof(tcp);

	return getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0 ||
	       tcp.tcpi_bytes_received != 0;
}

struct diagnosis diagnose_silence(int fd)
{
	struct tcp_info tcp = {};
	uint32_t memory[SK_MEMINFO_VARS] = {};
	socklen_t size = sizeof(tcp);

	if (getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) != 0)
		return found(FAILURE_NO_ANSWER, "no answer in time");
	if (tcp.tcpi_bytes_received == 0)
		return found(
			FAILURE_NO_ANSWER,
			"no answer in time, although the port is open: the witness hangs, or this "
			"is another service");
	/* One side holds packets that are out of order, and the gap before them does not close. */
	size = sizeof(memory);
	(void)getsockopt(fd, SOL_SOCKET, SO_MEMINFO, memory, &size);
	if (tcp.tcpi_sacked != 0 ||
	    (tcp.tcpi_rcv_ooopack != 0 && memory[SK_MEMINFO_RMEM_ALLOC] != 0))
		return found(
			FAILURE_LARGE_PACKETS,
			"no answer in time: small packets arrive, but large ones are lost; check "
			"the MTU of the path");
	if (tcp.tcpi_bytes_received < DIAGNOSE_SMALL_BYTES && tcp.tcpi_unacked == 0)
		return found(
			FAILURE_NO_ANSWER,
			"no answer in time on a new connection: after a crash, one of several "
			"witnesses waits for up to a minute; otherwise check its load, and the MTU "
			"of the path");
	return found(FAILURE_NO_ANSWER, "no answer in time");
}
