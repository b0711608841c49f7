/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/decider/decider.h"

#include <string.h>

#include "base/check.h"
#include "base/util.h"
#include "qarbd/shared/log.h"
#include "wire/headwire.h"

static void diskio_wake(const struct diskio *p)
{
	shm_wake(p->m, PROC_DISK0 + p->arbiter_index);
}

void diskio_configure(struct diskio *p, const struct policy *policy)
{
	p->policy = *policy;
}

void diskio_init(struct diskio *p, struct shm *m, uint32_t arbiter_index,
		 const struct policy *policy)
{
	memset(p, 0, sizeof(*p));
	p->m = m;
	p->shared = &m->diskio[arbiter_index];
	p->buffer = m->buffer[arbiter_index];
	p->arbiter_index = arbiter_index;
	diskio_configure(p, policy);
	p->poll_ms = policy->poll_ms;
	p->several = policy->arbiter_count > 1;
	/* The previous decider may have been killed after a request and before the wake-up. */
	diskio_wake(p);
}

/* The caller must wake the worker afterwards. */
static void diskio_submit(struct shm_io *io, uint64_t offset, uint32_t size)
{
	CHECK(!shm_io_pending(io));
	io->offset = offset;
	io->size = size;
	atomic_fetch_add(&io->submitted, 1);
}

/* Submit a single read that covers the lowest to the highest of these slots. */
static void diskio_submit_slots(struct diskio *p, uint64_t mask)
{
	uint32_t low = (uint32_t)__builtin_ctzll(mask);
	uint32_t high = 63U - (uint32_t)__builtin_clzll(mask);

	diskio_submit(&p->shared->read, p->disk.slots_offset + (uint64_t)low * SHM_PAIR_SIZE,
		      (high - low + 1) * SHM_PAIR_SIZE);
}

bool diskio_poll_hangs(const struct diskio *p, uint64_t now_ms)
{
	uint64_t since = atomic_load(&p->m->poll_started_ms);

	return since != 0 && now_ms > since + p->poll_ms;
}

/* After its write, a round usually reads the same slots as the previous round. So submit the read
 * together with the write, which saves two wake-ups and, on a witness, a round trip. The arbiter
 * is read only when the write has ended. */
static void diskio_read_ahead(struct diskio *p)
{
	p->ahead_mask = 0;
	if (p->read_mask == 0 || p->read.active || p->write_repeated ||
	    shm_io_pending(&p->shared->read))
		return;
	p->ahead_mask = p->read_mask;
	diskio_submit_slots(p, p->ahead_mask);
}

/* While a poll is outstanding for longer than poll_ms, no block may be written. The other
 * nodes rely on that: the last poll comes at most hold_ms + poll_ms after the last block
 * that they saw. */
static void diskio_try_write(struct diskio *p, uint64_t now_ms)
{
	p->write_held = diskio_poll_hangs(p, now_ms);
	if (p->write_held)
		return;
	slotwire_encode(&p->block, p->disk.facts.uuid, p->write_slot, p->write_copy, p->buffer);
	diskio_submit(&p->shared->write,
		      p->disk.slots_offset + (uint64_t)p->write_slot * SHM_PAIR_SIZE +
			      (uint64_t)p->write_copy * SLOTWIRE_SIZE,
		      SHM_WRITE_SIZE);
	diskio_read_ahead(p);
	diskio_wake(p);
}

void diskio_write(struct diskio *p, uint64_t token, uint8_t slot_index, uint8_t copy,
		  const struct slot *s, uint64_t now_ms)
{
	CHECK(!p->write.active && p->disk.open && copy < SLOTWIRE_COPIES);
	p->write = (struct diskio_request){ .active = true, .token = token, .since_ms = now_ms };
	p->write_repeated = false;
	p->write_slot = slot_index;
	p->write_copy = copy;
	p->block = *s;
	diskio_try_write(p, now_ms);
}

/* Read the remaining slots. If none remain, read the header (see diskio_blank_slots()). */
static void diskio_submit_read(struct diskio *p)
{
	if (p->progress.left != 0)
		diskio_submit_slots(p, p->progress.left);
	else
		diskio_submit(&p->shared->read, 0, HEADWIRE_COPIES * HEADWIRE_SIZE);
	diskio_wake(p);
}

/* Can the read that was submitted with the write serve this request? It is too old if this
 * process was paused after it had ended. */
static bool diskio_was_read_ahead(const struct diskio *p, uint64_t mask, uint64_t now_ms)
{
	const struct shm_io *io = &p->shared->read;

	return p->ahead_mask == mask && (shm_io_pending(io) || now_ms <= io->end_ms + p->poll_ms);
}

void diskio_read(struct diskio *p, uint64_t token, uint64_t mask, uint64_t now_ms)
{
	CHECK(!p->read.active && p->disk.open && mask != 0);
	p->read = (struct diskio_request){ .active = true, .token = token, .since_ms = now_ms };
	p->progress = (struct slotread){ .left = mask };
	p->read_mask = mask;
	p->first_pass = true;
	p->read_stray = false;
	if (!diskio_was_read_ahead(p, mask, now_ms)) {
		p->read_stray = shm_io_pending(&p->shared->read);
		if (!p->read_stray)
			diskio_submit_read(p);
	}
	p->ahead_mask = 0;
}

static void diskio_event(const struct diskio *p, struct event *e, enum event_type type)
{
	memset(e, 0, sizeof(*e));
	e->type = type;
	e->arbiter_index = p->arbiter_index;
}

static void diskio_io_event(const struct diskio *p, struct event *e, enum event_type type,
			    uint64_t token, const struct shm_io *io)
{
	diskio_event(p, e, type);
	e->u.io.token = token;
	e->u.io.outcome = io->rc == RC_OK ? IO_DONE : IO_FAILED;
	e->u.io.start_ms = io->start_ms;
	e->u.io.end_ms = io->end_ms;
	e->u.io.reconnect_ms = io->reconnect_ms;
}

/* The buffer begins with the lowest of the slots that still had to be read. */
static void diskio_decode(struct diskio *p)
{
	const uint8_t *blocks = p->buffer + SHM_WRITE_SIZE;
	uint64_t mask = p->progress.left;
	uint8_t low = slot_first(mask);

	for (uint8_t i = low; i < NODES_MAX; i = slot_next(mask, i))
		slotread_decode(&p->progress, blocks + (size_t)(i - low) * SHM_PAIR_SIZE,
				&p->disk.facts, i, &p->slots[i]);
}

/* On an arbiter that was overwritten with zeros, the slot of a node that was added after disk init
 * reads as valid and never written. With several arbiters, a majority could then miss that node's
 * block. So a blank slot counts only if the header is still intact afterwards.
 * returns: the slots that need this check. */
static uint64_t diskio_blank_slots(const struct diskio *p)
{
	uint64_t mask = p->several ? p->read_mask : 0, blank = 0;

	for (uint8_t i = slot_first(mask); i < NODES_MAX; i = slot_next(mask, i)) {
		if (p->slots[i].rc == RC_OK && p->slots[i].slot.node_id == 0)
			blank |= slot_bit(i);
	}
	return blank;
}

static void diskio_check_header(struct diskio *p)
{
	struct disk_header h;
	enum rc rc = headwire_choose(p->buffer + SHM_WRITE_SIZE, &h);
	uint64_t blank = diskio_blank_slots(p);

	if ((rc == RC_OK || rc == RC_PARTIAL) &&
	    memcmp(h.facts.uuid, p->disk.facts.uuid, UUID_SIZE) == 0)
		return;
	for (uint8_t i = slot_first(blank); i < NODES_MAX; i = slot_next(blank, i))
		p->slots[i].rc = RC_BADMAGIC;
}

/* returns: whether the whole read has ended. If so, e contains its result. */
static bool diskio_end_read(struct diskio *p, struct event *e)
{
	struct shm_io *io = &p->shared->read;

	if (io->rc == RC_GONE || p->read_stray) {
		p->read_stray = false;
		diskio_submit_read(p);
		return false;
	}
	if (p->first_pass)
		p->read_start_ms = io->start_ms;
	p->first_pass = false;
	if (io->rc == RC_OK && p->progress.left == 0) {
		diskio_check_header(p);
	} else if (io->rc == RC_OK) {
		diskio_decode(p);
		if (p->progress.left != 0 || diskio_blank_slots(p) != 0) {
			diskio_submit_read(p);
			return false;
		}
	}
	diskio_io_event(p, e, EVENT_READ_DONE, p->read.token, io);
	e->u.io.start_ms = p->read_start_ms;
	e->u.io.mask = p->read_mask;
	e->u.io.slots = io->rc == RC_OK ? p->slots : nullptr;
	p->read.active = false;
	return true;
}

/* returns: whether the write has ended. If so, e contains its result. */
static bool diskio_end_write(struct diskio *p, uint64_t now_ms, struct event *e)
{
	const struct shm_io *io = &p->shared->write;

	if (io->rc != RC_OK)
		p->ahead_mask = 0;
	if (io->rc == RC_GONE) {
		/* The worker died and was reaped, so the kernel has finished its I/O. The block may
		 * have been written, but it cannot land later. Writing it again does no harm.
		 * The lease counts from the first attempt, which other nodes may have seen. */
		p->write_repeated = true;
		diskio_try_write(p, now_ms);
		return false;
	}
	p->write.active = false;
	diskio_io_event(p, e, EVENT_WRITE_DONE, p->write.token, io);
	if (p->write_repeated)
		e->u.io.start_ms = p->write.since_ms;
	return true;
}

/* Report that the worker has moved to a renewed disk. Until this process ends, it stays with the
 * old UUID. So the witness refuses its blocks, and no slot that it reads verifies. */
static bool diskio_disk_replaced(struct diskio *p, struct event *e)
{
	struct shm_disk disk;

	if (p->is_replaced || !LATEST_TAKE(&p->shared->disk, p->disk_count, &disk) ||
	    memcmp(disk.facts.uuid, p->disk.facts.uuid, UUID_SIZE) == 0)
		return false;
	p->is_replaced = true;
	diskio_event(p, e, EVENT_DISK_OPENED);
	e->u.facts = disk.facts;
	return true;
}

/* Report that the worker has opened the arbiter, or has failed to. A new decider uses an arbiter
 * only when no write of the previous decider can still reach it. */
static bool diskio_open_changed(struct diskio *p, uint64_t now_ms, struct event *e)
{
	struct shm_disk disk;
	uint64_t failed_ms;

	p->late_until_ms = 0;
	if (p->disk.open || LATEST_GET(&p->shared->disk, &disk) == 0)
		return false;
	if (!disk.open) {
		if (p->reported_closed && p->disk.rc == disk.rc)
			return false;
		p->reported_closed = true;
		p->disk.rc = disk.rc;
		diskio_event(p, e, EVENT_DISK_CLOSED);
		e->u.rc = disk.rc;
		return true;
	}
	if (shm_io_pending(&p->shared->write) || shm_io_pending(&p->shared->read))
		return false;
	failed_ms = atomic_load(&p->shared->write_failed_ms); /* set before the disk is open */
	if (failed_ms != 0 && now_ms < failed_ms + p->policy.late_ms) {
		if (!p->logged_late)
			log_notice("device=%s: a write failed before this start and may still "
				   "reach the disk; waiting %llu ms (late_ms) before writing",
				   disk.path,
				   (unsigned long long)(failed_ms + p->policy.late_ms - now_ms));
		p->logged_late = true;
		p->late_until_ms = failed_ms + p->policy.late_ms;
		return false;
	}
	p->disk = disk;
	diskio_event(p, e, EVENT_DISK_OPENED);
	e->u.facts = disk.facts;
	return true;
}

/* returns: when the request's outcome must be reported as unknown, or UINT64_MAX for never. */
static uint64_t diskio_overdue_ms(const struct diskio *p, const struct diskio_request *r)
{
	if (!r->active || r->unknown_reported)
		return UINT64_MAX;
	return r->since_ms + latency_hold_ms(&p->shared->write_latency, &p->policy) / 2;
}

/* returns: whether the request has just become overdue. If so, e reports an unknown outcome. */
static bool diskio_overdue(const struct diskio *p, struct diskio_request *r, enum event_type type,
			   uint64_t now_ms, struct event *e)
{
	if (now_ms < diskio_overdue_ms(p, r))
		return false;
	r->unknown_reported = true;
	diskio_event(p, e, type);
	e->u.io = (struct event_io){
		.token = r->token, .outcome = IO_UNKNOWN, .start_ms = r->since_ms, .end_ms = now_ms
	};
	return true;
}

bool diskio_next(struct diskio *p, uint64_t now_ms, struct event *e)
{
	if (p->disk.open && diskio_disk_replaced(p, e))
		return true;
	if (p->write_held)
		diskio_try_write(p, now_ms);
	if (p->write.active && !p->write_held && !shm_io_pending(&p->shared->write) &&
	    diskio_end_write(p, now_ms, e))
		return true;
	if (p->read.active && !shm_io_pending(&p->shared->read) && diskio_end_read(p, e))
		return true;
	if (diskio_overdue(p, &p->write, EVENT_WRITE_DONE, now_ms, e) ||
	    diskio_overdue(p, &p->read, EVENT_READ_DONE, now_ms, e))
		return true;
	return diskio_open_changed(p, now_ms, e);
}

uint64_t diskio_deadline_ms(const struct diskio *p)
{
	if (p->late_until_ms != 0)
		return p->late_until_ms;
	return min_u64(diskio_overdue_ms(p, &p->write), diskio_overdue_ms(p, &p->read));
}

void diskio_yes_came_late(struct diskio *p)
{
	if (p->write_held && !p->write_repeated && p->block.cast == CAST_NONE)
		p->block.cast = CAST_UNKNOWN;
}

bool diskio_poll_ended(const struct diskio *p)
{
	return p->write_held && atomic_load(&p->m->poll_started_ms) == 0;
}
