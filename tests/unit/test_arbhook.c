/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The program that runs when an arbiter is lost, and when it is back (qarbd/checks/arbhook.c). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/wait.h>
#include <time.h>

#include <cmocka.h>

#include "fixture_device.h"
#include "qarbd/checks/checker.h"
#include "sys/clock.h"
#include "qarbd/shared/log.h"

enum { ARBITERS = 3, END_MS = 20000 };

static struct shm *m;
static struct arbhook h;
static uint64_t now_ms;
static char program[BLKDEV_PATH_SIZE];
static char marks[BLKDEV_PATH_SIZE];
static char text[4096];

/* in: more, a line of sh that is run first. */
static void configure(const char *more)
{
	static struct config c;
	char script[2048];

	(void)snprintf(
		script, sizeof(script),
		"#!/bin/sh\n%s\necho \"$1: $QARB_ARBITER $QARB_EVENT, $QARB_ARBITERS_LOST of "
		"$QARB_ARBITERS, $QARB_CLUSTER $QARB_NODE_ID$QARB_CHECK\" >>%s\n",
		more, marks);
	assert_true(fixture_file("program", 0, program));
	assert_true(fixture_put(program, script, strlen(script), 0));
	assert_int_equal(chmod(program, 0700), 0);
	assert_int_not_equal(LATEST_GET(&m->config, &c), 0);
	(void)snprintf(c.on_arbiter, sizeof(c.on_arbiter), "%.200s 'two words'", program);
	LATEST_PUT(&m->config, &c);
}

static int start(void **)
{
	static struct config c;

	m = shm_create();
	if (m == nullptr || !fixture_folder_make() || !fixture_file("marks", 0, marks))
		return -1;
	memset(&c, 0, sizeof(c));
	(void)snprintf(c.cluster_name, sizeof(c.cluster_name), "demo");
	c.own_node_id = 7;
	c.policy.arbiter_count = ARBITERS;
	for (uint32_t i = 0; i < ARBITERS; i++)
		(void)snprintf(c.arbiter[i].name, NAME_SIZE, "san%u", i);
	LATEST_PUT(&m->config, &c);
	log_init(m, PROC_CHECKS);
	arbhook_open(&h, m);
	now_ms = 1000;
	return 0;
}

static int end(void **)
{
	checkrun_drop(&h.run);
	while (waitpid(-1, nullptr, 0) > 0)
		;
	(void)fixture_folder_remove();
	return 0;
}

/* Take `count` samples while the decider reports that the `silent` arbiters do not answer. */
static void sample(uint32_t count, uint32_t silent)
{
	static struct arb_status s;

	memset(&s, 0, sizeof(s));
	s.arbiter_count = ARBITERS;
	s.policy.hold_ms = 450;
	for (uint32_t i = 0; i < ARBITERS; i++) {
		s.disk[i].phase = DISK_BEATING;
		s.disk[i].shared = true;
		s.disk[i].beat_age_ms = (silent >> i & 1) != 0 ? 450 : 100;
	}
	for (uint32_t i = 0; i < count; i++) {
		LATEST_PUT(&m->report, &s);
		atomic_store(&m->report_done, atomic_load(&m->report_wanted));
		now_ms += ARBHOOK_SAMPLE_MS;
		arbhook_round(&h, now_ms);
	}
}

/* Run until no program runs and none is due. returns: what the program has written so far. */
static const char *hook_output(void)
{
	uint64_t end_ms = clock_now_ms() + END_MS;
	FILE *f;

	while (h.run.pid != 0 && clock_now_ms() < end_ms) {
		struct timespec t = { .tv_nsec = 2000000 };

		arbhook_round(&h, now_ms);
		(void)nanosleep(&t, nullptr);
	}
	assert_int_equal(h.run.pid, 0);
	f = fopen(marks, "re");
	assert_non_null(f);
	text[fread(text, 1, sizeof(text) - 1, f)] = 0;
	(void)fclose(f);
	return text;
}

static void the_program_is_run_for_a_loss_and_for_the_return(void **)
{
	configure("");
	sample(3, 0);
	assert_string_equal(hook_output(), "");
	sample(3, 2);
	assert_string_equal(hook_output(), "two words: san1 lost, 1 of 3, demo 7\n");
	sample(5, 2);
	sample(3, 0);
	assert_string_equal(hook_output(), "two words: san1 lost, 1 of 3, demo 7\n"
					   "two words: san1 back, 0 of 3, demo 7\n");
}

static void a_short_pause_is_no_loss(void **)
{
	configure("");
	sample(3, 0);
	for (int i = 0; i < 5; i++) {
		sample(1, 7);
		sample(1, 0);
	}
	assert_string_equal(hook_output(), "");
}

static void an_arbiter_that_is_not_there_at_the_start_is_lost_after_a_while(void **)
{
	configure("");
	sample(ARBHOOK_SAMPLES_AT_START, 4);
	assert_string_equal(hook_output(), "");
	sample(1, 4);
	assert_string_equal(hook_output(), "two words: san2 lost, 1 of 3, demo 7\n");
}

/* If an arbiter changes while the program runs, only its final state is reported, if at all. */
static void one_runs_at_a_time(void **)
{
	char go[BLKDEV_PATH_SIZE];

	configure("mkdir \"$0.lock\" || exit 1\n"
		  "while [ ! -e \"${0%/*}/go\" ]; do sleep 0.02; done\nrmdir \"$0.lock\"");
	sample(3, 0);
	sample(3, 3);
	sample(3, 2);
	sample(3, 3);
	sample(3, 6);
	assert_true(fixture_file("go", 0, go));
	assert_string_equal(hook_output(), "two words: san0 lost, 2 of 3, demo 7\n"
					   "two words: san0 back, 2 of 3, demo 7\n"
					   "two words: san1 lost, 2 of 3, demo 7\n"
					   "two words: san2 lost, 2 of 3, demo 7\n");
}

static void a_program_that_hangs_is_killed(void **)
{
	struct log_record r;

	configure("sleep 60");
	h.timeout_ms = 200;
	sample(3, 0);
	sample(3, 1);
	assert_string_equal(hook_output(), "");
	assert_int_not_equal(queue_take(&m->log_lines[PROC_CHECKS].queue, &r, sizeof(r)), 0);
	assert_non_null(strstr(r.text, "on_arbiter arbiter=san0: timed out after "));
}

static void a_silent_decider_causes_no_event(void **)
{
	configure("");
	sample(3, 0);
	sample(1, 7);
	for (int i = 0; i < 20; i++) {
		now_ms += ARBHOOK_SAMPLE_MS;
		arbhook_round(&h, now_ms);
	}
	assert_string_equal(hook_output(), "");
}

static void a_restarted_process_reports_nothing_twice(void **)
{
	configure("");
	sample(3, 0);
	sample(3, 1);
	(void)hook_output();
	arbhook_open(&h, m);
	sample(20, 1);
	assert_string_equal(hook_output(), "two words: san0 lost, 1 of 3, demo 7\n");
	sample(3, 0);
	assert_string_equal(hook_output(), "two words: san0 lost, 1 of 3, demo 7\n"
					   "two words: san0 back, 0 of 3, demo 7\n");
}

static void without_a_program_nobody_is_asked(void **)
{
	for (int i = 0; i < 5; i++)
		arbhook_round(&h, now_ms += ARBHOOK_SAMPLE_MS);
	assert_int_equal(atomic_load(&m->report_wanted), 0);
	assert_true(arbhook_due_ms(&h) == UINT64_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_program_is_run_for_a_loss_and_for_the_return,
						start, end),
		cmocka_unit_test_setup_teardown(a_short_pause_is_no_loss, start, end),
		cmocka_unit_test_setup_teardown(
			an_arbiter_that_is_not_there_at_the_start_is_lost_after_a_while, start,
			end),
		cmocka_unit_test_setup_teardown(one_runs_at_a_time, start, end),
		cmocka_unit_test_setup_teardown(a_program_that_hangs_is_killed, start, end),
		cmocka_unit_test_setup_teardown(a_silent_decider_causes_no_event, start, end),
		cmocka_unit_test_setup_teardown(a_restarted_process_reports_nothing_twice, start,
						end),
		cmocka_unit_test_setup_teardown(without_a_program_nobody_is_asked, start, end),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
