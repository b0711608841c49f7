/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/scheduler/score.h"

#include <stdio.h>

#include "cib/paf_scores.h"

/* With its defaults, DRBD notices a dead link within 11 s. The rest is for the agent and the CIB.
 */
enum { CIBSCORE_NOTICE_MS = 15000 };

void cibscore_set(xmlNode *state, const xmlNode *rsc, const char *score)
{
	xmlNode *transient = cibxml_child(state, "transient_attributes");
	xmlNode *pair = cibservices_score_in(transient, cibxml_id(rsc));

	if (transient == nullptr)
		transient = cibxml_add(state, "transient_attributes", cibxml_id(state));
	if (pair == nullptr) {
		char name[sizeof("master-") + CIBSERVICES_ID_SIZE];

		(void)snprintf(name, sizeof(name), "master-%s", cibxml_id(rsc));
		pair = cibxml_add(cibxml_add(transient, "instance_attributes", name), "nvpair",
				  name);
		cibxml_set(pair, "name", name);
	}
	cibxml_set(pair, "value", score);
}

bool cibscore_allow(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	bool lacked = false;

	for (CIBXML_EACH(state, c->status, "node_state")) {
		if (cibservices_score(c, state, cibxml_id(rsc)) >= 0)
			continue;
		cibscore_set(state, rsc, "1");
		lacked = lacked || cibrunning_is_member(state);
	}
	return lacked;
}

/* in: pair, a score of this node. returns: the highest one of the other nodes, or -1. */
static int cibscore_best_rival(const xmlNode *node, const xmlNode *pair)
{
	const char *id = cibvalue_after(cibxml_attribute(pair, "name"), "master-");
	int best = -1;

	for (CIBXML_EACH(other, node->parent, "node")) {
		const char *score = cibxml_attribute(cibservices_score_in(other, id), "value");

		if (other != node && score != nullptr && cibvalue_score(score) > best)
			best = cibvalue_score(score);
	}
	return best;
}

/* A primary that has gone has the same score as its successor, until that score is taken away. */
static void cibscore_add_kept(struct cibscore_kept *kept, const xmlNode *node, const xmlNode *pair)
{
	uint32_t node_id = (uint32_t)cibvalue_number(cibxml_id(node), 0);
	int score = cibvalue_score(cibxml_attribute(pair, "value"));
	int rival = cibscore_best_rival(node, pair);

	if (score > 0 && score > rival)
		(void)members_add(&kept->primaries, node_id);
	else if (rival > 0 && (score == rival || score == FORMER_PRIMARY_SCORE))
		(void)members_add(&kept->replaced, node_id);
	else if (score == PAF_DISCONNECTED_SCORE)
		(void)members_add(&kept->disconnected, node_id);
}

struct cibscore_kept cibscore_read_kept(const char *path)
{
	xmlNode *cib = cibxml_read(path);
	const xmlNode *nodes = cibxml_child(cibxml_child(cib, "configuration"), "nodes");
	struct cibscore_kept kept = {};

	for (CIBXML_EACH(node, nodes, "node"))
		for (const xmlNode *n = node; n != nullptr; n = cibxml_walk(node, n))
			if (cibvalue_after(cibxml_attribute(n, "name"), "master-") != nullptr)
				cibscore_add_kept(&kept, node, n);
	cibxml_free(cib);
	return kept;
}

bool cibscore_is_drbd(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	return cibxml_has(cibxml_agent(c->ids, rsc), "type", "drbd");
}

const xmlNode *cibscore_data_source(const struct cibservices_cluster *c, const xmlNode *primary,
				    const xmlNode *rsc)
{
	int own = cibservices_score(c, primary, cibxml_id(rsc));
	const xmlNode *source = nullptr;

	if (own <= 0 || !cibscore_is_drbd(c, rsc))
		return nullptr;
	for (CIBXML_EACH(state, c->status, "node_state")) {
		if (cibservices_score(c, state, cibxml_id(rsc)) <= 10 * own)
			continue;
		if (source != nullptr)
			return nullptr;
		source = state;
	}
	return cibrunning_is_member(source) ? source : nullptr;
}

/* in: c, the cluster after a loss. */
static bool cibscore_loses_data(const struct cibrunning *live, const struct cibservices_cluster *c,
				const struct cibinstance *primary)
{
	const char *id = cibxml_id(cibscore_data_source(&live->c, primary->state, primary->rsc));

	return id != nullptr &&
	       !cibrunning_is_member(cibservices_child_with(c->status, "node_state", "id", id));
}

long long cibscore_copy_count(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const xmlNode *top = cibservices_clone_of(rsc), *container = cibservices_container(top);
	long long promoted = cibvalue_number(cibxml_attribute(container, "promoted-max"), 1);

	if (container != nullptr)
		return cibvalue_number(cibxml_attribute(container, "replicas"), promoted);
	return cibvalue_number(cibservices_meta(c, top, "clone-max"), c->node_count);
}

bool cibscore_comes_late(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const char *drbd_drops_score = cibxml_setting(
		c->ids, rsc, "instance_attributes", "remove_master_score_if_peer_primary", nullptr);

	return cibvalue_truth(drbd_drops_score) == 1 || cibscore_copy_count(c, rsc) == 1 ||
	       cibxml_has(cibxml_agent(c->ids, rsc), "type", "mariadb");
}

/* DRBD's agent scores the primary and a connected, current copy with 10000. A copy that misses a
 * peer gets 1000, and one with bad data at most 10. Users may scale these numbers. With only two
 * copies, the missing peer is the primary. */
static void cibscore_correct_drbd(const struct cibrunning *live,
				  const struct cibservices_cluster *c,
				  const struct cibinstance *primary, enum cibscore_copies copies)
{
	const char *id = cibxml_id(primary->rsc);
	int best = cibservices_score(&live->c, primary->state, id);
	bool needs_link = copies == COPIES_CURRENT &&
			  cibscore_copy_count(&live->c, primary->rsc) == 2;
	bool no_data = cibscore_loses_data(live, c, primary);

	/* If even the primary has no score, then constraints decide. */
	if (best <= 0)
		return;
	for (CIBXML_EACH(state, c->status, "node_state")) {
		int tenfold = 10 * cibservices_score(c, state, id);
		bool stale = tenfold < best || (tenfold == best && needs_link);

		if (stale || no_data)
			cibscore_set(state, primary->rsc, "-INFINITY");
	}
}

void cibscore_correct(const struct cibrunning *live, const struct cibservices_cluster *c,
		      enum cibscore_copies copies)
{
	for (CIBRUNNING_EACH(i, live)) {
		if (cibservices_service_role(&live->c, i->rsc) != ROLE_PROMOTED)
			continue;
		if (copies == COPIES_ALL || cibscore_comes_late(&live->c, i->rsc))
			(void)cibscore_allow(c, i->rsc);
		else if (i->role == ROLE_PROMOTED && cibscore_is_drbd(&live->c, i->rsc))
			cibscore_correct_drbd(live, c, i, copies);
	}
	for (CIBRUNNING_EACH(i, live)) {
		const char *node = cibxml_id(i->state);

		if (i->stale)
			cibscore_set(cibservices_child_with(c->status, "node_state", "id", node),
				     i->rsc, "-INFINITY");
	}
}

/* returns: the longest interval of an instance's operations, or 0. */
static uint64_t cibscore_monitor_ms(const struct cibinstance *i)
{
	const xmlNode *history = cibservices_child_with(cibservices_histories(i->state),
							"lrm_resource", "id", cibxml_id(i->rsc));
	uint64_t longest_ms = 0;

	for (CIBXML_EACH(op, history, "lrm_rsc_op")) {
		long long interval_ms = cibvalue_number(cibxml_attribute(op, "interval"), 0);

		longest_ms = max_u64(longest_ms, (uint64_t)interval_ms);
	}
	return longest_ms;
}

/* The agent lowers the score of a copy in that copy's next monitor. */
uint64_t cibscore_lag_ms(const struct cibrunning *live, const xmlNode *rsc)
{
	uint64_t monitor_ms = 0;

	if (!cibscore_is_drbd(&live->c, rsc))
		return 0;
	for (CIBRUNNING_EACH(i, live))
		if (i->rsc == rsc && i->role != ROLE_PROMOTED)
			monitor_ms = max_u64(monitor_ms, cibscore_monitor_ms(i));
	return monitor_ms + CIBSCORE_NOTICE_MS;
}
