/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When the fence bridge feeds systemd's watchdog. Its thread runs in step with the test. */
#include <semaphore.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "fence-bridge/alive.h"

static sem_t asleep, awake;
static uint64_t cpu_ms;
static bool fed;

uint64_t __wrap_clock_cpu_ms(int32_t pid);
void __wrap_clock_sleep_ms(uint64_t ms);
bool __wrap_notify_watchdog(uint32_t timeout_ms);

uint64_t __wrap_clock_cpu_ms(int32_t pid)
{
	(void)pid;
	return cpu_ms;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	(void)ms;
	(void)sem_post(&asleep);
	(void)sem_wait(&awake);
}

bool __wrap_notify_watchdog(uint32_t timeout_ms)
{
	fed = timeout_ms != 0;
	return true;
}

static bool feeds_after(uint64_t used_ms)
{
	cpu_ms += used_ms;
	fed = false;
	(void)sem_post(&awake);
	(void)sem_wait(&asleep);
	return fed;
}

static void a_bridge_may_wait_or_work_but_not_loop(void **state)
{
	(void)state;
	assert_int_equal(sem_init(&asleep, 0, 0) | sem_init(&awake, 0, 0), 0);
	alive_start();
	(void)sem_wait(&asleep);
	for (int i = 0; i < 100; i++)
		assert_true(feeds_after(0));
	for (int i = 0; i < 100; i++) {
		alive_note_round();
		assert_true(feeds_after(2000));
	}
	assert_true(feeds_after(4000));
	assert_false(feeds_after(2000));
	alive_note_round();
	assert_true(feeds_after(0));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_bridge_may_wait_or_work_but_not_loop),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
