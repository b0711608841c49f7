/* SPDX-License-Identifier: GPL-2.0-or-later */
/* CRC-32C (Castagnoli), as in iSCSI (RFC 3720): the checksum of "123456789" is 0xe3069283. */
#ifndef QARB_BASE_CRC32C_H
#define QARB_BASE_CRC32C_H

#include <stddef.h>
#include <stdint.h>

uint32_t crc32c_sum(const void *data, size_t size);

#endif
