/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/bytes.h"

bool bytes_all_zero(const uint8_t *p, size_t size)
{
	/* Compare each byte with the next one: memcmp() is much faster than a loop. */
	return size == 0 || (p[0] == 0 && memcmp(p, p + 1, size - 1) == 0);
}

void bytes_reader_init(struct bytes_reader *r, const uint8_t *data, size_t size)
{
	r->data = data;
	r->size = size;
	r->at = 0;
	r->failed = false;
}

/* returns: the next `size` bytes, or NULL once any call has failed. */
static const uint8_t *consume(struct bytes_reader *r, size_t size)
{
	const uint8_t *p;

	if (r->failed || size > r->size - r->at) {
		r->failed = true;
		return NULL;
	}
	p = r->data + r->at;
	r->at += size;
	return p;
}

uint8_t bytes_get_u8(struct bytes_reader *r)
{
	const uint8_t *p = consume(r, 1);

	return p ? *p : 0;
}

uint32_t bytes_get_u32(struct bytes_reader *r)
{
	const uint8_t *p = consume(r, 4);

	return p ? bytes_load_u32(p) : 0;
}

uint64_t bytes_get_u64(struct bytes_reader *r)
{
	const uint8_t *p = consume(r, 8);

	return p ? bytes_load_u64(p) : 0;
}

void bytes_get_raw(struct bytes_reader *r, void *out, size_t size)
{
	const uint8_t *p = consume(r, size);

	if (size == 0)
		return;
	if (p)
		memcpy(out, p, size);
	else
		memset(out, 0, size);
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
	w->data = data;
	w->size = size;
	w->at = 0;
	w->failed = false;
}

/* returns: space for the next `size` bytes, or NULL once any call has failed. */
static uint8_t *reserve(struct bytes_writer *w, size_t size)
{
	uint8_t *p;

	if (w->failed || size > w->size - w->at) {
		w->failed = true;
		return NULL;
	}
	p = w->data + w->at;
	w->at += size;
	return p;
}

void bytes_put_u8(struct bytes_writer *w, uint8_t v)
{
	uint8_t *p = reserve(w, 1);

	if (p)
		*p = v;
}

void bytes_put_u32(struct bytes_writer *w, uint32_t v)
{
	uint8_t *p = reserve(w, 4);

	if (p)
		bytes_store_u32(p, v);
}

void bytes_put_u64(struct bytes_writer *w, uint64_t v)
{
	uint8_t *p = reserve(w, 8);

	if (p)
		bytes_store_u64(p, v);
}

void bytes_put_raw(struct bytes_writer *w, const void *data, size_t size)
{
	uint8_t *p = reserve(w, size);

	if (p && size != 0)
		memcpy(p, data, size);
}
