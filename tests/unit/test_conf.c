/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The editor of corosync.conf. */
#include <glob.h>

#include "fixture_tool.h"
#include "config/corosync_conf.h"
#include "model/config_key.h"
#include "qarbctl/change/edit/device.h"
#include "qarbctl/change/edit/rest_key.h"
#include "qarbctl/node/conf.h"
#include "qarbctl/shared/ctl.h"

#define NODES                                                                                      \
	"totem {\n  cluster_name: web\n}\n"                                                        \
	"nodelist {\n  node {\n    nodeid: 7\n  }\n  node {\n    nodeid: 3\n    name: b\n  }\n}\n"

static struct conf f;
static struct config config;

static void a_key_goes_where_an_administrator_would_write_it(void **)
{
	static const struct {
		const char *before, *key, *after;
	} t[] = {
		{ "", "aa.b.c", "aa {\n  b {\n    c: V\n  }\n}\n" },
		{ "aa {\n\tx:   1 \n}\n", "aa.x", "aa {\n\tx:   V \n}\n" },
		{ "aa {\r\n x: 1\r\n}\r\n", "aa.x", "aa {\r\n x: V\r\n}\r\n" },
		{ "aa {\n x: 1\n x: 2\n}\n", "aa.x", "aa {\n x: 1\n x: V\n}\n" },
		{ "aa {\n # x: 1\n}\n", "aa.x", "aa {\n  x: V\n # x: 1\n}\n" },
		{ "aa {\n\tx: 1\n\n\t# b\n\tb {\n\t}\n}\n", "aa.y",
		  "aa {\n\tx: 1\n\ty: V\n\n\t# b\n\tb {\n\t}\n}\n" },
		{ "aa {\r\n\tx: 1\r\n\tb {\r\n\t}\r\n}", "aa.c.d",
		  "aa {\r\n\tx: 1\r\n\tb {\r\n\t}\r\n\tc {\r\n\t\td: V\r\n\t}\r\n}" },
		{ "aa {\n    x: 1\n}", "bb.y", "aa {\n    x: 1\n}\nbb {\n    y: V\n}\n" },
		{ "aa {\n x: 1\n b: {\n }\n}\naa {\n}\n", "aa.b.y",
		  "aa {\n x: 1\n b: {\n  y: V\n }\n}\naa {\n}\n" },
		{ "bb {\n    x: 1\n}\naa {\n\tx: 1\n}\n", "aa.b.y",
		  "bb {\n    x: 1\n}\naa {\n\tx: 1\n\tb {\n\t\ty: V\n\t}\n}\n" },
		{ "totem {\n x: 1\n interface {\n  y: 1\n }\n}\n", "totem.interface.1.y",
		  "totem {\n x: 1\n interface {\n  y: 1\n }\n interface {\n  linknumber: 1\n  y: "
		  "V\n }\n}\n" },
		{ "totem {\n interface {\n  y: 1\n  linknumber: 2\n }\n interface {\n  y: 1\n  # "
		  "linknumber: 2\n }\n}\n",
		  "totem.interface.2.y",
		  "totem {\n interface {\n  y: V\n  linknumber: 2\n }\n interface {\n  y: 1\n  # "
		  "linknumber: 2\n }\n}\n" },
		{ "aab {\n x: 1\n}\n", "aa.x", "aab {\n x: 1\n}\naa {\n x: V\n}\n" },
		{ "aa {\n b.x: 1\n}\n", "aa.b.x", "aa {\n b.x: V\n}\n" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		conf_begin(&f, t[i].before);
		conf_set(&f, t[i].key, "V");
		assert_string_equal(f.text, t[i].after);
	}
}

static void only_the_named_key_or_section_is_removed(void **)
{
	conf_begin(&f, "aa {\n # one\n b: 1\n bb: 2\n b {\n  # two\n  c: 3\n }\n}\naa.b.d: 4\n");
	conf_remove(&f, "aa.b");
	assert_string_equal(f.text, "aa {\n # one\n bb: 2\n}\n");
}

static uint32_t draw(uint32_t count)
{
	static uint64_t seed = 1;

	seed = seed * 6364136223846793005U + 1442695040888963407U;
	return (uint32_t)(seed >> 33) % count;
}

static const char *const words[] = { "aaa", "aaab", "ccc" };

static void begin_with_random_text(void)
{
	static const char *const blanks[] = { "", " ", "\t", "    " };
	const char *eol = draw(2) ? "\n" : "\r\n";
	char *text = nullptr;
	size_t size = 0;
	FILE *to = open_memstream(&text, &size);

	assert_non_null(to);
	for (uint32_t left = draw(20), depth = 0; left != 0 || depth != 0; left -= left != 0) {
		uint32_t kind = left != 0 ? draw(5) : 0;

		(void)fputs(blanks[draw(4)], to);
		if (kind == 0 && depth != 0) {
			depth--;
			(void)fputs("}", to);
		} else if (kind == 1 && depth < 4) {
			depth++;
			(void)fprintf(to, "%s%s{", words[draw(3)], blanks[draw(4)]);
		} else if (kind == 2) {
			(void)fputs(draw(2) ? "# aaa: { \xc3\xa4" : "", to);
		} else {
			(void)fputs(words[draw(3)], to);
			(void)fprintf(to, ":%s%s", blanks[draw(4)], draw(4) ? "x:y z" : "");
		}
		(void)fputs(left > 1 || depth != 0 || draw(2) ? eol : "", to);
	}
	assert_int_equal(fclose(to), 0);
	conf_begin(&f, text);
	free(text);
}

/* Is `part` what remains if characters are taken out of `whole`? */
static bool is_part_of(const char *part, const char *whole)
{
	for (; *whole != 0; whole++)
		part += *part == *whole;
	return *part == 0;
}

static void edit_at_random(void)
{
	static struct config_items old;
	char *before = strdup(f.text), key[64] = "";
	bool removes = draw(3) == 0, adds;
	uint32_t count = removes ? 0 : 1;
	size_t n = 0;

	for (uint32_t i = draw(4) + 1; i != 0; i--)
		n += (size_t)snprintf(key + n, sizeof(key) - n, "%s%s", words[draw(3)],
				      i > 1 ? "." : "");
	old.count = f.items.count;
	memcpy(old.item, f.items.item, old.count * sizeof(old.item[0]));
	adds = config_find(&old, key) == nullptr;
	if (removes) {
		conf_remove(&f, key);
		assert_true(is_part_of(f.text, before));
	} else {
		conf_set(&f, key, "new");
		assert_string_equal(config_find(&f.items, key), "new");
		assert_true(!adds || is_part_of(before, f.text));
	}
	for (const struct config_item *i = old.item; i < old.item + old.count; i++) {
		if (strncmp(i->key, key, n) == 0 &&
		    (i->key[n] == 0 || (removes && i->key[n] == '.')))
			continue;
		assert_string_equal(config_find(&f.items, i->key), i->value);
		count++;
	}
	assert_int_equal(f.items.count, count);
	free(before);
}

static void a_random_edit_changes_nothing_else(void **)
{
	for (uint32_t i = 0; i < 2000; i++) {
		if (i % 4 == 0)
			begin_with_random_text();
		edit_at_random();
	}
}

/* What `qarbctl setup` does to the text. */
static int edit_main(int argc, char **argv)
{
	conf_use_qarb(&f, true);
	conf_set_arbiters(&f, argv + 1, (uint32_t)argc - 1);
	ctl_validate(&f.items, &config);
	return COMMAND_DONE;
}

#define EDIT(...) call(edit_main, "edit", __VA_ARGS__, nullptr)

static void a_cluster_of_two_nodes_gets_the_device(void **)
{
	conf_begin(&f, NODES "quorum {\n  # ours\n  provider: corosync_votequorum\n  two_node: 1\n"
			     "  expected_votes: 2\n}\n");
	assert_int_equal(EDIT("witness:w1"), COMMAND_DONE);
	assert_string_equal(
		strstr(f.text, "quorum {"),
		"quorum {\n  # ours\n  provider: corosync_votequorum\n  device {\n"
		"    model: qarb\n    timeout: 1125\n    sync_timeout: 2250\n    qarb {\n"
		"      dead_ms: 2250\n      workload: auto\n      cold_start: last\n"
		"      witness: w1\n    }\n  }\n}\n");
	assert_string_equal(conf_node_key(&f, 3, "name"), "nodelist.node.1.name");
	assert_int_equal(f.reasons.count, 4);
}

static void without_pacemaker_no_workload_is_chosen(void **)
{
	conf_begin(&f, NODES);
	conf_use_qarb(&f, false);
	assert_null(strstr(f.text, "workload"));
	assert_int_equal(f.reasons.count, 1);
}

static void a_first_device_leaves_three_of_four_nodes_their_quorum(void **)
{
#define NODE(id) " node {\n  nodeid: " #id "\n }\n"
#define THREE_AND(node, quorum)                                                                    \
	"nodelist {\n" NODE(1) NODE(2) NODE(3) node "}\nquorum {\n" quorum "}\n"
	static const struct {
		const char *file;
		bool is_ffsplit;
	} t[] = {
		{ THREE_AND(NODE(4), ""), true },
		{ THREE_AND(NODE(4) NODE(5) NODE(6), ""), true },
		{ THREE_AND("", ""), false },
		{ THREE_AND(NODE(4) NODE(5), ""), false },
		{ THREE_AND(" node {\n  nodeid: 4\n  quorum_votes: 3\n }\n", ""), false },
		{ THREE_AND(NODE(4), " last_man_standing: 1\n"), false },
		{ THREE_AND(NODE(4), " wait_for_all: 1\n"), false },
		{ THREE_AND(NODE(4), " device {\n  model: net\n  net.algorithm: lms\n }\n"),
		  false },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		conf_begin(&f, t[i].file);
		conf_use_qarb(&f, false);
		assert_int_equal(conf_has(&f, QARB "algorithm", "ffsplit"), t[i].is_ffsplit);
		assert_int_equal(conf_has(&f, DEVICE "votes", "1"), t[i].is_ffsplit);
	}
}

static void wait_for_all_becomes_cold_start(void **)
{
	conf_begin(&f, NODES "quorum {\n  wait_for_all: 1\n}\n");
	assert_int_equal(EDIT("san1"), COMMAND_DONE);
	assert_int_equal(config.policy.cold_start, COLD_START_ALL);
	assert_null(strstr(f.text, "wait_for_all"));
	conf_begin(&f, NODES "quorum {\n  two_node: 1\n  wait_for_all: 0\n}\n");
	assert_int_equal(EDIT("san1"), COMMAND_DONE);
	assert_int_equal(config.policy.cold_start, COLD_START_ANY);
}

static void every_file_of_qdevice_is_converted_once(void **)
{
	static struct config_problems warnings;
	glob_t found;

	assert_int_equal(glob("tests/golden/convert/qdevice-*.conf", 0, nullptr, &found), 0);
	for (size_t i = 0; i < found.gl_pathc; i++) {
		char *first;

		conf_load(&f, found.gl_pathv[i]);
		if (EDIT("witness:w1") != COMMAND_DONE)
			fail_msg("%s: %s", found.gl_pathv[i], err);
		config_warn(&f.items, &config, &warnings);
		for (uint32_t k = 0; k < warnings.count; k++)
			assert_null(strstr(warnings.line[k], "has no effect"));
		first = strdup(f.text);
		assert_int_equal(EDIT("witness:w1"), COMMAND_DONE);
		assert_string_equal(f.text, first);
		free(first);
	}
	globfree(&found);
}

/* A restarted qarbd finds these keys in cmap. */
static void the_keys_that_qarbd_writes_are_no_strays(void **)
{
	static struct config_problems warnings;

	conf_begin(&f, NODES "qarb {\n  host_life: 7\n}\n"
			     "runtime {\n  qarb {\n    wait: 30000\n    grace: 0\n  }\n}\n");
	assert_int_equal(EDIT("witness:w1"), COMMAND_DONE);
	config_warn(&f.items, &config, &warnings);
	for (uint32_t k = 0; k < warnings.count; k++)
		assert_null(strstr(warnings.line[k], "has no effect"));
}

static void a_heuristic_keeps_its_blanks(void **)
{
	conf_begin(&f, NODES "quorum {\ndevice {\nmodel: net\nheuristics {\nmode: on\n"
			     "exec_my-gw: /bin/ping -c1 gw\n}\n}\n}\n");
	assert_int_equal(EDIT("san1"), COMMAND_DONE);
	assert_string_equal(config.heuristics.check[0].program, "/bin/ping -c1 gw");
	assert_true(conf_has(&f, "quorum.device.qarb.algorithm", "lms"));
	assert_string_equal(out, "");
}

static void arbiters_that_stay_are_not_touched(void **)
{
	static const char text[] = NODES
		"quorum {\nprovider: corosync_votequorum\ndevice {\nmodel: qarb\nqarb {\n"
		"witness: old\nwitness_key: /k\narbiter {\nw2 {\ntype: witness\nhost: x\n"
		"key: /x\n}\n}\n}\n}\n}\n";

	conf_begin(&f, text);
	assert_int_equal(EDIT("witness:x:10809/web", "witness:w2.example.org", "witness:[::1]",
			      "witness:192.0.2.1", "/dev/x", "san-1"),
			 COMMAND_DONE);
	assert_string_equal(strstr(f.text, "qarb {"),
			    "qarb {\narbiter_w2_2: witness:w2.example.org\n"
			    "arbiter_witness: witness:[::1]\narbiter_witness_2: witness:192.0.2.1\n"
			    "arbiter_disk: /dev/x\narbiter_san_1: san-1\n"
			    "arbiter {\nw2 {\ntype: witness\nhost: x\nkey: /x\n}\n}\n}\n}\n}\n");
	assert_int_equal(EDIT("san_1"), COMMAND_DONE);
	assert_int_equal(config.policy.arbiter_count, 1);
	assert_string_equal(config.arbiter[0].label, "san-1");
}

static void what_cannot_be_written_is_refused(void **)
{
	static const struct {
		const char *arbiter, *words;
		int exit_code;
	} t[] = {
		{ "", "without blanks", COMMAND_USAGE },
		{ "/dev/a b", "without blanks", COMMAND_USAGE },
		{ "a\ntwo_node:1", "line end", COMMAND_FAILED },
		{ "witness:w1:x", "the port must be", COMMAND_FAILED },
		{ "witness:w1", "must not count twice", COMMAND_FAILED },
		{ "dev/sda", "a path that begins with /", COMMAND_FAILED },
	};

	for (size_t i = 0; i < ARRAY_SIZE(t); i++) {
		conf_begin(&f, NODES);
		refused(EDIT(t[i].arbiter, "witness:w1"), t[i].exit_code, t[i].words);
	}
	refused(EDIT("a", "b", "c", "d", "e", "f", "g", "h"), COMMAND_USAGE, "at most 7");
	conf_begin(&f, NODES "quorum.device.model: other\n");
	refused(EDIT("san1"), COMMAND_FAILED, "must be net or qarb");
}

#define BUCKET "s3://votes/web?endpoint=https://127.0.0.1:9"

/* Change the arbiters of the last file. */
static void rests_after(uint32_t rest_ms, const char *first, const char *second)
{
	static char last[4096];

	(void)snprintf(last, sizeof(last), "%s", f.text);
	conf_begin(&f, last);
	f.origin = last;
	assert_int_equal(EDIT(first, second), COMMAND_DONE);
	rest_key_follow_arbiters(&f);
	ctl_validate(&f.items, &config);
	assert_int_equal(config.policy.rest_ms, rest_ms);
	assert_int_equal(conf_has(&f, "totem.seqno_unchanged_const", "5"), rest_ms != 0);
}

static void a_bucket_has_its_own_rest(void **)
{
	conf_begin(&f, NODES);
	rests_after(30000, BUCKET, nullptr);
	rests_after(12000, "witness:w1", nullptr);
	rests_after(30000, BUCKET, nullptr);
	rests_after(0, "/dev/sdx", nullptr);
	rests_after(30000, BUCKET, "witness:w1");
	rests_after(12000, "witness:w1", nullptr);
	rests_after(30000, "witness:w1", BUCKET);
	conf_set(&f, QARB "rest_ms", "60000");
	rests_after(60000, BUCKET, nullptr);
	rest_key_switch_off(&f, "of the profile");
	rests_after(60000, BUCKET, nullptr);
}

static void the_interval_for_a_store_goes_with_its_times(void **)
{
	const struct policy fast = { .dead_ms = 750, .timeout_ms = 375, .sync_timeout_ms = 750 };

	conf_begin(&f, NODES QARB "dead_ms: 2250\n" QARB "interval_ms: 375\n");
	conf_set_times(&f, &fast);
	assert_null(config_find(&f.items, QARB "interval_ms"));
	conf_set(&f, QARB "interval_ms", "50");
	conf_set_times(&f, &fast);
	assert_true(conf_has(&f, QARB "interval_ms", "50"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_key_goes_where_an_administrator_would_write_it),
		cmocka_unit_test(only_the_named_key_or_section_is_removed),
		cmocka_unit_test(a_random_edit_changes_nothing_else),
		cmocka_unit_test(a_cluster_of_two_nodes_gets_the_device),
		cmocka_unit_test(without_pacemaker_no_workload_is_chosen),
		cmocka_unit_test(a_first_device_leaves_three_of_four_nodes_their_quorum),
		cmocka_unit_test(wait_for_all_becomes_cold_start),
		cmocka_unit_test(every_file_of_qdevice_is_converted_once),
		cmocka_unit_test(the_keys_that_qarbd_writes_are_no_strays),
		cmocka_unit_test(a_heuristic_keeps_its_blanks),
		cmocka_unit_test(arbiters_that_stay_are_not_touched),
		cmocka_unit_test(what_cannot_be_written_is_refused),
		cmocka_unit_test(a_bucket_has_its_own_rest),
		cmocka_unit_test(the_interval_for_a_store_goes_with_its_times),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
