/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/decider/runfile.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "qarbd/shared/log.h"

/* The file is on a tmpfs and its page is locked. */
void *runfile_map(const char *path, size_t size, uint64_t layout)
{
	int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	int error = fd < 0 ? errno : posix_fallocate(fd, 0, (off_t)size);
	uint64_t *mapping = MAP_FAILED;

	if (error == 0)
		mapping = mmap(nullptr, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	if (mapping == MAP_FAILED) {
		log_warning("%s: %s; if qarbd restarts while this node is alone, it loses the vote",
			    path, strerror(error != 0 ? error : errno));
		(void)unlink(path);
	} else {
		(void)mlock(mapping, size);
		if (*mapping != layout)
			memset(mapping, 0, size);
		*mapping = layout;
	}
	if (fd >= 0)
		(void)close(fd);
	return mapping != MAP_FAILED ? mapping : nullptr;
}
