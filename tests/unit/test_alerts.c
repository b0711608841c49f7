/* SPDX-License-Identifier: GPL-2.0-or-later */
/* monitoring/qarb-alerts.yml in promtool, with the metrics that qarbctl prints for real states. */
#include <limits.h>

#include "fixture_health.h"
#include "fixture_skip.h"
#include "qarbctl/shared/ctl.h"

#define CONF(accept)                                                                               \
	"totem {\ncluster_name: web\n}\nquorum {\ndevice {\nqarb {\naccept: " accept "\n}\n}\n}\n"
#define DO_HEALTH "'qarbctl health' on a node shows the problem and what to do."
#define DO_CHECK "Check that the node is up, and that its cron job and its node exporter work."

/* The metrics are scraped each minute, and the alerts are judged at the end. */
enum { MINUTES = 20 };

static const struct alert {
	const char *name, *severity, *description;
} alerts[] = {
	{ "QarbClusterCritical", "critical", DO_HEALTH },
	{ "QarbClusterAtRisk", "warning", DO_HEALTH },
	{ "QarbMetricsMissing", "critical", DO_CHECK },
};
static const struct alert *const critical = &alerts[0], *const at_risk = &alerts[1];
static const struct alert *const missing = &alerts[2];

static char path[BLKDEV_PATH_SIZE];
static FILE *input;
static const struct health *judged;

void __wrap_detect_this_node(struct health *h);
[[gnu::alias("__wrap_detect_this_node")]]
void __wrap_detect_links(struct health *h);
[[gnu::alias("__wrap_detect_this_node")]]
void __wrap_detect_cib(struct health *h);
[[gnu::alias("__wrap_detect_this_node")]]
void __wrap_detect_failed_actions(struct health *h);
[[gnu::alias("__wrap_detect_this_node")]]
void __wrap_detect_unmanaged(struct health *h);

void __wrap_detect_this_node(struct health *)
{
}

static void begin(void)
{
	char rules[PATH_MAX];

	assert_non_null(realpath("monitoring/qarb-alerts.yml", rules));
	fixture_path("conf", path);
	input = fopen(path, "we");
	assert_non_null(input);
	(void)fprintf(input, "rule_files: ['%s']\ntests:\n- interval: 1m\n  input_series:\n",
		      rules);
}

static int show_metrics(int, char **)
{
	status_prometheus_up(judged->s->node_count != 0);
	if (judged->s->node_count != 0)
		status_prometheus(judged);
	else
		status_prometheus_problem(judged);
	return 0;
}

/* The node exporter of node n publishes these metrics from minute `from` up to minute `until`. */
static void publish(uint32_t n, const struct health *h, uint32_t from, uint32_t until)
{
	judged = h;
	assert_int_equal(call(show_metrics, "show", nullptr), 0);
	for (char *line = strtok(out, "\n"); line != nullptr; line = strtok(nullptr, "\n")) {
		int name = (int)strcspn(line, "{ ");
		const char *value = strrchr(line, ' ');
		int labels = line[name] == '{' ? (int)(value - line) - name - 2 : 0;

		if (line[0] != '#')
			(void)fprintf(input,
				      "  - {series: '%.*s{instance=\"n%u\",%.*s}', values: "
				      "'%s%s+0x%u'}\n",
				      name, line, n, labels, line + name + 1,
				      from != 0 ? text_make("_x%u", from) : "", value,
				      until - from);
	}
}

/* in: times, of the file in each minute, in promtool's notation. */
static void write_file(uint32_t n, const char *times)
{
	(void)fprintf(input,
		      "  - {series: "
		      "'node_textfile_mtime_seconds{instance=\"n%u\",file=\"/dir/qarb.prom\"}', "
		      "values: '%s'}\n",
		      n, times);
}

static const struct health *examine(struct lab *l, uint32_t n)
{
	cluster_ask(l, n - 1, 0);
	return health_examine(&shown);
}

static void publish_always(uint32_t n, const struct health *h)
{
	publish(n, h, 0, MINUTES);
	write_file(n, text_make("0+60x%u", MINUTES));
}

static void publish_both(struct lab *l)
{
	publish_always(1, examine(l, 1));
	publish_always(2, examine(l, 2));
}

/* in: only, the one alert that fires, or nullptr. */
static void expect(const struct alert *only, const char *summary)
{
	(void)fputs("  alert_rule_test:\n", input);
	for (const struct alert *a = alerts; a < alerts + ARRAY_SIZE(alerts); a++) {
		(void)fprintf(input, "  - eval_time: %um\n    alertname: %s\n", MINUTES, a->name);
		if (a != only)
			continue;
		(void)fprintf(input,
			      "    exp_alerts:\n    - exp_labels: {severity: %s%s}\n"
			      "      exp_annotations: {summary: \"%s\", description: \"%s\"}\n",
			      a->severity,
			      strstr(summary, "Cluster web") != nullptr ? ", cluster: web" : "",
			      summary, a->description);
	}
	assert_int_equal(fclose(input), 0);
	assert_int_equal(setenv("INPUT", path, 1), 0);
	assert_int_equal(system("said=$(promtool test rules \"$INPUT\" 2>&1) || ! echo \"$said\""),
			 0);
}

static struct lab *new_cluster(uint32_t count)
{
	if (system("command -v promtool >/dev/null") != 0)
		skip_because("needs promtool");
	files.corosync_conf = nullptr;
	begin();
	return cluster_new((struct shape){ .nodes = 2, .arbiters = count });
}

static void cut_arbiter(struct lab *l)
{
	cluster_cut(0, 0, NO_ANSWER);
	cluster_cut(1, 0, NO_ANSWER);
	lab_run(l, 120000);
}

static void a_healthy_cluster_raises_none(void **)
{
	struct lab *l = new_cluster(1);

	publish_both(l);
	expect(nullptr, nullptr);
	free(l);
}

static void a_lost_arbiter_raises_one_unless_it_is_accepted(void **)
{
	struct lab *l = new_cluster(1);

	cut_arbiter(l);
	publish_both(l);
	expect(critical, "Cluster web: witness-silent");
	begin();
	files.corosync_conf = CONF("witness-silent");
	publish_both(l);
	expect(nullptr, nullptr);
	free(l);
}

static void one_of_three_arbiters_raises_a_warning(void **)
{
	struct lab *l = new_cluster(3);

	cut_arbiter(l);
	publish_both(l);
	expect(at_risk, "Cluster web: witness-silent");
	free(l);
}

static void a_dead_node_raises_one_with_the_services_that_are_down(void **)
{
	static const char *const down[] = { "web", "db" };
	static struct health outage;
	struct lab *l = new_cluster(1);

	publish(2, examine(l, 2), 0, 1);
	power_off(l, 1);
	lab_run(l, 14000);
	outage = *examine(l, 1);
	outage.down = down;
	outage.down_count = ARRAY_SIZE(down);
	publish_always(1, &outage);
	assert_true(outage.services_checked);
	expect(critical, "Cluster web: node-down; down: db web");
	free(l);
}

static void a_node_without_qarbd_raises_one(void **)
{
	const struct ctl_reply reply = { COMMAND_FAILED, .message = "qarbd does not answer" };
	struct lab *l = new_cluster(1);

	publish_always(1, examine(l, 1));
	files.corosync_conf = CONF("no-status");
	publish_always(2, health_without_status(&reply));
	expect(critical, "Cluster web: no-status");
	free(l);
}

static void missing_or_old_metrics_raise_one(void **)
{
	struct lab *l = new_cluster(1);

	/* The file of n2 has always been empty. */
	publish_always(1, examine(l, 1));
	write_file(2, "0+60x20");
	expect(missing, "qarb gives no current verdict on n2");
	/* Its cron job has stopped. */
	begin();
	publish_always(1, examine(l, 1));
	publish(2, examine(l, 2), 0, MINUTES);
	write_file(2, "0+0x20");
	expect(missing, "Cluster web: qarb gives no current verdict on n2");
	/* Both nodes are gone. */
	begin();
	publish(1, examine(l, 1), 0, 1);
	publish(2, examine(l, 2), 0, 1);
	expect(missing, "Cluster web: qarb gives no current verdict on n1 n2");
	/* Nothing was set up. */
	begin();
	expect(missing, "qarb gives no current verdict");
	free(l);
}

static void the_old_file_of_a_node_that_boots_raises_none(void **)
{
	struct lab *l = new_cluster(1);

	publish_always(1, examine(l, 1));
	cut_arbiter(l);
	publish(2, examine(l, 2), MINUTES - 3, MINUTES);
	write_file(2, "_x17 0+0x3");
	expect(nullptr, nullptr);
	free(l);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_healthy_cluster_raises_none),
		cmocka_unit_test(a_lost_arbiter_raises_one_unless_it_is_accepted),
		cmocka_unit_test(one_of_three_arbiters_raises_a_warning),
		cmocka_unit_test(a_dead_node_raises_one_with_the_services_that_are_down),
		cmocka_unit_test(a_node_without_qarbd_raises_one),
		cmocka_unit_test(missing_or_old_metrics_raise_one),
		cmocka_unit_test(the_old_file_of_a_node_that_boots_raises_none),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
