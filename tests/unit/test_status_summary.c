/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The summary of `qarbctl status`, for real states. */
#include "fixture_health.h"
#include "qarbctl/show/show.h"

static int show_summary(int argc, char **)
{
	const struct health *h = health_judge(&shown);

	status_print_summary(h, argc > 1);
	if (argc > 1)
		status_print(h);
	return 0;
}

/* It fits on a screen, and has none of the words of the details. */
static void summary_of(struct lab *l, uint32_t i)
{
	static const char *const details[] = {
		"ring", "grant", "slot", "cast", "leader", " ms ago"
	};

	cluster_ask(l, i, IPCWIRE_VERSION);
	assert_int_equal(call(show_summary, "status", nullptr), 0);
	for (size_t k = 0; k < ARRAY_SIZE(details); k++)
		assert_not_printed(details[k]);
}

static void a_healthy_node_answers_the_first_questions(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	summary_of(l, 1);
	assert_printed("\nvote: YES, this node has the arbiter's vote\nquorum: yes, together with "
		       "node1\narbiter: ");
	assert_printed("\nin a split: node1 would win\n");
	assert_printed(" s ago, for the partition of node1 and node2 (");
	assert_printed("\nhealth: HEALTHY\n");
	assert_not_printed("problem:");
	assert_not_printed("warning");
	free(l);
}

static void the_last_node_names_the_problem(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	power_off(l, 1);
	lab_run(l, 8000);
	summary_of(l, 0);
	assert_printed("quorum: yes, as the only member\n");
	assert_printed(" ago, for the partition of node1 (");
	assert_printed("\nproblem: node2 ");
	assert_not_printed("in a split");
	free(l);
}

static void without_the_arbiter_nobody_wins_a_split(void **)
{
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_cut(0, 0, NO_ANSWER);
	cluster_cut(1, 0, NO_ANSWER);
	lab_run(l, 300000);
	summary_of(l, 0);
	assert_printed("\nvote: NO, the arbiter is unavailable");
	assert_printed("\nquorum: yes, together with node2\n");
	assert_printed("For the warnings");
	assert_printed(" has been UNAVAILABLE for 5 min\n");
	assert_printed("\nin a split: no node would keep quorum");
	free(l);
}

static void scripts_find_each_label_once(void **)
{
	static const char *const labels[] = { "vote: ", "health: ", "last decision: " };
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, IPCWIRE_VERSION);
	assert_int_equal(call(show_summary, "status", "--verbose", nullptr), 0);
	assert_printed("\nVote: YES, this node has the arbiter's vote\n");
	assert_printed("\nvote: YES, held by this node (ring ");
	for (size_t i = 0; i < ARRAY_SIZE(labels); i++) {
		assert_printed(labels[i]);
		assert_null(strstr(strstr(out, labels[i]) + 1, labels[i]));
	}
	free(l);
}

static void an_arbiter_is_called_by_its_kind_and_host(void **)
{
	static const char *const rows[][3] = {
		{ "witness:w1/lab", "", "witness w1" },
		{ "witness:w1:7000/other", "", "witness w1:7000/other" },
		{ "qnetd://q1:5403", "", "qnetd q1" },
		{ "qnetd://[::1]:5404", "", "qnetd [::1]:5404" },
		{ "s3://quorum/lab", "", "bucket s3://quorum/lab" },
		{ "/dev/mapper/lab", "", "disk /dev/mapper/lab" },
		{ "", "san", "disk san" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_string_equal(status_arbiter_called(rows[i][0], rows[i][1], "lab"),
				    rows[i][2]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_healthy_node_answers_the_first_questions),
		cmocka_unit_test(the_last_node_names_the_problem),
		cmocka_unit_test(without_the_arbiter_nobody_wins_a_split),
		cmocka_unit_test(scripts_find_each_label_once),
		cmocka_unit_test(an_arbiter_is_called_by_its_kind_and_host),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
