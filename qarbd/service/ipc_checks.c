/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/ipc_checks.h"

#include <stdio.h>
#include <string.h>

void ipc_checks_status(const struct shm *m, struct ipc_status *s)
{
	struct check_states states;
	size_t at = 0;

	if (LATEST_GET(&m->fitness, &s->fitness) == 0) {
		s->fitness.fit = s->fitness.known = true;
		return;
	}
	if (LATEST_GET(&m->checks, &states) == 0)
		return;
	for (uint32_t i = 0; i < states.count && at < sizeof(s->failing); i++)
		if (!states.check[i].passes)
			at += (size_t)snprintf(s->failing + at, sizeof(s->failing) - at, "%s%s",
					       at == 0 ? "" : ", ", states.check[i].name);
}

static const struct check_config *ipc_checks_find(const struct heuristics *h, const char *name)
{
	for (uint32_t i = 0; i < h->count; i++)
		if (strcmp(h->check[i].name, name) == 0)
			return &h->check[i];
	return NULL;
}

void ipc_checks_answer(const struct shm *m, uint64_t now_ms, struct config *config,
		       struct ipc_response *r)
{
	static struct check_states states;

	memset(r, 0, sizeof(*r));
	r->type = IPC_HEURISTICS;
	r->rc = RC_OK;
	r->checks.fitness.fit = r->checks.fitness.known = true;
	/* Without a configuration there is no process for checks either. */
	if (LATEST_GET(&m->config, config) == 0 || LATEST_GET(&m->checks, &states) == 0)
		return;
	(void)LATEST_GET(&m->fitness, &r->checks.fitness);
	for (uint32_t i = 0; i < states.count; i++) {
		const struct check_config *c = ipc_checks_find(&config->heuristics,
							       states.check[i].name);
		struct ipc_check *to = &r->checks.check[r->checks.count];

		/* The check was removed a moment ago. */
		if (c == NULL)
			continue;
		to->config = *c;
		to->state = states.check[i];
		to->age_ms = to->state.ended_ms == 0 ? UINT64_MAX
						     : now_ms - states.check[i].ended_ms;
		r->checks.count++;
	}
}
