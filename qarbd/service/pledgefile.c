/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of the pledge (doc/protocol.md#tenure). Its line has the heir's id and the ring. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

#define PLEDGE_FILE "pledge"

enum { PLEDGE_LINE_SIZE = 40 };

static bool pledgefile_parse(char *line, struct pledge *p)
{
	char *blank = strchr(line, ' ');
	uint64_t heir_id = 0;

	if (blank == NULL)
		return false;
	line[strcspn(line, "\r")] = 0;
	*blank = 0;
	if (!number_read(line, UINT32_MAX, &heir_id) || heir_id == 0)
		return false;
	p->heir_id = (uint32_t)heir_id;
	return number_read(blank + 1, UINT64_MAX, &p->ring_seq);
}

void pledgefile_load(struct shm *m, const char *dir)
{
	struct pledge found = { 0 };
	char path[PATH_MAX];
	char line[PLEDGE_LINE_SIZE];

	(void)snprintf(path, sizeof(path), "%s/" PLEDGE_FILE, dir);
	if (access(path, F_OK) == 0 || (errno != ENOENT && errno != ENOTDIR)) {
		if (!smallfile_read_line(path, line, sizeof(line)) ||
		    !pledgefile_parse(line, &found))
			found = (struct pledge){ .heir_id = PLEDGE_UNREADABLE };
	}
	LATEST_PUT(&m->pledge_wanted, &found);
}

static bool pledgefile_change(int dir_fd, const struct pledge *p)
{
	char text[PLEDGE_LINE_SIZE];

	if (p->heir_id == 0)
		return unlinkat(dir_fd, PLEDGE_FILE, 0) == 0 || errno == ENOENT;
	(void)snprintf(text, sizeof(text), "%u %" PRIu64 "\n", p->heir_id, p->ring_seq);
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
	if (fd >= 0 && pledgefile_change(fd, &wanted) && fsync(fd) == 0) {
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
