/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/checks/checker.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "qarbd/shared/log.h"

static const char *arbhook_word(const struct arbhook *h, uint32_t i)
{
	return h->state[i] == ARBHOOK_LOST ? "lost" : "back";
}

static void arbhook_start(struct arbhook *h, uint32_t i)
{
	struct check_config program = { .name = "on_arbiter", .timeout_ms = h->timeout_ms };
	char env[6][NAME_SIZE + 16];
	const char *const more[] = { env[0], env[1], env[2], env[3], env[4], env[5], nullptr };
	uint32_t n = 0;

	for (uint32_t k = 0; k < h->config.policy.arbiter_count; k++)
		n += h->state[k] == ARBHOOK_LOST ? 1 : 0;
	(void)snprintf(program.program, sizeof(program.program), "%s", h->config.on_arbiter);
	(void)snprintf(env[0], sizeof(env[0]), "QARB_EVENT=%s", arbhook_word(h, i));
	(void)snprintf(env[1], sizeof(env[0]), "QARB_ARBITER=%s", h->config.arbiter[i].name);
	(void)snprintf(env[2], sizeof(env[0]), "QARB_CLUSTER=%s", h->config.cluster_name);
	(void)snprintf(env[3], sizeof(env[0]), "QARB_NODE_ID=%u", h->config.own_node_id);
	(void)snprintf(env[4], sizeof(env[0]), "QARB_ARBITERS=%u", h->config.policy.arbiter_count);
	(void)snprintf(env[5], sizeof(env[0]), "QARB_ARBITERS_LOST=%u", n);
	h->running_for = i;
	/* Mark the event as reported even if the program fails, because it would only fail
	 * again. */
	atomic_store(&h->m->arbiter_reported[i], (uint32_t)h->state[i]);
	if (!checkrun_start(&program, more, &h->run))
		log_notice("on_arbiter arbiter=%s event=%s: cannot be run: %s",
			   h->config.arbiter[i].name, arbhook_word(h, i), strerror(errno));
}

/* Run one program at a time. If an arbiter changes in the meantime, only its latest state
 * is reported. */
static void arbhook_run(struct arbhook *h)
{
	struct check_outcome o;
	char what[96];

	while (h->run.pid != 0 && checkrun_take(&h->run, &o)) {
		checkrun_describe(&o, what, sizeof(what));
		log_at(o.result == CHECK_PASSED ? LEVEL_INFO : LEVEL_NOTICE,
		       "on_arbiter arbiter=%s: %s%s%s", h->config.arbiter[h->running_for].name,
		       what, o.output[0] != 0 ? ": " : "", o.output);
	}
	for (uint32_t i = 0; i < h->config.policy.arbiter_count && h->run.pid == 0; i++) {
		uint32_t reported = atomic_load(&h->m->arbiter_reported[i]);

		if (h->state[i] == ARBHOOK_UNKNOWN || reported == (uint32_t)h->state[i])
			continue;
		if (reported == ARBHOOK_UNKNOWN && h->state[i] == ARBHOOK_WORKS)
			atomic_store(&h->m->arbiter_reported[i], ARBHOOK_WORKS);
		else
			arbhook_start(h, i);
	}
}

/* An arbiter works if it answers within the lease and counts for the vote. `qarbctl status` uses
 * the same condition. */
static bool arbhook_works(const struct arb_status *s, uint32_t i)
{
	const struct disk_status *d = &s->disk[i];

	return d->phase == DISK_BEATING && d->shared && d->beat_age_ms < s->policy.hold_ms;
}

static void arbhook_update_states(struct arbhook *h)
{
	const struct arb_status *s = &h->status;

	/* A node that shuts down releases its arbiters, which is not a loss. */
	if (s->leaving || s->arbiter_count != h->config.policy.arbiter_count)
		return;
	for (uint32_t i = 0; i < s->arbiter_count && i < ARBITERS_MAX; i++) {
		enum arbhook_state seen = arbhook_works(s, i) ? ARBHOOK_WORKS : ARBHOOK_LOST;
		uint32_t needed = h->state[i] != ARBHOOK_UNKNOWN ? ARBHOOK_SAMPLES
				  : seen == ARBHOOK_WORKS	 ? 1
								 : ARBHOOK_SAMPLES_AT_START;

		h->samples[i] = seen == h->state[i] ? 0 : h->samples[i] + 1;
		if (h->samples[i] < needed)
			continue;
		h->state[i] = seen;
		h->samples[i] = 0;
	}
}

/* Process the report that was requested a second ago, and request the next one. While the decider
 * does not answer, the state of the arbiters is unknown. */
static void arbhook_sample(struct arbhook *h, uint64_t now_ms)
{
	if (now_ms < h->due_ms)
		return;
	h->due_ms = now_ms + ARBHOOK_SAMPLE_MS;
	if (atomic_load(&h->m->report_done) < h->asked)
		return;
	if (h->asked != 0 && LATEST_GET(&h->m->report, &h->status) != 0)
		arbhook_update_states(h);
	h->asked = atomic_fetch_add(&h->m->report_wanted, 1) + 1;
	shm_wake(h->m, PROC_DECIDER);
}

void arbhook_open(struct arbhook *h, struct shm *m)
{
	memset(h, 0, sizeof(*h));
	h->m = m;
	h->timeout_ms = ARBHOOK_TIMEOUT_MS;
	/* Start from the states that the previous process has reported. */
	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		h->state[i] = (enum arbhook_state)atomic_load(&m->arbiter_reported[i]);
}

void arbhook_round(struct arbhook *h, uint64_t now_ms)
{
	if (LATEST_GET(&h->m->config, &h->config) == 0)
		return;
	if (h->config.on_arbiter[0] != 0)
		arbhook_sample(h, now_ms);
	if (h->config.on_arbiter[0] != 0 || h->run.pid != 0)
		arbhook_run(h);
}

uint64_t arbhook_due_ms(const struct arbhook *h)
{
	return h->config.on_arbiter[0] != 0 ? h->due_ms : UINT64_MAX;
}
