/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clock of all programs: CLOCK_BOOTTIME, which also counts the time in suspend. */
#ifndef QARB_SYS_CLOCK_H
#define QARB_SYS_CLOCK_H

#include <stdint.h>

uint64_t clock_now_ms(void);
/* For measuring latencies. */
uint64_t clock_now_us(void);
/* The offset from clock_now_ms() to the time of day, in ms since 1970. It is only used to show
 * times to people. It changes when the time of day is set, so no decision may depend on it. */
uint64_t clock_day_ms(void);
/* Sleep for the whole time, even if a signal arrives. */
void clock_sleep_ms(uint64_t ms);

#endif
