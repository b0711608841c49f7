/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of log events, and the log lines that are made from it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "qarbd/service/log_sink.h"
#include "wire/traceline.h"

static char line[512];

static enum log_level render(enum log_event_id id, uint64_t a, uint64_t b)
{
	static struct config c;
	struct log_event_record r;

	memset(&r, 0, sizeof(r));
	(void)snprintf(c.arbiter[0].name, NAME_SIZE, "san1");
	r.log.id = id;
	r.log.a = a;
	r.log.b = b;
	return render_log_event(&r, &c, line, sizeof(line));
}

static void every_event_has_its_own_words(void **state)
{
	(void)state;
	for (int i = 0; i < LOG_EVENT_COUNT; i++) {
		for (int k = 0; k < i; k++) {
			assert_string_not_equal(log_event_types[i].word, log_event_types[k].word);
			assert_string_not_equal(tracename_log_event[i], tracename_log_event[k]);
		}
	}
}

static void every_reason_has_a_word(void **state)
{
	(void)state;
	for (uint64_t reason = 0; reason < REASON_COUNT; reason++) {
		(void)render(LOG_VOTE_NO, 4, reason);
		assert_int_equal(strspn(line, "abcdefghijklmnopqrstuvwxyz-=4 "), strlen(line));
	}
}

static bool has_key(const struct log_event_type *type, const char *key)
{
	for (int i = 0; i < LOG_EVENT_VALUES; i++)
		if (type->value[i].key != NULL && strcmp(type->value[i].key, key) == 0)
			return true;
	return strcmp(key, "arbiter") == 0 && (type->flags & PER_ARBITER) != 0;
}

static void timeline_texts_use_only_the_keys_of_their_event(void **state)
{
	(void)state;
	for (int i = 0; i < LOG_EVENT_COUNT; i++) {
		const char *at = log_event_types[i].timeline.text;

		for (; at != NULL && (at = strchr(at, '{')) != NULL; at++) {
			char key[32];
			char end;

			if (sscanf(at, "{%31[a-z_]%c", key, &end) != 2 || end != '}' ||
			    !has_key(&log_event_types[i], key))
				fail_msg("%s has no value for %s", log_event_types[i].word, at);
		}
	}
}

static void a_node_without_a_slot_is_an_error_and_its_end_is_none(void **state)
{
	(void)state;
	assert_int_equal(render(LOG_SLOTS_FULL, 65, 64), LEVEL_ERR);
	assert_non_null(strstr(line, "no-slot-free"));
	assert_non_null(strstr(line, " arbiter=san1 for_node=65 slots=64"));
	assert_int_equal(render(LOG_SLOTS_FULL, 0, 64), LEVEL_NOTICE);
	assert_null(strstr(line, "no-slot-free"));
	assert_non_null(strstr(line, "every-node-has-a-slot arbiter=san1"));
	assert_null(strstr(line, "for_node"));
}

static void the_leader_that_is_gone_is_not_called_node_0(void **state)
{
	(void)state;
	assert_int_equal(render(LOG_LEADER, 2, 7), LEVEL_NOTICE);
	assert_string_equal(line, "leader arbiter=san1 node=2 ballot=7");
	assert_int_equal(render(LOG_LEADER, 0, 8), LEVEL_NOTICE);
	assert_string_equal(line, "no-leader arbiter=san1 ballot=8");
}

/* The daemon resumes automatically, and a restart would make it forget the rollback. */
static void a_rollback_does_not_ask_for_a_restart(void **state)
{
	(void)state;
	assert_int_equal(render(LOG_DISK_ROLLED_BACK, 1, 0), LEVEL_CRIT);
	assert_non_null(strstr(line, "disk-shows-an-older-state"));
	assert_null(strstr(line, "restart"));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_event_has_its_own_words),
		cmocka_unit_test(every_reason_has_a_word),
		cmocka_unit_test(timeline_texts_use_only_the_keys_of_their_event),
		cmocka_unit_test(a_node_without_a_slot_is_an_error_and_its_end_is_none),
		cmocka_unit_test(the_leader_that_is_gone_is_not_called_node_0),
		cmocka_unit_test(a_rollback_does_not_ask_for_a_restart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
