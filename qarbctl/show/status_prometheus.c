/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl status` in the Prometheus text format 0.0.4. Most metrics are rows of
 * model/report/status_fields.h. */
#include <inttypes.h>
#include <string.h>

#include "cli/utf8.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/show/show.h"

static void print_header(const char *name, const char *help)
{
	(void)printf("# HELP qarb_%s %s\n# TYPE qarb_%s gauge\n", name, help, name);
}

static void print_label_value(const char *value)
{
	(void)putchar('"');
	while (*value != 0) {
		size_t length = utf8_length(value);

		if (length == 0)
			(void)fputs("\xef\xbf\xbd", stdout);
		else if (*value == '\n')
			(void)fputs("\\n", stdout);
		else if (*value == '"' || *value == '\\')
			(void)printf("\\%c", *value);
		else
			(void)fwrite(value, 1, length, stdout);
		value += length != 0 ? length : 1;
	}
	(void)putchar('"');
}

/* Print a sample of one arbiter, or of one node on it if node_id is not 0. If s is NULL, the sample
 * has no labels. */
static void print_sample(const char *name, struct field_value value, const struct ipc_status *s,
			 uint32_t arbiter, uint32_t node_id)
{
	if (value.null)
		return;
	(void)printf("qarb_%s", name);
	if (s != NULL) {
		(void)printf("{arbiter=");
		print_label_value(s->disk[arbiter].name);
		if (node_id != 0) {
			(void)printf(",node_id=\"%u\",node=", node_id);
			print_label_value(status_node_name(s, node_id));
		}
		(void)putchar('}');
	}
	if (strstr(name, "_seconds") != NULL)
		(void)printf(" %" PRIu64 ".%03" PRIu64 "\n", value.number / 1000,
			     value.number % 1000);
	else
		(void)printf(" %" PRIu64 "\n", value.number);
}

/* All samples of a metric must follow its header. So each row loops over its records. */
#define NODE_METRIC(name, value, help)                                                             \
	print_header(name, help);                                                                  \
	print_sample(name, FIELD_VALUE(value), NULL, 0, 0);
#define ARBITER_METRIC(name, value, help)                                                          \
	print_header(name, help);                                                                  \
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {                                      \
		__typeof__(*records) *r __attribute__((unused)) = &records[i];                     \
		print_sample(name, FIELD_VALUE(value), s, i, 0);                                   \
	}
#define PEER_METRIC(name, value, help)                                                             \
	print_header(name, help);                                                                  \
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++)                                        \
		for (uint32_t slot = 0; slot < NODES_MAX; slot++) {                                \
			const struct peer_status *r = &records[i].peer[slot];                      \
			if (r->node_id != 0)                                                       \
				print_sample(name, FIELD_VALUE(value), s, i, r->node_id);          \
		}
#define NODE_ROW(kind, ...) STATUS_ROW_##kind(STATUS_SKIP, STATUS_SKIP, NODE_METRIC, __VA_ARGS__)
#define ARBITER_ROW(kind, ...)                                                                     \
	STATUS_ROW_##kind(STATUS_SKIP, STATUS_SKIP, ARBITER_METRIC, __VA_ARGS__)
#define PEER_ROW(kind, ...) STATUS_ROW_##kind(STATUS_SKIP, STATUS_SKIP, PEER_METRIC, __VA_ARGS__)
/* Print the metrics of a list. `variable` is the name by which its rows find their data. */
#define PRINT_METRICS(list, row, variable, data)                                                   \
	do {                                                                                       \
		__typeof__(*(data)) *(variable) __attribute__((unused)) = (data);                  \
		list(row)                                                                          \
	} while (0)

/* Prometheus expects seconds. The metric in microseconds stays because it is released. */
static void print_latencies(const struct ipc_status *s, const char *name, bool in_seconds)
{
	static const char *const quantile[] = { "0.5", "0.99", "1" };

	print_header(name, "Latency of this node's requests since the I/O process started.");
	for (uint32_t n = 0; n < 2 * s->arb.arbiter_count; n++) {
		const struct ipc_disk *d = &s->disk[n / 2];
		const struct ipc_latency *l = n % 2 != 0 ? &d->read : &d->write;
		const uint64_t us[] = { l->p50_us, l->p99_us, l->max_us };

		for (size_t q = 0; q < ARRAY_SIZE(us); q++) {
			(void)printf("qarb_%s{arbiter=", name);
			print_label_value(d->name);
			(void)printf(",op=\"%s\",quantile=\"%s\"} %" PRIu64 "%s\n",
				     l == &d->read ? "read" : "write", quantile[q],
				     in_seconds ? us[q] / 1000000 : us[q],
				     in_seconds ? text_make(".%06" PRIu64, us[q] % 1000000) : "");
		}
	}
}

static void print_attention(const struct facts *facts)
{
	uint32_t count[ARRAY_SIZE(fact_level_words)] = { 0 };

	for (uint32_t i = 0; i < facts->count; i++)
		count[facts->fact[i].level]++;
	print_header("attention", "Number of errors, warnings and notices in qarbctl status.");
	for (size_t i = 0; i < ARRAY_SIZE(count); i++)
		(void)printf("qarb_attention{level=\"%s\"} %u\n", fact_level_words[i], count[i]);
}

/* Without a status, only corosync.conf has the name. */
static const char *cluster_name(const struct health *h)
{
	const struct config_items *items;
	const char *name;

	if (h->s->cluster_name[0] != 0)
		return h->s->cluster_name;
	items = health_file()->items;
	name = items != NULL ? config_find(items, "totem.cluster_name") : NULL;
	return name != NULL ? name : "";
}

static void print_cluster_sample(const struct health *h, const char *name, const char *label,
				 const char *text, uint32_t value)
{
	(void)printf("qarb_%s{cluster=", name);
	print_label_value(cluster_name(h));
	(void)printf(",%s=", label);
	print_label_value(text);
	(void)printf("} %u\n", value);
}

/* The text of a problem has times in it, so only its code is a label. */
void status_prometheus_problem(const struct health *h)
{
	bool has_problem = h->verdict != HEALTH_HEALTHY && h->problem_count != 0;

	print_header("problem",
		     "The verdict, as in qarb_health, with the code of the first problem.");
	print_cluster_sample(h, "problem", "code",
			     has_problem ? problem_types[h->problems[0]->id].code : "", h->verdict);
	print_header("services_down", "Number of services that run nowhere, if that was checked.");
	if (h->services_checked)
		(void)printf("qarb_services_down %u\n", h->down_count);
	print_header("service_down", "1 for each service that runs nowhere.");
	for (uint32_t i = 0; i < h->down_count; i++)
		print_cluster_sample(h, "service_down", "service", h->down[i], 1);
}

void status_prometheus_up(bool up)
{
	NODE_METRIC("up", up, "Whether qarbd is running on this node.")
}

void status_prometheus(const struct health *h)
{
	const struct ipc_status *s = h->s;
	bool stale = h->r->text[0] != 0;

	NODE_METRIC(
		"health", (uint32_t)h->verdict,
		"Verdict for the cluster. 0: healthy, 1: at risk, 2: unprotected, 3: no quorum.")
	status_prometheus_problem(h);
	NODE_METRIC("stale", stale, "Whether these values are old because the decider hangs.")
	PRINT_METRICS(ARB_FIELDS, NODE_ROW, r, &s->arb);
	PRINT_METRICS(SERVICE_FIELDS, NODE_ROW, r, s);
	PRINT_METRICS(FITNESS_FIELDS, NODE_ROW, r, &s->fitness);
	PRINT_METRICS(EVICT_FIELDS, NODE_ROW, r, &s->arb.evict);
	PRINT_METRICS(ARBITER_FIELDS, ARBITER_ROW, records, s->arb.disk);
	PRINT_METRICS(DEVICE_FIELDS, ARBITER_ROW, records, s->disk);
	PRINT_METRICS(PEER_FIELDS, PEER_ROW, records, s->arb.disk);
	print_latencies(s, "disk_latency_seconds", true);
	print_latencies(s, "disk_latency_microseconds", false);
	print_attention(facts_collect(s));
}
