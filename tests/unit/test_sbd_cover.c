/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When sbd covers the short lease of a pair with a qnetd, and what to do if it does not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "base/util.h"
#include "config/sbd_cover.h"
#include "rules/timing.h"

/* clang-format off */
#define WATCHDOG(s) { .in_use = true, .watchdog_s = (s) }
#define DISK(s, msgwait) { .in_use = true, .has_disk = true, .watchdog_s = (s), .msgwait_s = (msgwait) }
#define WAITS(s) { .known = true, .waits_for_sbd = true, .has_watchdog_wait = true, .watchdog_wait_s = (s) }
#define FENCE_SBD { .known = true, .waits_for_sbd = true }

static const struct {
	struct sbd_times sbd;
	struct fences_first cib;
	bool covers;
	const char *cure; /* a part of it; nullptr: nothing is lacking */
} table[] = {
	{ WATCHDOG(35), WAITS(70), true, nullptr },
	{ WATCHDOG(35), WAITS(69), false, "watchdog-timeout) to 70s" },
	{ WATCHDOG(5), WAITS(40), true, nullptr },
	{ WATCHDOG(5), WAITS(15), false, "watchdog-timeout) to 40s" },
	{ WATCHDOG(10), WAITS(20), false, "timeout) at least 54s, then raise" },
	{ WATCHDOG(60), WAITS(10), false, "watchdog-timeout) to 95s" },
	{ WATCHDOG(35), WAITS(0), false, "watchdog-timeout) to 70s" },
	{ WATCHDOG(35), { .known = true }, false, "watchdog-timeout) to 70s" },
	{ WATCHDOG(5), { .known = true, .watchdog_wait_s = 90 }, false, "before it starts any" },
	{ DISK(15, 50), FENCE_SBD, true, nullptr },
	{ DISK(15, 49), FENCE_SBD, false, "msgwait to 50 s" },
	{ DISK(10, 20), FENCE_SBD, false, "pcmk_off_timeout of sbd's device, at least 54s, then" },
	{ DISK(15, 90), WAITS(90), false, "delete the cluster property" },
	{ { .in_use = true, .cure = "repair it" }, WAITS(90), false, "repair it" },
	{ { .in_use = false }, WAITS(90), false, nullptr },
	{ WATCHDOG(5), { .known = true, .fences_first = true }, false, nullptr },
	{ WATCHDOG(5), { .known = false }, false, nullptr },
};
/* clang-format on */

static const struct policy usual = { .qnetd = true, .outage_ms = OUTAGE_MS_DEFAULT };

static void pacemaker_must_wait_35_s_longer_than_the_watchdog(void **)
{
	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		uint32_t spare_s = sbd_cover_spare_s(&table[i].sbd, &table[i].cib);
		char cure[SBD_COVER_CURE_SIZE];
		bool lacks = sbd_cover_is_lacking(&table[i].sbd, &table[i].cib, &usual, cure);

		if (timing_sbd_covers(&usual, spare_s) != table[i].covers ||
		    lacks != (table[i].cure != nullptr) || lacks != (cure[0] != 0) ||
		    (lacks && strstr(cure, table[i].cure) == nullptr))
			fail_msg("row %zu: %u s to spare, '%s'", i, spare_s, cure);
	}
}

static void the_cover_follows_the_settings_of_the_pair(void **)
{
	struct policy p = usual;

	p.timeout_ms = 1000;
	assert_false(timing_sbd_covers(&p, 34));
	p.timeout_ms = 20001;
	assert_int_equal(timing_qnetd_sbd_cover_s(&p), 46);
	p = usual;
	p.outage_ms++;
	assert_false(timing_sbd_covers(&p, 1000));
	p = usual;
	p.qnetd = false;
	assert_false(timing_sbd_covers(&p, 1000));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(pacemaker_must_wait_35_s_longer_than_the_watchdog),
		cmocka_unit_test(the_cover_follows_the_settings_of_the_pair),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
