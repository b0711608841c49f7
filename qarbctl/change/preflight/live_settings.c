/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/live_settings.h"

#include <inttypes.h>
#include <string.h>

#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/preflight/round_trip.h"
#include "qarbctl/predict/times.h"
#include "qarbctl/shared/crmcheck.h"

enum { SURVEY_PACEMAKER_MS = 20000 };

static const char *excluding_option(struct quorumstate state)
{
	if (state.auto_tie_breaker)
		return "auto_tie_breaker";
	if (state.last_man_standing)
		return "last_man_standing";
	if (state.allow_downscale)
		return "allow_downscale";
	return nullptr;
}

void live_settings_require_votequorum(const struct job *job)
{
	const char *option;

	if (job->before.device == NODE_QARB)
		return;
	option = excluding_option(corosync_timeout_ask_quorum());
	if (option != nullptr)
		COMMAND_FAIL(
			COMMAND_UNSAFE,
			"corosync still runs with %s, which excludes a quorum device: remove it "
			"from corosync.conf, and restart corosync on all nodes",
			option);
}

static bool has_wait_for_all(const struct node_file *file)
{
	static struct conf f;
	const char *value;

	conf_begin(&f, file->text);
	value = config_find(&f.items, "quorum.wait_for_all");
	return value != nullptr && strcmp(value, "0") != 0;
}

void live_settings_votequorum(const struct job *job, struct config_problems *warnings)
{
	struct quorumstate state = corosync_timeout_ask_quorum();
	/* What two_node has switched on goes away with it. */
	bool implied = state.two_node && !has_wait_for_all(&job->before);

	if (state.wait_for_all && !implied && !has_wait_for_all(&job->after))
		config_problem(
			warnings,
			"corosync keeps wait_for_all until it restarts, so a last node does "
			"not get its quorum back after an outage of the arbiter: afterwards, "
			"stop and start the cluster on this node");
}

void live_settings_line(const struct config *c, uint32_t arbiter, struct config_problems *warnings)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	const char *name = text_make("%s%s", a->device, a->label);
	struct disk_latency reads;
	const char *found;

	if (!round_trip_measure(c, arbiter, &reads)) {
		config_problem(warnings, "the line to %s could not be measured", name);
		return;
	}
	found = text_make("%s answers in %.1f ms, at worst in %.1f ms", name,
			  (double)reads.best_us / 1000, (double)reads.worst_us / 1000);
	if (times_advised_dead_ms(reads.worst_us) <= c->policy.dead_ms)
		config_problem(warnings, SURVEY_DETAIL "%s.", found);
	else if (reads.worst_us / 1000 < c->policy.slow_max_ms)
		config_problem(warnings,
			       "%s. The times will follow that, but a failover then takes longer: "
			       "see 'qarbctl timing' afterwards",
			       found);
	else
		config_problem(warnings,
			       "%s. That is too slow for dead_ms %u, and can cost the vote: see "
			       "'qarbctl disk probe %s', or choose --profile=cloud",
			       found, c->policy.dead_ms, name);
}

void live_settings_pacemaker(const struct job *job)
{
	static struct crmcheck check;

	crmcheck_run(ctl_memory_file(job->after.text), nullptr, SURVEY_PACEMAKER_MS, &check);
	if (check.result == CRMCHECK_TIMED_OUT)
		(void)puts("warning: Pacemaker does not answer: run 'qarb-crm check' afterwards");
	for (uint32_t i = 0; i < check.count; i++) {
		const struct crmcheck_finding *f = &check.finding[i];

		(void)printf("warning: Pacemaker (%s): %s\n  do: %s\n", f->rule, f->reason,
			     f->remedy);
	}
}
