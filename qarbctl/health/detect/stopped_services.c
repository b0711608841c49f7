/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the services that run nowhere. No other problem may hide one, so this detector needs only
 * Pacemaker and quorum: neither qarbd nor its fence bridge. */
#include "cib/stopped.h"
#include "qarbctl/health/crm_mon.h"
#include "qarbctl/health/scheduler.h"
#include "sys/clock.h"

enum { OTHERS_NAMED_MAX = 5 };

/* The scheduler's answer is kept while the CIB stays the same. */
static struct cibstopped answer;
static struct {
	uint64_t digest, until_ms;
	const char *failure; /* of any simulation, or nullptr */
	bool has_status;     /* the CIB has it only after this node has joined a DC */
} asked;

/* The part of that answer that crm_mon does not contradict. */
static struct {
	size_t count;
	struct cibstopped_resource *resource;
	const char **names;
	bool in_maintenance;
	bool complete; /* no service was left out because its state is not known */
} down;

static void renew_answer(const char *cib)
{
	uint64_t digest = health_cib_digest();
	struct cibloss_cluster *cluster;

	if (digest == asked.digest && clock_now_ms() < asked.until_ms)
		return;
	free(answer.resource);
	cluster = scheduler_cluster(cib);
	answer = cibstopped_find(cluster);
	asked.has_status = cibservices_child_with(cluster->live.c.status, "node_state", "join",
						  "member") != nullptr;
	asked.digest = digest;
	asked.failure = cluster->failure;
	asked.until_ms = scheduler_keep_until_ms(cluster);
}

/* ---- what crm_mon shows ---- */

/* The instances of a unique clone end in ":N". A bundle without a primitive has containers. */
#define INSTANCES                                                                                  \
	"/*/resources//resource[@id=$resource or starts-with(@id, concat($resource, ':')) or "     \
	"(ancestor::bundle/@id=$resource and not(contains(@resource_agent, ':IPaddr2')))]"
/* Pacemaker will recover what it manages on an unclean node. */
#define RUNNING                                                                                    \
	INSTANCES "[node][@failed='false']"                                                        \
		  "[@managed='false' or not(node/@name=/*/nodes/node[@unclean='true']/@name)]"
#define IS_PROMOTED "@role='Promoted' or @role='Master'"
#define IS_STARTED IS_PROMOTED " or @role='Started' or @role='Unpromoted' or @role='Slave'"
#define NODES_NOT_JOINED "/*/nodes/node[@type='member'][@online='false' or @pending='true']"

static bool shows(xmlXPathContext *x, const char *path)
{
	return crm_mon_holds(x, crm_mon_root(x), path);
}

/* The scheduler is asked only about members, but an unmanaged service outlasts the cluster on its
 * node.  in and out: r.  returns: whether it is known to be down. */
static bool confirm(xmlXPathContext *x, struct cibstopped_resource *r)
{
	crm_mon_set(x, "resource", r->id);
	if (shows(x, r->role == ROLE_PROMOTED ? RUNNING "[" IS_PROMOTED "]"
					      : RUNNING "[" IS_STARTED "]"))
		return false;
	if (!shows(x, INSTANCES "[@managed='false']"))
		return true;
	/* Pacemaker has not probed that node, so the service may be running there. */
	if (shows(x, NODES_NOT_JOINED)) {
		down.complete = false;
		return false;
	}
	/* The simulations leave maintenance mode out. */
	if (r->kind == CIBSTOPPED_STARTING) {
		r->kind = CIBSTOPPED_STOPPED;
		down.in_maintenance = true;
	}
	return true;
}

/* Fill `down` from the scheduler's answer. */
static void list_down(struct health *h)
{
	xmlXPathContext *x = answer.count != 0 ? crm_mon_open(h) : nullptr;

	free(down.resource);
	free((void *)down.names);
	down.count = 0;
	down.complete = true;
	down.in_maintenance = false;
	down.resource = calloc(answer.count + 1, sizeof(*down.resource));
	down.names = (const char **)calloc(answer.count + 1, sizeof(*down.names));
	if (down.resource == nullptr || down.names == nullptr)
		abort();
	for (size_t i = 0; i < answer.count; i++) {
		struct cibstopped_resource *r = &down.resource[down.count];

		*r = answer.resource[i];
		if (x == nullptr && h->s->arb.evict.maintenance)
			down.complete = false;
		else if (x == nullptr || confirm(x, r))
			down.names[down.count++] = r->id;
	}
	xmlXPathFreeContext(x);
}

/* ---- the problems ---- */

/* returns: the text for {others}, which names the resources of the same kind after this one. */
static const char *others_text(size_t first)
{
	const char *names = "";
	uint32_t count = 0;

	for (size_t i = first + 1; i < down.count; i++)
		if (down.resource[i].kind == down.resource[first].kind &&
		    ++count <= OTHERS_NAMED_MAX)
			names = text_make("%s%s%s", names, count > 1 ? ", " : "", down.names[i]);
	if (count > OTHERS_NAMED_MAX)
		names = text_make("%s and %u more", names, count - OTHERS_NAMED_MAX);
	return count != 0 ? text_make(" (also down: %s)", names) : "";
}

static const char *cause_of_stop(const struct health *h, const struct cibstopped_resource *r)
{
	const char *obstacle = scheduler_obstacle_text(&r->obstacle);

	if (obstacle != nullptr)
		return obstacle;
	if (down.in_maintenance)
		return "Pacemaker does not manage it, and would miss a start by hand";
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (h->problems[i]->id == PROBLEM_PACEMAKER_STOPPED)
			return text_make(
				"the cause is not known, but Pacemaker can hold back starts until "
				"%s has joined, or has stopped its corosync",
				h->problems[i]->node->name);
	return "the cause is not known";
}

static void raise_first_of_kind(struct health *h, size_t first)
{
	const struct cibstopped_resource *r = &down.resource[first];
	struct problem_facts facts = { .what = r->id,
				       .value = r->role == ROLE_PROMOTED ? "promoted" : "started",
				       .others = others_text(first) };

	if (r->kind == CIBSTOPPED_FAILED) {
		problem_raise(h, PROBLEM_RESOURCE_DOWN, &facts);
	} else if (r->kind == CIBSTOPPED_STOPPED) {
		facts.detail = cause_of_stop(h, r);
		problem_raise(h, PROBLEM_RESOURCE_STOPPED, &facts);
	} else {
		problem_raise(h, PROBLEM_RESOURCE_STARTING, &facts);
	}
}

void detect_stopped_services(struct health *h)
{
	bool raised[CIBSTOPPED_KINDS] = { false };
	const char *cib = health_sees_services(h) ? health_cib(h) : nullptr;

	/* Later detectors report why the CIB cannot be read. */
	if (cib == nullptr)
		return;
	renew_answer(cib);
	if (!asked.has_status && answer.count != 0 && h->members != h->self) {
		health_raise_unchecked(h, "Pacemaker on this node has not joined a DC yet");
		return;
	}
	list_down(h);
	verdict_list_down(h, down.names, (uint32_t)down.count, down.complete);
	for (size_t i = 0; i < down.count; i++) {
		const struct cibstopped_resource *r = &down.resource[i];

		if (!raised[r->kind])
			raise_first_of_kind(h, i);
		raised[r->kind] = true;
		if (r->kind != CIBSTOPPED_STARTING && !r->pinned)
			verdict_count_outage(h);
	}
	if (asked.failure != nullptr)
		health_raise_unchecked(h, asked.failure);
}
