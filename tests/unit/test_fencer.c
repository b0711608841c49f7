/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests to Pacemaker's fencing library, which is a mock here. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <crm/common/results.h>
#include <crm/stonith-ng.h>

#include "fence-bridge/evict/fencer.h"

static struct {
	stonith_history_t *history;
	struct bridge bridge;
	int history_rc;
	int history_timeout_s;
	int fence_count;
	int result_count;
	bool result_ok;
} mock;

static int mock_connect(stonith_t *st, const char *, int *)
{
	st->state = stonith_connected_command;
	return pcmk_ok;
}

static int mock_disconnect(stonith_t *)
{
	return pcmk_ok;
}

static int mock_register(stonith_t *, const char *, void (*)(stonith_t *, stonith_event_t *))
{
	return pcmk_ok;
}

static int mock_remove(stonith_t *, const char *)
{
	return pcmk_ok;
}

static int mock_register_callback(stonith_t *, int, int, int, void *, const char *,
				  void (*)(stonith_t *, stonith_callback_data_t *))
{
	return 1;
}

static int mock_history(stonith_t *, int, const char *, stonith_history_t **history, int timeout)
{
	*history = mock.history;
	mock.history_timeout_s = timeout;
	return mock.history_rc;
}

static int mock_fence(stonith_t *, int, const char *, const char *, int, int)
{
	return ++mock.fence_count;
}

static stonith_api_operations_t mock_operations = {
	.connect = mock_connect,
	.disconnect = mock_disconnect,
	.register_notification = mock_register,
	.remove_notification = mock_remove,
	.register_callback = mock_register_callback,
	.history = mock_history,
	.fence = mock_fence,
};
static stonith_t mock_api;

/* In the place of the library's. */
stonith_t *stonith_api_new(void)
{
	mock_api.cmds = &mock_operations;
	return &mock_api;
}

void stonith_api_delete(stonith_t *)
{
}

static void on_result(uint64_t, bool ok, const char *)
{
	mock.result_count++;
	mock.result_ok = ok;
}

static int connect_again(void **)
{
	memset(&mock, 0, sizeof(mock));
	return fencer_connect(&mock.bridge, on_result) == RC_OK && mock.bridge.fencer ? 0 : -1;
}

/* The daemon takes a bridge that is silent for 2 s for gone. */
static void a_fencer_that_hangs_does_not_hold_the_bridge_up(void **)
{
	int library_ms;

	assert_int_equal(fencer_history(""), RC_OK);
	/* st_client.c, from Pacemaker 2.1.5 to 3.0.2; 0 and less would be other times. */
	library_ms = 1000 * (mock.history_timeout_s + 60);
	assert_in_range(library_ms, 1, 1000);
}

/* The library would first wait for the missing answer, for as long as a fencing may take. */
static void nothing_is_asked_of_a_fencer_that_owes_an_answer(void **)
{
	const struct bridge_action order = { .type = BRIDGE_ASK_FENCE, .name = "beta" };

	mock.history_rc = -ECOMM;
	assert_int_equal(fencer_history("beta"), RC_AGAIN);
	fencer_fence(&order);
	assert_int_equal(mock.fence_count, 0);
	assert_int_equal(mock.result_count, 1);
	assert_false(mock.result_ok);
	mock.history_rc = pcmk_ok;
	assert_int_equal(fencer_history("beta"), RC_OK);
	fencer_fence(&order);
	assert_int_equal(mock.fence_count, 1);
	assert_int_equal(mock.result_count, 1);
}

static void add_to_history(const char *target, int state, time_t completed, long nsec)
{
	stonith_history_t *h = malloc(sizeof(*h));

	assert_non_null(h);
	*h = (stonith_history_t){ .target = strdup(target),
				  .state = state,
				  .completed = completed,
				  .next = mock.history };
#if FENCER_HAS_NSEC
	h->completed_nsec = nsec;
#else
	h->completed += nsec;
#endif
	mock.history = h;
}

static void the_history_is_reported_in_the_order_of_its_ends(void **)
{
	add_to_history("a", st_done, 100, 9);
	add_to_history("e", st_exec, 0, 0);
	add_to_history("c", st_done, 200, 7);
	add_to_history("d", st_query, 0, 0);
	add_to_history("b", st_failed, 200, 5);
	assert_int_equal(fencer_history(""), RC_OK);
	assert_int_equal(mock.bridge.seen_count, 5);
	for (int i = 0; i < 5; i++)
		assert_int_equal(mock.bridge.seen[i].name[0], 'a' + i);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_fencer_that_hangs_does_not_hold_the_bridge_up,
				       connect_again),
		cmocka_unit_test_setup(nothing_is_asked_of_a_fencer_that_owes_an_answer,
				       connect_again),
		cmocka_unit_test_setup(the_history_is_reported_in_the_order_of_its_ends,
				       connect_again),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
