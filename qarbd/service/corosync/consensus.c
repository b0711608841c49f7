/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watches totem's wait for consensus. The checks run again when it begins, and rules/gather.c may
 * end it. The voter must not do this, because a request to cmap may block until a synchronisation
 * is over, which waits for the voter. */
#include "qarbd/service/service.h"

#include "qarbd/shared/log.h"
#include "rules/recheck.h"
#include "sys/clock.h"

enum { CONSENSUS_RETRY_MS = 200 };

static const char *const consensus_reasons[] = {
	[GATHER_OTHERS_STOPPED] = "the missing nodes have certainly stopped voting",
	[GATHER_OVERDUE] = "more than a link has failed, and the default wait is over",
	[GATHER_LEFT_BEHIND] = "another node has formed its membership without this node",
};

static void consensus_read_links(const struct config *config, struct gather_facts *f)
{
	for (uint32_t i = 0; i < f->voter.members.count; i++) {
		uint32_t node_id = f->voter.members.node_id[i];

		if (node_id != config->own_node_id && cmap_totem_packets(node_id, &f->packets[i]))
			f->has_links = true;
	}
}

static void consensus_end(struct consensus *c, enum gather_end end)
{
	if (!cmap_totem_force_gather()) {
		gather_not_ended(&c->gather);
		return;
	}
	log_notice("consensus-ended msg=\"qarbd has ended corosync's wait for consensus, "
		   "because %s\"",
		   consensus_reasons[end]);
}

/* The next ring may have formed while this thread was reading the counters. */
static void consensus_report_loss(struct shm *m, const struct ring_id *broken)
{
	struct voter_report now = {};

	(void)LATEST_GET(&m->voter, &now);
	if (!ring_same(&now.ring, broken))
		return;
	atomic_store(&m->token_lost, true);
	shm_wake(m, PROC_DECIDER);
}

uint64_t consensus_step(struct consensus *c, struct shm *m, const struct config *config)
{
	struct gather_facts f = { .one_path = c->one_path };
	bool waited = gather_waits(&c->gather);
	enum gather_end end;

	if (!cmap_totem_connect())
		return clock_now_ms() + CONSENSUS_RETRY_MS;
	(void)LATEST_GET(&m->voter, &f.voter);
	(void)LATEST_GET(&m->publication, &f.publication);
	(void)LATEST_GET(&m->sight, &f.sight);
	if (gather_waits(&c->gather) && config->policy.end_consensus)
		consensus_read_links(config, &f);
	if (!cmap_totem_counts(&f.counts))
		return clock_now_ms() + CONSENSUS_RETRY_MS;
	f.now_ms = clock_now_ms();
	end = gather_step(&c->gather, config, &f);
	if (!waited && gather_waits(&c->gather) && config->heuristics.count != 0)
		consensus_report_loss(m, &f.voter.ring);
	if (!config->policy.end_consensus) {
		atomic_store(&m->gathers_since_ms, 0);
		return f.now_ms + recheck_look_ms(&config->policy);
	}
	if (end != GATHER_WAIT && !c->lacks_key)
		consensus_end(c, end);
	atomic_store(&m->gathers_since_ms, c->gather.wait.began_ms);
	return c->gather.again_ms;
}

void consensus_stop(struct consensus *c, struct shm *m)
{
	cmap_totem_close();
	c->gather = (struct gather){};
	atomic_store(&m->gathers_since_ms, 0);
}
