/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Slots in a trace line, as the bytes that changed since the previous line. */
#ifndef QARB_WIRE_TRACESLOT_H
#define QARB_WIRE_TRACESLOT_H

#include "model/event.h"
#include "wire/line_codec.h"

/* in: old, the previous content of the slot; reading replaces it with the new content.
 * in: s, the slot to write; not used when reading. */
void traceslot_walk(struct line_codec *l, struct slot *old, const struct slot *s);

/* The slots of a read event.  in and out: last, the NODES_MAX results of the previous reads. */
void traceslot_read(struct slot_read *last, struct line_codec *l, struct event *e);
void traceslot_write(struct slot_read *last, struct line_codec *l, const struct event *e);

#endif
