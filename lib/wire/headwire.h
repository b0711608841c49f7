/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The header of a quorum disk, in two copies of 4096 bytes, and the layout of the disk
 * (disk-format.md). `qarbctl disk init` or a renewal writes the header, and it never changes
 * afterwards.
 */
#ifndef QARB_WIRE_HEADWIRE_H
#define QARB_WIRE_HEADWIRE_H

#include "model/slot.h"

enum {
	HEADWIRE_SIZE = 4096,
	HEADWIRE_COPIES = 2,
	HEADWIRE_VERSION = 1,
	HEADWIRE_VERSION_GENERATION = 2, /* only for a disk that has a generation */
	HEADWIRE_VERSION_NEWEST = HEADWIRE_VERSION_GENERATION,
	HEADWIRE_AT_UUID = 16,
	HEADWIRE_BLOCK_SIZE = 4096,
	HEADWIRE_SLOT_OFFSET = HEADWIRE_COPIES * HEADWIRE_SIZE,
	/* A disk of format 1: the header, and 64 slots of two copies. */
	HEADWIRE_DISK_SIZE = HEADWIRE_SLOT_OFFSET + NODES_MAX * 2 * HEADWIRE_BLOCK_SIZE,
};

struct disk_header {
	uint32_t version;
	uint32_t version_oldest;      /* programs of an older format must not use the disk */
	char label[NAME_SIZE];	      /* must pass headwire_label_allowed() */
	char cluster_name[NAME_SIZE]; /* no control characters; may be empty */
	uint32_t block_size;
	uint64_t slot_offset; /* of slot 0, copy 0 */
	uint64_t created_s;   /* time of disk init, only for display */
	bool lab;	      /* a regular file on a local filesystem, never a shared disk */
	struct disk_facts facts;
	uint64_t generation; /* orders the disks of a witness (rules/renewal.h) */
};

/* Set the generation, whether the disk is renewed, and the oldest format that can hold both.
 * Programs that do not know the rules of a renewed disk then refuse it.
 * in: generation, above 0 for a renewed disk. */
void headwire_set_generation(struct disk_header *h, uint64_t generation, bool renewed);

/* returns: whether label is 1 to NAME_SIZE - 1 characters of A-Z a-z 0-9 . _ - and begins with a
 * letter or digit. Labels must be easy to type into corosync.conf and to show in tables. */
bool headwire_label_allowed(const char *label);

/* A retired disk has this text before the name of its cluster. No cluster has blanks in its name,
 * so every release of qarbd refuses the disk. */
#define HEADWIRE_RETIRED "retired from "
bool headwire_is_retired(const struct disk_header *h, const char *cluster_name);

/* in: h, which must be a valid header of a known format (asserted); copy, 0 or 1.
 * out: block, HEADWIRE_SIZE bytes, all written. */
void headwire_encode(const struct disk_header *h, uint32_t copy, uint8_t *block);

/* in: block, HEADWIRE_SIZE bytes; copy, the expected copy number.
 * out: h, written only on RC_OK.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADSUM | RC_MISDIRECTED | RC_BADVALUE. */
enum rc headwire_decode(const uint8_t *block, uint32_t copy, struct disk_header *h);

/* in: copies, two consecutive blocks.
 * out: h, written on RC_OK and RC_PARTIAL.
 * returns: RC_OK if both copies are valid and equal; RC_PARTIAL if only one is valid; RC_BADVALUE
 * if both are valid but differ; otherwise the error of copy 0. */
enum rc headwire_choose(const uint8_t *copies, struct disk_header *h);

/* returns: the byte offset of one copy of a slot, which is the same for every valid header. Slots
 * are contiguous, so all slots in use can be read in one request. */
size_t headwire_slot_offset(uint32_t slot_index, uint32_t copy);

enum { HEADWIRE_UUID_TEXT_SIZE = 37 };
void headwire_uuid_text(const uint8_t uuid[UUID_SIZE], char text[HEADWIRE_UUID_TEXT_SIZE]);

#endif
