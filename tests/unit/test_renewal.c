/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which disk of a witness a node uses, and when the nodes make a new one. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "rules/renewal.h"

enum { NOW_MS = 50000 };

static const struct nodelist nodes = { .count = 2, .node_id = { 1, 2 } };
static const struct members both = { .count = 2, .node_id = { 1, 2 } };

static struct renewal_facts facts_of(uint32_t node_id, uint64_t recorded)
{
	return (struct renewal_facts){ .now_ms = NOW_MS,
				       .node_id = node_id,
				       .nodes = &nodes,
				       .ring = &both,
				       .sight.stance = RENEWAL_WANTS,
				       .recorded = recorded };
}

static void a_node_never_goes_back_to_a_disk(void **)
{
	const struct disk_id none = {}, first = { 0, { 1 } }, third = { 3, { 2 } };
	const struct disk_id twin = { 3, { 3 } }, fourth = { 4, { 4 } };

	assert_int_equal(renewal_judge(&none, &first), DISK_MAY_BE_USED);
	assert_int_equal(renewal_judge(&none, &third), DISK_MUST_BE_RECORDED);
	assert_int_equal(renewal_judge(&third, &third), DISK_MAY_BE_USED);
	assert_int_equal(renewal_judge(&third, &fourth), DISK_MUST_BE_RECORDED);
	assert_int_equal(renewal_judge(&third, &twin), DISK_WAS_GIVEN_UP);
	assert_int_equal(renewal_judge(&third, &first), DISK_WAS_GIVEN_UP);
	assert_int_equal(renewal_judge(&fourth, &third), DISK_WAS_GIVEN_UP);
}

static void an_order_needs_every_consent_and_exceeds_every_record(void **)
{
	struct renewal_facts f1 = facts_of(1, 2), f2 = facts_of(2, 7);
	struct renewal_poll p1 = {}, p2 = {};
	struct renewal_message question, own, other, late;
	struct renewal_order order;

	assert_true(renewal_ask(&p1, &f1, &question));
	assert_true(renewal_answer(&p1, &f1, &question, &own));
	assert_true(renewal_answer(&p2, &f2, &question, &other));
	assert_false(renewal_count(&p1, &f1, 1, &own, &order));
	assert_false(renewal_count(&p1, &f1, 1, &own, &order));
	late = other;
	late.asked_ms--;
	assert_false(renewal_count(&p1, &f1, 2, &late, &order));
	assert_true(renewal_count(&p1, &f1, 2, &other, &order));
	assert_int_equal(order.generation, 8);
	assert_true(renewal_is_due(&order, &f1.sight, NOW_MS));
	assert_false(renewal_is_due(&order, &f1.sight, NOW_MS + 2 * RENEWAL_ASK_MS));
	f1.sight.disk.generation = 8;
	assert_false(renewal_is_due(&order, &f1.sight, NOW_MS));
	assert_false(renewal_ask(&p2, &f2, &question));
}

static void nothing_begins_without_a_node_or_its_path(void **)
{
	const struct members alone = { .count = 1, .node_id = { 1 } };
	struct renewal_facts f1 = facts_of(1, 0), f2 = facts_of(2, 0);
	struct renewal_poll p1 = {}, p2 = {};
	struct renewal_message question, consent;

	assert_true(renewal_ask(&p1, &f1, &question));
	f2.sight.stance = RENEWAL_ABSENT;
	assert_false(renewal_answer(&p2, &f2, &question, &consent));
	f2.sight = (struct renewal_sight){ RENEWAL_CONSENTS, { 0, { 9 } } };
	assert_false(renewal_answer(&p2, &f2, &question, &consent));
	f1.ring = &alone;
	f1.now_ms += RENEWAL_ASK_MS;
	assert_false(renewal_ask(&p1, &f1, &question));
}

static void of_two_nodes_that_ask_at_once_the_lower_id_goes_on(void **)
{
	struct renewal_facts f1 = facts_of(1, 0), f2 = facts_of(2, 0);
	struct renewal_poll p1 = {}, p2 = {};
	struct renewal_message q1, q2, consent;

	assert_true(renewal_ask(&p1, &f1, &q1) && renewal_ask(&p2, &f2, &q2));
	assert_true(renewal_answer(&p1, &f1, &q2, &consent));
	assert_true(renewal_answer(&p2, &f2, &q1, &consent));
	assert_int_not_equal(p1.order.asked_ms, 0);
	assert_int_equal(p2.order.asked_ms, 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_never_goes_back_to_a_disk),
		cmocka_unit_test(an_order_needs_every_consent_and_exceeds_every_record),
		cmocka_unit_test(nothing_begins_without_a_node_or_its_path),
		cmocka_unit_test(of_two_nodes_that_ask_at_once_the_lower_id_goes_on),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
