/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The daemons compare structs with memcmp(), so an initializer must clear their padding too. C does
 * not promise that. `make check` runs this with the chosen compiler, and `make lint` with clang.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "model/fitness.h"
#include "model/pair.h"

/* Like an event: the member that an initializer names can be the shorter one. */
struct with_union {
	bool flag;
	union {
		uint8_t small;
		uint64_t large[2];
	} u;
};

[[gnu::noinline]]
static void soil_stack(void)
{
	volatile uint8_t bytes[4096];

	for (size_t i = 0; i < sizeof(bytes); i++)
		bytes[i] = 0xa5;
}

[[gnu::noinline]]
static void assert_one_byte_is_set(const void *object, size_t size)
{
	const volatile uint8_t *bytes = object;
	size_t set = 0;

	for (size_t i = 0; i < size; i++)
		set += bytes[i] != 0;
	assert_int_equal(set, 1);
}

/* A compiler may leave the padding alone if the initializer names every member. */
[[gnu::noinline]]
static void initialize_every_member(bool yes)
{
	struct pair_lease lease = { .vote_until_ms = yes, .claim_until_ms = 0, .length_ms = 0 };
	struct with_union both = { .flag = false, .u.small = yes };

	assert_one_byte_is_set(&lease, sizeof(lease));
	assert_one_byte_is_set(&both, sizeof(both));
}

[[gnu::noinline]]
static void initialize_one_member(bool yes)
{
	struct fitness fitness = { .fit = yes };

	assert_one_byte_is_set(&fitness, sizeof(fitness));
}

static void an_initializer_clears_the_padding(void **state)
{
	soil_stack();
	initialize_every_member(state != nullptr);
	soil_stack();
	initialize_one_member(state != nullptr);
}

static void a_compound_literal_clears_the_padding(void **state)
{
	static struct pair_lease lease;

	memset(&lease, 0xa5, sizeof(lease));
	soil_stack();
	lease = (struct pair_lease){ state != nullptr, 0, 0 };
	assert_one_byte_is_set(&lease, sizeof(lease));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_initializer_clears_the_padding),
		cmocka_unit_test(a_compound_literal_clears_the_padding),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
