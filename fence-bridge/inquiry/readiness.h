/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what would keep this node from taking over, and what no other node can see. */
#ifndef QARB_FENCE_BRIDGE_INQUIRY_READINESS_H
#define QARB_FENCE_BRIDGE_INQUIRY_READINESS_H

#include <stdint.h>

/* This waits for other programs.  in: question, what follows "ask " (client/inquiry.h).
 * returns: the message with the answer, for the caller to free. */
char *readiness_answer(const char *question, uint32_t own_node_id);

#endif
