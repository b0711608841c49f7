/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The report about Pacemaker, which the bridge's sync and the daemon's status both contain. */
#ifndef QARB_WIRE_PACEMAKERWIRE_H
#define QARB_WIRE_PACEMAKERWIRE_H

#include "model/report/pacemaker.h"
#include "wire/codec.h"

static inline void pacemakerwire_walk(struct codec *l, struct pacemaker_report *r)
{
	codec_bool(l, &r->quorum_ignored);
	codec_u64(l, &r->expected);
	codec_byte(l, &r->failed_count, NODES_MAX);
	for (uint32_t i = 0; i < r->failed_count && !l->failed; i++) {
		codec_u32(l, &r->failed[i].node_id);
		codec_u64(l, &r->failed[i].at_ms);
	}
}

#endif
