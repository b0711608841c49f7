/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The journal keeps the newest record of each slot of each cluster. All records that wait at the
 * same time become durable with one write, so the number of flushes does not grow with the number
 * of clusters. witness/README.md has the format. All functions are thread-safe.
 */
#ifndef WITNESS_STORAGE_JOURNAL_H
#define WITNESS_STORAGE_JOURNAL_H

#include <stddef.h>
#include <stdint.h>

enum { JOURNAL_FILES = 2, JOURNAL_FILE_MAX = 512 * 1024 * 1024 };

struct journal_record;

/* A record on its way to the storage. Only the journal uses the members. */
struct journal_write {
	struct journal_write *next;
	struct journal_record *record;
	bool done;
	int error;
};

/* Read the journal of a state directory. This writes nothing. A program that only reads may
 * call it again to get newer records.
 * returns: 0 or an errno. EPROTONOSUPPORT: a later release has written the journal. */
int journal_open(int dir);

/* Go on without a journal that could not be read. Every flush fails with this errno from now on,
 * because it would replace the records. */
void journal_abandon(int error);
/* returns: that errno, or 0. No file of a disk may be used without its records. */
int journal_abandoned(void);

/* out: data, up to `most` bytes of the slot's newest record.
 * returns: the size of the record, or 0 if there is none or it is too long. */
uint32_t journal_get(const char *cluster, uint32_t slot_index, uint8_t *data, uint32_t most);

/* Queue a record. w must stay valid until journal_wait() has returned. */
void journal_submit(struct journal_write *w, const char *cluster, uint32_t slot_index,
		    const uint8_t *data, uint32_t size);
/* returns: 0 when the record is durable, or an errno. A record that has failed may be found after
 * a crash all the same. */
int journal_wait(struct journal_write *w);

/* Write a batch without records, if no flush has ended for idle_ms. That tests the very files that
 * the next record needs. journal_stats() has the result. */
void journal_flush_if_idle(uint32_t idle_ms);

/* Call this often. Once the writes pause, it lets the filesystem commit the journal's metadata. */
void journal_commit(void);

/* Drop the records of a cluster whose disk was replaced. */
void journal_forget(const char *cluster);

/* For moving the files as they are. */
extern const char *const journal_file_name[JOURNAL_FILES];
/* Read a file from the directory of journal_open().
 * out: file, to be freed, and its size. A missing file leaves both unchanged.
 * returns: 0 or an errno. */
int journal_read_file(const char *name, uint8_t **file, size_t *size);
/* Call this for a new file, before its first write. */
void journal_prepare_file(int fd);

/* Since the start of the service. */
struct journal_stats {
	uint64_t flushes;
	uint64_t bytes;
	uint64_t errors;
	int last_error; /* errno of the last flush; 0 if it succeeded */
	uint64_t flush_us_last;
	uint64_t flush_us_recent_max; /* in the last one or two minutes, even if it has not ended */
	uint64_t flush_us_sum;
	uint64_t flush_us_running; /* of the flush in progress; 0 if there is none */
};

void journal_stats(struct journal_stats *stats);

#endif
