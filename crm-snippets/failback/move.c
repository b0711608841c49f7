/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Makes the move on the live cluster: adds the constraints, waits, and removes them. If the
 * command ends early, they stay until they expire, so that Pacemaker finishes the move.
 */
#include "crm-snippets/failback/failback.h"

#include <signal.h>

#include "sys/clock.h"

enum { MOVE_POLL_MS = 200 };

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

int failback_check_again(struct failback_watch *w)
{
	w->start_ms = clock_now_ms();
	failback_look(w);
	if (runner_stopped() || move_suspended != 0)
		return command_refuse(COMMAND_FAILED, "interrupted: nothing was moved");
	if (w->blind)
		return command_refuse(COMMAND_FAILED, "crm_mon does not answer: nothing was moved");
	if (w->setback != nullptr)
		return command_refuse(COMMAND_UNSAFE, "refused: nothing was moved");
	return COMMAND_DONE;
}

void failback_wait(struct failback_watch *w, bool wary)
{
	while (!runner_stopped()) {
		failback_look(w);
		if (w->waiting == nullptr || (wary && w->setback != nullptr) ||
		    clock_now_ms() - w->start_ms >= w->b->timeout_s * 1000)
			return;
		clock_sleep_ms(MOVE_POLL_MS);
	}
}

/* Remove constraints, and wait for what follows from that. returns: an exit code. */
static int remove_and_wait(struct failback_watch *w, enum failback_part part)
{
	int code = failback_remove(w->b, part);

	if (code == COMMAND_DONE)
		failback_wait(w, false);
	return code;
}

/* returns: an exit code, which is COMMAND_DONE only if no constraint is left. */
static int finish(struct failback_watch *w)
{
	int code;

	if (w->waiting != nullptr && w->setback == nullptr)
		return COMMAND_FAILED;
	code = remove_and_wait(w, FAILBACK_PREFERENCE);
	if (code != COMMAND_DONE)
		return code;
	/* Until Pacemaker is idle without the preference, an operation can need its guard. */
	if (w->waiting != nullptr || runner_stopped())
		return COMMAND_FAILED;
	return remove_and_wait(w, FAILBACK_ALL);
}

int failback_move(const struct failback *b, uint64_t *busy_ms)
{
	struct failback_watch w = failback_watch(b);
	int code;

	runner_exit_if_interrupted();
	code = failback_check_again(&w);
	if (code != COMMAND_DONE)
		return code;
	w.start_ms = clock_now_ms();
	w.waiting = "the move";
	code = failback_begin(b);
	/* In these cases nothing was changed. */
	if (code == COMMAND_NOT_PERMITTED || code == COMMAND_UNSAFE || code == FAILBACK_REJECTED)
		return code;
	if (code == COMMAND_DONE) {
		failback_wait(&w, true);
		if (!b->drains || w.setback != nullptr || !failback_has_arrived(&w))
			code = finish(&w);
	}
	if (code != COMMAND_DONE)
		failback_name_leftovers(b);
	if (busy_ms != nullptr)
		*busy_ms = w.busy_ms;
	if (b->drains && failback_has_arrived(&w))
		return code;
	return failback_report(&w) ? code : COMMAND_FAILED;
}

void failback_take_back(const struct failback *b)
{
	struct failback_watch w = failback_watch(b);

	w.start_ms = clock_now_ms();
	w.setback = "the drain has failed"; /* its cause was printed */
	failback_look(&w);
	if (w.waiting != nullptr || runner_stopped() || finish(&w) != COMMAND_DONE)
		failback_name_leftovers(b);
}

int failback_follow(const struct failback *b)
{
	struct failback_watch w = failback_watch(b);

	w.follows = true;
	w.start_ms = clock_now_ms();
	w.waiting = "the earlier move";
	failback_wait(&w, false);
	if (failback_run_of(b->earlier) != nullptr)
		failback_name_leftovers(b);
	return failback_report(&w) ? COMMAND_DONE : COMMAND_FAILED;
}

int failback_await_idle(const struct failback *b)
{
	struct failback_watch w = failback_watch(b);

	w.start_ms = clock_now_ms();
	failback_look(&w);
	if (w.waiting != nullptr) {
		crm_message("waiting for: %s", w.waiting);
		failback_wait(&w, false);
	}
	if (runner_stopped())
		return command_refuse(COMMAND_FAILED, "interrupted: nothing was removed");
	if (w.waiting != nullptr)
		return command_refuse(COMMAND_FAILED,
				      "given up waiting for: %s; nothing was removed", w.waiting);
	return COMMAND_DONE;
}
