/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The process that runs checks when they are due (qarbd/checks/checker.h). */
#include <fcntl.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "fixture_device.h"
#include "qarbd/checks/checker.h"
#include "sys/clock.h"
#include "qarbd/shared/log.h"
#include "qarbd/shared/proc.h"

enum { PATIENCE_MS = 30000 }; /* for what must happen; only a failing test waits this long */

static struct shm *m;
static struct checker c;
static struct heuristics h;
static char marks[BLKDEV_PATH_SIZE];

/* in: program, for a shell; lines() counts the lines that it writes to $M. */
static void add(const char *name, const char *program, uint32_t timeout_ms)
{
	struct check_config *k = &h.check[h.count++];

	memset(k, 0, sizeof(*k));
	(void)snprintf(k->name, sizeof(k->name), "%s", name);
	(void)snprintf(k->program, sizeof(k->program), "M=%.100s; %.140s", marks, program);
	k->shell = true;
	k->score = 1;
	k->interval_ms = 100;
	k->timeout_ms = k->split_timeout_ms = timeout_ms;
	k->tko = 2;
}

static int start(void **)
{
	if (!fixture_folder_make() || !fixture_file("marks", 0, marks))
		return -1;
	m = shm_create();
	memset(&c, 0, sizeof(c));
	memset(&h, 0, sizeof(h));
	h.min_score = 1;
	c.m = m;
	log_init(m, PROC_CHECKS);
	return 0;
}

static int end(void **)
{
	for (uint32_t i = 0; i < CHECKS_MAX; i++)
		checkrun_drop(&c.run[i]);
	while (waitpid(-1, nullptr, 0) > 0)
		;
	(void)fixture_folder_remove();
	return 0;
}

static void run(uint32_t ms)
{
	uint64_t end_ms = clock_now_ms() + ms;

	do {
		checker_round(&c, clock_now_ms());
		(void)usleep(2000);
	} while (clock_now_ms() < end_ms);
}

#define RUN_UNTIL(condition)                                                                       \
	for (uint64_t end_ms_ = clock_now_ms() + PATIENCE_MS; run(5), !(condition);)               \
	assert_true(clock_now_ms() < end_ms_)

/* returns: the lines that the checks wrote so far. */
static uint32_t lines(void)
{
	FILE *f = fopen(marks, "re");
	uint32_t n = 0;
	int byte;

	assert_non_null(f);
	while ((byte = fgetc(f)) != EOF)
		n += byte == '\n' ? 1 : 0;
	(void)fclose(f);
	return n;
}

/* Run until there are this many lines, and then until each process whose pid is among them has
 * ended. Such a process sleeps for longer than this waits. */
static void wait_killed(uint32_t wanted)
{
	char line[32];
	FILE *f;

	RUN_UNTIL(lines() >= wanted);
	f = fopen(marks, "re");
	assert_non_null(f);
	for (uint32_t i = 0; i < wanted; i++) {
		uint64_t ticks;

		assert_non_null(fgets(line, sizeof(line), f));
		RUN_UNTIL(proc_start_ticks((int32_t)strtol(line, nullptr, 10), &ticks) &&
			  ticks == 0);
	}
	(void)fclose(f);
}

static struct fitness published(void)
{
	struct fitness f;

	assert_int_not_equal(LATEST_GET(&m->fitness, &f), 0);
	return f;
}

static void finish_runs_at(uint64_t now_ms)
{
	do {
		checker_round(&c, now_ms);
		(void)usleep(200);
	} while (c.run[0].pid != 0);
}

static void an_extra_run_that_passes_ends_a_row_of_failures(void **)
{
	add("flaps", "echo x >>$M; [ $(($(wc -l <$M) % 2)) = 1 ]", PATIENCE_MS);
	checker_take(&c, &h, 1000);
	finish_runs_at(1000);
	finish_runs_at(1100);
	atomic_store(&m->recheck_asked_ms, 1150);
	finish_runs_at(1150);
	finish_runs_at(1200);
	assert_int_equal(lines(), 4);
	assert_true(published().fit);
}

static void checks_run_at_their_interval_and_publish_their_score(void **)
{
	add("good", "echo x >>$M", PATIENCE_MS);
	add("bad", "false", 100);
	checker_take(&c, &h, 1000);
	/* This clock stands still while a check runs. */
	for (uint64_t now_ms = 1000; now_ms <= 2050; now_ms += 10) {
		do {
			checker_round(&c, now_ms);
			(void)usleep(200);
		} while (c.run[0].pid != 0 || c.run[1].pid != 0);
	}
	assert_int_equal(lines(), 11);
	assert_true(published().known && published().fit);
	assert_int_equal(published().score, 1);
	assert_int_equal(published().score_max, 2);
}

/* It cannot be ended by its own processes, however they try to get away. */
static void a_check_that_is_late_is_killed_with_all_that_it_started(void **)
{
	add("late",
	    "export M; (setsid sh -c 'trap \"\" TERM; echo $$ >>$M; exec sleep 99' &); sleep 99",
	    500);
	checker_take(&c, &h, clock_now_ms());
	RUN_UNTIL(published().known);
	assert_false(published().fit);
	assert_int_equal(c.states.check[0].last.result, CHECK_LATE);
	wait_killed(2);
}

/* On a busy machine that happens to a check which was only slow. */
static void a_killed_run_that_has_not_ended_counts_as_a_failure(void **)
{
	int ends[2];

	assert_int_equal(pipe2(ends, O_NONBLOCK | O_CLOEXEC), 0);
	add("slow", "true", 100);
	checker_take(&c, &h, 1000);
	c.run[0] = (struct checkrun){ .pid = getpid(), .fd = ends[0], .outcome_taken = true };
	checker_round(&c, 2000);
	assert_int_equal(c.states.check[0].last.result, CHECK_LATE);
	assert_string_equal(c.states.check[0].last.output,
			    "the previous run was killed, but has not ended yet");
	(void)close(ends[1]);
}

static void ten_checks_that_hang_hold_up_nothing(void **)
{
	uint32_t slow_rounds = 0;
	char name[16];

	for (int i = 0; i < 10; i++) {
		(void)snprintf(name, sizeof(name), "h%d", i);
		add(name, "sleep 9", 90);
	}
	add("good", "true", PATIENCE_MS);
	checker_take(&c, &h, clock_now_ms());
	for (int i = 0; i < 200; i++) {
		uint64_t before_ms = clock_now_ms();

		checker_round(&c, before_ms);
		slow_rounds += clock_now_ms() - before_ms >= 10 * 90;
		assert_in_range(clock_now_ms() - before_ms, 0, 8000);
		run(5);
	}
	/* A round that waited for the checks would always be slow, and not only on a busy machine.
	 */
	assert_in_range(slow_rounds, 0, 20);
	RUN_UNTIL(published().score == 1 && c.states.check[0].runs >= 2);
}

static void a_reload_goes_on_with_what_is_the_same(void **)
{
	uint64_t reload_ms;
	pid_t before;

	add("stays", "echo x >>$M; sleep 99", 99000);
	h.check[0].interval_ms = 99000;
	add("goes", "echo $$ >>$M; exec sleep 99", 99000);
	checker_take(&c, &h, clock_now_ms());
	RUN_UNTIL(lines() == 2);
	before = c.run[0].pid;
	assert_int_not_equal(before, 0);
	h.count = 1;
	h.check[0].score = 7;
	add("comes", "echo x >>$M", PATIENCE_MS);
	reload_ms = clock_now_ms();
	checker_take(&c, &h, reload_ms);
	wait_killed(4);
	assert_int_equal(c.run[0].pid, before);
	assert_int_equal(published().score_max, 8);
	/* The first two lines are from before the reload. The new check wrote the others. */
	assert_in_range(lines(), 4, 3 + (clock_now_ms() - reload_ms) / 100);
	assert_int_equal(c.states.check[0].runs, 0);
	assert_string_equal(c.states.check[1].name, "comes");
}

static void without_checks_a_node_is_fit_again(void **)
{
	add("bad", "false", 100);
	checker_take(&c, &h, clock_now_ms());
	RUN_UNTIL(published().known);
	assert_false(published().fit);
	h.count = 0;
	h.min_score = 0;
	checker_take(&c, &h, clock_now_ms());
	run(10);
	assert_true(published().fit && published().known);
	assert_true(checker_due_ms(&c) == UINT64_MAX);
}

/* Start a check that has one regular run. In the program, $n is the number of the run. */
static void begin_counted(const char *program, uint32_t tko)
{
	char line[140];

	(void)snprintf(line, sizeof(line), "echo $$ >>$M; n=$(wc -l <$M); %s", program);
	add("counted", line, 2 * PATIENCE_MS);
	h.check[0].interval_ms = CONFIG_MS_MAX;
	h.check[0].tko = tko;
	checker_take(&c, &h, clock_now_ms());
}

static void recheck(void)
{
	uint64_t asked_ms = atomic_fetch_add(&m->recheck_asked_ms, 1) + 1;

	RUN_UNTIL(published().answered_ms == asked_ms);
}

static void tko_hides_no_failure_from_a_split(void **)
{
	begin_counted("[ $n = 1 ] || [ $n = 5 ]", 10);
	RUN_UNTIL(published().known);
	recheck();
	assert_int_equal(lines(), 4);
	assert_true(published().fit && published().reversed);
	assert_int_equal(c.states.check[0].row, 0);
	/* The next regular run is newer. */
	c.due_ms[0] = 0;
	RUN_UNTIL(!published().reversed);
}

static void one_lost_packet_decides_no_split(void **)
{
	begin_counted("[ $n != 2 ]", 3);
	RUN_UNTIL(published().known);
	recheck();
	assert_int_equal(lines(), 3);
	assert_true(published().fit && !published().reversed);
}

static void a_run_from_before_the_split_is_replaced(void **)
{
	begin_counted("[ $n = 1 ] && echo $$ >>$M && sleep 99", 3);
	RUN_UNTIL(lines() == 2);
	recheck();
	assert_true(published().known && !published().fit && !published().reversed);
	wait_killed(1);
}

static void a_replaced_heuristic_frees_its_lock_first(void **)
{
	add("exec_locks",
	    "exec 9<$M; flock -n 9 || exit; [ -s $M ] && exit; trap '' TERM; echo >$M; sleep 99",
	    2 * PATIENCE_MS);
	h.check[0].interval_ms = CONFIG_MS_MAX;
	h.check[0].tko = 1;
	checker_take(&c, &h, clock_now_ms());
	RUN_UNTIL(lines() == 1);
	/* The checker's time stands still, so a busy machine cannot make it give up. */
	atomic_store(&m->recheck_asked_ms, 1);
	checker_round(&c, 1000);
	checker_round(&c, 2000);
	assert_true(wait(nullptr) > 0);
	RUN_UNTIL(published().answered_ms == 1);
	assert_true(published().fit && !published().reversed);
}

static void an_overdue_run_counts_as_failed_until_it_ends(void **)
{
	begin_counted("[ $n = 1 ] || while [ -s $M ]; do sleep 0.1; done", 1);
	RUN_UNTIL(published().known);
	atomic_store(&m->recheck_asked_ms, 1);
	RUN_UNTIL(published().reversed && lines() == 2);
	assert_int_equal(published().answered_ms, 0);
	assert_int_equal(truncate(marks, 0), 0);
	RUN_UNTIL(published().answered_ms == 1);
	assert_true(published().fit && !published().reversed);
}

/* A direct cable also loses its carrier when the other node dies. */
static void beside_a_gateway_the_cables_count_only_with_a_service_address(void **)
{
	add("gateway", "false", PATIENCE_MS);
	h.holder_stays = true;
	checker_take(&c, &h, clock_now_ms());
	c.cables.links_down = true;
	RUN_UNTIL(published().known);
	assert_false(published().links_down);
	c.cables.addresses.count = 1;
	run(5);
	assert_true(published().links_down);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(
			checks_run_at_their_interval_and_publish_their_score, start, end),
		cmocka_unit_test_setup_teardown(an_extra_run_that_passes_ends_a_row_of_failures,
						start, end),
		cmocka_unit_test_setup_teardown(
			a_check_that_is_late_is_killed_with_all_that_it_started, start, end),
		cmocka_unit_test_setup_teardown(a_killed_run_that_has_not_ended_counts_as_a_failure,
						start, end),
		cmocka_unit_test_setup_teardown(ten_checks_that_hang_hold_up_nothing, start, end),
		cmocka_unit_test_setup_teardown(a_reload_goes_on_with_what_is_the_same, start, end),
		cmocka_unit_test_setup_teardown(without_checks_a_node_is_fit_again, start, end),
		cmocka_unit_test_setup_teardown(
			beside_a_gateway_the_cables_count_only_with_a_service_address, start, end),
		cmocka_unit_test_setup_teardown(tko_hides_no_failure_from_a_split, start, end),
		cmocka_unit_test_setup_teardown(one_lost_packet_decides_no_split, start, end),
		cmocka_unit_test_setup_teardown(a_run_from_before_the_split_is_replaced, start,
						end),
		cmocka_unit_test_setup_teardown(a_replaced_heuristic_frees_its_lock_first, start,
						end),
		cmocka_unit_test_setup_teardown(an_overdue_run_counts_as_failed_until_it_ends,
						start, end),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
