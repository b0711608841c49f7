/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A read or a write of an arbiter with slots. */
#ifndef QARB_ARBITER_TRANSFER_H
#define QARB_ARBITER_TRANSFER_H

#include <stdint.h>

struct transfer {
	void *data;
	uint32_t size;
	uint64_t offset;
};

#endif
