/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Raises a problem for each harmful setting (config/harm.def) in this node's corosync.conf. */
#include "arbiter/disk/blkdev.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"

const enum problem_id problem_of_harm[HARM_COUNT] = {
#define HARM(name, ...) [HARM_##name] = PROBLEM_##name,
#include "config/harm.def"
#undef HARM
};

void detect_harmful_settings(struct health *h)
{
	struct harm_facts facts = { .items = health_file()->items,
				    .config = health_file()->config };
	struct harm harm;

	if (facts.config == nullptr)
		return;
	facts.nowayout = nowayout_is(nullptr, facts.config->watchdog);
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		if (blkdev_path_is_multipath(h->s->disk[k].device))
			facts.multipath |= 1U << k;
	for (enum harm_id id = 0; id < HARM_COUNT; id++)
		if (harm_find(id, &facts, &harm))
			problem_raise(h, problem_of_harm[id],
				      &(struct problem_facts){ .what = harm.text,
							       .value = harm.cure });
}
