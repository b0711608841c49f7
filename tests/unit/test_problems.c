/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The tables of problems and remedies: their rows and their texts. */
#include "fixture_cluster.h"
#include "qarbctl/health/health.h"

static struct health *healthy_pair(void)
{
	static struct health h;
	struct lab *l = cluster_new((struct shape){ .nodes = 2, .arbiters = 1 });

	cluster_ask(l, 0, 0);
	free(l);
	h = *health_judge(&shown);
	assert_int_equal(h.problem_count, 0);
	return &h;
}

static void assert_code(const char *code)
{
	assert_int_not_equal(code[0], 0);
	assert_int_equal(strspn(code, "abcdefghijklmnopqrstuvwxyz-"), strlen(code));
}

static void codes_are_unique_and_every_remedy_is_used(void **)
{
	bool used[REMEDY_COUNT] = { false };

	for (size_t i = 0; i < PROBLEM_COUNT; i++) {
		assert_code(problem_types[i].code);
		used[problem_types[i].remedy] = true;
		for (size_t k = 0; k < i; k++)
			assert_string_not_equal(problem_types[i].code, problem_types[k].code);
	}
	for (size_t i = 0; i < REMEDY_COUNT; i++) {
		assert_code(remedy_types[i].code);
		if (!used[i])
			fail_msg("no problem has the remedy %s", remedy_types[i].code);
		for (size_t k = 0; k < i; k++)
			assert_string_not_equal(remedy_types[i].code, remedy_types[k].code);
	}
}

static void every_row_gives_whole_sentences_and_shows_its_command(void **)
{
	struct health *h = healthy_pair();
	const struct problem_facts facts = { &h->node[1], 2, 1, "x", "y", .left_ms = 5000 };

	for (enum problem_id id = 0; id < PROBLEM_COUNT; id++) {
		const struct problem *p;

		h->problem_count = 0;
		problem_raise(h, id, &facts);
		p = h->problems[0];
		assert_null(strpbrk(p->text, "{}"));
		assert_null(strpbrk(p->remedy.text, "{}"));
		assert_null(strstr(p->remedy.text, "troubleshooting"));
		assert_int_equal(p->remedy.argc != 0,
				 strstr(p->remedy.type->sentence, "{run}") != nullptr);
		if (p->remedy.argc != 0)
			assert_non_null(p->remedy.node);
		if (strncmp(p->remedy.type->command, "crm_", strlen("crm_")) == 0)
			assert_int_equal(p->remedy.type->needs, NEEDS_PACEMAKER);
	}
}

static void names_stay_text(void **)
{
	struct health *h = healthy_pair();
	const struct problem *p;

	(void)snprintf(shown.status.disk[0].device, IPCWIRE_DEVICE_SIZE, "/dev/{node} $(a);'%%s");
	PROBLEM_RAISE(h, ARBITER_EMPTIED, .arbiters = 1);
	p = h->problems[0];
	assert_int_equal(p->remedy.argc, 5);
	assert_string_equal(p->remedy.argv[4], "/dev/{node} $(a);'%s");
	assert_string_equal(
		p->remedy.text,
		"run 'qarbctl arbiter replace w1 /dev/\\{node\\}\\ \\$\\(a\\)\\;\\'%s'");
}

static void the_host_of_an_arbiter_is_named_and_a_refusal_is_said_once(void **)
{
	static const struct {
		const char *device, *text;
	} cases[] = {
		{ "qnetd://far.example:5403", "the qnetd on host far.example refuses connections" },
		{ "qnetd://[fd00::1]:5403", "the qnetd on host [fd00::1] refuses connections" },
		{ "qnetd://far", "the qnetd on host far refuses connections" },
		{ "witness:far:7000/web", "the witness on host far refuses connections" },
		{ "", "the witness on the arbiter's host refuses connections" },
	};
	struct health *h = healthy_pair();
	const struct problem_facts facts = { .arbiters = 1, .detail = "connection refused" };

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		(void)snprintf(shown.status.disk[0].device, IPCWIRE_DEVICE_SIZE, "%s",
			       cases[i].device);
		h->problem_count = 0;
		problem_raise(h, problem_for_arbiter(PROBLEM_WITNESS_STOPPED, cases[i].device),
			      &facts);
		assert_string_equal(h->problems[0]->text, cases[i].text);
	}
}

static void a_full_list_keeps_the_most_urgent(void **)
{
	struct health *h = healthy_pair();

	for (uint32_t i = 0; i < PROBLEMS_MAX + 5; i++)
		PROBLEM_RAISE(h, NOT_FIT, .node = &h->node[1]);
	PROBLEM_RAISE(h, POISONED, 0);
	problem_sort(h);
	assert_int_equal(h->problem_count, PROBLEMS_MAX);
	assert_int_equal(h->problems[0]->id, PROBLEM_POISONED);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(codes_are_unique_and_every_remedy_is_used),
		cmocka_unit_test(every_row_gives_whole_sentences_and_shows_its_command),
		cmocka_unit_test(names_stay_text),
		cmocka_unit_test(the_host_of_an_arbiter_is_named_and_a_refusal_is_said_once),
		cmocka_unit_test(a_full_list_keeps_the_most_urgent),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
