/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of the pledge (doc/protocol.md#tenure). Its one line is the node id of the heir. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

#define PLEDGE_FILE "pledge"

enum { PLEDGE_LINE_SIZE = 16 };

static uint32_t pledgefile_read(const char *dir)
{
	char path[PATH_MAX];
	char line[PLEDGE_LINE_SIZE];
	uint64_t heir_id = 0;

	(void)snprintf(path, sizeof(path), "%s/" PLEDGE_FILE, dir);
	if (access(path, F_OK) != 0 && (errno == ENOENT || errno == ENOTDIR))
		return 0;
	if (!smallfile_read_line(path, line, sizeof(line)))
		return PLEDGE_UNREADABLE;
	line[strcspn(line, "\r")] = 0;
	if (!number_read(line, UINT32_MAX, &heir_id))
		return PLEDGE_UNREADABLE;
	return heir_id != 0 ? (uint32_t)heir_id : PLEDGE_UNREADABLE;
}

void pledgefile_load(struct shm *m, const char *dir)
{
	struct pledge found = { .heir_id = pledgefile_read(dir) };

	LATEST_PUT(&m->pledge_wanted, &found);
}

static bool pledgefile_change(int dir_fd, uint32_t heir_id)
{
	char text[PLEDGE_LINE_SIZE];

	if (heir_id == 0)
		return unlinkat(dir_fd, PLEDGE_FILE, 0) == 0 || errno == ENOENT;
	(void)snprintf(text, sizeof(text), "%u\n", heir_id);
	return smallfile_replace(dir_fd, PLEDGE_FILE, text, 0640);
}

void pledgefile_follow(struct shm *m, const char *dir, uint64_t *count)
{
	struct pledge wanted;
	int fd;

	if (!LATEST_TAKE(&m->pledge_wanted, *count, &wanted) || wanted.incarnation == 0)
		return;
	fd = open(dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	/* The new name outlasts a power cut only once the directory is flushed. */
	if (fd >= 0 && pledgefile_change(fd, wanted.heir_id) && fsync(fd) == 0) {
		LATEST_PUT(&m->pledge_stored, &wanted);
		shm_wake(m, PROC_DECIDER);
	} else if (wanted.heir_id != 0) {
		log_warning("%s/" PLEDGE_FILE " cannot be written: %s; the other node needs the "
			    "arbiters to go on alone",
			    dir, strerror(errno));
	} else {
		log_warning("%s/" PLEDGE_FILE " cannot be deleted: %s; at its next start, qarbd "
			    "waits for the other node",
			    dir, strerror(errno));
	}
	if (fd >= 0)
		(void)close(fd);
}
