/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes and reads the values of the model as words of a trace line. */
#ifndef QARB_WIRE_TRACEVALUE_H
#define QARB_WIRE_TRACEVALUE_H

#include <string.h>

#include "model/action.h"
#include "model/event.h"
#include "wire/line_codec.h"

/* Write or read an enum by the names of its values. */
#define TRACEVALUE_ENUM(l, key, names, field)                                                      \
	do {                                                                                       \
		uint32_t number_ = (uint32_t)(field);                                              \
                                                                                                   \
		line_codec_key(l, key);                                                            \
		line_codec_name(l, names, sizeof(names) / sizeof((names)[0]), &number_);           \
		memcpy(&(field), &number_, sizeof(field));                                         \
		_Static_assert(sizeof(field) == sizeof(number_), "an enum of another width");      \
	} while (0)

/* in: ascending, whether the list must be sorted. A slot map is not, and has 0 for a free slot. */
void tracevalue_nodes(struct line_codec *l, const char *key, uint32_t *count, uint32_t *node_id,
		      uint32_t *votes, bool ascending);
void tracevalue_ring(struct line_codec *l, struct ring_id *r);
void tracevalue_policy(struct line_codec *l, struct policy *p);
void tracevalue_facts(struct line_codec *l, struct disk_facts *f);
void tracevalue_publication(struct line_codec *l, struct publication *p);
void tracevalue_poll(struct line_codec *l, struct event_poll *p);
void tracevalue_hello(struct line_codec *l, uint32_t *node_id, uint8_t *uuid, uint64_t *incarnation,
		      uint64_t *sequence);
void tracevalue_bridge(struct line_codec *l, struct bridge_facts *f);
void tracevalue_report(struct line_codec *l, struct evict_report *r);
void tracevalue_fencing(struct line_codec *l, struct fencing_seen *f);
void tracevalue_order(struct line_codec *l, struct action *a);
void tracevalue_log_event(struct line_codec *l, struct log_event *n);

#endif
