/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How every command reads its arguments: numbers, options, and the line for each error. */
#include "fixture_tool.h"

#include "base/number.h"
#include "base/util.h"
#include "cli/command.h"

static void a_number_is_digits_alone(void **)
{
	static const struct {
		const char *text;
		uint64_t max;
		uint64_t number; /* 77: it is none */
	} table[] = {
		{ "0", 9, 0 },
		{ "9", 9, 9 },
		{ "007", 9, 7 },
		{ "10", 9, 77 },
		{ "18446744073709551615", UINT64_MAX, UINT64_MAX },
		{ "18446744073709551616", UINT64_MAX, 77 },
		{ "184467440737095516150", UINT64_MAX, 77 },
		{ "", 9, 77 },
		{ "-1", 9, 77 },
		{ "+1", 9, 77 },
		{ " 1", 9, 77 },
		{ "1 ", 9, 77 },
		{ "1s", 9, 77 },
		{ "0x1", 9, 77 },
		{ "5", 4, 77 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		uint64_t n = 77;

		if (number_read(table[i].text, table[i].max, &n) != (table[i].number != 77) ||
		    n != table[i].number)
			fail_msg("'%s': %llu", table[i].text, (unsigned long long)n);
	}
}

/* Prints what it has read. */
static int example(int argc, char **argv)
{
	bool force = false;
	bool quick = false;
	const char *config = "none";
	uint64_t port = 0;
	struct command_list host = { .count = 0 };
	enum command_form form = FORM_TEXT;
	const struct command_option options[] = {
		{ "force", 0, .flag = &force, .unsafe = true },
		{ "quick", 'q', .flag = &quick },
		{ "config", 'c', .text = &config },
		{ "port", 'p', .number = &port, .least = 1, .most = 65535 },
		{ "host", 0, .list = &host, .most = 2 },
		{ "output-as", 'o', .form = &form, .allowed = "text or json" },
		{ 0 },
	};
	static const char help[] = "the help\n";
	const struct command_line line = { "example", help, options, 1, 2, "one or two files" };
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	(void)printf("%d %d %s %d %d", force, quick, config, (int)port, (int)form);
	for (uint32_t i = 0; i < host.count; i++)
		(void)printf(" host %s", host.value[i]);
	for (int i = 0; i < argc; i++)
		(void)printf(" argument %s", argv[i]);
	return exit_code;
}

#define run(...) call(example, "example", __VA_ARGS__)

static void options_stand_before_and_after_the_arguments(void **)
{
	assert_int_equal(run("a", "--config", "x", "-qp12", "--host=h", "b", "--host", "i",
			     "--output-as=json", "--force", nullptr),
			 COMMAND_GO_ON);
	assert_string_equal(out, "1 1 x 12 1 host h host i argument a argument b");
	assert_int_equal(run("--conf=x", "--", "-q", nullptr), COMMAND_GO_ON);
	assert_string_equal(out, "0 0 x 0 0 argument -q");
	assert_int_equal(run("--help", nullptr), COMMAND_DONE);
	assert_string_equal(out, "the help\n");
}

static void what_is_wrong_is_named_in_one_line(void **)
{
	static const struct {
		const char *word[4];
		const char *line;
	} table[] = {
		{ { "--planted" }, "unknown option '--planted' (see 'qarbctl example --help')" },
		{ { "-x" }, "unknown option '-x' (" },
		{ { "-qx" }, "unknown option '-x' (" },
		{ { "--config" }, "'--config' needs a value (" },
		{ { "a", "-c" }, "'-c' needs a value (" },
		{ { "--quick=1" }, "'--quick=1' does not take a value (" },
		{ { "a", "--f" }, "--f: --force must not be abbreviated" },
		{ { "--port=0" }, "--port=0: must be from 1 to 65535" },
		{ { "--port", "65536" }, "--port=65536: must be from 1 to 65535" },
		{ { "--host=a", "--host=b", "--host=c" },
		  "--host=c: at most 2 values are allowed" },
		{ { "-o", "xml" }, "--output-as=xml: must be text or json" },
		{ { "-o", "" }, "--output-as=: must be text or json" },
		{ { "a", "b", "c" }, "unexpected argument 'c' (" },
		{ { nullptr }, "one or two files are needed (" },
		{ { "a", "-12" }, "-12: a number must not be negative" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		const char *const *w = table[i].word;

		refused(run(w[0], w[1], w[2], w[3], nullptr), COMMAND_USAGE, table[i].line);
		assert_int_equal(strncmp(err, "qarbctl: ", 9), 0);
	}
}

static int choose(int argc, char **argv)
{
	static const struct command_choice choices[] = { { "example", example },
							 { nullptr, nullptr } };

	return command_choose(choices, "", "all commands\n", argc, argv);
}

static void help_shows_a_command_and_never_runs_it(void **)
{
	assert_int_equal(call(choose, "qarbctl", "help", nullptr), COMMAND_DONE);
	assert_string_equal(out, "all commands\n");
	assert_int_equal(call(choose, "qarbctl", "help", "help", nullptr), COMMAND_DONE);
	assert_string_equal(out, "all commands\n");
	assert_int_equal(call(choose, "qarbctl", "help", "example", "--", "a", nullptr),
			 COMMAND_DONE);
	assert_string_equal(out, "the help\n");
	refused(call(choose, "qarbctl", "help", "x", nullptr), COMMAND_USAGE,
		"unknown command 'x'");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_number_is_digits_alone),
		cmocka_unit_test(options_stand_before_and_after_the_arguments),
		cmocka_unit_test(what_is_wrong_is_named_in_one_line),
		cmocka_unit_test(help_shows_a_command_and_never_runs_it),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
