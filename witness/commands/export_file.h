/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The file in which a witness moves; witness/README.md has its format. It is a sequence of items,
 * and may only be imported while it is sealed. After an error these functions exit.
 */
#ifndef WITNESS_COMMANDS_EXPORT_FILE_H
#define WITNESS_COMMANDS_EXPORT_FILE_H

#include <limits.h>
#include <stddef.h>
#include <stdint.h>

enum export_file_kind {
	PARCEL_END = 0, /* the time of the export, since 1970 (8) */
	PARCEL_DISK,	/* named by its cluster: the file, and the progress of each slot (8 each) */
	PARCEL_JOURNAL, /* named by its file */
	PARCEL_KEY,	/* any file of the directory of keys */
};

struct export_file_item {
	enum export_file_kind kind;
	char name[NAME_MAX + 1];
	uint32_t size;
	uint8_t *data;
};

struct export_file {
	const char *path;
	int fd;
	uint64_t offset; /* of the next item */
	uint32_t count;	 /* of the items before it */
	uint8_t *buffer;
};

/* Make a new file, without a seal. It is removed if the program exits before export_file_seal(). */
void export_file_create(struct export_file *p, const char *path);
void export_file_add(struct export_file *p, enum export_file_kind kind, const char *name,
		     const uint8_t *data, size_t size);
/* Add PARCEL_END, and make the file durable. */
void export_file_finish(struct export_file *p);
void export_file_seal(struct export_file *p);

/* Open a sealed file, and lock it against a second import. */
void export_file_open(struct export_file *p, const char *path);
/* out: item, whose name and size suit its kind; valid until the next call.
 * returns: false for PARCEL_END. The next call then returns the first item again. */
bool export_file_next(struct export_file *p, struct export_file_item *item);
/* Remove the seal durably. */
void export_file_use_up(struct export_file *p);

#endif
