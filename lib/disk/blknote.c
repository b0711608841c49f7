/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Records which disk had a label when this node last used it; a part of blkdev.h. */
#include <stdio.h>
#include <string.h>

#include "disk/blkdev.h"
#include "sys/statefile.h"

enum { BLKNOTE_LINE_SIZE = BLKDEV_UUID_TEXT_SIZE + 1 + NAME_SIZE };

void blkdev_uuid_text(const uint8_t uuid[UUID_SIZE], char text[BLKDEV_UUID_TEXT_SIZE])
{
	size_t at = 0;

	for (uint32_t i = 0; i < UUID_SIZE; i++) {
		if (i == 4 || i == 6 || i == 8 || i == 10)
			text[at++] = '-';
		(void)snprintf(text + at, BLKDEV_UUID_TEXT_SIZE - at, "%02x", uuid[i]);
		at += 2;
	}
}

uint64_t blkdev_short_uuid(const uint8_t uuid[UUID_SIZE])
{
	uint64_t number;

	memcpy(&number, uuid, sizeof(number));
	return number | 1;
}

static int blknote_digit(char c)
{
	if (c >= '0' && c <= '9')
		return c - '0';
	return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/* returns: whether text begins with a UUID as blkdev_uuid_text() writes it. */
static bool blknote_uuid(const char *text, uint8_t uuid[UUID_SIZE])
{
	char again[BLKDEV_UUID_TEXT_SIZE];
	size_t at = 0;

	for (uint32_t i = 0; i < UUID_SIZE; i++) {
		int high;
		int low;

		at += text[at] == '-' ? 1 : 0;
		high = blknote_digit(text[at]);
		low = high < 0 ? -1 : blknote_digit(text[at + 1]);
		if (low < 0)
			return false;
		uuid[i] = (uint8_t)(high * 16 + low);
		at += 2;
	}
	blkdev_uuid_text(uuid, again);
	return strncmp(text, again, BLKDEV_UUID_TEXT_SIZE - 1) == 0;
}

/* A label has no character that a file's name must not have (headwire_label_allowed()). */
static void blknote_name(const char *label, char name[NAME_SIZE + 8])
{
	(void)snprintf(name, NAME_SIZE + 8, "disk-%s", label);
}

enum rc blkdev_recall(const char *folder, const char *label, const char *cluster_name,
		      uint8_t uuid[UUID_SIZE])
{
	const size_t length = BLKDEV_UUID_TEXT_SIZE - 1;
	char line[BLKNOTE_LINE_SIZE];
	char name[NAME_SIZE + 8];

	blknote_name(label, name);
	if (statefile_read(folder != NULL ? folder : STATE_DIR, name, line, sizeof(line)) !=
		    RC_OK ||
	    !blknote_uuid(line, uuid))
		return RC_NOTFOUND;
	/* A disk that this node used in another cluster says nothing about this one's. */
	return line[length] == ' ' && strcmp(line + length + 1, cluster_name) == 0 ? RC_OK
										   : RC_NOTFOUND;
}

enum rc blkdev_note(const char *folder, const char *label, const char *cluster_name,
		    const uint8_t uuid[UUID_SIZE])
{
	char text[BLKDEV_UUID_TEXT_SIZE];
	char line[BLKNOTE_LINE_SIZE];
	char name[NAME_SIZE + 8];

	blknote_name(label, name);
	blkdev_uuid_text(uuid, text);
	(void)snprintf(line, sizeof(line), "%s %s", text, cluster_name);
	return statefile_write(folder != NULL ? folder : STATE_DIR, name, line);
}
