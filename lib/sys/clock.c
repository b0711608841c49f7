/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/clock.h"

#include <time.h>

enum { CLOCK_ATTEMPTS = 10, CLOCK_PAUSE_US = 500 };

uint64_t clock_now_us(void)
{
	struct timespec t;

	(void)clock_gettime(CLOCK_BOOTTIME, &t);
	return (uint64_t)t.tv_sec * 1000000U + (uint64_t)t.tv_nsec / 1000U;
}

uint64_t clock_now_ms(void)
{
	return clock_now_us() / 1000U;
}

uint64_t clock_day_ms(void)
{
	uint64_t before_us;
	uint64_t after_us;
	uint64_t day_us;
	struct timespec t;

	/* A pause between reading the two clocks would count as a difference between them. */
	for (int i = 0; i < CLOCK_ATTEMPTS; i++) {
		before_us = clock_now_us();
		(void)clock_gettime(CLOCK_REALTIME, &t);
		after_us = clock_now_us();
		if (after_us - before_us < CLOCK_PAUSE_US)
			break;
	}
	day_us = (uint64_t)t.tv_sec * 1000000U + (uint64_t)t.tv_nsec / 1000U;
	/* A machine without a battery starts in 1970. */
	return day_us > after_us ? (day_us - after_us) / 1000U : 0;
}
