/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/guard.h"

#include <string.h>

#include "model/config_key.h"
#include "qarbctl/health/accept.h"

/* returns: the sentence that ends a refusal. It is empty if `set` cannot be used yet. */
static const char *guard_way_ahead(const struct job *job, const char *accepted, const char *code)
{
	if (job->before.device != NODE_QARB)
		return "";
	return status_text(". To go ahead, first run 'qarbctl set accept=%s'",
			   accepted != NULL ? status_text("%s,%s", accepted, code) : code);
}

int guard_settings(const struct job *job, const struct config_items *items)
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
					      guard_way_ahead(job, accepted, code));
	}
	return COMMAND_GO_ON;
}

/* Without a device, a node waits for a majority, or with two_node for its peer. */
static bool guard_waits_at_boot(const struct node_file *file)
{
	return file->device == NODE_NO_DEVICE || file->config.policy.cold_start == COLD_START_ALL;
}

void guard_print_cold_start(const struct job *job)
{
	if (!guard_waits_at_boot(&job->before) || guard_waits_at_boot(&job->after))
		return;
	if (!CHANGE_ASK("crm_attribute", "--query", "--quiet", "--default=unset", "--name",
			"dc-deadtime"))
		return;
	if (strstr(change_output, "unset") != NULL)
		(void)puts("note: after a power cut, the first nodes to boot can get quorum, and "
			   "Pacemaker fences those that come over 20 s later. To allow more, run: "
			   "crm_attribute --name dc-deadtime --update 120s");
}
