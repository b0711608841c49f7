/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recognises what a device holds before it is overwritten. */
#include <blkid/blkid.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/disk/disk.h"

bool disk_content_remains(const uint8_t *image)
{
	for (size_t at = 0; at < HEADWIRE_DISK_SIZE; at += HEADWIRE_BLOCK_SIZE)
		if (!memcmp(image + at, at < HEADWIRE_SLOT_OFFSET ? "QARBHEAD" : "QARBSLOT", 8))
			return true;
	return false;
}

bool disk_content_sbd(const uint8_t *image)
{
	return memcmp(image, "SBD_SBD_", 8) == 0;
}

void disk_decode(struct disk_device *dev)
{
	const uint8_t *image = dev->now;
	struct disk_seen *d = &dev->seen;
	const uint8_t *uuid = d->h.facts.uuid;
	struct disk_header ignored;
	uint64_t fingerprint;

	for (uint32_t c = 0; c < HEADWIRE_COPIES; c++)
		d->header_rc[c] = headwire_decode(image + (size_t)c * HEADWIRE_SIZE, c, &ignored);
	d->rc = headwire_choose(image, &d->h);
	d->valid = d->rc == RC_OK || d->rc == RC_PARTIAL;
	d->mixed = !d->valid && d->header_rc[0] == RC_OK;
	headwire_uuid_text(uuid, d->uuid);
	d->states = 0;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		struct disk_slot *s = &d->slot[i];

		(void)slotwire_choose(image + headwire_slot_offset(i, 0), uuid, i, &s->newest,
				      &fingerprint);
		for (uint32_t c = 0; c < SLOTWIRE_COPIES; c++) {
			s->rc[c] = slotwire_decode(image + headwire_slot_offset(i, c), uuid, i, c,
						   &s->copy[c]);
			if (s->rc[c] == RC_OK)
				d->states |= 1U << s->copy[c].state;
		}
	}
}

static void describe_signature(blkid_probe probe, char *what, size_t size)
{
	const char *type = "";
	const char *usage = "";

	if (blkid_probe_lookup_value(probe, "PTTYPE", &type, nullptr) == 0) {
		(void)snprintf(what, size, "a %s partition table", type);
		return;
	}
	(void)blkid_probe_lookup_value(probe, "TYPE", &type, nullptr);
	(void)blkid_probe_lookup_value(probe, "USAGE", &usage, nullptr);
	if (strcmp(usage, "filesystem") == 0)
		(void)snprintf(what, size, "a filesystem (%s)", type);
	else
		(void)snprintf(what, size, "a signature (%s)", type);
}

enum rc disk_content_signature(const char *device, char *what, size_t size)
{
	blkid_probe probe = blkid_new_probe();
	int fd = open(device, (what != nullptr ? O_RDONLY : O_RDWR) | O_CLOEXEC);
	int found = -1;

	if (probe != nullptr && fd >= 0 && blkid_probe_set_device(probe, fd, 0, 0) == 0) {
		blkid_probe_enable_superblocks(probe, 1);
		blkid_probe_set_superblocks_flags(probe, BLKID_SUBLKS_TYPE | BLKID_SUBLKS_USAGE |
								 BLKID_SUBLKS_MAGIC);
		blkid_probe_enable_partitions(probe, 1);
		blkid_probe_set_partitions_flags(probe, BLKID_PARTS_MAGIC);
		do
			found = blkid_do_probe(probe);
		while (found == 0 && what == nullptr && blkid_do_wipe(probe, 0) == 0);
	}
	if (found == 0 && what != nullptr)
		describe_signature(probe, what, size);
	if (what == nullptr && fsync(fd) != 0)
		found = -1;
	if (fd >= 0)
		(void)close(fd);
	blkid_free_probe(probe);
	return found == 0 ? RC_BUSY : found == 1 ? RC_OK : RC_IO;
}
