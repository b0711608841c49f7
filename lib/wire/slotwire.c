/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/slotwire.h"

#include "base/check.h"
#include "base/crc32c.h"

/* A block begins with fields that say where it belongs. The walk has those from AT_BODY on. */
enum { AT_VERSION = 8, AT_SLOT = 12, AT_COPY, AT_STATE, AT_FLAGS, AT_UUID, AT_BODY = 32 };
enum { FLAG_REGISTERED = 1, FLAG_FIT = 2, FLAG_WATCHDOG = 4, FLAGS_ALL = 7 };

static_assert(NODES_MAX <= 64, "a set of slots is a uint64_t");

static const uint8_t magic[8] = { 'Q', 'A', 'R', 'B', 'S', 'L', 'O', 'T' };

static void walk_ballot(struct codec *l, struct ballot *b)
{
	codec_u64(l, &b->counter);
	codec_u32(l, &b->node_id);
	codec_zeros(l, 4);
}

static void walk_number(struct codec *l, struct proposal_id *n)
{
	walk_ballot(l, &n->ballot);
	codec_u64(l, &n->k);
}

/* A list always takes the room of NODES_MAX entries. */
static void walk_node_ids(struct codec *l, uint32_t *node_id, uint32_t count)
{
	l->failed |= count > NODES_MAX;
	count = min_u32(count, NODES_MAX);
	for (uint32_t i = 0; i < count; i++)
		codec_u32(l, &node_id[i]);
	codec_zeros(l, sizeof(*node_id) * (NODES_MAX - count));
}

/* The members ascend strictly, and none is node 0. */
static void walk_ring(struct codec *l, struct ring_id *r, struct members *m)
{
	codec_u64(l, &r->seq);
	codec_u32(l, &r->node_id);
	codec_u32(l, &m->count);
	walk_node_ids(l, m->node_id, m->count);
	for (uint32_t i = 0; i < m->count && !l->failed; i++)
		l->failed = m->node_id[i] <= (i == 0 ? 0 : m->node_id[i - 1]);
}

void slotwire_walk_timings(struct codec *l, struct timings *t)
{
	codec_u32(l, &t->hold_ms);
	codec_u32(l, &t->poll_ms);
	codec_u32(l, &t->counted_ms);
	codec_u32(l, &t->interval_ms);
}

void slotwire_walk_map(struct codec *l, struct slot_map *map)
{
	codec_u32(l, &map->count);
	codec_zeros(l, 4);
	walk_node_ids(l, map->node_id, map->count);
}

/* Only the slots that the value names have a corosync instance. */
static void walk_value(struct codec *l, struct agreed_state *v)
{
	struct grant *g = &v->grant;
	uint32_t next = 0;

	walk_number(l, &g->number);
	walk_ring(l, &g->ring, &g->members);
	codec_u64(l, &g->set);
	/* The pending slots come after the instances, but are needed first. */
	if (l->reading)
		v->pending = bytes_load_u64(l->data + l->at + sizeof(g->host_life));
	FOR_EACH_SLOT (i, value_named(v)) {
		codec_zeros(l, sizeof(g->host_life[0]) * (i - next));
		codec_u64(l, &g->host_life[i]);
		next = i + 1U;
	}
	codec_zeros(l, sizeof(g->host_life[0]) * (NODES_MAX - next));
	codec_u64(l, &v->pending);
	slotwire_walk_map(l, &v->map);
	l->failed |= !slot_map_valid(&v->map);
}

static void take_hints(struct slot *s, uint32_t hints)
{
	s->hints = hints & ((1U << HINT_BITS) - 1);
	s->timings.short_ms = hints >> HINT_BITS;
}

/* The arbiters that share the register, and the order of blocks across them. */
static void walk_order(struct codec *l, struct slot *s)
{
	struct arbiter_set *set = &s->value.set;
	size_t size = l->reading ? sizeof(set->uuid) : (size_t)UUID_SIZE * set->count;
	uint32_t hints = s->hints | s->timings.short_ms << HINT_BITS;

	codec_raw(l, set->uuid, size);
	codec_zeros(l, sizeof(set->uuid) - size);
	codec_zeros(l, 8); /* counts changes of the set of arbiters, which are not supported */
	codec_u64(l, &s->order.start);
	codec_u64(l, &s->order.count);
	codec_u64(l, &s->order.claim);
	codec_u32(l, &s->reads);
	codec_u32(l, &hints);
	if (l->reading)
		take_hints(s, hints);
	codec_u32(l, &set->count);
	codec_zeros(l, 12);
	l->failed |= set->count == 1 || set->count > ARBITERS_MAX ||
		     s->order.start > s->order.claim ||
		     (s->order.claim == 0 && (s->order.count != 0 || set->count != 0)) ||
		     !bytes_all_zero((uint8_t *)set->uuid + (size_t)UUID_SIZE * set->count,
				     (size_t)UUID_SIZE * (ARBITERS_MAX - set->count));
}

/* In format 1 the same area is reserved for seven proposal ids. Only the first 8 bytes of the last
 * one are used. */
static void read_reserved_numbers(struct codec *l, struct slot *s)
{
	struct proposal_id n = {};

	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		walk_number(l, &n);
	s->reads = (uint32_t)n.ballot.counter;
	take_hints(s, (uint32_t)(n.ballot.counter >> 32));
}

/* The unused entries are part of the zeros at the end of the block. */
static void walk_poison(struct codec *l, struct slot *s)
{
	codec_u32(l, &s->poison_count);
	codec_zeros(l, 4);
	l->failed |= s->poison_count > POISON_MAX;
	for (uint32_t i = 0; i < min_u32(s->poison_count, POISON_MAX); i++) {
		codec_u64(l, &s->poison[i].incarnation);
		codec_u32(l, &s->poison[i].node_id);
		codec_zeros(l, 4);
	}
}

/* A block is written in the oldest format that can represent it. */
static uint32_t version_of(const struct slot *s)
{
	return s->value.grant.ahead == AHEAD_NONE && s->order.claim == 0 ? 1 : SLOTWIRE_VERSION;
}

/* When reading, s must be zeroed. Any byte that the encoder could not have written fails. */
static void walk_body(struct codec *l, struct slot *s)
{
	codec_u32(l, &s->node_id);
	codec_u32(l, &s->cast);
	codec_u64(l, &s->incarnation);
	codec_u64(l, &s->host_life);
	codec_u64(l, &s->sequence);
	codec_u64(l, &s->beats);
	slotwire_walk_timings(l, &s->timings);
	codec_u64(l, &s->config_hash);
	codec_u32(l, &s->beat_ms_max);
	codec_u32(l, &s->score);
	codec_u32(l, &s->score_max);
	codec_u32(l, &s->weight);
	codec_u32(l, &s->watchdog_ms);
	codec_u32(l, &s->value.grant.ahead);
	walk_ballot(l, &s->mbal);
	walk_ballot(l, &s->leading);
	walk_number(l, &s->bal);
	walk_number(l, &s->seen);
	walk_number(l, &s->cast_number);
	if (l->reading && l->version == 1)
		read_reserved_numbers(l, s);
	else
		walk_order(l, s);
	codec_u64(l, &s->view.incarnation);
	walk_ring(l, &s->view.ring, &s->view.members);
	walk_value(l, &s->value);
	walk_poison(l, s);
	codec_zeros(l, l->size - l->at);
}

static bool enums_in_range(const struct slot *s)
{
	return s->state <= SLOT_LEAVING && s->cast <= CAST_UNKNOWN &&
	       s->value.grant.ahead <= AHEAD_WITHDRAWN;
}

void slotwire_encode(const struct slot *s, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
		     uint32_t copy, uint8_t *block)
{
	const struct agreed_state *v = &s->value;
	struct codec l = { .data = block, .size = SLOTWIRE_AT_SUM, .at = AT_BODY };

	CHECK(slot_index < NODES_MAX && copy < SLOTWIRE_COPIES && enums_in_range(s));
	CHECK(s->view.members.count <= NODES_MAX && v->grant.members.count <= NODES_MAX);
	CHECK(s->poison_count <= POISON_MAX && v->map.count <= NODES_MAX);
	CHECK(v->set.count <= ARBITERS_MAX && (v->set.count == 0 || s->order.claim != 0));

	memcpy(block, magic, sizeof(magic));
	bytes_store_u32(block + AT_VERSION, version_of(s));
	block[AT_SLOT] = (uint8_t)slot_index;
	block[AT_COPY] = (uint8_t)copy;
	block[AT_STATE] = (uint8_t)s->state;
	block[AT_FLAGS] = (uint8_t)((s->registered ? FLAG_REGISTERED : 0) |
				    (s->fit ? FLAG_FIT : 0) |
				    (s->watchdog_armed ? FLAG_WATCHDOG : 0));
	memcpy(block + AT_UUID, uuid, UUID_SIZE);
	walk_body(&l, (struct slot *)(uintptr_t)s);
	bytes_store_u32(block + SLOTWIRE_AT_SUM, crc32c_sum(block, SLOTWIRE_AT_SUM));
}

/* in: sum, the CRC of the bytes before SLOTWIRE_AT_SUM.  out: s, valid only on RC_OK. */
static enum rc decode_block(const uint8_t *block, uint32_t sum, const uint8_t *uuid,
			    uint32_t slot_index, uint32_t copy, struct slot *s)
{
	struct codec l = codec_reader(block + AT_BODY, SLOTWIRE_AT_SUM - AT_BODY);

	l.version = bytes_load_u32(block + AT_VERSION);
	if (memcmp(block, magic, sizeof(magic)) != 0)
		return RC_BADMAGIC;
	if (l.version == 0 || l.version > SLOTWIRE_VERSION)
		return RC_BADVERSION;
	if (bytes_load_u32(block + SLOTWIRE_AT_SUM) != sum)
		return RC_BADSUM;
	if (memcmp(block + AT_UUID, uuid, UUID_SIZE) != 0)
		return RC_BADUUID;
	if (block[AT_SLOT] != slot_index || block[AT_COPY] != copy)
		return RC_MISDIRECTED;
	memset(s, 0, sizeof(*s));
	s->state = (enum slot_state)block[AT_STATE];
	s->registered = (block[AT_FLAGS] & FLAG_REGISTERED) != 0;
	s->fit = (block[AT_FLAGS] & FLAG_FIT) != 0;
	s->watchdog_armed = (block[AT_FLAGS] & FLAG_WATCHDOG) != 0;
	walk_body(&l, s);
	l.failed |= block[AT_FLAGS] > FLAGS_ALL || !enums_in_range(s) || l.version != version_of(s);
	return l.failed ? RC_BADVALUE : RC_OK;
}

void slotwire_encode_new(const struct disk_facts *facts, uint32_t slot_index, uint8_t *copies)
{
	const struct slot s = { .node_id = facts->map.node_id[slot_index],
				.state = SLOT_NEVER,
				.cast = CAST_UNKNOWN,
				.value = { .map = facts->map,
					   .pending = slot_map_used(&facts->map) } };

	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
		slotwire_encode(&s, facts->uuid, slot_index, copy,
				copies + (size_t)copy * SLOTWIRE_SIZE);
}

enum rc slotwire_decode(const uint8_t *block, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			uint32_t copy, struct slot *s)
{
	struct slot decoded;
	enum rc rc = decode_block(block, crc32c_sum(block, SLOTWIRE_AT_SUM), uuid, slot_index, copy,
				  &decoded);

	if (rc == RC_OK)
		memcpy(s, &decoded, sizeof(*s));
	return rc;
}

/* The computed checksum covers all bytes except the stored one. In a valid block the two are equal,
 * so combine them in such a way that they do not cancel out. */
static uint32_t fingerprint_of(uint32_t sum, const uint8_t *block)
{
	return sum + 0x9e3779b1u * bytes_load_u32(block + SLOTWIRE_AT_SUM);
}

enum rc slotwire_choose(const uint8_t *copies, const uint8_t uuid[UUID_SIZE], uint32_t slot_index,
			struct slot_read *out, uint64_t *fingerprint)
{
	struct slot slot[SLOTWIRE_COPIES];
	enum rc rc[SLOTWIRE_COPIES];

	*fingerprint = 0;
	for (uint32_t i = 0; i < SLOTWIRE_COPIES; i++) {
		const uint8_t *block = copies + (size_t)SLOTWIRE_SIZE * i;
		uint32_t sum = crc32c_sum(block, SLOTWIRE_AT_SUM);

		rc[i] = decode_block(block, sum, uuid, slot_index, i, &slot[i]);
		*fingerprint = *fingerprint << 32 | fingerprint_of(sum, block);
	}
	memset(out, 0, sizeof(*out));
	if (rc[0] != RC_OK && rc[1] != RC_OK) {
		out->rc = rc[0];
		return rc[0];
	}
	out->copy = rc[0] != RC_OK || (rc[1] == RC_OK && slot[1].sequence > slot[0].sequence);
	memcpy(&out->slot, &slot[out->copy], sizeof(out->slot));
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
