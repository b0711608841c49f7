/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/machine.h"

#include <strings.h>

#include "qarbd/service/log_sink.h"
#include "sys/smallfile.h"

#define MACHINE_FILE "machine"

enum { MACHINE_UUID_SIZE = 64 };

/* Each is empty if it cannot be read. */
struct machines {
	char present[MACHINE_UUID_SIZE], recorded[MACHINE_UUID_SIZE];
};

static bool record_is_outdated(struct machines *m)
{
	if (statefile_read("/sys/class/dmi/id", "product_uuid", m->present, sizeof(m->present)) !=
	    RC_OK)
		return false;
	if (statefile_read(STATE_DIR, MACHINE_FILE, m->recorded, sizeof(m->recorded)) != RC_OK)
		return true;
	return strcasecmp(m->present, m->recorded) != 0;
}

bool machine_has_changed(void)
{
	struct machines m;

	return record_is_outdated(&m) && m.recorded[0] != 0;
}

void machine_remember(void)
{
	struct machines m;

	if (record_is_outdated(&m) && statefile_write(STATE_DIR, MACHINE_FILE, m.present) != RC_OK)
		log_sink_write(LEVEL_WARNING, STATE_DIR
			       "/" MACHINE_FILE
			       " cannot be written: a clone of this node may go unnoticed");
}
