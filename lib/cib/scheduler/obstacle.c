/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/obstacle.h"

#include <stdio.h>

#include "cib/fencing/device.h"
#include "cib/location.h"
#include "cib/scheduler/score.h"

/* The id of such a ban goes on with "KIND-NODEID-RESOURCE". */
#define REPORTED_PREFIX "qarb-reported-"

/* If n is an obstacle of one kind, remove its effect, describe it in o and return true. */
typedef bool remover(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o);

static void cibobstacle_describe(struct cibobstacle *o, enum cibobstacle_kind kind,
				 const char *name, const char *owner)
{
	o->kind = kind;
	(void)snprintf(o->name, sizeof(o->name), "%s", name != nullptr ? name : "");
	(void)snprintf(o->owner, sizeof(o->owner), "%s", owner != nullptr ? owner : "");
}

/* Set the negative scores of a constraint, and of its rules and sets, to 0.
 * in: n, any element; prefix, of its id. returns: whether there were any. */
static bool cibobstacle_clear(const struct cibservices_cluster *c, xmlNode *n, const char *prefix)
{
	bool found = false;

	if (!cibxml_is(n->parent, "constraints") || cibvalue_after(cibxml_id(n), prefix) == nullptr)
		return false;
	if (cibdevice_is(c->ids, cibxml_find(c->ids, cibxml_attribute(n, "rsc"))))
		return false;
	for (xmlNode *part = n; part != nullptr; part = cibxml_walk(n, part)) {
		if (cibvalue_score(cibxml_attribute(part, "score")) < 0) {
			cibxml_set(part, "score", "0");
			found = true;
		}
		if (cibxml_has(part, "resource-discovery", "exclusive")) {
			cibxml_set(part, "resource-discovery", "always");
			found = true;
		}
	}
	return found;
}

/* in: prefix, of the ids that the author of such bans uses. */
static bool remove_ban_of(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o,
			  const char *prefix, enum cibobstacle_kind kind)
{
	if (!cibobstacle_clear(c, n, prefix))
		return false;
	cibobstacle_describe(o, kind, cibxml_attribute(n, "rsc"), nullptr);
	return true;
}

static bool remove_drbd_ban(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o)
{
	return remove_ban_of(c, n, o, "drbd-fence-by-handler", OBSTACLE_DRBD);
}

static bool remove_score(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o)
{
	if (cibservices_service_role(c, n) != ROLE_PROMOTED || !cibscore_allow(c, n))
		return false;
	cibobstacle_describe(o, cibscore_is_drbd(c, n) ? OBSTACLE_DRBD : OBSTACLE_SCORE,
			     cibxml_id(cibservices_clone_of(n)), nullptr);
	return true;
}

static bool remove_ban(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o)
{
	return remove_ban_of(c, n, o, "cli-ban-", OBSTACLE_BAN);
}

void cibobstacle_add_reported(const struct cibservices_cluster *c, enum cibobstacle_kind kind,
			      const char *id, uint32_t node_id)
{
	xmlNode *constraints = cibxml_child(c->configuration, "constraints");
	char ban_id[2 * CIBSERVICES_ID_SIZE];

	(void)snprintf(ban_id, sizeof(ban_id), REPORTED_PREFIX "%d-%u-%s", (int)kind, node_id, id);
	if (cibservices_child_with(constraints, "rsc_location", "id", ban_id) != nullptr)
		return;
	for (CIBXML_EACH(state, c->status, "node_state")) {
		xmlNode *ban;

		if (cibrunning_node_id(state) != node_id || cibxml_find(c->ids, id) == nullptr)
			continue;
		ban = xmlNewChild(constraints, nullptr, (const xmlChar *)"rsc_location", nullptr);
		cibxml_set(ban, "id", ban_id);
		cibxml_set(ban, "rsc", id);
		cibxml_set(ban, "node", cibxml_attribute(state, "uname"));
		cibxml_set(ban, "score", "-INFINITY");
	}
}

static bool remove_reported(const struct cibservices_cluster *c, xmlNode *n, struct cibobstacle *o)
{
	const char *numbers = cibvalue_after(cibxml_id(n), REPORTED_PREFIX);
	unsigned long kind;

	if (numbers == nullptr)
		return false;
	kind = strtoul(numbers, nullptr, 10);
	if (kind >= OBSTACLE_KINDS || !cibobstacle_clear(c, n, REPORTED_PREFIX))
		return false;
	cibobstacle_describe(o, (enum cibobstacle_kind)kind, cibxml_attribute(n, "rsc"),
			     cibxml_attribute(n, "node"));
	return true;
}

/* returns: the node, node_state or resource that an nvpair belongs to. */
static const xmlNode *cibobstacle_owner(const xmlNode *pair)
{
	const xmlNode *owner = pair->parent->parent;

	return cibxml_is(owner, "transient_attributes") ? owner->parent : owner;
}

/* The attribute is "fail-count-ID#OPERATION", and a clone's ID may end in ":N". */
static bool remove_failure(const struct cibservices_cluster *, xmlNode *n, struct cibobstacle *o)
{
	const char *id = cibvalue_after(cibxml_attribute(n, "name"), "fail-count-");
	const xmlNode *state;

	if (id == nullptr || cibvalue_score(cibxml_attribute(n, "value")) <= 0)
		return false;
	state = cibobstacle_owner(n);
	cibobstacle_describe(o, OBSTACLE_FAILURE, id, cibxml_attribute(state, "uname"));
	o->name[strcspn(o->name, "#:")] = 0;
	cibxml_set(n, "value", "0");
	/* An error such as "not installed" bans the node for as long as it is in the history. */
	cibxml_remove(cibservices_child_with(cibservices_histories(state), "lrm_resource", "id",
					     o->name));
	return true;
}

/* returns: Pacemaker's words for the result of a probe that bans its node, or nullptr. */
static const char *cibobstacle_probe_fault(const xmlNode *op)
{
	static const struct {
		const char *code, *words;
	} faults[] = {
		{ "2", "invalid parameter" },
		{ "4", "insufficient privileges" },
		{ "5", "not installed" },
		{ "6", "not configured" },
	};

	if (!cibxml_has(op, "operation", "monitor") || !cibxml_has(op, "interval", "0"))
		return nullptr;
	for (size_t i = 0; i < ARRAY_SIZE(faults); i++)
		if (cibxml_has(op, "rc-code", faults[i].code))
			return faults[i].words;
	return nullptr;
}

/* A failed probe has no fail count. It bans the node for as long as it is in the history. */
static bool remove_probe(const struct cibservices_cluster *, xmlNode *n, struct cibobstacle *o)
{
	const char *result = nullptr;

	if (!cibxml_is(n, "lrm_resource"))
		return false;
	for (CIBXML_EACH(op, n, "lrm_rsc_op")) {
		if (cibobstacle_probe_fault(op) == nullptr)
			continue;
		result = cibobstacle_probe_fault(op);
		cibxml_set(op, "rc-code", "7"); /* not running */
		cibxml_set(op, "op-status", "0");
	}
	if (result == nullptr)
		return false;
	cibobstacle_describe(o, OBSTACLE_PROBE, cibxml_id(n),
			     cibxml_attribute(n->parent->parent->parent, "uname"));
	o->name[strcspn(o->name, ":")] = 0;
	o->result = result;
	return true;
}

static bool cibobstacle_same_value(const char *a, const char *b)
{
	return cibvalue_truth(b) < 0 ? cibvalue_is(a, b) : cibvalue_truth(a) == cibvalue_truth(b);
}

static bool remove_setting(const struct cibservices_cluster *, xmlNode *n, struct cibobstacle *o)
{
	static const struct {
		const char *name, *harmless;
	} settings[] = {
		{ "standby", "false" },
		{ "maintenance", "false" },
		{ "stop-all-resources", "false" },
		{ "is-managed", "true" },
		{ "symmetric-cluster", "true" },
		{ "placement-strategy", "default" },
		{ "node-health-strategy", "none" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(settings) && cibxml_is(n, "nvpair"); i++) {
		const xmlNode *owner = cibobstacle_owner(n);
		const char *node = cibxml_attribute(owner, "uname");

		if (!cibxml_has(n, "name", settings[i].name) ||
		    cibobstacle_same_value(cibxml_attribute(n, "value"), settings[i].harmless))
			continue;
		cibxml_set(n, "value", settings[i].harmless);
		cibobstacle_describe(o, OBSTACLE_SETTING, settings[i].name,
				     node != nullptr ? node : cibxml_id(owner));
		if (cibxml_has(n, "name", "placement-strategy"))
			o->kind = OBSTACLE_CAPACITY;
		return true;
	}
	return false;
}

static bool remove_constraint(const struct cibservices_cluster *c, xmlNode *n,
			      struct cibobstacle *o)
{
	if (!cibobstacle_clear(c, n, ""))
		return false;
	cibobstacle_describe(o, OBSTACLE_CONSTRAINT, cibxml_id(n), nullptr);
	return true;
}

static remover *const removers[] = { remove_drbd_ban, remove_score,	remove_failure,
				     remove_reported, remove_probe,	remove_ban,
				     remove_setting,  remove_constraint };

uint32_t cibobstacle_remove(xmlNode *cib, uint32_t limit, struct cibobstacle *last)
{
	struct cibservices_cluster c;
	uint32_t count = 0;

	memset(last, 0, sizeof(*last));
	cibservices_open(&c, cib);
	for (size_t i = 0; i < ARRAY_SIZE(removers); i++)
		for (xmlNode *n = cib; n != nullptr && count < limit; n = cibxml_walk(cib, n))
			count += removers[i](&c, n, last);
	cibservices_close(&c);
	return count;
}

static bool cibobstacle_is_chosen(const struct cibobstacle_choice *choice, uint32_t number,
				  enum cibobstacle_kind kind)
{
	for (uint32_t i = 0; i < choice->count; i++)
		if (choice->pick[i] == number)
			return true;
	return number < choice->below || (choice->kinds >> kind & 1) != 0;
}

/* An obstacle is found by removing it. So all are removed from a copy, whose elements point to
 * their originals. */
void cibobstacle_remove_chosen(xmlNode *cib, const struct cibobstacle_choice *choice)
{
	struct cibservices_cluster original, copied;
	struct cibobstacle o;
	uint32_t number = 0;
	xmlNode *copy;

	if (choice->count == 0 && choice->kinds == 0) {
		(void)cibobstacle_remove(cib, choice->below, &o);
		return;
	}
	copy = cibxml_copy(cib);
	for (xmlNode *n = copy, *twin = cib; n != nullptr; n = cibxml_walk(copy, n)) {
		n->_private = twin;
		twin = cibxml_walk(cib, twin);
	}
	cibservices_open(&original, cib);
	cibservices_open(&copied, copy);
	for (size_t i = 0; i < ARRAY_SIZE(removers); i++)
		for (xmlNode *n = copy; n != nullptr; n = cibxml_walk(copy, n))
			if (removers[i](&copied, n, &o) &&
			    cibobstacle_is_chosen(choice, number++, o.kind))
				(void)removers[i](&original, n->_private, &o);
	cibservices_close(&copied);
	cibservices_close(&original);
	cibxml_free(copy);
}

static bool cibobstacle_is_meant_for(const struct cibservices_cluster *c, const xmlNode *rsc,
				     const char *node)
{
	bool exclusive = false, included = false;

	for (CIBXML_EACH(n, cibxml_child(c->configuration, "constraints"), "rsc_location")) {
		if (!ciblocation_concerns(n, rsc))
			continue;
		if (cibxml_has(n, "resource-discovery", "never") &&
		    ciblocation_applies(n, node, false))
			return false;
		if (cibxml_has(n, "resource-discovery", "exclusive")) {
			exclusive = true;
			included = included || ciblocation_applies(n, node, true);
		}
	}
	return included || !exclusive;
}

bool cibobstacle_is_pinned(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	int count = 0;

	for (CIBXML_EACH(node, cibxml_child(c->configuration, "nodes"), "node")) {
		const char *name = cibxml_attribute(node, "uname");

		if (name != nullptr && !cibxml_has(node, "type", "remote"))
			count += cibobstacle_is_meant_for(c, rsc, name);
	}
	return count == 1;
}
