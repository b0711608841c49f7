/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/ipc.h"

#include "sys/clock.h"

enum { WAKE_ANSWER_MS = 3000, WAKE_STEP_MS = 50 };

static struct ipc_response wake_response; /* too large for the stack */

static bool wake_ask(enum ipc_type type)
{
	struct ipc_result a = ipc_request_send(&(struct ipc_request){ .type = type },
					       WAKE_ANSWER_MS, &wake_response);

	return a.connect == IPC_CONNECT_DONE && a.error == 0 && a.rc == RC_OK &&
	       wake_response.rc == RC_OK;
}

/* returns: nullptr without an answer, or if a warning says that the status is stale. */
static const struct arb_status *wake_status(void)
{
	return wake_ask(IPC_STATUS) && wake_response.text[0] == 0 ? &wake_response.status.arb
								  : nullptr;
}

static bool has_written_since(const struct arb_status *s, uint8_t slot, uint64_t since_ms)
{
	for (uint32_t i = 0; i < s->arbiter_count; i++) {
		if (s->disk[i].peer[slot].changed_ms > since_ms)
			return true;
	}
	return false;
}

static bool holders_have_written(const struct arb_status *s, uint64_t since_ms)
{
	FOR_EACH_SLOT (i, s->disk[0].accepted.grant.set) {
		if (i != s->disk[0].own_slot && !has_written_since(s, i, since_ms))
			return false;
	}
	return true;
}

/* Echoes to a qnetd are rare. Wait until one is answered, or the status shows that it is late. */
static enum ipc_wake_result wake_for_echo(const struct arb_status *s, uint64_t until_ms)
{
	uint64_t asked_ms = s->now_ms, beats = s->disk[0].beats;

	if (!wake_ask(IPC_WAKE))
		return IPC_WAKE_NEEDLESS;
	while ((s = wake_status()) != nullptr) {
		if (s->disk[0].beats != beats)
			return IPC_WAKE_FRESH;
		if (s->now_ms > asked_ms + s->policy.hold_ms + WAKE_STEP_MS ||
		    s->disk[0].phase != DISK_BEATING || clock_now_ms() >= until_ms)
			return IPC_WAKE_NO_ROUND;
		clock_sleep_ms(WAKE_STEP_MS);
	}
	return IPC_WAKE_NO_ANSWER;
}

enum ipc_wake_result ipc_wake(uint32_t wait_ms)
{
	const struct arb_status *s = wake_status();
	uint64_t until_ms = clock_now_ms() + wait_ms;
	uint64_t asked_ms, read_ms = 0;

	if (s == nullptr)
		return IPC_WAKE_NO_ANSWER;
	if (!policy_has_slots(&s->policy))
		return wake_for_echo(s, until_ms);
	/* A node that is only awake may begin to rest at any moment. */
	if (s->rest != REST_RESTING && s->rest != REST_AWAKE)
		return IPC_WAKE_NEEDLESS;
	asked_ms = s->now_ms;
	/* Each request keeps the node awake for dead_ms more. */
	while (wake_ask(IPC_WAKE) && (s = wake_status()) != nullptr) {
		/* The first round may find a block that is as old as the rest. */
		if (read_ms == 0 && s->round_age_ms != 0 && s->now_ms - s->round_age_ms >= asked_ms)
			read_ms = s->now_ms;
		if (read_ms != 0 && holders_have_written(s, read_ms))
			return IPC_WAKE_FRESH;
		if (clock_now_ms() >= until_ms)
			return read_ms != 0 ? IPC_WAKE_HOLDER_SILENT : IPC_WAKE_NO_ROUND;
		clock_sleep_ms(WAKE_STEP_MS);
	}
	return wake_response.rc == RC_REFUSED ? IPC_WAKE_FORBIDDEN : IPC_WAKE_NO_ANSWER;
}
