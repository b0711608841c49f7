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
	demand(apply("--profile=fast-patient") == 0 && said("Nothing to do"));
	demand(apply(nullptr) == 0 && said("Nothing to do"));
	mock->log[0] = 0;
	demand(apply("--profile=default") == 0 && !strstr(mock->log, "systemctl"));
	demand(strstr(loaded, "token: 3000\n") && strstr(loaded, "dead_ms: 2250\n"));
	demand(!strstr(loaded, "consensus"));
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
		cmocka_unit_test(knet_gets_new_timers_only_after_totem_has_adapted),
		cmocka_unit_test(end_consensus_is_refused_if_a_timeout_stands_in_for_fencing),
		cmocka_unit_test(a_longer_timeout_of_the_watchdog_needs_a_restart),
		cmocka_unit_test(the_undo_of_new_times_keeps_qarbd_running),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
