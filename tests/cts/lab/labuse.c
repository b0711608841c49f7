/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * A service and its users. The server answers each request with the name of its node. The user
 * sends one every 20 ms to all machines of the network, and writes down who answered: NANOSECONDS
 * NODE, by CLOCK_MONOTONIC. So no address has to move with the service, and two servers would be
 * seen.
 *
 * usage: labuse serve | labuse ask BROADCAST-ADDRESS FILE
 */
#include <arpa/inet.h>
#include <errno.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

enum { PORT = 7777, EVERY_MS = 20, NAME_ROOM = 64 };

static int64_t now_ns(void)
{
	struct timespec t;

	clock_gettime(CLOCK_MONOTONIC, &t);
	return (int64_t)t.tv_sec * 1000000000 + t.tv_nsec;
}

static int serve(int fd)
{
	struct sockaddr_in all = { .sin_family = AF_INET, .sin_port = htons(PORT) };
	char name[NAME_ROOM] = "";

	if (gethostname(name, sizeof(name) - 1) != 0 ||
	    bind(fd, (struct sockaddr *)&all, sizeof(all)) != 0)
		return 1;
	for (;;) {
		struct sockaddr_in user;
		socklen_t size = sizeof(user);
		char request;

		if (recvfrom(fd, &request, 1, 0, (struct sockaddr *)&user, &size) < 0)
			return 1;
		/* A user that is gone is no fault of the service. */
		(void)sendto(fd, name, strlen(name), 0, (struct sockaddr *)&user, size);
	}
}

static int ask(int fd, const char *address, FILE *out)
{
	struct sockaddr_in to = { .sin_family = AF_INET, .sin_port = htons(PORT) };
	struct pollfd p = { .fd = fd, .events = POLLIN };
	int yes = 1;

	if (out == nullptr || inet_pton(AF_INET, address, &to.sin_addr) != 1 ||
	    setsockopt(fd, SOL_SOCKET, SO_BROADCAST, &yes, sizeof(yes)) != 0)
		return 1;
	for (int64_t next = now_ns();; next += EVERY_MS * 1000000) {
		int64_t left_ms;

		/* While no machine is connected there is no way to any. */
		(void)sendto(fd, "?", 1, 0, (struct sockaddr *)&to, sizeof(to));
		while ((left_ms = (next - now_ns()) / 1000000 + EVERY_MS) > 0) {
			char name[NAME_ROOM];
			ssize_t n;

			if (poll(&p, 1, (int)left_ms) != 1)
				continue;
			n = recv(fd, name, sizeof(name), 0);
			if (n > 0)
				fprintf(out, "%lld %.*s\n", (long long)now_ns(), (int)n, name);
		}
		if (fflush(out) != 0)
			return 1;
	}
}

int main(int argc, char **argv)
{
	int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
	int rc = 2;

	if (argc == 2 && strcmp(argv[1], "serve") == 0)
		rc = serve(fd);
	else if (argc == 4 && strcmp(argv[1], "ask") == 0)
		rc = ask(fd, argv[2], fopen(argv[3], "ae"));
	fprintf(stderr, "labuse: %s\n",
		rc == 2 ? "usage: labuse serve | labuse ask ADDRESS FILE" : strerror(errno));
	return rc;
}
