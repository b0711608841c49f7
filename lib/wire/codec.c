/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/codec.h"

#include <string.h>

enum { MAGIC_SIZE = 4 };

static bool version_exists(const struct codec_format *format, uint32_t version)
{
	return version < 32 && (format->versions >> version & 1) != 0;
}

size_t codec_encode(const struct codec_format *format, uint32_t version, uint32_t type,
		    const void *value, uint8_t *out, size_t size)
{
	struct codec l = { .version = version, .type = type };

	if (!version_exists(format, version))
		return 0;
	bytes_writer_init(&l.w, out, size);
	bytes_put_raw(&l.w, format->magic, MAGIC_SIZE);
	bytes_put_u32(&l.w, version);
	bytes_put_u32(&l.w, type);
	bytes_put_u32(&l.w, 0); /* the size, filled in below */
	format->walk(&l, (void *)(uintptr_t)value);
	if (l.failed || l.w.failed)
		return 0;
	bytes_store_u32(out + CODEC_HEADER_SIZE - 4, (uint32_t)l.w.at);
	return l.w.at;
}

enum rc codec_decode(const struct codec_format *format, const uint8_t *data, size_t size,
		     uint32_t *version, void *value)
{
	struct codec l = { .reading = true };
	uint8_t magic[MAGIC_SIZE];

	bytes_reader_init(&l.r, data, size);
	bytes_get_raw(&l.r, magic, sizeof(magic));
	if (memcmp(magic, format->magic, sizeof(magic)) != 0)
		return RC_BADMAGIC;
	*version = l.version = bytes_get_u32(&l.r);
	if (!version_exists(format, l.version))
		return RC_BADVERSION;
	l.type = bytes_get_u32(&l.r);
	if (bytes_get_u32(&l.r) != size)
		return RC_BADVALUE;
	format->walk(&l, value);
	return !l.failed && bytes_reader_done(&l.r) ? RC_OK : RC_BADVALUE;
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
