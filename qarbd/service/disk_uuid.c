/* SPDX-License-Identifier: GPL-2.0-or-later */
/* After its first use, a disk with a label is found by its UUID. The disk's own
 * process does not record the UUID, because the state directory may be on storage that hangs. */
#include "qarbd/service/service.h"

#include <string.h>

#include "arbiter/disk/blkdev.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

enum { DISK_UUID_RETRY_MS = 60000 };

void disk_uuid_follow(struct disk_uuid *r, struct shm *m, const struct config *config)
{
	for (uint32_t i = 0; i < config->policy.arbiter_count; i++) {
		const char *label = config->arbiter[i].label;
		struct blkdev_known before;
		struct shm_disk disk;
		bool same;

		if (label[0] == 0 || clock_now_ms() < r->again_ms ||
		    !LATEST_TAKE(&m->diskio[i].disk, r->count[i], &disk) || !disk.open)
			continue;
		before = blkdev_recall(nullptr, label, config->cluster_name);
		same = before.used && memcmp(before.uuid, disk.facts.uuid, UUID_SIZE) == 0;
		if (same && strcmp(before.device, disk.path) == 0)
			continue;
		if (before.used && !same && r->again_ms == 0)
			log_notice("arbiter=%s label=%s: this node switches to the new disk with "
				   "this label, which another node already uses",
				   config->arbiter[i].name, label);
		if (blkdev_remember(nullptr, label, config->cluster_name, disk.facts.uuid,
				    disk.path) == RC_OK ||
		    same)
			continue;
		if (r->again_ms == 0)
			log_warning(STATE_DIR "/disk-%s cannot be written: at its next start, "
					      "qarbd will accept any disk with this label",
				    label);
		r->again_ms = clock_now_ms() + DISK_UUID_RETRY_MS;
		r->count[i] = 0;
	}
}
