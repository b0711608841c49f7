/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: one walk over the fields of a binary message that either writes or reads them, so that the
 * two directions cannot differ.  A message begins with a header of CODEC_HEADER_SIZE bytes
 * (magic, version, type, size of the whole message) and has no open end.
 */
#ifndef QARB_WIRE_CODEC_H
#define QARB_WIRE_CODEC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/rc.h"

enum { CODEC_HEADER_SIZE = 16 };

struct codec {
	uint32_t version; /* of the message */
	bool reading;
	bool failed; /* a value outside its range */
	struct bytes_reader r;
	struct bytes_writer w;
};

/* in: magic, 4 letters; out, borrowed until codec_end_write(). */
void codec_begin_write(struct codec *l, const char *magic, uint32_t version, uint32_t type,
		       uint8_t *out, size_t size);
/* returns: bytes written; 0: they did not fit or a value is outside its range. */
size_t codec_end_write(const struct codec *l);

/* in: oldest and newest, versions that are read; data, borrowed until codec_end_read().
 * out: l->version, also on RC_BADVERSION; type, as found, not judged.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADVALUE. */
RC_MUST_CHECK enum rc codec_begin_read(struct codec *l, const char *magic, uint32_t oldest,
				       uint32_t newest, const uint8_t *data, size_t size,
				       uint32_t *type);
/* returns: RC_OK: every byte was read and every value is in its range | RC_BADVALUE. */
RC_MUST_CHECK enum rc codec_end_read(const struct codec *l);

void codec_u32(struct codec *l, uint32_t *v);
void codec_u64(struct codec *l, uint64_t *v);
/* A number up to max, in one byte.  returns: it; 0 after a failure. */
uint32_t codec_small(struct codec *l, uint32_t v, uint32_t max);
void codec_bool(struct codec *l, bool *v);
/* A count up to max.
 * returns: the count; after a failure 0, so that no loop reads missing entries. */
uint32_t codec_count(struct codec *l, uint32_t *v, uint32_t max);
void codec_raw(struct codec *l, void *v, size_t size);
/* Length and letters, without the NUL; `size` bytes in memory, filled with zeros. */
void codec_text(struct codec *l, char *v, size_t size);

#define CODEC(l, field)                                                                            \
	_Generic((field), bool                                                                     \
		 : codec_bool, uint32_t                                                            \
		 : codec_u32, uint64_t                                                             \
		 : codec_u64)((l), &(field))

/* A value of an enum whose highest is `last`. */
#define CODEC_ENUM(l, type, field, last)                                                           \
	do {                                                                                       \
		uint32_t read_ = codec_small((l), (uint32_t)(field), (uint32_t)(last));            \
                                                                                                   \
		if ((l)->reading)                                                                  \
			(field) = (type)read_;                                                     \
	} while (0)

#endif
