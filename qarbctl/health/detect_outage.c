/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the services that run nowhere. No other problem may hide one, so this detector needs only
 * the CIB and quorum: neither qarbd nor its fence bridge. */
#include "cib/cibdown.h"
#include "cib/cibsim.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/scheduler.h"
#include "sys/clock.h"

enum { OTHERS_NAMED_MAX = 5 };

/* The answer for one CIB. */
static struct {
	uint64_t digest, until_ms;
	const char *failure; /* of any simulation, or NULL */
	struct cibdown down;
	const char **names;
} answer;

static void renew_answer(const char *cib)
{
	uint64_t digest = cibsim_digest(cib);
	struct cibloss_cluster cluster;

	if (digest == answer.digest && clock_now_ms() < answer.until_ms)
		return;
	free(answer.down.resource);
	free((void *)answer.names);
	cibloss_open(&cluster, cib, SCHEDULER_LIMIT_MS);
	answer.down = cibdown_find(&cluster);
	answer.digest = digest;
	answer.failure = cluster.failure;
	answer.until_ms = scheduler_keep_until_ms(&cluster);
	cibloss_close(&cluster);
	answer.names = (const char **)calloc(answer.down.count + 1, sizeof(*answer.names));
	if (answer.names == NULL)
		abort();
	for (size_t i = 0; i < answer.down.count; i++)
		answer.names[i] = answer.down.resource[i].id;
}

/* returns: the text for {others}, which names the resources of the same kind after this one. */
static const char *others_text(size_t first)
{
	const struct cibdown *d = &answer.down;
	const char *names = "";
	uint32_t count = 0;

	for (size_t i = first + 1; i < d->count; i++)
		if (d->resource[i].kind == d->resource[first].kind && ++count <= OTHERS_NAMED_MAX)
			names = status_text("%s%s%s", names, count > 1 ? ", " : "",
					    d->resource[i].id);
	if (count > OTHERS_NAMED_MAX)
		names = status_text("%s and %u more", names, count - OTHERS_NAMED_MAX);
	return count != 0 ? status_text(" (also down: %s)", names) : "";
}

static void raise_first_of_kind(struct health *h, size_t first)
{
	const struct cibdown_resource *r = &answer.down.resource[first];
	struct problem_facts facts = { .what = r->id,
				       .value = r->role == ROLE_PROMOTED ? "promoted" : "started",
				       .others = others_text(first) };

	if (r->kind == CIBDOWN_FAILED) {
		problem_raise(h, PROBLEM_RESOURCE_DOWN, &facts);
	} else if (r->kind == CIBDOWN_STOPPED) {
		facts.detail = scheduler_obstacle_text(&answer.down.obstacle);
		problem_raise(h, PROBLEM_RESOURCE_STOPPED, &facts);
	} else if (h->s->arb.evict.maintenance) {
		/* The simulations leave maintenance mode out. */
		facts.detail = "the cause is the setting maintenance-mode";
		problem_raise(h, PROBLEM_RESOURCE_STOPPED, &facts);
	} else {
		problem_raise(h, PROBLEM_RESOURCE_STARTING, &facts);
	}
}

void detect_outage(struct health *h)
{
	bool raised[CIBDOWN_KINDS] = { false };
	const char *cib = health_sees_services(h) ? health_cib(h) : NULL;

	/* Later detectors report why the CIB cannot be read. */
	if (cib == NULL)
		return;
	renew_answer(cib);
	h->services_checked = true;
	h->down_count = (uint32_t)answer.down.count;
	h->down = answer.names;
	for (size_t i = 0; i < answer.down.count; i++) {
		const struct cibdown_resource *r = &answer.down.resource[i];

		if (!raised[r->kind])
			raise_first_of_kind(h, i);
		raised[r->kind] = true;
		if (r->kind != CIBDOWN_STARTING && !r->pinned)
			health_count_outage();
	}
	if (answer.failure != NULL)
		health_raise_unchecked(h, answer.failure);
}
