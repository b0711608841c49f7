/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A disk in memory. Arbiters with slots all decide the same while they have no faults. */
#include <string.h>

#include "qarbctl/predict/world.h"
#include "rules/timing.h"

static void disk_start(struct world *w, uint32_t i)
{
	struct disk_client *c = &w->disk[i];
	struct event opened = { .type = EVENT_DISK_OPENED,
				.u.facts = { .slot_count = NODES_MAX,
					     .timings = timing_of(&w->policy),
					     .map.count = w->nodes.count } };

	if (c->slot.node_id == 0)
		c->slot = (struct slot){ .node_id = w->nodes.node_id[i], .cast = CAST_UNKNOWN };
	c->io_due = false;
	memcpy(opened.u.facts.map.node_id, w->nodes.node_id, sizeof(w->nodes.node_id));
	node_emit(&w->node[i], &opened);
}

static void disk_take(struct world *w, uint32_t i, const struct actions *out)
{
	struct disk_client *c = &w->disk[i];

	for (const struct action *a = out->action; a < out->action + out->count; a++) {
		if (a->type == ACTION_WRITE_SLOT)
			c->block = out->block[0];
		if (a->type == ACTION_WRITE_SLOT || a->type == ACTION_READ) {
			c->io_due = true;
			c->io = *a;
			c->submit_ms = w->now_ms;
		}
	}
}

static void finish_io(struct world *w, uint32_t i)
{
	static struct slot_read slots[NODES_MAX];
	struct disk_client *c = &w->disk[i];
	struct event e = {
		.u.io = { .token = c->io.token, .start_ms = c->submit_ms, .end_ms = w->now_ms }
	};

	c->io_due = false;
	if (c->io.type == ACTION_WRITE_SLOT) {
		c->slot = c->block;
		c->newest = c->io.u.write.copy;
		e.type = EVENT_WRITE_DONE;
	} else {
		FOR_EACH_SLOT (k, c->io.u.mask) {
			slots[k].rc = RC_OK;
			slots[k].copy = w->disk[k].newest;
			slots[k].slot = w->disk[k].slot;
		}
		e.type = EVENT_READ_DONE;
		e.u.io.mask = c->io.u.mask;
		e.u.io.slots = slots;
	}
	node_emit(&w->node[i], &e);
}

/* Every write and every read takes a millisecond. */
static void disk_run(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes.count; i++)
		if (w->node[i].up && w->disk[i].io_due && w->disk[i].submit_ms != w->now_ms)
			finish_io(w, i);
}

/* The takeover time of dead nodes, plus the time for which a new ring may wait. */
static uint64_t disk_patience_ms(const struct policy *p)
{
	return 2 * timing_own_takeover_ms(p) + 2 * (uint64_t)p->sync_timeout_ms +
	       20 * (uint64_t)p->interval_ms;
}

const struct world_arbiter world_disk = {
	.nodes_max = NODES_MAX,
	.start = disk_start,
	.take = disk_take,
	.run = disk_run,
	.patience_ms = disk_patience_ms,
};
