/* SPDX-License-Identifier: GPL-2.0-or-later */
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

static void fill_text(char *text, size_t size, char c)
{
	memset(text, c, size - 1);
	text[size - 1] = 0;
}

/* Every field another value, every list full. */
static void fullest_status(struct ipc_response *r)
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
	s->wait_for_all = IPC_WFA_WAITING;
	s->quorum_votes = 44;
	s->expected_votes = 599;
	s->fitness = (struct fitness){ CHECKS_MAX, 5, 6, 7, true, true, 8 };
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

static void fullest_inputs(struct decision_status *n)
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
static void fullest_why(struct ipc_response *r)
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

static void rejects_what_is_no_message(void **state)
{
	struct ipc_request q = { .type = IPC_STATUS };
	size_t size;

	(void)state;
	size = ipcwire_encode_request(&q, message, sizeof(message));
	assert_int_equal(size, CODEC_HEADER_SIZE);
	for (size_t cut = 0; cut < size; cut++)
		assert_int_not_equal(ipcwire_decode_request(message, cut, &q), RC_OK);
	message[0] ^= 1;
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADMAGIC);
}

static void rejects_another_version_an_unknown_type_and_a_wrong_size(void **state)
{
	struct ipc_request q = { .type = IPC_STATUS };
	size_t size;

	(void)state;
	size = ipcwire_encode_request(&q, message, sizeof(message));
	bytes_store_u32(message + 4, IPCWIRE_VERSION + 1);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVERSION);
	assert_int_equal(q.version, IPCWIRE_VERSION + 1);
	assert_int_equal(ipcwire_encode_request(&q, message, sizeof(message)), 0);
	bytes_store_u32(message + 4, IPCWIRE_OLDEST - 1);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVERSION);
	/* No release had this version. */
	bytes_store_u32(message + 4, IPCWIRE_0_2 - 1);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVERSION);
	bytes_store_u32(message + 4, IPCWIRE_VERSION);
	bytes_store_u32(message + 8, 0);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVALUE);
	bytes_store_u32(message + 8, IPC_TYPE_END);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVALUE);
	bytes_store_u32(message + 8, IPC_STATUS);
	bytes_store_u32(message + 12, CODEC_HEADER_SIZE + 1);
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVALUE);
	/* The size is right, but a status request must end after its header. */
	message[size] = 0;
	assert_int_equal(ipcwire_decode_request(message, size + 1, &q), RC_BADVALUE);
}

static void every_request_is_read_back(void **state)
{
	(void)state;
	for (uint32_t type = IPC_STATUS; type < IPC_TYPE_END; type++) {
		struct ipc_request q;
		struct ipc_request back;
		size_t size;

		memset(&q, 0, sizeof(q));
		q.type = (enum ipc_type)type;
		q.version = IPCWIRE_VERSION;
		if (type == IPC_WEIGHT) {
			fill_text(q.u.weight.name, sizeof(q.u.weight.name), 'w');
			q.u.weight.value = UINT32_MAX;
			q.u.weight.lease_ms = 7;
		} else if (type == IPC_WEIGHT_CLEAR) {
			fill_text(q.u.weight.name, sizeof(q.u.weight.name), 'w');
		} else if (type == IPC_EVICT || type == IPC_POISON) {
			q.u.evict.node_id = 9;
		}
		size = ipcwire_encode_request(&q, message, IPCWIRE_REQUEST_SIZE);
		assert_int_not_equal(size, 0);
		assert_int_equal(ipcwire_decode_request(message, size, &back), RC_OK);
		assert_memory_equal(&q, &back, sizeof(q));
		assert_int_equal(ipcwire_encode_request(&q, message, size - 1), 0);
	}
}

static void a_name_with_a_nul_inside_is_refused(void **state)
{
	struct ipc_request q = { .type = IPC_WEIGHT };
	size_t size;

	(void)state;
	memcpy(q.u.weight.name, "abc", 3);
	size = ipcwire_encode_request(&q, message, sizeof(message));
	message[CODEC_HEADER_SIZE + 2] = 0;
	assert_int_equal(ipcwire_decode_request(message, size, &q), RC_BADVALUE);
}

static void a_name_without_its_nul_is_not_sent(void **state)
{
	struct ipc_request q = { .type = IPC_WEIGHT };

	(void)state;
	memset(q.u.weight.name, 'a', sizeof(q.u.weight.name));
	assert_int_equal(ipcwire_encode_request(&q, message, sizeof(message)), 0);
}

static void the_fullest_status_fits_and_is_read_back(void **state)
{
	size_t size;

	(void)state;
	fullest_status(&sent);
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_not_equal(size, 0);
	memset(&got, 0xff, sizeof(got));
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	assert_memory_equal(&got.status.arb, &sent.status.arb, sizeof(got.status.arb));
	assert_memory_equal(&got, &sent, sizeof(got));
}

static void the_fullest_list_of_weights_fits_and_is_read_back(void **state)
{
	size_t size;

	(void)state;
	memset(&sent, 0, sizeof(sent));
	sent.type = IPC_WEIGHT_LIST;
	sent.version = IPCWIRE_VERSION;
	sent.weights.sum = UINT32_MAX;
	sent.weights.count = WEIGHTS_MAX;
	for (uint32_t i = 0; i < WEIGHTS_MAX; i++) {
		struct ipc_weight *w = &sent.weights.weight[i];

		fill_text(w->name, sizeof(w->name), 'i');
		w->value = fixture_u32(i);
		w->left_ms = fixture_u64(i);
	}
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_not_equal(size, 0);
	memset(&got, 0xff, sizeof(got));
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	assert_memory_equal(&got, &sent, sizeof(got));
	sent.weights.count = WEIGHTS_MAX + 1;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
}

static void the_fullest_checks_are_read_back(void **state)
{
	size_t size;

	(void)state;
	memset(&sent, 0, sizeof(sent));
	sent.type = IPC_HEURISTICS;
	sent.version = IPCWIRE_VERSION;
	sent.checks.fitness = (struct fitness){ CHECKS_MAX, 1, 2, 3, true, true, 4 };
	sent.checks.count = CHECKS_MAX;
	for (uint32_t i = 0; i < CHECKS_MAX; i++) {
		struct ipc_check *c = &sent.checks.check[i];

		fill_text(c->config.name, sizeof(c->config.name), 'n');
		fill_text(c->config.program, sizeof(c->config.program), 'p');
		c->config.shell = true;
		c->config.score = fixture_u32(i);
		c->config.interval_ms = fixture_u32(i + 1);
		c->config.timeout_ms = fixture_u32(i + 2);
		c->config.tko = fixture_u32(i + 3);
		c->state.passes = true;
		c->state.row = fixture_u32(i + 4);
		c->state.runs = fixture_u64(i);
		c->state.failures = fixture_u64(i + 1);
		c->state.last.result = CHECK_NOT_STARTED;
		c->state.last.code = -1;
		c->state.last.took_ms = fixture_u32(i + 5);
		fill_text(c->state.last.output, sizeof(c->state.last.output), 'o');
		c->age_ms = UINT64_MAX;
	}
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_not_equal(size, 0);
	memset(&got, 0xff, sizeof(got));
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	assert_memory_equal(&got, &sent, sizeof(got));
	sent.checks.count = CHECKS_MAX + 1;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
}

static void the_fullest_why_fits_and_is_read_back(void **state)
{
	size_t size;

	(void)state;
	fullest_why(&sent);
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_not_equal(size, 0);
	memset(&got, 0xff, sizeof(got));
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	assert_memory_equal(&got, &sent, sizeof(got));
	/* A winner beyond the contenders. */
	sent.status.arb.disk[3].decision.count = 2;
	sent.status.arb.disk[3].decision.winner = 3;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
	/* Cut short anywhere. */
	for (size_t cut = CODEC_HEADER_SIZE; cut < size; cut += 97) {
		fullest_why(&sent);
		assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), size);
		bytes_store_u32(message + 12, (uint32_t)cut);
		assert_int_equal(ipcwire_decode_response(message, cut, &got), RC_BADVALUE);
	}
}

static void a_status_cut_short_or_lengthened_anywhere_is_refused(void **state)
{
	size_t size;

	(void)state;
	fullest_status(&sent);
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	for (size_t cut = CODEC_HEADER_SIZE; cut < size; cut += 97) {
		bytes_store_u32(message + 12, (uint32_t)cut);
		assert_int_equal(ipcwire_decode_response(message, cut, &got), RC_BADVALUE);
	}
	bytes_store_u32(message + 12, (uint32_t)size + 1);
	message[size] = 0;
	assert_int_equal(ipcwire_decode_response(message, size + 1, &got), RC_BADVALUE);
	assert_int_equal(ipcwire_encode_response(&sent, message, size - 1), 0);
}

static void values_out_of_range_are_neither_sent_nor_changed(void **state)
{
	(void)state;
	fullest_status(&sent);
	sent.status.arb.view.members.count = NODES_MAX + 1;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
	assert_int_equal(sent.status.arb.view.members.count, NODES_MAX + 1);
	fullest_status(&sent);
	sent.status.arb.arbiter_count = 1000;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
	fullest_status(&sent);
	sent.status.arb.reason = REASON_COUNT;
	assert_int_equal(ipcwire_encode_response(&sent, message, sizeof(message)), 0);
}

static void a_refusal_carries_its_reason_and_no_status(void **state)
{
	size_t size;

	(void)state;
	fullest_status(&sent);
	sent.rc = RC_REFUSED;
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_equal(size, CODEC_HEADER_SIZE + 1 + 1 + sizeof(sent.text) - 1);
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	assert_int_equal(got.rc, RC_REFUSED);
	assert_string_equal(got.text, sent.text);
	assert_int_equal(got.status.node_count, 0);
}

/* Every value that an enum has now must be one that an older reader knows. */
static void what_is_sent_to_every_older_reader_is_read_back(void **state)
{
	static uint8_t again[IPCWIRE_RESPONSE_SIZE];

	(void)state;
	for (uint32_t version = IPCWIRE_OLDEST; version < IPCWIRE_VERSION;
	     version = version == IPCWIRE_OLDEST ? IPCWIRE_0_2 : version + 1) {
		for (uint32_t why = 0; why <= 1; why++) {
			size_t size;

			if (why != 0)
				fullest_why(&sent);
			else
				fullest_status(&sent);
			sent.version = version;
			size = ipcwire_encode_response(&sent, message, sizeof(message));
			assert_int_not_equal(size, 0);
			assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
			assert_int_equal(got.version, version);
			assert_int_equal(ipcwire_encode_response(&got, again, sizeof(again)), size);
			assert_memory_equal(again, message, size);
		}
	}
}

/* Fitness is a step that older readers do not know; to them an unfit node was not there. */
static void a_decision_by_fitness_is_one_by_size_to_an_older_reader(void **state)
{
	(void)state;
	for (uint32_t step = RANK_NONE; step <= RANK_TIE_BREAKER; step++) {
		size_t size;

		fullest_status(&sent);
		sent.version = IPCWIRE_OLDEST;
		sent.status.arb.disk[0].decision.step = (enum rank_step)step;
		size = ipcwire_encode_response(&sent, message, sizeof(message));
		assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
		assert_int_equal(got.status.arb.disk[0].decision.step,
				 step == RANK_FITNESS || step == RANK_ABLE ? RANK_SIZE : step);
	}
}

static void new_values_reach_release_0_2_as_values_that_it_knows(void **state)
{
	struct arb_status *s = &sent.status.arb;
	size_t size;

	(void)state;
	fullest_status(&sent);
	sent.version = 8;
	s->reason = REASON_COLD_START;
	s->evict.item[0].gate = EVICT_GATE_SHARED_OUTAGE;
	s->disk[0].decision.step = RANK_ABLE;
	s->disk[1].decision.step = RANK_TIE_BREAKER;
	size = ipcwire_encode_response(&sent, message, sizeof(message));
	assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
	s = &got.status.arb;
	assert_int_equal(s->reason, REASON_STARTING);
	assert_int_equal(s->evict.item[0].gate, EVICT_GATE_NOT_DUE);
	assert_int_equal(s->disk[0].decision.step, RANK_FITNESS);
	assert_int_equal(s->disk[1].decision.step, RANK_TIE_BREAKER);
	assert_int_equal(s->policy.evict_cut_off, CUT_OFF_ON);
}

static void a_new_gate_reaches_earlier_releases_as_one_that_they_know(void **state)
{
	(void)state;
	for (uint32_t version = IPCWIRE_0_2; version <= IPCWIRE_0_4; version++) {
		size_t size;

		fullest_status(&sent);
		sent.version = version;
		sent.status.arb.evict.item[0].gate = EVICT_GATE_LAST_ABLE;
		size = ipcwire_encode_response(&sent, message, sizeof(message));
		assert_int_equal(ipcwire_decode_response(message, size, &got), RC_OK);
		assert_int_equal(got.status.arb.evict.item[0].gate,
				 version < IPCWIRE_0_4 ? EVICT_GATE_NOT_DUE : EVICT_GATE_LAST_ABLE);
	}
}

/* These structs are not declared by a table. If one has changed, send the new member in
 * wire/ipcwire.c, and then correct the size. */
static void the_walk_knows_the_model_of_today(void **state)
{
	(void)state;
	assert_int_equal(sizeof(struct agreed_state), 1216); /* the set of arbiters is not sent */
	assert_int_equal(sizeof(struct publication), 328);
	assert_int_equal(sizeof(struct view), 288);
	assert_int_equal(sizeof(struct fitness), 24);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rejects_what_is_no_message),
		cmocka_unit_test(rejects_another_version_an_unknown_type_and_a_wrong_size),
		cmocka_unit_test(a_name_with_a_nul_inside_is_refused),
		cmocka_unit_test(a_name_without_its_nul_is_not_sent),
		cmocka_unit_test(a_status_cut_short_or_lengthened_anywhere_is_refused),
		cmocka_unit_test(values_out_of_range_are_neither_sent_nor_changed),
		cmocka_unit_test(every_request_is_read_back),
		cmocka_unit_test(the_fullest_status_fits_and_is_read_back),
		cmocka_unit_test(the_fullest_checks_are_read_back),
		cmocka_unit_test(the_fullest_list_of_weights_fits_and_is_read_back),
		cmocka_unit_test(the_fullest_why_fits_and_is_read_back),
		cmocka_unit_test(a_refusal_carries_its_reason_and_no_status),
		cmocka_unit_test(what_is_sent_to_every_older_reader_is_read_back),
		cmocka_unit_test(a_decision_by_fitness_is_one_by_size_to_an_older_reader),
		cmocka_unit_test(a_new_gate_reaches_earlier_releases_as_one_that_they_know),
		cmocka_unit_test(new_values_reach_release_0_2_as_values_that_it_knows),
		cmocka_unit_test(the_walk_knows_the_model_of_today),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
