/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Stores what the decider knows of who served last. What fails is tried again at the next call. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <string.h>

#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

struct record_file {
	const char *name, *text;
	enum record_order stored, failed;
};

static enum rc store(const char *dir, const struct record_file *f, enum record_order order)
{
	if (order == RECORD_WRITE)
		return statefile_write(dir, f->name, f->text);
	return statefile_remove(dir, f->name);
}

static void follow(struct shm *m, struct shm_record *r, const char *dir, struct record_file *f)
{
	enum record_order order = atomic_load(&r->order);
	char line[32];
	bool recorded;

	if (order == RECORD_AS_IT_IS) {
		recorded = statefile_read(dir, f->name, line, sizeof(line)) == RC_OK;
	} else if (order == f->stored || store(dir, f, order) == RC_OK) {
		f->stored = order;
		f->failed = RECORD_AS_IT_IS;
		recorded = order == RECORD_WRITE;
	} else {
		if (order != f->failed)
			log_warning("%s/%s cannot be %s: %s", dir, f->name,
				    order == RECORD_WRITE ? "written" : "removed", strerror(errno));
		f->stored = RECORD_AS_IT_IS;
		f->failed = order;
		/* Even a write that fails may leave the file. */
		recorded = order == RECORD_WRITE || atomic_load(&r->is_stored);
	}
	if (atomic_exchange(&r->is_stored, recorded) != recorded)
		shm_wake(m, PROC_DECIDER);
}

void last_record_follow(struct shm *m, const char *dir)
{
	static struct record_file last_node = { .name = LAST_NODE_FILE, .text = "may start alone" };
	static struct record_file outdated = { .name = OLD_DATA_FILE, .text = "may have old data" };
	static struct record_file primary = { .name = WAS_PRIMARY_FILE, .text = "was promoted" };

	follow(m, &m->last_node, dir, &last_node);
	follow(m, &m->outdated, dir, &outdated);
	follow(m, &m->was_primary, dir, &primary);
}
