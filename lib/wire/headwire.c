/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/headwire.h"

#include "base/check.h"
#include "base/crc32c.h"
#include "wire/slotwire.h"

/* The magic, both versions and the checksum keep their offsets in all later formats. */
enum { AT_VERSION = 8, AT_SUM = 4092 };
enum { FLAG_LAB = 1, FLAG_RENEWED = 2 };

static const uint8_t magic[8] = { 'Q', 'A', 'R', 'B', 'H', 'E', 'A', 'D' };

bool headwire_is_retired(const struct disk_header *h, const char *cluster_name)
{
	const size_t skip = sizeof(HEADWIRE_RETIRED) - 1;

	/* A long name is cut off. */
	return strncmp(h->cluster_name, HEADWIRE_RETIRED, skip) == 0 &&
	       strncmp(h->cluster_name + skip, cluster_name, NAME_SIZE - 1 - skip) == 0;
}

bool headwire_label_allowed(const char *label)
{
	size_t length = strnlen(label, NAME_SIZE);

	return length < NAME_SIZE && strspn(label, LETTERS_AND_DIGITS) != 0 &&
	       strspn(label, LETTERS_AND_DIGITS "._-") == length;
}

/* returns: whether name ends within NAME_SIZE bytes and has no control character. */
static bool name_allowed(const char *name)
{
	size_t length = strnlen(name, NAME_SIZE);

	for (size_t i = 0; i < length; i++) {
		unsigned char c = (unsigned char)name[i];

		if (c < 0x20 || c == 0x7f)
			return false;
	}
	return length < NAME_SIZE;
}

size_t headwire_slot_offset(uint32_t slot_index, uint32_t copy)
{
	CHECK(slot_index < NODES_MAX && copy < 2);
	return HEADWIRE_SLOT_OFFSET + (size_t)(slot_index * 2 + copy) * HEADWIRE_BLOCK_SIZE;
}

/* The limits of format 1. They also apply to later formats that a format 1 program may read. */
static bool header_allowed(const struct disk_header *h)
{
	return headwire_label_allowed(h->label) && name_allowed(h->cluster_name) &&
	       h->block_size == HEADWIRE_BLOCK_SIZE && h->slot_offset == HEADWIRE_SLOT_OFFSET &&
	       h->facts.slot_count == NODES_MAX && slot_map_valid(&h->facts.map);
}

static uint32_t version_of(const struct disk_header *h)
{
	return h->generation != 0 ? HEADWIRE_VERSION_GENERATION : HEADWIRE_VERSION;
}

static uint32_t oldest_version_of(const struct disk_header *h)
{
	return h->facts.renewed ? HEADWIRE_VERSION_GENERATION : HEADWIRE_VERSION;
}

static bool versions_fit(const struct disk_header *h)
{
	return h->version == version_of(h) && h->version_oldest == oldest_version_of(h) &&
	       h->version_oldest <= h->version;
}

void headwire_set_generation(struct disk_header *h, uint64_t generation, bool renewed)
{
	h->generation = generation;
	h->facts.renewed = renewed;
	h->version = version_of(h);
	h->version_oldest = oldest_version_of(h);
}

/* A name is padded with zeros. */
static void walk_name(struct codec *l, char *name)
{
	size_t length = strnlen(l->reading ? (const char *)l->data + l->at : name, NAME_SIZE);

	codec_raw(l, name, length);
	codec_zeros(l, NAME_SIZE - length);
}

/* All fields between the magic and the checksum. When reading, h must be zeroed.
 * returns: whether the unused bytes are zero where they must be. */
static bool walk_header(struct codec *l, struct disk_header *h, uint32_t *copy)
{
	uint32_t flags = (h->lab ? FLAG_LAB : 0U) | (h->facts.renewed ? FLAG_RENEWED : 0U);
	bool padded;

	codec_u32(l, &h->version);
	codec_u32(l, &h->version_oldest);
	codec_raw(l, h->facts.uuid, UUID_SIZE);
	codec_u32(l, copy);
	codec_u32(l, &flags);
	h->lab = (flags & FLAG_LAB) != 0;
	h->facts.renewed = (flags & FLAG_RENEWED) != 0;
	codec_u64(l, &h->created_s);
	codec_u64(l, &h->slot_offset);
	codec_u32(l, &h->block_size);
	codec_u32(l, &h->facts.slot_count);
	slotwire_walk_timings(l, &h->facts.timings);
	walk_name(l, h->label);
	walk_name(l, h->cluster_name);
	padded = !l->failed;
	slotwire_walk_map(l, &h->facts.map);
	if (h->version >= HEADWIRE_VERSION_GENERATION)
		codec_u64(l, &h->generation);
	codec_zeros(l, l->size - l->at);
	/* A later format may use what the known ones leave zero. */
	if (h->version > HEADWIRE_VERSION_NEWEST)
		return padded;
	return !l->failed && flags <= (FLAG_LAB | FLAG_RENEWED) && versions_fit(h);
}

void headwire_encode(const struct disk_header *h, uint32_t copy, uint8_t *block)
{
	struct codec l = { .data = block, .size = AT_SUM, .at = AT_VERSION };
	struct disk_header header = *h;

	CHECK(copy < HEADWIRE_COPIES && header_allowed(h) && versions_fit(h));

	memcpy(block, magic, sizeof(magic));
	(void)walk_header(&l, &header, &copy);
	bytes_store_u32(block + AT_SUM, crc32c_sum(block, AT_SUM));
}

enum rc headwire_decode(const uint8_t *block, uint32_t copy, struct disk_header *h)
{
	struct codec l = codec_reader(block + AT_VERSION, AT_SUM - AT_VERSION);
	struct disk_header found;
	uint32_t found_copy = 0;
	bool valid;

	if (memcmp(block, magic, sizeof(magic)) != 0)
		return RC_BADMAGIC;
	memset(&found, 0, sizeof(found));
	valid = walk_header(&l, &found, &found_copy) && header_allowed(&found);
	/* Format 1 is the first one, so the oldest version cannot be 0. */
	if (found.version_oldest == 0 ||
	    found.version_oldest > min_u32(found.version, HEADWIRE_VERSION_NEWEST))
		return RC_BADVERSION;
	if (bytes_load_u32(block + AT_SUM) != crc32c_sum(block, AT_SUM))
		return RC_BADSUM;
	if (found_copy != copy)
		return RC_MISDIRECTED;
	if (!valid)
		return RC_BADVALUE;
	memcpy(h, &found, sizeof(*h));
	return RC_OK;
}

enum rc headwire_choose(const uint8_t *copies, struct disk_header *h)
{
	struct disk_header decoded[HEADWIRE_COPIES] = {};
	enum rc rc[HEADWIRE_COPIES];

	for (uint32_t i = 0; i < HEADWIRE_COPIES; i++)
		rc[i] = headwire_decode(copies + (size_t)HEADWIRE_SIZE * i, i, &decoded[i]);
	if (rc[0] != RC_OK && rc[1] != RC_OK)
		return rc[0];
	/* Two valid copies differ only in their copy number and checksum, which are not decoded. */
	if (rc[0] == rc[1] && memcmp(&decoded[0], &decoded[1], sizeof(*h)) != 0)
		return RC_BADVALUE;
	memcpy(h, &decoded[rc[0] == RC_OK ? 0 : 1], sizeof(*h));
	return rc[0] == rc[1] ? RC_OK : RC_PARTIAL;
}

void headwire_uuid_text(const uint8_t uuid[UUID_SIZE], char text[HEADWIRE_UUID_TEXT_SIZE])
{
	for (uint32_t i = 0; i < UUID_SIZE; i++) {
		if (i == 4 || i == 6 || i == 8 || i == 10)
			*text++ = '-';
		*text++ = "0123456789abcdef"[uuid[i] >> 4];
		*text++ = "0123456789abcdef"[uuid[i] & 15];
	}
	*text = 0;
}
