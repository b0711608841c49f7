/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the fence bridge learns from Pacemaker about the cluster, and the names of its nodes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "fence-bridge/evict/bridge.h"

#include "fixture_bridge.h"

static void facts_hold_an_order_back(void **)
{
	order(2, LIFE);
	facts.node[1].shutting_down = true;
	bridge.cib = facts;
	send_answer();
	assert_nothing();
	assert_string_equal(report().text, "the node is shutting down");
	facts.node[1].shutting_down = false;
	facts.node[1].controller_left = true;
	bridge.cib = facts;
	pass(1000);
	assert_nothing();
	facts.node[1].controller_left = false;
	facts.disabled = "stonith-enabled=false";
	bridge.cib = facts;
	pass(1000);
	assert_nothing();
	assert_non_null(strstr(report().text, "stonith-enabled=false"));
	facts.disabled = nullptr;
	facts.known = false;
	bridge.cib = facts;
	pass(1000);
	assert_nothing();
	facts.known = true;
	bridge.cib = facts;
	bridge_set_fencer(&bridge, now_ms, false);
	pass(1000);
	assert_nothing();
	assert_int_equal(report().progress, EVICT_ACCEPTED);
	bridge_set_fencer(&bridge, now_ms, true);
	pass(1000);
	(void)asks("beta");
}

static void a_name_that_pacemaker_lacks_ends_the_order(void **)
{
	order(2, LIFE);
	(void)snprintf(facts.node[1].name, NAME_SIZE, "beta.example.org");
	bridge.cib = facts;
	send_answer();
	assert_nothing();
	assert_int_equal(report().progress, EVICT_ACCEPTED);
	pass(BRIDGE_NAME_MS);
	assert_nothing();
	assert_int_equal(report().progress, EVICT_GAVE_UP);
	assert_non_null(strstr(report().text, "Pacemaker has no node with the name"));
}

static void names_are_compared_with_their_ids(void **)
{
	order(2, LIFE);
	bridge.cib.node[1].node_id = 9;
	send_answer();
	assert_nothing();
	assert_non_null(strstr(report().text, "different ids"));
	answer.node[1].name[0] = 0;
	pass(1000);
	assert_nothing();
	assert_non_null(strstr(report().text, "no name"));
}

static void the_daemon_hears_the_facts_by_number(void **)
{
	static struct evict_sync s;

	facts.maintenance = true;
	facts.node[2].maintenance = true;
	facts.node[1].controller_left = true;
	facts.node[0].node_id = 9;
	bridge.cib = facts;
	bridge_make_sync(&bridge, &s);
	assert_true(s.facts.known && s.facts.fencer && s.facts.fencing_enabled);
	assert_true(s.facts.maintenance);
	assert_int_equal(s.facts.count, 3);
	assert_false(s.facts.node[0].known);
	assert_true(s.facts.node[1].known && s.facts.node[1].shutting_down);
	assert_true(s.facts.node[2].maintenance && !s.facts.node[2].shutting_down);
}

static enum fence_action action_for(const char *properties, bool follow, enum fence_action ordered)
{
	static struct cluster_state read;
	char text[512];
	xmlDoc *cib;

	(void)setup(nullptr);
	(void)snprintf(text, sizeof(text),
		       "<cib crm_feature_set='3.20.5'><configuration><crm_config>"
		       "<cluster_property_set>%s"
		       "</cluster_property_set></crm_config></configuration></cib>",
		       properties);
	cib = xmlReadMemory(text, (int)strlen(text), nullptr, nullptr, CIBXML_PARSE);
	cluster_state_read(xmlDocGetRootElement(cib), &read);
	xmlFreeDoc(cib);
	bridge.cib.fences_off = read.fences_off;
	order(2, LIFE);
	answer.orders.order[0].action = ordered;
	answer.follow_action = follow;
	send_answer();
	return asks("beta").fence;
}

#define ACTION(name, value) "<nvpair name='" name "-action' value='" value "'/>"

static void the_action_is_pacemakers_unless_the_key_is_set(void **)
{
	assert_int_equal(action_for("", true, FENCE_REBOOT), FENCE_REBOOT);
	assert_int_equal(action_for(ACTION("stonith", "reboot"), true, FENCE_REBOOT), FENCE_REBOOT);
	assert_int_equal(action_for(ACTION("stonith", "off"), true, FENCE_REBOOT), FENCE_OFF);
	assert_int_equal(action_for(ACTION("stonith", "poweroff"), true, FENCE_REBOOT), FENCE_OFF);
	assert_int_equal(action_for(ACTION("fencing", "off"), true, FENCE_REBOOT), FENCE_OFF);
	assert_int_equal(action_for(ACTION("stonith", "off"), false, FENCE_REBOOT), FENCE_REBOOT);
	assert_int_equal(action_for("", false, FENCE_OFF), FENCE_OFF);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(facts_hold_an_order_back, setup),
		cmocka_unit_test_setup(a_name_that_pacemaker_lacks_ends_the_order, setup),
		cmocka_unit_test_setup(names_are_compared_with_their_ids, setup),
		cmocka_unit_test(the_action_is_pacemakers_unless_the_key_is_set),
		cmocka_unit_test_setup(the_daemon_hears_the_facts_by_number, setup),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
