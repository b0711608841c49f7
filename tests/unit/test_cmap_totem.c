/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Totem's counters are read from cmap, but never while corosync holds back requests. libcmap is a
 * mock. The flow control is libqb's own, with a server under a private name. */
#include <corosync/cmap.h>
#include <qb/qbipcc.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "fixture_mock_server.h"
#include "qarbd/service/service.h"

enum { STATS_HANDLE = 77 };

static char server_name[32];
static uint32_t reads;
static uint32_t writes;
static uint32_t synchronise_at; /* after so many reads; 0 for never */

enum rc __wrap_peer_name_check(const char *name);
qb_ipcc_connection_t *__real_qb_ipcc_connect(const char *name, size_t size);
qb_ipcc_connection_t *__wrap_qb_ipcc_connect(const char *name, size_t size);
cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map);
cs_error_t __wrap_cmap_get_uint64(cmap_handle_t handle, const char *key, uint64_t *value);
cs_error_t __wrap_cmap_set_string(cmap_handle_t handle, const char *key, const char *value);
cs_error_t __wrap_cmap_finalize(cmap_handle_t handle);
cs_error_t __wrap_cmap_get_uint8(cmap_handle_t handle, const char *key, uint8_t *value);

/* The mock server turns its flow control on at the first request. */
static void synchronise(void)
{
	struct qb_ipc_request_header request = { .id = 1, .size = sizeof(request) };
	struct qb_ipc_response_header answer;
	qb_ipcc_connection_t *other = __real_qb_ipcc_connect(server_name, 0);

	assert_non_null(other);
	assert_int_equal(qb_ipcc_send(other, &request, sizeof(request)), sizeof(request));
	assert_int_equal(qb_ipcc_recv(other, &answer, sizeof(answer), 20000), sizeof(answer));
	qb_ipcc_disconnect(other);
}

enum rc __wrap_peer_name_check(const char *name)
{
	assert_string_equal(name, "cmap");
	return RC_OK;
}

qb_ipcc_connection_t *__wrap_qb_ipcc_connect(const char *name, size_t size)
{
	assert_string_equal(name, "cmap");
	return __real_qb_ipcc_connect(server_name, size);
}

cs_error_t __wrap_cmap_initialize_map(cmap_handle_t *handle, cmap_map_t map)
{
	*handle = map == CMAP_MAP_STATS ? STATS_HANDLE : STATS_HANDLE + 1;
	return CS_OK;
}

/* A whole change of the ring between the reads must show as a commit next time. */
cs_error_t __wrap_cmap_get_uint64(cmap_handle_t handle, const char *key, uint64_t *value)
{
	static const char *const order[] = { "stats.srp.commit_entered", "stats.srp.memb_join_tx",
					     "stats.srp.gather_entered" };

	assert_int_equal(handle, STATS_HANDLE);
	if (strstr(key, ".rx_data_packets") != nullptr) {
		*value = 100;
		return CS_OK;
	}
	assert_string_equal(key, order[reads % 3]);
	*value = ++reads;
	if (reads == synchronise_at)
		synchronise();
	return CS_OK;
}

/* Node 2 has the links 0, 1 and 7, and link 1 is down. */
cs_error_t __wrap_cmap_get_uint8(cmap_handle_t handle, const char *key, uint8_t *value)
{
	assert_int_equal(handle, STATS_HANDLE);
	*value = strcmp(key, "stats.knet.node2.link0.connected") == 0 ||
		 strcmp(key, "stats.knet.node2.link7.connected") == 0;
	if (*value != 0 || strcmp(key, "stats.knet.node2.link1.connected") == 0)
		return CS_OK;
	return CS_ERR_NOT_EXIST;
}

cs_error_t __wrap_cmap_set_string(cmap_handle_t, const char *key, const char *)
{
	assert_string_equal(key, "runtime.force_gather");
	writes++;
	return CS_OK;
}

cs_error_t __wrap_cmap_finalize(cmap_handle_t)
{
	return CS_OK;
}

/* corosync does this when a synchronisation begins. */
static void hold_back(const void *)
{
	qb_ipcs_request_rate_limit(mock_server_service, QB_IPCS_RATE_OFF_2);
}

static int start_server(void **state)
{
	static const struct qb_ipc_response_header answer = { .size = sizeof(answer) };
	static pid_t pid;

	(void)snprintf(server_name, sizeof(server_name), "qarb-test-%d", (int)getpid());
	reads = writes = synchronise_at = 0;
	mock_server_name = server_name;
	mock_server_hears = hold_back;
	mock_server_answer = &answer;
	mock_server_answer_size = sizeof(answer);
	pid = mock_server_start(mock_server_serve);
	*state = &pid;
	return cmap_totem_connect() ? 0 : -1;
}

static int end_server(void **state)
{
	mock_server_end(*(pid_t *)*state);
	cmap_totem_close();
	return 0;
}

static void no_request_is_sent_during_a_synchronisation(void **)
{
	struct gather_counts counts;

	for (uint32_t i = 1; i <= 5; i++) {
		assert_true(cmap_totem_counts(&counts));
		assert_int_equal(counts.commits, 3 * i - 2);
		assert_int_equal(counts.gathers, 3 * i);
		ipc_pause(10);
	}
	synchronise();
	assert_false(cmap_totem_counts(&counts));
	assert_int_equal(reads, 15);
}

static void a_synchronisation_may_begin_between_the_reads(void **)
{
	struct gather_counts counts;

	synchronise_at = 1;
	assert_false(cmap_totem_counts(&counts));
	assert_int_equal(reads, 1);
}

static void a_synchronisation_may_begin_before_the_write(void **)
{
	struct gather_counts counts;

	synchronise_at = 6;
	assert_true(cmap_totem_counts(&counts));
	assert_true(cmap_totem_force_gather());
	assert_true(cmap_totem_counts(&counts));
	assert_false(cmap_totem_force_gather());
	assert_int_equal(writes, 1);
}

static void a_long_synchronisation_gets_new_connections(void **)
{
	struct gather_counts counts;

	synchronise();
	assert_false(cmap_totem_connect());
	assert_true(cmap_totem_connect());
	assert_true(cmap_totem_counts(&counts));
	assert_true(cmap_totem_force_gather());
}

static void only_the_packets_of_links_that_are_up_count(void **)
{
	uint64_t packets;

	assert_true(cmap_totem_packets(2, &packets));
	assert_int_equal(packets, 200);
	assert_false(cmap_totem_packets(3, &packets));
	assert_int_equal(packets, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(a_long_synchronisation_gets_new_connections,
						start_server, end_server),
		cmocka_unit_test_setup_teardown(only_the_packets_of_links_that_are_up_count,
						start_server, end_server),
		cmocka_unit_test_setup_teardown(no_request_is_sent_during_a_synchronisation,
						start_server, end_server),
		cmocka_unit_test_setup_teardown(a_synchronisation_may_begin_between_the_reads,
						start_server, end_server),
		cmocka_unit_test_setup_teardown(a_synchronisation_may_begin_before_the_write,
						start_server, end_server),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
