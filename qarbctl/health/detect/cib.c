/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets `qarb-crm check` look for errors and fence delays in Pacemaker's configuration. */
#include <string.h>
#include <sys/stat.h>

#include "qarbctl/health/health.h"
#include "qarbctl/shared/crmcheck.h"
#include "qarbctl/shared/ctl.h"
#include "sys/clock.h"

enum { CIB_CHECK_WAIT_MS = 15000 }; /* for qarb-crm, which runs several of Pacemaker's tools */

/* Any other error is PROBLEM_CIB_ERROR, and any other warning PROBLEM_CIB_WARNING. */
static const struct {
	const char *rule;
	enum problem_id problem;
} rules[] = {
	{ "stonith-disabled", PROBLEM_NO_FENCING },
	{ "no-quorum-ignore", PROBLEM_QUORUM_IGNORED }, /* also without the bridge */
	{ "node-unfenced", PROBLEM_CIB_UNSAFE },
	{ "sbd-timeout", PROBLEM_CIB_UNSAFE },
	{ "end-consensus", PROBLEM_CIB_UNSAFE },
	{ "fencing-delay", PROBLEM_FENCE_DELAY },
};

static enum problem_id problem_of(const struct crmcheck_finding *f)
{
	for (size_t i = 0; i < ARRAY_SIZE(rules); i++)
		if (strcmp(rules[i].rule, f->rule) == 0 &&
		    (f->error || rules[i].problem != PROBLEM_CIB_UNSAFE))
			return rules[i].problem;
	return f->error ? PROBLEM_CIB_ERROR : PROBLEM_CIB_WARNING;
}

static bool is_known_from_bridge(const struct health *h, enum problem_id id)
{
	return (id == PROBLEM_NO_FENCING || id == PROBLEM_QUORUM_IGNORED) && health_has(h, id);
}

/* For a cluster in which a node has no fence device but fence_qarb. */
static void check_watchdogs(struct health *h)
{
	/* Without the key watchdog, the agent has unsafe_silence. */
	if (h->s->arb.evict.watchdog_ms == 0 && !health_has(h, PROBLEM_NO_WATCHDOG))
		return;
	for (uint32_t i = 0; i < h->s->node_count; i++)
		if ((h->members & slot_bit(i)) != 0 && !h->node[i].peer->watchdog_armed)
			PROBLEM_RAISE(h, UNFENCEABLE, .node = &h->node[i]);
}

/* returns: a number that changes with the CIB and with the files that qarb-crm reads. */
static uint64_t digest_inputs(void)
{
	static const char *const files[] = { CTL_CONFIG, "/etc/default/sbd", "/etc/sysconfig/sbd" };
	uint64_t digest = health_cib_digest();
	struct stat st;

	for (size_t i = 0; i < ARRAY_SIZE(files); i++)
		if (stat(files[i], &st) == 0)
			digest += (uint64_t)st.st_ctim.tv_sec + (uint64_t)st.st_ctim.tv_nsec;
	return digest;
}

/* qarb-crm may run the scheduler, so its findings are kept while nothing changes. */
static void renew_check(const struct health *h, struct crmcheck *check)
{
	static uint64_t checked;
	const char *cib = health_cib(h);
	uint64_t digest = cib != nullptr ? digest_inputs() : 0;

	/* If the CIB manager hangs, wait for it only once. */
	if (health_cib_hangs())
		*check = (struct crmcheck){ .result = CRMCHECK_TIMED_OUT };
	else if (cib == nullptr || digest != checked || check->result != CRMCHECK_DONE)
		crmcheck_run(nullptr, cib,
			     cib != nullptr ? CIB_CHECK_WAIT_MS : HEALTH_URGENT_WAIT_MS, check);
	checked = digest;
}

void detect_cib(struct health *h)
{
	static const char *const failures[] = {
		[CRMCHECK_TIMED_OUT] = "Pacemaker's tools did not answer in time",
		[CRMCHECK_NOT_PERMITTED] = "this user may not read it",
		[CRMCHECK_FAILED] = "qarb-crm has failed",
	};
	static struct crmcheck check;
	static uint64_t keep_until_ms;
	bool by_watchdogs = false;

	if (!health_may_check_cib(h))
		return;
	if (h->asked_ms >= keep_until_ms) {
		renew_check(h, &check);
		keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	}
	if (check.result != CRMCHECK_DONE)
		health_raise_unchecked(h, failures[check.result]);
	for (const struct crmcheck_finding *f = check.finding; f < check.finding + check.count;
	     f++) {
		const struct problem_facts facts = { .what = f->reason, .value = f->remedy };

		if (!is_known_from_bridge(h, problem_of(f)))
			problem_raise(h, problem_of(f), &facts);
		by_watchdogs = by_watchdogs || strcmp(f->rule, "fence-qarb-alone") == 0;
	}
	if (by_watchdogs)
		check_watchdogs(h);
}
