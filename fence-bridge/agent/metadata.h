/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fence agent's metadata, in the format of FenceAgentAPI. */
#ifndef QARB_FENCE_BRIDGE_AGENT_METADATA_H
#define QARB_FENCE_BRIDGE_AGENT_METADATA_H

extern const char metadata_xml[];

#endif
