/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/status/statustext.h"

const char *status_reason(enum vote_reason reason)
{
	static const char *const words[] = {
		[REASON_NONE] = "no reason",
		[REASON_STARTING] = "starting: no grant was accepted yet",
		[REASON_NOT_GRANTED] = "the vote is granted to others",
		[REASON_REVOKED] = "the grant was revoked for another ring",
		[REASON_HOLD_PASSED] = "no heartbeat was complete within hold_ms",
		[REASON_SYNC_TIMEOUT] = "no decision within sync_timeout",
		[REASON_NO_ARBITER] = "no majority of arbiters is reachable",
		[REASON_UNFIT] = "this node is not fit, and others are",
		[REASON_LEAVING] = "leaving",
		[REASON_POISONED] = "poisoned by another node",
		[REASON_NOT_SHARED] = "the disk is not the one that the others use",
		[REASON_UNDECIDED] = "the new membership is not decided yet",
		[REASON_GRANTED] = "granted",
		[REASON_ARBITERS_DIFFER] = "another node has more arbiters than this one",
		[REASON_COLD_START] = "the cluster was down, and cold_start waits for other nodes",
	};

	return COMMAND_WORD(words, reason);
}

bool status_usable(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = &s->arb.disk[index];

	return d->phase == DISK_BEATING && d->shared && d->beat_age_ms <= s->arb.policy.hold_ms;
}

const char *status_phase(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = &s->arb.disk[index];
	enum rc rc = s->disk[index].rc;

	if (d->phase != DISK_CLOSED && !d->shared)
		return "NOT SHARED with the other nodes";
	switch (d->phase) {
	case DISK_CLOSED:
		return rc == RC_OK ? "not in use yet" : rc_text(rc);
	case DISK_ADOPTING:
		return "taking over its own slot";
	case DISK_BEATING:
		if (d->write_outstanding && d->write_age_ms > 1000)
			return "write not answered";
		return status_usable(s, index) ? "in use" : "no heartbeat";
	case DISK_OUT:
		return "OUT OF USE until the daemon restarts (see the log)";
	}
	return "?";
}

const char *status_slot_state(enum slot_state state)
{
	static const char *const words[] = {
		[SLOT_NEVER] = "never",
		[SLOT_STARTING] = "starting",
		[SLOT_RUNNING] = "running",
		[SLOT_LEAVING] = "left",
	};

	return COMMAND_WORD(words, state);
}

const char *status_cast(enum cast_kind cast)
{
	static const char *const words[] = {
		[CAST_NONE] = "none",
		[CAST_GRANT] = "grant",
		[CAST_UNKNOWN] = "unknown",
	};

	return COMMAND_WORD(words, cast);
}

const char *status_rank(enum rank_step step)
{
	static const char *const words[] = {
		[RANK_NONE] = "a member joined the grant",
		[RANK_ONLY] = "it was the only partition",
		[RANK_ABLE] = "able (it has a node that can run resources)",
		[RANK_FITNESS] = "fitness (more votes of nodes that are fit)",
		[RANK_SIZE] = "size (more votes of live nodes)",
		[RANK_WORKLOAD] = "workload (the larger weight)",
		[RANK_ACTIVE] = "active (more nodes that had the vote before)",
		[RANK_TIE_BREAKER] = "tie_breaker",
	};

	return COMMAND_WORD(words, step);
}

const char *status_rank_word(enum rank_step step)
{
	static const char *const words[] = {
		[RANK_NONE] = "none",	  [RANK_ONLY] = "only",
		[RANK_ABLE] = "able",	  [RANK_FITNESS] = "fitness",
		[RANK_SIZE] = "size",	  [RANK_WORKLOAD] = "workload",
		[RANK_ACTIVE] = "active", [RANK_TIE_BREAKER] = "tie_breaker",
	};

	return COMMAND_WORD(words, step);
}

const char *status_phase_word(enum disk_phase phase)
{
	static const char *const words[] = {
		[DISK_CLOSED] = "closed",
		[DISK_ADOPTING] = "adopting",
		[DISK_BEATING] = "beating",
		[DISK_OUT] = "out",
	};

	return COMMAND_WORD(words, phase);
}

const char *status_answer(enum answer answer)
{
	static const char *const words[] = {
		[ANSWER_SILENT] = "silent",
		[ANSWER_NO] = "no",
		[ANSWER_YES] = "yes",
	};

	return COMMAND_WORD(words, answer);
}

const char *status_decision_kind(enum decision_kind kind)
{
	static const char *const words[] = {
		[DECISION_NONE] = "none",
		[DECISION_GRANT] = "grant",
		[DECISION_GROWTH] = "growth",
	};

	return COMMAND_WORD(words, kind);
}

const char *status_wait(enum wait_kind kind)
{
	static const char *const words[] = {
		[WAIT_NONE] = "nothing",	[WAIT_CLASSIFY] = "classification",
		[WAIT_RESTART] = "restart",	[WAIT_SETTLE] = "settle",
		[WAIT_CONTENDER] = "contender", [WAIT_HELLO] = "hello",
		[WAIT_HOLDERS] = "old-holders",
	};

	return COMMAND_WORD(words, kind);
}

const char *status_algorithm(enum algorithm algorithm)
{
	return algorithm == ALGORITHM_FFSPLIT ? "ffsplit" : "lms";
}

const char *status_tie_breaker(enum tie_breaker tie_breaker)
{
	static const char *const words[] = {
		[TIE_LOWEST] = "lowest",
		[TIE_HIGHEST] = "highest",
		[TIE_NODE] = "node",
	};

	return COMMAND_WORD(words, tie_breaker);
}

const char *status_cold_start(enum cold_start cold_start)
{
	static const char *const words[] = {
		[COLD_START_ANY] = "any",
		[COLD_START_LAST] = "last",
		[COLD_START_ALL] = "all",
	};

	return COMMAND_WORD(words, cold_start);
}

bool status_one_decision(const struct ipc_status *s)
{
	const struct arb_status *a = &s->arb;

	for (uint32_t i = 1; i < a->arbiter_count && i < ARBITERS_MAX; i++) {
		if (number_compare(&a->disk[i].accepted_bal, &a->disk[0].accepted_bal) != 0 ||
		    a->disk[i].leader_node_id != a->disk[0].leader_node_id)
			return false;
	}
	return a->arbiter_count > 1;
}

uint64_t status_silent_ms(const struct ipc_status *s, const struct disk_status *d, uint32_t i)
{
	uint32_t count = status_one_decision(s) ? s->arb.arbiter_count : 0;
	uint64_t silent_ms = d->peer[i].silent_ms;

	for (uint32_t k = 0; k < count && k < ARBITERS_MAX && silent_ms == UINT64_MAX; k++)
		silent_ms = s->arb.disk[k].peer[i].silent_ms;
	return silent_ms;
}

bool status_lacks_corosync(const struct ipc_status *s, const struct disk_status *d, uint32_t i)
{
	const struct peer_status *p = &d->peer[i];

	return p->state == SLOT_RUNNING && p->at_work && ring_none(&p->ring) &&
	       status_silent_ms(s, d, i) < s->arb.policy.dead_ms;
}
