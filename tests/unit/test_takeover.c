/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How long the trial of qarbd lasts if it gets no vote. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "qarbctl/change/qdevice/takeover.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/shared/quorumstate.h"

static struct ipc_status status;
static bool runs;
static uint64_t now_ms, asked;

uint64_t __wrap_clock_now_ms(void);
void __wrap_clock_sleep_ms(uint64_t ms);
const struct ipc_status *__wrap_local_ask_qarbd(void);
struct quorumstate __wrap_quorumstate_ask(void);

uint64_t __wrap_clock_now_ms(void)
{
	return now_ms;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	now_ms += ms;
}

const struct ipc_status *__wrap_local_ask_qarbd(void)
{
	asked++;
	return runs ? &status : nullptr;
}

struct quorumstate __wrap_quorumstate_ask(void)
{
	return (struct quorumstate){ .answers = true, .quorate = true };
}

static void the_trial_waits_only_for_what_can_pass(void **)
{
	static const struct {
		bool runs, serves;
		enum arbiter_failure failure;
		uint64_t ms;
	} rows[] = {
		{ true, true, FAILURE_BAD_CERTIFICATE, 0 },
		{ true, true, FAILURE_OLD_SERVER, 0 },
		{ true, true, FAILURE_NO_ROUTE, 3000 },
		{ true, true, FAILURE_REFUSED, 3000 },
		{ false, true, FAILURE_NONE, 3000 },
		{ false, false, FAILURE_NONE, 10000 },
		{ true, true, FAILURE_SETTINGS_DIFFER, 20000 },
		{ true, true, FAILURE_NONE, 20000 },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		now_ms = asked = 0;
		runs = rows[i].runs;
		status.disk[0].failure_code = rows[i].failure;
		assert_non_null(takeover_judge(&(struct policy){ .qnetd = true }, rows[i].serves));
		assert_int_equal(now_ms, rows[i].ms);
		assert_int_equal(asked, now_ms / TASK_POLL_MS + 1);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_trial_waits_only_for_what_can_pass),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
