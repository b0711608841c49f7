/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the fence devices that have failed, run nowhere or are not monitored, by what Pacemaker has
 * recorded. A node without any device is an error of the configuration, which detect_cib() finds.
 */
#include "cib/running.h"
#include "cib/fencing/fencer.h"
#include "qarbctl/health/crm_mon.h"

/* The devices for one node. */
struct survey {
	struct health *h;
	const struct cibservices_cluster *c;
	const xmlNode *failed; /* one that has failed on another member, or nullptr */
	const char *failure;   /* how */
	bool doubtful;	       /* one has failed on any member, and runs nowhere */
};

static bool runs_anywhere(const struct cibservices_cluster *c, const xmlNode *device)
{
	char guest[CIBSERVICES_ID_SIZE];
	bool standby;

	for (CIBXML_EACH(state, c->status, "node_state")) {
		if (!cibrunning_is_member(state))
			continue;
		for (CIBXML_EACH(history, cibservices_histories(state), "lrm_resource"))
			if (cibservices_resource(c, cibxml_id(history), guest) == device &&
			    cibservices_role(c, device, history, &standby) == ROLE_STARTED)
				return true;
	}
	return false;
}

/* A device may be stopped only because its node is away. Then that node is the problem. */
static bool pacemaker_may_start(const struct health *h, const struct cibservices_cluster *c,
				const xmlNode *device)
{
	if (h->s->arb.evict.maintenance || cibservices_unmanaged(c, device))
		return false;
	/* Pacemaker is still at work. */
	if (health_has(h, PROBLEM_RESOURCE_STARTING))
		return false;
	return h->missing == 0 && h->able == h->members;
}

/* returns: the last operation of the device that has failed on this node, or nullptr. */
static const xmlNode *last_failure(const xmlNode *state, const xmlNode *device)
{
	const xmlNode *history = cibservices_child_with(cibservices_histories(state),
							"lrm_resource", "id", cibxml_id(device));

	return cibservices_child_with(history, "lrm_rsc_op", "id",
				      text_make("%s_last_failure_0", cibxml_id(device)));
}

/* A failed monitor stays in the history after a restart that has cured it.
 * returns: the words for {value}, or nullptr if the device has not failed on this node. */
static const char *failure_on(const struct health *h, const struct cibservices_cluster *c,
			      const xmlNode *state, const xmlNode *device)
{
	if (!cibrunning_is_member(state))
		return nullptr;
	if (cibrunning_start_failed(c, state, device))
		return "to start";
	if (cibvalue_number(cibxml_attribute(last_failure(state, device), "interval"), 0) != 0 &&
	    !runs_anywhere(c, device) && pacemaker_may_start(h, c, device))
		return "its monitor";
	return nullptr;
}

static const char *failure_anywhere(const struct health *h, const struct cibservices_cluster *c,
				    const xmlNode *device)
{
	const char *failure = nullptr;

	for (CIBXML_EACH(state, c->status, "node_state"))
		if (failure == nullptr)
			failure = failure_on(h, c, state, device);
	return failure;
}

/* The fencer also uses a device that has failed to start, and Pacemaker keeps that failure after a
 * repair. crm_mon does not name the device of a fencing. */
static bool may_have_fenced_since(struct health *h, const struct cibdevice *d, long long since_s)
{
	xmlXPathContext *x = crm_mon_open(h);
	xmlXPathObject *found;
	bool fenced = false;
	int count;

	if (x == nullptr)
		return false;
	found = crm_mon_select(x, CRM_MON_FENCINGS "[@status='success'][not(" CRM_MON_BY_HAND ")]",
			       &count);
	for (int i = 0; i < count && !fenced; i++) {
		xmlNode *event = found->nodesetval->nodeTab[i];

		fenced = crm_mon_end_s(x, event, ".") > since_s &&
			 cibdevice_covers(d, crm_mon_text(x, event, "@target")) != CIBDEVICE_NO;
	}
	xmlXPathFreeObject(found);
	xmlXPathFreeContext(x);
	return fenced;
}

static bool device_works(const struct cibdevice *d, const xmlNode *node, void *user)
{
	struct survey *s = user;
	const xmlNode *state = cibservices_child_with(s->c->status, "node_state", "id",
						      cibxml_id(node));
	const char *failure = failure_on(s->h, s->c, state, d->rsc);
	const char *at = cibxml_attribute(last_failure(state, d->rsc), "last-rc-change");

	if (!cibrunning_is_member(state))
		return false;
	if (cibdevice_is_disabled(d))
		return true;
	if (failure_anywhere(s->h, s->c, d->rsc) != nullptr && !runs_anywhere(s->c, d->rsc))
		s->doubtful = true;
	if (failure == nullptr)
		return true;
	s->failed = d->rsc;
	s->failure = failure;
	return may_have_fenced_since(s->h, d, cibvalue_number(at, INT64_MAX));
}

static void check_node(struct health *h, const struct cibservices_cluster *c, uint8_t i)
{
	const struct health_node *n = &h->node[i];
	const xmlNode *nodes = cibxml_child(c->configuration, "nodes");
	struct survey s = { .h = h, .c = c };
	const struct cibfencer_question q = {
		.ids = c->ids,
		.configuration = c->configuration,
		.target = cibservices_child_with(nodes, "node", "id", text_make("%u", n->node_id)),
		.works = device_works,
		.user = &s,
	};
	enum cibdevice_answer fenced;

	if (cibxml_attribute(q.target, "uname") == nullptr)
		return;
	fenced = cibfencer_judge(&q).fenced;
	if (fenced == CIBDEVICE_NO) {
		verdict_depends_on(h, slot_bit(i));
		verdict_count_exposed(h);
		if (s.failed != nullptr)
			PROBLEM_RAISE(h, FENCE_DEVICE_FAILED, .node = n,
				      .what = cibxml_id(s.failed), .value = s.failure,
				      .detail = text_make("%s has no working fence device",
							  n->name));
	} else if (fenced != CIBDEVICE_YES) {
		PROBLEM_RAISE(h, FENCING_UNCHECKED, .node = n, .detail = cibfencer_doubt(fenced));
		verdict_count_unchecked(h, slot_bit(i));
	} else if (s.doubtful) {
		/* The level that is left may be one that only waits. */
		verdict_count_unchecked(h, slot_bit(i));
	}
}

static bool is_recurring_monitor(const xmlNode *op)
{
	const char *interval = cibxml_attribute(op, "interval");

	if (!cibxml_has(op, "name", "monitor") ||
	    cibvalue_truth(cibxml_attribute(op, "enabled")) == 0)
		return false;
	return interval != nullptr && strpbrk(interval, "123456789") != nullptr;
}

static bool lacks_monitor(const struct cibdevice *d)
{
	const xmlNode *owners[] = { d->rsc, cibxml_template(d->ids, d->rsc) };

	/* These agents have no device that could fail. */
	if (cibdevice_needs_crash(d) || cibdevice_has_agent(d, "fence_qarb"))
		return false;
	for (size_t i = 0; i < ARRAY_SIZE(owners); i++)
		for (CIBXML_EACH(op, cibxml_resolve(d->ids, cibxml_child(owners[i], "operations")),
				 "op"))
			if (is_recurring_monitor(op))
				return false;
	return true;
}

static void check_device(struct health *h, const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const struct cibdevice d = { c->ids, c->configuration, rsc };
	const char *failure = failure_anywhere(h, c, rsc);

	if (cibdevice_is_disabled(&d))
		return;
	if (runs_anywhere(c, rsc)) {
		if (lacks_monitor(&d))
			PROBLEM_RAISE(h, FENCE_UNMONITORED, .what = cibxml_id(rsc));
	} else if (failure != nullptr) {
		if (!health_has(h, PROBLEM_FENCE_DEVICE_FAILED))
			PROBLEM_RAISE(h, FENCE_DEVICE_FAILED, .what = cibxml_id(rsc),
				      .value = failure);
	} else if (pacemaker_may_start(h, c, rsc)) {
		PROBLEM_RAISE(h, RESOURCE_STOPPED, .what = cibxml_id(rsc), .value = "started",
			      .detail = "the cause is not known");
	}
}

void detect_fence_devices(struct health *h, const struct cibrunning *live)
{
	const struct cibservices_cluster *c = &live->c;
	const xmlNode *resources = cibxml_child(c->configuration, "resources");

	if (h->s->arb.evict.fencing_enabled)
		FOR_EACH_SLOT (i, h->members)
			check_node(h, c, i);
	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n))
		if (cibdevice_is(c->ids, n))
			check_device(h, c, n);
}
