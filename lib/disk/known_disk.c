/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records which disk had a label when this node last used it. See blkdev.h. */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "disk/blkdev.h"
#include "sys/smallfile.h"

enum { RECORD_SIZE = HEADWIRE_UUID_TEXT_SIZE + 1 + NAME_SIZE };

uint64_t blkdev_short_uuid(const uint8_t uuid[UUID_SIZE])
{
	uint64_t number;

	memcpy(&number, uuid, sizeof(number));
	return number | 1;
}

/* returns: whether text begins with a UUID as headwire_uuid_text() writes it. */
static bool parse_uuid(const char *text, uint8_t uuid[UUID_SIZE])
{
	char again[HEADWIRE_UUID_TEXT_SIZE];
	const char *at = text;

	if (strlen(text) < sizeof(again) - 1)
		return false;
	for (uint32_t i = 0; i < UUID_SIZE; i++, at += 2) {
		at += i == 4 || i == 6 || i == 8 || i == 10;
		uuid[i] = (uint8_t)strtoul((const char[]){ at[0], at[1], 0 }, NULL, 16);
	}
	headwire_uuid_text(uuid, again);
	return strncmp(text, again, sizeof(again) - 1) == 0;
}

/* Every valid label is safe in a file name (headwire_label_allowed()). */
static void record_name(const char *label, char name[NAME_SIZE + 8])
{
	(void)snprintf(name, NAME_SIZE + 8, "disk-%s", label);
}

enum rc blkdev_recall(const char *dir, const char *label, const char *cluster_name,
		      uint8_t uuid[UUID_SIZE])
{
	const size_t length = HEADWIRE_UUID_TEXT_SIZE - 1;
	char line[RECORD_SIZE];
	char name[NAME_SIZE + 8];

	record_name(label, name);
	if (statefile_read(dir != NULL ? dir : STATE_DIR, name, line, sizeof(line)) != RC_OK ||
	    !parse_uuid(line, uuid))
		return RC_NOTFOUND;
	/* Ignore a record from the time when this node belonged to another cluster. */
	return line[length] == ' ' && strcmp(line + length + 1, cluster_name) == 0 ? RC_OK
										   : RC_NOTFOUND;
}

enum rc blkdev_remember(const char *dir, const char *label, const char *cluster_name,
			const uint8_t uuid[UUID_SIZE])
{
	char text[HEADWIRE_UUID_TEXT_SIZE];
	char line[RECORD_SIZE];
	char name[NAME_SIZE + 8];

	record_name(label, name);
	headwire_uuid_text(uuid, text);
	(void)snprintf(line, sizeof(line), "%s %s", text, cluster_name);
	return statefile_write(dir != NULL ? dir : STATE_DIR, name, line);
}
