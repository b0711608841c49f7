/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "base/crc32c.h"

#include "base/bytes.h"
#include "base/util.h"

/* The usual table has an entry for each byte. A CRC is linear, so that entry is the XOR of the
 * entries for the two halves of the byte. */
static const uint32_t low_half[16] = {
	0x00000000, 0xf26b8303, 0xe13b70f7, 0x1350f3f4, 0xc79a971f, 0x35f1141c,
	0x26a1e7e8, 0xd4ca64eb, 0x8ad958cf, 0x78b2dbcc, 0x6be22838, 0x9989ab3b,
	0x4d43cfd0, 0xbf284cd3, 0xac78bf27, 0x5e133c24,
};
static const uint32_t high_half[16] = {
	0x00000000, 0x105ec76f, 0x20bd8ede, 0x30e349b1, 0x417b1dbc, 0x5125dad3,
	0x61c69362, 0x7198540d, 0x82f63b78, 0x92a8fc17, 0xa24bb5a6, 0xb21572c9,
	0xc38d26c4, 0xd3d3e1ab, 0xe330a81a, 0xf36e6f75,
};

enum { CRC_CHUNK = 32 };

/* Zeros only multiply the remainder by a power of x. Entry i is that power for 2^i chunks. */
static const uint32_t zeros_factor[] = {
	0x510ac59a, 0xb82be955, 0xb8fdb1e7, 0x88e56f72, 0x74c360a4, 0xe4172b16, 0x0d65762a,
};

static uint32_t add_bytes(uint32_t crc, const uint8_t *p, size_t size)
{
	for (; size != 0; p++, size--) {
		crc ^= *p;
		crc = crc >> 8 ^ low_half[crc & 15] ^ high_half[crc >> 4 & 15];
	}
	return crc;
}

/* The product of two polynomials, modulo that of the CRC. The highest bit stands for x^0. */
static uint32_t multiply(uint32_t a, uint32_t b)
{
	uint32_t product = 0;

	for (; b != 0; b <<= 1) {
		product ^= a & -(b >> 31);
		a = a >> 1 ^ (0x82f63b78 & -(a & 1));
	}
	return product;
}

static bool chunk_is_zero(const uint8_t *p)
{
	return (bytes_load_u64(p) | bytes_load_u64(p + 8) | bytes_load_u64(p + 16) |
		bytes_load_u64(p + 24)) == 0;
}

/* A block of a quorum disk is mostly zeros, so runs of zeros are skipped. */
uint32_t crc32c_sum_portable(const void *data, size_t size)
{
	const uint8_t *p = data;
	uint32_t crc = UINT32_MAX;

	while (size != 0) {
		uint32_t run = 0;
		size_t n;

		for (; run + 1 < 1u << ARRAY_SIZE(zeros_factor) && size >= CRC_CHUNK &&
		       chunk_is_zero(p);
		     run++) {
			p += CRC_CHUNK;
			size -= CRC_CHUNK;
		}
		for (uint32_t i = 0; run != 0; i++, run >>= 1)
			crc = (run & 1) != 0 ? multiply(crc, zeros_factor[i]) : crc;
		n = size < CRC_CHUNK ? size : CRC_CHUNK;
		crc = add_bytes(crc, p, n);
		p += n;
		size -= n;
	}
	return ~crc;
}

#if defined(__x86_64__)
__attribute__((target("sse4.2"))) static uint32_t sum_sse42(const uint8_t *p, size_t size)
{
	uint64_t crc = UINT32_MAX;

	for (; size >= 8; p += 8, size -= 8)
		crc = __builtin_ia32_crc32di(crc, bytes_load_u64(p));
	for (; size != 0; p++, size--)
		crc = __builtin_ia32_crc32qi((uint32_t)crc, *p);
	return ~(uint32_t)crc;
}
#endif

uint32_t crc32c_sum(const void *data, size_t size)
{
#if defined(__x86_64__)
	if (__builtin_cpu_supports("sse4.2"))
		return sum_sse42(data, size);
#endif
	return crc32c_sum_portable(data, size);
}
