/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Answers of a daemon. The deciding code makes them over a disk in memory, the production codec
 * encodes and decodes them, and qarbctl's own code shows them.
 */
#ifndef QARB_TESTS_FIXTURE_STATUS_H
#define QARB_TESTS_FIXTURE_STATUS_H

#include "fixture_arb.h"
#include "fixture_tool.h"
#include "qarbctl/health/health.h"
#include "qarbctl/show/show.h"

static struct ipc_response shown;

/* Print the answer of node index i to a request of this type. */
static inline void ask(struct lab *l, uint32_t i, enum ipc_type type)
{
	static struct ipc_response r;
	static uint8_t message[IPCWIRE_RESPONSE_SIZE];
	struct ipc_status *s = &r.status;
	size_t size;

	memset(&r, 0, sizeof(r));
	r.type = type;
	(void)snprintf(s->cluster_name, sizeof(s->cluster_name), "demo <&\"");
	arb_report(&l->node[i].arb, l->now_ms, &s->arb);
	s->node_count = l->count;
	for (uint32_t k = 0; k < l->count; k++) {
		s->node[k].node_id = k + 1;
		s->node[k].votes = 1;
		(void)snprintf(s->node[k].name, NAME_SIZE, "n%u", k + 1);
	}
	for (uint32_t k = 0; k < s->arb.arbiter_count; k++) {
		(void)snprintf(s->disk[k].name, NAME_SIZE, "san%u", k + 1);
		(void)snprintf(s->disk[k].label, NAME_SIZE, "label");
		(void)snprintf(s->disk[k].device, sizeof(s->disk[k].device), "/dev/disk/by-id/x");
		s->disk[k].write.count = 7;
		s->disk[k].write.max_us = 1234;
	}
	size = ipcwire_encode_response(&r, message, sizeof(message));
	assert_int_not_equal(size, 0);
	assert_int_equal(ipcwire_decode_response(message, size, &shown), RC_OK);
}

static inline int show(int argc, char **argv)
{
	enum command_form form = argc > 1 && strcmp(argv[1], "xml") == 0 ? FORM_XML : FORM_JSON;

	if (argc > 1 && strcmp(argv[1], "env") == 0)
		form = FORM_ENV;
	if (argc > 1 && strcmp(argv[1], "prometheus") == 0)
		status_prometheus(health_judge(&shown));
	else if (argc == 1 && shown.type == IPC_WHY)
		why_print(&shown);
	else if (argc == 1)
		status_print(health_judge(&shown));
	else if (shown.type == IPC_WHY)
		why_emit(&shown, form);
	else
		status_emit(health_judge(&shown), form);
	return 0;
}

/* Starting a validator is slow. So answers are saved, and validated together at the end. */
static inline void save_for_validation(const char *form)
{
	static unsigned count;
	char from[BLKDEV_PATH_SIZE], to[BLKDEV_PATH_SIZE], name[32];

	assert_int_equal(call(show, "show", form, nullptr), 0);
	(void)snprintf(name, sizeof(name), "%u.%s", count++, form);
	fixture_path("out", from);
	fixture_path(name, to);
	assert_int_equal(rename(from, to), 0);
}

/* A program that saves answers has this as its last test. */
static inline void all_answers_match_their_schemas(void **)
{
	char directory[BLKDEV_PATH_SIZE];

	fixture_path("", directory);
	assert_int_equal(setenv("SAVED", directory, 1), 0);
	assert_int_equal(setenv("COMMAND", shown.type == IPC_WHY ? "why" : "status", 1), 0);
	assert_int_equal(
		system("failed=0; for form in xml json; do "
		       "tests/tools/schema-validate $form $COMMAND \"$SAVED\"*.$form || failed=1; "
		       "rm -f \"$SAVED\"*.$form; done; exit $failed"),
		0);
}

/* Print both forms for programs and then the text, which stays in `out`. */
static inline void show_all_forms(void)
{
	save_for_validation("xml");
	save_for_validation("json");
	assert_int_equal(call(show, "show", nullptr), 0);
}

static inline void assert_printed(const char *phrase)
{
	if (strstr(out, phrase) == nullptr)
		fail_msg("no '%s' in:\n%s", phrase, out);
}

static inline void assert_not_printed(const char *phrase)
{
	if (strstr(out, phrase) != nullptr)
		fail_msg("'%s' in:\n%s", phrase, out);
}

/* Put all nodes of the fixture into one ring that is granted to all of them. */
static inline void ring_of_all(struct lab *l, uint64_t seq)
{
	static const uint32_t all[ARBS_MAX] = { 1, 2, 3, 4 };

	for (uint32_t i = 0; i < l->count; i++) {
		if (!l->node[i].up)
			lab_start(l, i, 100 + i);
	}
	for (uint32_t i = 0; i < l->count; i++)
		lab_view(l, i, seq, all, l->count);
	lab_run(l, 4000);
	for (uint32_t i = 0; i < l->count; i++)
		assert_int_equal(l->node[i].last_poll, ANSWER_YES);
}

#endif
