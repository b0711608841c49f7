/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/clock.h"

#include <errno.h>
#include <time.h>

enum { CLOCK_ATTEMPTS = 10, CLOCK_PAUSE_US = 500 };

static uint64_t clock_read_us(clockid_t clock)
{
	struct timespec t = {};

	(void)clock_gettime(clock, &t);
	return (uint64_t)t.tv_sec * 1000000U + (uint64_t)t.tv_nsec / 1000U;
}

uint64_t clock_now_us(void)
{
	return clock_read_us(CLOCK_BOOTTIME);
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

	/* If this process is preempted between the two clocks, the offset is wrong: try again. */
	for (int i = 0; i < CLOCK_ATTEMPTS; i++) {
		before_us = clock_now_us();
		day_us = clock_read_us(CLOCK_REALTIME);
		after_us = clock_now_us();
		if (after_us - before_us < CLOCK_PAUSE_US)
			break;
	}
	/* A machine without a hardware clock boots in 1970. */
	return day_us > after_us ? (day_us - after_us) / 1000U : 0;
}

void clock_sleep_ms(uint64_t ms)
{
	struct timespec t = { (time_t)(ms / 1000), (long)(ms % 1000) * 1000000 };

	while (nanosleep(&t, &t) != 0 && errno == EINTR)
		continue;
}
