/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Reads or writes the fields of a line of text. The same function does both, so the two
 * directions cannot differ. A number has only one spelling (no leading zeros, no sign, lower case),
 * and the keys have a fixed order. So a line that was read is written again unchanged.
 */
#ifndef QARB_WIRE_LINE_CODEC_H
#define QARB_WIRE_LINE_CODEC_H

#include <stddef.h>
#include <stdint.h>

struct line_codec {
	bool reading;
	bool failed;	/* once set, nothing more is written and all reads give 0 */
	char *out;	/* writing: borrowed */
	const char *in; /* reading: borrowed */
	size_t size;
	size_t at; /* the position; after a failed read, that of the unexpected byte */
};

struct line_codec line_codec_writer(char *out, size_t size);
struct line_codec line_codec_reader(const char *in, size_t size);

/* Write this text, or require it when reading. */
void line_codec_text(struct line_codec *l, const char *text);
/* Optional text. It is written if `write` is true. When reading, it is skipped if it comes next.
 * returns: whether the text is present. */
bool line_codec_option(struct line_codec *l, const char *text, bool write);
/* A number up to max, in base 10 or 16, without a key and without 0x.
 * returns: v when writing, the number when reading. */
uint64_t line_codec_number(struct line_codec *l, uint64_t v, uint64_t max, uint32_t base);
/* The same for a decimal number of at most 32 bits. */
uint32_t line_codec_small(struct line_codec *l, uint32_t v, uint32_t max);
/* `size` bytes as two hexadecimal digits each. */
void line_codec_bytes(struct line_codec *l, uint8_t *v, size_t size);
/* The name of an enum value. A value whose name is nullptr is written as its number: "#12". */
uint32_t line_codec_name(struct line_codec *l, const char *const *names, uint32_t count,
			 uint32_t v);

/* These functions handle " key=value". line_codec_key() handles only " key=". */
void line_codec_u64(struct line_codec *l, const char *key, uint64_t *v);
void line_codec_hex(struct line_codec *l, const char *key, uint64_t *v);
void line_codec_u32(struct line_codec *l, const char *key, uint32_t *v);
void line_codec_bool(struct line_codec *l, const char *key, bool *v);
void line_codec_key(struct line_codec *l, const char *key);

/* Require the end of the line.  returns: whether the whole line was valid. */
bool line_codec_end(struct line_codec *l);

#endif
