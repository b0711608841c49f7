/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Struct policy in IPC and in the trace. The table of keys defines the fields and their order. */
#ifndef QARB_WIRE_POLICYWIRE_H
#define QARB_WIRE_POLICYWIRE_H

#include "model/config.h"
#include "wire/codec.h"
#include "wire/line_codec.h"

/* Write or read the members that the version of the message has. */
void policywire_walk(struct codec *l, struct policy *p);
void policywire_trace(struct line_codec *l, struct policy *p);

#endif
