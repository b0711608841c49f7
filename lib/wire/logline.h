/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The text of a log event: its line in the log, and its sentence, which `qarbctl timeline` shows
 * too. Text that does not fit is cut off. */
#ifndef QARB_WIRE_LOGLINE_H
#define QARB_WIRE_LOGLINE_H

#include "model/config.h"
#include "model/report/log_event.h"

enum { SENTENCE_SIZE = 240, LOGLINE_SIZE = 2 * SENTENCE_SIZE };
#define SENTENCE_KEY " msg=\""

/* in: e, with an id below LOG_EVENT_COUNT.  returns: its row, or that row's variant. */
const struct log_event_type *logline_type(const struct log_event *e);
/* In all functions, c has the names of nodes and arbiters. Numbers stand in for missing names. */
void logline_format(char line[LOGLINE_SIZE], const struct log_event_record *r,
		    const struct config *c);

/* These functions append to the text. */
void sentence_of_event(char text[SENTENCE_SIZE], const struct log_event_record *r,
		       const struct config *c);
[[gnu::format(printf, 2, 3)]]
void sentence_add(char text[SENTENCE_SIZE], const char *format, ...);
void sentence_add_node(char text[SENTENCE_SIZE], const struct config *c, uint32_t node_id);
/* Without nodes, the prefix is left out too. */
void sentence_add_nodes(char text[SENTENCE_SIZE], const struct config *c, const char *prefix,
			const struct members *m);

#endif
