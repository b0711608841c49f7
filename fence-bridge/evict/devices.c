/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/devices.h"

#include <stdio.h>

#include "cib/cibfence.h"
#include "cib/cibusage.h"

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

static bool devices_is_started_elsewhere(const xmlNode *own, const char *id)
{
	for (CIBXML_EACH(state, own->parent, "node_state"))
		for (CIBXML_EACH(r, devices_history(state), "lrm_resource"))
			if (state != own && cibxml_has(r, "id", id) && devices_is_started(r))
				return true;
	return false;
}

static enum cibdevice_use devices_use(xmlHashTable *ids, const xmlNode *state, const char *id)
{
	const xmlNode *configuration = cibxml_child(state->parent->parent, "configuration");
	const xmlNode *node = cibusage_child_with(cibxml_child(configuration, "nodes"), "node",
						  "id", cibxml_id(state));

	if (ids == NULL || node == NULL || id == NULL)
		return CIBDEVICE_UNUSED;
	return cibdevice_use_for(ids, configuration, node, id);
}

/* A device is verified where it is started, so the fencer can use it there at once. */
static enum cibdevice_use devices_need(xmlHashTable *ids, const xmlNode *state, const char *id)
{
	enum cibdevice_use use = devices_use(ids, state, id);

	if (use != CIBDEVICE_ALTERNATIVE)
		return devices_is_started_elsewhere(state, id) ? CIBDEVICE_UNUSED : use;
	for (CIBXML_EACH(r, devices_history(state), "lrm_resource"))
		if (devices_use(ids, state, cibxml_id(r)) == CIBDEVICE_ALTERNATIVE &&
		    devices_is_started_elsewhere(state, cibxml_id(r)))
			return CIBDEVICE_UNUSED;
	return use;
}

/* A device that is moving, or has failed, is verified nowhere. It counts for each node. */
static void devices_read_node(xmlHashTable *ids, const xmlNode *state, struct devices *d)
{
	for (CIBXML_EACH(r, devices_history(state), "lrm_resource")) {
		struct started_device *s;

		if (!cibxml_has(r, "class", "stonith") || cibxml_id(r) == NULL ||
		    d->count == DEVICES_MAX)
			continue;
		if (!devices_is_started(r) && devices_is_started_elsewhere(state, cibxml_id(r)))
			continue;
		s = &d->started[d->count++];
		s->node_id = (uint32_t)cibvalue_number(cibxml_id(state), 0);
		(void)snprintf(s->id, sizeof(s->id), "%s", cibxml_id(r));
		s->need = devices_need(ids, state, s->id);
	}
}

void devices_read(const xmlNode *cib, struct devices *d)
{
	const xmlNode *configuration = cibxml_child(cib, "configuration");
	xmlHashTable *ids = cibxml_index(configuration);

	d->leave_running = ids != NULL && cibfence_leaves_running(ids, configuration);
	d->count = 0;
	for (CIBXML_EACH(state, cibxml_child(cib, "status"), "node_state"))
		devices_read_node(ids, state, d);
	xmlHashFree(ids, NULL);
}

bool devices_begin(const struct devices *d, uint32_t node_id, struct verification *v,
		   uint64_t now_ms)
{
	if (v->begin_ms != 0 && now_ms < v->begin_ms + DEVICES_AGAIN_MS)
		return false;
	memset(v, 0, sizeof(*v));
	for (uint32_t i = 0; i < d->count; i++) {
		if (d->started[i].node_id != node_id)
			continue;
		v->device[i].need = d->started[i].need;
		v->open++;
	}
	if (v->open != 0)
		v->begin_ms = now_ms;
	return v->open != 0;
}

bool devices_are_awaited(const struct verification *v, uint64_t now_ms)
{
	return v->open != 0 && now_ms < v->begin_ms + DEVICES_ANSWER_MS;
}

bool devices_are_missing(const struct verification *v)
{
	bool missing = false;

	for (const struct verified_device *d = v->device; d < v->device + DEVICES_MAX; d++) {
		if (d->need == CIBDEVICE_ALTERNATIVE && d->ok)
			return false;
		if (d->need != CIBDEVICE_UNUSED && !d->ok)
			missing = true;
	}
	return missing;
}
