/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/write_check.h"

#include <string.h>

#include "base/bytes.h"
#include "base/mutant.h"
#include "base/util.h"
#include "wire/headwire.h"
#include "wire/slotwire.h"

static bool knows_disk(const uint8_t *disk, struct disk_header *h)
{
	enum rc rc = headwire_choose(disk, h);

	return rc == RC_OK || rc == RC_PARTIAL;
}

/* May this block replace a copy of the header? Only if that copy is corrupt and the block agrees
 * with the other one. */
static bool mends_header(const uint8_t *disk, const uint8_t *block, uint32_t copy)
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

/* in: pair, the two copies of a slot.  out: sequence, the highest that it holds, 0 if none
 * verifies. returns: RC_OK: both copies verify | RC_PARTIAL: one does | else none. */
static enum rc slot_sequence(const uint8_t *pair, const uint8_t *uuid, uint32_t slot_index,
			     uint64_t *sequence)
{
	struct slot_read held;
	uint64_t fingerprint;
	enum rc rc = slotwire_choose(pair, uuid, slot_index, &held, &fingerprint);

	*sequence = held.slot.sequence;
	return rc;
}

static enum judge_verdict judge_slot(const uint8_t *disk, const struct disk_header *h,
				     const struct export_name *who, const uint8_t *block,
				     uint64_t offset)
{
	uint32_t place = (uint32_t)((offset - HEADWIRE_SLOT_OFFSET) / SLOTWIRE_SIZE);
	uint32_t slot_index = place / SLOTWIRE_COPIES;
	uint64_t sequence;
	struct slot s;
	enum rc rc;

	if (slotwire_decode(block, h->facts.uuid, slot_index, place % SLOTWIRE_COPIES, &s) != RC_OK)
		return JUDGE_NO_SLOT;
	if (who->role == EXPORT_NODE && s.node_id != who->node_id)
		return JUDGE_NOT_OWN;
	rc = slot_sequence(disk + headwire_slot_offset(h, slot_index, 0), h->facts.uuid, slot_index,
			   &sequence);
	if ((rc == RC_OK || rc == RC_PARTIAL) && s.sequence <= sequence &&
	    RULE(a_witness_refuses_old_blocks))
		return JUDGE_OLD;
	return JUDGE_TAKEN;
}

enum judge_verdict judge_write(const uint8_t *disk, const struct export_name *who,
			       const uint8_t *data, uint32_t size, uint64_t offset)
{
	enum judge_verdict verdict = JUDGE_TAKEN;
	struct disk_header h;

	if (who->role != EXPORT_NODE && who->role != EXPORT_REPAIR)
		return JUDGE_READER;
	if (offset % HEADWIRE_BLOCK_SIZE != 0 || size % HEADWIRE_BLOCK_SIZE != 0 || size == 0 ||
	    offset > HEADWIRE_DISK_SIZE || size > HEADWIRE_DISK_SIZE - offset)
		return JUDGE_PLACE;
	if (!knows_disk(disk, &h))
		return JUDGE_NO_DISK;
	for (uint32_t at = 0; at < size && verdict == JUDGE_TAKEN; at += HEADWIRE_BLOCK_SIZE) {
		const uint8_t *block = data + at;
		uint64_t place = offset + at;

		/* A reply was lost, and the client repeats the write. */
		if (memcmp(disk + place, block, HEADWIRE_BLOCK_SIZE) == 0 &&
		    RULE(a_witness_takes_repeats))
			continue;
		if (place >= HEADWIRE_SLOT_OFFSET)
			verdict = judge_slot(disk, &h, who, block, place);
		else if (who->role != EXPORT_REPAIR ||
			 !mends_header(disk, block, (uint32_t)(place / HEADWIRE_SIZE)))
			verdict = JUDGE_HEADER;
	}
	return verdict;
}

bool judge_complete(const uint8_t *disk)
{
	struct disk_header h;

	return headwire_choose(disk, &h) == RC_OK;
}

enum judge_verdict judge_fresh(const uint8_t *disk, const uint8_t *before)
{
	struct disk_header old;
	struct disk_header h;

	if (headwire_choose(disk, &h) != RC_OK)
		return JUDGE_NOT_FRESH;
	if (knows_disk(before, &old) && memcmp(old.facts.uuid, h.facts.uuid, UUID_SIZE) == 0)
		return JUDGE_NOT_FRESH;
	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++) {
		const uint8_t *block = disk + HEADWIRE_SLOT_OFFSET + (size_t)n * SLOTWIRE_SIZE;
		struct slot s;

		if (bytes_all_zero(block, SLOTWIRE_SIZE))
			continue;
		if (slotwire_decode(block, h.facts.uuid, n / SLOTWIRE_COPIES, n % SLOTWIRE_COPIES,
				    &s) != RC_OK ||
		    s.state != SLOT_NEVER || s.sequence != 0)
			return JUDGE_NOT_FRESH;
	}
	return JUDGE_TAKEN;
}

void judge_progress(const uint8_t *disk, uint64_t sequence[NODES_MAX])
{
	struct disk_header h;

	memset(sequence, 0, NODES_MAX * sizeof(*sequence));
	if (!knows_disk(disk, &h))
		return;
	for (uint32_t i = 0; i < NODES_MAX; i++)
		(void)slot_sequence(disk + headwire_slot_offset(&h, i, 0), h.facts.uuid, i,
				    &sequence[i]);
}

bool judge_went_back(const uint8_t *disk, const uint64_t sequence[NODES_MAX])
{
	struct disk_header h;

	if (!knows_disk(disk, &h) || !RULE(a_witness_knows_its_file))
		return false;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		uint64_t now;

		if (slot_sequence(disk + headwire_slot_offset(&h, i, 0), h.facts.uuid, i, &now) ==
			    RC_OK &&
		    now < sequence[i])
			return true;
	}
	return false;
}

const char *judge_text(enum judge_verdict verdict)
{
	static const char *const texts[] = {
		[JUDGE_TAKEN] = "taken",
		[JUDGE_READER] = "this connection may only read",
		[JUDGE_PLACE] = "not whole blocks of 4096 bytes within the disk",
		[JUDGE_NO_DISK] = "there is no quorum disk yet: see qarbctl disk init",
		[JUDGE_HEADER] = "the header is written once, by qarbctl disk init",
		[JUDGE_NO_SLOT] = "not a slot of this disk for this place",
		[JUDGE_NOT_OWN] = "the slot of another node",
		[JUDGE_OLD] = "an old block: the slot holds a newer one",
		[JUDGE_NOT_FRESH] = "not a new quorum disk",
	};

	return (size_t)verdict < ARRAY_SIZE(texts) ? texts[verdict] : "unknown";
}
