/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What history and timeline print about the services of a row. */
#ifndef QARBCTL_TIMELINE_AWAY_H
#define QARBCTL_TIMELINE_AWAY_H

#include "qarbctl/timeline/timeline.h"

/* All texts are as those of text_make(). */

/* Does the cause of this row come from the records, and not from the logs? */
bool away_explains(const struct timeline_row *r);
/* These describe the kind of a row that has outages, in a few words and in a sentence. */
const char *away_brief(const struct timeline_row *r);
const char *away_meaning(const struct timeline_row *r);
/* A shutdown is not planned any more if the node is lost before it ends. */
enum outage_class away_class(const struct timeline *t, const struct timeline_row *r);
/* returns: the names of the first `most` services, and the number of the others. */
const char *away_services(const struct timeline_row *r, size_t most);
const char *away_length(const struct timeline_row *r);
/* returns: an upper bound, rounded up. */
const char *away_seconds(uint64_t ms);

/* Print the services, the time, and where it went. */
void away_print(const struct timeline_row *r);
/* The object "away" of an incident. */
void away_emit(struct emit *e, const struct timeline_row *r);
/* An element of the list "outages". */
void away_emit_outage(struct emit *e, const struct timeline *t, const struct timeline_row *r);

#endif
