/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl status --output-as=prometheus` for real states. */
#include "fixture_status.h"
#include "client/outagefile.h"
#include "qarbctl/status/text.h"

/* name{label="value",...} number: every line, and every name is described once before it is used.
 */
static void a_line_of_prometheus(const char *line, char *last, size_t size)
{
	char name[64] = "";
	int at = 0;
	double value;
	char rest;

	if (strncmp(line, "# HELP ", 7) == 0) {
		assert_int_equal(sscanf(line, "# HELP %63[a-z_] %c", name, &rest), 2);
		(void)snprintf(last, size, "%s", name);
		return;
	}
	if (strncmp(line, "# TYPE ", 7) == 0) {
		assert_int_equal(sscanf(line, "# TYPE %63[a-z_] %c", name, &rest), 2);
		assert_int_equal(rest, strstr(name, "_total") != nullptr ? 'c' : 'g');
		assert_string_equal(name, last);
		return;
	}
	assert_int_equal(sscanf(line, "%63[a-z_]%n", name, &at), 1);
	assert_string_equal(name, last);
	if (line[at] == '{') {
		const char *end = strstr(line + at, "} ");

		assert_non_null(end);
		at = (int)(end - line) + 1;
	}
	if (sscanf(line + at, " %lf%c", &value, &rest) != 1)
		fail_msg("no number: %s", line);
}

#define WRITER " node=n1 unix_ms=1"
#define BACK(service, host, kind)                                                                  \
	"outage-back service=" service " from=n2 host=" host " kind=" kind                         \
	" least_ms=500 most_ms=2250 after=0x1 run=0x2 call=1" WRITER " format=1\n"

static void only_the_node_on_which_a_service_resumes_counts_its_outage(void **)
{
	static const char *const lines[] = {
		"outage-head file=1 watching=1" WRITER " boot=0x1 now_ms=1 format=1\n",
		"outage-total service=app planned=0,0,0 failure=2,100,7000 unknown=0,0,0" WRITER
		" format=1\n",
		BACK("app", "n1", "node-lost"),
		BACK("app", "n2", "node-lost"),
		BACK("app", "n1", "unmanaged"),
		BACK("a\"b", "n1", "standby"),
	};
	struct lab *l = lab_new(2);
	char path[BLKDEV_PATH_SIZE];
	const char *text = "";

	for (size_t i = 0; i < ARRAY_SIZE(lines); i++)
		text = text_make("%s%s", text, lines[i]);
	assert_true(fixture_file("outages", 0, path) && fixture_put(path, text, strlen(text), 0));
	outagefile_path = text_make("%s", path);
	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	assert_int_equal(call(show, "show", "prometheus", nullptr), 0);
	assert_printed("service=\"app\",class=\"failure\"} 3\n");
	assert_printed("service=\"app\",class=\"unknown\"} 0\n");
	assert_printed("service=\"app\",class=\"failure\",bound=\"least\"} 0.600\n");
	assert_printed("service=\"app\",class=\"failure\",bound=\"most\"} 9.250\n");
	assert_printed("service=\"a\\\"b\",class=\"planned\"} 1\n");
	assert_int_equal(unlink(path), 0);
	free(l);
}

static void prometheus_gets_numbers_with_their_names(void **)
{
	struct lab *l = lab_new(2);
	char last[64] = "";

	ring_of_all(l, 5);
	ask(l, 0, IPC_STATUS);
	(void)snprintf(shown.status.disk[0].name, NAME_SIZE, "a\"b\\c");
	assert_int_equal(call(show, "show", "prometheus", nullptr), 0);
	assert_printed("qarb_vote 1\n");
	assert_printed("qarb_arbiter_granting{arbiter=\"a\\\"b\\\\c\"} 1\n");
	assert_printed("qarb_node_live{arbiter=\"a\\\"b\\\\c\",node_id=\"2\",node=\"n2\"} 1\n");
	assert_printed("qarb_attention{level=\"error\"} 0\n");
	assert_printed("qarb_disk_latency_microseconds{arbiter=\"a\\\"b\\\\c\",op=\"write\","
		       "quantile=\"1\"} "
		       "1234\n");
	assert_printed(
		"qarb_disk_latency_seconds{arbiter=\"a\\\"b\\\\c\",op=\"write\",quantile=\"1\"} "
		"0.001234\n");
	for (char *line = strtok(out, "\n"); line != nullptr; line = strtok(nullptr, "\n"))
		a_line_of_prometheus(line, last, sizeof(last));
	free(l);
}

/* The disk stays open, so its phase does not show the loss. */
static void an_arbiter_that_was_lost_is_not_usable(void **)
{
	struct lab *l = lab_new(2);

	ring_of_all(l, 5);
	for (int usable = 0; usable <= 1; usable++) {
		char line[80];

		l->node[0].path = usable;
		lab_run(l, 5000);
		ask(l, 0, IPC_STATUS);
		assert_int_equal(call(show, "show", "prometheus", nullptr), 0);
		(void)snprintf(line, sizeof(line), "qarb_arbiter_usable{arbiter=\"san1\"} %d\n",
			       usable);
		assert_printed(line);
		(void)snprintf(line, sizeof(line),
			       "qarb_node_live{arbiter=\"san1\",node_id=\"2\",node=\"n2\"} %d\n",
			       usable);
		assert_printed(line);
		save_for_validation("json");
		assert_printed(usable ? "\"usable\": true" : "\"usable\": false");
	}
	/* Reads hang, or writes fail at once. */
	shown.status.arb.disk[0].beat_age_ms = 25000;
	show_all_forms();
	assert_printed("san1 (/dev/disk/by-id/x): no heartbeat");
	free(l);
}

static void every_released_metric_is_still_there(void **)
{
	static const char *const released[] = { "stale",
						"vote",
						"quorate",
						"registered",
						"arbiters",
						"arbiters_granting",
						"fit",
						"outdone",
						"score",
						"score_needed",
						"score_possible",
						"arbiter_granting",
						"arbiter_hold_left_seconds",
						"arbiter_usable",
						"arbiter_beat_age_seconds",
						"arbiter_leader_node_id",
						"arbiter_decision_age_seconds",
						"node_live",
						"node_available",
						"node_silent_seconds",
						"node_weight",
						"node_fit",
						"node_score",
						"disk_latency_seconds",
						"disk_latency_microseconds",
						"attention" };
	struct lab *l = lab_ring_of_two();

	ask(l, 0, IPC_STATUS);
	assert_int_equal(call(show, "show", "prometheus", nullptr), 0);
	for (size_t i = 0; i < ARRAY_SIZE(released); i++) {
		char line[80];

		(void)snprintf(line, sizeof(line), "# TYPE qarb_%s gauge\nqarb_%s", released[i],
			       released[i]);
		assert_printed(line);
	}
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_the_node_on_which_a_service_resumes_counts_its_outage),
		cmocka_unit_test(prometheus_gets_numbers_with_their_names),
		cmocka_unit_test(an_arbiter_that_was_lost_is_not_usable),
		cmocka_unit_test(every_released_metric_is_still_there),
		cmocka_unit_test(all_answers_match_their_schemas),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
