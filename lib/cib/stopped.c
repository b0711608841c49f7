/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/stopped.h"

#include <stdio.h>

#include "cib/fencing/device.h"

/* Simulations without any obstacle. Each is empty until it is needed. */
struct trials {
	struct cibrunning freed;
	struct cibrunning switched_on; /* all resources are enabled too */
};

/* ---- what the owner wants ---- */

/* in: rsc, a primitive or a bundle.  returns: the role that at least one instance should have. */
static enum role wanted_role(const struct cibservices_cluster *c, const xmlNode *rsc)
{
	const char *target = cibservices_meta(c, rsc, "target-role");

	if (cibvalue_is(target, "Stopped"))
		return ROLE_STOPPED;
	if (cibvalue_is(target, "Unpromoted") || cibvalue_is(target, "Slave"))
		return ROLE_STARTED;
	return cibservices_service_role(c, rsc) == ROLE_PROMOTED ? ROLE_PROMOTED : ROLE_STARTED;
}

static void cibstopped_switch_on(xmlNode *cib)
{
	static const char *const limits[] = { "clone-max", "promoted-max", "master-max" };
	const xmlNode *all = cibxml_child(cib, "configuration");

	for (xmlNode *n = cibxml_walk(all, all); n != nullptr; n = cibxml_walk(all, n)) {
		if (cibxml_has(n, "name", "target-role"))
			cibxml_set(n, "value", "Started");
		for (size_t i = 0; i < ARRAY_SIZE(limits); i++)
			if (cibxml_has(n, "name", limits[i]) && cibxml_has(n, "value", "0"))
				cibxml_set(n, "value", "1");
	}
}

/* ---- what the scheduler says ---- */

/* Let the cluster settle without its first `limit` obstacles.  out: after, which the caller closes.
 */
static void cibstopped_simulate(struct cibloss_cluster *l, uint32_t limit, bool switch_on,
				struct cibrunning *after)
{
	xmlNode *cib = cibxml_copy(l->live.cib);
	struct cibobstacle last;

	if (switch_on)
		cibstopped_switch_on(cib);
	(void)cibobstacle_remove(cib, limit, &last);
	cibrunning_open(after, cib);
	cibloss_advance(l, after);
}

/* out: last.  returns: as cibobstacle_remove(). */
static uint32_t count_obstacles(const struct cibloss_cluster *l, uint32_t limit,
				struct cibobstacle *last)
{
	xmlNode *cib = cibxml_copy(l->live.cib);
	uint32_t count = cibobstacle_remove(cib, limit, last);

	cibxml_free(cib);
	return count;
}

/* Find the last obstacle that must go.  in: rsc, which would get this role without any. */
static struct cibobstacle cibstopped_bisect(struct cibloss_cluster *l, const xmlNode *rsc,
					    enum role role)
{
	struct cibobstacle found;
	uint32_t too_few = 0, enough = count_obstacles(l, UINT32_MAX, &found);

	while (enough - too_few > 1 && l->failure == nullptr) {
		uint32_t middle = (too_few + enough) / 2;
		struct cibrunning after;

		cibstopped_simulate(l, middle, false, &after);
		if (cibrunning_count(&after, rsc, role) == 0)
			too_few = middle;
		else
			enough = middle;
		cibrunning_close(&after);
	}
	if (l->failure != nullptr)
		return (struct cibobstacle){ .kind = OBSTACLE_UNKNOWN };
	(void)count_obstacles(l, enough, &found);
	return found;
}

/* Does the resource need one that is switched off? The obstacles are left out, because that one may
 * have failed, and has no promotion score. */
static bool is_intended(struct cibloss_cluster *l, struct trials *t, const xmlNode *rsc,
			enum role role)
{
	if (t->freed.cib == nullptr)
		cibstopped_simulate(l, UINT32_MAX, false, &t->freed);
	if (cibrunning_count(&t->freed, rsc, role) != 0)
		return false;
	if (t->switched_on.cib == nullptr)
		cibstopped_simulate(l, UINT32_MAX, true, &t->switched_on);
	return cibrunning_count(&t->switched_on, rsc, role) != 0;
}

/* ---- what the CIB shows ---- */

static bool is_up(const struct cibrunning *a, const xmlNode *rsc, enum role role)
{
	for (CIBRUNNING_EACH(i, a))
		if (i->rsc == rsc && i->role >= role && !i->pending)
			return true;
	return false;
}

static bool failed_everywhere(const struct cibrunning *a, const xmlNode *rsc)
{
	bool failed = false;

	for (CIBXML_EACH(state, a->c.status, "node_state")) {
		if (!cibrunning_is_member(state))
			continue;
		if (!cibrunning_start_failed(&a->c, state, rsc))
			return false;
		failed = true;
	}
	return failed;
}

static void cibstopped_add(struct cibstopped *d, const struct cibrunning *live, const xmlNode *rsc,
			   enum cibstopped_kind kind)
{
	struct cibstopped_resource *r = reallocarray(d->resource, d->count + 1, sizeof(*r));

	if (r == nullptr)
		abort();
	d->resource = r;
	r += d->count++;
	*r = (struct cibstopped_resource){ .role = wanted_role(&live->c, rsc), .kind = kind };
	r->pinned = !cibservices_is_service(live->c.ids, rsc) ||
		    cibobstacle_is_pinned(&live->c, rsc);
	(void)snprintf(r->id, sizeof(r->id), "%s", cibxml_id(rsc));
}

/* The CIB shows that a resource is down. The scheduler only adds whether that is meant to last. */
static void cibstopped_check(struct cibloss_cluster *l, struct trials *t, const xmlNode *rsc,
			     enum role role, struct cibstopped *d)
{
	if (is_up(&l->live, rsc, role))
		return;
	cibloss_settle(l);
	if (cibrunning_count(&l->settled, rsc, role) != 0)
		cibstopped_add(d, &l->live, rsc, CIBSTOPPED_STARTING);
	else if (failed_everywhere(&l->live, rsc))
		cibstopped_add(d, &l->live, rsc, CIBSTOPPED_FAILED);
	else if (l->failure != nullptr || !is_intended(l, t, rsc, role))
		cibstopped_add(d, &l->live, rsc, CIBSTOPPED_STOPPED);
}

static void cibstopped_check_all(struct cibloss_cluster *l, struct trials *t, enum role role,
				 struct cibstopped *d)
{
	const xmlNode *resources = cibxml_child(l->live.c.configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		bool listed = cibservices_is_service(l->live.c.ids, n);
		/* The lists of instances leave out qarb's own agents, so only a failed start shows.
		 */
		bool own = !listed && cibxml_is(n, "primitive") && !cibdevice_is(l->live.c.ids, n);

		if ((!listed && !own) || wanted_role(&l->live.c, n) != role)
			continue;
		if (listed)
			cibstopped_check(l, t, n, role, d);
		else if (failed_everywhere(&l->live, n))
			cibstopped_add(d, &l->live, n, CIBSTOPPED_FAILED);
	}
}

static void cibstopped_explain(struct cibloss_cluster *l, const struct trials *t,
			       struct cibstopped *d)
{
	for (size_t i = 0; i < d->count; i++) {
		struct cibstopped_resource *r = &d->resource[i];
		const xmlNode *rsc = cibxml_find(l->live.c.ids, r->id);

		if (r->kind != CIBSTOPPED_STOPPED)
			continue;
		if (cibrunning_count(&t->freed, rsc, r->role) != 0)
			r->obstacle = cibstopped_bisect(l, rsc, r->role);
		return;
	}
}

/* An agent sets its promotion score when it starts, so no simulation can see beyond that start. */
static bool awaits_scores(const struct cibloss_cluster *l, const struct cibstopped *d)
{
	for (size_t i = 0; i < d->count; i++) {
		const xmlNode *rsc = cibxml_find(l->live.c.ids, d->resource[i].id);

		if (d->resource[i].role == ROLE_PROMOTED && !is_up(&l->live, rsc, ROLE_STARTED) &&
		    cibrunning_count(&l->settled, rsc, ROLE_STARTED) != 0)
			return true;
	}
	return false;
}

struct cibstopped cibstopped_find(struct cibloss_cluster *l)
{
	struct cibstopped d = {};
	struct trials t = {};

	cibstopped_check_all(l, &t, ROLE_PROMOTED, &d);
	cibstopped_check_all(l, &t, ROLE_STARTED, &d);
	if (awaits_scores(l, &d))
		for (size_t i = 0; i < d.count; i++)
			if (d.resource[i].kind == CIBSTOPPED_STOPPED)
				d.resource[i].kind = CIBSTOPPED_STARTING;
	cibstopped_explain(l, &t, &d);
	cibrunning_close(&t.freed);
	cibrunning_close(&t.switched_on);
	return d;
}
