/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * Does to an ext4 filesystem what a loss of power does: whatever was not flushed is lost. Without
 * this, the kernel would write everything when the filesystem is unmounted.
 *
 * usage: labcrash DIRECTORY LOOP-DEVICE
 */
#include <errno.h>
#include <fcntl.h>
#include <linux/major.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

/* EXT4_IOC_SHUTDOWN and its flag. Older kernel headers do not export them. */
#define SHUTDOWN _IOR('X', 125, uint32_t)
#define SHUTDOWN_WITHOUT_FLUSH 2u

int main(int argc, char **argv)
{
	uint32_t how = SHUTDOWN_WITHOUT_FLUSH;
	struct stat directory;
	struct stat device;
	int fd;

	if (argc != 3) {
		fprintf(stderr, "usage: labcrash DIRECTORY LOOP-DEVICE\n");
		return 2;
	}
	/* Never touch a filesystem of the machine itself. */
	fd = open(argv[1], O_RDONLY | O_DIRECTORY);
	if (fd < 0 || fstat(fd, &directory) != 0 || stat(argv[2], &device) != 0 ||
	    major(device.st_rdev) != LOOP_MAJOR || directory.st_dev != device.st_rdev) {
		fprintf(stderr, "labcrash: %s is not on the loop device %s\n", argv[1], argv[2]);
		return 1;
	}
	if (ioctl(fd, SHUTDOWN, &how) != 0) {
		fprintf(stderr, "labcrash: %s: %s\n", argv[1], strerror(errno));
		return 1;
	}
	return 0;
}
