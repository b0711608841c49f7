/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the fence bridge has the node attributes written again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "fence-bridge/erased_attributes.h"

#define JOINED "in_ccm='true' crmd='online' join='member' expected='member'"
#define LOST "in_ccm='false' crmd='offline' join='down' expected='member'"
#define FENCED "in_ccm='false' crmd='offline' join='down' expected='down'"
#define FEATURES "<nvpair name='#feature-set' value='3.16.2'/>"
#define SCORE "<nvpair name='master-db' value='10'/>"
#define OTHER_SCORE "<nvpair name='master-db' value='5'/>"
#define NO_SCORE "<nvpair name='master-db'/>"
#define FAILURE "<nvpair name='fail-count-db#monitor_10000' value='1'/>"

static struct erased_attributes erased;
static struct cluster_state cib;
static uint64_t now_ms;
static uint32_t refreshes;
static bool manager_answers;

static bool refresh(void)
{
	refreshes++;
	return manager_answers;
}

/* The CIB shows this of a node, for so long. returns: the number of refreshes meanwhile. */
static uint32_t show(const char *state, const char *attributes, uint32_t seconds)
{
	char text[1024];
	xmlNode *xml;

	(void)snprintf(text, sizeof(text),
		       "<cib><configuration><nodes><node id='2' uname='beta'/></nodes>"
		       "</configuration><status><node_state id='2' uname='beta' %s>"
		       "<transient_attributes><instance_attributes>%s</instance_attributes>"
		       "</transient_attributes></node_state></status></cib>",
		       state, attributes);
	xml = cibxml_parse(text);
	cluster_state_read(xml, &cib);
	cibxml_free(xml);
	refreshes = 0;
	for (uint32_t i = 0; i < 2 * seconds; i++) {
		erased_attributes_follow(&erased, &cib, now_ms, refresh);
		now_ms += 500;
	}
	return refreshes;
}

static int setup(void **)
{
	memset(&erased, 0, sizeof(erased));
	manager_answers = true;
	assert_int_equal(show(JOINED, FEATURES SCORE, 60), 0);
	return 0;
}

static void each_late_deletion_is_repaired_once(void **)
{
	static const char *const left[] = { "", FEATURES, FEATURES FAILURE, FEATURES NO_SCORE };

	for (size_t i = 0; i < ARRAY_SIZE(left); i++) {
		assert_int_equal(show(LOST, FEATURES SCORE, 8), 0);
		assert_int_equal(show(JOINED, left[i], 5), 0);
		assert_int_equal(show(JOINED, left[i], 1), 1);
		assert_int_equal(show(JOINED, FEATURES SCORE, 60), 0);
	}
}

/* The second deletion comes soon after the first repair. */
static void the_cib_need_not_show_the_loss(void **)
{
	for (int i = 0; i < 2; i++) {
		assert_int_equal(show(JOINED, "", 1), 0);
		assert_int_equal(show(JOINED, FEATURES, 6), 1);
		assert_int_equal(show(JOINED, FEATURES SCORE, 1), 0);
	}
}

static void ordinary_events_end_no_dampening(void **)
{
	assert_int_equal(show(LOST, "", 8), 0);
	assert_int_equal(show(JOINED, "", 2), 0);
	assert_int_equal(show(JOINED, OTHER_SCORE FEATURES, 60), 0);
	assert_int_equal(show(JOINED, FEATURES SCORE FAILURE, 60), 0);
	assert_int_equal(show(JOINED, FEATURES SCORE, 60), 0);
	assert_int_equal(show(LOST, "", 60), 0);
	assert_int_equal(show(FENCED, "", 60), 0);
	assert_int_equal(show(JOINED, FEATURES, 60), 0);
}

static void a_refresh_is_repeated_only_if_it_was_not_taken(void **)
{
	manager_answers = false;
	assert_int_equal(show(JOINED, "", 16), 3);
	manager_answers = true;
	assert_int_equal(show(JOINED, "", 600), 1);
}

static void a_new_bridge_repairs_a_member_but_leaves_a_start_alone(void **)
{
	memset(&erased, 0, sizeof(erased));
	assert_int_equal(show(JOINED, "", 60), 1);
	memset(&erased, 0, sizeof(erased));
	assert_int_equal(show("", "", 20), 0);
	assert_int_equal(show(JOINED, FEATURES, 60), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(each_late_deletion_is_repaired_once, setup),
		cmocka_unit_test_setup(the_cib_need_not_show_the_loss, setup),
		cmocka_unit_test_setup(ordinary_events_end_no_dampening, setup),
		cmocka_unit_test_setup(a_refresh_is_repeated_only_if_it_was_not_taken, setup),
		cmocka_unit_test_setup(a_new_bridge_repairs_a_member_but_leaves_a_start_alone,
				       setup),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
