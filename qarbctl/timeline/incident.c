/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What several steps need to know about one incident. */
#include "qarbctl/timeline/timeline.h"

bool incident_is_fenced(const struct timeline_incident *i)
{
	return i->result != nullptr && i->result->yes;
}

bool incident_left_cleanly(const struct timeline *t, const struct timeline_incident *i)
{
	if (i->loss == nullptr)
		return i->exit != nullptr && i->exit->yes;
	return i->loss->side == SIDE_STAYS &&
	       (i->loss->silent & node_names_bit(t, i->node_id)) == 0;
}

bool incident_is_unexplained(const struct timeline_incident *i)
{
	return i->cause.group == phrase_with_code("unknown") && i->order == nullptr &&
	       i->request == nullptr && i->result == nullptr;
}

/* in: a, or nullptr. */
bool incident_same_ring(const struct timeline_entry *a, const struct timeline_entry *b)
{
	return a != nullptr && a->fact == FACT_RING && ring_same(&a->ring, &b->ring);
}

bool incident_same_event(const struct timeline_incident *a, const struct timeline_incident *b)
{
	if (a->before && b->before)
		return a->last_line->at_ms < b->boot->at_ms && b->last_line->at_ms < a->boot->at_ms;
	return a == b || (a->loss != nullptr && incident_same_ring(b->loss, a->loss));
}
