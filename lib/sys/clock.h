/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clock of the daemon, CLOCK_BOOTTIME of the own node in whole milliseconds. */
#ifndef QARB_SYS_CLOCK_H
#define QARB_SYS_CLOCK_H

#include <stdint.h>

uint64_t clock_now_ms(void);
/* For latencies only. */
uint64_t clock_now_us(void);
/* For people who compare nodes: add this to a time of clock_now_ms() to get the time of day, in ms
 * since 1970. It changes when the time of day is set. No decision depends on it. */
uint64_t clock_day_ms(void);

#endif
