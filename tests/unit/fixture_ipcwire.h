/* SPDX-License-Identifier: GPL-2.0-or-later */
/* IPC messages with every field set. */
#ifndef QARB_TESTS_FIXTURE_IPCWIRE_H
#define QARB_TESTS_FIXTURE_IPCWIRE_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/bytes.h"
#include "fixture_disk.h"
#include "wire/codec.h"
#include "wire/ipcwire.h"

static uint8_t message[IPCWIRE_RESPONSE_SIZE];
static struct ipc_response sent;
static struct ipc_response got;

static inline void fill_text(char *text, size_t size, char c)
{
	memset(text, c, size - 1);
	text[size - 1] = 0;
}

/* Every field another value, every list full. */
static inline void fullest_status(struct ipc_response *r)
{
	struct ipc_status *s = &r->status;
	struct slot slot;

	memset(r, 0, sizeof(*r));
	fixture_slot(&slot);
	r->type = IPC_STATUS;
	r->version = IPCWIRE_VERSION;
	fill_text(r->text, sizeof(r->text), 't');
	fill_text(s->cluster_name, sizeof(s->cluster_name), 'c');
	fill_text(s->other_device, sizeof(s->other_device), 'o');
	s->config_refused = true;
	s->fences_first = true;
	s->fencing_leaves_running = true;
	fill_text(s->fences_first_reason, sizeof(s->fences_first_reason), 'r');
	fill_text(s->hang_obstacle, sizeof(s->hang_obstacle), 'h');
	s->wait_for_all = IPC_WFA_WAITING;
	s->quorum_votes = 44;
	s->expected_votes = 599;
	s->fitness = (struct fitness){ .count = CHECKS_MAX,
				       .score = 5,
				       .score_max = 6,
				       .min_score = 7,
				       .known = true,
				       .fit = true,
				       .spread_ms = 8 };
	fill_text(s->failing, sizeof(s->failing), 'f');
	s->node_count = NODES_MAX;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		s->node[i].node_id = fixture_u32(i);
		fill_text(s->node[i].name, sizeof(s->node[i].name), (char)('0' + i));
	}
	s->arb.now_ms = 1;
	s->arb.node_id = 2;
	s->arb.incarnation = 3;
	s->arb.host_life = 4;
	s->arb.view = slot.view;
	s->arb.registered = true;
	s->arb.quorate = true;
	s->arb.leaving = true;
	s->arb.publication = (struct publication){ 5,  ANSWER_YES, { 6, 7, 0 },	  8,  9,
						   10, 11,	   { 1, { 12 } }, 13, 0 };
	s->arb.reason = REASON_GRANTED;
	s->arb.arbiter_count = ARBITERS_MAX;
	s->arb.grants = ARBITERS_MAX;
	s->arb.policy = (struct policy){ .algorithm = ALGORITHM_FFSPLIT,
					 .workload_auto = true,
					 .cold_start = COLD_START_ALL,
					 .evict_cut_off = CUT_OFF_OFF,
					 .witnesses = 5,
					 .heartbeat_ms = 764,
					 .tie_breaker = TIE_NODE,
					 .tie_node_id = 12,
					 .workload = true,
					 .timeout_ms = 13,
					 .sync_timeout_ms = 14,
					 .token_ms = 15,
					 .consensus_ms = 16,
					 .dead_ms = 17,
					 .interval_ms = 18,
					 .hold_ms = 19,
					 .poll_ms = 20,
					 .settle_ms = 21,
					 .late_ms = 22,
					 .up_beats = 23,
					 .margin_ms = 24,
					 .arbiter_count = ARBITERS_MAX,
					 .evict = true,
					 .evict_in_maintenance = true,
					 .evict_on_score = true,
					 .evict_action = FENCE_OFF,
					 .evict_after_ms = 45,
					 .on_loss = SELF_STOP,
					 .on_poison = SELF_REBOOT,
					 .hash = UINT64_MAX };
	s->arb.evict = (struct evict_status){ .bridge = true,
					      .fencer = true,
					      .known = true,
					      .fencing_enabled = true,
					      .maintenance = true,
					      .poisoned = true,
					      .watchdog_ms = 46,
					      .count = EVICT_ORDERS_MAX,
					      .poison_count = POISON_MAX };
	for (uint32_t i = 0; i < EVICT_ORDERS_MAX; i++) {
		struct evict_item *e = &s->arb.evict.item[i];

		e->node_id = fixture_u32(i);
		e->why = EVICT_ADMIN;
		e->incarnation = fixture_u64(i);
		e->ordered = i % 2 != 0;
		e->gate = EVICT_GATE_NOT_DUE;
		e->progress = EVICT_WITHDRAWN;
		e->attempts = 47;
		e->since_ms = 48;
		fill_text(e->text, sizeof(e->text), 'e');
		s->arb.evict.poison[i] = (struct poison_item){ fixture_u32(i), true,
							       fixture_u64(i) };
	}
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		struct disk_status *d = &s->arb.disk[i];
		struct ipc_disk *k = &s->disk[i];

		d->phase = DISK_OUT;
		d->shared = true;
		d->beats = fixture_u64(i);
		d->beat_age_ms = UINT64_MAX;
		d->leader_node_id = 25;
		d->leading = true;
		d->accepted = slot.value;
		d->accepted_bal = slot.bal;
		d->casting = true;
		d->hold_until_ms = 26;
		d->write_outstanding = true;
		d->write_age_ms = 27;
		d->own_slot = SLOT_NONE;
		for (uint32_t n = 0; n < NODES_MAX; n++) {
			d->peer[n] = (struct peer_status){ .node_id = n + 1,
							   .state = SLOT_LEAVING,
							   .live = true,
							   .at_work = true,
							   .available = true,
							   .classified = true,
							   .same_view = true,
							   .incarnation = fixture_u64(n),
							   .host_life = fixture_u64(n + 1),
							   .silent_ms = 28,
							   .takeover_ms = fixture_u64(n),
							   .ring = { 29, 30, 0 },
							   .weight = 31,
							   .cast = CAST_UNKNOWN,
							   .watchdog_armed = true,
							   .watchdog_ms = UINT32_MAX,
							   .registered = true,
							   .fit = true,
							   .score = fixture_u32(n + 2),
							   .score_max = fixture_u32(n + 3),
							   .config_hash = fixture_u64(n + 1),
							   .beat_ms_max = fixture_u32(n),
							   .unable = UNABLE_UNHEALTHY };
		}
		d->waiting = WAIT_HOLDERS;
		d->waiting_slots = fixture_u64(i);
		d->waiting_until_ms = 45;
		d->decision.at_ms = 32;
		d->decision.step = RANK_TIE_BREAKER;
		d->decision.ring.seq = 33;
		d->decision.ring.node_id = 34;
		d->decision.set = 35;
		d->decision.own = true;
		d->decision.kind = DECISION_GROWTH;
		d->decision.by_node_id = 46;
		d->decision.heir_kept = true;
		fill_text(k->name, sizeof(k->name), 'n');
		fill_text(k->label, sizeof(k->label), 'l');
		fill_text(k->device, sizeof(k->device), 'd');
		fixture_uuid(k->uuid);
		k->rc = RC_AGAIN;
		k->read = (struct ipc_latency){ 36, 37, 38, 39, 40 };
		k->write = (struct ipc_latency){ 41, 42, 43, 44, UINT64_MAX };
	}
}

static inline void fullest_inputs(struct decision_status *n)
{
	n->asked_ms = 47;
	n->algorithm = ALGORITHM_FFSPLIT;
	n->tie_breaker = TIE_NODE;
	n->tie_node_id = 48;
	n->workload = true;
	n->votes_all = UINT64_MAX;
	n->before = fixture_u64(1);
	n->live = fixture_u64(2);
	n->available = fixture_u64(3);
	n->fit = fixture_u64(4);
	n->winner = NODES_MAX;
	n->count = NODES_MAX;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		n->view[i] = (struct decision_view){ .ring = { fixture_u64(i), fixture_u32(i), 0 },
						     .listed = fixture_u64(i + 1),
						     .set = fixture_u64(i + 2),
						     .votes = fixture_u64(i + 3),
						     .weight = fixture_u64(i + 4),
						     .member_count = NODES_MAX,
						     .active = i,
						     .low = fixture_u32(i + 5),
						     .high = fixture_u32(i + 6),
						     .consistent = true,
						     .superseded = true,
						     .contends = true,
						     .serves = true,
						     .cold = true,
						     .step = RANK_TIE_BREAKER };
		n->node_id[i] = fixture_u32(i + 7);
		n->votes[i] = fixture_u32(i + 8);
		n->weight[i] = fixture_u32(i + 9);
		n->unable[i] = UNABLE_UNHEALTHY;
	}
}

/* Of a why, only what it carries. */
static inline void fullest_why(struct ipc_response *r)
{
	static struct ipc_response whole;
	struct ipc_status *s = &r->status;
	const struct ipc_status *w = &whole.status;

	fullest_status(&whole);
	memset(r, 0, sizeof(*r));
	r->type = IPC_WHY;
	r->version = IPCWIRE_VERSION;
	memcpy(r->text, whole.text, sizeof(r->text));
	memcpy(s->cluster_name, w->cluster_name, sizeof(s->cluster_name));
	s->node_count = w->node_count;
	memcpy(s->node, w->node, sizeof(s->node));
	s->arb.now_ms = w->arb.now_ms;
	s->arb.node_id = w->arb.node_id;
	s->arb.view = w->arb.view;
	s->arb.quorate = true;
	s->arb.publication = w->arb.publication;
	s->arb.reason = w->arb.reason;
	s->arb.arbiter_count = w->arb.arbiter_count;
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		struct disk_status *d = &s->arb.disk[i];
		const struct disk_status *of = &w->arb.disk[i];

		memcpy(s->disk[i].name, w->disk[i].name, sizeof(s->disk[i].name));
		d->phase = of->phase;
		d->shared = of->shared;
		d->leader_node_id = of->leader_node_id;
		d->leading = of->leading;
		d->accepted = of->accepted;
		d->accepted_bal = of->accepted_bal;
		d->decision = of->decision;
		fullest_inputs(&d->decision);
	}
}

#endif
