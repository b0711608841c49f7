/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * This release reads and writes the messages of the previous one, byte by byte. If one of these
 * tests fails, a daemon no longer understands its peer, its bridge or qarbctl during an upgrade.
 * Then keep the old message, and add the new content so that an older reader may ignore it.
 *
 * With RECORD=1 in the environment, the tests write the files of a new release instead.
 */
#include "fixture_ipcwire.h"

#include <corosync/cpg.h>
#include <stdio.h>
#include <stdlib.h>

#include "client/peer.h"
#include "fixture_flowprobe.h"
#include "qarbd/service/service.h"
#include "wire/evictwire.h"

#define RECORDED "tests/golden/messages/1.1.0/"

enum { RECORDED_IPC_VERSION = 15, SENDER_ID = 3 };

static uint8_t recorded[IPCWIRE_RESPONSE_SIZE];
static size_t recorded_size;

/* Load the file of that name. `message` must have the same bytes at its start. */
static void assert_begins_as_recorded(const char *name, size_t size)
{
	bool records = getenv("RECORD") != nullptr;
	char path[128];
	FILE *file;

	(void)snprintf(path, sizeof(path), RECORDED "%s", name);
	file = fopen(path, records ? "w+e" : "re");
	assert_non_null(file);
	if (records)
		assert_int_equal(fwrite(message, 1, size, file), size);
	assert_int_equal(fseek(file, 0, SEEK_SET), 0);
	recorded_size = fread(recorded, 1, sizeof(recorded), file);
	assert_int_equal(fclose(file), 0);
	assert_in_range(recorded_size, 1, size);
	assert_memory_equal(message, recorded, recorded_size);
}

static void assert_is_recorded(const char *name, size_t size)
{
	assert_begins_as_recorded(name, size);
	assert_int_equal(size, recorded_size);
}

/* ---- between qarbd and its clients ---- */

static void requests(void **)
{
	static const struct {
		const char *name;
		struct ipc_request request;
	} cases[] = {
		{ "request-status", { .type = IPC_STATUS } },
		{ "request-weight", { .type = IPC_WEIGHT, .u.weight = { "db", 7, 9000 } } },
		{ "request-evict", { .type = IPC_EVICT, .u.evict = { 2 } } },
		{ "request-alone", { .type = IPC_ALONE } },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct ipc_request q = cases[i].request;

		q.version = RECORDED_IPC_VERSION;
		assert_is_recorded(cases[i].name,
				   ipcwire_encode_request(&q, message, sizeof(message)));
		assert_int_equal(ipcwire_decode_request(recorded, recorded_size, &q), RC_OK);
		assert_is_recorded(cases[i].name,
				   ipcwire_encode_request(&q, message, sizeof(message)));
	}
}

static void assert_response(const char *name)
{
	sent.version = RECORDED_IPC_VERSION;
	assert_is_recorded(name, ipcwire_encode_response(&sent, message, sizeof(message)));
	assert_int_equal(ipcwire_decode_response(recorded, recorded_size, &got), RC_OK);
	assert_is_recorded(name, ipcwire_encode_response(&got, message, sizeof(message)));
}

static void responses(void **)
{
	struct ipc_check *check = &sent.checks.check[0];

	fullest_status(&sent);
	assert_response("response-status");
	fullest_why(&sent);
	assert_response("response-why");

	memset(&sent, 0, sizeof(sent));
	sent.type = IPC_WEIGHT_LIST;
	sent.weights = (struct ipc_weights){ 12, 2, { { "db", 7, 9000 }, { "web", 5, 1 } } };
	assert_response("response-weights");

	sent.type = IPC_HEURISTICS;
	sent.checks.fitness = (struct fitness){ .count = 1, .score = 2, .score_max = 3 };
	sent.checks.count = 1;
	check->config = (struct check_config){
		.name = "ping", .program = "/bin/true", .score = 4, .interval_ms = 5, .tko = 6
	};
	check->state = (struct check_state){ .passes = true, .runs = 7, .failures = 8 };
	check->age_ms = 9;
	assert_response("response-heuristics");
}

/* ---- between qarbd and the fence bridge ---- */

static void sync_of_the_bridge(void **)
{
	static struct evict_sync s = {
		.facts = { .fencer = true,
			   .fencing_enabled = true,
			   .running = true,
			   .unable = UNABLE_UNHEALTHY,
			   .weight = 10,
			   .count = 2,
			   .node = { { .node_id = 1, .known = true, .no_successor = true },
				     { .node_id = 2, .maintenance = true, .lost = true } } },
		.report_count = 1,
		.report = { { .id = 11, .incarnation = 12, .node_id = 2, .text = "timed out" } },
		.fencing_count = 1,
		.fencing = { { .node_id = 2, .action = FENCE_OFF, .at_ms = 13, .client = "pcs" } },
		.pacemaker = { .fences_off = true,
			       .expected = 3,
			       .failed_count = 1,
			       .failed = { { 2, 14 } } },
		.hangs = { 1, { { .node_id = 2, .lasts = true, .since_ms = 15, .due_ms = 16 } } },
	};

	assert_is_recorded("bridge-sync", evictwire_encode_sync(&s, message, sizeof(message)));
	assert_int_equal(evictwire_decode_sync(recorded, recorded_size, &s), RC_OK);
	assert_is_recorded("bridge-sync", evictwire_encode_sync(&s, message, sizeof(message)));
}

static void answer_to_the_bridge(void **)
{
	static struct evict_answer a = {
		.evict = true,
		.follow_action = true,
		.action = FENCE_OFF,
		.hang_ms = 60000,
		.spare_votes = 1,
		.own_node_id = 1,
		.node_count = 2,
		.node = { { .node_id = 1, .name = "one", .member = true, .votes = 4 },
			  { .node_id = 2, .name = "two", .gone = true, .candidate = true } },
		.orders = { 1, { { 11, 12, 13, 2, FENCE_REBOOT, EVICT_ADMIN, true } } },
	};

	assert_is_recorded("bridge-answer", evictwire_encode_answer(&a, message, sizeof(message)));
	assert_int_equal(evictwire_decode_answer(recorded, recorded_size, &a), RC_OK);
	assert_is_recorded("bridge-answer", evictwire_encode_answer(&a, message, sizeof(message)));
}

/* ---- between nodes. Each message that is heard is sent again. ---- */

static cpg_callbacks_t callbacks;
static size_t mcast_size;

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *c);
cs_error_t __wrap_cpg_join(cpg_handle_t handle, const struct cpg_name *group);
cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t handle, cpg_guarantee_t guarantee,
				   const struct iovec *v, unsigned int count);
enum rc __wrap_peer_name_check(const char *name);

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, cpg_callbacks_t *c)
{
	*handle = 1;
	callbacks = *c;
	return CS_OK;
}

cs_error_t __wrap_cpg_join(cpg_handle_t, const struct cpg_name *group)
{
	assert_int_equal(group->length, 4);
	assert_memory_equal(group->value, "qarb", 4);
	return CS_OK;
}

cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t, cpg_guarantee_t, const struct iovec *v,
				   unsigned int count)
{
	assert_int_equal(count, 1);
	memcpy(message, v->iov_base, v->iov_len);
	mcast_size = v->iov_len;
	return CS_OK;
}

enum rc __wrap_peer_name_check(const char *)
{
	return RC_OK;
}

static void echo_hello(const struct hello_record *r, void *)
{
	assert_int_equal(cpg_messages_send(r), RC_OK);
}

static void echo_pair(const struct pair_heard *heard, void *)
{
	assert_int_equal(cpg_messages_send_pair(&heard->hello), RC_OK);
}

static void echo_decree(uint32_t, const struct decree_notice *notice, void *)
{
	assert_int_equal(cpg_messages_send_decree(notice), RC_OK);
}

static void echo_poison(uint32_t, uint32_t target_id, void *)
{
	assert_int_equal(cpg_messages_send_poison(target_id), RC_OK);
}

static void echo_renewal(uint32_t, const struct renewal_message *r, void *)
{
	assert_int_equal(cpg_messages_send_renewal(r), RC_OK);
}

static int join_group(void **)
{
	cpg_messages_take_pair(echo_pair);
	cpg_messages_take_decrees(echo_decree);
	cpg_messages_take_poison(echo_poison);
	cpg_messages_take_renewals(echo_renewal);
	return cpg_messages_connect(echo_hello, nullptr) == RC_OK ? 0 : -1;
}

static void hear(size_t size)
{
	mcast_size = 0;
	callbacks.cpg_deliver_fn(1, nullptr, SENDER_ID, 99, recorded, size);
}

/* in: check, assert_begins_as_recorded() if the recorded release ignores appended fields. */
static void assert_exchanged(const char *name, void (*check)(const char *name, size_t size))
{
	check(name, mcast_size);
	hear(recorded_size);
	check(name, mcast_size);
}

static void hellos_with_slots(void **)
{
	struct hello_record r = {
		.arbiter_index = 2,
		.hello = { .node_id = SENDER_ID, .incarnation = 0x11, .sequence = 0x22 },
	};

	fixture_uuid(r.hello.uuid);
	echo_hello(&r, nullptr);
	assert_exchanged("hello", assert_is_recorded);
	r.hello.calm_block = 0x33;
	echo_hello(&r, nullptr);
	assert_exchanged("hello-calm", assert_is_recorded);
	r.hello.calm_block = 0;
	r.hello.sequence = HELLO_CUT_OFF;
	echo_hello(&r, nullptr);
	assert_exchanged("hello-cut-off", assert_is_recorded);
}

static void a_hello_of_another_size_than_its_version_has_is_ignored(void **)
{
	struct hello_record r = { .hello = { .node_id = SENDER_ID, .calm_block = 5 } };
	size_t size;

	echo_hello(&r, nullptr);
	size = mcast_size;
	memcpy(recorded, message, size);
	hear(size - 8);
	assert_int_equal(mcast_size, 0);
	hear(size + 8);
	assert_int_equal(mcast_size, 0);
	hear(size);
	assert_int_equal(mcast_size, size);
}

static void hello_of_a_pair(void **)
{
	const struct pair_hello hello = {
		.node_id = SENDER_ID,
		.incarnation = 1,
		.ring = { .seq = 2, .node_id = 4 },
		.stamp_ms = 5,
		.heard_incarnation = 6,
		.heard_stamp_ms = 7,
		.times = { .short_ms = 30000, .long_ms = 30000, .counted_ms = 10225 },
		.config_hash = 8,
		.weight = 9,
		.score = 10,
		.score_max = 11,
		.unable = UNABLE_UNHEALTHY,
		.fit = true,
		.votes = true,
		.asks = true,
		.sbd_covers = true,
		.lease_is_short = true,
	};

	assert_int_equal(cpg_messages_send_pair(&hello), RC_OK);
	assert_exchanged("hello-pair", assert_begins_as_recorded);
}

static void alone_poison_and_renewal(void **)
{
	const struct decree_notice notice = { .ring = { .seq = 2, .node_id = 4 }, .stamp_ms = 5 };
	struct renewal_message renewal = { .asker_id = 1,
					   .is_consent = true,
					   .asked_ms = 2,
					   .disk.generation = 4,
					   .recorded = 5 };

	fixture_uuid(renewal.disk.uuid);
	echo_decree(SENDER_ID, &notice, nullptr);
	assert_exchanged("alone", assert_begins_as_recorded);
	echo_poison(SENDER_ID, 2, nullptr);
	assert_exchanged("poison", assert_is_recorded);
	echo_renewal(SENDER_ID, &renewal, nullptr);
	assert_exchanged("renewal", assert_begins_as_recorded);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(requests),
		cmocka_unit_test(responses),
		cmocka_unit_test(sync_of_the_bridge),
		cmocka_unit_test(answer_to_the_bridge),
		cmocka_unit_test(hellos_with_slots),
		cmocka_unit_test(a_hello_of_another_size_than_its_version_has_is_ignored),
		cmocka_unit_test(hello_of_a_pair),
		cmocka_unit_test(alone_poison_and_renewal),
	};

	return cmocka_run_group_tests(tests, join_group, nullptr);
}
