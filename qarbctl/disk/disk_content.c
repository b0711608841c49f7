/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recognises what a device holds before it is overwritten. */
#include <blkid/blkid.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/disk/disk.h"

bool disk_content_remains(const uint8_t *disk)
{
	for (size_t at = 0; at < HEADWIRE_DISK_SIZE; at += HEADWIRE_BLOCK_SIZE)
		if (memcmp(disk + at, at < HEADWIRE_SLOT_OFFSET ? "QARBHEAD" : "QARBSLOT", 8) == 0)
			return true;
	return false;
}

bool disk_content_sbd(const uint8_t *disk)
{
	return memcmp(disk, "SBD_SBD_", 8) == 0;
}

size_t disk_slot_at(uint32_t slot_index, uint32_t copy)
{
	return HEADWIRE_SLOT_OFFSET + (size_t)(slot_index * SLOTWIRE_COPIES + copy) * SLOTWIRE_SIZE;
}

enum rc disk_content_slot(const uint8_t *disk, const struct disk_header *h, uint32_t slot_index,
			  uint32_t copy, struct slot *s)
{
	return slotwire_decode(disk + disk_slot_at(slot_index, copy), h->facts.uuid, slot_index,
			       copy, s != NULL ? s : &(struct slot){ 0 });
}

uint32_t disk_content_states(const uint8_t *disk, const struct disk_header *h)
{
	uint32_t states = 0;
	struct slot s;

	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++)
		if (disk_content_slot(disk, h, n / 2, n % 2, &s) == RC_OK)
			states |= 1U << s.state;
	return states;
}

enum rc disk_content_header(const uint8_t *disk, uint32_t copy)
{
	struct disk_header ignored;

	return headwire_decode(disk + (size_t)copy * HEADWIRE_SIZE, copy, &ignored);
}

bool disk_content_mixed_headers(const uint8_t *disk)
{
	struct disk_header ignored;

	return headwire_choose(disk, &ignored) == RC_BADVALUE &&
	       disk_content_header(disk, 0) == RC_OK;
}

static void describe_signature(blkid_probe probe, char *what, size_t size)
{
	const char *type = "";
	const char *usage = "";

	if (blkid_probe_lookup_value(probe, "PTTYPE", &type, NULL) == 0) {
		(void)snprintf(what, size, "a %s partition table", type);
		return;
	}
	(void)blkid_probe_lookup_value(probe, "TYPE", &type, NULL);
	(void)blkid_probe_lookup_value(probe, "USAGE", &usage, NULL);
	if (strcmp(usage, "filesystem") == 0)
		(void)snprintf(what, size, "a filesystem (%s)", type);
	else
		(void)snprintf(what, size, "a signature (%s)", type);
}

enum rc disk_content_signature(const char *device, char *what, size_t size)
{
	blkid_probe probe = blkid_new_probe();
	int fd = open(device, (what != NULL ? O_RDONLY : O_RDWR) | O_CLOEXEC);
	int found = -1;

	if (probe != NULL && fd >= 0 && blkid_probe_set_device(probe, fd, 0, 0) == 0) {
		blkid_probe_enable_superblocks(probe, 1);
		blkid_probe_set_superblocks_flags(probe, BLKID_SUBLKS_TYPE | BLKID_SUBLKS_USAGE |
								 BLKID_SUBLKS_MAGIC);
		blkid_probe_enable_partitions(probe, 1);
		blkid_probe_set_partitions_flags(probe, BLKID_PARTS_MAGIC);
		do
			found = blkid_do_probe(probe);
		while (found == 0 && what == NULL && blkid_do_wipe(probe, 0) == 0);
	}
	if (found == 0 && what != NULL)
		describe_signature(probe, what, size);
	if (what == NULL && fsync(fd) != 0)
		found = -1;
	if (fd >= 0)
		(void)close(fd);
	blkid_free_probe(probe);
	return found == 0 ? RC_BUSY : found == 1 ? RC_OK : RC_IO;
}
