/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Little-endian integers in byte buffers.
 *
 * bytes_load_*() and bytes_store_*() are for fixed offsets whose bounds are checked at compile
 * time. Data of variable length goes through a reader or a writer. Both check their bounds and
 * remember a failure, so the caller only has to check once, at the end.
 */
#ifndef QARB_BASE_BYTES_H
#define QARB_BASE_BYTES_H

#include <endian.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

static inline uint32_t bytes_load_u32(const uint8_t *p)
{
	uint32_t v;

	memcpy(&v, p, sizeof(v));
	return le32toh(v);
}

static inline uint64_t bytes_load_u64(const uint8_t *p)
{
	uint64_t v;

	memcpy(&v, p, sizeof(v));
	return le64toh(v);
}

static inline void bytes_store_u32(uint8_t *p, uint32_t v)
{
	v = htole32(v);
	memcpy(p, &v, sizeof(v));
}

static inline void bytes_store_u64(uint8_t *p, uint64_t v)
{
	v = htole64(v);
	memcpy(p, &v, sizeof(v));
}

bool bytes_all_zero(const uint8_t *p, size_t size);

struct bytes_reader {
	const uint8_t *data; /* borrowed */
	size_t size;
	size_t at;
	bool failed; /* a read went past the end; all later reads return 0 */
};

struct bytes_writer {
	uint8_t *data; /* borrowed */
	size_t size;
	size_t at;
	bool failed; /* a write did not fit; later writes do nothing */
};

void bytes_reader_init(struct bytes_reader *r, const uint8_t *data, size_t size);
uint8_t bytes_get_u8(struct bytes_reader *r);
uint32_t bytes_get_u32(struct bytes_reader *r);
uint64_t bytes_get_u64(struct bytes_reader *r);
/* out: size bytes; zeros after a failure. */
void bytes_get_raw(struct bytes_reader *r, void *out, size_t size);
/* Read a field of `size` bytes that holds a string padded with zeros. The read fails if the field
 * has no NUL, or has any other byte after the NUL. */
void bytes_get_text(struct bytes_reader *r, char *out, size_t size);
/* returns: whether all reads succeeded and all input was consumed. */
bool bytes_reader_done(const struct bytes_reader *r);

void bytes_writer_init(struct bytes_writer *w, uint8_t *data, size_t size);
void bytes_put_u8(struct bytes_writer *w, uint8_t v);
void bytes_put_u32(struct bytes_writer *w, uint32_t v);
void bytes_put_u64(struct bytes_writer *w, uint64_t v);
void bytes_put_raw(struct bytes_writer *w, const void *data, size_t size);

#endif
