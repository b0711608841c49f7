/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which node the starting controller of node 1 is asked to forget, with a mock of that controller.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <corosync/cpg.h>
#include <glib.h>

#include <crm/crm.h>
#include <crm/common/ipc_controld.h>

#include "client/peer.h"
#include "fence-bridge/cib_link.h"
#include "fence-bridge/lost_at_start.h"
#include "fixture_flowprobe.h"

#define WRAP(type, name, ...)                                                                      \
	type __wrap_##name(__VA_ARGS__);                                                           \
	type __wrap_##name(__VA_ARGS__)

static struct {
	pcmk_ipc_callback_t callback;
	xmlNode *cib;
	struct members controllers; /* in the process group */
	struct members forgotten;
	uint32_t lists, pings; /* that were asked for */
} t;

WRAP(int, pcmk_new_ipc_api, pcmk_ipc_api_t **api, enum pcmk_ipc_server)
{
	*api = (pcmk_ipc_api_t *)&t;
	return pcmk_rc_ok;
}

WRAP(void, pcmk_free_ipc_api, pcmk_ipc_api_t *)
{
}

WRAP(void, pcmk_register_ipc_callback, pcmk_ipc_api_t *, pcmk_ipc_callback_t callback, void *)
{
	t.callback = callback;
}

WRAP(int, pcmk_connect_ipc, pcmk_ipc_api_t *, enum pcmk_ipc_dispatch)
{
	return pcmk_rc_ok;
}

WRAP(bool, pcmk_ipc_is_connected, pcmk_ipc_api_t *)
{
	return true;
}

WRAP(int, pcmk_controld_api_list_nodes, pcmk_ipc_api_t *)
{
	t.lists++;
	return pcmk_rc_ok;
}

WRAP(int, pcmk_controld_api_ping, pcmk_ipc_api_t *, const char *)
{
	t.pings++;
	return pcmk_rc_ok;
}

WRAP(int, pcmk_ipc_purge_node, pcmk_ipc_api_t *, const char *, uint32_t id)
{
	assert_true(members_add(&t.forgotten, id));
	return pcmk_rc_ok;
}

WRAP(enum rc, peer_name_check, const char *)
{
	return RC_OK;
}

WRAP(cs_error_t, cpg_initialize, cpg_handle_t *handle, cpg_callbacks_t *)
{
	*handle = 1;
	return CS_OK;
}

WRAP(cs_error_t, cpg_finalize, cpg_handle_t)
{
	return CS_OK;
}

WRAP(cs_error_t, cpg_local_get, cpg_handle_t, unsigned int *self)
{
	*self = 1;
	return CS_OK;
}

WRAP(cs_error_t, cpg_membership_get, cpg_handle_t, struct cpg_name *, struct cpg_address *list,
     int *count)
{
	for (uint32_t i = 0; i < t.controllers.count; i++)
		list[i].nodeid = t.controllers.node_id[i];
	*count = (int)t.controllers.count;
	return CS_OK;
}

WRAP(const xmlNode *, cib_link_copy, void)
{
	return t.cib;
}

[[gnu::format(printf, 2, 3)]]
static void no_log(int, const char *, ...)
{
}

/* Pacemaker starts, and the bridge asks for the list of nodes. */
static int start(void **)
{
	static const struct cluster_state starting = { .known = true };

	memset(&t, 0, sizeof(t));
	t.cib = cibxml_parse("<cib><status/></cib>");
	t.controllers = (struct members){ .count = 1, .node_id = { 1 } };
	lost_at_start_follow(&starting, no_log);
	while (t.lists == 0)
		(void)g_main_context_iteration(nullptr, TRUE);
	return 0;
}

static int end(void **)
{
	static const struct cluster_state gone;

	lost_at_start_follow(&gone, no_log);
	cibxml_free(t.cib);
	return 0;
}

static void answer_list(const char *state_of_node2)
{
	pcmk_controld_api_node_t nodes[] = { { .id = 1, .uname = "node1", .state = "member" },
					     { .id = 2, .uname = "node2", .state = state_of_node2 },
					     { .id = 3, .uname = "node3", .state = "member" } };
	pcmk_controld_api_reply_t reply = { .reply_type = pcmk_controld_reply_nodes };

	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++)
		reply.data.nodes = g_list_append(reply.data.nodes, &nodes[i]);
	t.callback(nullptr, pcmk_ipc_event_reply, CRM_EX_OK, &reply, nullptr);
	g_list_free(reply.data.nodes);
}

static void answer_ping(const char *fsa_state)
{
	pcmk_controld_api_reply_t reply = { .reply_type = pcmk_controld_reply_ping,
					    .data.ping.fsa_state = fsa_state };

	t.callback(nullptr, pcmk_ipc_event_reply, CRM_EX_OK, &reply, nullptr);
}

static void assert_node2_is_forgotten(void)
{
	assert_int_equal(t.forgotten.count, 1);
	assert_int_equal(t.forgotten.node_id[0], 2);
}

static void the_only_controller_forgets_a_lost_node(void **)
{
	answer_list("member");
	assert_int_equal(t.forgotten.count, 0);
	answer_list("lost");
	assert_node2_is_forgotten();
}

static void a_node_that_a_dc_has_recorded_is_not_forgotten(void **)
{
	cibxml_free(t.cib);
	t.cib = cibxml_parse("<cib><status><node_state id='2' in_ccm='false'/></status></cib>");
	answer_list("lost");
	assert_int_equal(t.forgotten.count, 0);
}

static void a_third_controller_that_has_joined_forbids_it(void **)
{
	assert_true(members_add(&t.controllers, 3));
	answer_list("lost");
	answer_ping("S_PENDING");
	answer_ping("S_NOT_DC");
	assert_int_equal(t.forgotten.count, 0);
}

static void a_third_controller_that_waits_for_a_dc_allows_it(void **)
{
	assert_true(members_add(&t.controllers, 3));
	answer_list("lost");
	assert_int_equal(t.pings, 2);
	answer_ping("S_PENDING");
	assert_int_equal(t.forgotten.count, 0);
	answer_ping("S_STARTING");
	assert_node2_is_forgotten();
}

/* This node's controller cannot join its group while the ring is broken. */
static void in_a_broken_ring_the_peer_is_forgotten_ahead(void **)
{
	t.controllers.node_id[0] = 2;
	answer_list("member");
	assert_node2_is_forgotten();
}

int main(void)
{
#define STARTING(name) cmocka_unit_test_setup_teardown(name, start, end)
	const struct CMUnitTest tests[] = {
		STARTING(the_only_controller_forgets_a_lost_node),
		STARTING(a_node_that_a_dc_has_recorded_is_not_forgotten),
		STARTING(a_third_controller_that_has_joined_forbids_it),
		STARTING(a_third_controller_that_waits_for_a_dc_allows_it),
		STARTING(in_a_broken_ring_the_peer_is_forgotten_ahead),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
