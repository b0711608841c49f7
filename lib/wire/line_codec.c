/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/line_codec.h"

#include <string.h>

static const char digits[] = "0123456789abcdef";

struct line_codec line_codec_writer(char *out, size_t size)
{
	return (struct line_codec){ .out = out, .size = size };
}

struct line_codec line_codec_reader(const char *in, size_t size)
{
	return (struct line_codec){ .reading = true, .in = in, .size = size };
}

static void write_text(struct line_codec *l, const char *p, size_t size)
{
	if (l->failed || size > l->size - l->at) {
		l->failed = true;
		return;
	}
	memcpy(l->out + l->at, p, size);
	l->at += size;
}

void line_codec_text(struct line_codec *l, const char *text)
{
	if (!l->reading) {
		write_text(l, text, strlen(text));
		return;
	}
	/* Compare byte by byte, so that `at` stops at the unexpected byte. */
	for (; *text && !l->failed; text++) {
		if (l->at < l->size && l->in[l->at] == *text)
			l->at++;
		else
			l->failed = true;
	}
}

bool line_codec_option(struct line_codec *l, const char *text, bool write)
{
	size_t size = strlen(text);
	bool present = write;

	if (l->reading)
		present = !l->failed && size <= l->size - l->at &&
			  memcmp(l->in + l->at, text, size) == 0;
	if (present)
		line_codec_text(l, text);
	return present;
}

/* returns: the value of the next character, or `base` if there is no digit to read. */
static uint32_t next_digit(const struct line_codec *l, uint32_t base)
{
	const char *digit = !l->failed && l->at < l->size ? memchr(digits, l->in[l->at], base)
							  : nullptr;

	return digit != nullptr ? (uint32_t)(digit - digits) : base;
}

static uint64_t read_number(struct line_codec *l, uint64_t max, uint32_t base)
{
	size_t begin = l->at;
	uint64_t value = 0;

	for (uint32_t digit; (digit = next_digit(l, base)) < base; l->at++) {
		/* Reject leading zeros, so that each number has only one spelling. */
		if ((l->at != begin && value == 0) || digit > max || value > (max - digit) / base) {
			l->failed = true;
			break;
		}
		value = value * base + digit;
	}
	l->failed |= l->at == begin;
	return l->failed ? 0 : value;
}

static void write_number(struct line_codec *l, uint64_t v, uint32_t base)
{
	char text[20];
	size_t at = sizeof(text);

	do {
		text[--at] = digits[v % base];
		v /= base;
	} while (v != 0);
	write_text(l, text + at, sizeof(text) - at);
}

uint64_t line_codec_number(struct line_codec *l, uint64_t v, uint64_t max, uint32_t base)
{
	if (l->reading)
		return read_number(l, max, base);
	write_number(l, v, base);
	return v;
}

uint32_t line_codec_small(struct line_codec *l, uint32_t v, uint32_t max)
{
	return (uint32_t)line_codec_number(l, v, max, 10);
}

static uint32_t read_hex_digit(struct line_codec *l)
{
	uint32_t v = next_digit(l, 16);

	l->failed |= v == 16;
	l->at += !l->failed;
	return v;
}

void line_codec_bytes(struct line_codec *l, uint8_t *v, size_t size)
{
	for (size_t i = 0; i < size; i++) {
		if (l->reading) {
			uint32_t high = read_hex_digit(l), low = read_hex_digit(l);

			v[i] = l->failed ? 0 : (uint8_t)(high << 4 | low);
		} else {
			write_text(l, (const char[]){ digits[v[i] >> 4], digits[v[i] & 15] }, 2);
		}
	}
}

static bool is_name_char(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

uint32_t line_codec_name(struct line_codec *l, const char *const *names, uint32_t count, uint32_t v)
{
	size_t size = 0;

	if (l->failed || (!l->reading && v >= count)) {
		l->failed = true;
		return 0;
	}
	if (line_codec_option(l, "#", !l->reading && names[v] == nullptr)) {
		v = line_codec_small(l, v, count - 1);
		l->failed |= names[v] != nullptr;
		return v;
	}
	if (!l->reading) {
		line_codec_text(l, names[v]);
		return v;
	}
	while (l->at + size < l->size && is_name_char(l->in[l->at + size]))
		size++;
	for (uint32_t i = 0; i < count; i++) {
		if (names[i] && strlen(names[i]) == size &&
		    memcmp(names[i], l->in + l->at, size) == 0) {
			l->at += size;
			return i;
		}
	}
	l->failed = true;
	return 0;
}

void line_codec_key(struct line_codec *l, const char *key)
{
	line_codec_text(l, " ");
	line_codec_text(l, key);
	line_codec_text(l, "=");
}

void line_codec_u64(struct line_codec *l, const char *key, uint64_t *v)
{
	line_codec_key(l, key);
	*v = line_codec_number(l, *v, UINT64_MAX, 10);
}

void line_codec_hex(struct line_codec *l, const char *key, uint64_t *v)
{
	line_codec_key(l, key);
	line_codec_text(l, "0x");
	*v = line_codec_number(l, *v, UINT64_MAX, 16);
}

void line_codec_u32(struct line_codec *l, const char *key, uint32_t *v)
{
	line_codec_key(l, key);
	*v = line_codec_small(l, *v, UINT32_MAX);
}

void line_codec_bool(struct line_codec *l, const char *key, bool *v)
{
	line_codec_key(l, key);
	*v = line_codec_small(l, *v, 1) != 0;
}

bool line_codec_end(struct line_codec *l)
{
	if (l->reading && l->at < l->size)
		l->failed = true;
	return !l->failed;
}
