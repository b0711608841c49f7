/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/journal.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/crc32c.h"
#include "base/util.h"
#include "sys/clock.h"
#include "witness/storage/statedir.h"

#define BATCH_MAGIC "QARBJRNL"

enum {
	JOURNAL_VERSION = 1,
	JOURNAL_RESERVED = 256 * 1024, /* bytes of each file that are written in advance */
	JOURNAL_GROWTH = 4, /* a file may be this many times as long as its first batch */
	BUCKETS = 1024,
	/* Each batch begins in a new block, so a torn write cannot damage an earlier one. */
	BATCH_ALIGN = 4096,
	BATCH_HEAD = 32,
	BATCH_SUM = 4,
	RECORD_HEAD = 6,
	GATHER_MS = 5, /* the shortest pause between the flushes of a busy journal */
	COMMIT_MS = 1000,
	RECENT_MS = 60000,
};

struct journal_record {
	struct journal_record *next;
	char cluster[NAME_SIZE];
	uint8_t slot_index;
	uint32_t size;
	uint8_t data[];
};

/* The batches of one file. The random salt tells them from whatever the file held before. */
struct generation {
	uint64_t number;
	uint64_t salt;
};

const char *const journal_file_name[JOURNAL_FILES] = { "journal.0", "journal.1" };

static struct {
	pthread_mutex_t lock;
	pthread_cond_t flushed;
	struct journal_record *bucket[BUCKETS];
	struct journal_write *queue;
	int abandoned; /* an errno; set before there are threads */
	bool flushing;
	uint64_t writing_since_us; /* 0: no write is in progress */
	uint64_t idle_since_ms;	   /* the end of the last flush, or the start */
	struct journal_stats stats;
	uint64_t commit_ms; /* when journal_commit() is due; 0: it is not */
	uint64_t recent_minute;
	uint64_t recent_us[2]; /* the slowest flush of that minute, and of the one before */
	/* Only the thread that flushes uses the rest. */
	int dir;
	int fd[JOURNAL_FILES];
	uint32_t current; /* the file with the newest durable generation */
	struct generation generation;
	size_t end;   /* of the last batch */
	size_t limit; /* of the current file; 0 if the next batch must begin a generation */
	uint64_t gather_until_ms;
} journal = { .lock = PTHREAD_MUTEX_INITIALIZER,
	      .flushed = PTHREAD_COND_INITIALIZER,
	      .fd = { -1, -1 } };

/* ---- the records in memory ---- */

/* returns: the link that points to the slot's record, or to nullptr. */
static struct journal_record **find(const char *cluster, uint32_t slot_index)
{
	uint32_t hash = crc32c_sum(cluster, strlen(cluster)) + slot_index;
	struct journal_record **at = &journal.bucket[hash % BUCKETS];

	while (*at != nullptr &&
	       ((*at)->slot_index != slot_index || strcmp((*at)->cluster, cluster) != 0))
		at = &(*at)->next;
	return at;
}

static void drop(struct journal_record **at)
{
	struct journal_record *r = *at;

	if (r != nullptr)
		*at = r->next;
	free(r);
}

static void keep(struct journal_record *r)
{
	struct journal_record **at = find(r->cluster, r->slot_index);

	drop(at);
	r->next = *at;
	*at = r;
}

static struct journal_record *make_record(const char *cluster, uint32_t slot_index,
					  const uint8_t *data, uint32_t size)
{
	struct journal_record *r = malloc(sizeof(*r) + size);

	if (r == nullptr)
		return nullptr;
	(void)snprintf(r->cluster, sizeof(r->cluster), "%s", cluster);
	r->slot_index = (uint8_t)slot_index;
	r->size = size;
	memcpy(r->data, data, size);
	return r;
}

uint32_t journal_get(const char *cluster, uint32_t slot_index, uint8_t *data, uint32_t most)
{
	const struct journal_record *r;
	uint32_t size;

	(void)pthread_mutex_lock(&journal.lock);
	r = *find(cluster, slot_index);
	size = r != nullptr && r->size <= most ? r->size : 0;
	if (size != 0)
		memcpy(data, r->data, size);
	(void)pthread_mutex_unlock(&journal.lock);
	return size;
}

void journal_forget(const char *cluster)
{
	(void)pthread_mutex_lock(&journal.lock);
	for (uint32_t i = 0; i < NODES_MAX; i++)
		drop(find(cluster, i));
	(void)pthread_mutex_unlock(&journal.lock);
}

/* ---- reading the files ---- */

static size_t batch_size(size_t length)
{
	return (BATCH_HEAD + length + BATCH_SUM + BATCH_ALIGN - 1) / BATCH_ALIGN * BATCH_ALIGN;
}

/* out: g; length, of the records. returns: the batch's format, or 0 if it does not verify. */
static uint32_t check_batch(const uint8_t *batch, size_t room, struct generation *g, size_t *length)
{
	if (room < BATCH_HEAD + BATCH_SUM || memcmp(batch, BATCH_MAGIC, 8) != 0)
		return 0;
	*length = bytes_load_u32(batch + 12);
	g->number = bytes_load_u64(batch + 16);
	g->salt = bytes_load_u64(batch + 24);
	if (*length > room - BATCH_HEAD - BATCH_SUM ||
	    crc32c_sum(batch, BATCH_HEAD + *length) != bytes_load_u32(batch + BATCH_HEAD + *length))
		return 0;
	return bytes_load_u32(batch + 8);
}

static int take_records(const uint8_t *at, size_t length)
{
	while (length >= RECORD_HEAD) {
		char cluster[NAME_SIZE] = "";
		size_t head = RECORD_HEAD + (size_t)at[0];
		uint32_t size = bytes_load_u32(at + 2);
		struct journal_record *r;

		if (at[0] >= NAME_SIZE || head > length || size > length - head)
			break;
		memcpy(cluster, at + RECORD_HEAD, at[0]);
		r = make_record(cluster, at[1], at + head, size);
		if (r == nullptr)
			return ENOMEM;
		keep(r);
		at += head + size;
		length -= head + size;
	}
	return length == 0 ? 0 : EBADMSG;
}

/* in: all, or only the records of clusters that no longer have a disk. */
static void drop_records(bool all)
{
	for (uint32_t i = 0; i < BUCKETS; i++) {
		for (struct journal_record **at = &journal.bucket[i]; *at != nullptr;) {
			if (all || !statedir_has(journal.dir, (*at)->cluster))
				drop(at);
			else
				at = &(*at)->next;
		}
	}
}

/* Look at every batch, because the first one may be damaged. returns: 0 or an errno. */
static int find_generation(uint32_t index, const uint8_t *file, size_t size)
{
	for (size_t at = 0; at < size;) {
		struct generation g;
		size_t length;
		uint32_t format = check_batch(file + at, size - at, &g, &length);

		if (format > JOURNAL_VERSION)
			return EPROTONOSUPPORT;
		if (format != 0 && g.number > journal.generation.number) {
			journal.generation = g;
			journal.current = index;
		}
		at += batch_size(format != 0 ? length : 0);
	}
	return 0;
}

/* The records of a batch replace those of earlier batches. A damaged batch that is followed by
 * another one was acknowledged, so any earlier record may be out of date. */
static int take_batches(const uint8_t *file, size_t size)
{
	bool gap = false;
	int error = 0;

	for (size_t at = 0; at < size && error == 0;) {
		struct generation g;
		size_t length;
		bool valid = check_batch(file + at, size - at, &g, &length) != 0 &&
			     g.salt == journal.generation.salt;

		if (valid && gap)
			drop_records(true);
		if (valid)
			error = take_records(file + at + BATCH_HEAD, length);
		gap = !valid;
		at += batch_size(valid ? length : 0);
	}
	return error;
}

int journal_read_file(const char *name, uint8_t **file, size_t *size)
{
	int fd = openat(journal.dir, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
	struct stat st;
	int error;

	if (fd < 0)
		return errno == ENOENT ? 0 : errno;
	if (fstat(fd, &st) != 0 || st.st_size > JOURNAL_FILE_MAX) {
		error = EFBIG;
	} else {
		*size = (size_t)st.st_size;
		*file = malloc(*size + BATCH_HEAD);
		errno = EIO;
		error = *file != nullptr && read(fd, *file, *size) == (ssize_t)*size ? 0 : errno;
	}
	/* After a crash of the service, the last batch may be visible but not durable yet. */
	if (error == 0 && fdatasync(fd) != 0)
		error = errno;
	(void)close(fd);
	return error;
}

int journal_open(int dir)
{
	uint8_t *file[JOURNAL_FILES] = { nullptr };
	size_t size[JOURNAL_FILES] = {};
	int error = 0;

	journal.dir = dir;
	journal.idle_since_ms = clock_now_ms();
	for (uint32_t i = 0; i < JOURNAL_FILES && error == 0; i++) {
		error = journal_read_file(journal_file_name[i], &file[i], &size[i]);
		if (error == 0)
			error = find_generation(i, file[i], size[i]);
	}
	/* A missing file may have been the newer one. */
	if (error == 0 && file[0] != nullptr && file[1] != nullptr &&
	    journal.generation.number != 0)
		error = take_batches(file[journal.current], size[journal.current]);
	for (uint32_t i = 0; i < JOURNAL_FILES; i++)
		free(file[i]);
	drop_records(false);
	return error;
}

void journal_abandon(int error)
{
	journal.abandoned = error;
}

int journal_abandoned(void)
{
	return journal.abandoned;
}

/* ---- writing ---- */

/* in: out, nullptr to measure only. returns: the end of the record. */
static size_t put_record(uint8_t *out, size_t at, const struct journal_record *r)
{
	size_t length = strlen(r->cluster);

	if (out != nullptr) {
		out[at] = (uint8_t)length;
		out[at + 1] = r->slot_index;
		bytes_store_u32(out + at + 2, r->size);
		memcpy(out + at + RECORD_HEAD, r->cluster, length);
		memcpy(out + at + RECORD_HEAD + length, r->data, r->size);
	}
	return at + RECORD_HEAD + length + r->size;
}

/* in: all, whether the durable records come first. returns: the length of the records. */
static size_t put_records(uint8_t *out, const struct journal_write *writes, bool all)
{
	size_t at = 0;

	for (uint32_t i = 0; i < BUCKETS && all; i++) {
		for (const struct journal_record *r = journal.bucket[i]; r != nullptr; r = r->next)
			at = put_record(out, at, r);
	}
	for (; writes != nullptr; writes = writes->next)
		at = put_record(out, at, writes->record);
	return at;
}

/* Write a batch of the present generation. A batch at offset 0 has all records.
 * returns: 0 or an errno. On success journal.end is the end of the batch. */
static int write_batch(int fd, size_t offset, const struct journal_write *writes)
{
	uint8_t *batch;
	size_t length;
	int error;

	(void)pthread_mutex_lock(&journal.lock);
	length = put_records(nullptr, writes, offset == 0);
	batch = calloc(1, batch_size(length));
	if (batch != nullptr)
		(void)put_records(batch + BATCH_HEAD, writes, offset == 0);
	journal.stats.bytes += batch_size(length);
	(void)pthread_mutex_unlock(&journal.lock);
	if (batch == nullptr)
		return ENOMEM;
	memcpy(batch, BATCH_MAGIC, 8);
	bytes_store_u32(batch + 8, JOURNAL_VERSION);
	bytes_store_u32(batch + 12, (uint32_t)length);
	bytes_store_u64(batch + 16, journal.generation.number);
	bytes_store_u64(batch + 24, journal.generation.salt);
	bytes_store_u32(batch + BATCH_HEAD + length, crc32c_sum(batch, BATCH_HEAD + length));
	error = statedir_write(fd, batch, batch_size(length), offset);
	journal.end = offset + batch_size(length);
	free(batch);
	return error;
}

/* On btrfs, overwriting in place takes the attribute NOCOW, which other filesystems refuse. */
void journal_prepare_file(int fd)
{
	int flags = FS_NOCOW_FL;

	(void)ioctl(fd, FS_IOC_SETFLAGS, &flags);
}

/* A new file is filled with zeros. Overwriting them later changes no metadata, and needs no free
 * space. */
static int open_file(uint32_t i)
{
	static const uint8_t zeros[JOURNAL_RESERVED];
	struct stat st;
	int error;
	int fd;

	if (journal.fd[i] >= 0)
		return 0;
	fd = openat(journal.dir, journal_file_name[i],
		    O_WRONLY | O_CREAT | O_DSYNC | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return errno;
	error = fstat(fd, &st) == 0 ? 0 : errno;
	if (error == 0 && st.st_size < JOURNAL_RESERVED) {
		journal_prepare_file(fd);
		error = statedir_write(fd, zeros, JOURNAL_RESERVED - (size_t)st.st_size,
				       (uint64_t)st.st_size);
		if (error == 0 && fsync(journal.dir) != 0)
			error = errno;
	}
	if (error == 0)
		journal.fd[i] = fd;
	else
		(void)close(fd);
	return error;
}

/* Append to the current file. If that is full or has failed, write all records to the other file.
 * The current one stays untouched until that has succeeded. */
static int write_durably(const struct journal_write *writes)
{
	uint32_t other = 1 - journal.current;
	int error;

	if (journal.abandoned != 0)
		return journal.abandoned;
	if (journal.end < journal.limit &&
	    write_batch(journal.fd[journal.current], journal.end, writes) == 0)
		return 0;
	journal.limit = 0;
	journal.generation.number++;
	if (getrandom(&journal.generation.salt, sizeof(uint64_t), 0) != sizeof(uint64_t))
		return errno;
	/* Create both files at once, because the filesystem may be full when the second is due. */
	error = open_file(journal.current);
	if (error == 0)
		error = open_file(other);
	if (error == 0)
		error = write_batch(journal.fd[other], 0, writes);
	if (error == 0) {
		journal.current = other;
		journal.limit = (size_t)max_u64(JOURNAL_RESERVED, JOURNAL_GROWTH * journal.end);
	}
	return error;
}

static void age_recent(uint64_t now_ms)
{
	uint64_t minute = now_ms / RECENT_MS;

	if (minute == journal.recent_minute)
		return;
	journal.recent_us[1] = minute == journal.recent_minute + 1 ? journal.recent_us[0] : 0;
	journal.recent_us[0] = 0;
	journal.recent_minute = minute;
}

static void count_flush(uint64_t took_us, int error)
{
	age_recent(clock_now_ms());
	journal.recent_us[0] = max_u64(journal.recent_us[0], took_us);
	journal.stats.flushes++;
	journal.stats.errors += error != 0;
	journal.stats.last_error = error;
	journal.stats.flush_us_last = took_us;
	journal.stats.flush_us_sum += took_us;
}

/* Write all records that wait. in: the lock is held; it is released meanwhile. */
static void flush(void)
{
	uint64_t now_ms = clock_now_ms();
	struct journal_write *writes;
	uint64_t took_us;
	int error;

	journal.flushing = true;
	if (now_ms < journal.gather_until_ms) {
		(void)pthread_mutex_unlock(&journal.lock);
		clock_sleep_ms(journal.gather_until_ms - now_ms);
		(void)pthread_mutex_lock(&journal.lock);
	}
	writes = journal.queue;
	journal.queue = nullptr;
	journal.writing_since_us = clock_now_us();
	(void)pthread_mutex_unlock(&journal.lock);
	error = write_durably(writes);
	(void)pthread_mutex_lock(&journal.lock);
	took_us = clock_now_us() - journal.writing_since_us;
	journal.writing_since_us = 0;
	count_flush(took_us, error);
	journal.idle_since_ms = clock_now_ms();
	journal.commit_ms = clock_now_ms() + COMMIT_MS;
	/* On slow storage a node sends its next block as soon as it has the reply. Without a pause
	 * it would just miss the next flush each time, and always wait for two. */
	if (journal.queue != nullptr || (writes != nullptr && writes->next != nullptr))
		journal.gather_until_ms = clock_now_ms() + max_u64(GATHER_MS, took_us / 8000);
	for (; writes != nullptr; writes = writes->next) {
		if (error == 0)
			keep(writes->record);
		else
			free(writes->record);
		writes->error = error;
		writes->done = true;
	}
	journal.flushing = false;
	(void)pthread_cond_broadcast(&journal.flushed);
}

void journal_submit(struct journal_write *w, const char *cluster, uint32_t slot_index,
		    const uint8_t *data, uint32_t size)
{
	w->record = make_record(cluster, slot_index, data, size);
	w->done = w->record == nullptr;
	w->error = ENOMEM;
	if (w->done)
		return;
	(void)pthread_mutex_lock(&journal.lock);
	w->next = journal.queue;
	journal.queue = w;
	(void)pthread_mutex_unlock(&journal.lock);
}

int journal_wait(struct journal_write *w)
{
	(void)pthread_mutex_lock(&journal.lock);
	while (!w->done) {
		if (journal.flushing)
			(void)pthread_cond_wait(&journal.flushed, &journal.lock);
		else
			flush();
	}
	(void)pthread_mutex_unlock(&journal.lock);
	return w->error;
}

void journal_flush_if_idle(uint32_t idle_ms)
{
	(void)pthread_mutex_lock(&journal.lock);
	if (!journal.flushing && clock_now_ms() >= journal.idle_since_ms + idle_ms)
		flush();
	(void)pthread_mutex_unlock(&journal.lock);
}

/* A write changes the file's time. ext4 would commit that 5 s later, and hold up any write during
 * the commit. In a failover, that is just when the survivors need the journal again. */
void journal_commit(void)
{
	int fd = -1;

	(void)pthread_mutex_lock(&journal.lock);
	if (!journal.flushing && journal.commit_ms != 0 && clock_now_ms() >= journal.commit_ms) {
		fd = journal.fd[journal.current];
		journal.commit_ms = 0;
	}
	(void)pthread_mutex_unlock(&journal.lock);
	if (fd >= 0)
		(void)fsync(fd);
}

void journal_stats(struct journal_stats *stats)
{
	(void)pthread_mutex_lock(&journal.lock);
	age_recent(clock_now_ms());
	*stats = journal.stats;
	if (journal.writing_since_us != 0)
		stats->flush_us_running = clock_now_us() - journal.writing_since_us;
	journal.recent_us[0] = max_u64(journal.recent_us[0], stats->flush_us_running);
	stats->flush_us_recent_max = max_u64(journal.recent_us[0], journal.recent_us[1]);
	(void)pthread_mutex_unlock(&journal.lock);
}
