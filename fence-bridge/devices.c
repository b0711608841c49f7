/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/devices.h"

#include <stdio.h>

/* The entry "ID_last_0" has the last operation that does not recur. */
static bool devices_is_started(const xmlNode *resource)
{
	for (CIBXML_EACH(op, resource, "lrm_rsc_op")) {
		if (cibxml_id(op) != NULL && strstr(cibxml_id(op), "_last_0") != NULL)
			return cibxml_has(op, "rc-code", "0") &&
			       !cibxml_has(op, "operation", "stop");
	}
	return false;
}

static const xmlNode *devices_history(const xmlNode *state)
{
	return cibxml_child(cibxml_child(state, "lrm"), "lrm_resources");
}

static bool devices_is_started_anywhere(const xmlNode *status, const char *id)
{
	for (CIBXML_EACH(state, status, "node_state"))
		for (CIBXML_EACH(r, devices_history(state), "lrm_resource"))
			if (cibxml_has(r, "id", id) && devices_is_started(r))
				return true;
	return false;
}

/* A device that is moving, or has failed, is verified nowhere. It counts for each node. */
static void devices_read_node(const xmlNode *state, struct devices *d)
{
	for (CIBXML_EACH(r, devices_history(state), "lrm_resource")) {
		struct started_device *s;

		if (!cibxml_has(r, "class", "stonith") || cibxml_id(r) == NULL ||
		    d->count == DEVICES_MAX)
			continue;
		if (!devices_is_started(r) &&
		    devices_is_started_anywhere(state->parent, cibxml_id(r)))
			continue;
		s = &d->started[d->count++];
		s->node_id = (uint32_t)cibvalue_number(cibxml_id(state), 0);
		(void)snprintf(s->id, sizeof(s->id), "%s", cibxml_id(r));
	}
}

void devices_read(const xmlNode *cib, struct devices *d)
{
	d->count = 0;
	for (CIBXML_EACH(state, cibxml_child(cib, "status"), "node_state"))
		devices_read_node(state, d);
}

bool devices_begin(const struct devices *d, uint32_t node_id, struct verification *v,
		   uint64_t now_ms)
{
	if (v->begin_ms != 0 && now_ms < v->begin_ms + DEVICES_AGAIN_MS)
		return false;
	v->open = 0;
	for (uint32_t i = 0; i < d->count; i++)
		v->open += d->started[i].node_id == node_id;
	if (v->open != 0)
		v->begin_ms = now_ms;
	return v->open != 0;
}

bool devices_are_awaited(const struct verification *v, uint64_t now_ms)
{
	return v->open != 0 && now_ms < v->begin_ms + DEVICES_ANSWER_MS;
}
