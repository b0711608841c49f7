/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/mirror.h"

#include "base/bytes.h"
#include "base/util.h"

/* NBD fixes the size of a reply in the request. Room that is not needed is sent as padding, and too
 * little room costs a second round trip. */
enum {
	MIRROR_SPARE = 64,	 /* for a small change that nothing has announced */
	MIRROR_HEARTBEAT = 24,	 /* for each block */
	MIRROR_NEW = 256,	 /* for each block that is read for the first time, */
	MIRROR_NEW_PER_BLOCK = 8 /* and more in a large cluster, whose rings are longer */
};

static uint64_t next_offset(struct mirror *m, struct transfer blocks)
{
	return windowwire_offset((struct window_range){ m->step++, blocks.offset, blocks.size });
}

struct transfer mirror_write(struct mirror *m, struct transfer blocks)
{
	uint8_t *delta = m->out + WINDOWWIRE_LENGTH_SIZE;

	m->written = (uint32_t)delta_encode(m->disk + blocks.offset, blocks.data, blocks.size,
					    delta);
	bytes_store_u32(m->out, m->written);
	memcpy(m->disk + blocks.offset, blocks.data, blocks.size);
	return (struct transfer){ m->out, WINDOWWIRE_LENGTH_SIZE + m->written,
				  next_offset(m, blocks) };
}

struct transfer mirror_read(struct mirror *m, struct transfer blocks)
{
	const bool *seen = m->seen + blocks.offset / HEADWIRE_BLOCK_SIZE;
	uint32_t count = blocks.size / HEADWIRE_BLOCK_SIZE;
	uint32_t room = MIRROR_SPARE;

	for (uint32_t i = 0; i < count; i++)
		room += seen[i] ? MIRROR_HEARTBEAT : MIRROR_NEW + count * MIRROR_NEW_PER_BLOCK;
	/* What changes this node's block usually changes those of the others as well. */
	m->expected = max_u32(m->expected, 2 * m->written * count);
	m->written = 0;
	room = min_u32(max_u32(room, m->expected), DELTA_SIZE_MAX(blocks.size));
	return (struct transfer){ m->in, WINDOWWIRE_LENGTH_SIZE + room, next_offset(m, blocks) };
}

enum rc mirror_take(struct mirror *m, struct transfer blocks, struct transfer sent)
{
	uint32_t length = bytes_load_u32(m->in);

	if (length > DELTA_SIZE_MAX(blocks.size))
		return RC_BADVALUE;
	/* Changes come in bursts, so the room shrinks slowly. */
	m->expected = max_u32(m->expected - m->expected / 4, 2 * length);
	if (length > sent.size - WINDOWWIRE_LENGTH_SIZE)
		return RC_AGAIN;
	if (!delta_apply(m->disk + blocks.offset, blocks.size, m->in + WINDOWWIRE_LENGTH_SIZE,
			 length))
		return RC_BADVALUE;
	memcpy(blocks.data, m->disk + blocks.offset, blocks.size);
	memset(m->seen + blocks.offset / HEADWIRE_BLOCK_SIZE, true,
	       blocks.size / HEADWIRE_BLOCK_SIZE);
	return RC_OK;
}
