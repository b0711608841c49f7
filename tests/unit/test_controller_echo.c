/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The bridge's group for echoes, with a mock controller and corosync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>
#include <corosync/cpg.h>

#include <crm/crm.h>
#include <crm/common/ipc_controld.h>

#include "client/peer.h"
#include "fence-bridge/evict/controller.h"
#include "fixture_flowprobe.h"

#define WRAP(type, name, ...)                                                                      \
	type __wrap_##name(__VA_ARGS__);                                                           \
	type __wrap_##name(__VA_ARGS__)

static pcmk_ipc_callback_t on_event;
static bool is_in_group;

WRAP(int, pcmk_new_ipc_api, pcmk_ipc_api_t **, enum pcmk_ipc_server)
{
	return pcmk_rc_ok;
}

WRAP(void, pcmk_register_ipc_callback, pcmk_ipc_api_t *, pcmk_ipc_callback_t callback, void *)
{
	on_event = callback;
}

WRAP(int, pcmk_connect_ipc, pcmk_ipc_api_t *, enum pcmk_ipc_dispatch)
{
	return pcmk_rc_ok;
}

WRAP(void, clock_sleep_ms, uint64_t)
{
	synchronises = false;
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

WRAP(cs_error_t, cpg_join, cpg_handle_t, const struct cpg_name *)
{
	is_in_group = true;
	return CS_OK;
}

WRAP(cs_error_t, cpg_fd_get, cpg_handle_t, int *fd)
{
	*fd = 0;
	return CS_OK;
}

WRAP(cs_error_t, cpg_finalize, cpg_handle_t)
{
	assert_false(synchronises);
	is_in_group = false;
	return CS_OK;
}

static void the_group_is_not_left_during_a_synchronisation(void **)
{
	static struct bridge b = { .cib.known = true };
	pcmk_controld_api_reply_t own_answer = { .reply_type = pcmk_controld_reply_ping };

	controller_run(&b, 0);
	on_event(nullptr, pcmk_ipc_event_reply, CRM_EX_OK, &own_answer, nullptr);
	assert_true(is_in_group);
	synchronises = true;
	controller_disconnect();
	assert_false(is_in_group);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_group_is_not_left_during_a_synchronisation),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
