/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets tools use a block device, or a regular file. */
#include "arbiter/access.h"

#include <unistd.h>

#include "arbiter/disk/blkdev.h"

static enum rc disk_access_open(struct access *io, const char *device, enum access_mode mode)
{
	if (mode == ACCESS_READ)
		return blkdev_open_reading(device, &io->fd);
	return blkdev_open(device, &io->fd);
}

static void disk_access_close(struct access *io)
{
	(void)close(io->fd);
}

static enum rc disk_access_transfer(const struct access *io, struct transfer t, bool writing)
{
	if (writing)
		return blkdev_write(io->fd, t.data, t.size, t.offset);
	return blkdev_read(io->fd, t.data, t.size, t.offset);
}

const struct access_ops disk_access_ops = {
	.open = disk_access_open,
	.close = disk_access_close,
	.transfer = disk_access_transfer,
};
