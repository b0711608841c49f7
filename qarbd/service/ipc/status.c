/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds the answers about this node's state from shared memory. */
#include "qarbd/service/ipc/server.h"

#include <stdio.h>
#include <string.h>

#include "base/mutant.h"
#include "config/sbd_cover.h"
#include "model/kind.h"

static const struct check_config *find_check(const struct heuristics *h, const char *name)
{
	for (uint32_t i = 0; i < h->count; i++)
		if (strcmp(h->check[i].name, name) == 0)
			return &h->check[i];
	return nullptr;
}

static void fill_fitness(const struct shm *m, struct ipc_status *s)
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

/* The write and the read of a heartbeat travel to a witness together. A disk gets them in turn. */
static void fill_times(const struct shm_diskio *diskio, struct ipc_disk *d)
{
	uint64_t write_us = latency_typical_us(&diskio->write_latency);
	uint64_t read_us = latency_typical_us(&diskio->read_latency);

	d->read = latency_summarize(&diskio->read_latency);
	d->write = latency_summarize(&diskio->write_latency);
	d->answer_ms = (kind_of(d->device)->pairs_requests ? max_u64(write_us, read_us)
							   : write_us + read_us) /
		       1000;
	d->answered_ms = max_u64(diskio->write.end_ms, diskio->read.end_ms);
	d->write_failed_ms = atomic_load(&diskio->write_failed_ms);
}

static void fill_arbiter(const struct shm *m, struct ipc_disk *d, const struct arbiter_config *c,
			 uint32_t index)
{
	const struct shm_diskio *diskio = &m->diskio[index];
	struct shm_trouble trouble;
	struct shm_disk disk;

	(void)snprintf(d->name, sizeof(d->name), "%s", c->name);
	(void)snprintf(d->label, sizeof(d->label), "%s", c->label);
	(void)snprintf(d->device, sizeof(d->device), "%s", c->device);
	d->rc = RC_NOTFOUND;
	fill_times(diskio, d);
	if (LATEST_GET(&diskio->trouble, &trouble) != 0) {
		memcpy(d->failure, trouble.failure, sizeof(d->failure));
		memcpy(d->key_warning, trouble.key_warning, sizeof(d->key_warning));
		memcpy(d->address, trouble.address, sizeof(d->address));
		memcpy(d->dead_host, trouble.dead_host, sizeof(d->dead_host));
		memcpy(d->dead_host_why, trouble.dead_host_why, sizeof(d->dead_host_why));
		memcpy(d->history, trouble.history, sizeof(d->history));
		memcpy(d->rejected_key, trouble.rejected_key, sizeof(d->rejected_key));
		d->failure_code = trouble.code;
		d->storage = trouble.storage;
		d->in_memory = trouble.in_memory;
	}
	if (LATEST_GET(&diskio->disk, &disk) == 0)
		return;
	d->rc = disk.open ? RC_OK : disk.rc;
	if (!disk.open)
		return;
	(void)snprintf(d->label, sizeof(d->label), "%s", disk.label);
	(void)snprintf(d->device, sizeof(d->device), "%s", disk.path);
	memcpy(d->uuid, disk.facts.uuid, UUID_SIZE);
}

/* The decider does not know that the voter withholds its answer. */
static void fill_strangers(const struct shm *m, struct ipc_status *s)
{
	struct shm_strangers known = {};

	(void)LATEST_GET(&m->strangers, &known);
	for (uint32_t i = 0; i < s->node_count; i++) {
		if (members_contain(&known.differing, s->node[i].node_id))
			s->strange_nodes |= slot_bit(i);
		if (members_contain(&known.yielding, s->node[i].node_id))
			s->yielding_nodes |= slot_bit(i);
	}
	s->yields_vote = known.yields;
	s->withholds_vote = atomic_load(&m->withholds_vote) && !s->arb.alone;
	if (s->withholds_vote)
		s->arb.publication.answer = ANSWER_NO;
}

void ipc_status_fill(const struct shm *m, struct ipc_status *s, const struct config *config)
{
	struct voter_report voter;
	struct shm_trouble watchdog;
	struct fences_first fence = { .reason = "the saved CIB has not been read yet" };
	struct sbd_times sbd;
	struct shm_lost_card card = {};

	(void)LATEST_GET(&m->fences_first_reason, &fence);
	s->fences_first = fence.fences_first;
	s->fencing_leaves_running = fence.leaves_running;
	if (LATEST_GET(&m->sbd_times, &sbd) != 0)
		(void)sbd_cover_is_lacking(&sbd, &fence, &config->policy, s->sbd_cure);
	(void)snprintf(s->fences_first_reason, sizeof(s->fences_first_reason), "%s", fence.reason);
	(void)snprintf(s->hang_obstacle, sizeof(s->hang_obstacle), "%s", fence.hang_obstacle);
	if (LATEST_GET(&m->watchdog, &watchdog) != 0)
		memcpy(s->watchdog_failure, watchdog.failure, sizeof(s->watchdog_failure));
	if (LATEST_GET(&m->voter, &voter) != 0) {
		memcpy(s->other_device, voter.other_device, sizeof(s->other_device));
		s->quorum_votes = voter.quorum_votes;
		s->expected_votes = voter.expected_votes;
	}
	memcpy(s->cluster_name, config->cluster_name, sizeof(s->cluster_name));
	if (RULE(wait_for_all_is_reported))
		s->wait_for_all = (enum ipc_wait_for_all)atomic_load(&m->wait_for_all);
	s->config_refused = atomic_load(&m->config_refused) != 0;
	s->gathers_since_ms = atomic_load(&m->gathers_since_ms);
	s->lacks_force_gather = atomic_load(&m->lacks_force_gather) != 0;
	(void)LATEST_GET(&m->pacemaker, &s->pacemaker);
	if (atomic_load(&m->fences_off) && !config->evict_action_is_set)
		s->arb.policy.evict_action = FENCE_OFF;
	s->evict_is_set = config->evict_is_set;
	ipc_hang_status(m, &s->arb.evict);
	fill_fitness(m, s);
	(void)LATEST_GET(&m->lost_card, &card);
	memcpy(s->lost_card, card.name, sizeof(s->lost_card));
	memcpy(s->lost_card_address, card.address, sizeof(s->lost_card_address));
	s->link_kept_ms = config->links.kept_ms;
	s->link_return_ms = config->links.return_ms;
	s->device_votes = config->device_votes;
	s->node_count = config->nodes.count;
	for (uint32_t i = 0; i < config->nodes.count; i++) {
		s->node[i].node_id = config->nodes.node_id[i];
		s->node[i].votes = config->nodes.votes[i];
		memcpy(s->node[i].name, config->node_name[i], NAME_SIZE);
	}
	fill_strangers(m, s);
	for (uint32_t i = 0; i < s->arb.arbiter_count && i < config->policy.arbiter_count; i++)
		fill_arbiter(m, &s->disk[i], &config->arbiter[i], i);
}

void ipc_status_checks(const struct shm *m, uint64_t now_ms, struct ipc_response *r)
{
	struct check_states states;
	struct config config;

	r->checks.fitness.fit = r->checks.fitness.known = true;
	/* Without a configuration there is no process for checks either. */
	if (LATEST_GET(&m->config, &config) == 0 || LATEST_GET(&m->checks, &states) == 0)
		return;
	(void)LATEST_GET(&m->fitness, &r->checks.fitness);
	for (uint32_t i = 0; i < states.count; i++) {
		const struct check_config *c = find_check(&config.heuristics, states.check[i].name);
		struct ipc_check *to = &r->checks.check[r->checks.count];

		/* The check was removed a moment ago. */
		if (c == nullptr)
			continue;
		to->config = *c;
		to->state = states.check[i];
		to->age_ms = to->state.ended_ms == 0 ? UINT64_MAX
						     : now_ms - states.check[i].ended_ms;
		r->checks.count++;
	}
}
