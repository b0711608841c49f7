/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl explain`: for every split the deciding code has the same winner as the ranking of
 * protocol.md, which is written a second time here. */
#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/predict/predict.h"

static void cluster(uint32_t nodes, const char *qarb, const char *more_device)
{
	static char text[4096];
	size_t at;

	at = (size_t)snprintf(text, sizeof(text),
			      "totem {\n cluster_name: demo\n token: 1000\n}\nquorum {\n"
			      " provider: corosync_votequorum\n device {\n  model: qarb\n"
			      "  timeout: 450\n  sync_timeout: 900\n  %s\n  qarb {\n   disk: san1\n"
			      "   %s\n  }\n }\n}\nnodelist {\n",
			      more_device, qarb);
	for (uint32_t i = 1; i <= nodes; i++)
		at += (size_t)snprintf(text + at, sizeof(text) - at,
				       " node {\n  nodeid: %u\n  name: n%u\n }\n", i * 10, i);
	(void)snprintf(text + at, sizeof(text) - at, "}\n");
	write_conf(text);
}

static uint32_t lines_of(const char *text)
{
	uint32_t n = 0;

	for (; (text = strchr(text, '\n')) != nullptr; text++)
		n++;
	return n;
}

static void bad_words_are_refused_in_one_line(void **)
{
	cluster(4, "", "");
	refused(call(explain_main, "explain", "-c", conf, "--frob", nullptr), 2, "'--frob'");
	refused(call(explain_main, "explain", "-c", conf, "10/20", nullptr), 2, "'10/20'");
	refused(call(explain_main, "explain", "-c", conf, "-s", "10/50", nullptr), 2,
		"'50' is not in the node list");
	refused(call(explain_main, "explain", "-c", conf, "-s", "10/,20", nullptr), 2,
		"'' is not in the node list");
	refused(call(explain_main, "explain", "-c", conf, "-s", "10,20/n1", nullptr), 2,
		"node 10 is given twice");
	refused(call(explain_main, "explain", "-c", conf, "-w", "10", nullptr), 2,
		"'10' is not ID=N");
	refused(call(explain_main, "explain", "-c", conf, "-w", "10=x", nullptr), 2, "is not ID=N");
	refused(call(explain_main, "explain", "-c", conf, "-w", "11=1", nullptr), 2, "is not ID=N");
	refused(call(explain_main, "explain", "-c", conf, "-o", "xml", nullptr), 2,
		"--output-as=xml: must be text or json");
	cluster(7, "", "");
	refused(call(explain_main, "explain", "-c", conf, nullptr), 2, "7 nodes");
	cluster(1, "", "");
	refused(call(explain_main, "explain", "-c", conf, nullptr), 2, "1 nodes");
	cluster(2, "dead_ms: 1", "");
	refused(call(explain_main, "explain", "-c", conf, nullptr), 1, "dead_ms = 1");
}

static void a_word_that_means_two_nodes_is_refused(void **)
{
	static const char two[] = "totem {\n cluster_name: demo\n token: 1000\n}\nquorum {\n"
				  " provider: corosync_votequorum\n device {\n  model: qarb\n"
				  "  timeout: 450\n  sync_timeout: 900\n  qarb {\n   disk: san1\n"
				  "  }\n }\n}\nnodelist {\n node {\n  nodeid: 1\n  name: %s\n }\n"
				  " node {\n  nodeid: 2\n  name: %s\n }\n}\n";
	char text[1024];

	(void)snprintf(text, sizeof(text), two, "one", "1");
	write_conf(text);
	refused(call(explain_main, "explain", "-c", conf, "-s", "1/2", nullptr), 2,
		"'1' is the name of node 2 and the id of node 1");
	refused(call(explain_main, "explain", "-c", conf, "-w", "1=5", nullptr), 2,
		"'1' is the name of node 2 and the id of node 1");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "one/2", nullptr), 0);
	(void)snprintf(text, sizeof(text), two, "twin", "twin");
	write_conf(text);
	refused(call(explain_main, "explain", "-c", conf, "-s", "twin/2", nullptr), 2,
		"'twin' is the name of node 1 and of node 2");
}

/* ---- every split, by another way of counting ---- */

struct rules {
	bool highest;
	uint32_t heavy; /* node with weight 5, 0: none */
};

static uint32_t high(const struct members *m)
{
	return m->node_id[m->count - 1];
}

static bool beats(const struct rules *r, const struct members *a, const struct members *b)
{
	if (a->count != b->count)
		return a->count > b->count;
	if (r->heavy != 0 && members_contain(a, r->heavy) != members_contain(b, r->heavy))
		return members_contain(a, r->heavy);
	return r->highest ? high(a) > high(b) : a->node_id[0] < b->node_id[0];
}

/* in: line, "10,20/30   10,20 wins ...".  out: s; winner, its words. */
static void read_line(const char *line, struct predict_split *s, struct members *winner)
{
	const char *at = line;
	char *end;

	memset(s, 0, sizeof(*s));
	memset(winner, 0, sizeof(*winner));
	s->count = 1;
	for (;;) {
		assert_true(members_add(&s->part[s->count - 1], (uint32_t)strtoul(at, &end, 10)));
		if (*end == ' ')
			break;
		s->count += *end == '/' ? 1 : 0;
		at = end + 1;
	}
	for (at = end; *at == ' ' || *at == ',';) {
		if (*at == ' ' && winner->count != 0)
			break;
		while (*at == ' ' || *at == ',')
			at++;
		if (*at < '0' || *at > '9')
			break;
		assert_true(members_add(winner, (uint32_t)strtoul(at, &end, 10)));
		at = end;
	}
}

static void every_line_has_the_first_of_the_ranking(const struct rules *r, uint32_t splits)
{
	assert_int_equal(lines_of(out), splits);
	for (const char *line = out; *line != 0; line = strchr(line, '\n') + 1) {
		struct predict_split s;
		struct members winner;
		const struct members *best;

		read_line(line, &s, &winner);
		best = &s.part[0];
		for (uint32_t k = 1; k < s.count; k++)
			if (beats(r, &s.part[k], best))
				best = &s.part[k];
		if (!members_same(best, &winner))
			fail_msg("not node %u's part: %.100s", best->node_id[0], line);
	}
	assert_null(strstr(out, "NOT quorate"));
	assert_null(strstr(out, "but not every"));
}

static void every_split_of_two_to_six_nodes_has_its_winner(void **)
{
	/* The numbers of Bell, less the one where nothing is split. */
	static const uint32_t splits[] = { 0, 0, 1, 4, 14, 51, 202 };
	struct rules r = { false, 0 };

	for (uint32_t n = 2; n <= 6; n++) {
		cluster(n, "", "");
		assert_int_equal(call(explain_main, "explain", "-c", conf, nullptr), 0);
		every_line_has_the_first_of_the_ranking(&r, splits[n]);
	}
}

static void tie_breaker_and_weight_are_asked_in_their_order(void **)
{
	struct rules r = { true, 0 };

	cluster(5, "tie_breaker: highest", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, nullptr), 0);
	every_line_has_the_first_of_the_ranking(&r, 51);
	r.heavy = 20;
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-w", "n2=5", nullptr), 0);
	every_line_has_the_first_of_the_ranking(&r, 51);
	assert_non_null(strstr(out, "by workload"));
	/* Switched off, weights decide nothing. */
	r.heavy = 0;
	cluster(4, "tie_breaker: highest\n   workload: off", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-w", "20=5", nullptr), 0);
	every_line_has_the_first_of_the_ranking(&r, 14);
	cluster(2, "tie_breaker: 20", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, nullptr), 0);
	assert_non_null(strstr(out, " 20 wins by tie_breaker"));
}

static void ffsplit_grants_nothing_below_half(void **)
{
	cluster(4, "algorithm: ffsplit", "votes: 1");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "30,40/10,20", nullptr),
			 0);
	assert_non_null(strstr(out, " 10,20 wins by tie_breaker"));
	assert_non_null(strstr(out, "3 of 5 votes, quorate"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10/20/30/40", nullptr),
			 0);
	assert_non_null(strstr(out, "no part gets the vote"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10", nullptr), 0);
	assert_non_null(strstr(out, "no part gets the vote"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10,20/30", nullptr), 0);
	assert_non_null(strstr(out, " 10,20 wins; "));
}

static void the_dead_are_waited_for(void **)
{
	const char *after;

	cluster(8, "", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "n8", nullptr), 0);
	assert_non_null(strstr(out, "80 wins; vote after"));
	assert_non_null(strstr(out, "8 of 15 votes, quorate"));
	after = strstr(out, "vote after ");
	assert_non_null(after);
	/* X is 2043 ms, from a last beat that was up to an interval ago. */
	assert_in_range(strtoul(after + 11, nullptr, 10), 2043 - 113 - 10, 2043 + 2 * 113 + 50);
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-o", "json", "-s",
			      "10,20/30,40", nullptr),
			 0);
	assert_non_null(strstr(out, "\"winner\": 0"));
	assert_non_null(strstr(out, "\"step\": \"tie_breaker\""));
}

static void fitness_decides_and_where_no_node_is_fit_nothing_changes(void **)
{
	cluster(4, "gateway: 192.0.2.1", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10,20,30/40", nullptr),
			 0);
	assert_non_null(strstr(out, "10,20,30/40              10,20,30 wins by size"));
	assert_non_null(strstr(out, "if only 40 is fit      40 wins by fitness"));
	assert_non_null(strstr(out, "If no node is fit, each split has the same result as above"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10,20,30/40", "-u",
			      "n1,n2,n3,n4", nullptr),
			 0);
	assert_non_null(strstr(out, "10,20,30 wins by size"));
	assert_int_equal(lines_of(out), 1);
	refused(call(explain_main, "explain", "-c", conf, "-u", "5", nullptr), 2,
		"--unfit: '5' is not in the node list");
}

static void a_part_that_can_run_resources_wins_whatever_its_size(void **)
{
	cluster(3, "", "");
	assert_int_equal(call(explain_main, "explain", "-c", conf, "--standby=n1,n2", nullptr), 0);
	assert_non_null(strstr(out, "10,20/30                 30 wins by able"));
	assert_non_null(strstr(out, "10,30/20                 10,30 wins by able"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10,20/30", "-S",
			      "10,20,30", nullptr),
			 0);
	assert_non_null(strstr(out, "10,20 wins by size"));
	assert_int_equal(call(explain_main, "explain", "-c", conf, "-s", "10/20", "-S", "10", "-o",
			      "json", nullptr),
			 0);
	assert_non_null(strstr(out, "\"winner\": 1"));
	refused(call(explain_main, "explain", "-c", conf, "-S", "5", nullptr), 2,
		"--standby: '5' is not in the node list");
}

static void cold_start_keeps_out_parts_only_after_a_full_stop(void **)
{
	static const struct {
		const char *key, *option, *split, *line;
	} rows[] = {
		{ "cold_start: any", "--cold=20", "10", "10 wins" },
		{ "cold_start: last", "--cold=20", "10",
		  "no part gets the vote: cold_start waits" },
		{ "cold_start: last", "--cold=20", "10/20", "20 wins" },
		{ "cold_start: last", "--cold=10,20", "10", "10 wins" },
		{ "cold_start: all", "--cold=20", "10/20",
		  "no part gets the vote: cold_start waits" },
		{ "cold_start: all", "--cold=20", "10,20", "10,20 wins" },
		{ "cold_start: all", "--weight=10=0", "10/20", "10 wins by tie_breaker" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		cluster(2, rows[i].key, "");
		assert_int_equal(call(explain_main, "explain", "-c", conf, rows[i].option, "-s",
				      rows[i].split, nullptr),
				 0);
		if (strstr(out, rows[i].line) == nullptr)
			fail_msg("%s, %s: %s", rows[i].key, rows[i].option, out);
	}
}

static void pair_with_qnetd(const char *net, const char *qarb)
{
	write_conf(text_make(
		"totem {\n cluster_name: demo\n}\nquorum {\n provider: corosync_votequorum\n"
		" device {\n  model: net\n  votes: 1\n  net {\n   host: third\n   %s\n  }\n"
		"  qarb {\n   %s\n  }\n }\n}\nnodelist {\n"
		" node {\n  nodeid: 1\n }\n node {\n  nodeid: 2\n }\n}\n",
		net, qarb));
}

static void a_qnetd_has_its_own_ranking(void **)
{
	static const struct {
		const char *net, *qarb, *option, *line;
	} rows[] = {
		{ "", "workload: agent", "--standby=1", " 1 wins by tie_breaker" },
		{ "", "workload: auto", "--standby=1", " 2 wins by able" },
		{ "", "", "--weight=2=1", " 2 wins by workload" },
		{ "", "", "--unfit=1", " 2 wins by fitness" },
		{ "tie_breaker: 1", "", "--split=1/2", " 1 wins by tie_breaker" },
		{ "tie_breaker: 2", "", "--split=1/2", " 2 wins by tie_breaker" },
		{ "algorithm: lms", "", "--split=2", " 2 wins; " },
		/* Unlike a disk, the server forgets which node ran last. */
		{ "tie_breaker: highest", "", "--cold=1", " 2 wins by tie_breaker" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		pair_with_qnetd(rows[i].net, rows[i].qarb);
		assert_int_equal(call(explain_main, "explain", "-c", conf, rows[i].option, nullptr),
				 0);
		if (strstr(out, rows[i].line) == nullptr)
			fail_msg("row %zu: %s", i, out);
	}
}

static unsigned long number_after(const char *label)
{
	const char *at = strstr(out, label);

	assert_non_null(at);
	return strtoul(at + strlen(label), nullptr, 10);
}

static void with_a_qnetd_the_waits_are_those_of_timing(void **)
{
	static const char *const keys[] = { "", "outage_ms: 0", "outage_ms: 120000" };

	for (size_t i = 0; i < ARRAY_SIZE(keys); i++) {
		unsigned long takeover, lone, head;

		pair_with_qnetd("", keys[i]);
		assert_int_equal(call(timing_main, "timing", "-c", conf, nullptr), 0);
		takeover = number_after("takeover (X)");
		lone = number_after("lone start");
		head = number_after("head start");
		assert_int_equal(call(explain_main, "explain", "-c", conf, "-s1", "-C1,2", nullptr),
				 0);
		assert_in_range(number_after("vote after"), lone, lone + 50);
		assert_in_range(number_after("fences first, it waits"), head, head + 50);
		assert_int_equal(call(explain_main, "explain", "-c", conf, "-s2", nullptr), 0);
		assert_in_range(number_after("vote after"), takeover, takeover + 50);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(bad_words_are_refused_in_one_line),
		cmocka_unit_test(a_word_that_means_two_nodes_is_refused),
		cmocka_unit_test(every_split_of_two_to_six_nodes_has_its_winner),
		cmocka_unit_test(tie_breaker_and_weight_are_asked_in_their_order),
		cmocka_unit_test(ffsplit_grants_nothing_below_half),
		cmocka_unit_test(the_dead_are_waited_for),
		cmocka_unit_test(fitness_decides_and_where_no_node_is_fit_nothing_changes),
		cmocka_unit_test(a_part_that_can_run_resources_wins_whatever_its_size),
		cmocka_unit_test(a_qnetd_has_its_own_ranking),
		cmocka_unit_test(with_a_qnetd_the_waits_are_those_of_timing),
		cmocka_unit_test(cold_start_keeps_out_parts_only_after_a_full_stop),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
