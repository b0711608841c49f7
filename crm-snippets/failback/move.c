/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes the move on the live cluster: adds the constraints, waits, and removes them. If the
 * command ends early, they stay until they expire, so that Pacemaker finishes the move.
 */
#include "crm-snippets/failback/failback.h"

#include <signal.h>

#include "sys/clock.h"

enum { MOVE_POLL_MS = 200 };

struct move {
	const struct failback *b;
	struct failback_watch seen;
};

static volatile sig_atomic_t move_suspended;

static void on_continue(int signal)
{
	move_suspended = signal;
}

void failback_notice_suspension(void)
{
	const struct sigaction action = { .sa_handler = on_continue, .sa_flags = SA_RESTART };

	(void)sigaction(SIGCONT, &action, nullptr);
}

/* Look once more, because the simulations have taken time. returns: an exit code. */
static int check_again(struct move *m)
{
	m->seen.start_ms = clock_now_ms();
	failback_look(&m->seen);
	if (runner_stopped() || move_suspended != 0)
		return command_refuse(COMMAND_FAILED, "interrupted: nothing was moved");
	if (m->seen.blind)
		return command_refuse(COMMAND_FAILED, "crm_mon does not answer: nothing was moved");
	if (m->seen.setback != nullptr)
		return command_refuse(COMMAND_UNSAFE, "refused: nothing was moved");
	return COMMAND_DONE;
}

/* Wait until Pacemaker is idle. in: wary, also stop at a setback. */
static void wait_for_idle(struct move *m, bool wary)
{
	while (!runner_stopped()) {
		failback_look(&m->seen);
		if (m->seen.waiting == nullptr || (wary && m->seen.setback != nullptr) ||
		    clock_now_ms() - m->seen.start_ms >= m->b->timeout_s * 1000)
			return;
		clock_sleep_ms(MOVE_POLL_MS);
	}
}

/* Remove constraints, and wait for what follows from that. returns: an exit code. */
static int remove_and_wait(struct move *m, enum failback_part part)
{
	int code = failback_remove(m->b, part);

	if (code == COMMAND_DONE)
		wait_for_idle(m, false);
	return code;
}

/* returns: an exit code, which is COMMAND_DONE only if no constraint is left. */
static int finish(struct move *m)
{
	int code;

	wait_for_idle(m, true);
	if (m->seen.waiting != nullptr && m->seen.setback == nullptr)
		return COMMAND_FAILED;
	code = remove_and_wait(m, FAILBACK_PREFERENCE);
	if (code != COMMAND_DONE)
		return code;
	/* Until Pacemaker is idle without the preference, an operation can need its guard. */
	if (m->seen.waiting != nullptr || runner_stopped())
		return COMMAND_FAILED;
	return remove_and_wait(m, FAILBACK_ALL);
}

int failback_move(const struct failback *b)
{
	struct move m = { .b = b, .seen = failback_watch(b) };
	int code;

	runner_exit_if_interrupted();
	code = check_again(&m);
	if (code != COMMAND_DONE)
		return code;
	m.seen.start_ms = clock_now_ms();
	m.seen.waiting = "the move";
	code = failback_begin(b);
	/* In these cases nothing was changed. */
	if (code == COMMAND_NOT_PERMITTED || code == COMMAND_UNSAFE || code == FAILBACK_REJECTED)
		return code;
	if (code == COMMAND_DONE)
		code = finish(&m);
	if (code != COMMAND_DONE)
		failback_name_leftovers(b);
	return failback_report(&m.seen) ? code : COMMAND_FAILED;
}

int failback_follow(const struct failback *b)
{
	struct move m = { .b = b, .seen = failback_watch(b) };

	m.seen.follows = true;
	m.seen.start_ms = clock_now_ms();
	m.seen.waiting = "the earlier move";
	wait_for_idle(&m, false);
	if (failback_run_of(b->earlier) != nullptr)
		failback_name_leftovers(b);
	return failback_report(&m.seen) ? COMMAND_DONE : COMMAND_FAILED;
}

int failback_await_idle(const struct failback *b)
{
	struct move m = { .b = b, .seen = failback_watch(b) };

	m.seen.start_ms = clock_now_ms();
	failback_look(&m.seen);
	if (m.seen.waiting != nullptr) {
		crm_message("waiting for: %s", m.seen.waiting);
		wait_for_idle(&m, false);
	}
	if (runner_stopped())
		return command_refuse(COMMAND_FAILED, "interrupted: nothing was removed");
	if (m.seen.waiting != nullptr)
		return command_refuse(COMMAND_FAILED,
				      "given up waiting for: %s; nothing was removed",
				      m.seen.waiting);
	return COMMAND_DONE;
}
