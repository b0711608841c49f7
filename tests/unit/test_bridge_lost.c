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

static xmlNode *parse(const char *text)
{
	return xmlDocGetRootElement(
		xmlReadDoc((const xmlChar *)text, nullptr, nullptr, CIBXML_PARSE));
}

#define CIB(root, policy)                                                                          \
	"<cib " root "><configuration><crm_config><cluster_property_set>"                          \
	"<nvpair name='no-quorum-policy' value='" policy "'/></cluster_property_set>"              \
	"</crm_config><nodes><node id='2' uname='beta'/></nodes></configuration></cib>"

static void a_silent_dc_is_lost_if_it_lacks_the_quorum_that_it_needs(void **)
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

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		xmlNode *cib = parse(cases[i].cib);

		cluster_state_read(cib, &bridge.cib);
		cibxml_free(cib);
		answer.node[BETA].silent = cases[i].silent;
		send_answer();
		assert_int_equal(is_lost(), cases[i].lost);
	}
}

static void a_live_target_gets_time_for_its_poison(void **)
{
	order(2, LIFE);
	answer.orders.order[0].why = EVICT_ADMIN;
	pass(BRIDGE_POISON_MS - 1);
	assert_nothing();
	pass(1);
	(void)asks("beta");
}

static void qarbd_hears_of_no_lost_node_that_fencing_would_leave_running(void **)
{
	bridge.cib.inquorate_dc_id = 2;
	answer.node[BETA].silent = true;
	send_answer();
	assert_true(is_lost());
	bridge.cib.leaves_running = true;
	assert_false(is_lost());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_silent_dc_is_lost_if_it_lacks_the_quorum_that_it_needs,
				       setup),
		cmocka_unit_test_setup(a_live_target_gets_time_for_its_poison, setup),
		cmocka_unit_test_setup(qarbd_hears_of_no_lost_node_that_fencing_would_leave_running,
				       setup),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
