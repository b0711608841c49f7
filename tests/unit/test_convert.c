/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl convert` with files as they occur (tests/golden/convert). The expected output for
 * NAME.conf is NAME.expected, which is a valid configuration without a warning. UPDATE=1 writes the
 * expected texts again.
 */
#include <glob.h>

#include "fixture_tool.h"
#include "base/util.h"
#include "qarbctl/shared/ctl.h"

#define SAMPLES "tests/golden/convert/"

static char text[OUTPUT_SIZE];

static const char *load(const char *path)
{
	FILE *f = fopen(path, "re");

	text[0] = 0;
	if (f == nullptr)
		return text;
	text[fread(text, 1, sizeof(text) - 1, f)] = 0;
	(void)fclose(f);
	return text;
}

/* Make a whole corosync.conf. A cluster.conf gets a node list that matches its nodes. */
static void complete(const char *path, const char *section)
{
	static char whole[2 * OUTPUT_SIZE];
	const char *old = load(path);
	const char *quorum = strstr(old, "\nquorum {");
	int n;

	if (quorum != nullptr) {
		n = snprintf(whole, sizeof(whole), "%.*s\n", (int)(quorum - old), old);
	} else {
		n = snprintf(whole, sizeof(whole),
			     "totem {\n version: 2\n cluster_name: demo\n}\nnodelist {\n");
		for (int i = 1; i <= (strstr(old, "node3") != nullptr ? 3 : 2); i++)
			n += snprintf(
				whole + n, sizeof(whole) - (size_t)n,
				" node {\n  nodeid: %d\n  name: node%d\n  quorum_votes: %d\n }\n",
				i, i,
				strstr(old, "nodeid=\"1\" votes=\"3\"") == nullptr ? 1 : 4 - i);
		n += snprintf(whole + n, sizeof(whole) - (size_t)n, "}\n");
	}
	(void)snprintf(whole + n, sizeof(whole) - (size_t)n, "%s", section);
	write_conf(whole);
}

static void check_sample(const char *path)
{
	char expected[BLKDEV_PATH_SIZE];
	static char printed[OUTPUT_SIZE];

	if (call(convert_main, "convert", path, nullptr) != COMMAND_DONE)
		fail_msg("%s: %s", path, err);
	memcpy(printed, out, sizeof(printed));
	(void)snprintf(expected, sizeof(expected), "%.*s.expected", (int)(strlen(path) - 5), path);
	if (getenv("UPDATE") != nullptr) {
		FILE *f = fopen(expected, "we");

		assert_non_null(f);
		(void)fputs(printed, f);
		(void)fclose(f);
	}
	if (strcmp(load(expected), printed) != 0)
		fail_msg("%s differs from %s:\n%s", path, expected, printed);
	complete(path, printed);
	if (call(check_main, "check", "--sbd=/dev/null", "-c", conf, nullptr) != COMMAND_DONE)
		fail_msg("%s: what is printed is refused: %s", path, err);
	/* Some warnings are not caused by the conversion: those about the nodes, about a
	 * tie_breaker that names a node, and about programs that this machine lacks. */
	for (const char *at = strstr(out, "warning: quorum"); at != nullptr;
	     at = strstr(at + 1, "warning: quorum"))
		if (strstr(at, "tie_breaker") == nullptr && strstr(at, "on this node") == nullptr)
			fail_msg("%s: what is printed is warned of: %s", path, at);
}

static void every_form_becomes_a_good_configuration(void **)
{
	glob_t found;

	assert_int_equal(glob(SAMPLES "*.conf", 0, nullptr, &found), 0);
	assert_true(found.gl_pathc >= 15);
	for (size_t i = 0; i < found.gl_pathc; i++)
		check_sample(found.gl_pathv[i]);
	globfree(&found);
}

/* out: `out`, the section quorum.  in: device, heuristics, lines of these sections. */
static void convert_qdevice_lines(const char *device, const char *heuristics)
{
	(void)snprintf(text, sizeof(text),
		       "quorum {\ndevice {\nmodel: net\n%s\nheuristics {\n%s\n}\n}\n}\n", device,
		       heuristics);
	write_conf(text);
	assert_int_equal(call(convert_main, "convert", conf, nullptr), COMMAND_DONE);
}

/* returns: whether the only check of the section in `out` passes. */
static bool converted_check_passes(void)
{
	static char section[OUTPUT_SIZE];

	memcpy(section, out, sizeof(section));
	complete("/dev/null", section);
	(void)call(heuristics_main, "heuristics", "--run", "--output-as=json", "--config", conf,
		   nullptr);
	if (strstr(out, "\"passes\"") == nullptr)
		fail_msg("no check was run:\n%s%s%s", section, out, err);
	return strstr(out, "\"passes\": true") != nullptr;
}

static void a_command_of_qdevice_keeps_its_words(void **)
{
	static const struct {
		const char *command;
		bool passes;
	} t[] = {
		{ "/bin/false http://example.org/health?db=1&cache=1", false },
		{ "/bin/false ; /bin/true", false },
		{ "/usr/bin/test $HOME != /", true },
		{ "/usr/bin/test 'a' = a", false },
		{ "/usr/bin/test it's = \"it's\"", true },
		{ "/usr/bin/test a\\ b = \"a b", true },
		{ "/usr/bin/test \"a\\b\\\"\" = a\\\\b\\\"\\", true },
		{ "/usr/bin/test a \"\" = b", true },
		{ "usr/bin/test a = a", true },
		{ "/bin/sh -c \"exit 1 || true\"", false },
	};
	char lines[256];

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)snprintf(lines, sizeof(lines), "mode: on\nexec_a: %s", t[i].command);
		convert_qdevice_lines("", lines);
		if (converted_check_passes() != t[i].passes)
			fail_msg("%s:\n%s", t[i].command, out);
	}
}

static void a_command_of_qdevice_keeps_its_times(void **)
{
	static const struct {
		const char *device, *heuristics;
		unsigned interval_ms, timeout_ms;
	} t[] = {
		{ "", "mode: on", 30000, 15000 },
		{ "timeout: 8000", "mode: yes", 24000, 15000 },
		{ "", "mode: on\ninterval: 8000\nsync_timeout: 7000", 8000, 7000 },
		{ "", "mode: on\ninterval: 1000", 15000, 15000 },
		{ "", "mode: sync\ntimeout: 1000", 30000, 15000 },
		{ "sync_timeout: 8000", "mode: sync", 30000, 4000 },
		{ "", "mode: sync\nsync_timeout: 3000", 30000, 3000 },
	};
	char lines[256];

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)snprintf(lines, sizeof(lines), "%s\nexec_a: /bin/true", t[i].heuristics);
		convert_qdevice_lines(t[i].device, lines);
		(void)snprintf(lines, sizeof(lines),
			       " interval_ms: %u\n          timeout_ms: %u\n          tko: 1\n",
			       t[i].interval_ms, t[i].timeout_ms);
		if (strstr(out, lines) == nullptr)
			fail_msg("row %zu:\n%s", i, out);
	}
}

static void what_qdevice_did_not_run_is_not_run(void **)
{
	static const char *const t[] = { "mode: no\nexec_a: /bin/false",
					 "mode: 0\nexec_a: /bin/false",
					 "mode: on\nexec_a.b: /bin/false" };

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		convert_qdevice_lines("", t[i]);
		assert_null(strstr(out, "program:"));
		assert_non_null(strstr(out, "left out"));
	}
}

static void a_line_of_qdiskd_does_what_it_did_in_its_shell(void **)
{
	static const struct {
		const char *program;
		bool passes;
	} t[] = {
		{ "exit 0", true },
		{ "test a = a # the router", true },
		{ "! false", true },
		{ "false &amp;&gt;/dev/null", false },
		{ "[[ 'a b' == a* ]]", true },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		(void)snprintf(text, sizeof(text),
			       "<quorumd label=\"q\"><heuristic program=\"%s\"/></quorumd>",
			       t[i].program);
		write_conf(text);
		assert_int_equal(call(convert_main, "convert", conf, nullptr), COMMAND_DONE);
		if (converted_check_passes() != t[i].passes)
			fail_msg("%s:\n%s", t[i].program, out);
	}
}

static void what_cannot_be_converted_is_refused_in_one_line(void **)
{
	static const struct {
		const char *text;
		const char *words;
	} t[] = {
		{ "<cluster><quorumd></cluster>", "line 1: invalid XML: " },
		{ "<cluster name=\"a\"/>", "no <quorumd>" },
		{ "<?xml version=\"1.0\"?>\n<!DOCTYPE a [<!ENTITY b SYSTEM "
		  "\"/etc/passwd\">]>\n<a>&b;</a>",
		  "no <quorumd>" },
		{ "quorum {\n device {\n  model: qarb\n }\n}\n", "model = qarb: must be net" },
		{ "quorum {\n}\n", "model = (not given)" },
		{ "quorum {\n", "not closed" },
		{ "", "model = (not given)" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		write_conf(t[i].text);
		refused(call(convert_main, "convert", conf, nullptr), COMMAND_FAILED, t[i].words);
	}
	refused(call(convert_main, "convert", "/no/such", nullptr), COMMAND_FAILED, "No such file");
	refused(call(convert_main, "convert", nullptr), COMMAND_USAGE, "one file is needed");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_form_becomes_a_good_configuration),
		cmocka_unit_test(a_command_of_qdevice_keeps_its_words),
		cmocka_unit_test(a_command_of_qdevice_keeps_its_times),
		cmocka_unit_test(what_qdevice_did_not_run_is_not_run),
		cmocka_unit_test(a_line_of_qdiskd_does_what_it_did_in_its_shell),
		cmocka_unit_test(what_cannot_be_converted_is_refused_in_one_line),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
