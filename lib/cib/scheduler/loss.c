/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cibsimulate_lose_node() marks the node as fenced in a copy of the CIB. crm_simulate plans one
 * transition, and graph.c notes the planned starts and promotions in the copy. The scheduler runs
 * again only if that has changed something and a service is still down, as on a remote node whose
 * connection must start first. qarb-crm marks the node and reads the transition with the same
 * functions.
 */
#include "cib/scheduler/loss.h"

#include <stdio.h>

#include "cib/scheduler/drbd.h"
#include "cib/scheduler/graph.h"
#include "cib/scheduler/simulate.h"
#include "sys/clock.h"

enum {
	/* A service in a guest node needs several transitions, and some clusters never settle. */
	CIBLOSS_TRANSITIONS_MAX = 5,
	CIBLOSS_NAMED_MAX = 3,
	/* With more instances, there is time for only one cause of each kind. */
	CIBLOSS_SMALL_CLUSTER = 20,
};

/* In ascending order of importance. */
enum loss_kind { LOSS_NONE = 0, LOSS_INTENDED, LOSS_STARTED, LOSS_PROMOTED };

/* The instances whose recovery is in question. */
struct suspects {
	size_t count;
	struct suspect {
		struct cibinstance i;
		bool down; /* in the last simulation that left any of them down */
	} *item;
};

static const struct cibobstacle_choice no_obstacle = { .below = 0 };
static const struct cibobstacle_choice all_obstacles = { .below = UINT32_MAX };

/* ---- the CIBs ---- */

void cibloss_open(struct cibloss_cluster *l, const char *text, uint32_t timeout_ms)
{
	const xmlNode *all;

	*l = (struct cibloss_cluster){ .deadline_ms = clock_now_ms() + timeout_ms };
	cibrunning_open(&l->live, cibxml_parse(text));
	cibxml_set(l->live.cib, "have-quorum", "1");
	all = l->live.c.properties;
	for (xmlNode *n = cibxml_walk(all, all); n != nullptr; n = cibxml_walk(all, n))
		if (cibxml_has(n, "name", "maintenance-mode"))
			cibxml_set(n, "value", "false");
	if (l->live.c.status == nullptr)
		l->failure = "the CIB cannot be read";
}

void cibloss_close(struct cibloss_cluster *l)
{
	cibrunning_close(&l->live);
	cibrunning_close(&l->settled);
}

uint64_t cibloss_ask_drbd(struct cibloss_cluster *l, uint32_t own_node_id)
{
	uint64_t start_ms = clock_now_ms();
	uint64_t digest = cibdrbd_mark_stale(&l->live, own_node_id);

	l->deadline_ms += clock_now_ms() - start_ms;
	return digest;
}

/* returns: the CIB right after the loss, which the caller frees. */
static xmlNode *cibloss_after(const struct cibloss_cluster *l, const struct cibloss_question *q)
{
	xmlNode *cib = cibxml_copy(l->live.cib);
	struct cibservices_cluster c;

	cibservices_open(&c, cib);
	for (CIBXML_EACH(state, c.status, "node_state"))
		if (members_contain(&q->nodes, cibrunning_node_id(state)))
			cibsimulate_lose_node(&c, cib, state);
	cibscore_correct(&l->live, &c, q->copies);
	cibservices_close(&c);
	return cib;
}

/* out: last. returns: as cibobstacle_remove(). */
static uint32_t cibloss_find_obstacles(const struct cibloss_cluster *l,
				       const struct cibloss_question *q, uint32_t limit,
				       struct cibobstacle *last)
{
	xmlNode *cib = cibloss_after(l, q);
	uint32_t count = cibobstacle_remove(cib, limit, last);

	cibxml_free(cib);
	return count;
}

/* ---- the comparison ---- */

/* One instance of an anonymous clone stands for all. in: i, of l->settled. */
static bool cibloss_is_down(const struct cibloss_cluster *l, const struct cibrunning *after,
			    const struct cibinstance *i)
{
	uint32_t count = cibrunning_count(after, i->rsc, i->role);
	bool may_be_unique = cibxml_has(cibxml_agent(l->settled.c.ids, i->rsc), "class", "ocf");

	if (count != 0 && may_be_unique &&
	    cibservices_is_set(&l->settled.c, i->rsc, "globally-unique"))
		return count < cibrunning_count(&l->settled, i->rsc, i->role);
	return count == 0;
}

/* Each resource is judged once, by the first of its instances with the highest role. */
static enum loss_kind cibloss_kind(const struct cibloss_cluster *l, const struct cibrunning *after,
				   const struct cibinstance *i)
{
	const struct cibservices_cluster *c = &l->settled.c;

	if (!cibloss_is_down(l, after, i))
		return LOSS_NONE;
	for (CIBRUNNING_EACH(other, &l->settled)) {
		bool precedes = other->role > i->role || (other->role == i->role && other < i);

		if (other->rsc == i->rsc && precedes && cibloss_is_down(l, after, other))
			return LOSS_NONE;
	}
	if (cibservices_unmanaged(c, i->rsc) || cibobstacle_is_pinned(c, i->rsc))
		return LOSS_INTENDED;
	return i->role == ROLE_PROMOTED ? LOSS_PROMOTED : LOSS_STARTED;
}

static bool cibloss_all_recover(const struct cibloss_cluster *l, const struct cibrunning *after)
{
	for (CIBRUNNING_EACH(i, &l->settled))
		if (cibloss_is_down(l, after, i))
			return false;
	return true;
}

static bool cibloss_is_service(const struct cibrunning *a, const struct cibinstance *i)
{
	return cibservices_service_role(&a->c, i->rsc) == i->role;
}

static bool cibloss_has_services(const struct cibrunning *a)
{
	for (CIBRUNNING_EACH(i, a))
		if (cibloss_is_service(a, i))
			return true;
	return false;
}

static bool cibloss_runs_on(const struct cibrunning *a, const struct members *nodes, enum role role)
{
	for (CIBRUNNING_EACH(i, a))
		if (i->role >= role && members_contain(nodes, i->host_id))
			return true;
	return false;
}

static void cibloss_count(const struct cibloss_cluster *l, const struct cibloss_question *q,
			  const struct cibrunning *after, struct cibloss *r)
{
	for (CIBRUNNING_EACH(i, &l->settled)) {
		enum loss_kind kind = cibloss_kind(l, after, i);

		r->down += kind != LOSS_NONE;
		r->intended += kind == LOSS_INTENDED;
		if (cibloss_is_down(l, after, i))
			r->primary = r->primary || i->role == ROLE_PROMOTED;
		else if (cibloss_is_service(&l->settled, i) &&
			 members_contain(&q->nodes, i->host_id))
			r->some_move = true;
	}
	r->primary = r->primary && cibloss_runs_on(&l->live, &q->nodes, ROLE_PROMOTED);
	r->total = cibloss_has_services(&l->settled) && !cibloss_has_services(after);
}

static void cibloss_note_doubts(const struct cibrunning *live, const struct members *nodes,
				struct cibloss *r)
{
	for (CIBRUNNING_EACH(i, live)) {
		if (i->role != ROLE_PROMOTED || !members_contain(nodes, i->host_id))
			continue;
		r->lag_ms = max_u64(r->lag_ms, cibscore_lag_ms(live, i->rsc));
		r->unseen = r->unseen || i->unseen;
	}
}

static bool cibloss_is_promoted_on(const struct cibrunning *a, const char *id, const char *node)
{
	for (CIBRUNNING_EACH(i, a))
		if (i->role == ROLE_PROMOTED && cibxml_has(i->rsc, "id", id) &&
		    cibxml_has(i->state, "uname", node))
			return true;
	return false;
}

void cibloss_list_successors(const struct cibrunning *live, const struct cibrunning *after,
			     struct cibloss_successors *all)
{
	for (CIBRUNNING_EACH(i, after)) {
		const char *node = cibxml_attribute(i->state, "uname");
		struct cibloss_successor *s;

		if (i->role != ROLE_PROMOTED || node == nullptr ||
		    cibloss_is_promoted_on(live, cibxml_id(i->rsc), node))
			continue;
		all->item = reallocarray(all->item, all->count + 1, sizeof(*s));
		if (all->item == nullptr)
			abort();
		s = &all->item[all->count++];
		(void)snprintf(s->rsc, sizeof(s->rsc), "%s", cibxml_id(i->rsc));
		(void)snprintf(s->node, sizeof(s->node), "%s", node);
	}
}

/* returns: what is down, the most important first, and the intended ones only if there are no
 * others. The caller frees the items. */
static struct suspects cibloss_list(const struct cibloss_cluster *l, const struct cibrunning *after)
{
	struct suspects s = { .item = calloc(l->settled.count + 1, sizeof(struct suspect)) };

	if (s.item == nullptr)
		abort();
	for (enum loss_kind kind = LOSS_PROMOTED; kind != LOSS_NONE; kind--) {
		if (kind == LOSS_INTENDED && s.count != 0)
			break;
		for (CIBRUNNING_EACH(i, &l->settled))
			if (cibloss_kind(l, after, i) == kind)
				s.item[s.count++] = (struct suspect){ .i = *i, .down = true };
	}
	return s;
}

/* Write those that are down as "a, b and c", or "a, b, c and 2 more". */
static void cibloss_name(const struct suspects *s, char names[CIBLOSS_NAMES_SIZE])
{
	char *end = names, *limit = names + CIBLOSS_NAMES_SIZE;
	uint32_t count = 0, named = 0;

	for (size_t k = 0; k < s->count; k++)
		count += s->item[k].down;
	for (size_t k = 0; k < s->count && named < CIBLOSS_NAMED_MAX; k++) {
		const char *separator = named + 1 == count ? " and " : ", ";

		if (!s->item[k].down)
			continue;
		(void)snprintf(end, (size_t)(limit - end), "%s%s", named++ == 0 ? "" : separator,
			       cibxml_id(s->item[k].i.rsc));
		end += strlen(end);
	}
	if (named < count)
		(void)snprintf(end, (size_t)(limit - end), " and %u more", count - named);
}

/* ---- the simulations ---- */

/* Advance by one transition. If that fails, a->cib becomes nullptr.
 * returns: whether the transition has changed what runs. */
static bool cibloss_step(struct cibloss_cluster *l, struct cibrunning *a)
{
	xmlNode *graph = cibsimulate_plan(a->cib, l->deadline_ms, &l->failure);
	bool changed;

	if (graph == nullptr) {
		cibrunning_close(a);
		return false;
	}
	changed = cibgraph_record_all(a->cib, graph);
	cibxml_free(graph);
	if (changed)
		cibrunning_reread(a);
	return changed;
}

void cibloss_advance(struct cibloss_cluster *l, struct cibrunning *a)
{
	for (int i = 0; i < CIBLOSS_TRANSITIONS_MAX; i++)
		if (!cibloss_step(l, a))
			break;
}

void cibloss_assume_settled(struct cibloss_cluster *l)
{
	if (l->settled.cib != nullptr || l->failure != nullptr)
		return;
	cibrunning_open(&l->settled, cibxml_copy(l->live.cib));
	l->is_assumed = true;
}

void cibloss_settle(struct cibloss_cluster *l)
{
	if (l->is_assumed)
		cibrunning_close(&l->settled);
	l->is_assumed = false;
	if (l->settled.cib != nullptr || l->failure != nullptr)
		return;
	if (cibxml_child(cibxml_child(l->live.c.configuration, "resources"), nullptr) == nullptr)
		return;
	cibrunning_open(&l->settled, cibxml_copy(l->live.cib));
	cibloss_advance(l, &l->settled);
}

/* Simulate the loss without some obstacles.
 * out: after, which the caller closes. returns: false if a simulation has failed. */
static bool cibloss_recover(struct cibloss_cluster *l, const struct cibloss_question *q,
			    const struct cibobstacle_choice *removed, struct cibrunning *after)
{
	xmlNode *cib = cibloss_after(l, q);

	cibobstacle_remove_chosen(cib, removed);
	cibrunning_open(after, cib);
	for (int i = 0; i < CIBLOSS_TRANSITIONS_MAX; i++)
		if (!cibloss_step(l, after) || cibloss_all_recover(l, after))
			break;
	return after->cib != nullptr;
}

/* ---- the causes ---- */

static struct cibobstacle_choice cibloss_choose_all(const struct cibloss_cluster *l,
						    const struct cibloss_question *q)
{
	struct cibobstacle last;

	return (struct cibobstacle_choice){ .below = cibloss_find_obstacles(l, q, UINT32_MAX,
									    &last) };
}

/* Does any suspect stay down without these obstacles? If so, mark which. */
static bool cibloss_try(struct cibloss_cluster *l, const struct cibloss_question *q,
			struct suspects *s, const struct cibobstacle_choice *removed)
{
	struct cibrunning after;
	bool any = false;

	(void)cibloss_recover(l, q, removed, &after);
	for (size_t k = 0; k < s->count; k++)
		any = any || cibloss_is_down(l, &after, &s->item[k].i);
	for (size_t k = 0; k < s->count && any; k++)
		s->item[k].down = cibloss_is_down(l, &after, &s->item[k].i);
	cibrunning_close(&after);
	return any;
}

/* Find the last obstacle that must go, and mark the suspects that it keeps down.
 * in: enough, which lets all recover, but would not with `below` at 0.
 * out: enough->below, the number of that obstacle. */
static struct cibobstacle cibloss_bisect(struct cibloss_cluster *l,
					 const struct cibloss_question *q, struct suspects *s,
					 struct cibobstacle_choice *enough)
{
	struct cibobstacle found = { .kind = OBSTACLE_UNKNOWN };
	struct cibobstacle_choice middle = *enough;
	uint32_t too_few = 0;

	while (enough->below - too_few > 1 && l->failure == nullptr) {
		middle.below = (too_few + enough->below) / 2;
		if (cibloss_try(l, q, s, &middle))
			too_few = middle.below;
		else
			enough->below = middle.below;
	}
	if (l->failure == nullptr)
		(void)cibloss_find_obstacles(l, q, enough->below, &found);
	enough->below = too_few;
	return found;
}

/* Forget those that are down, and mark the others instead. */
static void cibloss_dismiss(struct suspects *s)
{
	size_t kept = 0;

	for (size_t k = 0; k < s->count; k++)
		if (!s->item[k].down)
			s->item[kept++] = (struct suspect){ .i = s->item[k].i, .down = true };
	s->count = kept;
}

static bool cibloss_has_second_copy(const struct cibloss_cluster *l, const struct suspects *s)
{
	for (size_t k = 0; k < s->count; k++)
		if (s->item[k].down &&
		    cibrunning_count(&l->live, s->item[k].i.rsc, ROLE_STARTED) > 1)
			return true;
	return false;
}

static void cibloss_add_cause(const struct cibloss_cluster *l, struct cibloss_causes *all,
			      const struct suspects *s, const struct cibobstacle *o)
{
	struct cibloss_cause cause = { .obstacle = *o };
	bool of_copy = o->kind == OBSTACLE_DRBD || o->kind == OBSTACLE_SCORE;

	cibloss_name(s, cause.names);
	for (uint32_t k = 0; k < all->count; k++) {
		const struct cibloss_cause *known = &all->cause[k];

		if (known->obstacle.kind == o->kind && strcmp(known->obstacle.name, o->name) == 0)
			return;
		/* A copy that another obstacle keeps from starting cannot be ready. */
		if (of_copy && strcmp(known->names, cause.names) == 0 &&
		    !cibloss_has_second_copy(l, s))
			return;
	}
	all->cause[all->count++] = cause;
}

static void cibloss_explain(struct cibloss_cluster *l, const struct cibloss_question *q,
			    struct suspects *s)
{
	struct cibobstacle_choice enough = cibloss_choose_all(l, q), found;
	uint32_t seen[OBSTACLE_KINDS] = {}, limit = CIBOBSTACLE_PICKS_MAX / OBSTACLE_KINDS;

	if (l->settled.count > CIBLOSS_SMALL_CLUSTER)
		limit = 1;
	if (enough.below == 0 || cibloss_try(l, q, s, &enough)) {
		cibloss_add_cause(l, q->causes, s,
				  &(struct cibobstacle){ .kind = OBSTACLE_UNKNOWN });
		cibloss_dismiss(s);
	}
	while (s->count != 0 && enough.count + 1 < CIBOBSTACLE_PICKS_MAX) {
		struct cibobstacle o = cibloss_bisect(l, q, s, &enough);

		cibloss_add_cause(l, q->causes, s, &o);
		enough.pick[enough.count++] = enough.below;
		if (++seen[o.kind] == limit)
			enough.kinds |= 1U << o.kind;
		/* A node need not be ready for services that the configuration keeps from it. */
		if (o.kind == OBSTACLE_CONSTRAINT || o.kind == OBSTACLE_SETTING)
			cibloss_dismiss(s);
		if (s->count == 0 || enough.below == 0)
			break;
		found = enough;
		found.below = 0;
		if (!cibloss_try(l, q, s, &found) || l->failure != nullptr)
			break;
	}
}

/* ---- the questions ---- */

static struct cibloss cibloss_unknown(const struct cibloss_cluster *l,
				      const struct cibloss_question *q)
{
	struct cibloss r = {};
	struct cibobstacle first;

	(void)snprintf(r.failure, sizeof(r.failure), "%s", l->failure);
	if (cibloss_runs_on(&l->live, &q->nodes, ROLE_PROMOTED)) {
		(void)cibloss_find_obstacles(l, q, 1, &first);
		r.primary = first.kind == OBSTACLE_DRBD || first.kind == OBSTACLE_SCORE;
	}
	return r;
}

struct cibloss cibloss_of(struct cibloss_cluster *l, const struct cibloss_question *q)
{
	struct cibloss r = { .known = true };
	struct cibrunning after = {};

	if (q->causes != nullptr)
		q->causes->count = 0;
	if (l->live.c.status == nullptr)
		return cibloss_unknown(l, q);
	if (!l->is_assumed)
		cibloss_settle(l);
	if (!cibloss_runs_on(&l->live, &q->nodes, ROLE_STARTED) &&
	    !cibloss_runs_on(&l->settled, &q->nodes, ROLE_STARTED))
		return r;
	if (l->settled.cib != nullptr && cibloss_recover(l, q, &no_obstacle, &after) &&
	    !cibloss_all_recover(l, &after))
		cibloss_settle(l);
	if (l->settled.cib != nullptr && after.cib != nullptr) {
		struct suspects s = cibloss_list(l, &after);

		cibloss_count(l, q, &after, &r);
		cibloss_name(&s, r.names);
		cibloss_note_doubts(&l->live, &q->nodes, &r);
		if (q->successors != nullptr)
			cibloss_list_successors(&l->live, &after, q->successors);
		if (q->causes != nullptr && r.down > r.intended)
			cibloss_explain(l, q, &s);
		free(s.item);
	} else {
		r = cibloss_unknown(l, q);
	}
	cibrunning_close(&after);
	return r;
}

bool cibloss_is_banned(struct cibloss_cluster *l, uint32_t node_id)
{
	struct cibloss_question q = { .copies = COPIES_ALL };
	struct cibobstacle first;
	struct cibrunning freed;
	bool banned;

	for (CIBXML_EACH(state, l->live.c.status, "node_state"))
		if (cibrunning_is_member(state) && cibrunning_node_id(state) != node_id)
			(void)members_add(&q.nodes, cibrunning_node_id(state));
	if (q.nodes.count == 0 || cibloss_find_obstacles(l, &q, 1, &first) == 0)
		return false;
	if (!cibloss_of(l, &q).total)
		return false;
	/* If the obstacles are not the cause, the services may only need a second node. */
	banned = cibloss_recover(l, &q, &all_obstacles, &freed) && cibloss_has_services(&freed);
	cibrunning_close(&freed);
	return banned;
}
