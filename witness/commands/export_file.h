/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file in which a witness moves; witness/README.md has its format. It is a sequence of items,
 * and may only be imported while it is sealed. After an error these functions exit.
 */
#ifndef WITNESS_COMMANDS_EXPORT_FILE_H
#define WITNESS_COMMANDS_EXPORT_FILE_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum parcel_kind {
	PARCEL_END = 0, /* the time of the export, since 1970 (8) */
	PARCEL_DISK,	/* named by its cluster: the file, and the progress of each slot (8 each) */
	PARCEL_JOURNAL, /* named by its file */
	PARCEL_KEY,	/* any file of the directory of keys */
};

struct parcel_item {
	enum parcel_kind kind;
	char name[NAME_MAX + 1];
	uint32_t size;
	uint8_t *data;
};

struct parcel {
	const char *path;
	int fd;
	uint64_t offset; /* of the next item */
	uint32_t count;	 /* of the items before it */
	uint8_t *buffer;
};

/* Make a new file, without a seal. It is removed if the program exits before parcel_seal(). */
void parcel_create(struct parcel *p, const char *path);
void parcel_add(struct parcel *p, enum parcel_kind kind, const char *name, const uint8_t *data,
		size_t size);
/* Add PARCEL_END, and make the file durable. */
void parcel_finish(struct parcel *p);
void parcel_seal(struct parcel *p);

/* Open a sealed file, and lock it against a second import. */
void parcel_open(struct parcel *p, const char *path);
/* out: item, whose name and size suit its kind; valid until the next call.
 * returns: false for PARCEL_END. The next call then returns the first item again. */
bool parcel_next(struct parcel *p, struct parcel_item *item);
/* Remove the seal durably. */
void parcel_use_up(struct parcel *p);

#endif
