/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/former_primary.h"

#include <glib.h>
#include <syslog.h>
#include <unistd.h>

#include "cib/paf_scores.h"
#include "cib/programs.h"
#include "cib/running.h"
#include "fence-bridge/cib_link.h"
#include "sys/smallfile.h"

#define PAF_AGENT "pgsqlms"

enum {
	LOWER_WAIT_MS = 2000, /* qarbd gives the bridge up after EVICTWIRE_LOST_MS */
	/* A missing successor has raised its own admin_epoch, by 1 for each failover. */
	WENT_ON_EPOCHS = 100,
};

static guint lower_source;
static unseen_logger *lower_log;

static bool is_down(const xmlNode *state)
{
	return !cibrunning_is_member(state) && cibxml_has(state, "expected", "down");
}

/* A fencing erases the node's resource history. After a clean stop that history stays. */
static bool has_stopped_cleanly(const xmlNode *state)
{
	return cibxml_child(cibservices_histories(state), "lrm_resource") != nullptr;
}

/* A promotion that has not ended can still fail. Then the former primary has the best data. */
static bool has_been_promoted(const struct cibservices_cluster *c, const xmlNode *state,
			      const xmlNode *rsc)
{
	const xmlNode *history = cibservices_child_with(cibservices_histories(state),
							"lrm_resource", "id", cibxml_id(rsc));
	bool failed = false;

	for (CIBXML_EACH(op, history, "lrm_rsc_op"))
		if (cibservices_pending(op))
			return false;
	return cibservices_role(c, rsc, history, &failed) == ROLE_PROMOTED;
}

static bool paf_has_a_primary(const xmlNode *cib, const char *id)
{
	struct cibservices_cluster c;
	const xmlNode *rsc;
	bool found = false;

	cibservices_open(&c, cib);
	rsc = cibxml_find(c.ids, id);
	if (cibxml_has(cibxml_agent(c.ids, rsc), "type", PAF_AGENT))
		for (CIBXML_EACH(state, c.status, "node_state"))
			if (cibrunning_is_member(state) && has_been_promoted(&c, state, rsc))
				found = true;
	cibservices_close(&c);
	return found;
}

/* The data of a fenced primary has diverged. Any other node that is down only lacks commits. */
static struct old_score judge_score(const xmlNode *state, long long score, bool went_on)
{
	if (has_stopped_cleanly(state) || (!went_on && score != PAF_PRIMARY_SCORE))
		return (struct old_score){ .lowered = ABSENT_STANDBY_SCORE };
	return (struct old_score){ .lowered = FORMER_PRIMARY_SCORE,
				   .epochs = went_on ? WENT_ON_EPOCHS : 1 };
}

static struct old_score outdated_score(const xmlNode *cib, const xmlNode *state, bool went_on)
{
	const xmlNode *nodes = cibxml_child(cibxml_child(cib, "configuration"), "nodes");
	const xmlNode *node = cibservices_child_with(nodes, "node", "id", cibxml_id(state));

	for (xmlNode *n = cibxml_walk(node, node); n != nullptr; n = cibxml_walk(node, n)) {
		const char *id = cibvalue_after(cibxml_attribute(n, "name"), "master-");
		long long score = cibvalue_number(cibxml_attribute(n, "value"), 0);
		struct old_score p = judge_score(state, score, went_on);
		bool is_too_high = score > 0 && score > p.lowered;

		if (id != nullptr && is_too_high && paf_has_a_primary(cib, id)) {
			p.node = cibxml_attribute(node, "uname");
			p.score = n;
			return p;
		}
	}
	return (struct old_score){};
}

struct old_score former_primary_find(const xmlNode *cib, bool went_on)
{
	struct old_score p = {};

	/* A change without quorum could later replace the CIB of the other side. */
	if (cibvalue_truth(cibxml_attribute(cib, "have-quorum")) != 1)
		return p;
	for (CIBXML_EACH(state, cibxml_child(cib, "status"), "node_state"))
		if (p.node == nullptr && is_down(state))
			p = outdated_score(cib, state, went_on);
	return p;
}

/* returns: an element with only the id of `n`, below such elements for all of its ancestors. */
static xmlNode *outline(const xmlNode *n, xmlNode *child)
{
	for (; n != nullptr && n->type == XML_ELEMENT_NODE; n = n->parent) {
		xmlNode *copy = xmlNewNode(nullptr, n->name);

		if (cibxml_id(n) != nullptr)
			cibxml_set(copy, "id", cibxml_id(n));
		(void)xmlAddChild(copy, child);
		child = copy;
	}
	return child;
}

static void set_number(xmlNode *n, const char *name, long long number)
{
	char text[24];

	(void)snprintf(text, sizeof(text), "%lld", number);
	cibxml_set(n, name, text);
}

/* The CIB of the former primary must lose, however often it was changed. So the same update raises
 * admin_epoch. Pacemaker saves that number only together with a change of the configuration. */
static bool lower(const xmlNode *cib, const struct old_score *p)
{
	xmlNode *pair = xmlCopyNode((xmlNode *)(uintptr_t)p->score, 2);
	xmlNode *update = outline(p->score->parent, pair);
	xmlBuffer *text = xmlBufferCreate();
	bool good;

	set_number(update, "admin_epoch",
		   cibvalue_number(cibxml_attribute(cib, "admin_epoch"), 0) + p->epochs);
	set_number(pair, "value", p->lowered);
	good = xmlNodeDump(text, nullptr, update, 0, 0) > 0 &&
	       cibprograms_try(&(struct cibprograms_call){
		       PROGRAM_CIBADMIN,
		       .args = { "--modify", "--xml-text", (const char *)xmlBufferContent(text) },
		       .timeout_ms = LOWER_WAIT_MS }) == 0;
	xmlBufferFree(text);
	xmlFreeNode(update);
	return good;
}

static bool has_gone_on(void)
{
	return access(WENT_ON_PATH, F_OK) == 0;
}

static bool all_have_joined(const xmlNode *cib)
{
	const xmlNode *nodes = cibxml_child(cibxml_child(cib, "configuration"), "nodes");

	for (CIBXML_EACH(node, nodes, "node")) {
		const xmlNode *state = cibservices_child_with(cibxml_child(cib, "status"),
							      "node_state", "id", cibxml_id(node));

		if (!cibxml_has(state, "join", "member"))
			return false;
	}
	return cibxml_child(nodes, "node") != nullptr;
}

/* The main loop is idle, so the copy has all changes that have arrived, also the last one from
 * here. After a failure, the next change of the CIB brings another attempt. */
static gboolean on_idle(gpointer)
{
	const xmlNode *cib = cib_link_copy();
	const struct old_score p = former_primary_find(cib, has_gone_on());
	const char *name = cibxml_attribute(p.score, "name");

	lower_source = 0;
	if (p.node == nullptr)
		return G_SOURCE_REMOVE;
	if (lower(cib, &p))
		lower_log(LOG_NOTICE, "%s has older data than the primary: its %s is now %d",
			  p.node, name, p.lowered);
	else
		lower_log(LOG_WARNING,
			  "%s has older data than the primary, but its %s cannot be lowered",
			  p.node, name);
	return G_SOURCE_REMOVE;
}

void former_primary_follow(const xmlNode *cib, unseen_logger *log)
{
	lower_log = log;
	if (has_gone_on() && all_have_joined(cib))
		(void)unlink(WENT_ON_PATH);
	/* Clients are about to commit, and a power cut must not find the old score then. */
	if (lower_source == 0 && former_primary_find(cib, has_gone_on()).node != nullptr)
		lower_source = g_idle_add(on_idle, nullptr);
}
