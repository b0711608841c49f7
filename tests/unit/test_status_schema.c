/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The generated schemas are strict, and they still have every released field. */
#include "fixture_status.h"
#include "qarbctl/status/statustext.h"

static void a_schema_refuses_what_it_does_not_know(void **state)
{
	struct lab *l = lab_new(2);
	static const struct {
		const char *form, *name, *other;
	} table[] = {
		{ "xml", " vote=", " vole=" },
		{ "xml", "<members", "<membres" },
		{ "xml", " answer=\"yes\"", " answer=\"yea\"" },
		{ "json", "\"vote\":", "\"vole\":" },
		{ "json", "\"answer\": \"yes\"", "\"answer\": \"yea\"" },
		{ "json", "\"seq\": 5", "\"seq\": -5" },
	};

	(void)state;
	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		char file[BLKDEV_PATH_SIZE], words[3 * BLKDEV_PATH_SIZE];
		char *at;

		save_for_validation(table[i].form);
		at = strstr(out, table[i].name);
		if (at == NULL)
			fail_msg("no '%s' in:\n%s", table[i].name, out);
		memcpy(at, table[i].other, strlen(table[i].other));
		assert_true(fixture_file("conf", 0, file));
		assert_true(fixture_put(file, out, strlen(out), 0));
		(void)snprintf(words, sizeof(words),
			       "tests/schema-validate %s status %s 2>&1 | grep -qF %s",
			       table[i].form, file, file);
		if (system(words) != 0)
			fail_msg("'%s' was accepted", table[i].other);
	}
	free(l);
}

/* grep prints each field of release 0.2.0 that is missing or has another type now. */
static void every_released_field_is_still_there(void **state)
{
	int status = system("for c in status why timing timeline heuristics; do "
			    "tests/schema-validate fields $c; done | "
			    "grep -vxFf - tests/golden/status/fields-0.2.0");

	(void)state;
	assert_true(WIFEXITED(status));
	assert_int_equal(WEXITSTATUS(status), 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_schema_refuses_what_it_does_not_know),
		cmocka_unit_test(every_released_field_is_still_there),
		cmocka_unit_test(all_answers_match_their_schemas),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
