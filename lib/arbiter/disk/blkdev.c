/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/disk/blkdev.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/vfs.h>
#include <unistd.h>

#include "base/util.h"

static enum rc rc_of_errno(int error)
{
	switch (error) {
	case ENOENT:
	case ENOTDIR:
	case ENXIO:
	case ENODEV:
	case ENOMEDIUM:
		return RC_NOTFOUND;
	case EACCES:
	case EPERM:
	case EROFS:
		return RC_REFUSED;
	case EBUSY:
	case ETXTBSY:
		return RC_BUSY;
	case EINVAL:
	case EISDIR:
		return RC_BADVALUE;
	default:
		return RC_IO;
	}
}

static enum rc open_with(const char *path, int flags, int *fd)
{
	struct stat st;

	*fd = -1;
	/* Check the file type first, because opening another kind of device may have side
	 * effects. */
	if (stat(path, &st) != 0)
		return rc_of_errno(errno);
	if (!S_ISBLK(st.st_mode) && !S_ISREG(st.st_mode))
		return RC_BADVALUE;
	*fd = open(path, flags | O_CLOEXEC);
	return *fd >= 0 ? RC_OK : rc_of_errno(errno);
}

enum rc blkdev_open(const char *path, int *fd)
{
	int readonly = 0;
	enum rc rc;

	rc = open_with(path, O_RDWR | O_DIRECT | O_DSYNC, fd);
	/* Some kernels open a read-only device for writing, and then refuse each write. */
	if (rc == RC_OK && ioctl(*fd, BLKROGET, &readonly) == 0 && readonly != 0) {
		(void)close(*fd);
		*fd = -1;
		rc = RC_REFUSED;
	}
	return rc;
}

enum rc blkdev_open_reading(const char *path, int *fd)
{
	return open_with(path, O_RDONLY | O_DIRECT, fd);
}

enum rc blkdev_hold(const char *path, int *fd)
{
	struct stat st;
	enum rc rc;

	*fd = -1;
	if (stat(path, &st) != 0)
		return rc_of_errno(errno);
	/* The kernel gives exclusive access to a block device to only one holder: a filesystem (of
	 * any namespace), swap, device-mapper or md. A disk is busy if one of its partitions is. */
	if (S_ISBLK(st.st_mode))
		return open_with(path, O_RDONLY | O_EXCL, fd);
	/* Open for writing, because NFS grants an exclusive lock only to a writer. */
	rc = open_with(path, O_RDWR, fd);
	if (rc == RC_OK && flock(*fd, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
		(void)close(*fd);
		*fd = -1;
		rc = RC_BUSY;
	}
	return rc;
}

enum rc blkdev_check_unused(const char *path)
{
	struct stat st;
	enum rc rc;
	int fd;

	if (stat(path, &st) == 0 && !S_ISBLK(st.st_mode))
		return RC_OK;
	rc = blkdev_hold(path, &fd);
	if (fd >= 0)
		(void)close(fd);
	return rc;
}

enum blkdev_home blkdev_home_of(uint64_t f_type)
{
	static const uint32_t shared[] = {
		0x0000517b, /* smb */ 0xff534d42,   /* cifs */ 0xfe534d42, /* smb2 */
		0x00c36400, /* ceph */ 0x65735546,  /* fuse */ 0x01021997, /* 9p */
		0x7461636f, /* ocfs2 */ 0x01161970, /* gfs2 */ 0x0bd00bd0, /* lustre */
		0x5346414f, /* afs */ 0x47504653,   /* gpfs */ 0x19830326, /* beegfs */
	};

	if ((uint32_t)f_type == 0x00006969)
		return BLKDEV_HOME_NFS;
	for (size_t i = 0; i < ARRAY_SIZE(shared); i++) {
		if ((uint32_t)f_type == shared[i])
			return BLKDEV_HOME_SHARED;
	}
	return BLKDEV_HOME_LOCAL;
}

enum rc blkdev_inspect(int fd, struct blkdev_facts *facts)
{
	struct statfs fs;
	struct stat st;
	int value = 0;

	*facts = (struct blkdev_facts){ .block_size = BLKDEV_ALIGN };
	if (fstat(fd, &st) != 0)
		return RC_IO;
	if (S_ISREG(st.st_mode)) {
		if (fstatfs(fd, &fs) != 0)
			return RC_IO;
		facts->regular = true;
		facts->home = blkdev_home_of((uint64_t)fs.f_type);
		facts->size = (uint64_t)st.st_size;
		facts->dev = st.st_dev;
		return RC_OK;
	}
	if (!S_ISBLK(st.st_mode))
		return RC_BADVALUE;
	facts->dev = st.st_rdev;
	if (ioctl(fd, BLKGETSIZE64, &facts->size) != 0 || ioctl(fd, BLKSSZGET, &value) != 0)
		return RC_IO;
	facts->block_size = (uint32_t)value;
	if (ioctl(fd, BLKROGET, &value) != 0)
		return RC_IO;
	facts->readonly = value != 0;
	return RC_OK;
}

enum rc blkdev_read(int fd, void *buffer, size_t size, uint64_t offset)
{
	ssize_t n = TEMP_FAILURE_RETRY(pread(fd, buffer, size, (off_t)offset));

	if (n < 0)
		return errno == EINVAL ? RC_BADVALUE : RC_IO;
	return (size_t)n == size ? RC_OK : RC_TOOSMALL;
}

enum rc blkdev_write(int fd, const void *buffer, size_t size, uint64_t offset)
{
	ssize_t n = TEMP_FAILURE_RETRY(pwrite(fd, buffer, size, (off_t)offset));

	if (n < 0)
		return errno == EINVAL ? RC_BADVALUE : RC_IO;
	/* After a partial transfer errno means nothing: report EIO. */
	errno = (size_t)n == size ? errno : EIO;
	return (size_t)n == size ? RC_OK : RC_IO;
}

void *blkdev_buffer(size_t size)
{
	void *buffer;

	return posix_memalign(&buffer, BLKDEV_ALIGN, size) == 0 ? memset(buffer, 0, size) : nullptr;
}

enum rc blkdev_read_header(int fd, struct disk_header *h)
{
	uint8_t *buffer = blkdev_buffer(HEADWIRE_SLOT_OFFSET);
	enum rc rc = buffer != nullptr ? blkdev_read(fd, buffer, HEADWIRE_SLOT_OFFSET, 0) : RC_IO;

	if (rc == RC_OK)
		rc = headwire_choose(buffer, h);
	free(buffer);
	return rc;
}
