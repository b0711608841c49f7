/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/codec.h"

enum { MAGIC_SIZE = 4 };

static bool version_exists(const struct codec_format *format, uint32_t version)
{
	return version < 32 && (format->versions >> version & 1) != 0;
}

static void walk_header(struct codec *l, char *magic, uint32_t *size)
{
	codec_raw(l, magic, MAGIC_SIZE);
	codec_u32(l, &l->version);
	codec_u32(l, &l->type);
	codec_u32(l, size);
}

size_t codec_encode(const struct codec_format *format, uint32_t version, uint32_t type,
		    const void *value, uint8_t *out, size_t size)
{
	struct codec l = { .version = version, .type = type, .data = out, .size = size };
	uint32_t size_to_come = 0;

	if (!version_exists(format, version))
		return 0;
	walk_header(&l, (char *)(uintptr_t)format->magic, &size_to_come);
	format->walk(&l, (void *)(uintptr_t)value);
	if (l.failed)
		return 0;
	bytes_store_u32(out + CODEC_HEADER_SIZE - 4, (uint32_t)l.at);
	return l.at;
}

enum rc codec_decode(const struct codec_format *format, const uint8_t *data, size_t size,
		     uint32_t *version, void *value)
{
	struct codec l = codec_reader(data, size);
	char magic[MAGIC_SIZE];
	uint32_t stated_size = 0;

	walk_header(&l, magic, &stated_size);
	if (memcmp(magic, format->magic, sizeof(magic)) != 0)
		return RC_BADMAGIC;
	*version = l.version;
	if (!version_exists(format, l.version))
		return RC_BADVERSION;
	if (stated_size != size)
		return RC_BADVALUE;
	format->walk(&l, value);
	return codec_done(&l) ? RC_OK : RC_BADVALUE;
}

uint32_t codec_small(struct codec *l, uint32_t v, uint32_t max)
{
	uint8_t byte = (uint8_t)v;

	codec_raw(l, &byte, sizeof(byte));
	if (l->reading)
		v = byte;
	l->failed |= v > max;
	return v > max ? 0 : v;
}

void codec_bool(struct codec *l, bool *v)
{
	uint32_t read = codec_small(l, *v, 1);

	if (l->reading)
		*v = read != 0;
}

void codec_byte(struct codec *l, uint32_t *v, uint32_t max)
{
	uint32_t read = codec_small(l, *v, max);

	if (l->reading)
		*v = read;
}

void codec_text(struct codec *l, char *v, size_t size)
{
	uint32_t length = l->reading ? 0 : (uint32_t)strnlen(v, size);

	length = codec_small(l, length, (uint32_t)size - 1);
	if (l->reading)
		memset(v, 0, size);
	codec_raw(l, v, length);
	l->failed |= memchr(v, 0, length) != nullptr;
}
