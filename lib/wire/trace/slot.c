/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Slots in a trace line. */
#include "base/crc32c.h"
#include "wire/witness/delta.h"
#include "wire/slotwire.h"
#include "wire/trace/line.h"

static const uint8_t no_uuid[UUID_SIZE];

static void write_changes(struct line_codec *l, const struct slot *old, const struct slot *s)
{
	uint8_t before[SLOTWIRE_SIZE];
	uint8_t after[SLOTWIRE_SIZE];
	const char *between = "";

	slotwire_encode(old, no_uuid, 0, 0, before);
	slotwire_encode(s, no_uuid, 0, 0, after);
	for (size_t at, end = 0; delta_next_run(before, after, SLOTWIRE_AT_TAIL, &at, &end);) {
		line_codec_text(l, between);
		(void)line_codec_number(l, at, SLOTWIRE_AT_TAIL, 16);
		line_codec_text(l, ":");
		line_codec_bytes(l, after + at, end - at);
		between = "/";
	}
	/* Nothing changed: write "-". */
	if (between[0] == 0)
		line_codec_text(l, "-");
}

/* Apply the changes in the line to s. */
static void read_changes(struct line_codec *l, struct slot *s)
{
	uint8_t block[SLOTWIRE_SIZE];
	uint64_t end = 0;

	slotwire_encode(s, no_uuid, 0, 0, block);
	if (line_codec_option(l, "-", false))
		return;
	do {
		uint64_t offset = line_codec_number(l, 0, SLOTWIRE_AT_TAIL, 16);

		line_codec_text(l, ":");
		if (offset < end)
			l->failed = true;
		for (end = offset; !l->failed; end++) {
			char c = l->at < l->size ? l->in[l->at] : ' ';

			if (c == '/' || c == ' ')
				break;
			if (end == SLOTWIRE_AT_TAIL)
				l->failed = true;
			else
				line_codec_bytes(l, block + end, 1);
		}
		if (end == offset)
			l->failed = true;
	} while (!l->failed && line_codec_option(l, "/", false));
	if (l->failed)
		return;
	/* Add the checksum, so that slotwire_decode() can validate the slot like one from a
	 * disk. */
	bytes_store_u32(block + SLOTWIRE_AT_SUM, crc32c_sum(block, SLOTWIRE_AT_SUM));
	if (slotwire_decode(block, no_uuid, 0, 0, s) != RC_OK)
		l->failed = true;
}

void traceslot_walk(struct line_codec *l, struct slot *old, const struct slot *s)
{
	if (l->failed)
		return;
	if (l->reading)
		read_changes(l, old);
	else
		write_changes(l, old, s);
}

/* The result of reading one slot, after its index: "=ok,COPY,CHANGES" or "=ERROR".
 * in and out: r; old, as for traceslot_walk(). */
static void walk_result(struct line_codec *l, struct slot *old, struct slot_read *r)
{
	line_codec_text(l, "=");
	r->rc = line_codec_name(l, tracename_rc, RC_COUNT, r->rc);
	if (r->rc != RC_OK) {
		memset(&r->slot, 0, sizeof(r->slot));
		r->copy = 0;
		return;
	}
	line_codec_text(l, ",");
	r->copy = (uint8_t)line_codec_small(l, r->copy, 1);
	line_codec_text(l, ",");
	traceslot_walk(l, old, &r->slot);
}

void traceslot_read(struct slot_read *last, struct line_codec *l, struct event *e)
{
	uint64_t done = 0;

	e->u.io.slots = last;
	while (line_codec_option(l, " s", false)) {
		uint32_t i = line_codec_small(l, 0, NODES_MAX - 1);

		/* The indexes must ascend, and belong to this read. */
		if ((e->u.io.mask & slot_bit(i)) == 0 || done >> i != 0)
			l->failed = true;
		done |= slot_bit(i);
		walk_result(l, &last[i].slot, &last[i]);
	}
}

static bool same_read(const struct slot_read *a, const struct slot_read *b)
{
	return a->rc == b->rc &&
	       (a->rc != RC_OK ||
		(a->copy == b->copy && memcmp(&a->slot, &b->slot, sizeof(a->slot)) == 0));
}

void traceslot_write(struct slot_read *last, struct line_codec *l, const struct event *e)
{
	FOR_EACH_SLOT (i, e->u.io.mask) {
		struct slot_read r;

		if (same_read(&e->u.io.slots[i], &last[i]))
			continue;
		r = e->u.io.slots[i];
		line_codec_text(l, " s");
		(void)line_codec_small(l, i, NODES_MAX - 1);
		walk_result(l, &last[i].slot, &r);
	}
	if (l->failed)
		return;
	FOR_EACH_SLOT (i, e->u.io.mask) {
		last[i] = e->u.io.slots[i];
		if (last[i].rc != RC_OK)
			memset(&last[i].slot, 0, sizeof(last[i].slot));
	}
}
