/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: one walk over the fields of a line of text that either writes or reads them, so that the
 * two directions cannot differ. Numbers have only one spelling (no leading zeros, no signs, lower
 * case), and keys have only one order. So a line that was read is written again exactly as it was.
 */
#ifndef QARB_WIRE_LINE_CODEC_H
#define QARB_WIRE_LINE_CODEC_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct line_codec {
	bool reading;
	bool failed;	/* from here on nothing is written, and everything read is 0 */
	char *out;	/* writing: borrowed */
	const char *in; /* reading: borrowed */
	size_t size;
	size_t at; /* reading and failed: the byte that was not expected */
};

struct line_codec line_codec_writer(char *out, size_t size);
struct line_codec line_codec_reader(const char *in, size_t size);

/* Exactly this text. */
void line_codec_text(struct line_codec *l, const char *text);
/* Reading: whether the next bytes are this text; if so they are skipped. Writing: writes the text
 * if `write` is true.
 * returns: whether the text is there. */
bool line_codec_option(struct line_codec *l, const char *text, bool write);
/* A decimal number up to max, without a key. */
void line_codec_number(struct line_codec *l, uint64_t *v, uint64_t max);
/* The same for a field of a narrower type.  returns: v when writing, the number when reading. */
uint32_t line_codec_small(struct line_codec *l, uint64_t v, uint32_t max);
/* A hexadecimal number without a key and without 0x. */
void line_codec_number_hex(struct line_codec *l, uint64_t *v, uint64_t max);
/* `size` bytes as two hexadecimal digits each. */
void line_codec_bytes(struct line_codec *l, uint8_t *v, size_t size);
/* One of count names; entries that are NULL are spelt with their number: "#12". */
void line_codec_name(struct line_codec *l, const char *const *names, uint32_t count, uint32_t *v);

/* The same as " key=value". */
void line_codec_u64(struct line_codec *l, const char *key, uint64_t *v);
void line_codec_hex(struct line_codec *l, const char *key, uint64_t *v);
void line_codec_u32(struct line_codec *l, const char *key, uint32_t *v);
void line_codec_bool(struct line_codec *l, const char *key, bool *v);
void line_codec_key(struct line_codec *l, const char *key);

/* Nothing may follow.  returns: whether all is well. */
bool line_codec_end(struct line_codec *l);

#endif
