/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/witness/delta.h"

#include <string.h>

#include "wire/codec.h"

enum {
	DELTA_GAP = 3, /* fewer equal bytes than this cost no more than starting a new run */
	DELTA_STRIDE = 64,
	DELTA_NUMBER_BITS = 28,
};

bool delta_next_run(const uint8_t *before, const uint8_t *now, size_t size, size_t *start,
		    size_t *end)
{
	size_t at = *end;

	while (size - at >= DELTA_STRIDE && memcmp(before + at, now + at, DELTA_STRIDE) == 0)
		at += DELTA_STRIDE;
	while (at < size && before[at] == now[at])
		at++;
	for (*start = *end = at; at < size && at - *end < DELTA_GAP; at++) {
		if (before[at] != now[at])
			*end = at + 1;
	}
	return *start < size;
}

static size_t put_number(uint8_t *out, size_t value)
{
	size_t n = 0;

	for (; value >= 0x80; value >>= 7)
		out[n++] = (uint8_t)(value | 0x80);
	out[n] = (uint8_t)value;
	return n + 1;
}

size_t delta_encode(const uint8_t *before, const uint8_t *now, size_t size, uint8_t *out)
{
	size_t length = 0;
	size_t done = 0;

	if (memcmp(before, now, size) == 0)
		return 0;
	for (size_t start, end = 0; delta_next_run(before, now, size, &start, &end); done = end) {
		length += put_number(out + length, start - done);
		length += put_number(out + length, end - start);
		memcpy(out + length, now + start, end - start);
		length += end - start;
	}
	return length;
}

/* returns: SIZE_MAX if the number is cut off or too long. */
static size_t get_number(struct codec *r)
{
	size_t value = 0;

	for (unsigned int shift = 0; shift < DELTA_NUMBER_BITS; shift += 7) {
		uint32_t byte = codec_small(r, 0, UINT8_MAX);

		value |= (size_t)(byte & 0x7f) << shift;
		if (byte < 0x80)
			return r->failed ? SIZE_MAX : value;
	}
	return SIZE_MAX;
}

/* in: data, or nullptr to only check the delta. */
static bool walk_runs(uint8_t *data, size_t size, const uint8_t *delta, size_t length)
{
	struct codec r = codec_reader(delta, length);
	size_t at = 0;

	while (r.at < length) {
		size_t skip = get_number(&r);
		size_t count = get_number(&r);

		if (skip > size - at || count == 0 || count > size - at - skip ||
		    count > length - r.at)
			return false;
		if (data != nullptr)
			memcpy(data + at + skip, delta + r.at, count);
		at += skip + count;
		r.at += count;
	}
	return true;
}

bool delta_apply(uint8_t *data, size_t size, const uint8_t *delta, size_t length)
{
	return walk_runs(nullptr, size, delta, length) && walk_runs(data, size, delta, length);
}
