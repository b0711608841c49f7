/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the code that asks for abilities expects of each row in the table of kinds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "arbiter/access.h"
#include "arbiter/address.h"

static void no_kind_hides_the_name_or_a_scheme_of_another(void **)
{
	FOR_EACH_KIND (k) {
		assert_ptr_equal(kind_named(k->name), k);
		assert_int_equal(k->is_remote, k->schemes[0] != nullptr);
		for (size_t i = 0; i < ARRAY_SIZE(k->schemes) && k->schemes[i] != nullptr; i++) {
			/* No label has a colon. */
			assert_non_null(strchr(k->schemes[i], ':'));
			assert_ptr_equal(kind_of(k->schemes[i]), k);
		}
	}
}

static void a_kind_with_slots_has_its_key_and_its_functions(void **)
{
	FOR_EACH_KIND (k) {
		const struct access_ops *ops = access_ops_of(k->is_remote ? k->schemes[0] : "");

		if (!k->has_slots)
			continue;
		assert_string_equal(config_keys[k->key].name + strlen(QARB), k->name);
		assert_int_not_equal(k->section_keys, 0);
		assert_non_null(address_ops_of(k)->namesake_advice);
		assert_true(ops->open != nullptr && ops->close != nullptr &&
			    ops->transfer != nullptr);
		assert_int_equal(ops->key_text != nullptr, ops->key_dir != nullptr);
		assert_int_equal(ops->key_path != nullptr, ops->key_dir != nullptr);
		assert_true(ops->key_dir != nullptr || !k->has_credentials);
		assert_int_equal(ops->credentials_glob != nullptr, k->has_credentials);
	}
}

/* Nodes of different releases compare these members. */
static void the_policy_has_the_released_bits(void **)
{
	static const char *const devices[] = { "/dev/sdb", "witness:w/web", "s3://votes/web" };
	struct policy p = { .arbiter_count = 3 }, q = { .arbiter_count = 1 };

	for (uint32_t i = 0; i < ARRAY_SIZE(devices); i++)
		kind_add_to_policy(kind_of(devices[i]), i, &p);
	assert_true(!p.qnetd && p.witnesses == 6 && p.buckets == 4);
	assert_int_equal(policy_refusing_twins(&p), 2);
	kind_add_to_policy(kind_of("qnetd://q:5403"), 0, &q);
	assert_true(q.qnetd && q.witnesses == 0 && q.buckets == 0);
}

static void a_tool_takes_a_qnetd_for_a_missing_path_and_forgets_an_earlier_reason(void **)
{
	struct access io;

	assert_int_equal(access_open(&io, "witness:", ACCESS_READ), RC_SYNTAX);
	assert_string_not_equal(access_why(), "");
	assert_int_equal(access_open(&io, "qnetd://q:5403", ACCESS_READ), RC_NOTFOUND);
	assert_string_equal(access_why(), "");
	assert_null(io.ops);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(no_kind_hides_the_name_or_a_scheme_of_another),
		cmocka_unit_test(a_kind_with_slots_has_its_key_and_its_functions),
		cmocka_unit_test(the_policy_has_the_released_bits),
		cmocka_unit_test(
			a_tool_takes_a_qnetd_for_a_missing_path_and_forgets_an_earlier_reason),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
