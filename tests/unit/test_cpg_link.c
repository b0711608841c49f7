/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The connection to the process groups, and qarbd's use of it, with a mock corosync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/cpg_link.h"
#include "fixture_flowprobe.h"
#include "qarbd/service/service.h"

#define WRAP(type, name, ...)                                                                      \
	type __wrap_##name(__VA_ARGS__);                                                           \
	type __wrap_##name(__VA_ARGS__)

static cs_error_t connect_result = CS_OK;
static enum rc listener = RC_OK;
static uint32_t requests;

static cs_error_t request(void)
{
	assert_false(synchronises);
	requests++;
	return CS_OK;
}

WRAP(void, clock_sleep_ms, uint64_t)
{
	synchronises = false;
}

WRAP(enum rc, peer_name_check, const char *)
{
	return listener;
}

WRAP(cs_error_t, cpg_initialize, cpg_handle_t *handle, cpg_callbacks_t *)
{
	/* A probe that is opened later can miss a synchronisation. */
	assert_true(probe_fails || open_probes == 1);
	*handle = 1;
	return connect_result;
}

WRAP(cs_error_t, cpg_join, cpg_handle_t, const struct cpg_name *)
{
	return request();
}

WRAP(cs_error_t, cpg_finalize, cpg_handle_t)
{
	return request();
}

WRAP(cs_error_t, cpg_membership_get, cpg_handle_t, struct cpg_name *, struct cpg_address *,
     int *count)
{
	*count = 0;
	return request();
}

static void a_link_has_both_connections_or_none(void **)
{
	struct cpg_link link;

	connect_result = CS_ERR_LIBRARY;
	assert_int_equal(cpg_link_open(&link, nullptr), CS_ERR_LIBRARY);
	assert_int_equal(link.handle, 0);
	assert_int_equal(open_probes, 0);
	connect_result = CS_OK;
	probe_fails = true;
	assert_int_equal(cpg_link_open(&link, nullptr), CS_ERR_TRY_AGAIN);
	assert_int_equal(link.handle, 0);
	assert_int_equal(requests, 1);
	probe_fails = false;
}

static void a_foreign_listener_gets_no_request(void **)
{
	struct cpg_link link;

	listener = RC_REFUSED;
	requests = 0;
	assert_int_equal(cpg_link_open(&link, nullptr), CS_ERR_SECURITY);
	assert_false(cpg_link_join(&link, nullptr, "group"));
	assert_int_equal(requests, 0);
	assert_int_equal(open_probes, 0);
	listener = RC_OK;
}

static void a_link_is_closed_after_the_synchronisation(void **)
{
	struct cpg_link link;

	assert_int_equal(cpg_link_open(&link, nullptr), CS_OK);
	requests = 0;
	synchronises = true;
	cpg_link_close(&link);
	cpg_link_close(&link);
	assert_int_equal(requests, 1);
	assert_int_equal(open_probes, 0);
}

static void qarbd_looks_for_no_pacemaker_during_a_synchronisation(void **)
{
	static struct config config;
	static struct shm shm;
	static struct exchange x = { .m = &shm, .config = &config };

	hellos_join(&x);
	requests = 0;
	synchronises = true;
	assert_true(pacemakers_watch(&x) != UINT64_MAX);
	assert_int_equal(requests, 0);
	synchronises = false;
	x.look_due_ms = 0;
	(void)pacemakers_watch(&x);
	assert_int_equal(requests, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_link_has_both_connections_or_none),
		cmocka_unit_test(a_foreign_listener_gets_no_request),
		cmocka_unit_test(a_link_is_closed_after_the_synchronisation),
		cmocka_unit_test(qarbd_looks_for_no_pacemaker_during_a_synchronisation),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
