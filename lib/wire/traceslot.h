/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wire: slots in a trace line, as the bytes that changed since the line before. */
#ifndef QARB_WIRE_TRACESLOT_H
#define QARB_WIRE_TRACESLOT_H

#include "model/event.h"
#include "wire/line_codec.h"

/* in and out: old, the slot of the line before; reading: it becomes the slot of this line.
 * in: s, the slot to write; reading: not used. */
void traceslot_walk(struct line_codec *l, struct slot *old, const struct slot *s);

/* The slots of a read.  in and out: last, NODES_MAX of them, what the reads before showed. */
void traceslot_read(struct slot_read *last, struct line_codec *l, struct event *e);
void traceslot_write(struct slot_read *last, struct line_codec *l, const struct event *e);

#endif
