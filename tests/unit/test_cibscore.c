/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a saved CIB keeps promotion scores in its configuration. */
#include "fixture_tool.h"
#include "cib/scheduler/score.h"

#define IN(element, content) "<" element ">" content "</" element ">"
#define ATTRIBUTE(name) IN("instance_attributes", "<nvpair name='" name "' value='1001'/>")
#define CONFIGURATION(content) IN("cib", IN("configuration", content))
#define SECOND_NODE(content) CONFIGURATION(IN("nodes", "<node/>" IN("node", content)))

static void only_a_score_among_the_nodes_is_permanent(void **)
{
	static const struct {
		bool permanent;
		const char *cib;
	} cases[] = {
		{ true, SECOND_NODE(ATTRIBUTE("standby") ATTRIBUTE("master-pg")) },
		{ false, SECOND_NODE(ATTRIBUTE("standby")) },
		{ false, CONFIGURATION("<nodes/>" IN("resources", ATTRIBUTE("master-max"))) },
		{ false, IN("cib", IN("status", IN("node_state", ATTRIBUTE("master-drbd")))) },
		{ false, "<cib><configuration>" },
		{ false, "" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		write_conf(cases[i].cib);
		if (cibscore_any_is_permanent(conf) != cases[i].permanent)
			fail_msg("%s", cases[i].cib);
	}
	assert_false(cibscore_any_is_permanent("/nonexistent"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_score_among_the_nodes_is_permanent),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
