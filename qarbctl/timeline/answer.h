/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The texts and fields that the output of history and timeline have in common. */
#ifndef QARBCTL_TIMELINE_ANSWER_H
#define QARBCTL_TIMELINE_ANSWER_H

#include "qarbctl/timeline/timeline.h"

/* All texts are as those of text_make(). */

/* returns: the name of the node or host that recorded the entry. */
const char *answer_source(const struct timeline *t, const struct timeline_entry *e);
/* in: text, the brief text or the meaning of the cause's group. */
const char *answer_fill(const struct timeline *t, const struct timeline_cause *c, const char *text);
/* returns: where to look for what the lines do not say; "" if they say it.
 * in: i, or nullptr for an obstacle. */
const char *answer_advice(const struct timeline *t, const struct timeline_cause *c,
			  const struct timeline_incident *i);
/* returns: the entry with which the incident began to show. */
const struct timeline_entry *answer_onset(const struct timeline_incident *i);
/* returns: the name of the local time zone at that time. */
const char *answer_zone(uint64_t at_ms);
/* Is there a node whose journal could have been read by ssh? */
bool answer_has_unasked(const struct timeline *t);
bool answer_is_asked(const struct timeline_question *q, const struct timeline_row *r);

void answer_print_gaps(const struct timeline *t);
void answer_emit_gaps(struct emit *e, const struct timeline *t);
void answer_emit_cause(struct emit *e, const struct timeline *t, const struct timeline_cause *c,
		       const struct timeline_incident *i);
/* The fields of an object that the caller has opened. */
void answer_emit_incident(struct emit *e, const struct timeline *t,
			  const struct timeline_incident *i);

#endif
