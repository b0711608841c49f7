/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/fencing/fencer.h"

#include <stdio.h>

#include "cib/property.h"
#include "cib/services.h"

/* The fencer has a device of this name for sbd's watchdog. A resource can limit its nodes. */
#define WATCHDOG_ID "watchdog"

/* A device, or all devices of a level. */
struct method {
	enum cibdevice_answer usable;
	enum cibdevice_effect effect;
	bool needs_crash;
};

static const char *cibfencer_name(const xmlNode *node)
{
	return cibxml_attribute(node, "uname");
}

/* ---- the devices ---- */

static bool cibfencer_is_off(const char *timeout)
{
	return timeout == nullptr || (timeout[0] != '-' && cibvalue_ms(timeout) <= 0);
}

bool cibfencer_has_watchdog(xmlHashTable *ids, const xmlNode *configuration)
{
	if (cibfencer_is_off(cibproperty_get(ids, configuration, "stonith-watchdog-timeout").value))
		return false;
	return cibvalue_truth(cibproperty_get(ids, configuration, "have-watchdog").value) == 1;
}

static struct method cibfencer_watchdog(const struct cibfencer_question *q)
{
	const struct cibdevice d = { q->ids, q->configuration, cibxml_find(q->ids, WATCHDOG_ID) };
	struct method m = { .usable = CIBDEVICE_NO, .effect = CIBDEVICE_LEAVES_RUNNING };

	if (q->without_watchdog || !cibfencer_has_watchdog(q->ids, q->configuration))
		return m;
	m.usable = CIBDEVICE_YES;
	if (cibdevice_is(q->ids, d.rsc) && !cibdevice_is_disabled(&d))
		m.usable = cibdevice_covers(&d, cibfencer_name(q->target));
	return m;
}

/* A node that has died cannot fence itself. */
static enum cibdevice_answer cibfencer_has_executor(const struct cibfencer_question *q,
						    const struct cibdevice *d)
{
	enum cibdevice_answer best = CIBDEVICE_NO;

	for (CIBXML_EACH(node, q->target->parent, "node")) {
		if (node == q->target || cibfencer_name(node) == nullptr ||
		    cibxml_has(node, "type", "remote"))
			continue;
		if (q->works == nullptr || q->works(d, node, q->user))
			best = max_u32(best, cibdevice_is_allowed(d, cibfencer_name(node)));
		if (best == CIBDEVICE_YES)
			break;
	}
	return best;
}

/* in: rsc, any element or nullptr. */
static struct method cibfencer_device(const struct cibfencer_question *q, const xmlNode *rsc)
{
	const struct cibdevice d = { q->ids, q->configuration, rsc };
	struct method m = { .usable = CIBDEVICE_NO };

	if (cibdevice_is(q->ids, rsc) && !cibxml_has(rsc, "id", WATCHDOG_ID))
		m.usable = cibdevice_covers(&d, cibfencer_name(q->target));
	if (m.usable == CIBDEVICE_NO)
		return m;
	m.usable = min_u32(m.usable, cibfencer_has_executor(q, &d));
	m.effect = cibdevice_effect_of(&d);
	m.needs_crash = cibdevice_needs_crash(&d);
	return m;
}

/* ---- the levels ---- */

/* The schemas of Pacemaker 2 allow any index, but the fencer ignores those above 9. */
static bool cibfencer_is_registered(const xmlNode *level)
{
	return cibvalue_number(cibxml_attribute(level, "index"), 1) <= 9;
}

static bool cibfencer_has_named_level(const xmlNode *topology, const char *name)
{
	for (CIBXML_EACH(level, topology, "fencing-level"))
		if (cibxml_has(level, "target", name) && cibfencer_is_registered(level))
			return true;
	return false;
}

/* Levels with the node's exact name hide all others. */
bool cibfencer_uses_level(const struct cibfencer_question *q, const xmlNode *level)
{
	const char *name = cibfencer_name(q->target);
	const char *pattern = cibxml_attribute(level, "target-pattern");
	const char *attribute = cibxml_attribute(level, "target-attribute");

	if (!cibfencer_is_registered(level))
		return false;
	if (cibfencer_has_named_level(level->parent, name))
		return cibxml_has(level, "target", name);
	if (pattern != nullptr)
		return cibvalue_matches(name, pattern);
	if (attribute == nullptr)
		return cibvalue_is(cibxml_attribute(level, "target"), name);
	return cibxml_has(level, "target-value",
			  cibxml_property(q->target, "instance_attributes", attribute));
}

static bool cibfencer_same_selector(const xmlNode *a, const xmlNode *b)
{
	static const char *const names[] = { "target", "target-pattern", "target-attribute",
					     "target-value" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = cibxml_attribute(a, names[i]);

		if (value != nullptr && !cibxml_has(b, names[i], value))
			return false;
	}
	return true;
}

/* A level succeeds only if all its devices do.  in: list, of their ids. */
static void cibfencer_require(const struct cibfencer_question *q, const char *list,
			      struct method *level)
{
	while (list != nullptr && list[0] != 0) {
		size_t length = strcspn(list, ",");
		char id[CIBSERVICES_ID_SIZE];
		struct method m;

		(void)snprintf(id, sizeof(id), "%.*s", (int)length, list);
		if (strcmp(id, WATCHDOG_ID) == 0)
			m = cibfencer_watchdog(q);
		else
			m = cibfencer_device(q, cibxml_find(q->ids, id));
		level->usable = min_u32(level->usable, m.usable);
		level->effect = max_u32(level->effect, m.effect);
		level->needs_crash = level->needs_crash || m.needs_crash;
		list += length;
		list += strspn(list, ",");
	}
}

/* Elements with the same selector and index are one level. Of several selectors that match, the
 * fencer uses only one, and the order of a hash table decides which. */
static struct method cibfencer_level(const struct cibfencer_question *q, const xmlNode *level)
{
	struct method m = { .usable = CIBDEVICE_YES, .effect = CIBDEVICE_LEAVES_RUNNING };

	for (CIBXML_EACH(other, level->parent, "fencing-level")) {
		if (!cibfencer_uses_level(q, other))
			continue;
		if (!cibfencer_same_selector(level, other))
			m.usable = min_u32(m.usable, CIBDEVICE_UNCHECKED);
		else if (other == level ||
			 cibxml_has(other, "index", cibxml_attribute(level, "index")))
			cibfencer_require(q, cibxml_attribute(other, "devices"), &m);
	}
	return m;
}

/* ---- the verdict ---- */

/* The fencer is content with the first method that succeeds. */
static void cibfencer_count(struct cibfencer_verdict *v, struct method m)
{
	if (m.usable == CIBDEVICE_NO || m.needs_crash)
		return;
	v->fenced = max_u32(v->fenced, m.usable);
	if (m.effect == CIBDEVICE_STOPS)
		v->forced_off = max_u32(v->forced_off, m.usable);
	if (m.effect == CIBDEVICE_LEAVES_RUNNING)
		v->may_leave_running = true;
}

struct cibfencer_verdict cibfencer_judge(const struct cibfencer_question *q)
{
	const xmlNode *resources = cibxml_child(q->configuration, "resources");
	const xmlNode *topology = cibxml_child(q->configuration, "fencing-topology");
	struct cibfencer_verdict v = { .fenced = CIBDEVICE_NO };
	bool has_levels = false;

	for (CIBXML_EACH(level, topology, "fencing-level")) {
		if (!cibfencer_uses_level(q, level))
			continue;
		has_levels = true;
		cibfencer_count(&v, cibfencer_level(q, level));
	}
	if (has_levels)
		return v;
	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n))
		cibfencer_count(&v, cibfencer_device(q, n));
	cibfencer_count(&v, cibfencer_watchdog(q));
	return v;
}

const char *cibfencer_doubt(enum cibdevice_answer answer)
{
	if (answer == CIBDEVICE_UNCHECKED)
		return "that depends on rules, on scores, or on levels with different targets";
	if (answer == CIBDEVICE_IF_LISTED)
		return "only its device knows which nodes it can fence";
	return nullptr;
}
