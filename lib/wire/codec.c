/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/codec.h"

#include <string.h>

enum { MAGIC_SIZE = 4 };

void codec_begin_write(struct codec *l, const char *magic, uint32_t version, uint32_t type,
		       uint8_t *out, size_t size)
{
	memset(l, 0, sizeof(*l));
	l->version = version;
	bytes_writer_init(&l->w, out, size);
	bytes_put_raw(&l->w, magic, MAGIC_SIZE);
	bytes_put_u32(&l->w, version);
	bytes_put_u32(&l->w, type);
	/* The size, still to be filled in. */
	bytes_put_u32(&l->w, 0);
}

size_t codec_end_write(const struct codec *l)
{
	if (l->failed || l->w.failed)
		return 0;
	bytes_store_u32(l->w.data + CODEC_HEADER_SIZE - 4, (uint32_t)l->w.at);
	return l->w.at;
}

enum rc codec_begin_read(struct codec *l, const char *magic, uint32_t oldest, uint32_t newest,
			 const uint8_t *data, size_t size, uint32_t *type)
{
	uint8_t found[MAGIC_SIZE];

	memset(l, 0, sizeof(*l));
	l->reading = true;
	bytes_reader_init(&l->r, data, size);
	bytes_get_raw(&l->r, found, sizeof(found));
	if (memcmp(found, magic, sizeof(found)) != 0)
		return RC_BADMAGIC;
	l->version = bytes_get_u32(&l->r);
	if (l->version < oldest || l->version > newest)
		return RC_BADVERSION;
	*type = bytes_get_u32(&l->r);
	return bytes_get_u32(&l->r) == size ? RC_OK : RC_BADVALUE;
}

enum rc codec_end_read(const struct codec *l)
{
	return !l->failed && bytes_reader_done(&l->r) ? RC_OK : RC_BADVALUE;
}

void codec_u32(struct codec *l, uint32_t *v)
{
	if (l->reading)
		*v = bytes_get_u32(&l->r);
	else
		bytes_put_u32(&l->w, *v);
}

void codec_u64(struct codec *l, uint64_t *v)
{
	if (l->reading)
		*v = bytes_get_u64(&l->r);
	else
		bytes_put_u64(&l->w, *v);
}

uint32_t codec_small(struct codec *l, uint32_t v, uint32_t max)
{
	if (l->reading)
		v = bytes_get_u8(&l->r);
	if (v > max) {
		l->failed = true;
		v = 0;
	}
	if (!l->reading)
		bytes_put_u8(&l->w, (uint8_t)v);
	return v;
}

void codec_bool(struct codec *l, bool *v)
{
	uint32_t read = codec_small(l, *v, 1);

	if (l->reading)
		*v = read != 0;
}

uint32_t codec_count(struct codec *l, uint32_t *v, uint32_t max)
{
	uint32_t count = codec_small(l, *v, max);

	if (l->reading)
		*v = count;
	return l->failed ? 0 : count;
}

void codec_raw(struct codec *l, void *v, size_t size)
{
	if (l->reading)
		bytes_get_raw(&l->r, v, size);
	else
		bytes_put_raw(&l->w, v, size);
}

void codec_text(struct codec *l, char *v, size_t size)
{
	uint32_t length = l->reading ? 0 : (uint32_t)strnlen(v, size);

	length = codec_small(l, length, (uint32_t)size - 1);
	if (!l->reading) {
		bytes_put_raw(&l->w, v, length);
		return;
	}
	memset(v, 0, size);
	bytes_get_raw(&l->r, v, length);
	if (memchr(v, 0, length))
		l->failed = true;
}
