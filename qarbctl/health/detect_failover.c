/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the nodes whose loss Pacemaker would not make good: the scheduler would leave a service
 * down. */
#include "cib/cibdown.h"
#include "cib/cibsim.h"
#include "qarbctl/health/inquiry.h"
#include "sys/clock.h"

enum {
	FAILOVER_WAIT_MS = 15000,  /* for all simulations together */
	FAILOVER_RETRY_MS = 60000, /* after a simulation has failed */
};

struct node_answer {
	struct cibloss loss;
	struct cibloss_causes causes;
};

/* The answers for one CIB and one state of DRBD. `monitor` asks each second. */
static struct answers {
	uint64_t digest, drbd_digest;
	uint64_t until_ms;
	const char *failure; /* of any simulation, or NULL */
	struct members asked;
	struct cibdown down;
	struct node_answer node[NODES_MAX]; /* in the order of `asked` */
} answers;

/* returns: as ban_missing(). */
static uint64_t ban(const struct cibusage_cluster *c, enum cibobstacle_kind kind, const char *id,
		    uint32_t node_id)
{
	if (c != NULL)
		cibobstacle_add_reported(c, kind, id, node_id);
	return cibsim_digest(status_text("%d %u %s", (int)kind, node_id, id));
}

/* Ban each resource from the nodes that could not start it.  in: c, or NULL for only the result.
 * returns: a number that changes with these bans. */
static uint64_t ban_missing(const struct health *h, const struct cibusage_cluster *c)
{
	uint64_t digest = 0;

	FOR_EACH_SLOT (i, h->members) {
		const char *answer = inquiry_known()->answer[i], *at, *line;
		uint32_t node_id = h->node[i].node_id;

		for (at = answer; (line = inquiry_next_line(&at, "lacks ")) != NULL;)
			digest += ban(c, OBSTACLE_MISSING, line, node_id);
		for (at = answer; (line = inquiry_next_line(&at, "masks ")) != NULL;)
			digest += ban(c, OBSTACLE_MASKED, line, node_id);
		for (at = answer; (line = inquiry_next_line(&at, "rejects ")) != NULL;)
			digest += ban(c, OBSTACLE_UNREADY, line, node_id);
	}
	return digest;
}

static void ask_about_each(struct cibloss_cluster *cluster, const struct members *nodes)
{
	for (uint32_t k = 0; k < nodes->count; k++) {
		struct cibloss_question q = { .causes = &answers.node[k].causes };

		(void)members_add(&q.nodes, nodes->node_id[k]);
		answers.node[k].loss = cibloss_of(cluster, &q);
	}
}

static void renew_answers(const struct health *h, const char *cib, const struct members *nodes)
{
	uint64_t digest = cibsim_digest(cib) + ban_missing(h, NULL) + health_may_ask_pacemaker(h);
	uint64_t drbd_digest;
	bool same_question = digest == answers.digest && members_same(nodes, &answers.asked) &&
			     clock_now_ms() < answers.until_ms;
	struct cibloss_cluster cluster;

	if (same_question && answers.drbd_digest == 0)
		return;
	cibloss_open(&cluster, cib, FAILOVER_WAIT_MS);
	drbd_digest = cibloss_ask_drbd(&cluster, h->s->arb.node_id);
	if (same_question && drbd_digest == answers.drbd_digest) {
		cibloss_close(&cluster);
		return;
	}
	(void)ban_missing(h, &cluster.live.c);
	ask_about_each(&cluster, nodes);
	/* An accepted problem may leave no node in question, and must not hide an outage. */
	if (health_may_ask_pacemaker(h))
		cibloss_settle(&cluster);
	answers.down = cibdown_find(&cluster);
	answers.digest = digest;
	answers.drbd_digest = drbd_digest;
	answers.failure = cluster.failure;
	answers.asked = *nodes;
	answers.until_ms = cluster.failure == NULL ? UINT64_MAX
						   : clock_now_ms() + FAILOVER_RETRY_MS;
	cibloss_close(&cluster);
}

/* returns: NULL if there is nothing to add to the sentence of its problem. */
static const char *obstacle_text(const struct cibobstacle *o)
{
	switch (o->kind) {
	case OBSTACLE_FAILURE:
		return status_text("%s has failed on %s", o->name, o->owner);
	case OBSTACLE_MISSING:
		return status_text("%s is not installed on %s", o->name, o->owner);
	case OBSTACLE_MASKED:
		return status_text("the unit of %s is masked on %s", o->name, o->owner);
	case OBSTACLE_UNREADY:
		return status_text("the unit or a parameter of %s is invalid on %s", o->name,
				   o->owner);
	case OBSTACLE_SETTING:
		if (o->owner[0] == 0)
			return status_text("the cause is the setting %s", o->name);
		return status_text("the cause is the attribute %s of %s", o->name, o->owner);
	case OBSTACLE_CONSTRAINT:
		return status_text("the cause is the constraint %s", o->name);
	case OBSTACLE_CAPACITY:
	case OBSTACLE_DRBD:
	case OBSTACLE_SCORE:
	case OBSTACLE_BAN:
	case OBSTACLE_UNKNOWN:
		break;
	}
	return NULL;
}

static void raise_loss(struct health *h, const struct health_node *n, const struct cibloss *loss,
		       const struct cibloss_cause *cause)
{
	static const enum problem_id problem_of[] = {
		[OBSTACLE_UNKNOWN] = PROBLEM_NO_FAILOVER,
		[OBSTACLE_DRBD] = PROBLEM_REPLICA_OUTDATED,
		[OBSTACLE_SCORE] = PROBLEM_NO_SUCCESSOR,
		[OBSTACLE_BAN] = PROBLEM_RESOURCE_BANNED,
		[OBSTACLE_MISSING] = PROBLEM_NOT_INSTALLED,
		[OBSTACLE_MASKED] = PROBLEM_SERVICE_MASKED,
		[OBSTACLE_UNREADY] = PROBLEM_CANNOT_START,
		[OBSTACLE_FAILURE] = PROBLEM_RESOURCE_FAILED,
		[OBSTACLE_CAPACITY] = PROBLEM_NO_CAPACITY,
		[OBSTACLE_SETTING] = PROBLEM_NO_FAILOVER,
		[OBSTACLE_CONSTRAINT] = PROBLEM_NO_FAILOVER,
	};
	const struct cibobstacle *o = &cause->obstacle;
	struct problem_facts facts = {
		.node = n, .what = o->name, .value = cause->names, .detail = obstacle_text(o)
	};
	enum problem_id id = problem_of[o->kind];

	problem_raise(h, id, &facts);
	/* A lasting limit on some services is no emergency while others fail over. */
	if (id != PROBLEM_NO_FAILOVER || loss->primary || !loss->some_move)
		h->exposed = true;
}

static void raise_unchecked(struct health *h, const char *why)
{
	if (!health_has(h, PROBLEM_CIB_UNCHECKED))
		PROBLEM_RAISE(h, CIB_UNCHECKED, .detail = why);
}

static void check_node(struct health *h, uint32_t i, const struct node_answer *a)
{
	if (a->loss.down > a->loss.intended) {
		for (uint32_t k = 0; k < a->causes.count; k++)
			raise_loss(h, &h->node[i], &a->loss, &a->causes.cause[k]);
		health_depends_on(slot_bit(i));
	} else if (a->loss.unseen) {
		PROBLEM_RAISE(h, REPLICA_UNCHECKED, .node = &h->node[i]);
		h->unchecked_nodes |= slot_bit(i);
	}
}

static const char *role_text(const struct cibdown_resource *r)
{
	return r->role == ROLE_PROMOTED ? "promoted" : "started";
}

static void check_outage(struct health *h)
{
	const struct cibdown *d = &answers.down;

	if (d->failed.id[0] != 0)
		PROBLEM_RAISE(h, RESOURCE_DOWN, .what = d->failed.id);
	if (d->stopped.id[0] != 0)
		PROBLEM_RAISE(h, RESOURCE_STOPPED, .what = d->stopped.id,
			      .value = role_text(&d->stopped),
			      .detail = obstacle_text(&d->obstacle));
	/* The simulations leave maintenance mode out. */
	if (d->starting.id[0] != 0 && !h->s->arb.evict.maintenance)
		PROBLEM_RAISE(h, RESOURCE_STARTING, .what = d->starting.id,
			      .value = role_text(&d->starting));
	if (d->outage) {
		health_depends_on(h->members);
		h->exposed = true;
	}
}

/* An accepted problem must not hide a new one. */
static bool alarm_voids_failover(const struct health *h)
{
	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];

		if (!p->accepted && problem_types[p->id].voids == VOIDS_FAILOVER)
			return true;
	}
	return false;
}

/* returns: the members for which an answer could make the verdict or the promises worse. */
static struct members nodes_in_question(const struct health *h)
{
	struct members nodes = { 0 };

	if (alarm_voids_failover(h))
		return nodes;
	FOR_EACH_SLOT (i, h->members)
		if (!h->exposed || (h->fatal_nodes & slot_bit(i)) == 0)
			(void)members_add(&nodes, h->node[i].node_id);
	return nodes;
}

static void check_cib(struct health *h, const char *cib, const struct members *nodes)
{
	uint64_t missing = ban_missing(h, NULL);

	/* The nodes seldom have news, so the scheduler works while they do. */
	renew_answers(h, cib, nodes);
	(void)inquiry_await(h);
	if (ban_missing(h, NULL) != missing)
		renew_answers(h, cib, nodes);
	if (answers.failure != NULL)
		raise_unchecked(h, answers.failure);
	check_outage(h);
	detect_devices(h, cib);
	for (uint32_t k = 0; k < nodes->count; k++)
		FOR_EACH_SLOT (i, h->members)
			if (h->node[i].node_id == nodes->node_id[k])
				check_node(h, i, &answers.node[k]);
}

void detect_failover(struct health *h)
{
	const struct arb_status *a = &h->s->arb;
	struct members nodes = nodes_in_question(h);
	const char *cib;

	if (!a->evict.bridge || !a->evict.known || !a->quorate)
		return;
	cib = health_cib(h);
	if (cib != NULL)
		check_cib(h, cib, &nodes);
	else if (nodes.count != 0)
		raise_unchecked(h, "cibadmin has failed");
}
