/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A clock for tests: clock_sleep_ms() returns at once and advances the clock instead. */
#ifndef QARB_TESTS_FIXTURE_CLOCK_H
#define QARB_TESTS_FIXTURE_CLOCK_H

#include <stddef.h>
#include <stdint.h>

static uint64_t slept_ms;
static void (*after_sleep)(void); /* may be nullptr */

uint64_t __real_clock_now_us(void);
uint64_t __wrap_clock_now_us(void);
uint64_t __wrap_clock_now_ms(void);
void __wrap_clock_sleep_ms(uint64_t ms);

uint64_t __wrap_clock_now_us(void)
{
	return __real_clock_now_us() + slept_ms * 1000;
}

uint64_t __wrap_clock_now_ms(void)
{
	return __wrap_clock_now_us() / 1000;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	slept_ms += ms;
	if (after_sleep != nullptr)
		after_sleep();
}

#endif
