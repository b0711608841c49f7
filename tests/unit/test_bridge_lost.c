/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The bridge and members that Pacemaker has lost. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "fence-bridge/evict/bridge.h"

#include "fixture_bridge.h"

enum { BETA = 1 };

static bool is_lost(void)
{
	static struct evict_sync s;

	bridge_make_sync(&bridge, &s);
	return s.facts.node[BETA].lost;
}

/* returns: how often beta was pinged. */
static uint32_t watch(uint32_t seconds, bool answers, bool echoes)
{
	struct contact *c = &bridge.contact[BETA];
	uint32_t pings = 0;

	for (uint32_t i = 0; i < seconds; i++) {
		pass(1000);
		pings += contact_take_ping(c, now_ms);
		if (answers)
			contact_answered(c);
		if (echoes)
			contact_echoed(c);
	}
	return pings;
}

static void only_a_silent_member_with_a_controller_is_pinged(void **state)
{
	(void)state;
	assert_int_equal(watch(30, false, true), 0);
	answer.node[BETA].silent = true;
	bridge.cib.node[BETA].controller_left = true;
	assert_int_equal(watch(30, false, true), 0);
	bridge.cib.node[BETA].controller_left = false;
	assert_false(is_lost());
	assert_int_equal(watch(30, true, true), 6);
	assert_false(is_lost());
}

static void a_missing_answer_counts_only_with_an_echo(void **state)
{
	(void)state;
	answer.node[BETA].silent = true;
	(void)watch(60, false, false);
	/* The next ring delivers all echoes at once. */
	for (int i = 0; i < 60; i++)
		contact_echoed(&bridge.contact[BETA]);
	assert_false(is_lost());
	(void)watch(CONTACT_MISSES, false, true);
	assert_true(is_lost());
	answer.node[BETA].silent = false;
	send_answer();
	assert_false(is_lost());
}

static void a_controller_that_has_answered_may_be_busy_for_longer(void **state)
{
	(void)state;
	answer.node[BETA].silent = true;
	(void)watch(5, true, true);
	(void)watch(15, false, true);
	assert_false(is_lost());
	(void)watch(1, false, true);
	assert_true(is_lost());
	(void)watch(1, true, true);
	assert_false(is_lost());
}

static xmlNode *parse(const char *text)
{
	return xmlDocGetRootElement(xmlReadDoc((const xmlChar *)text, NULL, NULL, CIBXML_PARSE));
}

#define CIB(root, policy)                                                                          \
	"<cib " root "><configuration><crm_config><cluster_property_set>"                          \
	"<nvpair name='no-quorum-policy' value='" policy "'/></cluster_property_set>"              \
	"</crm_config><nodes><node id='2' uname='beta'/></nodes></configuration></cib>"

static void a_silent_dc_is_lost_if_it_lacks_the_quorum_that_it_needs(void **state)
{
	static const struct {
		const char *cib;
		bool silent, lost;
	} cases[] = {
		{ CIB("dc-uuid='2' have-quorum='0'", "stop"), true, true },
		{ CIB("dc-uuid='2' have-quorum='0'", "stop"), false, false },
		{ CIB("dc-uuid='2' have-quorum='0'", "ignore"), true, false },
		{ CIB("dc-uuid='2' have-quorum='0'", "freeze"), true, false },
		{ CIB("dc-uuid='2' have-quorum='1'", "stop"), true, false },
		{ CIB("dc-uuid='3' have-quorum='0'", "stop"), true, false },
		{ CIB("dc-uuid='2'", "stop"), true, false },
	};

	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		xmlNode *cib = parse(cases[i].cib);

		cluster_state_read(cib, &bridge.cib);
		cibxml_free(cib);
		answer.node[BETA].silent = cases[i].silent;
		send_answer();
		assert_int_equal(is_lost(), cases[i].lost);
	}
}

static void only_a_target_that_misses_pings_is_expelled(void **state)
{
	static const struct {
		uint32_t silent_s;
		bool answers, expelled;
	} cases[] = {
		{ 6, false, true },
		{ 3, false, true },
		{ 2, false, false },
		{ 6, true, false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		(void)setup(state);
		answer.node[BETA].silent = true;
		(void)watch(cases[i].silent_s, cases[i].answers, true);
		assert_nothing();
		order(2, LIFE);
		pass(1);
		assert_int_equal(asks("beta").expel_id, cases[i].expelled ? 2 : 0);
	}
}

static void a_live_target_gets_time_for_its_poison_and_keeps_its_corosync(void **state)
{
	(void)state;
	order(2, LIFE);
	answer.orders.order[0].why = EVICT_ADMIN;
	pass(BRIDGE_POISON_MS - 1);
	assert_nothing();
	pass(1);
	assert_int_equal(asks("beta").expel_id, 0);
}

static void a_silent_target_of_sbd_is_expelled_although_its_controller_is_back(void **state)
{
	xmlNode *cib = parse("<cib><configuration><nodes><node id='1' uname='alpha'/>"
			     "<node id='2' uname='beta'/></nodes><resources>"
			     "<primitive id='sbd' class='stonith' type='fence_sbd'/>"
			     "</resources></configuration></cib>");

	(void)state;
	cluster_state_read(cib, &bridge.cib);
	bridge.cib.node[BETA].controller_left = false;
	cibxml_free(cib);
	answer.node[BETA].silent = true;
	(void)watch(6, true, true);
	assert_nothing();
	order(2, LIFE);
	pass(1);
	assert_int_equal(asks("beta").expel_id, 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(
			a_silent_target_of_sbd_is_expelled_although_its_controller_is_back, setup),
		cmocka_unit_test_setup(only_a_silent_member_with_a_controller_is_pinged, setup),
		cmocka_unit_test_setup(a_missing_answer_counts_only_with_an_echo, setup),
		cmocka_unit_test_setup(a_controller_that_has_answered_may_be_busy_for_longer,
				       setup),
		cmocka_unit_test_setup(a_silent_dc_is_lost_if_it_lacks_the_quorum_that_it_needs,
				       setup),
		cmocka_unit_test_setup(
			a_live_target_gets_time_for_its_poison_and_keeps_its_corosync, setup),
		cmocka_unit_test_setup(only_a_target_that_misses_pings_is_expelled, setup),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
