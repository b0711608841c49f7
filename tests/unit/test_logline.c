/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The table of log events, and the log lines that are made from it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "wire/logline.h"
#include "wire/trace/line.h"

static char line[LOGLINE_SIZE];
static struct config config;
static struct log_event_record record;

/* The slots are not in the order of the node ids, and node 30 has no name. */
static int make_cluster(void **)
{
	config = (struct config){ .nodes = { .count = 3, .node_id = { 1, 26, 30 } },
				  .node_name = { "alpha", "beta" },
				  .arbiter[0].name = "san1" };
	record = (struct log_event_record){ .ring = { .seq = 30, .node_id = 26 },
					    .map = { 3, { 26, 1, 30 } } };
	return 0;
}

static enum log_level render_event(struct log_event e)
{
	record.log = e;
	logline_format(line, &record, &config);
	return logline_type(&e)->level;
}

static enum log_level render(enum log_event_id id, uint64_t a, uint64_t b)
{
	return render_event((struct log_event){ .id = id, .a = a, .b = b });
}

static void every_event_has_its_own_words(void **)
{
	for (int i = 0; i < LOG_EVENT_COUNT; i++) {
		for (int k = 0; k < i; k++) {
			assert_string_not_equal(log_event_types[i].word, log_event_types[k].word);
			assert_string_not_equal(tracename_log_event[i], tracename_log_event[k]);
		}
	}
}

static void every_reason_has_a_word(void **)
{
	for (uint64_t reason = 0; reason < REASON_COUNT; reason++) {
		(void)render(LOG_VOTE_NO, 4, reason);
		assert_ptr_equal(line + strspn(line, "abcdefghijklmnopqrstuvwxyz-=4 ") + 1,
				 strstr(line, "this node has no vote: "));
	}
}

static bool has_key(const struct log_event_type *type, const char *key)
{
	for (int i = 0; i < LOG_EVENT_VALUES; i++)
		if (type->value[i].key != nullptr && strcmp(type->value[i].key, key) == 0)
			return true;
	return strcmp(key, "arbiter") == 0 && (type->flags & PER_ARBITER) != 0;
}

static void sentences_use_only_the_keys_of_their_event(void **)
{
	for (int i = 0; i < LOG_EVENT_COUNT; i++) {
		const char *at = log_event_types[i].sentence;

		assert_true(strlen(at) > 10);
		for (; (at = strchr(at, '{')) != nullptr; at++) {
			char key[32];
			char end;

			if (sscanf(at, "{%31[a-z_]%c", key, &end) != 2 || end != '}' ||
			    !has_key(&log_event_types[i], key))
				fail_msg("%s has no value for %s", log_event_types[i].word, at);
		}
	}
}

static void a_node_without_a_slot_is_an_error_and_its_end_is_none(void **)
{
	assert_int_equal(render(LOG_SLOTS_FULL, 65, 64), LEVEL_ERR);
	assert_non_null(strstr(line, "no-slot-free"));
	assert_non_null(strstr(line, " arbiter=san1 for_node=65 slots=64"));
	assert_int_equal(render(LOG_SLOTS_FULL, 0, 64), LEVEL_NOTICE);
	assert_null(strstr(line, "no-slot-free"));
	assert_non_null(strstr(line, "every-node-has-a-slot arbiter=san1"));
	assert_null(strstr(line, "for_node"));
}

static void the_leader_that_is_gone_is_not_called_node_0(void **)
{
	assert_int_equal(render(LOG_LEADER, 2, 7), LEVEL_NOTICE);
	assert_string_equal(line,
			    "leader arbiter=san1 node=2 ballot=7 msg=\"node 2 is the leader\"");
	assert_int_equal(render(LOG_LEADER, 0, 8), LEVEL_NOTICE);
	assert_string_equal(line,
			    "no-leader arbiter=san1 ballot=8 msg=\"no node is the leader now\"");
}

/* The daemon resumes automatically, and a restart would make it forget the rollback. */
static void a_rollback_does_not_ask_for_a_restart(void **)
{
	assert_int_equal(render(LOG_DISK_ROLLED_BACK, 1, 0), LEVEL_CRIT);
	assert_non_null(strstr(line, "disk-shows-an-older-state"));
	assert_null(strstr(line, "restart"));
}

static void sentences_name_nodes_and_print_rings_as_corosync_does(void **)
{
	static const struct {
		struct log_event event;
		const char *line;
	} cases[] = {
		{ { LOG_VOTE_YES, 30, 0, 0, 0 },
		  "vote-yes ring=30 msg=\"this node has the vote (ring 1a.1e)\"" },
		/* The representative of another ring is not known. */
		{ { LOG_VOTE_YES, 26, 0, 0, 0 },
		  "vote-yes ring=26 msg=\"this node has the vote\"" },
		{ { LOG_GRANTED, 1, 11, 0x5, 30 },
		  "granted arbiter=san1 ballot=1 k=11 slots=0x5 ring=30 "
		  "msg=\"the vote is granted to beta, node 30 (ring 1a.1e)\"" },
		{ { LOG_PEER_DEAD, 1, 2258, 0, 0 },
		  "peer-dead arbiter=san1 node=1 silent_ms=2258 "
		  "msg=\"alpha counts as dead: no heartbeat for 2.2 s\"" },
		{ { LOG_DISK_LOST, 999, 0, 0, 0 },
		  "disk-lost arbiter=san1 last_beat_ms=999 "
		  "msg=\"arbiter 'san1' is lost: no answer for 999 ms\"" },
		{ { LOG_DISK_ROLLED_BACK, 1, 0, 0, 0 },
		  "disk-shows-an-older-state: the arbiter is not used until the newer state is "
		  "back arbiter=san1 slot=1 "
		  "msg=\"arbiter 'san1' has gone back to an older state of the slot of alpha\"" },
		{ { LOG_EVICT_ORDERED, 26, 0xab, EVICT_DEAD, 0 },
		  "eviction-ordered node=26 incarnation=0xab why=\"dead on the disks\" "
		  "msg=\"this node asks Pacemaker to fence beta (dead on the disks)\"" },
		{ { LOG_SLOT_GIVEN, 0, 2, 26, 0 },
		  "slot-given arbiter=san1 node=0 slot=2 before=26 "
		  "msg=\"beta has no slot any more\"" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		(void)render_event(cases[i].event);
		assert_string_equal(line, cases[i].line);
	}
}

/* A qnetd is not opened, and can end a connection while it still answers. */
static void a_qnetd_has_sentences_of_its_own(void **)
{
	config.policy.qnetd = true;
	(void)render(LOG_DISK_OPENED, 0, 0);
	assert_non_null(strstr(line, "\"this node has logged in to the qnetd\""));
	(void)render(LOG_DISK_LOST, 12, 0);
	assert_non_null(strstr(line, "the qnetd has ended, 12 ms after its last answer\""));
	(void)render(LOG_DISK_BACK, 2500, 0);
	assert_non_null(strstr(line, "logged in to the qnetd again after 2.5 s\""));
	(void)render(LOG_VOTE_YES, 26, 0);
	assert_non_null(strstr(line, "\"this node has the vote\""));
	config.policy.qnetd = false;
}

/* The phrases by which `qarbctl timeline` sorts qarbd's lines. */
static size_t timeline_kind(const char *text)
{
	static const char *const phrases[] = { "vote-", "grant", "peer-", "disk-", "eviction-" };
	size_t i = 0;

	while (i < ARRAY_SIZE(phrases) && strstr(text, phrases[i]) == nullptr)
		i++;
	return i;
}

static void a_sentence_does_not_change_how_the_timeline_reads_the_line(void **)
{
	for (int id = 0; id < LOG_EVENT_COUNT; id++) {
		for (uint64_t value = 0; value < EVICT_GATE_COUNT; value++) {
			size_t kind;

			(void)render_event((struct log_event){ (enum log_event_id)id, value, value,
							       value, value });
			kind = timeline_kind(line);
			line[strstr(line, SENTENCE_KEY) - line] = 0;
			assert_int_equal(kind, timeline_kind(line));
		}
	}
}

static void long_names_with_quotes_cost_no_key_and_do_not_end_the_sentence(void **)
{
	config.nodes.count = record.map.count = NODES_MAX;
	memset(config.arbiter[0].name, 'a', NAME_SIZE - 1);
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		config.nodes.node_id[i] = record.map.node_id[i] = UINT32_MAX - NODES_MAX + 1 + i;
		memset(config.node_name[i], i % 2 == 0 ? '"' : '\\', NAME_SIZE - 1);
	}
	for (int id = 0; id < LOG_EVENT_COUNT; id++) {
		const struct log_event_type *type = &log_event_types[id];
		const char *sentence;

		(void)render_event((struct log_event){ (enum log_event_id)id, UINT32_MAX,
						       UINT32_MAX, UINT64_MAX, UINT64_MAX });
		assert_memory_equal(line, type->word, strlen(type->word));
		sentence = strstr(line, SENTENCE_KEY) + strlen(SENTENCE_KEY);
		assert_string_equal(sentence + strcspn(sentence, "\"\\{"), "\"");
		for (int i = 0; i < LOG_EVENT_VALUES && type->value[i].key != nullptr; i++) {
			char key[40];

			(void)snprintf(key, sizeof(key), " %s=", type->value[i].key);
			assert_non_null(strstr(line, key));
		}
		/* The keys were not cut off. */
		assert_in_range(sentence - line, 1, SENTENCE_SIZE - 1);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(every_event_has_its_own_words, make_cluster),
		cmocka_unit_test_setup(every_reason_has_a_word, make_cluster),
		cmocka_unit_test_setup(sentences_use_only_the_keys_of_their_event, make_cluster),
		cmocka_unit_test_setup(a_node_without_a_slot_is_an_error_and_its_end_is_none,
				       make_cluster),
		cmocka_unit_test_setup(the_leader_that_is_gone_is_not_called_node_0, make_cluster),
		cmocka_unit_test_setup(a_rollback_does_not_ask_for_a_restart, make_cluster),
		cmocka_unit_test_setup(sentences_name_nodes_and_print_rings_as_corosync_does,
				       make_cluster),
		cmocka_unit_test_setup(a_qnetd_has_sentences_of_its_own, make_cluster),
		cmocka_unit_test_setup(a_sentence_does_not_change_how_the_timeline_reads_the_line,
				       make_cluster),
		cmocka_unit_test_setup(
			long_names_with_quotes_cost_no_key_and_do_not_end_the_sentence,
			make_cluster),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
