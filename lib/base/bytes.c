/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/bytes.h"

bool bytes_all_zero(const uint8_t *p, size_t size)
{
	/* Compare each byte with the next one: memcmp() is much faster than a loop. */
	return size == 0 || (p[0] == 0 && memcmp(p, p + 1, size - 1) == 0);
}

void bytes_reader_init(struct bytes_reader *r, const uint8_t *data, size_t size)
{
	*r = (struct bytes_reader){ .data = data, .size = size };
}

void bytes_get_raw(struct bytes_reader *r, void *out, size_t size)
{
	r->failed = r->failed || size > r->size - r->at;
	if (size != 0 && r->failed) {
		memset(out, 0, size);
	} else if (size != 0) {
		memcpy(out, r->data + r->at, size);
		r->at += size;
	}
}

uint8_t bytes_get_u8(struct bytes_reader *r)
{
	uint8_t v;

	bytes_get_raw(r, &v, sizeof(v));
	return v;
}

uint32_t bytes_get_u32(struct bytes_reader *r)
{
	uint32_t v;

	bytes_get_raw(r, &v, sizeof(v));
	return le32toh(v);
}

uint64_t bytes_get_u64(struct bytes_reader *r)
{
	uint64_t v;

	bytes_get_raw(r, &v, sizeof(v));
	return le64toh(v);
}

void bytes_get_text(struct bytes_reader *r, char *out, size_t size)
{
	size_t length;

	bytes_get_raw(r, out, size);
	if (r->failed || size == 0)
		return;
	length = strnlen(out, size);
	if (length == size || !bytes_all_zero((const uint8_t *)out + length, size - length)) {
		r->failed = true;
		memset(out, 0, size);
	}
}

bool bytes_reader_done(const struct bytes_reader *r)
{
	return !r->failed && r->at == r->size;
}

void bytes_writer_init(struct bytes_writer *w, uint8_t *data, size_t size)
{
	*w = (struct bytes_writer){ .data = data, .size = size };
}

void bytes_put_raw(struct bytes_writer *w, const void *data, size_t size)
{
	w->failed = w->failed || size > w->size - w->at;
	if (size != 0 && !w->failed) {
		memcpy(w->data + w->at, data, size);
		w->at += size;
	}
}

void bytes_put_u8(struct bytes_writer *w, uint8_t v)
{
	bytes_put_raw(w, &v, sizeof(v));
}

void bytes_put_u32(struct bytes_writer *w, uint32_t v)
{
	v = htole32(v);
	bytes_put_raw(w, &v, sizeof(v));
}

void bytes_put_u64(struct bytes_writer *w, uint64_t v)
{
	v = htole64(v);
	bytes_put_raw(w, &v, sizeof(v));
}
