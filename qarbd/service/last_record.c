/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stores what lib/pair/last.c decides. What fails is tried again at the next call. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <string.h>

#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

#define LAST_RECORD_TEXT "may start alone"

static enum rc last_record_store(const char *dir, enum last_record order)
{
	if (order == RECORD_WRITE)
		return statefile_write(dir, LAST_NODE_FILE, LAST_RECORD_TEXT);
	return statefile_remove(dir, LAST_NODE_FILE);
}

void last_record_follow(struct shm *m, const char *dir)
{
	static enum last_record stored, failed;
	enum last_record order = atomic_load(&m->last_record);
	char line[sizeof(LAST_RECORD_TEXT) + 2];
	bool recorded;

	if (order == RECORD_AS_IT_IS) {
		recorded = statefile_read(dir, LAST_NODE_FILE, line, sizeof(line)) == RC_OK;
	} else if (order == stored || last_record_store(dir, order) == RC_OK) {
		stored = order;
		failed = RECORD_AS_IT_IS;
		recorded = order == RECORD_WRITE;
	} else {
		if (order != failed)
			log_warning("%s/" LAST_NODE_FILE " cannot be %s: %s", dir,
				    order == RECORD_WRITE ? "written" : "removed", strerror(errno));
		stored = RECORD_AS_IT_IS;
		failed = order;
		/* Even a write that fails may leave the file. */
		recorded = order == RECORD_WRITE || atomic_load(&m->recorded_last);
	}
	if (atomic_exchange(&m->recorded_last, recorded) != recorded)
		shm_wake(m, PROC_DECIDER);
}
