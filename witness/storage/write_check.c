/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/write_check.h"

#include <string.h>

#include "base/bytes.h"
#include "base/mutant.h"
#include "wire/slotwire.h"

bool write_check_header(const uint8_t *disk, struct disk_header *h)
{
	enum rc rc = headwire_choose(disk, h);

	return rc == RC_OK || rc == RC_PARTIAL;
}

/* A block may replace a copy of the header only if that copy is corrupt and the block agrees with
 * the other copy. */
static bool repairs_header(const uint8_t *disk, const uint8_t *block, uint32_t copy)
{
	struct disk_header there;
	struct disk_header other;
	struct disk_header now;

	return headwire_decode(disk + (size_t)copy * HEADWIRE_SIZE, copy, &there) != RC_OK &&
	       headwire_decode(disk + (size_t)(1 - copy) * HEADWIRE_SIZE, 1 - copy, &other) ==
		       RC_OK &&
	       headwire_decode(block, copy, &now) == RC_OK &&
	       memcmp(&now, &other, sizeof(now)) == 0;
}

static enum write_verdict check_slot(const uint8_t *disk, const uint8_t *uuid,
				     const struct export_name *client, const uint8_t *block,
				     uint64_t offset)
{
	uint32_t place = (uint32_t)((offset - HEADWIRE_SLOT_OFFSET) / SLOTWIRE_SIZE);
	uint32_t slot_index = place / SLOTWIRE_COPIES, copy = place % SLOTWIRE_COPIES;
	bool node = client->role == EXPORT_NODE, heartbeat;
	struct slot held;
	struct slot s;

	if (slotwire_decode(block, uuid, slot_index, copy, &s) != RC_OK ||
	    (node && slot_raised(&s)))
		return WRITE_BAD_SLOT;
	if (node && s.node_id != client->node_id)
		return WRITE_FOREIGN_SLOT;
	if (rest_newest(disk + offset - (size_t)copy * SLOTWIRE_SIZE, uuid, slot_index, &held) < 0)
		return WRITE_ACCEPTED;
	heartbeat = node && slot_reads(&s, READS_RANGES) &&
		    sequence_ceiling(s.sequence) == sequence_ceiling(held.sequence) &&
		    slot_same_promises(&s, &held);
	if (heartbeat && slot_raised(&held) && RULE(a_raised_block_supersedes_heartbeats))
		return WRITE_REPEAT;
	if (s.sequence <= held.sequence)
		return RULE(a_witness_refuses_old_blocks) ? WRITE_STALE : WRITE_ACCEPTED;
	return heartbeat ? WRITE_HEARTBEAT : WRITE_ACCEPTED;
}

static enum write_verdict check_block(const uint8_t *disk, const uint8_t *uuid,
				      const struct export_name *client, const uint8_t *block,
				      uint64_t offset)
{
	/* A reply was lost, and the client repeats the write. */
	if (memcmp(disk + offset, block, HEADWIRE_BLOCK_SIZE) == 0 && RULE(a_witness_takes_repeats))
		return WRITE_REPEAT;
	if (offset >= HEADWIRE_SLOT_OFFSET)
		return check_slot(disk, uuid, client, block, offset);
	if (client->role != EXPORT_REPAIR ||
	    !repairs_header(disk, block, (uint32_t)(offset / HEADWIRE_SIZE)))
		return WRITE_HEADER;
	return WRITE_ACCEPTED;
}

enum write_verdict write_check(const uint8_t *disk, const struct export_name *client,
			       const uint8_t *data, uint32_t size, uint64_t offset)
{
	enum write_verdict all = WRITE_REPEAT;
	struct disk_header h;

	if (client->role != EXPORT_NODE && client->role != EXPORT_REPAIR)
		return WRITE_READ_ONLY;
	if (offset % HEADWIRE_BLOCK_SIZE != 0 || size % HEADWIRE_BLOCK_SIZE != 0 || size == 0 ||
	    offset > HEADWIRE_DISK_SIZE || size > HEADWIRE_DISK_SIZE - offset)
		return WRITE_BAD_RANGE;
	/* Nearly all writes are heartbeats. The block before them vouches for the header's UUID, so
	 * the header need not be decoded. */
	if (size == HEADWIRE_BLOCK_SIZE &&
	    check_block(disk, disk + HEADWIRE_AT_UUID, client, data, offset) == WRITE_HEARTBEAT)
		return WRITE_HEARTBEAT;
	if (!write_check_header(disk, &h))
		return WRITE_NO_DISK;
	for (uint32_t at = 0; at < size; at += HEADWIRE_BLOCK_SIZE) {
		enum write_verdict one = check_block(disk, h.facts.uuid, client, data + at,
						     offset + at);

		if (!write_check_accepts(one))
			return one;
		if (one != WRITE_REPEAT)
			all = WRITE_ACCEPTED;
	}
	return all;
}

enum write_verdict write_check_new_disk(const uint8_t *disk, const uint8_t *before)
{
	struct disk_header old;
	struct disk_header h;

	if (headwire_choose(disk, &h) != RC_OK)
		return WRITE_NOT_NEW;
	if (write_check_header(before, &old) &&
	    memcmp(old.facts.uuid, h.facts.uuid, UUID_SIZE) == 0)
		return WRITE_NOT_NEW;
	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++) {
		const uint8_t *block = disk + HEADWIRE_SLOT_OFFSET + (size_t)n * SLOTWIRE_SIZE;
		struct slot s;

		if (bytes_all_zero(block, SLOTWIRE_SIZE))
			continue;
		if (slotwire_decode(block, h.facts.uuid, n / SLOTWIRE_COPIES, n % SLOTWIRE_COPIES,
				    &s) != RC_OK ||
		    s.state != SLOT_NEVER || s.sequence != 0)
			return WRITE_NOT_NEW;
	}
	return WRITE_ACCEPTED;
}

enum write_verdict write_check_renewal(const uint8_t *disk, const uint8_t *before)
{
	struct disk_header old;
	struct disk_header h;

	if (headwire_choose(disk, &h) != RC_OK || !h.facts.renewed)
		return WRITE_NOT_NEWER;
	if (write_check_header(before, &old) && old.generation >= h.generation)
		return WRITE_NOT_NEWER;
	return write_check_new_disk(disk, before);
}

uint64_t write_check_sequences(const uint8_t *disk, uint64_t sequence[NODES_MAX])
{
	uint64_t intact = 0, fingerprint;
	struct disk_header h;
	struct slot_read held;

	memset(sequence, 0, NODES_MAX * sizeof(*sequence));
	if (!write_check_header(disk, &h))
		return 0;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if (slotwire_choose(disk + headwire_slot_offset(i, 0), h.facts.uuid, i, &held,
				    &fingerprint) == RC_OK)
			intact |= slot_bit(i);
		sequence[i] = held.slot.sequence;
	}
	return intact;
}

bool write_check_rolled_back(const uint8_t *disk, const uint64_t sequence[NODES_MAX])
{
	uint64_t now[NODES_MAX];
	uint64_t intact = write_check_sequences(disk, now);

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if ((intact & slot_bit(i)) != 0 && now[i] < sequence[i])
			return RULE(a_witness_knows_its_file);
	}
	return false;
}

const char *write_check_text(enum write_verdict verdict)
{
	static const char *const texts[] = { WRITE_VERDICTS(ROW_WORD) };

	return texts[verdict];
}
