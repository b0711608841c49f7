/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the promotion scores in the configuration of a saved CIB show. */
#include "fixture_tool.h"
#include "cib/scheduler/score.h"

#define IN(element, content) "<" element ">" content "</" element ">"
#define SCORE(value) IN("instance_attributes", "<nvpair name='master-pg' value='" value "'/>")
#define CONFIGURATION(content) IN("cib", IN("configuration", content))
#define NODES(first, second)                                                                       \
	CONFIGURATION(IN("nodes", "<node id='1'>" first "</node><node id='2'>" second "</node>"))

static void the_scores_among_the_nodes_show_a_replaced_primary(void **)
{
	static const struct {
		uint32_t primary; /* its ID, or 0 */
		bool second_is_replaced;
		const char *cib;
	} cases[] = {
		{ 1, false, NODES(SCORE("1001"), SCORE("1000")) },
		{ 2, false, NODES("", SCORE("1001")) },
		{ 2, false, NODES(SCORE("-1000"), SCORE("1001")) },
		{ 0, true, NODES(SCORE("1001"), SCORE("1001")) },
		{ 1, true, NODES(SCORE("1001"), SCORE("-1001")) },
		/* PAF's own scores for a standby that does not replicate, lags, or starts. */
		{ 1, false, NODES(SCORE("1001"), SCORE("-1000")) },
		{ 1, false, NODES(SCORE("1001"), SCORE("-990")) },
		{ 1, false, NODES(SCORE("1001"), SCORE("-1")) },
		{ 0, false, NODES("", "") },
		{ 0, false, CONFIGURATION("<nodes/>" IN("resources", SCORE("1"))) },
		{ 0, false, IN("cib", IN("status", IN("node_state", SCORE("1001")))) },
		{ 0, false, "<cib><configuration>" },
		{ 0, false, "" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct cibscore_kept kept;

		write_conf(cases[i].cib);
		kept = cibscore_read_kept(conf);
		if (kept.primaries.node_id[0] != cases[i].primary ||
		    members_contain(&kept.replaced, 2) != cases[i].second_is_replaced)
			fail_msg("%s", cases[i].cib);
	}
	assert_int_equal(cibscore_read_kept("/nonexistent").primaries.count, 0);
}

static void only_the_lowest_score_of_paf_shows_a_disconnected_node(void **)
{
	struct cibscore_kept kept;

	write_conf(NODES(SCORE("-990"), SCORE("-1000")));
	kept = cibscore_read_kept(conf);
	assert_int_equal(kept.disconnected.count, 1);
	assert_int_equal(kept.disconnected.node_id[0], 2);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_scores_among_the_nodes_show_a_replaced_primary),
		cmocka_unit_test(only_the_lowest_score_of_paf_shows_a_disconnected_node),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
