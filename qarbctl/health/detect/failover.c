/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the nodes whose loss Pacemaker would not make good: the scheduler would leave a service
 * down. */
#include "cib/scheduler/simulate.h"
#include "qarbctl/health/inquiry.h"
#include "qarbctl/health/scheduler.h"
#include "sys/clock.h"

struct node_answer {
	struct cibloss loss;
	struct cibloss_causes causes;
	struct cibloss_successors successors;
};

/* The answers for one CIB and one state of DRBD. `monitor` asks each second. */
static struct answers {
	uint64_t digest, drbd_digest;
	uint64_t until_ms;
	const char *failure; /* of any simulation, or nullptr */
	struct members asked;
	struct node_answer node[NODES_MAX]; /* in the order of `asked` */
} answers;

/* returns: as ban_missing(). */
static uint64_t ban(const struct cibservices_cluster *c, enum cibobstacle_kind kind, const char *id,
		    uint32_t node_id)
{
	if (c != nullptr)
		cibobstacle_add_reported(c, kind, id, node_id);
	return cibsimulate_digest(text_make("%d %u %s", (int)kind, node_id, id));
}

/* Ban each resource from the nodes that could not start it.  in: c, or nullptr for only the result.
 * returns: a number that changes with these bans. */
static uint64_t ban_missing(const struct health *h, const struct cibservices_cluster *c)
{
	uint64_t digest = 0;

	FOR_EACH_SLOT (i, h->members) {
		const char *answer = inquiry_known()->answer[i], *at, *line;
		uint32_t node_id = h->node[i].node_id;

		for (at = answer; (line = inquiry_next_line(&at, "lacks ")) != nullptr;)
			digest += ban(c, OBSTACLE_MISSING, line, node_id);
		for (at = answer; (line = inquiry_next_line(&at, "masks ")) != nullptr;)
			digest += ban(c, OBSTACLE_MASKED, line, node_id);
		for (at = answer; (line = inquiry_next_line(&at, "rejects ")) != nullptr;)
			digest += ban(c, OBSTACLE_UNREADY, line, node_id);
	}
	return digest;
}

static void ask_about_each(struct cibloss_cluster *cluster, const struct members *nodes)
{
	for (uint32_t k = 0; k < nodes->count; k++) {
		struct node_answer *a = &answers.node[k];
		struct cibloss_question q = { .causes = &a->causes, .successors = &a->successors };

		free(a->successors.item);
		a->successors = (struct cibloss_successors){};
		(void)members_add(&q.nodes, nodes->node_id[k]);
		a->loss = cibloss_of(cluster, &q);
	}
}

static void ask_scheduler(const struct health *h, struct cibloss_cluster *cluster,
			  const struct members *nodes)
{
	if (h->services_checked && h->down_count == 0)
		cibloss_assume_settled(cluster);
	ask_about_each(cluster, nodes);
	answers.failure = cluster->failure;
	answers.asked = *nodes;
	answers.until_ms = scheduler_keep_until_ms(cluster);
}

static void renew_answers(const struct health *h, const char *cib, const struct members *nodes)
{
	uint64_t bans = ban_missing(h, nullptr), digest = health_cib_digest() + bans;
	struct cibloss_cluster *shared = scheduler_cluster(cib), own;
	uint64_t drbd_digest = cibloss_ask_drbd(shared, h->s->arb.node_id);

	if (digest == answers.digest && drbd_digest == answers.drbd_digest &&
	    members_same(nodes, &answers.asked) && clock_now_ms() < answers.until_ms)
		return;
	answers.digest = digest;
	answers.drbd_digest = drbd_digest;
	if (bans == 0) {
		ask_scheduler(h, shared, nodes);
		return;
	}
	cibloss_open(&own, cib, SCHEDULER_LIMIT_MS);
	(void)cibloss_ask_drbd(&own, h->s->arb.node_id);
	(void)ban_missing(h, &own.live.c);
	ask_scheduler(h, &own, nodes);
	cibloss_close(&own);
}

static void raise_loss(struct health *h, const struct health_node *n, const struct cibloss *loss,
		       const struct cibloss_cause *cause)
{
	static const struct {
		enum problem_id id;
		bool names_cause; /* in its own sentence */
	} problem_of[] = {
		[OBSTACLE_UNKNOWN] = { PROBLEM_NO_FAILOVER, false },
		[OBSTACLE_DRBD] = { PROBLEM_REPLICA_OUTDATED, true },
		[OBSTACLE_SCORE] = { PROBLEM_NO_SUCCESSOR, true },
		[OBSTACLE_BAN] = { PROBLEM_RESOURCE_BANNED, true },
		[OBSTACLE_MISSING] = { PROBLEM_NOT_INSTALLED, false },
		[OBSTACLE_MASKED] = { PROBLEM_SERVICE_MASKED, false },
		[OBSTACLE_UNREADY] = { PROBLEM_CANNOT_START, false },
		[OBSTACLE_PROBE] = { PROBLEM_CANNOT_START, false },
		[OBSTACLE_FAILURE] = { PROBLEM_RESOURCE_FAILED, false },
		[OBSTACLE_CAPACITY] = { PROBLEM_NO_CAPACITY, true },
		[OBSTACLE_SETTING] = { PROBLEM_NO_FAILOVER, false },
		[OBSTACLE_CONSTRAINT] = { PROBLEM_NO_FAILOVER, false },
	};
	const struct cibobstacle *o = &cause->obstacle;
	struct problem_facts facts = { .node = n, .what = o->name, .value = cause->names };
	enum problem_id id = problem_of[o->kind].id;

	if (!problem_of[o->kind].names_cause)
		facts.detail = scheduler_obstacle_text(o);
	problem_raise(h, id, &facts);
	/* A lasting limit on some services is no emergency while others fail over. */
	if (id != PROBLEM_NO_FAILOVER || loss->primary || !loss->some_move)
		verdict_count_exposed(h);
}

static void check_node(struct health *h, uint32_t i, const struct node_answer *a)
{
	if (a->loss.down > a->loss.intended) {
		for (uint32_t k = 0; k < a->causes.count; k++)
			raise_loss(h, &h->node[i], &a->loss, &a->causes.cause[k]);
		verdict_depends_on(h, slot_bit(i));
	} else if (a->loss.unseen) {
		PROBLEM_RAISE(h, REPLICA_UNCHECKED, .node = &h->node[i]);
		verdict_count_unchecked(h, slot_bit(i));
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
	struct members nodes = {};

	if (alarm_voids_failover(h))
		return nodes;
	FOR_EACH_SLOT (i, h->members)
		if (!h->exposed || (h->fatal_nodes & slot_bit(i)) == 0)
			(void)members_add(&nodes, h->node[i].node_id);
	return nodes;
}

/* returns: nullptr if the scheduler was not asked about this node, or has not answered. */
static const struct cibloss_successors *successors_of(const struct health_node *n)
{
	for (uint32_t k = 0; k < answers.asked.count; k++)
		if (answers.asked.node_id[k] == n->node_id && answers.node[k].loss.known)
			return &answers.node[k].successors;
	return nullptr;
}

static void check_cib(struct health *h, const char *cib, const struct members *nodes)
{
	uint64_t missing = ban_missing(h, nullptr);
	const struct cibrunning *live;

	/* The nodes seldom have news, so the scheduler works while they do. */
	renew_answers(h, cib, nodes);
	(void)inquiry_await(h);
	if (ban_missing(h, nullptr) != missing)
		renew_answers(h, cib, nodes);
	if (answers.failure != nullptr)
		health_raise_unchecked(h, answers.failure);
	live = &scheduler_cluster(cib)->live;
	detect_fence_devices(h, live);
	for (uint32_t k = 0; k < nodes->count; k++)
		FOR_EACH_SLOT (i, h->members)
			if (h->node[i].node_id == nodes->node_id[k])
				check_node(h, i, &answers.node[k]);
	/* Time confirms a copy without any change of the CIB, so this part is not kept. */
	FOR_EACH_SLOT (i, h->members)
		detect_copies(h, live, &h->node[i], successors_of(&h->node[i]));
}

void detect_failover(struct health *h)
{
	struct members nodes = nodes_in_question(h);
	const char *cib;

	if (!health_sees_pacemaker(h))
		return;
	cib = health_cib(h);
	if (cib != nullptr)
		check_cib(h, cib, &nodes);
	else
		health_raise_unchecked(h, "cibadmin has failed");
}
