/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * At most 512 clients may be in their handshake, or an eighth of the limit of open files if that is
 * less. Under a limit on memory, such as MemoryMax, no more of them are allowed than fit into a
 * quarter of it, but at least 8. Beyond that, the oldest of them is closed.
 */
#include "witness/server/handshake_limit.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>

#include "base/number.h"
#include "base/util.h"
#include "sys/smallfile.h"
#include "witness/nbd/server.h"

enum {
	WAITING_MIN = 8,
	WAITING_MAX = 512,
	WAITING_FILES_PART = 8,
	WAITING_MEMORY_PART = 4,
	/* What one handshake may use, and what it reserves. */
	WAITING_USED = 128 * 1024,
	WAITING_RESERVED = WAITING_USED + SERVER_STACK_SIZE,
};

/* The C libraries disagree on the type of a resource. */
static uint64_t limit_of(uint8_t resource)
{
	struct rlimit limit;

	if (getrlimit(resource, &limit) != 0 || limit.rlim_cur == RLIM_INFINITY)
		return UINT64_MAX;
	return limit.rlim_cur;
}

/* MemoryMax of a systemd unit, or the limit of a container, with control groups of version 2. */
static uint64_t limit_of_group(void)
{
	char line[512], path[PATH_MAX];
	uint64_t bytes;

	if (!smallfile_read_line("/proc/self/cgroup", line, sizeof(line)) ||
	    strncmp(line, "0::", 3) != 0)
		return UINT64_MAX;
	(void)snprintf(path, sizeof(path), "/sys/fs/cgroup%s/memory.max", line + 3);
	if (!smallfile_read_line(path, line, sizeof(line)) ||
	    !number_read(line, UINT64_MAX, &bytes))
		return UINT64_MAX;
	return bytes;
}

uint32_t handshake_limit(void)
{
	uint64_t reserved = min_u64(limit_of(RLIMIT_DATA), limit_of(RLIMIT_AS));
	uint64_t by_memory = min_u64(reserved / WAITING_RESERVED, limit_of_group() / WAITING_USED);
	uint64_t most = min_u64(by_memory / WAITING_MEMORY_PART,
				limit_of(RLIMIT_NOFILE) / WAITING_FILES_PART);

	return (uint32_t)min_u64(max_u64(most, WAITING_MIN), WAITING_MAX);
}
