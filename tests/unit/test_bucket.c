/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Each rule of protocol.md#buckets has a story that must hold with the rule, and must fail
 * without it. */
#include "fixture_bucket.h"
#include "qarbd/worker/worker.h"

/* ---- the stories of the rules. Each begins with a quorum disk, and returns whether it held. */

static bool a_late_put_undoes_nothing(void)
{
	start_and_read();
	mock->holds_put = true;
	assert_true(write_block(1) == RC_OK || MUTANT_SELECTED);
	AWAIT(!shm_io_pending(&shm->diskio[0].write));
	must_write(2);
	mock_land_held_put();
	return sequence_stored() == 2;
}

static bool a_lost_answer_is_no_failed_write(void)
{
	start_and_read();
	mock->loses_answer = true;
	return write_block(1) == RC_OK && sequence_stored() == 1 && write_block(2) == RC_OK;
}

static bool another_writer_is_not_overwritten(void)
{
	struct mock_object first;

	start_and_read();
	must_write(7);
	first = *mock_find("slot-0");
	must_write(9);
	*mock_find("slot-0") = first;
	return write_block(10) == RC_IO && sequence_stored() == 7;
}

static bool a_dead_daemons_put_cannot_land_after_a_read(void)
{
	config.policy.hold_ms = PATIENCE_MS;
	start_and_read();
	mock->holds_put = true;
	submit_write(1);
	shm_wake(shm, PROC_DISK0);
	AWAIT(!mock->holds_put);
	kill_worker();
	start_and_read();
	mock_land_held_put();
	return sequence_stored() == sequence_read();
}

static bool a_write_outlasts_a_silent_connection(void)
{
	const struct shm_io *io;

	start_and_read();
	io = &shm->diskio[0].write;
	mock->holds_put = true;
	return write_block(1) == RC_OK && io->end_ms >= io->start_ms + config.policy.hold_ms / 2;
}

static bool a_write_outlasts_errors(void)
{
	start_and_read();
	mock_fail(4, 503, "SlowDown");
	return write_block(1) == RC_OK && sequence_stored() == 1 && trouble()->code == FAILURE_NONE;
}

static bool a_round_reads_after_its_write(void)
{
	start_and_read();
	assert_int_equal(kill(child, SIGSTOP), 0);
	assert_int_equal(waitpid(child, nullptr, WUNTRACED), child);
	submit_write(1);
	submit_read();
	assert_int_equal(kill(child, SIGCONT), 0);
	return outcome(&shm->diskio[0].read) == RC_OK && sequence_read() == 1;
}

static bool a_lost_write_shows_in_the_next_read(void)
{
	start_and_read();
	mock->loses_writes = true;
	return write_block(1) == RC_OK && read_slots() == RC_OK && sequence_read() == 0;
}

static bool a_deleted_slot_is_unreadable(void)
{
	start_and_read();
	mock_find("slot-1")->name[0] = 0;
	return read_slots() == RC_IO && trouble()->code == FAILURE_OBJECT_LOST;
}

static bool a_deleted_slot_is_not_created(void)
{
	start_and_read();
	mock_find("slot-0")->name[0] = 0;
	return write_block(1) == RC_IO && mock_find("slot-0")->name[0] == 0;
}

static bool init_refuses_a_store_without_conditions(void)
{
	memset(mock->object, 0, sizeof(mock->object));
	mock->ignores_conditions = true;
	return init() == COMMAND_UNSAFE && strstr(err, "ignores If-Match") != nullptr &&
	       mock_find("header")->name[0] == 0;
}

static bool a_daemon_refuses_a_store_without_conditions(void)
{
	mock->ignores_conditions = true;
	start_daemon();
	return SOON(trouble()->code == FAILURE_CONDITIONS_IGNORED) && !is_open();
}

static bool a_daemon_notices_within_a_day_that_conditions_are_gone(void)
{
	start_and_read();
	mock->ignores_conditions = true;
	world->later_ms = 24 * 3600 * 1000;
	must_read();
	if (!SOON(trouble()->code == FAILURE_CONDITIONS_IGNORED))
		return false;
	mock->ignores_conditions = false;
	return write_block(1) == RC_IO && read_slots() == RC_IO && sequence_stored() == 0;
}

static bool addresses_outlast_the_name_service(void)
{
	static struct store s;

	assert_true(store_open_here(&s, target, folder));
	world->no_names = true;
	store_resolve(&s, &s.hosts);
	store_close(&s);
	return s.hosts.count == 1 && strcmp(s.hosts.address[0], "127.0.0.1") == 0;
}

static bool a_wrong_clock_does_no_harm(void)
{
	mock->clock_ahead_s = 7200;
	start_daemon();
	if (!SOON(is_open()))
		return false;
	mock->clock_ahead_s = -7200;
	return write_block(1) == RC_OK && call(disk_main, "disk", "dump", target, nullptr) == 0;
}

static void each_rule_is_needed(void **state)
{
	static const struct {
		const char *mutant;
		bool (*story)(void);
	} rules[] = {
		{ "every_put_has_a_condition,conditions_are_checked_in_service",
		  a_late_put_undoes_nothing },
		{ "a_failed_put_is_looked_up", a_lost_answer_is_no_failed_write },
		{ "another_writer_is_noticed", another_writer_is_not_overwritten },
		{ "an_own_slot_is_sealed", a_dead_daemons_put_cannot_land_after_a_read },
		{ "a_silent_connection_is_replaced", a_write_outlasts_a_silent_connection },
		{ "a_request_is_repeated", a_write_outlasts_errors },
		{ "reads_follow_the_write", a_round_reads_after_its_write },
		{ "the_own_slot_is_read_back", a_lost_write_shows_in_the_next_read },
		{ "a_missing_object_is_no_zeros", a_deleted_slot_is_unreadable },
		{ "a_missing_object_is_no_zeros,another_writer_is_noticed",
		  a_deleted_slot_is_not_created },
		{ "a_store_must_pass_its_trial", init_refuses_a_store_without_conditions },
		{ "conditions_are_checked_in_service",
		  a_daemon_refuses_a_store_without_conditions },
		{ "conditions_are_checked_in_service",
		  a_daemon_notices_within_a_day_that_conditions_are_gone },
		{ "a_failed_lookup_forgets_the_addresses", addresses_outlast_the_name_service },
		{ "the_date_follows_the_store", a_wrong_clock_does_no_harm },
	};

	for (size_t i = 0; i < 2 * ARRAY_SIZE(rules); i++) {
		bool without = i % 2 != 0;

		make_disk();
		assert_true(mutant_select(without ? rules[i / 2].mutant : nullptr));
		if (rules[i / 2].story() == without)
			fail_msg("the story of %s %s", rules[i / 2].mutant,
				 without ? "holds without the rule" : "fails");
		(void)end(state);
		(void)begin(state);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_store(each_rule_is_needed),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
