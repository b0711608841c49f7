/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/copy.h"

#include <stdio.h>

#include "cib/scheduler/score.h"
#include "cib/seen.h"

/* For a monitor that begins late, and the way of a score into the CIB. */
enum { CIBCOPY_SLACK_MS = 5000 };

/* What the history of one instance has recorded. Each member may be nullptr. */
struct record {
	const xmlNode *history;
	const xmlNode *pending;
	const xmlNode *change;	/* the newest operation that does not recur, such as the start */
	const xmlNode *monitor; /* the most frequent recurring one that has begun after it */
};

static struct cibcopy not_ready(enum cibcopy_state state, const char *reason)
{
	struct cibcopy copy = { .state = state };

	(void)snprintf(copy.reason, sizeof(copy.reason), "%s", reason);
	return copy;
}

static long long number(const xmlNode *op, const char *attribute)
{
	return cibvalue_number(cibxml_attribute(op, attribute), 0);
}

static const xmlNode *history_of(const struct cibservices_cluster *c, const xmlNode *state,
				 const xmlNode *rsc)
{
	const xmlNode *found = nullptr;

	/* A unique clone has a history for each of its instances, also for those that only were
	 * probed here. */
	for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource")) {
		char guest[CIBSERVICES_ID_SIZE];
		bool standby;

		if (cibservices_resource(c, cibxml_id(history), guest) != rsc)
			continue;
		if (found == nullptr || cibservices_role(c, rsc, history, &standby) != ROLE_STOPPED)
			found = history;
	}
	return found;
}

static struct record record_of(const struct cibservices_cluster *c, const xmlNode *state,
			       const xmlNode *rsc)
{
	struct record r = { .history = history_of(c, state, rsc) };

	for (CIBXML_EACH(op, r.history, "lrm_rsc_op")) {
		if (number(op, "interval") != 0 || cibxml_has(op, "operation", "notify"))
			continue;
		if (cibservices_pending(op))
			r.pending = op;
		else if (number(op, "call-id") >= number(r.change, "call-id"))
			r.change = op;
	}
	for (CIBXML_EACH(op, r.history, "lrm_rsc_op")) {
		if (number(op, "interval") == 0)
			continue;
		if (cibservices_pending(op) && r.pending == nullptr)
			r.pending = op;
		if (cibservices_pending(op) || number(op, "call-id") < number(r.change, "call-id"))
			continue;
		if (r.monitor == nullptr || number(op, "interval") < number(r.monitor, "interval"))
			r.monitor = op;
	}
	return r;
}

/* A DC begins a transition only when the operations of the previous one have ended. So this needs
 * no clock. A key is ACTION:TRANSITION:EXPECTED:UUID, and each DC has its own UUID. */
static bool is_in_later_transition(const xmlNode *op, const xmlNode *earlier)
{
	const char *a = cibxml_attribute(op, "transition-key");
	const char *b = cibxml_attribute(earlier, "transition-key");

	if (a == nullptr || b == nullptr || strchr(a, ':') == nullptr || strchr(b, ':') == nullptr)
		return false;
	return strcmp(strrchr(a, ':'), strrchr(b, ':')) == 0 &&
	       cibvalue_number(strchr(a, ':') + 1, 0) > cibvalue_number(strchr(b, ':') + 1, 0);
}

/* Some agents score a copy in its own monitor, which first runs right after the start. Others do
 * that in the monitor of the primary. Pacemaker records only the first run of a monitor, so a later
 * one shows only by the time that has passed without a failure. */
static struct cibcopy confirm(const struct record *copy, const struct record *primary,
			      uint64_t read_ms)
{
	uint64_t since_ms, until_ms;
	char reason[CIBCOPY_REASON_SIZE];

	if (primary->pending != nullptr)
		return not_ready(CIBCOPY_UNCONFIRMED, "it is not confirmed yet");
	if (copy->monitor != nullptr && is_in_later_transition(primary->monitor, copy->change))
		return (struct cibcopy){ .state = CIBCOPY_READY };
	since_ms = cibseen_at_ms(copy->change);
	if (primary->monitor == nullptr)
		since_ms = max_u64(since_ms, cibseen_at_ms(primary->change));
	if (since_ms == CIBSEEN_NEVER)
		return not_ready(
			CIBCOPY_UNSEEN,
			"it is not confirmed yet: qarb-fence-bridge has not seen its start");
	/* A monitor that was running at the start must end, and then a whole one must run. */
	until_ms = since_ms + CIBCOPY_SLACK_MS + (uint64_t)number(primary->monitor, "interval") +
		   2 * (uint64_t)number(primary->monitor, "exec-time");
	if (read_ms >= until_ms)
		return (struct cibcopy){ .state = CIBCOPY_READY };
	(void)snprintf(reason, sizeof(reason), "it is not confirmed yet, which takes %llu s more",
		       (unsigned long long)(until_ms - read_ms + 999) / 1000);
	return not_ready(CIBCOPY_UNCONFIRMED, reason);
}

static const char *activity(const xmlNode *pending)
{
	if (cibxml_has(pending, "operation", "start"))
		return "it is starting";
	if (cibxml_has(pending, "operation", "stop"))
		return "it is stopping";
	if (cibxml_has(pending, "operation", "monitor"))
		return "its first monitor has not ended";
	return "it is changing its role or its parameters";
}

/* cibservices_role() takes a probe that has failed for a stopped resource. */
static bool probe_has_failed(const struct record *r)
{
	return cibxml_has(r->change, "operation", "monitor") &&
	       number(r->change, "rc-code") != OCF_STOPPED;
}

/* If the primary has no score either, then constraints decide. */
static bool lacks_score(const struct cibservices_cluster *c, const struct cibinstance *primary,
			int score)
{
	return score < 0 && !cibscore_comes_late(c, primary->rsc) &&
	       cibservices_score(c, primary->state, cibxml_id(primary->rsc)) >= 0;
}

static bool is_stale(const struct cibrunning *live, const xmlNode *state, const xmlNode *rsc)
{
	for (CIBRUNNING_EACH(i, live))
		if (i->rsc == rsc && i->state == state && i->stale)
			return true;
	return false;
}

struct cibcopy cibcopy_judge(const struct cibrunning *live, const struct cibinstance *primary,
			     const char *node, uint64_t read_ms)
{
	const struct cibservices_cluster *c = &live->c;
	const xmlNode *rsc = primary->rsc;
	const xmlNode *state = cibservices_child_with(c->status, "node_state", "uname", node);
	const struct record copy = record_of(c, state, rsc);
	const struct record leader = record_of(c, primary->state, rsc);
	bool standby;
	enum role role = cibservices_role(c, rsc, copy.history, &standby);

	/* A single instance has no copy that could fall behind. It starts where it is promoted. */
	if (role == ROLE_STOPPED && cibscore_copy_count(c, rsc) == 1)
		return (struct cibcopy){ .state = CIBCOPY_READY };
	if (role == ROLE_FAILED)
		return not_ready(CIBCOPY_FAILED, "it has failed");
	if (role == ROLE_STOPPED && probe_has_failed(&copy))
		return not_ready(CIBCOPY_FAILED, "its probe has failed");
	if (copy.pending != nullptr)
		return not_ready(CIBCOPY_BUSY, activity(copy.pending));
	if (role == ROLE_STOPPED)
		return not_ready(CIBCOPY_STOPPED, "it is not running");
	if (lacks_score(c, primary, cibservices_score(c, state, cibxml_id(rsc))))
		return not_ready(CIBCOPY_UNSCORED, "it has no score that allows its promotion");
	if (is_stale(live, state, rsc))
		return not_ready(CIBCOPY_STALE, "it is not connected, or not up to date");
	return confirm(&copy, &leader, read_ms);
}

const struct cibinstance *cibcopy_primary(const struct cibrunning *live, const char *id)
{
	for (CIBRUNNING_EACH(i, live))
		if (i->role == ROLE_PROMOTED && cibxml_has(i->rsc, "id", id))
			return i;
	return nullptr;
}
