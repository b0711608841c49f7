/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Files in the place of devices, and loop devices for tests that need a real block device. Loop
 * devices need root and /dev/loop-control. skip_without() reports what this machine forbids.
 */
#ifndef QARB_TESTS_FIXTURE_DEVICE_H
#define QARB_TESTS_FIXTURE_DEVICE_H

#include <errno.h>
#include <fcntl.h>
#include <ftw.h>
#include <linux/loop.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "fixture_skip.h"
#include "arbiter/disk/blkdev.h"
#include "base/util.h"

static char fixture_folder[200];

static inline void fixture_path(const char *name, char path[BLKDEV_PATH_SIZE])
{
	(void)snprintf(path, BLKDEV_PATH_SIZE, "%s/%s", fixture_folder, name);
}

/* A file of zeros.  out: path. */
static inline bool fixture_file(const char *name, uint64_t size, char path[BLKDEV_PATH_SIZE])
{
	int fd;
	bool ok;

	fixture_path(name, path);
	(void)unlink(path);
	fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
	if (fd < 0)
		return false;
	ok = ftruncate(fd, (off_t)size) == 0;
	(void)close(fd);
	return ok;
}

/* A directory on a filesystem that supports direct I/O. */
static inline bool fixture_folder_make(void)
{
	const char *const places[] = { getenv("TMPDIR"), "/var/tmp", "/tmp", "build", "." };

	for (size_t i = 0; i < ARRAY_SIZE(places); i++) {
		char path[BLKDEV_PATH_SIZE];
		int fd;

		if (!places[i] ||
		    (size_t)snprintf(fixture_folder, sizeof(fixture_folder), "%s/qarb-unit-XXXXXX",
				     places[i]) >= sizeof(fixture_folder))
			continue;
		if (!mkdtemp(fixture_folder))
			continue;
		if (fixture_file("probe", 4096, path) && blkdev_open(path, &fd) == RC_OK) {
			(void)close(fd);
			(void)unlink(path);
			return true;
		}
		(void)unlink(path);
		(void)rmdir(fixture_folder);
	}
	return false;
}

static inline int remove_entry(const char *path, const struct stat *, int, struct FTW *)
{
	return remove(path);
}

/* Remove the directory and all that is in it. returns: 0, or -1. */
static inline int fixture_folder_remove(void)
{
	return nftw(fixture_folder, remove_entry, 16, FTW_DEPTH | FTW_PHYS);
}

static inline bool fixture_put(const char *path, const void *data, size_t size, uint64_t offset)
{
	int fd = open(path, O_WRONLY | O_CLOEXEC);
	bool ok = fd >= 0 && pwrite(fd, data, size, (off_t)offset) == (ssize_t)size;

	if (fd >= 0)
		(void)close(fd);
	return ok;
}

/* A loop device over a file. It disappears when the descriptor is closed.
 * out: path.
 * returns: the descriptor, or -1 with errno. */
static inline int fixture_loop(const char *file, bool readonly, uint32_t block_size,
			       char path[BLKDEV_PATH_SIZE])
{
	int control = open("/dev/loop-control", O_RDWR | O_CLOEXEC);
	int error = errno;
	int backing = open(file, (readonly ? O_RDONLY : O_RDWR) | O_CLOEXEC);
	int fd = -1;

	/* Another process may take the free number first. */
	for (int attempt = 0; attempt < 20 && control >= 0 && backing >= 0 && fd < 0; attempt++) {
		int number = ioctl(control, LOOP_CTL_GET_FREE);
		struct loop_config config;

		(void)snprintf(path, BLKDEV_PATH_SIZE, "/dev/loop%d", number);
		fd = number < 0 ? -1 : open(path, (readonly ? O_RDONLY : O_RDWR) | O_CLOEXEC);
		error = errno;
		if (fd < 0)
			break;
		memset(&config, 0, sizeof(config));
		config.fd = (uint32_t)backing;
		config.block_size = block_size;
		config.info.lo_flags = LO_FLAGS_AUTOCLEAR | (readonly ? LO_FLAGS_READ_ONLY : 0);
		if (ioctl(fd, LOOP_CONFIGURE, &config) != 0) {
			error = errno;
			(void)close(fd);
			fd = -1;
			if (error != EBUSY)
				break;
		}
	}
	/* a fault of the test, not a limit of the machine */
	if (control >= 0 && backing < 0)
		error = EBADF;
	if (control >= 0)
		(void)close(control);
	if (backing >= 0)
		(void)close(backing);
	errno = error;
	return fd;
}

#endif
