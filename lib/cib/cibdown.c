/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cib/cibdown.h"

#include <stdio.h>

#include "cib/cibdevice.h"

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

/* A promoted role comes first, because other resources usually wait for it. */
static void cibdown_note(struct cibdown_resource *r, const xmlNode *rsc, enum role role)
{
	if (role <= r->role)
		return;
	(void)snprintf(r->id, sizeof(r->id), "%s", cibxml_id(rsc));
	r->role = role;
}

static void cibdown_check(struct cibloss_cluster *l, struct trials *t, const xmlNode *rsc,
			  struct cibdown *d)
{
	enum role role = cibdown_wanted_role(&l->live.c, rsc);
	bool may_simulate = l->settled.cib != NULL && l->failure == NULL;

	if (role == ROLE_STOPPED)
		return;
	if (cibactive_count(&l->settled, rsc, role) != 0) {
		if (!cibdown_is_up(&l->live, rsc, role))
			cibdown_note(&d->starting, rsc, role);
		return;
	}
	if (cibdown_failed_everywhere(&l->live, rsc))
		cibdown_note(&d->failed, rsc, role);
	else if (may_simulate && !cibdown_is_intended(l, t, rsc, role))
		cibdown_note(&d->stopped, rsc, role);
	else
		return;
	d->outage = d->outage || !cibobstacle_is_pinned(&l->live.c, rsc);
}

/* The lists of instances leave out qarb's own agents, so only a failed start shows. */
static void cibdown_check_own_agent(const struct cibactive *live, const xmlNode *rsc,
				    struct cibdown *d)
{
	if (cibdown_wanted_role(&live->c, rsc) != ROLE_STOPPED &&
	    cibdown_failed_everywhere(live, rsc))
		cibdown_note(&d->failed, rsc, ROLE_STARTED);
}

struct cibdown cibdown_find(struct cibloss_cluster *l)
{
	const xmlNode *resources = cibxml_child(l->live.c.configuration, "resources"), *stopped;
	struct cibdown d = { 0 };
	struct trials t = { 0 };

	for (const xmlNode *n = resources; n != NULL; n = cibxml_walk(resources, n)) {
		if (cibactive_is_listed(&l->live, n))
			cibdown_check(l, &t, n, &d);
		else if (cibxml_is(n, "primitive") && !cibdevice_is(l->live.c.ids, n))
			cibdown_check_own_agent(&l->live, n, &d);
	}
	stopped = cibxml_find(l->live.c.ids, d.stopped.id);
	if (stopped != NULL && cibactive_count(&t.freed, stopped, d.stopped.role) != 0)
		d.obstacle = cibdown_bisect(l, stopped, d.stopped.role);
	cibactive_close(&t.freed);
	cibactive_close(&t.switched_on);
	return d;
}
