/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a client wakes the daemon, and how long it waits. The daemon and the clock are mocks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/util.h"
#include "client/ipc.h"

enum { ASKED_MS = 100000, WAIT_MS = 5000, NEVER = 1000000 };

static const struct story {
	enum rest_state rest;
	enum rc answer;	     /* to IPC_WAKE */
	uint32_t round_ms;   /* when the first new round is complete; it finds an old block */
	uint32_t written_ms; /* when the other holder's next block is read */
	enum ipc_wake_result result;
	uint32_t took_ms;
} *story;
static uint64_t passed_ms;
static uint32_t wakes;

uint64_t __wrap_clock_now_ms(void);
void __wrap_clock_sleep_ms(uint64_t ms);
struct ipc_result __wrap_ipc_request_send(const struct ipc_request *q, int wait_ms,
					  struct ipc_response *r);

uint64_t __wrap_clock_now_ms(void)
{
	return ASKED_MS + passed_ms;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	passed_ms += ms;
}

struct ipc_result __wrap_ipc_request_send(const struct ipc_request *q, int, struct ipc_response *r)
{
	struct arb_status *s = &r->status.arb;

	wakes += q->type == IPC_WAKE;
	r->rc = q->type == IPC_WAKE ? story->answer : RC_OK;
	s->now_ms = ASKED_MS + passed_ms;
	s->rest = story->rest;
	s->round_age_ms = passed_ms + (passed_ms < story->round_ms ? 20000 : 0);
	s->arbiter_count = 1;
	s->disk[0].accepted.grant.set = 3;
	s->disk[0].peer[1].changed_ms = passed_ms >= story->round_ms ? ASKED_MS + story->round_ms
								     : 1;
	if (passed_ms >= story->written_ms)
		s->disk[0].peer[1].changed_ms = ASKED_MS + story->written_ms;
	return (struct ipc_result){ .connect = IPC_CONNECT_DONE, .rc = RC_OK };
}

static void it_waits_for_a_new_round_and_a_later_block(void **)
{
	static const struct story stories[] = {
		{ REST_OFF, RC_OK, 100, 500, IPC_WAKE_NEEDLESS, 0 },
		{ REST_WATCHDOG, RC_OK, 100, 500, IPC_WAKE_NEEDLESS, 0 },
		{ REST_RESTING, RC_OK, 100, 500, IPC_WAKE_FRESH, 500 },
		{ REST_AWAKE, RC_OK, 100, 500, IPC_WAKE_FRESH, 500 },
		{ REST_RESTING, RC_OK, 100, NEVER, IPC_WAKE_HOLDER_SILENT, WAIT_MS },
		{ REST_RESTING, RC_OK, NEVER, NEVER, IPC_WAKE_NO_ROUND, WAIT_MS },
		{ REST_RESTING, RC_REFUSED, 100, 500, IPC_WAKE_FORBIDDEN, 0 },
	};

	for (story = stories; story < stories + ARRAY_SIZE(stories); story++) {
		passed_ms = wakes = 0;
		assert_int_equal(ipc_wake(WAIT_MS), story->result);
		assert_int_equal(passed_ms, story->took_ms);
		assert_int_equal(wakes == 0, story->result == IPC_WAKE_NEEDLESS);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(it_waits_for_a_new_round_and_a_later_block),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
