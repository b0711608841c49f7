/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl own-problems`: what this node reports to `qarbctl health` on another one. */
#include "qarbctl/health/health.h"
#include "qarbctl/shared/ctl.h"

/* The lasting problems that no other node sees in a slot or in the CIB. */
static const enum problem_id own_problems[] = {
	PROBLEM_NO_WATCHDOG,	 PROBLEM_CONFIG_REFUSED,
	PROBLEM_FILE_INVALID,	 PROBLEM_NOT_ENABLED,
	PROBLEM_DEAD_LINK,	 PROBLEM_DEAD_ADDRESS,
	PROBLEM_KEY_UNUSABLE,	 PROBLEM_BUCKET_CREDENTIALS_AT_RISK,
	PROBLEM_NOWAYOUT,	 PROBLEM_KEPT_WAIT_FOR_ALL,
	PROBLEM_LINKS_UNCHECKED, PROBLEM_QUORUM_TOO_HIGH,
	PROBLEM_DEAD_CARD,
};

int own_problems_main(int, char **)
{
	const struct health *h;

	h = health_examine_node(ctl_answer(&(struct ipc_request){ .type = IPC_STATUS }));
	for (uint32_t i = 0; i < h->problem_count; i++)
		for (size_t k = 0; k < ARRAY_SIZE(own_problems); k++)
			if (h->problems[i]->id == own_problems[k])
				(void)printf("problem %s %s\n", problem_types[own_problems[k]].code,
					     h->problems[i]->text);
	/* As a problem, this advice would put the cluster at risk on the node that asks. */
	if (h->this_node != nullptr && h->this_node->pauses != nullptr)
		(void)printf("paused %s\n", h->this_node->pauses);
	return COMMAND_DONE;
}
