/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/slotwire.h"

#include <stddef.h>
#include <string.h>

#include "base/bytes.h"
#include "base/check.h"
#include "base/crc32c.h"
#include "wire/slotwire_layout.h"

static const uint8_t magic[8] = { 'Q', 'A', 'R', 'B', 'S', 'L', 'O', 'T' };

/* The walk functions copy fields from the block if `reading` is set, and otherwise into the block.
 * They never write to the source. The destination is zeroed first. */
struct walk {
	bool reading;
	uint8_t *block;
};

static void walk_u32(struct walk w, uint32_t at, uint32_t *v)
{
	if (w.reading)
		*v = bytes_load_u32(w.block + at);
	else
		bytes_store_u32(w.block + at, *v);
}

static void walk_u64(struct walk w, uint32_t at, uint64_t *v)
{
	if (w.reading)
		*v = bytes_load_u64(w.block + at);
	else
		bytes_store_u64(w.block + at, *v);
}

static void walk_ballot(struct walk w, uint32_t at, struct ballot *b)
{
	walk_u64(w, at, &b->counter);
	walk_u32(w, at + 8, &b->node_id);
}

static void walk_number(struct walk w, uint32_t at, struct proposal_id *n)
{
	walk_ballot(w, at, &n->ballot);
	walk_u64(w, at + 16, &n->k);
}

static void walk_ring(struct walk w, uint32_t at, struct ring_id *r, struct members *m)
{
	walk_u64(w, at, &r->seq);
	walk_u32(w, at + 8, &r->node_id);
	walk_u32(w, at + 12, &m->count);
	CHECK(m->count <= NODES_MAX);
	for (uint32_t i = 0; i < m->count; i++)
		walk_u32(w, at + 16 + 4 * i, &m->node_id[i]);
}

static void walk_value(struct walk w, struct agreed_state *v)
{
	struct grant *g = &v->grant;

	walk_number(w, AT_GRANT_NUMBER, &g->number);
	walk_ring(w, AT_GRANT_RING, &g->ring, &g->members);
	walk_u64(w, AT_GRANT_SET, &g->set);
	walk_u32(w, AT_AHEAD, &g->ahead);
	walk_u64(w, AT_PENDING, &v->pending);
	for (uint64_t rest = value_named(v); rest != 0; rest &= rest - 1) {
		uint32_t i = (uint32_t)__builtin_ctzll(rest);

		walk_u64(w, AT_GRANT_LIFE + 8 * i, &g->host_life[i]);
	}
	walk_u32(w, AT_MAP, &v->map.count);
	CHECK(v->map.count <= NODES_MAX);
	for (uint32_t i = 0; i < v->map.count; i++)
		walk_u32(w, AT_MAP + 8 + 4 * i, &v->map.node_id[i]);
}

/* The order of blocks across arbiters, and how many arbiters share the register. */
static void walk_order(struct walk w, struct slot *s)
{
	walk_u64(w, AT_START, &s->order.start);
	walk_u64(w, AT_COUNT, &s->order.count);
	walk_u64(w, AT_CLAIM, &s->order.claim);
	walk_u32(w, AT_ARBITER_COUNT, &s->value.set.count);
}

/* All numbers of 32 and 64 bits. */
static void walk_slot(struct walk w, struct slot *s)
{
	walk_u32(w, AT_NODE, &s->node_id);
	walk_u32(w, AT_CAST, &s->cast);
	walk_u64(w, AT_INCARNATION, &s->incarnation);
	walk_u64(w, AT_HOST_LIFE, &s->host_life);
	walk_u64(w, AT_SEQUENCE, &s->sequence);
	walk_u64(w, AT_BEATS, &s->beats);
	walk_u32(w, AT_HOLD, &s->timings.hold_ms);
	walk_u32(w, AT_POLL, &s->timings.poll_ms);
	walk_u32(w, AT_D, &s->timings.counted_ms);
	walk_u32(w, AT_INTERVAL, &s->timings.interval_ms);
	walk_u64(w, AT_CONFIG_HASH, &s->config_hash);
	walk_u32(w, AT_BEAT_MAX, &s->beat_ms_max);
	walk_u32(w, AT_SCORE, &s->score);
	walk_u32(w, AT_SCORE_MAX, &s->score_max);
	walk_u32(w, AT_WEIGHT, &s->weight);
	walk_u32(w, AT_WATCHDOG, &s->watchdog_ms);
	walk_ballot(w, AT_MBAL, &s->mbal);
	walk_ballot(w, AT_LEADING, &s->leading);
	walk_number(w, AT_BAL, &s->bal);
	walk_number(w, AT_SEEN, &s->seen);
	walk_number(w, AT_CAST_NUMBER, &s->cast_number);
	walk_u32(w, AT_READS, &s->reads);
	walk_u32(w, AT_HINTS, &s->hints);
	/* A reader of format 1 ignores this area (see valid_numbers()). */
	if (!w.reading || bytes_load_u32(w.block + AT_VERSION) != 1)
		walk_order(w, s);
	walk_u64(w, AT_VIEW_INCARNATION, &s->view.incarnation);
	walk_ring(w, AT_VIEW_RING, &s->view.ring, &s->view.members);
	walk_value(w, &s->value);
	walk_u32(w, AT_POISON_COUNT, &s->poison_count);
	for (uint32_t i = 0; i < s->poison_count; i++) {
		walk_u64(w, AT_POISON + POISON_SIZE * i, &s->poison[i].incarnation);
		walk_u32(w, AT_POISON + POISON_SIZE * i + 8, &s->poison[i].node_id);
	}
}

/* A block is written in the oldest format that can represent it. */
static uint32_t version_of(const struct slot *s)
{
	return s->value.grant.ahead == AHEAD_NONE && s->order.claim == 0 ? 1 : SLOTWIRE_VERSION;
}

void slotwire_encode(const struct slot *s, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		     uint32_t copy, uint8_t *block)
{
	const struct arbiter_set *set = &s->value.set;

	CHECK(slot_index < NODES_MAX && copy < SLOTWIRE_COPIES);
	CHECK(s->state <= SLOT_LEAVING && s->cast <= CAST_UNKNOWN);
	CHECK(s->poison_count <= POISON_MAX && s->value.grant.ahead <= AHEAD_WITHDRAWN);
	CHECK(set->count <= ARBITERS_MAX && (set->count == 0 || s->order.claim != 0));

	memset(block, 0, SLOTWIRE_SIZE);
	memcpy(block + AT_MAGIC, magic, sizeof(magic));
	bytes_store_u32(block + AT_VERSION, version_of(s));
	block[AT_SLOT] = (uint8_t)slot_index;
	block[AT_COPY] = (uint8_t)copy;
	block[AT_STATE] = (uint8_t)s->state;
	block[AT_FLAGS] = (uint8_t)((s->registered ? FLAG_REGISTERED : 0) |
				    (s->fit ? FLAG_FIT : 0) |
				    (s->watchdog_armed ? FLAG_WATCHDOG : 0));
	memcpy(block + AT_UUID, uuid, UUID_SIZE);
	memcpy(block + AT_ARBITERS, set->uuid, (size_t)UUID_SIZE * set->count);
	walk_slot((struct walk){ .block = block }, (struct slot *)(uintptr_t)s);
	bytes_store_u32(block + AT_SUM, crc32c_sum(block, AT_SUM));
}

/* in: p, a ballot.  returns: whether its unused bytes are zero. */
static bool valid_ballot(const uint8_t *p)
{
	return bytes_load_u32(p + 12) == 0;
}

/* in: p, a ring with its member list.
 * returns: whether the list is valid: bounded, strictly ascending, without node 0, and followed by
 * zeros. */
static bool valid_ring(const uint8_t *p)
{
	uint32_t count = bytes_load_u32(p + 12);
	uint32_t last = 0;

	if (count > NODES_MAX)
		return false;
	for (uint32_t i = 0; i < count; i++) {
		uint32_t node_id = bytes_load_u32(p + 16 + (size_t)4 * i);

		if (node_id <= last)
			return false;
		last = node_id;
	}
	return bytes_all_zero(p + 16 + (size_t)4 * count, (size_t)4 * (NODES_MAX - count));
}

static bool valid_value(const uint8_t *block)
{
	uint64_t set = bytes_load_u64(block + AT_GRANT_SET) | bytes_load_u64(block + AT_PENDING);
	uint32_t count = bytes_load_u32(block + AT_MAP);
	uint64_t stray = 0;

	if (!valid_ballot(block + AT_GRANT_NUMBER) || !valid_ring(block + AT_GRANT_RING))
		return false;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		uint64_t outside = (set >> i & 1) - 1;

		stray |= bytes_load_u64(block + AT_GRANT_LIFE + (size_t)8 * i) & outside;
	}
	if (stray != 0 || count > NODES_MAX || bytes_load_u32(block + AT_MAP + 4) != 0)
		return false;
	for (uint32_t i = 0; i < count; i++) {
		uint32_t node_id = bytes_load_u32(block + AT_MAP + 8 + (size_t)4 * i);

		for (uint32_t j = 0; node_id != 0 && j < i; j++) {
			if (bytes_load_u32(block + AT_MAP + 8 + (size_t)4 * j) == node_id)
				return false;
		}
	}
	return bytes_all_zero(block + AT_MAP + 8 + (size_t)4 * count,
			      (size_t)4 * (NODES_MAX - count));
}

/* Changing the set of arbiters is not supported, so a block that records a change is rejected. */
static bool valid_order(const uint8_t *block)
{
	uint32_t count = bytes_load_u32(block + AT_ARBITER_COUNT);
	size_t size = (size_t)UUID_SIZE * count;

	if (bytes_load_u64(block + AT_CLAIM) == 0)
		return bytes_all_zero(block + AT_ARBITERS, AT_READS - AT_ARBITERS) && count == 0;
	return count != 1 && count <= ARBITERS_MAX &&
	       bytes_load_u64(block + AT_START) <= bytes_load_u64(block + AT_CLAIM) &&
	       bytes_all_zero(block + AT_ARBITERS + size, AT_CHANGES - AT_ARBITERS - size) &&
	       bytes_load_u64(block + AT_CHANGES) == 0;
}

/* In format 1 this area is reserved for seven proposal ids. Their values are ignored. */
static bool valid_numbers(const uint8_t *block)
{
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		if (!valid_ballot(block + AT_ARBITERS + (size_t)NUMBER_SIZE * i))
			return false;
	}
	return true;
}

/* Format 2 is used only for decisions ahead and for several arbiters. */
static bool valid_version(const uint8_t *block)
{
	uint32_t ahead = bytes_load_u32(block + AT_AHEAD);

	if (bytes_load_u32(block + AT_VERSION) == 1)
		return ahead == AHEAD_NONE && valid_numbers(block);
	return valid_order(block) &&
	       bytes_all_zero(block + AT_ARBITER_COUNT + 4,
			      AT_VIEW_INCARNATION - AT_ARBITER_COUNT - 4) &&
	       ahead <= AHEAD_WITHDRAWN &&
	       (ahead != AHEAD_NONE || bytes_load_u64(block + AT_CLAIM) != 0);
}

/* returns: whether every field has a value that the encoder could have written. */
static bool valid_fields(const uint8_t *block)
{
	uint32_t poison_count = bytes_load_u32(block + AT_POISON_COUNT);

	if (block[AT_STATE] > SLOT_LEAVING || (block[AT_FLAGS] & ~FLAGS_ALL) != 0)
		return false;
	if (bytes_load_u32(block + AT_CAST) > CAST_UNKNOWN || poison_count > POISON_MAX)
		return false;
	if (bytes_load_u32(block + AT_POISON_COUNT + 4) != 0 || !valid_version(block) ||
	    !valid_ballot(block + AT_MBAL) || !valid_ballot(block + AT_LEADING) ||
	    !valid_ballot(block + AT_BAL) || !valid_ballot(block + AT_SEEN) ||
	    !valid_ballot(block + AT_CAST_NUMBER))
		return false;
	for (uint32_t i = 0; i < poison_count; i++) {
		if (!valid_ballot(block + AT_POISON + (size_t)POISON_SIZE * i))
			return false;
	}
	return valid_ring(block + AT_VIEW_RING) && valid_value(block) &&
	       bytes_all_zero(block + AT_POISON + (size_t)POISON_SIZE * poison_count,
			      (size_t)POISON_SIZE * (POISON_MAX - poison_count)) &&
	       bytes_all_zero(block + AT_TAIL, AT_SUM - AT_TAIL);
}

/* in: sum, the CRC of the bytes before AT_SUM. returns: RC_OK if the block is valid. */
static enum rc verify_block(const uint8_t *block, uint32_t sum, const uint8_t *uuid,
			    uint32_t slot_index, uint32_t copy)
{
	if (memcmp(block + AT_MAGIC, magic, sizeof(magic)) != 0)
		return RC_BADMAGIC;
	if (bytes_load_u32(block + AT_VERSION) - 1 >= SLOTWIRE_VERSION)
		return RC_BADVERSION;
	if (bytes_load_u32(block + AT_SUM) != sum)
		return RC_BADSUM;
	if (memcmp(block + AT_UUID, uuid, UUID_SIZE) != 0)
		return RC_BADUUID;
	if (block[AT_SLOT] != slot_index || block[AT_COPY] != copy)
		return RC_MISDIRECTED;
	return valid_fields(block) ? RC_OK : RC_BADVALUE;
}

/* in: a verified block. */
static void get_slot(const uint8_t *block, struct slot *s)
{
	memset(s, 0, sizeof(*s));
	s->state = (enum slot_state)block[AT_STATE];
	s->registered = (block[AT_FLAGS] & FLAG_REGISTERED) != 0;
	s->fit = (block[AT_FLAGS] & FLAG_FIT) != 0;
	s->watchdog_armed = (block[AT_FLAGS] & FLAG_WATCHDOG) != 0;
	walk_slot((struct walk){ .reading = true, .block = (uint8_t *)(uintptr_t)block }, s);
	memcpy(s->value.set.uuid, block + AT_ARBITERS, (size_t)UUID_SIZE * s->value.set.count);
}

enum rc slotwire_decode(const uint8_t *block, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			uint32_t copy, struct slot *s)
{
	enum rc rc = verify_block(block, crc32c_sum(block, AT_SUM), uuid, slot_index, copy);

	if (rc == RC_OK)
		get_slot(block, s);
	return rc;
}

/* The computed checksum covers all bytes except the stored one. In a valid block the two are equal,
 * so combine them in such a way that they do not cancel out. */
static uint32_t fingerprint_of(uint32_t sum, const uint8_t *block)
{
	return sum + 0x9e3779b1u * bytes_load_u32(block + AT_SUM);
}

enum rc slotwire_choose(const uint8_t *copies, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			struct slot_read *out, uint64_t *fingerprint)
{
	const uint8_t *block[SLOTWIRE_COPIES] = { copies, copies + SLOTWIRE_SIZE };
	uint32_t sum[SLOTWIRE_COPIES];
	enum rc rc[SLOTWIRE_COPIES];
	uint8_t newest = 0;

	for (uint32_t i = 0; i < SLOTWIRE_COPIES; i++) {
		sum[i] = crc32c_sum(block[i], AT_SUM);
		rc[i] = verify_block(block[i], sum[i], uuid, slot_index, i);
	}
	*fingerprint = (uint64_t)fingerprint_of(sum[0], block[0]) << 32 |
		       fingerprint_of(sum[1], block[1]);
	if (rc[0] != RC_OK && rc[1] != RC_OK) {
		memset(out, 0, sizeof(*out));
		out->rc = rc[0];
		return rc[0];
	}
	if (rc[0] != RC_OK || (rc[1] == RC_OK && bytes_load_u64(block[1] + AT_SEQUENCE) >
							 bytes_load_u64(block[0] + AT_SEQUENCE)))
		newest = 1;
	memset(out, 0, offsetof(struct slot_read, slot));
	out->rc = RC_OK;
	out->copy = newest;
	get_slot(block[newest], &out->slot);
	return rc[0] == RC_OK && rc[1] == RC_OK ? RC_OK : RC_PARTIAL;
}

bool slotwire_blank(const uint8_t *copies)
{
	return bytes_all_zero(copies, SLOTWIRE_SIZE);
}

enum rc slotwire_read(const uint8_t *copies, const uint8_t uuid[UUID_SIZE],
		      const struct slot_map *header, uint32_t slot_index, struct slot_read *out,
		      uint64_t *fingerprint)
{
	enum rc rc = slotwire_choose(copies, uuid, slot_index, out, fingerprint);

	if (rc != RC_BADMAGIC || header->node_id[slot_index] != 0 || !slotwire_blank(copies))
		return rc;
	out->rc = RC_OK;
	/* If copy 1 is torn, read again. The owner may have written copy 0 since it was read. */
	return bytes_all_zero(copies + SLOTWIRE_SIZE, SLOTWIRE_SIZE) ? RC_OK : RC_PARTIAL;
}

/* A slot that is still changing after so many passes counts as unreadable. */
enum { PASSES_MAX = 16 };

void slotread_decode(struct slotread *r, const uint8_t *copies, const struct disk_facts *facts,
		     uint32_t slot_index, struct slot_read *out)
{
	uint64_t *fingerprint = &r->fingerprint[slot_index], before = *fingerprint;
	uint8_t pass = ++r->passes[slot_index];
	enum rc rc = slotwire_read(copies, facts->uuid, &facts->map, slot_index, out, fingerprint);

	if (rc != RC_OK && (pass == 1 || *fingerprint != before)) {
		if (pass < PASSES_MAX)
			return;
		memset(out, 0, sizeof(*out));
		out->rc = RC_BADSUM;
	}
	r->left &= ~slot_bit(slot_index);
}
