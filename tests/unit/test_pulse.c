/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who feeds systemd's watchdog for qarbd, and with which timeout. */
#include "fixture_voter.h"

#include "qarbd/supervisor/supervisor.h"

static _Atomic uint32_t *fed; /* shared with the voter */
static uint32_t asked_ms;
static bool manager_is_busy;

void __wrap_notify_alive(void);
bool __wrap_notify_watchdog(uint32_t timeout_ms);

void __wrap_notify_alive(void)
{
	atomic_fetch_add(fed, 1);
}

bool __wrap_notify_watchdog(uint32_t timeout_ms)
{
	if (!manager_is_busy)
		asked_ms = timeout_ms;
	return !manager_is_busy;
}

static void the_timeout_lies_between_a_pause_and_a_loss(void **)
{
	static const struct {
		struct policy policy;
		uint32_t hardware_ms, timeout_ms;
	} table[] = {
		{ { .dead_ms = 0 }, 0, 5000 },
		{ { .dead_ms = 2250, .timeout_ms = 1125 }, 30000, 5000 },
		{ { .dead_ms = 2250, .timeout_ms = 1125 }, 5000, 3000 },
		{ { .dead_ms = 2250, .timeout_ms = 10000 }, 0, 12500 },
		{ { .dead_ms = 2250, .timeout_ms = 10000, .qnetd = true }, 0, 5000 },
		{ { .dead_ms = 2250, .timeout_ms = 8000, .grace_ms = 10000 }, 0, 5000 },
		{ { .dead_ms = 22500, .timeout_ms = 11250 }, 0, 45000 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++)
		assert_int_equal(pulse_timeout_ms(&table[i].policy, table[i].hardware_ms),
				 table[i].timeout_ms);
}

static void a_new_timeout_is_sent_at_once_and_until_it_is_taken(void **)
{
	struct pulse p = {};

	assert_int_equal(pulse_send(&p, 5000, 100), 1100);
	assert_int_equal(pulse_send(&p, 5000, 200), 1100);
	manager_is_busy = true;
	assert_int_equal(pulse_send(&p, 0, 300), 400);
	assert_int_equal(asked_ms, 5000);
	manager_is_busy = false;
	assert_true(pulse_send(&p, 0, 400) == UINT64_MAX);
	assert_int_equal(asked_ms, 0);
}

static bool voter_feeds(void)
{
	pass_ms(5 * (uint64_t)REPEAT);
	atomic_store(fed, 0);
	pass_ms(1100);
	return atomic_load(fed) != 0;
}

static void the_voter_feeds_only_while_a_restart_would_cost_quorum(void **)
{
	static struct config config;

	wait_connected();
	publish(1, ANSWER_YES, 8, 60000);
	wait_polls(true, 1);
	assert_false(voter_feeds());
	atomic_store(&mock->needs_vote, true);
	assert_true(voter_feeds());
	publish(2, ANSWER_NO, 8, 60000);
	assert_false(voter_feeds());
	publish(3, ANSWER_YES, 8, 60000);
	atomic_store(&shm->watchdog_ms, 5000);
	assert_false(voter_feeds());
	atomic_store(&shm->watchdog_ms, 0);
	assert_true(voter_feeds());
	(void)LATEST_GET(&shm->config, &config);
	config.policy.grace_ms = 10000;
	LATEST_PUT(&shm->config, &config);
	assert_false(voter_feeds());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_timeout_lies_between_a_pause_and_a_loss),
		cmocka_unit_test(a_new_timeout_is_sent_at_once_and_until_it_is_taken),
		STEPPED_TEST(the_voter_feeds_only_while_a_restart_would_cost_quorum),
	};

	fed = mmap(nullptr, sizeof(*fed), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		   0);
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
