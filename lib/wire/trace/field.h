/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The fields of a line of the trace. Each function writes or reads, as line_codec.h describes. */
#ifndef QARB_WIRE_TRACE_FIELD_H
#define QARB_WIRE_TRACE_FIELD_H

#include "wire/trace/line.h"

#define NAMES(array) (array), ARRAY_SIZE(array)

/* An enum, by the names of its values.  returns: the value. */
uint32_t tracefield_enum(struct line_codec *l, const char *key, const char *const *names,
			 uint32_t count, uint32_t v);
void tracefield_ring(struct line_codec *l, struct ring_id *r);
/* A list of node ids as 1,2,3 or "-"; with votes as 1:1,2:1.
 * in: ascending, whether the list must be sorted. A slot map is not, and has 0 for a free slot. */
void tracefield_nodes(struct line_codec *l, const char *key, uint32_t *count, uint32_t *node_id,
		      uint32_t *votes, bool ascending);

/* --- pair.c: the events and actions of a pair with a qnetd */
void tracepair_hello(struct line_codec *l, struct pair_hello *h);
void tracepair_heard(struct line_codec *l, struct pair_heard *heard);
void tracepair_past(struct line_codec *l, struct pair_past *past);
void tracepair_votequorum(struct line_codec *l, struct pair_votequorum *v);
void tracepair_order(struct line_codec *l, struct qnet_order *order);
void tracepair_news(struct line_codec *l, struct qnet_news *news);

#endif
