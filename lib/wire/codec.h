/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Encodes and decodes binary data. One function walks the fields in both directions, so the encoder
 * and the decoder cannot differ. A codec checks its bounds and remembers a failure, so the caller
 * only has to check once, at the end. Integers are little-endian.
 */
#ifndef QARB_WIRE_CODEC_H
#define QARB_WIRE_CODEC_H

#include "base/bytes.h"
#include "base/rc.h"

struct codec {
	uint8_t *data; /* borrowed */
	size_t size;
	size_t at;
	bool reading;
	bool failed; /* a value was out of range, or a field did not fit */
	uint32_t version;
	uint32_t type; /* of a message; the walk must validate it */
};

/* A message between the daemon and its clients begins with magic, version, type and total size. */
enum { CODEC_HEADER_SIZE = 16 };

struct codec_format {
	const char *magic; /* 4 characters */
	uint32_t versions; /* bit n is set if version n exists */
	/* When encoding, this function must not change the value. */
	void (*walk)(struct codec *l, void *value);
};

/* returns: the size of the message. 0 if it does not fit, if a value is out of range, or if the
 * version does not exist. */
size_t codec_encode(const struct codec_format *format, uint32_t version, uint32_t type,
		    const void *value, uint8_t *out, size_t size);
/* The caller has zeroed the value. *version is also set on RC_BADVERSION.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADVALUE (wrong size, or out of range). */
enum rc codec_decode(const struct codec_format *format, const uint8_t *data, size_t size,
		     uint32_t *version, void *value);

static inline struct codec codec_reader(const void *data, size_t size)
{
	return (struct codec){ .data = (uint8_t *)(uintptr_t)data, .size = size, .reading = true };
}

/* Were all fields valid, and did they fill the data exactly? */
static inline bool codec_done(const struct codec *l)
{
	return !l->failed && l->at == l->size;
}

/* returns: the place of the next field. nullptr if it does not fit, and then no later field
 * does. */
static inline uint8_t *codec_next(struct codec *l, size_t size)
{
	if (size > l->size - l->at) {
		l->failed = true;
		l->size = l->at;
		return nullptr;
	}
	l->at += size;
	return l->data + l->at - size;
}

/* A field that does not fit reads as zeros. */
static inline void codec_raw(struct codec *l, void *v, size_t size)
{
	uint8_t *field = codec_next(l, size);

	if (field != nullptr)
		memcpy(l->reading ? v : field, l->reading ? field : v, size);
	else if (l->reading)
		memset(v, 0, size);
}

static inline void codec_u32(struct codec *l, uint32_t *v)
{
	uint8_t *field = codec_next(l, sizeof(*v));

	if (l->reading)
		*v = field != nullptr ? bytes_load_u32(field) : 0;
	else if (field != nullptr)
		bytes_store_u32(field, *v);
}

static inline void codec_u64(struct codec *l, uint64_t *v)
{
	uint8_t *field = codec_next(l, sizeof(*v));

	if (l->reading)
		*v = field != nullptr ? bytes_load_u64(field) : 0;
	else if (field != nullptr)
		bytes_store_u64(field, *v);
}

/* Reserved bytes. They are written as zeros, and must be zeros when they are read. */
static inline void codec_zeros(struct codec *l, size_t size)
{
	uint8_t *field = codec_next(l, size);

	if (field != nullptr && l->reading)
		l->failed |= !bytes_all_zero(field, size);
	else if (field != nullptr)
		memset(field, 0, size);
}

/* A number up to max, in one byte. returns: the number, or 0 if it is out of range. */
uint32_t codec_small(struct codec *l, uint32_t v, uint32_t max);
void codec_bool(struct codec *l, bool *v);
/* The same for a count or an enum. A loop over a count must also end when the codec has failed. */
void codec_byte(struct codec *l, uint32_t *v, uint32_t max);
/* A string as its length and its characters. When decoding, the rest of the buffer is zeroed. */
void codec_text(struct codec *l, char *v, size_t size);

#define CODEC(l, field)                                                                            \
	_Generic((field), bool: codec_bool, uint32_t: codec_u32, uint64_t: codec_u64)((l), &(field))

#endif
