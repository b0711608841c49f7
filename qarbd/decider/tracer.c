/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/decider/decider.h"

#include <inttypes.h>
#include <stdio.h>

#include "base/crc32c.h"

size_t tracer_snapshot(const struct protocol *p, char *line, size_t size)
{
	size_t at = (size_t)snprintf(
		line, size,
		"snapshot version=%s size=%zu crc=%08" PRIx32 " node=%u data=", QARB_VERSION,
		sizeof(*p), crc32c_sum(p, sizeof(*p)), p->node_id);
	size_t data = at < size ? tracesnapshot_write(p, sizeof(*p), line + at, size - at) : 0;

	return data != 0 ? at + data : 0;
}

static void tracer_put(struct tracer *t, size_t length)
{
	struct queue *r = &t->m->trace.queue;

	if (length == 0 || length == sizeof(t->line) || t->broken) {
		t->broken = true;
		return;
	}
	t->line[length] = '\n';
	if (!queue_put(r, t->line, (uint32_t)length + 1))
		t->broken = true;
	/* Wake the service only when the queue is half full. */
	if (queue_waiting(r) > SHM_TRACE_SIZE / 2)
		shm_wake(t->m, PROC_SERVICE);
}

/* Without slots this state is never touched, and so takes no locked memory. */
static void tracer_forget_slots(struct tracer *t, enum protocol_kind protocol)
{
	if (protocol == PROTOCOL_SLOTS)
		traceline_init(&t->state);
}

void tracer_start(struct tracer *t, struct shm *m, const struct identity *me)
{
	t->m = m;
	t->broken = false;
	t->snapshot_done = atomic_load(&m->snapshot_wanted);
	tracer_forget_slots(t, me->protocol);
	tracer_put(t, traceline_write_begin(me, t->line, sizeof(t->line)));
}

/* Write a snapshot if the recorder begins a new file, or if lines were lost and there is room
 * again. */
static void tracer_renew(struct tracer *t, const struct protocol *p)
{
	uint64_t wanted = atomic_load(&t->m->snapshot_wanted);
	bool asked = wanted != t->snapshot_done;

	if (!asked && !(t->broken && queue_waiting(&t->m->trace.queue) < SHM_TRACE_SIZE / 4))
		return;
	t->snapshot_done = wanted;
	t->broken = false;
	tracer_put(t, tracer_snapshot(p, t->line, sizeof(t->line)));
	tracer_forget_slots(t, p->kind);
	if (asked)
		shm_wake(t->m, PROC_SERVICE);
}

/* Is this step worth saving? The lines that a lasting failure repeats are not, because they would
 * push the beginning of that failure out of the saved files. */
static bool tracer_is_event(const struct event *e, const struct actions *actions)
{
	for (const struct action *a = actions->action; a < actions->action + actions->count; a++)
		if (a->type == ACTION_LOG &&
		    (a->u.log.id == LOG_DISK_LOST || a->u.log.id == LOG_DISK_BACK ||
		     (log_event_types[a->u.log.id].flags & THROTTLED) == 0))
			return true;
	return e->type == EVENT_VIEW || e->type == EVENT_QUORATE || e->type == EVENT_FENCED;
}

void tracer_step(struct tracer *t, const struct protocol *p, const struct event *e,
		 const struct actions *actions)
{
	if (!t->broken)
		tracer_put(t, traceline_write_event(&t->state, e, t->line, sizeof(t->line)));
	for (uint32_t i = 0; i < actions->count && !t->broken; i++) {
		const struct action *action = &actions->action[i];

		tracer_put(t, traceline_write_action(&t->state, action,
						     &actions->block[action->arbiter_index],
						     t->line, sizeof(t->line)));
	}
	tracer_renew(t, p);
	if (tracer_is_event(e, actions)) {
		atomic_store(&t->m->trace_event, true);
		shm_wake(t->m, PROC_SERVICE);
	}
}
