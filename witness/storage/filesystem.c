/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/filesystem.h"

#include <stdint.h>
#include <stdio.h>
#include <sys/vfs.h>

#include "base/util.h"

enum risk { RISK_SHARED, RISK_UNKNOWN, RISK_MEMORY, RISK_CONTAINER };

/* The lock of a directory may not reach the other machines, as with NFS. Two witnesses would then
 * serve the same disk from their own memory, and give the vote to both sides of a split. */
static const char *const risks[] = {
	[RISK_SHARED] = "which other machines can mount, so two witnesses could use it at once: "
			"it must be on a local filesystem",
	[RISK_UNKNOWN] = "which may lose flushed writes, or let a second witness use it: "
			 "use a local filesystem such as ext4",
	[RISK_MEMORY] = "which loses all disks at a reboot: use a local filesystem such as ext4",
	[RISK_CONTAINER] = "which may lose all disks with its container, or at a reboot: "
			   "use a volume, or a local filesystem such as ext4",
};

/* The numbers are those of statfs(2). The kernel's headers lack several of them. */
static const struct {
	const char *name;
	uint32_t type;
	enum risk risk;
} filesystems[] = {
	{ "NFS", 0x00006969, RISK_SHARED },	   { "SMB", 0x0000517b, RISK_SHARED },
	{ "SMB", 0xff534d42, RISK_SHARED },	   { "SMB", 0xfe534d42, RISK_SHARED },
	{ "CephFS", 0x00c36400, RISK_SHARED },	   { "9p", 0x01021997, RISK_SHARED },
	{ "AFS", 0x5346414f, RISK_SHARED },	   { "AFS", 0x6b414653, RISK_SHARED },
	{ "OCFS2", 0x7461636f, RISK_SHARED },	   { "GFS2", 0x01161970, RISK_SHARED },
	{ "Lustre", 0x0bd00bd0, RISK_SHARED },	   { "GPFS", 0x47504653, RISK_SHARED },
	{ "BeeGFS", 0x19830326, RISK_SHARED },	   { "FUSE", 0x65735546, RISK_UNKNOWN },
	{ "tmpfs", 0x01021994, RISK_MEMORY },	   { "ramfs", 0x858458f6, RISK_MEMORY },
	{ "overlay", 0x794c7630, RISK_CONTAINER },
};

bool filesystem_find_flaw(int dir, struct filesystem_flaw *flaw)
{
	struct statfs fs;

	if (fstatfs(dir, &fs) != 0)
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(filesystems); i++) {
		if ((uint32_t)fs.f_type != filesystems[i].type)
			continue;
		flaw->refused = filesystems[i].risk == RISK_SHARED;
		(void)snprintf(flaw->text, sizeof(flaw->text), "the state directory is on %s, %s",
			       filesystems[i].name, risks[filesystems[i].risk]);
		return true;
	}
	return false;
}
