/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/decider/tenureio.h"

#include "qarbd/decider/runfile.h"

/* Increase the first number if the meaning of struct tenure_memory changes. */
#define TENUREIO_LAYOUT ((uint64_t)1 << 32 | sizeof(struct tenure_memory))

struct tenureio_file {
	uint64_t layout;
	LATEST_OF(struct tenure_memory, memory);
};

void tenureio_open(struct tenureio *io, struct shm *m, const char *path)
{
	io->m = m;
	io->file = runfile_map(path, sizeof(*io->file), TENUREIO_LAYOUT);
}

void tenureio_past(const struct tenureio *io, struct event *e)
{
	struct pledge pledge = { 0 };

	*e = (struct event){ .type = EVENT_TENURE_PAST, .u.past = { .heir_id = 0 } };
	if (io->file != NULL)
		(void)LATEST_GET(&io->file->memory, &e->u.past.memory);
	(void)LATEST_GET(&io->m->pledge_wanted, &pledge);
	e->u.past.heir_id = pledge.heir_id;
	e->u.past.pledge_seq = pledge.ring_seq;
}

void tenureio_remember(struct tenureio *io, const struct tenure_memory *memory)
{
	if (io->file != NULL)
		LATEST_PUT(&io->file->memory, memory);
}

/* If the queue is full, the note is dropped, and its question is repeated. */
void tenureio_apply(struct tenureio *io, const struct action *a)
{
	if (a->type == ACTION_PLEDGE)
		LATEST_PUT(&io->m->pledge_wanted, &a->u.pledge);
	else
		queue_put(&io->m->notes_out.queue, &a->u.note, sizeof(a->u.note));
	shm_wake(io->m, PROC_CLUSTER);
}

bool tenureio_next(struct tenureio *io, struct event *e)
{
	e->arbiter_index = 0;
	if (queue_take(&io->m->notes_in.queue, &e->u.note, sizeof(e->u.note)) == sizeof(e->u.note))
		e->type = EVENT_TENURE_NOTE;
	else if (LATEST_TAKE(&io->m->pledge_stored, io->stored_count, &e->u.pledge))
		e->type = EVENT_PLEDGE_STORED;
	else
		return false;
	return true;
}
