/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The formatted texts of qarbctl. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "qarbctl/shared/ctl.h"
#include "qarbctl/status/text.h"

static void a_text_outlasts_any_number_of_later_ones(void **)
{
	const uint32_t node_id[NODES_MAX] = { 4, 7 };
	const char *first = text_make("first %d", 1), *nodes = status_nodes(node_id, 3);
	const char *early = ctl_local_time(0);

	for (int i = 0; i < 10000; i++)
		(void)text_make("later %d", i);
	assert_string_equal(status_nodes(node_id, 2), "7");
	assert_string_not_equal(ctl_local_time(86400), early);
	assert_string_equal(first, "first 1");
	assert_string_equal(nodes, "4, 7");
}

static void a_long_text_is_not_cut(void **)
{
	assert_int_equal(strlen(text_make("%5000s", "")), 5000);
}

static void a_release_frees_only_the_texts_after_its_mark(void **)
{
	const char *kept = text_make("kept");
	size_t mark = text_mark();

	(void)text_make("one round");
	assert_true(text_mark() > mark);
	text_release(mark);
	assert_int_equal(text_mark(), mark);
	(void)text_make("next");
	assert_string_equal(kept, "kept");
}

static void a_node_without_a_name_is_called_by_its_id(void **)
{
	static const struct ipc_status s = {
		.node_count = 2, .node = { { .node_id = 4, .name = "alpha" }, { .node_id = 7 } }
	};

	assert_string_equal(status_node_called(&s, 4), "alpha");
	assert_string_equal(status_node_called(&s, 7), "node 7");
	assert_string_equal(status_node_name(&s, 7), "-");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_text_outlasts_any_number_of_later_ones),
		cmocka_unit_test(a_long_text_is_not_cut),
		cmocka_unit_test(a_release_frees_only_the_texts_after_its_mark),
		cmocka_unit_test(a_node_without_a_name_is_called_by_its_id),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
