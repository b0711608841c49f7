/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/stopped.h"

#include <stdio.h>

#include "cib/fencing/device.h"

/* Simulations without any obstacle. Each is empty until it is needed. */
struct trials {
	struct cibactive freed;
	struct cibactive switched_on; /* all resources are enabled too */
};

/* ---- what the owner wants ---- */

/* in: rsc, a primitive or a bundle.  returns: the role that at least one instance should have. */
static enum role cibdown_wanted_role(const struct cibusage_cluster *c, const xmlNode *rsc)
{
	const char *target = cibusage_meta(c, rsc, "target-role");

	if (cibvalue_is(target, "Stopped"))
		return ROLE_STOPPED;
	if (cibvalue_is(target, "Unpromoted") || cibvalue_is(target, "Slave"))
		return ROLE_STARTED;
	return cibusage_service_role(c, rsc) == ROLE_PROMOTED ? ROLE_PROMOTED : ROLE_STARTED;
}

static void cibdown_switch_on(xmlNode *cib)
{
	static const char *const limits[] = { "clone-max", "promoted-max", "master-max" };
	const xmlNode *all = cibxml_child(cib, "configuration");

	for (xmlNode *n = cibxml_walk(all, all); n != NULL; n = cibxml_walk(all, n)) {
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
static void cibdown_simulate(struct cibloss_cluster *l, uint32_t limit, bool switch_on,
			     struct cibactive *after)
{
	xmlNode *cib = cibxml_copy(l->live.cib);
	struct cibobstacle last;

	if (switch_on)
		cibdown_switch_on(cib);
	(void)cibobstacle_remove(cib, limit, &last);
	cibactive_open(after, cib);
	cibloss_advance(l, after);
}

/* out: last.  returns: as cibobstacle_remove(). */
static uint32_t cibdown_count_obstacles(const struct cibloss_cluster *l, uint32_t limit,
					struct cibobstacle *last)
{
	xmlNode *cib = cibxml_copy(l->live.cib);
	uint32_t count = cibobstacle_remove(cib, limit, last);

	cibxml_free(cib);
	return count;
}

/* Find the last obstacle that must go.  in: rsc, which would get this role without any. */
static struct cibobstacle cibdown_bisect(struct cibloss_cluster *l, const xmlNode *rsc,
					 enum role role)
{
	struct cibobstacle found;
	uint32_t too_few = 0, enough = cibdown_count_obstacles(l, UINT32_MAX, &found);

	while (enough - too_few > 1 && l->failure == NULL) {
		uint32_t middle = (too_few + enough) / 2;
		struct cibactive after;

		cibdown_simulate(l, middle, false, &after);
		if (cibactive_count(&after, rsc, role) == 0)
			too_few = middle;
		else
			enough = middle;
		cibactive_close(&after);
	}
	if (l->failure != NULL)
		return (struct cibobstacle){ .kind = OBSTACLE_UNKNOWN };
	(void)cibdown_count_obstacles(l, enough, &found);
	return found;
}

/* Does the resource need one that is switched off? The obstacles are left out, because that one may
 * have failed, and has no promotion score. */
static bool cibdown_is_intended(struct cibloss_cluster *l, struct trials *t, const xmlNode *rsc,
				enum role role)
{
	if (t->freed.cib == NULL)
		cibdown_simulate(l, UINT32_MAX, false, &t->freed);
	if (cibactive_count(&t->freed, rsc, role) != 0)
		return false;
	if (t->switched_on.cib == NULL)
		cibdown_simulate(l, UINT32_MAX, true, &t->switched_on);
	return cibactive_count(&t->switched_on, rsc, role) != 0;
}

/* ---- what the CIB shows ---- */

static bool cibdown_is_up(const struct cibactive *a, const xmlNode *rsc, enum role role)
{
	for (CIBACTIVE_EACH(i, a))
		if (i->rsc == rsc && i->role >= role && !i->pending)
			return true;
	return false;
}

static bool cibdown_failed_everywhere(const struct cibactive *a, const xmlNode *rsc)
{
	bool failed = false;

	for (CIBXML_EACH(state, a->c.status, "node_state")) {
		if (!cibactive_is_member(state))
			continue;
		if (!cibactive_start_failed(&a->c, state, rsc))
			return false;
		failed = true;
	}
	return failed;
}

static void cibdown_add(struct cibdown *d, const struct cibactive *live, const xmlNode *rsc,
			enum cibdown_kind kind)
{
	struct cibdown_resource *r = reallocarray(d->resource, d->count + 1, sizeof(*r));

	if (r == NULL)
		abort();
	d->resource = r;
	r += d->count++;
	*r = (struct cibdown_resource){ .role = cibdown_wanted_role(&live->c, rsc), .kind = kind };
	r->pinned = !cibactive_is_listed(live, rsc) || cibobstacle_is_pinned(&live->c, rsc);
	(void)snprintf(r->id, sizeof(r->id), "%s", cibxml_id(rsc));
}

/* The CIB shows that a resource is down. The scheduler only adds whether that is meant to last. */
static void cibdown_check(struct cibloss_cluster *l, struct trials *t, const xmlNode *rsc,
			  enum role role, struct cibdown *d)
{
	if (cibdown_is_up(&l->live, rsc, role))
		return;
	cibloss_settle(l);
	if (cibactive_count(&l->settled, rsc, role) != 0)
		cibdown_add(d, &l->live, rsc, CIBDOWN_STARTING);
	else if (cibdown_failed_everywhere(&l->live, rsc))
		cibdown_add(d, &l->live, rsc, CIBDOWN_FAILED);
	else if (l->failure != NULL || !cibdown_is_intended(l, t, rsc, role))
		cibdown_add(d, &l->live, rsc, CIBDOWN_STOPPED);
}

static void cibdown_check_all(struct cibloss_cluster *l, struct trials *t, enum role role,
			      struct cibdown *d)
{
	const xmlNode *resources = cibxml_child(l->live.c.configuration, "resources");

	for (const xmlNode *n = resources; n != NULL; n = cibxml_walk(resources, n)) {
		bool listed = cibactive_is_listed(&l->live, n);
		/* The lists of instances leave out qarb's own agents, so only a failed start shows.
		 */
		bool own = !listed && cibxml_is(n, "primitive") && !cibdevice_is(l->live.c.ids, n);

		if ((!listed && !own) || cibdown_wanted_role(&l->live.c, n) != role)
			continue;
		if (listed)
			cibdown_check(l, t, n, role, d);
		else if (cibdown_failed_everywhere(&l->live, n))
			cibdown_add(d, &l->live, n, CIBDOWN_FAILED);
	}
}

static void cibdown_explain(struct cibloss_cluster *l, const struct trials *t, struct cibdown *d)
{
	for (size_t i = 0; i < d->count; i++) {
		struct cibdown_resource *r = &d->resource[i];
		const xmlNode *rsc = cibxml_find(l->live.c.ids, r->id);

		if (r->kind != CIBDOWN_STOPPED)
			continue;
		if (cibactive_count(&t->freed, rsc, r->role) != 0)
			r->obstacle = cibdown_bisect(l, rsc, r->role);
		return;
	}
}

/* An agent sets its promotion score when it starts, so no simulation can see beyond that start. */
static bool cibdown_awaits_scores(const struct cibloss_cluster *l, const struct cibdown *d)
{
	for (size_t i = 0; i < d->count; i++) {
		const xmlNode *rsc = cibxml_find(l->live.c.ids, d->resource[i].id);

		if (d->resource[i].role == ROLE_PROMOTED &&
		    !cibdown_is_up(&l->live, rsc, ROLE_STARTED) &&
		    cibactive_count(&l->settled, rsc, ROLE_STARTED) != 0)
			return true;
	}
	return false;
}

struct cibdown cibdown_find(struct cibloss_cluster *l)
{
	struct cibdown d = { 0 };
	struct trials t = { 0 };

	cibdown_check_all(l, &t, ROLE_PROMOTED, &d);
	cibdown_check_all(l, &t, ROLE_STARTED, &d);
	if (cibdown_awaits_scores(l, &d))
		for (size_t i = 0; i < d.count; i++)
			if (d.resource[i].kind == CIBDOWN_STOPPED)
				d.resource[i].kind = CIBDOWN_STARTING;
	cibdown_explain(l, &t, &d);
	cibactive_close(&t.freed);
	cibactive_close(&t.switched_on);
	return d;
}
