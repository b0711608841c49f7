/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * /run/qarb/alone has the membership in which `qarbctl alone` is in force, so that a restart keeps
 * the vote. The log shows alone-begins, and then alone-ends, alone-member-lost or alone-overruled.
 */
#include "qarbd/decider/decreeio.h"

#include "qarbd/decider/runfile.h"

/* Increase the first number if the meaning of struct decree_scope changes. */
#define DECREEIO_LAYOUT ((uint64_t)1 << 32 | sizeof(struct decree_scope))

struct decreeio_file {
	uint64_t layout;
	LATEST_OF(struct decree_scope, scope);
};

void decreeio_open(struct decreeio *io, struct shm *m, const char *path)
{
	io->m = m;
	io->file = runfile_map(path, sizeof(*io->file), DECREEIO_LAYOUT);
	io->heard_count = LATEST_COUNT(&m->decree_heard);
}

bool decreeio_past(const struct decreeio *io, struct event *e)
{
	*e = (struct event){ .type = EVENT_DECREE };
	return io->file != nullptr && LATEST_GET(&io->file->scope, &e->u.decree) != 0 &&
	       !ring_none(&e->u.decree.ring);
}

bool decreeio_next(struct decreeio *io, uint64_t host_life, struct event *e)
{
	struct ring_id ring;

	if (!LATEST_TAKE(&io->m->decree_heard, io->heard_count, &ring) || host_life == 0)
		return false;
	*e = (struct event){ .type = EVENT_DECREE, .u.decree = { host_life, ring } };
	return true;
}

void decreeio_put(struct decreeio *io, const struct decree *d)
{
	/* What the previous decider has left stays until this one knows its ring. */
	if (!decree_votes(d) && !ring_none(&d->reported.ring))
		return;
	if (io->has_put && ring_same(&io->put.ring, &d->scope.ring) &&
	    io->put.extra_votes == d->extra_votes)
		return;
	io->has_put = true;
	io->put = (struct shm_decree){ d->scope.ring, d->extra_votes };
	if (io->file != nullptr)
		LATEST_PUT(&io->file->scope, &d->scope);
	LATEST_PUT(&io->m->decree, &io->put);
	shm_wake(io->m, PROC_CLUSTER);
}
