/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How the voter connects to votequorum, and registers and unregisters the quorum device. */
#include "fixture_voter.h"
#include "qarbd/voter/voter.h"

/* returns: whether a line that holds the words was logged since the last call, within a while. */
static bool logged(const char *words, uint32_t *lines)
{
	uint64_t until = clock_now_ms() + 3000;
	struct log_record r;

	while (clock_now_ms() < until) {
		while (queue_take(&shm->log_lines[PROC_VOTER].queue, &r, sizeof(r)) != 0) {
			*lines += 1;
			if (strstr(r.text, words) != nullptr)
				return true;
		}
		(void)usleep(1000);
	}
	return false;
}

static void wait_registered(bool wanted)
{
	uint64_t until = clock_now_ms() + 5000;

	while (report().registered != wanted && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(report().registered == wanted);
}

/* The device is lost and another one has its place: the flag alone does not show whose it is. */
static void another_device_is_named_and_ours_comes_back_when_it_is_gone(void **)
{
	uint32_t lines = 0;

	wait_connected();
	atomic_store(&mock->other, true);
	publish(1, ANSWER_NO, 8, 0);
	wait_registered(false);
	assert_true(logged("'Qdevice'", &lines));
	pass_ms(700);
	assert_false(report().registered);
	assert_int_equal(queue_take(&shm->log_lines[PROC_VOTER].queue, &(struct log_record){},
				    sizeof(struct log_record)),
			 0);
	atomic_store(&mock->other, false);
	wait_registered(true);
	assert_true(logged("has accepted the quorum device", &lines));
	wait_polls(false, 1);
}

static void a_refusal_is_explained_by_its_key_once_and_ends(void **)
{
	static const struct {
		uint32_t refuse;
		const char *key;
	} why[] = {
		{ VOTEQUORUM_INFO_TWONODE, "quorum.two_node" },
		{ VOTEQUORUM_INFO_AUTO_TIE_BREAKER, "quorum.auto_tie_breaker" },
		{ VOTEQUORUM_INFO_LAST_MAN_STANDING, "quorum.last_man_standing" },
		{ VOTEQUORUM_INFO_ALLOW_DOWNSCALE, "quorum.allow_downscale" },
		{ REFUSE_VOTES, "quorum.device.votes" },
	};
	struct log_record r;

	wait_connected();
	publish(1, ANSWER_YES, 8, 600000);
	wait_polls(true, 1);
	/* skip the warnings about missing permissions */
	while (queue_take(&shm->log_lines[PROC_VOTER].queue, &r, sizeof(r)) != 0)
		;
	for (size_t i = 0; i < ARRAY_SIZE(why); i++) {
		uint32_t lines = 0;

		atomic_store(&mock->refuse, why[i].refuse);
		assert_true(logged(why[i].key, &lines));
		assert_int_equal(lines, 1);
	}
	wait_registered(false);
	atomic_store(&mock->refuse, 0);
	wait_registered(true);
	wait_polls(true, polls(true) + 1);
}

static void a_broken_connection_proves_nothing(void **)
{
	wait_connected();
	atomic_store(&mock->up, false);
	new_ring(8);
	while (report().connected)
		(void)usleep(1000);
	pass_ms(300);
	assert_true(report().host_life == INSTANCE);
	atomic_store(&mock->up, true);
	while (!report().connected)
		(void)usleep(1000);
	assert_true(report().host_life == INSTANCE);
}

static void a_votequorum_that_no_longer_listens_is_gone(void **)
{
	uint64_t until;

	wait_connected();
	atomic_store(&mock->listening, false);
	atomic_store(&mock->up, false);
	new_ring(8);
	until = clock_now_ms() + 5000;
	while (report().host_life != 0 && clock_now_ms() < until)
		(void)usleep(1000);
	assert_true(report().host_life == 0);
}

static void the_device_is_registered_only_in_a_ring_that_carries_messages(void **)
{
	kill_voter();
	atomic_store(&mock->registered, false);
	atomic_store(&mock->ring_test, RING_TEST_SYNC);
	begin_voter();
	pass_ms(200);
	atomic_store(&mock->ring_test, RING_TEST_WAIT);
	pass_ms(200);
	assert_false(atomic_load(&mock->registered));
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	publish(1, ANSWER_NO, 8, 0);
	wait_polls(false, 1);
	assert_true(atomic_load(&mock->registered));
}

/* The synchronisation may be waiting for its poll. */
static void a_restarted_voter_takes_its_device_over_during_a_synchronisation(void **)
{
	wait_connected();
	kill_voter();
	atomic_store(&mock->ring_test, RING_TEST_SYNC);
	publish(1, ANSWER_YES, 8, 60000);
	begin_voter();
	wait_polls(true, 1);
}

static void begin_to_leave(void)
{
	wait_connected();
	atomic_store(&mock->ring_test, RING_TEST_WAIT);
	atomic_store(&shm->leaving, 1);
	atomic_store(&shm->ending, 1);
	shm_wake(shm, PROC_VOTER);
	wait_polls(false, 1);
}

static void a_stop_in_a_broken_ring_leaves_the_device_registered(void **)
{
	begin_to_leave();
	pass_ms(20);
	atomic_fetch_add(&mock->skipped_ms, 2000);
	wait_ended();
	assert_true(atomic_load(&mock->registered));
}

static void a_stop_answers_the_next_ring_and_then_unregisters(void **)
{
	begin_to_leave();
	new_ring(12);
	while (mock->poll[atomic_load(&mock->count) - 1].seq != 12)
		wait_polls(false, polls(false) + 1);
	assert_true(atomic_load(&mock->registered));
	atomic_store(&mock->ring_test, RING_TEST_PASSED);
	wait_ended();
	assert_false(atomic_load(&mock->registered));
}

static void a_device_without_a_name_asks_for_a_restart_of_corosync(void **)
{
	uint32_t lines = 0;

	wait_connected();
	atomic_store(&mock->nameless, true);
	atomic_store(&mock->other, true);
	publish(1, ANSWER_NO, 8, 0);
	assert_true(logged("restart corosync on this node", &lines));
	assert_string_equal(report().other_device, "(no name)");
}

static void with_model_net_the_lock_shows_whose_device_it_is(void **)
{
	static struct config config;
	uint32_t lines = 0, polls;

	wait_connected();
	kill_voter();
	assert_int_not_equal(LATEST_GET(&shm->config, &config), 0);
	config.model_net = true;
	LATEST_PUT(&shm->config, &config);
	atomic_store(&mock->model_net, true);
	atomic_store(&mock->registered, true);
	atomic_store(&mock->stock_runs, true);
	polls = atomic_load(&mock->count);
	publish(1, ANSWER_YES, 8, 600000);
	begin_voter();
	assert_true(logged("'corosync-qdevice', runs on this node", &lines));
	pass_ms(1500);
	assert_false(report().registered);
	assert_string_equal(report().other_device, "corosync-qdevice");
	assert_int_equal(atomic_load(&mock->count), polls);

	atomic_store(&mock->stock_runs, false);
	wait_registered(true);
	wait_polls(true, 1);
	assert_string_equal(report().other_device, "");
	atomic_store(&mock->stock_runs, true);
	wait_registered(false);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		VOTER_TEST(another_device_is_named_and_ours_comes_back_when_it_is_gone),
		VOTER_TEST(a_refusal_is_explained_by_its_key_once_and_ends),
		VOTER_TEST(a_broken_connection_proves_nothing),
		VOTER_TEST(a_votequorum_that_no_longer_listens_is_gone),
		VOTER_TEST(the_device_is_registered_only_in_a_ring_that_carries_messages),
		VOTER_TEST(a_restarted_voter_takes_its_device_over_during_a_synchronisation),
		VOTER_TEST(a_stop_in_a_broken_ring_leaves_the_device_registered),
		VOTER_TEST(a_stop_answers_the_next_ring_and_then_unregisters),
		VOTER_TEST(a_device_without_a_name_asks_for_a_restart_of_corosync),
		VOTER_TEST(with_model_net_the_lock_shows_whose_device_it_is),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
