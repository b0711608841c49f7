/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The checks of the gateway that `qarbctl setup` adds, on a mock cluster. */
#include "fixture_change_setup.h"
#include "qarbctl/change/change.h"

static bool has_gateway(void)
{
	return strstr(mock->node[1].loaded, "gateway: auto") != NULL;
}

static void set_routers(bool on_node1, bool on_node2)
{
	mock->node[0].router_answers = on_node1;
	mock->node[1].router_answers = on_node2;
}

static void the_gateway_is_written_if_the_routers_answer_on_all_nodes(void **state)
{
	(void)state;
	begin(two_node);
	set_routers(true, true);
	demand(setup("-yv", "witness:w3") == 0 && is_done());
	demand(has_gateway() && said("note: gateway: auto is chosen"));
	begin(two_node);
	set_routers(true, false);
	demand(setup("-yv", "witness:w3") == 0 && is_done() && !has_gateway());
	demand(said("note: node2: gateway: auto would fail here: 0 of 1 answer\n"));
	demand(said("can still win a split") && !said("auto is chosen: the default"));
	demand(strstr(strstr(mock_output, "Fetching") + 1, "Fetching") == NULL);
	for (int answers = 0; answers < 2; answers++) {
		begin(two_node);
		set_routers(answers, answers);
		demand(setup("--yes", "--no-ssh", "witness:w3") == 0 && has_gateway() == answers);
	}
}

static void the_gateway_is_not_added_to_settings_of_the_administrator(void **state)
{
	(void)state;
	begin(one_witness);
	set_routers(true, true);
	demand(setup("--yes", "witness:w3") == 0 && !has_gateway());
	begin(FILE_WITH(" device {\n  model: net\n  votes: 1\n  net {\n   host: qnetd\n  }\n"
			"  heuristics {\n   mode: on\n   exec_a: /bin/true\n  }\n }\n"));
	set_routers(true, true);
	demand(setup("-yv", "witness:w3") == 0 && !has_gateway() && said("its own heuristics"));
	begin(FILE_WITH(" device {\n  model: net\n  votes: 1\n  net {\n   host: qnetd\n  }\n"
			"  qarb {\n   gateway: auto\n  }\n }\n"));
	set_routers(true, true);
	demand(setup("-yv", "witness:w3") == 0 && has_gateway() && !said("is not added"));
}

static void an_unfinished_setup_keeps_its_choice_of_the_gateway(void **state)
{
	(void)state;
	for (int answers = 0; answers < 2; answers++) {
		begin(two_node);
		set_routers(answers, answers);
		mock->fault = FAULT_KILL;
		mock->fault_at = 14;
		demand(setup("--yes", "witness:w3") != 0);
		demand(mock_text(0, NODE_SAVED "/new.conf") != NULL);
		set_routers(!answers, !answers);
		demand(setup("--yes", "witness:w3") == 0 && is_done() && has_gateway() == answers);
	}
}

#define RESOURCE(type, ip)                                                                         \
	"<primitive type='" type "'><instance_attributes><nvpair name='ip' value='" ip             \
	"'/></instance_attributes></primitive>"

static void without_routers_the_cables_of_the_services_are_checked(void **state)
{
	(void)state;
	for (int on_all = 0; on_all < 2; on_all++) {
		begin(two_node);
		mock->cib = "<resources>" RESOURCE("IPaddr2", "192.0.2.9")
			RESOURCE("fence_ilo", "192.0.2.8")
				RESOURCE("IPaddr2", "2001:db8::9") "</resources>";
		mock->node[0].has_carrier = true;
		mock->node[1].has_carrier = on_all;
		demand(setup("--yes", "witness:w3") == 0 && is_done() && !said("no valid address"));
		if (on_all)
			demand(strstr(mock->node[1].loaded,
				      "gateway: link:192.0.2.9,link:2001:db8::9\n") != NULL);
		else
			demand(strstr(mock->node[1].loaded, "gateway") == NULL);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_gateway_is_written_if_the_routers_answer_on_all_nodes),
		cmocka_unit_test(the_gateway_is_not_added_to_settings_of_the_administrator),
		cmocka_unit_test(an_unfinished_setup_keeps_its_choice_of_the_gateway),
		cmocka_unit_test(without_routers_the_cables_of_the_services_are_checked),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
