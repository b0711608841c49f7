/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * A cable that can be slow. Its two ends are TAP interfaces, each in a network namespace of its
 * own, and every frame waits for as long as the file of delays says when it enters the cable. So a
 * frame that entered while the cable was slow comes out after younger ones, as over a network that
 * keeps packets for long.
 *
 * usage: labwire PID INTERFACE PID INTERFACE DELAYS SEED
 *
 * The first end is that of the machine whose cable this is. DELAYS has a line for each other
 * machine that is slow to reach: the last byte of its IPv4 address, and the ms of a frame from
 * there and of one to there. A fourth number says how many of 1000 frames are lost in each
 * direction, and SEED decides which. Frames that are not IPv4 are never late or lost.
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <poll.h>
#include <sched.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

enum {
	FRAME_SIZE = 2048,
	FRAMES_MAX = 8192,
	LOOK_MS = 20, /* how old the delays may be */
	ETHER_SIZE = 14,
	FROM_LAST = ETHER_SIZE + 15, /* last byte of the sender's address */
	TO_LAST = ETHER_SIZE + 19,
};

struct frame {
	uint64_t due_us;
	unsigned int to; /* the end where it comes out */
	size_t size;
	unsigned char bytes[FRAME_SIZE];
};

static struct frame *waiting[FRAMES_MAX]; /* by due_us */
static unsigned int waiting_count;
static unsigned int delays_ms[256][2]; /* [other machine][end where the frame comes out] */
static unsigned int loss_per_mille[256];
static unsigned short dice[3];

static uint64_t now_us(void)
{
	struct timespec ts;

	clock_gettime(CLOCK_MONOTONIC, &ts);
	return (uint64_t)ts.tv_sec * 1000000u + (uint64_t)ts.tv_nsec / 1000u;
}

static void read_delays(const char *path)
{
	static uint64_t read_us;
	char line[80];
	FILE *f;

	if (now_us() < read_us + LOOK_MS * 1000u)
		return;
	read_us = now_us();
	memset(delays_ms, 0, sizeof(delays_ms));
	memset(loss_per_mille, 0, sizeof(loss_per_mille));
	f = fopen(path, "re");
	if (!f)
		return;
	while (fgets(line, sizeof(line), f)) {
		unsigned int machine, from_ms, to_ms, loss = 0;

		if (sscanf(line, "%u %u %u %u", &machine, &from_ms, &to_ms, &loss) < 3 ||
		    machine >= 256)
			continue;
		delays_ms[machine][0] = from_ms;
		delays_ms[machine][1] = to_ms;
		loss_per_mille[machine] = loss;
	}
	fclose(f);
}

static int open_end(const char *pid, const char *name)
{
	struct ifreq request = { .ifr_flags = IFF_TAP | IFF_NO_PI };
	char path[64];
	int space, fd;

	snprintf(path, sizeof(path), "/proc/%.20s/ns/net", pid);
	snprintf(request.ifr_name, sizeof(request.ifr_name), "%s", name);
	space = open(path, O_RDONLY | O_CLOEXEC);
	if (space < 0 || setns(space, CLONE_NEWNET) != 0)
		return -1;
	close(space);
	fd = open("/dev/net/tun", O_RDWR | O_CLOEXEC | O_NONBLOCK);
	return fd >= 0 && ioctl(fd, TUNSETIFF, &request) == 0 ? fd : -1;
}

/* returns: the other machine of a frame, or 0, which is no machine. */
static unsigned int machine_of(const struct frame *f)
{
	bool ipv4 = f->size > TO_LAST && f->bytes[12] == 8 && f->bytes[13] == 0;

	return ipv4 ? f->bytes[f->to == 0 ? FROM_LAST : TO_LAST] : 0;
}

static unsigned int delay_of(const struct frame *f)
{
	return delays_ms[machine_of(f)][f->to];
}

static bool is_lost(const struct frame *f)
{
	unsigned int loss = loss_per_mille[machine_of(f)];

	return loss != 0 && erand48(dice) * 1000 < loss;
}

/* If the queue is full, the frame is lost, as in any switch. */
static void keep(const struct frame *f)
{
	unsigned int at = waiting_count;
	struct frame *copy = waiting_count < FRAMES_MAX ? malloc(sizeof(*copy)) : nullptr;

	if (!copy)
		return;
	*copy = *f;
	while (at > 0 && waiting[at - 1]->due_us > f->due_us) {
		waiting[at] = waiting[at - 1];
		at--;
	}
	waiting[at] = copy;
	waiting_count++;
}

/* returns: false if the interface is gone; one that is down takes no frame. */
static bool put(const int *ends, const struct frame *f)
{
	return write(ends[f->to], f->bytes, f->size) >= 0 || errno != EBADFD;
}

static bool take(const int *ends, unsigned int from, const char *delays)
{
	static struct frame f;

	for (;;) {
		ssize_t n = read(ends[from], f.bytes, sizeof(f.bytes));

		if (n <= 0)
			return n < 0 && (errno == EAGAIN || errno == EINTR);
		read_delays(delays);
		f.size = (size_t)n;
		f.to = 1 - from;
		if (is_lost(&f))
			continue;
		f.due_us = now_us() + delay_of(&f) * 1000u;
		if (delay_of(&f) != 0)
			keep(&f);
		else if (!put(ends, &f))
			return false;
	}
}

/* returns: the ms until the next frame is due, -1 without one. */
static int put_due(const int *ends)
{
	unsigned int count = 0;
	uint64_t now = now_us();

	while (count < waiting_count && waiting[count]->due_us <= now) {
		put(ends, waiting[count]);
		free(waiting[count++]);
	}
	waiting_count -= count;
	for (unsigned int i = 0; count != 0 && i < waiting_count; i++)
		waiting[i] = waiting[i + count];
	return waiting_count ? (int)((waiting[0]->due_us - now) / 1000u) + 1 : -1;
}

int main(int argc, char **argv)
{
	int ends[2];

	if (argc != 7) {
		fprintf(stderr, "usage: labwire PID INTERFACE PID INTERFACE DELAYS SEED\n");
		return 2;
	}
	dice[1] = (unsigned short)strtoul(argv[6], nullptr, 10);
	for (unsigned int i = 0; i < 2; i++) {
		ends[i] = open_end(argv[1 + 2 * i], argv[2 + 2 * i]);
		if (ends[i] < 0) {
			fprintf(stderr, "labwire: %s: %s\n", argv[2 + 2 * i], strerror(errno));
			return 1;
		}
	}
	for (;;) {
		struct pollfd p[2] = { { .fd = ends[0], .events = POLLIN },
				       { .fd = ends[1], .events = POLLIN } };

		if (poll(p, 2, put_due(ends)) < 0 && errno != EINTR)
			return 1;
		for (unsigned int i = 0; i < 2; i++)
			if (p[i].revents && !take(ends, i, argv[5]))
				return 0;
	}
}
