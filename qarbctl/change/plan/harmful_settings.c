/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/harmful_settings.h"

#include <string.h>

#include "config/sbd_cover.h"
#include "model/config_key.h"
#include "qarbctl/health/accept.h"
#include "qarbctl/shared/quorumstate.h"
#include "rules/timing.h"

/* returns: the sentence that ends a refusal. It is empty if `set` cannot be used yet. */
static const char *way_ahead(const struct job *job, const char *accepted, const char *code)
{
	if (job->before.device != NODE_QARB)
		return "";
	return text_make(". To go ahead, first run 'qarbctl set accept=%s'",
			 accepted != nullptr ? text_make("%s,%s", accepted, code) : code);
}

int harmful_settings_settings(const struct job *job, const struct config_items *items)
{
	static struct conf old;
	const struct harm_facts before = { .items = &old.items, .config = &job->before.config };
	const struct harm_facts after = { .items = items, .config = &job->after.config };
	const char *accepted = config_find(items, config_keys[KEY_accept].name);
	bool repairs = job->before.device == NODE_QARB && !job->before.valid;
	struct harm harm;

	if (repairs || job->flags.reverts || job->flags.resumed)
		return COMMAND_GO_ON;
	if (job_keeps_file(job))
		return COMMAND_GO_ON;
	conf_begin(&old, job->before.text);
	for (enum harm_id id = 0; id < HARM_COUNT; id++) {
		const char *code = problem_types[problem_of_harm[id]].code;

		if (accept_list_has(accepted, code) || harm_find(id, &before, &harm))
			continue;
		if (harm_find(id, &after, &harm))
			return command_refuse(COMMAND_UNSAFE, "%s; %s%s", harm.text, harm.cure,
					      way_ahead(job, accepted, code));
	}
	return COMMAND_GO_ON;
}

static bool harmful_settings_accepts(const struct config_items *items, enum problem_id id)
{
	return accept_list_has(config_find(items, config_keys[KEY_accept].name),
			       problem_types[id].code);
}

static const char *short_sbd(const struct policy *p)
{
	const struct sbd_times sbd = sbd_read_times(nullptr);
	const struct fences_first cib = fences_first_decide(FENCES_FIRST_SAVED);
	char cure[SBD_COVER_CURE_SIZE];

	if (!sbd_cover_is_lacking(&sbd, &cib, p, cure))
		return nullptr;
	return text_make("with this sbd, a healthy node could wait %u s for the vote of the qnetd, "
			 "and be reset: first %s; or take a witness with 'qarbctl setup "
			 "witness:HOST' (sbd.md)",
			 (uint32_t)(timing_qnetd_wait_ms(p) / 1000), cure);
}

static const char *waiting_last_node(const struct harm_facts *facts)
{
	struct quorumstate state;
	struct harm harm;

	if (harm_find(HARM_LAST_NODE_WAITS, facts, &harm))
		return text_make("%s; %s", harm.text, harm.cure);
	if (facts->config->policy.algorithm != ALGORITHM_LMS)
		return nullptr;
	state = quorumstate_ask();
	if (!state.wait_for_all || state.two_node)
		return nullptr;
	return "corosync keeps wait_for_all until it restarts, so with lms a last node could lose "
	       "quorum for good: first stop and start the cluster on one node after the other";
}

const char *harmful_settings_takeover(const struct config_items *items, const struct config *config)
{
	const char *why = nullptr;

	if (policy_has_slots(&config->policy))
		return nullptr;
	if (!harmful_settings_accepts(items, PROBLEM_LAST_NODE_WAITS))
		why = waiting_last_node(&(struct harm_facts){ .items = items, .config = config });
	if (why == nullptr && !harmful_settings_accepts(items, PROBLEM_QNETD_WAIT))
		why = short_sbd(&config->policy);
	return why;
}

void harmful_settings_require_takeover(const struct job *job)
{
	static struct conf f;
	const char *why;

	if (job->before.device == NODE_QARB || job->after.device != NODE_QARB)
		return;
	if (job->flags.back || job->flags.reverts || job->flags.resumed)
		return;
	conf_begin(&f, job->after.text);
	why = harmful_settings_takeover(&f.items, &job->after.config);
	if (why != nullptr)
		COMMAND_FAIL(COMMAND_UNSAFE, "%s", why);
}

/* Without a device, a node waits for a majority, or with two_node for its peer. */
static bool waits_at_boot(const struct node_file *file)
{
	return file->device == NODE_NO_DEVICE || file->config.policy.cold_start == COLD_START_ALL;
}

void harmful_settings_print_cold_start(const struct job *job)
{
	if (!waits_at_boot(&job->before) || waits_at_boot(&job->after))
		return;
	if (!PACEMAKER_ASK(CRM_ATTRIBUTE, "--query", "--quiet", "--default=unset", "--name",
			   "dc-deadtime"))
		return;
	if (strstr(local_output, "unset") != nullptr)
		(void)puts("note: after a power cut, the first nodes to boot can get quorum, and "
			   "Pacemaker fences those that come over 20 s later. To allow more, run: "
			   "crm_attribute --name dc-deadtime --update 120s");
}
