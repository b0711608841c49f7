/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The voter's ring test, with a mock of CPG and of the clock. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <corosync/cpg.h>
#include <unistd.h>

#include "base/rc.h"
#include "qarbd/voter/voter.h"

enum { NODE = 3 };

static cpg_callbacks_t callbacks;
static cs_error_t answer;
static uint64_t now_ms, sent[16];
static uint32_t sent_count, connections;

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, const cpg_callbacks_t *c);
cs_error_t __wrap_cpg_join(cpg_handle_t handle, const struct cpg_name *group);
cs_error_t __wrap_cpg_finalize(cpg_handle_t handle);
cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t handle, cpg_guarantee_t guarantee,
				   const struct iovec *v, unsigned int count);
enum rc __wrap_peer_name_check(const char *name);
uint64_t __wrap_clock_now_ms(void);

cs_error_t __wrap_cpg_initialize(cpg_handle_t *handle, const cpg_callbacks_t *c)
{
	*handle = 1;
	callbacks = *c;
	connections++;
	return CS_OK;
}

cs_error_t __wrap_cpg_join(cpg_handle_t, const struct cpg_name *)
{
	return answer;
}

cs_error_t __wrap_cpg_finalize(cpg_handle_t)
{
	connections--;
	return CS_OK;
}

cs_error_t __wrap_cpg_mcast_joined(cpg_handle_t, cpg_guarantee_t, const struct iovec *v,
				   unsigned int)
{
	assert_in_range(sent_count, 0, 15);
	if (answer == CS_OK)
		memcpy(&sent[sent_count++], v->iov_base, sizeof(sent[0]));
	return answer;
}

enum rc __wrap_peer_name_check(const char *)
{
	return RC_OK;
}

uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

static void deliver(uint32_t index, uint32_t node_id)
{
	callbacks.cpg_deliver_fn(1, nullptr, node_id, (uint32_t)getpid(), &sent[index],
				 sizeof(sent[0]));
}

static enum ring_test ask_after(uint64_t ms)
{
	now_ms += ms;
	return ringtest_ask(NODE);
}

static int start(void **)
{
	answer = CS_OK;
	sent_count = 0;
	now_ms += 10000;
	ringtest_new_ring();
	return 0;
}

static void a_join_in_a_synchronisation_keeps_no_connection(void **)
{
	answer = CS_ERR_TRY_AGAIN;
	assert_int_equal(ask_after(0), RING_TEST_SYNC);
	assert_int_equal(connections, 0);
}

static void each_test_needs_a_message_of_its_own(void **)
{
	assert_int_equal(ask_after(0), RING_TEST_WAIT);
	deliver(0, NODE + 1);
	assert_int_equal(ask_after(1), RING_TEST_WAIT);
	deliver(0, NODE);
	assert_int_equal(ask_after(1), RING_TEST_PASSED);
	assert_int_equal(ask_after(0), RING_TEST_WAIT);
	deliver(1, NODE);
	assert_int_equal(ask_after(1), RING_TEST_WAIT);
	deliver(2, NODE);
	assert_int_equal(ask_after(1), RING_TEST_PASSED);
}

/* This one is for a ring that votequorum has not announced yet. */
static void a_synchronisation_after_the_message_fails_the_test(void **)
{
	assert_int_equal(ask_after(0), RING_TEST_WAIT);
	deliver(0, NODE);
	answer = CS_ERR_TRY_AGAIN;
	assert_int_equal(ask_after(1), RING_TEST_WAIT);
	ringtest_new_ring();
	assert_int_equal(ask_after(1), RING_TEST_SYNC);
}

/* The ring may have broken since. */
static void a_message_that_came_back_while_the_voter_stood_still_proves_nothing(void **)
{
	assert_int_equal(ask_after(0), RING_TEST_WAIT);
	now_ms += 300;
	deliver(0, NODE);
	assert_int_equal(ask_after(0), RING_TEST_WAIT);
	deliver(1, NODE);
	assert_int_equal(ask_after(1), RING_TEST_PASSED);
}

static void a_message_is_repeated_and_a_slow_one_still_counts(void **)
{
	for (uint32_t i = 0; i < 40; i++)
		assert_int_equal(ask_after(20), RING_TEST_WAIT);
	assert_int_equal(sent_count, 2);
	deliver(0, NODE);
	assert_int_equal(ask_after(1), RING_TEST_PASSED);
}

#define RING_TEST(f) cmocka_unit_test_setup(f, start)

int main(void)
{
	const struct CMUnitTest tests[] = {
		RING_TEST(a_join_in_a_synchronisation_keeps_no_connection),
		RING_TEST(each_test_needs_a_message_of_its_own),
		RING_TEST(a_synchronisation_after_the_message_fails_the_test),
		RING_TEST(a_message_that_came_back_while_the_voter_stood_still_proves_nothing),
		RING_TEST(a_message_is_repeated_and_a_slow_one_still_counts),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
