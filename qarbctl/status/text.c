/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/status/text.h"

#include <inttypes.h>
#include <string.h>

#include "model/kind.h"
#include "rules/algorithm.h"
#include "rules/timing.h"

/* A slow arbiter counts as silent after so many missed answers, or after that time. A new
 * connection alone takes six round trips. */
enum { SLOW_ANSWERS_MISSED = 8, SLOW_SILENCE_MAX_MS = 30000 };

const char *status_reason(enum vote_reason reason)
{
	static const char *const words[] = { VOTE_REASONS(ROW_TEXT) };

	return COMMAND_WORD(words, reason);
}

static bool ring_is_too_small(const struct ipc_status *s)
{
	uint64_t present = 0, all = 0;

	for (uint32_t i = 0; i < s->node_count; i++) {
		if (members_contain(&s->arb.view.members, s->node[i].node_id))
			present += s->node[i].votes;
		all += s->node[i].votes;
	}
	return !algorithm_admits(s->arb.policy.algorithm, present, all);
}

const char *status_vote_reason(const struct ipc_status *s)
{
	if (s->withholds_vote)
		return "another node uses another arbiter";
	if (s->arb.reason == REASON_SYNC_TIMEOUT && ring_is_too_small(s))
		return "with ffsplit, the members need half of all votes";
	if (s->arb.alone && status_has_vote(s))
		return "'qarbctl alone' is in force";
	if (s->arb.reason != REASON_COLD_START)
		return status_reason(s->arb.reason);
	return "cold_start waits for other nodes, which may have newer data";
}

bool status_usable(const struct ipc_status *s, uint32_t index)
{
	return arb_status_usable(&s->arb, index);
}

bool status_current(const struct ipc_status *s)
{
	return arb_status_current(&s->arb);
}

uint32_t status_answer_limit_ms(const struct ipc_status *s)
{
	const struct policy *p = &s->arb.policy;

	/* A qnetd decides a split in three round trips, for which corosync must wait. */
	if (!policy_has_slots(p))
		return max_u32(p->hold_ms / 2,
			       min_u32(p->sync_timeout_ms / 4, QNETD_HEAD_START_MS));
	return p->hold_ms / 2;
}

/* Answers still come, but too late. A full line also loses packets, which looks like a wrong MTU.
 */
static bool answers_slowly(const struct ipc_status *s, uint32_t index)
{
	const struct ipc_disk *d = &s->disk[index];
	uint64_t patience_ms = min_u64(SLOW_ANSWERS_MISSED * d->answer_ms, SLOW_SILENCE_MAX_MS);

	if (d->answer_ms <= status_answer_limit_ms(s) ||
	    s->arb.now_ms > d->answered_ms + patience_ms ||
	    s->arb.disk[index].failure != FAILURE_NONE)
		return false;
	return d->failure_code == FAILURE_NONE || d->failure_code == FAILURE_NO_ANSWER ||
	       d->failure_code == FAILURE_LARGE_PACKETS;
}

enum arbiter_failure status_failure(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = &s->arb.disk[index];
	const struct ipc_disk *device = &s->disk[index];

	if (answers_slowly(s, index))
		return FAILURE_SLOW;
	if (status_usable(s, index) || d->idle)
		return FAILURE_NONE;
	/* What the slots showed may be old while requests fail, but DISK_OUT is final. */
	if (device->failure_code != FAILURE_NONE && d->phase != DISK_OUT)
		return device->failure_code;
	if (d->failure != FAILURE_NONE)
		return d->failure;
	return d->phase == DISK_BEATING && d->beats != 0 ? FAILURE_NO_ANSWER : FAILURE_NONE;
}

uint64_t status_takeover_ms(const struct policy *p)
{
	return policy_has_slots(p) ? timing_own_takeover_ms(p) : timing_qnetd_takeover_ms(p);
}

static uint64_t status_evict_after_ms(const struct ipc_response *r)
{
	const struct policy *p = &r->status.arb.policy;

	return max_u64(p->evict_after_ms, timing_evict_earliest_ms(p));
}

const char *status_eviction_times(const struct ipc_response *r)
{
	const struct policy *p = &r->status.arb.policy;
	const char *silence = text_make("after %" PRIu64 " ms of silence",
					status_evict_after_ms(r));
	const char *hang = text_make("when Pacemaker hangs for %u s", timing_hang_ms(p) / 1000);
	const char *obstacle = r->status.hang_obstacle;

	if (obstacle[0] != 0 && policy_has_slots(p))
		return text_make("%s, but not when Pacemaker hangs: %s", silence, obstacle);
	if (obstacle[0] != 0)
		return text_make("but not when Pacemaker hangs: %s", obstacle);
	return policy_has_slots(p) ? text_make("%s, or %s", silence, hang) : hang;
}

const char *status_phase(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = &s->arb.disk[index];
	enum rc rc = s->disk[index].rc;

	if (status_is_unasked(s))
		return "not asked";
	if (d->phase != DISK_CLOSED && !d->shared)
		return "NOT SHARED with the other nodes";
	if (d->phase == DISK_CLOSED && rc == RC_OK && !policy_has_slots(&s->arb.policy))
		return "not connected";
	if (d->phase == DISK_CLOSED)
		return rc == RC_OK ? "not in use yet" : rc_text(rc);
	if (d->phase != DISK_BEATING)
		return d->phase == DISK_OUT ? "OUT OF USE" : "taking over this node's slot";
	if (d->idle)
		return "answers, but too few others do";
	if (d->write_outstanding && d->write_age_ms > 1000 + s->arb.slow_round_ms)
		return "write not answered";
	return status_usable(s, index) ? "in use" : "no heartbeat";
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

static const char *name_or(const struct ipc_status *s, uint32_t node_id, const char *otherwise)
{
	for (uint32_t i = 0; i < s->node_count; i++)
		if (s->node[i].node_id == node_id && s->node[i].name[0] != 0)
			return s->node[i].name;
	return otherwise;
}

const char *status_node_name(const struct ipc_status *s, uint32_t node_id)
{
	return name_or(s, node_id, "-");
}

const char *status_node_called(const struct ipc_status *s, uint32_t node_id)
{
	return name_or(s, node_id, text_make("node %u", node_id));
}

static const char *without_suffix(const char *text, const char *suffix)
{
	size_t length = strlen(text), cut = strlen(suffix);

	if (length <= cut || strcmp(text + length - cut, suffix) != 0)
		return text;
	return text_make("%.*s", (int)(length - cut), text);
}

const char *status_arbiter_called(const char *device, const char *label, const char *cluster)
{
	const struct arbiter_kind *kind = kind_of(device);
	const char *address = device[0] != 0 ? device : label;

	if (!kind->has_slots)
		address = without_suffix(device + strlen(kind->schemes[0]),
					 text_make(":%d", QNETD_PORT_DEFAULT));
	else if (kind->key_omits_scheme)
		address = without_suffix(kind_key_value(device), text_make("/%s", cluster));
	return text_make("%s %s", kind->name, address);
}

bool status_has_other_settings(const struct ipc_status *s, const struct peer_status *p)
{
	return p->live && p->config_hash != 0 && p->config_hash != s->arb.policy.hash;
}

uint64_t status_left(const struct ipc_status *s, uint64_t until_ms)
{
	return until_ms > s->arb.now_ms ? until_ms - s->arb.now_ms : 0;
}

bool status_is_granted(const struct ipc_status *s)
{
	return status_has_vote(s) && status_current(s) && (!s->arb.alone || s->arb.grants != 0);
}

bool status_has_corosync(const struct ipc_status *s)
{
	return s->arb.host_life != 0;
}

bool status_has_vote(const struct ipc_status *s)
{
	return s->arb.publication.answer == ANSWER_YES &&
	       s->arb.publication.until_ms > s->arb.now_ms;
}

uint64_t status_silent_ms(const struct ipc_status *s, const struct disk_status *d, uint32_t i)
{
	uint64_t silent_ms = d->peer[i].silent_ms;

	for (uint32_t k = 0; k < s->arb.arbiter_count && silent_ms == UINT64_MAX; k++)
		silent_ms = s->arb.disk[k].peer[i].silent_ms;
	return silent_ms;
}

/* The core's own figure is rounded up to whole intervals. */
uint32_t status_slow_beat_ms(const struct ipc_status *s)
{
	const struct peer_status *peers = s->arb.disk[0].peer;
	uint32_t beat_ms = 0;

	for (const struct peer_status *p = peers; p < peers + NODES_MAX; p++)
		beat_ms = max_u32(beat_ms, p->live ? p->beat_ms_max : 0);
	if (s->arb.slow_round_ms != 0)
		return beat_ms != 0 ? min_u32(beat_ms, s->arb.slow_round_ms) : s->arb.slow_round_ms;
	/* With its own times unchanged, this node may wait for a slow partner. */
	beat_ms = min_u32(beat_ms, s->arb.slowest_round_ms);
	return beat_ms > s->arb.policy.interval_ms ? beat_ms : 0;
}

bool status_shares_lease(const struct ipc_status *s)
{
	return policy_has_slots(&s->arb.policy) &&
	       __builtin_popcountll(s->arb.disk[0].accepted.grant.set) > 1;
}

const struct hindrance *status_hindrance(const struct ipc_status *s)
{
	static const struct hindrance rows[REST_DEGRADED + 1] = {
		[REST_OFF] = { "outage_ms is 0", "run 'qarbctl set outage_ms=', or 'qarbctl set "
						 "rest_ms=0'" },
		[REST_WATCHDOG] = { "a node has a watchdog, which needs heartbeats",
				    "keep the watchdog, and run 'qarbctl set rest_ms=0'" },
		[REST_NO_ARBITER] = { "too few arbiters work", nullptr },
		[REST_SLOW] = { "heartbeats are slow", nullptr },
		[REST_DEGRADED] = { "a member has no vote or is not fit, or another partition runs",
				    nullptr },
	};
	const struct hindrance *row = &rows[s->arb.rest];

	/* A disk in memory switches the long lease off, whatever the settings are. */
	if (s->disk[0].in_memory)
		return nullptr;
	return s->arb.policy.rest_ms != 0 && row->cause != nullptr ? row : nullptr;
}

bool status_lacks_corosync(const struct ipc_status *s, const struct disk_status *d, uint32_t i)
{
	const struct peer_status *p = &d->peer[i];

	return p->state == SLOT_RUNNING && p->at_work && ring_none(&p->ring) &&
	       status_silent_ms(s, d, i) < s->arb.policy.dead_ms;
}

const char *status_nodes(const uint32_t *node_id, uint64_t set)
{
	char text[NODES_MAX * 12];
	size_t at = 0;

	for (uint8_t i = slot_first(set); i < NODES_MAX; i = slot_next(set, i))
		at += (size_t)snprintf(text + at, sizeof(text) - at, "%s%u", at == 0 ? "" : ", ",
				       node_id[i]);
	return set != 0 ? text_make("%s", text) : "nobody";
}

const char *status_unable(enum unable unable)
{
	static const char *const words[] = {
		[UNABLE_NO] = "",
		[UNABLE_STANDBY] = "it is in standby",
		[UNABLE_MAINTENANCE] = "it is in maintenance and runs no service",
		[UNABLE_SHUTDOWN] = "its Pacemaker is shutting down",
		[UNABLE_STOPPED] = "its Pacemaker is stopped or has not joined",
		[UNABLE_UNHEALTHY] = "its node health score bans resources",
		[UNABLE_HALTED] = "its machine was shut down",
		[UNABLE_BANNED] = "Pacemaker would start no service there",
	};

	return COMMAND_WORD(words, unable);
}

void status_print_release(const struct ipc_response *r)
{
	if (r->version < IPCWIRE_VERSION)
		(void)printf("info: qarbd is from an earlier release than qarbctl: restart it to "
			     "complete the upgrade\n");
}

const char *status_hang_text(const struct ipc_status *s, const struct evict_item *t)
{
	if (t->until_ms != 0)
		return text_make(
			"will be fenced in %s, unless its Pacemaker answers" STATUS_STOP_COUNTDOWN,
			text_time(status_left(s, t->until_ms)));
	if (!t->ordered && t->gate == EVICT_GATE_LAST_ABLE)
		return "is not evicted: one of its services could not run on another node";
	if (!t->ordered)
		return text_make("is not evicted by this node: %s", evict_gate_text(t->gate));
	if (t->progress == EVICT_DONE)
		return "STILL RUNS, although its fencing was reported as done: switch it off now";
	if (t->text[0] != 0)
		return text_make("could not be fenced yet: %s", t->text);
	return "is being fenced";
}

uint64_t status_fit_votes(const struct decision_status *n, const struct decision_view *v)
{
	uint64_t votes = 0;

	for (uint32_t i = 0; i < NODES_MAX; i++)
		if ((v->set & n->fit & slot_bit(i)) != 0)
			votes += n->votes[i];
	return votes;
}

const char *status_not_ranked(const struct decision_status *n, const struct decision_view *v)
{
	if (v->set == 0)
		return "none of its members is live and available";
	if (v->superseded)
		return "some of its members have joined a newer membership";
	if (v->cold)
		return status_reason(REASON_COLD_START);
	if (!v->contends)
		return n->algorithm == ALGORITHM_FFSPLIT ? "ffsplit: less than half of all votes"
							 : "it cannot win";
	if (n->winner < n->count && v != &n->view[n->winner] && v->step == RANK_NONE)
		return "not all of its live members report this membership";
	return "";
}
