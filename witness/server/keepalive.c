/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A client that is admitted may be idle for any time. TCP probes it after 5 s, and closes it after
 * 12 s without an answer. For a node with rest_ms, these times are 15 and 22 s.
 */
#include "witness/server/keepalive.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

static bool set_tcp_option(int fd, int option, int value)
{
	return setsockopt(fd, IPPROTO_TCP, option, &value, sizeof(value)) == 0;
}

bool keepalive_set(int fd, enum keepalive how)
{
	static const struct {
		int idle_s, probe_s, silent_ms;
	} times[] = {
		[KEEPALIVE_USUAL] = { 5, 2, 12000 },
		[KEEPALIVE_RARE] = { 15, 2, 22000 },
		[KEEPALIVE_NOW] = { 1, 1, 4000 },
	};
	int silent_ms = times[how].silent_ms;
	struct tcp_info tcp;
	socklen_t size = sizeof(tcp);

	/* The kernel counts from the last packet, but the rest so far must not count. */
	if (how == KEEPALIVE_NOW && getsockopt(fd, IPPROTO_TCP, TCP_INFO, &tcp, &size) == 0)
		silent_ms += (int)tcp.tcpi_last_ack_recv;
	/* The idle time comes last: a probe leaves at once if that time has already passed. */
	return set_tcp_option(fd, TCP_USER_TIMEOUT, silent_ms) &&
	       set_tcp_option(fd, TCP_KEEPINTVL, times[how].probe_s) &&
	       set_tcp_option(fd, TCP_KEEPIDLE, times[how].idle_s);
}
