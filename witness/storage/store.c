/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/store.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/check.h"
#include "base/util.h"
#include "sys/clock.h"
#include "wire/witness/delta.h"
#include "wire/slotwire.h"

enum {
	PAIR_SIZE = SLOTWIRE_COPIES * SLOTWIRE_SIZE,
	/* A record has its flags and the length of the first delta. Then come copy 0 as a delta
	 * from zeros, and copy 1 as a delta from copy 0. */
	RECORD_HEAD = 5,
	RECORD_MAX = RECORD_HEAD + SLOTWIRE_COPIES * DELTA_SIZE_MAX(SLOTWIRE_SIZE),
	RECORD_RESTING = 1,
};

static uint8_t *pair_of(const struct store *s, uint32_t slot_index)
{
	return s->disk.image + headwire_slot_offset(slot_index, 0);
}

uint64_t store_slots_of(uint32_t size, uint64_t offset)
{
	uint64_t slots = 0;

	for (uint32_t i = 0; i < NODES_MAX && headwire_slot_offset(i, 0) < offset + size; i++) {
		if (headwire_slot_offset(i, 0) + PAIR_SIZE > offset)
			slots |= slot_bit(i);
	}
	return slots;
}

void store_init(struct store *s, int dir, const char *cluster)
{
	pthread_condattr_t attributes;

	*s = (struct store){ .lock = PTHREAD_MUTEX_INITIALIZER, .dir = dir, .disk.fd = -1 };
	(void)pthread_condattr_init(&attributes);
	(void)pthread_condattr_setclock(&attributes, CLOCK_MONOTONIC);
	(void)pthread_cond_init(&s->changed, &attributes);
	(void)pthread_condattr_destroy(&attributes);
	(void)snprintf(s->name, sizeof(s->name), "%s", cluster);
}

void store_wait(struct store *s, uint32_t ms)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_MONOTONIC, &t);
	ms += (uint32_t)(t.tv_nsec / 1000000);
	t.tv_sec += (time_t)(ms / 1000);
	t.tv_nsec = (long)(ms % 1000) * 1000000;
	(void)pthread_cond_timedwait(&s->changed, &s->lock, &t);
}

/* ---- loading ---- */

/* returns: whether the newest block of the slot allows heartbeats to stay in memory. */
static bool take_times(struct store *s, uint32_t i, const uint8_t *pair)
{
	rest_times(pair, s->uuid, i, &s->slot[i].times);
	return s->slot[i].times.may_rest;
}

/* returns: the sequence of the newest valid copy plus 1, or 0 if there is none. */
static uint64_t rank_of(const struct store *s, uint32_t i, const uint8_t *pair)
{
	struct slot newest;

	return rest_newest(pair, s->uuid, i, &newest) < 0 ? 0 : newest.sequence + 1;
}

static bool unpack(const uint8_t *record, uint32_t size, uint8_t *pair)
{
	const uint8_t *delta = record + RECORD_HEAD;
	uint32_t first;

	if (size < RECORD_HEAD)
		return false;
	first = bytes_load_u32(record + 1);
	memset(pair, 0, SLOTWIRE_SIZE);
	if (first > size - RECORD_HEAD || !delta_apply(pair, SLOTWIRE_SIZE, delta, first))
		return false;
	memcpy(pair + SLOTWIRE_SIZE, pair, SLOTWIRE_SIZE);
	return delta_apply(pair + SLOTWIRE_SIZE, SLOTWIRE_SIZE, delta + first,
			   size - RECORD_HEAD - first);
}

/* Take a slot from the journal. The record may be that of an earlier disk, or the file may
 * have newer blocks.
 * in: seen, the slot's entry in the progress file.
 * returns: false if the journal lacks what was acknowledged. */
static bool replay(struct store *s, uint32_t i, uint64_t seen)
{
	uint8_t record[RECORD_MAX];
	uint8_t pair[PAIR_SIZE];

	if (!unpack(record, journal_get(s->name, i, record, sizeof(record)), pair) ||
	    rank_of(s, i, pair) < rank_of(s, i, pair_of(s, i)))
		return seen != PROGRESS_IN_JOURNAL;
	if (rank_of(s, i, pair) == 0)
		return true;
	if (seen == PROGRESS_IN_JOURNAL || memcmp(pair, pair_of(s, i), PAIR_SIZE) != 0)
		s->journaled |= slot_bit(i);
	memcpy(pair_of(s, i), pair, PAIR_SIZE);
	if ((record[0] & RECORD_RESTING) != 0 && take_times(s, i, pair)) {
		s->resting |= slot_bit(i);
		s->lost |= slot_bit(i);
	}
	return true;
}

/* Forget all that is known of the previous disk. */
static void begin_disk(struct store *s)
{
	struct disk_header h;

	s->journaled = s->marked = s->resting = s->unsaved = s->lost = s->uncertain = 0;
	memset(s->uuid, 0, UUID_SIZE);
	if ((s->disk.fd >= 0 || s->in_memory) && write_check_header(s->disk.image, &h))
		memcpy(s->uuid, h.facts.uuid, UUID_SIZE);
}

/* returns: why the disk must not be used, or nullptr. */
static const char *replay_all(struct store *s, uint64_t *seen)
{
	for (uint32_t i = 0; i < NODES_MAX && !bytes_all_zero(s->uuid, UUID_SIZE); i++) {
		if (!replay(s, i, seen[i]))
			return "its newest blocks were in the journal, which is missing, damaged "
			       "or from a backup; " STATEDIR_REMEDY;
		if (seen[i] == PROGRESS_IN_JOURNAL)
			seen[i] = 0;
	}
	if (write_check_rolled_back(s->disk.image, seen))
		return "it holds older blocks than this witness has acknowledged, for example from "
		       "a backup; " STATEDIR_REMEDY;
	return nullptr;
}

int store_load(struct store *s)
{
	uint64_t seen[NODES_MAX];
	int error;

	statedir_unload(&s->disk);
	s->in_memory = false;
	if (journal_abandoned() != 0)
		return journal_abandoned();
	statedir_read_progress(s->dir, s->name, seen);
	error = statedir_load(s->dir, s->name, &s->disk, &s->unused);
	begin_disk(s);
	if (s->disk.fd >= 0 && s->unused == nullptr)
		s->unused = replay_all(s, seen);
	if (s->unused != nullptr) {
		(void)close(s->disk.fd);
		s->disk.fd = -1;
		memset(s->disk.image, 0, HEADWIRE_DISK_SIZE);
		begin_disk(s);
	}
	return error;
}

/* in: fd, -1 for a disk in memory. */
static void take_disk(struct store *s, int fd, uint8_t *image)
{
	if (image != s->disk.image)
		statedir_unload(&s->disk);
	s->disk = (struct statedir_disk){ fd, image };
	s->in_memory = fd < 0;
	s->unused = nullptr;
	begin_disk(s);
}

int store_replace(struct store *s, uint8_t *image)
{
	int fd = statedir_create(s->dir, s->name, image);

	if (fd < 0)
		return errno;
	journal_forget(s->name);
	take_disk(s, fd, image);
	return 0;
}

/* The records of the old disk stay, so that its file is still right for nodes that have not given
 * it up. */
void store_keep_in_memory(struct store *s, uint8_t *image)
{
	take_disk(s, -1, image);
}

int store_leave_memory(struct store *s)
{
	int fd = statedir_prepare(s->dir, s->name, s->disk.image);
	int error;

	if (fd < 0)
		return errno;
	s->in_memory = false;
	error = statedir_install(s->dir, s->name, fd);
	if (error != 0)
		return error;
	journal_forget(s->name);
	take_disk(s, fd, s->disk.image);
	return 0;
}

/* ---- the cluster's files ---- */

static void save_progress(struct store *s)
{
	uint64_t seen[NODES_MAX];

	write_check_sequences(s->disk.image, seen);
	FOR_EACH_SLOT (i, s->journaled)
		seen[i] = PROGRESS_IN_JOURNAL;
	s->marked = statedir_save_progress(s->dir, s->name, seen) ? s->journaled : 0;
	s->dirty = true;
}

void store_write_back(struct store *s)
{
	uint64_t slots = s->journaled & ~(s->resting | s->unsaved | s->busy);

	if (slots == 0 || !statedir_is_linked(&s->disk))
		return;
	FOR_EACH_SLOT (i, slots) {
		if (statedir_write(s->disk.fd, pair_of(s, i), PAIR_SIZE,
				   headwire_slot_offset(i, 0)) == 0)
			s->journaled &= ~slot_bit(i);
	}
	save_progress(s);
}

/* ---- the journal ---- */

/* Until the outcome is known, the journal may or may not say that the slot rests. */
static void submit(struct store *s, uint32_t i, const uint8_t *pair, bool resting)
{
	static const uint8_t zeros[SLOTWIRE_SIZE];
	uint8_t record[RECORD_MAX];
	size_t size = delta_encode(zeros, pair, SLOTWIRE_SIZE, record + RECORD_HEAD);

	record[0] = resting ? RECORD_RESTING : 0;
	bytes_store_u32(record + 1, (uint32_t)size);
	size += RECORD_HEAD;
	size += delta_encode(pair, pair + SLOTWIRE_SIZE, SLOTWIRE_SIZE, record + size);
	s->busy |= slot_bit(i);
	s->resting &= ~slot_bit(i);
	journal_submit(&s->slot[i].write, s->name, i, record, (uint32_t)size);
}

/* Wait for the slot's record. Its other effects must be applied before the lock is released. */
static int complete(struct store *s, uint32_t i)
{
	int error;

	CHECK(pthread_mutex_unlock(&s->lock) == 0);
	error = journal_wait(&s->slot[i].write);
	CHECK(pthread_mutex_lock(&s->lock) == 0);
	s->busy &= ~slot_bit(i);
	s->slot[i].written_ms = clock_now_ms();
	CHECK(pthread_cond_broadcast(&s->changed) == 0);
	if (error != 0)
		return error;
	s->unsaved &= ~slot_bit(i);
	s->uncertain &= ~slot_bit(i);
	s->journaled |= slot_bit(i);
	if ((s->marked & slot_bit(i)) == 0)
		save_progress(s);
	return 0;
}

/* The image gets the blocks only when they are durable, because nodes may read it meanwhile. */
static int write_slot(struct store *s, uint32_t i, const uint8_t *data, uint32_t size,
		      uint64_t offset)
{
	uint64_t first = headwire_slot_offset(i, 0);
	uint8_t pair[PAIR_SIZE];
	bool lost;
	bool resting;
	int error;

	memcpy(pair, pair_of(s, i), PAIR_SIZE);
	for (uint64_t at = first; at < first + PAIR_SIZE; at += SLOTWIRE_SIZE) {
		if (at >= offset && at < offset + size)
			memcpy(pair + (at - first), data + (at - offset), SLOTWIRE_SIZE);
	}
	lost = (s->lost & slot_bit(i)) != 0 && memcmp(pair, pair_of(s, i), PAIR_SIZE) == 0;
	resting = take_times(s, i, pair);
	submit(s, i, pair, resting);
	error = complete(s, i);
	if (error != 0) {
		(void)take_times(s, i, pair_of(s, i));
		s->uncertain |= slot_bit(i);
		s->unsaved |= slot_bit(i) & ~s->lost;
		return error;
	}
	memcpy(pair_of(s, i), pair, PAIR_SIZE);
	if (resting)
		s->resting |= slot_bit(i);
	if (!lost)
		s->lost &= ~slot_bit(i);
	if (resting && !lost)
		s->unsaved |= slot_bit(i);
	return 0;
}

/* Only `qarbctl disk repair` writes the header. */
static int write_header(struct store *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	int error = statedir_write(s->disk.fd, data, size, offset);

	if (error == 0 && fdatasync(s->disk.fd) != 0)
		error = errno;
	if (error == 0)
		memcpy(s->disk.image + offset, data, size);
	return error;
}

int store_write(struct store *s, enum write_verdict verdict, bool flush, const uint8_t *data,
		uint32_t size, uint64_t offset)
{
	uint64_t slots = store_slots_of(size, offset);
	int error = 0;

	if (verdict == WRITE_REPEAT && (!flush || s->in_memory))
		return 0;
	if (s->in_memory) {
		memcpy(s->disk.image + offset, data, size);
		FOR_EACH_SLOT (i, slots)
			(void)take_times(s, i, pair_of(s, i));
		return 0;
	}
	if (verdict == WRITE_HEARTBEAT && !flush && (s->resting & slots) != 0) {
		memcpy(s->disk.image + offset, data, size);
		s->slot[slot_first(slots)].written_ms = clock_now_ms();
		s->unsaved |= slots;
		s->lost &= ~slots;
		return 0;
	}
	/* A heartbeat that a raised block has superseded must not replace that block. */
	if (verdict == WRITE_REPEAT)
		data = s->disk.image + offset;
	else if (offset < HEADWIRE_SLOT_OFFSET)
		error = write_header(
			s, data, min_u32(size, HEADWIRE_SLOT_OFFSET - (uint32_t)offset), offset);
	/* Keep other writers away from the later slots while the first ones are written. */
	s->busy |= slots;
	FOR_EACH_SLOT (i, slots) {
		if (error == 0)
			error = write_slot(s, i, data, size, offset);
		s->busy &= ~slot_bit(i);
	}
	return error;
}

/* A block that has failed must not appear after a crash if a node has read the slot without it. */
int store_recover(struct store *s, uint64_t slots, uint64_t running_ms)
{
	uint8_t pair[PAIR_SIZE];
	uint8_t i;

	while ((i = slot_first(slots & (s->lost | s->uncertain))) < NODES_MAX) {
		bool lost = (s->lost & slot_bit(i)) != 0;
		int error;

		if ((s->busy & slot_bit(i)) != 0 || (lost && running_ms < s->slot[i].times.wait_ms))
			return EAGAIN;
		memcpy(pair, pair_of(s, i), PAIR_SIZE);
		if (lost)
			rest_raise(pair, s->uuid, i);
		submit(s, i, pair, false);
		error = complete(s, i);
		if (error != 0)
			return error;
		memcpy(pair_of(s, i), pair, PAIR_SIZE);
		s->lost &= ~slot_bit(i);
	}
	return 0;
}

void store_save_begin(struct store *s, bool all)
{
	uint64_t slots = s->unsaved & ~s->busy;
	uint64_t now_ms = clock_now_ms();
	uint64_t newest_ms = 0;

	FOR_EACH_SLOT (i, s->unsaved)
		newest_ms = max_u64(newest_ms, s->slot[i].written_ms);
	FOR_EACH_SLOT (i, slots) {
		if (!all &&
		    now_ms < rest_due_ms(&s->slot[i].times, s->slot[i].written_ms, newest_ms))
			continue;
		s->saving |= slot_bit(i);
		submit(s, i, pair_of(s, i), false);
	}
}

int store_save_end(struct store *s)
{
	int error = 0;

	FOR_EACH_SLOT (i, s->saving) {
		int result = complete(s, i);

		error = result != 0 ? result : error;
	}
	s->saving = 0;
	return error;
}
