/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/progress.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/bytes.h"
#include "sys/smallfile.h"

enum {
	PROGRESS_NAME_SIZE = NAME_SIZE + 8,
	PROGRESS_SIZE = 8 * NODES_MAX,
};

static void file_name(const char *cluster, char name[PROGRESS_NAME_SIZE])
{
	(void)snprintf(name, PROGRESS_NAME_SIZE, "%s.seen", cluster);
}

void progress_save(int dir, const char *cluster, const uint64_t sequence[NODES_MAX])
{
	uint8_t bytes[PROGRESS_SIZE];
	char name[PROGRESS_NAME_SIZE];
	int fd;

	for (uint32_t i = 0; i < NODES_MAX; i++)
		bytes_store_u64(bytes + (size_t)8 * i, sequence[i]);
	file_name(cluster, name);
	fd = openat(dir, name, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return;
	if (pwrite(fd, bytes, sizeof(bytes), 0) != (ssize_t)sizeof(bytes))
		(void)unlinkat(dir, name, 0);
	(void)close(fd);
}

void progress_read(int dir, const char *cluster, uint64_t sequence[NODES_MAX])
{
	uint8_t bytes[PROGRESS_SIZE];
	char name[PROGRESS_NAME_SIZE];
	ssize_t n;

	memset(sequence, 0, NODES_MAX * sizeof(*sequence));
	file_name(cluster, name);
	n = smallfile_read(dir, name, O_NOFOLLOW, bytes, sizeof(bytes));
	for (uint32_t i = 0; i < NODES_MAX && n == (ssize_t)sizeof(bytes); i++)
		sequence[i] = bytes_load_u64(bytes + (size_t)8 * i);
}

void progress_forget(int dir, const char *cluster)
{
	char name[PROGRESS_NAME_SIZE];

	file_name(cluster, name);
	(void)unlinkat(dir, name, 0);
}
