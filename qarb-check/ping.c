/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarb-check/ping.h"

#include <errno.h>
#include <netinet/icmp6.h>
#include <netinet/ip_icmp.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

#include "model/gateway.h"
#include "sys/clock.h"

/* An echo message (RFC 792 and 4443) has type, code, checksum, identifier and sequence number. Its
 * data follows, which the reply repeats. Our data is a mark of this run and this host, because a
 * raw socket also receives the replies to other requests. */
enum {
	PING_CHECKSUM_AT = 2,
	PING_IDENTIFIER_AT = 4,
	PING_SEQUENCE_AT = 6,
	PING_MARK_AT = 8,
	PING_MARK_SIZE = 16,
	PING_SIZE = PING_MARK_AT + PING_MARK_SIZE,
	PING_IP_HEADER_MAX = 60,
	PING_TRIES = 3, /* a lost packet must not fail the check */
};

struct ping_run {
	struct ping_hosts *hosts;
	struct pollfd socket[PING_HOSTS_MAX]; /* -1: there is no reply to wait for */
	bool raw[PING_HOSTS_MAX];
	uint64_t start_us;
	uint32_t waiting, answered;
};

static void ping_put16(uint8_t *at, uint32_t value)
{
	at[0] = (uint8_t)(value >> 8);
	at[1] = (uint8_t)value;
}

static void ping_mark(const struct ping_run *run, uint32_t i, uint8_t mark[PING_MARK_SIZE])
{
	const uint64_t words[] = { run->start_us, (uint64_t)getpid() << 32 | i };

	memcpy(mark, words, PING_MARK_SIZE);
}

/* RFC 1071. */
static uint32_t ping_checksum(const uint8_t message[PING_SIZE])
{
	uint32_t sum = 0;

	for (size_t i = 0; i < PING_SIZE; i += 2)
		sum += (uint32_t)message[i] << 8 | message[i + 1];
	while (sum > UINT16_MAX)
		sum = (sum & UINT16_MAX) + (sum >> 16);
	return ~sum & UINT16_MAX;
}

static void ping_open(struct ping_run *run, uint32_t i)
{
	struct ping_host *host = &run->hosts->host[i];
	int family = host->address.any.sa_family;
	int protocol = family == AF_INET ? IPPROTO_ICMP : IPPROTO_ICMPV6;
	int fd;

	run->socket[i] = (struct pollfd){ .fd = -1, .events = POLLIN };
	if (family == AF_UNSPEC)
		return;
	fd = socket(family, SOCK_RAW | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
	run->raw[i] = fd >= 0;
	if (fd < 0)
		fd = socket(family, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, protocol);
	if (fd < 0) {
		host->failure = errno == EACCES ? "a ping needs root" : strerror(errno);
		return;
	}
	run->socket[i].fd = fd;
	run->waiting++;
}

static void ping_send(struct ping_run *run, uint32_t i, uint32_t sequence)
{
	struct ping_host *host = &run->hosts->host[i];
	bool v4 = host->address.any.sa_family == AF_INET;
	socklen_t size = v4 ? sizeof(host->address.v4) : sizeof(host->address.v6);
	uint8_t request[PING_SIZE] = { v4 ? ICMP_ECHO : ICMP6_ECHO_REQUEST };
	int fd = run->socket[i].fd;

	ping_put16(request + PING_IDENTIFIER_AT, (uint32_t)getpid());
	ping_put16(request + PING_SEQUENCE_AT, sequence);
	ping_mark(run, i, request + PING_MARK_AT);
	/* The kernel computes the checksum of ICMPv6. */
	if (v4)
		ping_put16(request + PING_CHECKSUM_AT, ping_checksum(request));
	host->failure = nullptr;
	/* From now on, the socket receives only the messages of that host. */
	if (connect(fd, &host->address.any, size) != 0 || send(fd, request, sizeof(request), 0) < 0)
		host->failure = strerror(errno);
}

/* Read one message.  returns: whether it is the reply to a request to this host. */
static bool ping_receive(const struct ping_run *run, uint32_t i)
{
	const union ip_address *asked = &run->hosts->host[i].address;
	bool v4 = asked->any.sa_family == AF_INET;
	uint8_t packet[PING_IP_HEADER_MAX + PING_SIZE];
	ssize_t size = recv(run->socket[i].fd, packet, sizeof(packet), 0);
	uint8_t mark[PING_MARK_SIZE];
	size_t start = 0;

	if (size <= 0)
		return false;
	/* Only a raw socket of IPv4 delivers the IP header, which has its length in words. */
	if (v4 && run->raw[i])
		start = (size_t)(packet[0] & 0x0f) * 4;
	if ((size_t)size < start + PING_SIZE)
		return false;
	if (packet[start] != (v4 ? ICMP_ECHOREPLY : ICMP6_ECHO_REPLY))
		return false;
	ping_mark(run, i, mark);
	return memcmp(packet + start + PING_MARK_AT, mark, PING_MARK_SIZE) == 0;
}

static void ping_close(struct ping_run *run, uint32_t i)
{
	if (run->socket[i].fd < 0)
		return;
	(void)close(run->socket[i].fd);
	run->socket[i].fd = -1;
	run->waiting--;
}

/* Look at the sockets at least once, because this process may have been paused until end_ms. */
static void ping_wait(struct ping_run *run, uint64_t end_ms)
{
	uint64_t left_ms = 1;

	while (run->waiting > 0 && left_ms > 0) {
		uint64_t now_ms = clock_now_ms();

		left_ms = now_ms < end_ms ? end_ms - now_ms : 0;
		if (poll(run->socket, run->hosts->count, (int)left_ms) <= 0)
			continue;
		for (uint32_t i = 0; i < run->hosts->count; i++) {
			if (run->socket[i].revents == 0 || !ping_receive(run, i))
				continue;
			run->hosts->host[i].answered = true;
			run->answered++;
			ping_close(run, i);
		}
	}
}

uint32_t ping_all(struct ping_hosts *hosts, uint32_t need)
{
	struct ping_run run = { .hosts = hosts, .start_us = clock_now_us() };

	for (uint32_t i = 0; i < hosts->count; i++) {
		ping_open(&run, i);
		run.answered += hosts->host[i].answered;
	}
	for (uint32_t sequence = 1; sequence <= PING_TRIES && run.answered < need; sequence++) {
		for (uint32_t i = 0; i < hosts->count; i++)
			if (run.socket[i].fd >= 0)
				ping_send(&run, i, sequence);
		ping_wait(&run, clock_now_ms() + GATEWAY_WAIT_MS / PING_TRIES);
	}
	for (uint32_t i = 0; i < hosts->count; i++)
		ping_close(&run, i);
	return run.answered;
}
