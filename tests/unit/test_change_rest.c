/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a change of the cluster turns rest on or off. */
#include "fixture_change_pair.h"
#include "qarbctl/change/change.h"

static bool has(const char *text)
{
	return strstr(mock->node[1].loaded, text) != nullptr;
}

static bool rests(void)
{
	return has("rest_ms: 12000") && has("seqno_unchanged_const: ");
}

static bool has_no_trace_of_rest(void)
{
	return !has("rest_ms") && !has("seqno_unchanged_const");
}

static void rest_comes_and_goes_with_the_witness(void **)
{
	begin(two_node);
	demand(run(setup, "-yv", "witness:w3") == 0 && rests());
	demand(said("note: rest_ms: 12000 is chosen"));
	demand(run(arbiter, "replace", "--yes", "witness", "/dev/mp:w1") == 0);
	demand(has_no_trace_of_rest());
	demand(run(undo, "--yes") == 0 && rests());
	demand(run(remove, "--yes") == 0 && has_no_trace_of_rest());
	begin(two_node);
	demand(run(setup, "--yes", "/dev/mp:w1") == 0 && has_no_trace_of_rest());
	demand(run(arbiter, "replace", "--yes", "disk", "witness:w3") == 0 && rests());
	demand(run(undo, "--yes") == 0 && has_no_trace_of_rest());
}

static void an_existing_cluster_rests_only_when_asked_to(void **)
{
	begin(one_witness);
	demand(run(setup, "--yes", "witness:w3") == 0 && has_no_trace_of_rest());
	demand(run(set, "--yes", "rest_ms=12000") == 0 && rests());
	demand(run(set, "--yes", "rest_ms=") == 0 && has_no_trace_of_rest());
	demand(run(set, "--yes", "rest_ms=12000") == 0 && rests());
	demand(run(remove, "--yes") == 0 && has_no_trace_of_rest());
}

static void rest_is_left_out_where_it_would_cost_something(void **)
{
	begin(two_node);
	demand(run(setup, "--yes", "--profile=fast-patient", "witness:w3") == 0);
	demand(has_no_trace_of_rest());
	begin(two_node);
	demand(run(setup, "--yes", "--profile=cloud", "witness:w3") == 0 && rests());
	demand(run(timing, "--apply", "-yv", "--profile=fast-patient") == 0);
	demand(has_no_trace_of_rest() && said("note: rest_ms is removed"));
	begin(FILE_OF(PAIR, QARB_WITH("   disk: /dev/mp:w1\n   watchdog: /dev/watchdog\n")));
	demand(run(setup, "--yes", "witness:w3") == 0 && has_no_trace_of_rest());
}

static void the_administrators_setting_of_totem_stays(void **)
{
	begin("totem {\n seqno_unchanged_const: 17\n}\n" FILE_OF(PAIR, TWO_NODE));
	demand(run(setup, "--yes", "witness:w3") == 0 && rests() && has("const: 17"));
	demand(run(set, "--yes", "rest_ms=") == 0 && has("const: 17"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(rest_comes_and_goes_with_the_witness),
		cmocka_unit_test(an_existing_cluster_rests_only_when_asked_to),
		cmocka_unit_test(rest_is_left_out_where_it_would_cost_something),
		cmocka_unit_test(the_administrators_setting_of_totem_stays),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
