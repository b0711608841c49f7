/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "rules/timing.h"

/* token 1000 with two nodes, as in protocol.md#timing. */
static void two_nodes(struct policy *p)
{
	memset(p, 0, sizeof(*p));
	p->dead_ms = 900;
	p->timeout_ms = 450;
	p->sync_timeout_ms = 900;
	p->token_ms = 1000;
	p->consensus_ms = 1200;
	timing_derive(p);
}

static void each_unsafe_value_is_named(void **)
{
	static const struct {
		size_t at;
		uint32_t value;
		enum timing_problem problem;
	} table[] = {
		{ offsetof(struct policy, dead_ms), DEAD_MS_MIN - 1, TIMING_DEAD_RANGE },
		{ offsetof(struct policy, dead_ms), DEAD_MS_MAX + 1, TIMING_DEAD_RANGE },
		{ offsetof(struct policy, dead_ms), 0, TIMING_DEAD_RANGE },
		{ offsetof(struct policy, interval_ms), 9, TIMING_INTERVAL_RANGE },
		{ offsetof(struct policy, interval_ms), 301, TIMING_INTERVAL_RANGE },
		{ offsetof(struct policy, hold_ms), 338, TIMING_HOLD_RANGE },
		{ offsetof(struct policy, hold_ms), 901, TIMING_HOLD_RANGE },
		{ offsetof(struct policy, poll_ms), 9, TIMING_POLL_RANGE },
		{ offsetof(struct policy, poll_ms), 226, TIMING_POLL_RANGE },
		{ offsetof(struct policy, timeout_ms), 224, TIMING_TIMEOUT_RANGE },
		{ offsetof(struct policy, sync_timeout_ms), 742, TIMING_SYNC_RANGE },
		{ offsetof(struct policy, sync_timeout_ms), 630, TIMING_SETTLE_RANGE },
		{ offsetof(struct policy, settle_ms), 608, TIMING_SYNC_RANGE },
		{ offsetof(struct policy, settle_ms), 720, TIMING_SETTLE_RANGE },
		{ offsetof(struct policy, up_beats), 0, TIMING_UP_BEATS_RANGE },
		{ offsetof(struct policy, up_beats), 21, TIMING_UP_BEATS_RANGE },
		{ offsetof(struct policy, late_ms), 449, TIMING_LATE_RANGE },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct policy p;

		two_nodes(&p);
		assert_int_equal(timing_check(&p), TIMING_OK);
		memcpy((uint8_t *)&p + table[i].at, &table[i].value, sizeof(uint32_t));
		if (timing_check(&p) != table[i].problem)
			fail_msg("entry %zu: %d", i, (int)timing_check(&p));
	}
}

static void a_settle_time_beyond_the_wait_of_corosync_is_unsafe(void **)
{
	static const uint32_t values[] = {
		608, 720, 900, 100000, 0x7fffffff, 0xffffff4c, 0xffffffff
	};

	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		struct policy p;

		two_nodes(&p);
		p.settle_ms = values[i];
		assert_int_not_equal(timing_check(&p), TIMING_OK);
	}
}

static void everything_follows_from_dead_ms(void **)
{
	struct policy p;

	two_nodes(&p);
	assert_int_equal(p.interval_ms, 113);
	assert_int_equal(p.hold_ms, 450);
	assert_int_equal(p.poll_ms, 90);
	assert_int_equal(p.margin_ms, 180);
	assert_int_equal(p.settle_ms, 450);
	assert_int_equal(p.up_beats, 3);
	assert_true(p.late_ms >= p.dead_ms);
	assert_int_equal(timing_check(&p), TIMING_OK);
}

static void what_is_given_is_not_derived(void **)
{
	struct policy p;

	memset(&p, 0, sizeof(p));
	p.dead_ms = 900;
	p.sync_timeout_ms = 900;
	p.interval_ms = 1;
	p.hold_ms = 2;
	p.poll_ms = 3;
	p.settle_ms = 4;
	p.late_ms = 5;
	p.up_beats = 6;
	p.margin_ms = 7;
	timing_derive(&p);
	assert_int_equal(p.interval_ms, 1);
	assert_int_equal(p.hold_ms, 2);
	assert_int_equal(p.poll_ms, 3);
	assert_int_equal(p.settle_ms, 4);
	assert_int_equal(p.late_ms, 5);
	assert_int_equal(p.up_beats, 6);
	assert_int_equal(p.margin_ms, 7);
}

static void settle_is_no_longer_than_the_detection_of_totem(void **)
{
	struct policy p;

	two_nodes(&p);
	p.settle_ms = 0;
	p.token_ms = 100;
	p.consensus_ms = 120;
	timing_derive(&p);
	assert_int_equal(p.settle_ms, 220);
	p.settle_ms = 0;
	p.token_ms = 0;
	p.consensus_ms = 0;
	timing_derive(&p);
	assert_int_equal(p.settle_ms, 450);
	assert_int_equal(timing_detection_ms(&p), 0);
}

static void x_covers_hold_poll_and_votequorum_with_both_clocks_wrong(void **)
{
	struct policy p;
	struct timings t;

	two_nodes(&p);
	t = timing_of(&p);
	assert_int_equal(t.counted_ms, 1350);
	assert_int_equal(timing_takeover_ms(&t), 2043);
	assert_true(timing_takeover_ms(&t) <= timing_detection_ms(&p));
	/* token 300, dead_ms 320 of the same section. */
	memset(&p, 0, sizeof(p));
	p.dead_ms = 320;
	p.timeout_ms = 160;
	p.sync_timeout_ms = 320;
	p.token_ms = 300;
	p.consensus_ms = 360;
	timing_derive(&p);
	assert_int_equal(timing_check(&p), TIMING_OK);
	t = timing_of(&p);
	assert_int_equal(timing_takeover_ms(&t), 727);
	/* Rounded up, and wide enough for the longest times. */
	t = (struct timings){ 1, 0, 0, 0, 0 };
	assert_int_equal(timing_takeover_ms(&t), 2);
	t = (struct timings){ UINT32_MAX, UINT32_MAX, UINT32_MAX, UINT32_MAX, 0 };
	assert_true(timing_takeover_ms(&t) > (uint64_t)4 * UINT32_MAX);
}

static void every_dead_ms_in_range_derives_safe_times(void **)
{
	for (uint32_t dead_ms = DEAD_MS_MIN; dead_ms <= DEAD_MS_MAX; dead_ms++) {
		struct policy p;

		memset(&p, 0, sizeof(p));
		p.dead_ms = dead_ms;
		p.timeout_ms = dead_ms / 2;
		p.sync_timeout_ms = dead_ms;
		p.token_ms = dead_ms;
		p.consensus_ms = dead_ms;
		timing_derive(&p);
		if (timing_check(&p) != TIMING_OK)
			fail_msg("dead_ms %u: problem %d", dead_ms, (int)timing_check(&p));
		assert_in_range(timing_hurry_ms(&p), 2, p.interval_ms / 2);
	}
}

static void without_dead_ms_it_follows_from_the_token_and_what_is_given(void **)
{
	static const struct {
		uint32_t token, timeout, sync, dead;
	} table[] = {
		{ 3000, 1125, 2250, 2250 },   /* corosync's default token and its times */
		{ 1000, 375, 750, 750 },      /**/
		{ 3000, 10000, 30000, 2250 }, /* votequorum's own times */
		{ 3000, 450, 900, 900 },      /* configured times have priority over the token */
		{ 1000, 450, 900, 750 },      /**/
		{ 3000, 1125, 900, 900 },     /**/
		{ 3000, 300, 2250, 600 },     /**/
		{ 300, 160, 320, 320 },	      /* never below what a busy machine needs */
		{ 300, 10000, 30000, 320 },   /**/
		{ 3600000, 3600000, 3600000, DEAD_MS_MAX },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		struct policy p;

		memset(&p, 0, sizeof(p));
		p.token_ms = table[i].token;
		p.consensus_ms = table[i].token / 5 * 6;
		p.timeout_ms = table[i].timeout;
		p.sync_timeout_ms = table[i].sync;
		timing_derive(&p);
		if (p.dead_ms != table[i].dead || timing_check(&p) != TIMING_OK)
			fail_msg("entry %zu: dead_ms %u, problem %d", i, p.dead_ms,
				 (int)timing_check(&p));
	}
}

/* Configurations without dead_ms were made for 900, and a new version must take them. */
static void what_fits_a_dead_ms_of_900_fits_without_one(void **)
{
	static const uint32_t tokens[] = { 100, 300, 1000, 1650, 3000, 26000, 200000 };
	static const uint32_t timeouts[] = { 225, 450, 1000, 10000 };
	static const uint32_t syncs[] = { 450, 800, 900, 2000, 30000 };
	static const struct {
		size_t at;
		uint32_t value;
	} given[] = {
		{ offsetof(struct policy, interval_ms), 10 },
		{ offsetof(struct policy, interval_ms), 150 },
		{ offsetof(struct policy, hold_ms), 339 },
		{ offsetof(struct policy, hold_ms), 900 },
		{ offsetof(struct policy, poll_ms), 10 },
		{ offsetof(struct policy, poll_ms), 225 },
		{ offsetof(struct policy, settle_ms), 100 },
		{ offsetof(struct policy, settle_ms), 600 },
		{ offsetof(struct policy, late_ms), 450 },
		{ offsetof(struct policy, evict_after_ms), 2043 },
		{ offsetof(struct policy, evict_after_ms), 42000 },
	};
	enum { GIVEN = ARRAY_SIZE(given) };
	uint32_t accepted = 0;

	for (uint32_t i = 0; i < 7 * 4 * 5 * GIVEN * GIVEN; i++) {
		struct policy p;
		struct policy before;
		uint32_t k = i / (7 * 4 * 5);

		memset(&p, 0, sizeof(p));
		p.token_ms = tokens[i % 7];
		p.consensus_ms = p.token_ms / 5 * 6;
		p.timeout_ms = timeouts[i / 7 % 4];
		p.sync_timeout_ms = syncs[i / (7 * 4) % 5];
		memcpy((uint8_t *)&p + given[k % GIVEN].at, &given[k % GIVEN].value, 4);
		memcpy((uint8_t *)&p + given[k / GIVEN].at, &given[k / GIVEN].value, 4);
		before = p;
		before.dead_ms = 900;
		timing_derive(&before);
		if (timing_check(&before) != TIMING_OK)
			continue;
		accepted++;
		timing_derive(&p);
		if (timing_check(&p) != TIMING_OK)
			fail_msg("token %u, timeout %u, sync_timeout %u, others %u: dead_ms %u: %d",
				 p.token_ms, p.timeout_ms, p.sync_timeout_ms, k, p.dead_ms,
				 (int)timing_check(&p));
	}
	assert_true(accepted > 1000);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_unsafe_value_is_named),
		cmocka_unit_test(a_settle_time_beyond_the_wait_of_corosync_is_unsafe),
		cmocka_unit_test(everything_follows_from_dead_ms),
		cmocka_unit_test(what_is_given_is_not_derived),
		cmocka_unit_test(settle_is_no_longer_than_the_detection_of_totem),
		cmocka_unit_test(x_covers_hold_poll_and_votequorum_with_both_clocks_wrong),
		cmocka_unit_test(every_dead_ms_in_range_derives_safe_times),
		cmocka_unit_test(without_dead_ms_it_follows_from_the_token_and_what_is_given),
		cmocka_unit_test(what_fits_a_dead_ms_of_900_fits_without_one),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
