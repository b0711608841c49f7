/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The generated schemas are strict. */
#include "fixture_status.h"
#include "qarbctl/status/text.h"

/* Spoil one answer for each row. The validator must name each of these files. */
static void assert_all_refused(const char *form, const char *const (*table)[2], size_t count)
{
	char command[2 * BLKDEV_PATH_SIZE], file[BLKDEV_PATH_SIZE], name[32];
	FILE *f;

	for (size_t i = 0; i < count; i++) {
		char *at;

		save_for_validation(form);
		at = strstr(out, table[i][0]);
		assert_non_null(at);
		memcpy(at, table[i][1], strlen(table[i][1]));
		(void)snprintf(name, sizeof(name), "%zu.bad", i);
		assert_true(fixture_file(name, 0, file) && fixture_put(file, out, strlen(out), 0));
	}
	fixture_path("*.bad", file);
	assert_int_equal(setenv("BAD", file, 1), 0);
	(void)snprintf(command, sizeof(command),
		       "tests/tools/schema-validate %s status $BAD 2>&1; e=$?; rm $BAD; exit $e",
		       form);
	f = popen(command, "re");
	assert_non_null(f);
	err[fread(err, 1, sizeof(err) - 1, f)] = 0;
	assert_int_not_equal(pclose(f), 0);
	for (size_t i = 0; i < count; i++) {
		(void)snprintf(name, sizeof(name), "/%zu.bad:", i);
		if (strstr(err, name) == nullptr)
			fail_msg("'%s' was accepted:\n%s", table[i][1], err);
	}
}

static void a_schema_refuses_what_it_does_not_know(void **)
{
	static const char *const xml[][2] = {
		{ " vote=", " vole=" },
		{ "<members", "<membres" },
		{ " answer=\"yes\"", " answer=\"yea\"" },
	};
	static const char *const json[][2] = {
		{ "\"vote\":", "\"vole\":" },
		{ "\"answer\": \"yes\"", "\"answer\": \"yea\"" },
		{ "\"seq\": 5", "\"seq\":-5" },
	};
	struct lab *l = lab_new(2);

	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	assert_all_refused("xml", xml, ARRAY_SIZE(xml));
	assert_all_refused("json", json, ARRAY_SIZE(json));
	free(l);
}

/* A variable joins the names of a path, so two paths could give the same variable. */
static void no_two_fields_have_the_same_shell_variable(void **)
{
	assert_int_equal(
		system("tests/tools/schema-validate fields status | cut -d' ' -f1 | sort -u | "
		       "sed 's/?//g; s/\\[]/.0/g' | tr . _ | sort | uniq -c | "
		       "awk '$1 != 1 { exit 1 } END { if (NR < 100) exit 1 }'"),
		0);
}

static void each_arbiter_has_its_own_type(void **)
{
	static const char *const rows[][2] = {
		{ "/dev/sdb", "disk" },
		{ "", "disk" },
		{ "witness:w/web", "witness" },
		{ "s3://votes/web", "bucket" },
		{ "azure://acct/votes/web", "bucket" },
		{ "qnetd://q:5403", "qnetd" },
	};
	struct lab *l = lab_new(2);

	ask(l, 0, IPC_STATUS);
	shown.status.arb.arbiter_count = 1;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		(void)snprintf(shown.status.disk[0].device, DEVICE_SIZE, "%s", rows[i][0]);
		save_for_validation("json");
		assert_printed(text_make("\"type\": \"%s\"", rows[i][1]));
		save_for_validation("xml");
		assert_printed(text_make(" type=\"%s\"", rows[i][1]));
	}
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_schema_refuses_what_it_does_not_know),
		cmocka_unit_test(no_two_fields_have_the_same_shell_variable),
		cmocka_unit_test(each_arbiter_has_its_own_type),
		cmocka_unit_test(all_answers_match_their_schemas),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
