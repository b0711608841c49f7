/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/qnetd/dial.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/clock.h"

enum {
	DIAL_ROUND_MS = 100,
	DIAL_LONG_OUTAGE_MS = 40000, /* by then corosync waits for no vote any more */
	DIAL_LATE_ROUND_MS = 250,
};

void dial_reset(int *fd)
{
	static const struct linger none = { .l_onoff = 1, .l_linger = 0 };

	if (*fd < 0)
		return;
	(void)setsockopt(*fd, SOL_SOCKET, SO_LINGER, &none, sizeof(none));
	(void)close(*fd);
	*fd = -1;
}

void dial_begin(struct dial *d, const struct net_config *net)
{
	*d = (struct dial){ .net = net, .began_ms = clock_now_ms() };
	for (size_t i = 0; i < ARRAY_SIZE(d->attempt); i++)
		d->attempt[i] = (struct pollfd){ .fd = -1, .events = POLLOUT };
}

void dial_end(struct dial *d)
{
	for (size_t i = 0; i < ARRAY_SIZE(d->attempt); i++)
		dial_reset(&d->attempt[i].fd);
}

void dial_follow(struct dial *d, const struct net_hosts *hosts)
{
	bool same = hosts->count == d->hosts.count;

	for (uint32_t i = 0; same && i < hosts->count; i++)
		same = strcmp(hosts->address[i], d->hosts.address[i]) == 0;
	if (same)
		return;
	dial_end(d);
	dial_begin(d, d->net);
	d->hosts = *hosts;
}

static void dial_fail(struct dial *d, uint32_t attempt, int error)
{
	d->error[attempt / DIAL_SLOTS] = error;
	d->error_ms[attempt / DIAL_SLOTS] = clock_now_ms();
	dial_reset(&d->attempt[attempt].fd);
}

static void dial_connect(struct dial *d, uint32_t attempt)
{
	static const int families[] = { [0] = AF_UNSPEC, [4] = AF_INET, [6] = AF_INET6 };
	const struct addrinfo hints = { .ai_family = families[d->net->ip_version],
					.ai_socktype = SOCK_STREAM,
					.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV };
	struct pollfd *p = &d->attempt[attempt];
	struct addrinfo *to = nullptr;
	char port[16];

	dial_reset(&p->fd);
	(void)snprintf(port, sizeof(port), "%u", d->net->port);
	if (getaddrinfo(d->hosts.address[attempt / DIAL_SLOTS], port, &hints, &to) != 0) {
		dial_fail(d, attempt, EAFNOSUPPORT);
		return;
	}
	p->fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (p->fd < 0 || (connect(p->fd, to->ai_addr, to->ai_addrlen) != 0 && errno != EINPROGRESS))
		dial_fail(d, attempt, errno);
	freeaddrinfo(to);
}

/* Slot 0 is used in every second round, slot 1 in every fourth, and so on. So some attempts last
 * long enough for a slow line. The first round has the last slot. */
static uint32_t dial_slot_of(uint32_t round)
{
	uint32_t slot = 0;

	for (; slot < DIAL_SLOTS - 1 && round % 2 == 0; round /= 2)
		slot++;
	return slot;
}

static void dial_begin_round(struct dial *d, uint64_t now_ms)
{
	bool late = now_ms >= d->began_ms + DIAL_LONG_OUTAGE_MS;

	for (uint32_t i = 0; i < d->hosts.count; i++)
		dial_connect(d, i * DIAL_SLOTS + dial_slot_of(d->round));
	d->round++;
	d->round_due_ms = now_ms + (late ? DIAL_LATE_ROUND_MS : DIAL_ROUND_MS);
}

int dial_advance(struct dial *d, uint32_t wait_ms, char address[NET_ADDRESS_SIZE])
{
	uint32_t count = d->hosts.count * DIAL_SLOTS;
	uint64_t now_ms = clock_now_ms();

	if (now_ms >= d->round_due_ms)
		dial_begin_round(d, now_ms);
	if (poll(d->attempt, count, (int)min_u64(wait_ms, d->round_due_ms - now_ms)) <= 0)
		return -1;
	for (uint32_t i = 0; i < count; i++) {
		int fd = d->attempt[i].fd, error = 0;

		if (d->attempt[i].revents == 0)
			continue;
		(void)getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){ sizeof(error) });
		if (error != 0) {
			dial_fail(d, i, error);
			continue;
		}
		(void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int));
		memcpy(address, d->hosts.address[i / DIAL_SLOTS], NET_ADDRESS_SIZE);
		d->attempt[i].fd = -1;
		return fd;
	}
	return -1;
}

static int dial_error_of(const struct dial *d, uint32_t address)
{
	uint64_t silent_since_ms = max_u64(d->began_ms, d->error_ms[address]);

	if (clock_now_ms() >= silent_since_ms + d->net->connect_timeout_ms)
		return ETIMEDOUT;
	return d->error[address];
}

/* Report the first address of a family that may be used, so that the text stays the same. */
struct diagnosis dial_diagnose(const struct dial *d)
{
	for (uint32_t i = 0; i < d->hosts.count; i++)
		if (dial_error_of(d, i) == 0)
			return (struct diagnosis){ FAILURE_NONE, "" };
	for (uint32_t i = 0; i < d->hosts.count; i++) {
		int error = dial_error_of(d, i);
		struct diagnosis cause = diagnose_connect(d->hosts.address[i], error);

		if (cause.failure == FAILURE_NOT_LISTENING)
			cause.text = "connection refused, so no corosync-qnetd is listening, or a "
				     "firewall rejects the port";
		if (error != EAFNOSUPPORT)
			return cause;
	}
	return (struct diagnosis){
		FAILURE_NO_NAME, "the host has no address that force_ip_version and this node allow"
	};
}
