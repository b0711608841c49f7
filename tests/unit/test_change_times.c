/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Changes of the times and of the profile, on a mock cluster. */
#include "fixture_change_setup.h"
#include "qarbctl/change/change.h"

static int change_times(int argc, char **argv)
{
	static struct conf f;

	(void)argc, (void)argv;
	change_begin(&f);
	conf_set(&f, "quorum.device.timeout", "1000");
	return change_apply(&(struct change_options){ .yes = true }, &f);
}

static void new_times_need_only_a_reload(void **)
{
	begin(one_witness);
	demand(mock_run(change_times, (const char *const[]){ "timing", nullptr }) == 0);
	demand(strstr(mock->node[1].loaded, "timeout: 1000") != nullptr);
	demand(strstr(mock->log, "systemctl") == nullptr &&
	       strstr(mock->log, "witness") == nullptr);
}

#define apply(profile)                                                                             \
	mock_run(timing_main,                                                                      \
		 (const char *const[]){ "timing", "--apply", "--yes", profile, nullptr })

static void a_profile_replaces_the_keys_of_the_one_before(void **)
{
	const char *loaded;

	begin(two_node);
	loaded = mock->node[1].loaded;
	demand(setup("--yes", "--profile=fast-patient", "witness:w1") == 0 &&
	       said("longest link outage tolerated"));
	demand(said("cost: a lasting split") && said("a short pause"));
	demand(strstr(loaded, "token: 1000\n") && strstr(loaded, "consensus: 20000\n"));
	demand(strstr(loaded, "end_consensus: on\n") && strstr(loaded, "dead_ms: 1500\n"));
	demand(said("--name transition-delay") && !strstr(mock->log, "transition-delay"));
	demand(apply("--profile=fast-patient") == 0 && said("has these times already"));
	demand(strcmp(mock->delay, "250ms") == 0);
	demand(apply(nullptr) == 0 && said("Nothing to do"));
	mock->log[0] = 0;
	demand(apply("--profile=default") == 0 && !strstr(mock->log, "systemctl"));
	demand(strstr(loaded, "token: 3000\n") && strstr(loaded, "dead_ms: 2250\n"));
	demand(!strstr(loaded, "consensus"));
}

#define undo() mock_run(undo_main, (const char *const[]){ "undo", "--yes", nullptr })

static void undo_takes_back_the_timers_and_the_delay(void **)
{
	begin(one_witness);
	for (int i = 0; i < 2; i++) {
		demand(apply("--tolerate=3") == 0 && said("transition-delay to 250ms"));
		demand(said("totem.interface.0.knet_ping_timeout"));
		demand(strstr(mock->node[1].loaded, "token: 1750\n") != nullptr);
		demand(strstr(mock->node[1].loaded, "knet_ping_timeout: 1500\n") != nullptr);
		demand(strcmp(mock->delay, "250ms") == 0);
		demand(apply("--tolerate=3") == 0 && said("Nothing to do"));
		demand(undo() == 0 && said("remove Pacemaker's transition-delay"));
		demand(mock->delay[0] == 0 && strstr(mock->node[1].loaded, "token") == nullptr);
		demand(strstr(mock->node[1].loaded, "interface") == nullptr);
	}
}

static void a_delay_of_the_owner_stays(void **)
{
	static const char *const values[] = { "250ms", "2s", "100ms" };

	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		begin(one_witness);
		(void)strcpy(mock->delay, values[i]);
		demand(apply("--token=1000") == 0 && said("--update 250ms") == (i == 2));
		demand(undo() == 0 && strcmp(mock->delay, values[i]) == 0);
	}
	begin(one_witness);
	demand(apply("--tolerate=3") == 0);
	(void)strcpy(mock->delay, "2s");
	demand(undo() == 0 && said("edited since") && strcmp(mock->delay, "2s") == 0);
	mock->pacemaker_stopped = true;
	demand(apply("--tolerate=3") == 0 && said("--update 250ms"));
}

static void the_delay_is_taken_back_after_a_kill_in_any_step(void **)
{
	bool killed = true;

	for (int at = 1; killed; at++) {
		for (int finishes = 0; finishes < 2; finishes++) {
			begin(one_witness);
			mock->fault = FAULT_KILL;
			mock->fault_at = at;
			killed = apply("--tolerate=3") == 128 + SIGKILL;
			mock->fault_at = 0;
			demand(!finishes || (apply("--tolerate=3") == 0 && mock->delay[0] != 0));
			demand(undo() == 0 && mock->delay[0] == 0);
			demand(strstr(mock->node[1].loaded, "knet_") == nullptr);
		}
	}
}

static void a_very_short_token_needs_the_timers_first(void **)
{
	begin(one_witness);
	demand(apply("--token=30000") == 0 && apply("--token=500") == 0 && undo() == 0);
	for (int n = 0; n < 2; n++) {
		static struct conf f;

		conf_begin(&f, mock_text(n, CTL_CONFIG));
		conf_remove(&f, "totem.interface");
		mock_put(n, CTL_CONFIG, f.text);
	}
	demand(apply("--token=500") == COMMAND_UNSAFE && said("--tolerate=1"));
	demand(apply("--tolerate=1") == 0 && apply("--token=500") == 0);
}

static uint64_t ms_between_reloads(void)
{
	demand(mock->reloads == 2);
	mock->reloads = 0;
	return mock->reloaded_ms[1] - mock->reloaded_ms[0];
}

/* For a fifth of the old token, totem may discard the joins that a lost link calls for. */
static void knet_gets_new_timers_only_after_totem_has_adapted(void **)
{
	begin(one_witness);
	for (int i = 0; i < 2; i++) {
		mock->reloads = 0;
		demand(apply("--token=30000") == 0 && ms_between_reloads() < 1000);
		demand(apply("--token=1000") == 0 && ms_between_reloads() > 6000);
		demand(strstr(mock->node[1].knet, "token: 1000\n") != nullptr);
	}
}

static void end_consensus_is_refused_if_a_timeout_stands_in_for_fencing(void **)
{
	begin(one_witness);
	mock->fences_by_timeout = true;
	demand(apply("--profile=fast-patient") != 0 && said("stonith-watchdog-timeout"));
	mock->pacemaker_stopped = true;
	demand(apply("--profile=fast-patient") != 0 && said("stonith-watchdog-timeout"));
	demand(is_as_before(one_witness) && apply("--profile=fast") == 0);
	mock->fences_by_timeout = false;
	demand(apply("--profile=fast-patient") == 0);
}

static void a_longer_timeout_of_the_watchdog_needs_a_restart(void **)
{
	begin(QARB_WITH("   witness: w1\n   watchdog: /dev/watchdog7\n"));
	demand(apply("--profile=fast") == 0 && !strstr(mock->log, "systemctl"));
	demand(apply("--profile=cloud") == 0 && strstr(mock->log, "stop qarbd"));
}

/* A watchdog with nowayout would reset the node. */
static void the_undo_of_new_times_keeps_qarbd_running(void **)
{
	begin(one_witness);
	mock->fault = FAULT_KILL;
	mock->fault_at = 10;
	demand(mock_run(change_times, (const char *const[]){ "timing", nullptr }) == 128 + SIGKILL);
	demand(setup("--yes", "--undo") == 0 && is_as_before(one_witness));
	demand(said("undone") && strstr(mock->log, "systemctl") == nullptr);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(new_times_need_only_a_reload),
		cmocka_unit_test(a_profile_replaces_the_keys_of_the_one_before),
		cmocka_unit_test(undo_takes_back_the_timers_and_the_delay),
		cmocka_unit_test(a_delay_of_the_owner_stays),
		cmocka_unit_test(the_delay_is_taken_back_after_a_kill_in_any_step),
		cmocka_unit_test(a_very_short_token_needs_the_timers_first),
		cmocka_unit_test(knet_gets_new_timers_only_after_totem_has_adapted),
		cmocka_unit_test(end_consensus_is_refused_if_a_timeout_stands_in_for_fencing),
		cmocka_unit_test(a_longer_timeout_of_the_watchdog_needs_a_restart),
		cmocka_unit_test(the_undo_of_new_times_keeps_qarbd_running),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
