/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl status` in the Prometheus text format 0.0.4. Most metrics are rows of
 * model/report/status_fields.h. */
#include <inttypes.h>
#include <string.h>

#include "cli/metrics.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/show/show.h"

/* Print a sample of one arbiter, or of one node on it if node_id is not 0. If s is nullptr, the
 * sample has no labels. */
static void print_sample(const char *name, struct field_value value, const struct ipc_status *s,
			 uint32_t arbiter, uint32_t node_id)
{
	const char *text;

	if (value.null)
		return;
	if (strstr(name, "_seconds") != nullptr)
		text = text_make("%" PRIu64 ".%03" PRIu64, value.number / 1000,
				 value.number % 1000);
	else
		text = text_make("%" PRIu64, value.number);
	if (s == nullptr)
		metrics_sample(name, text, nullptr);
	else if (node_id == 0)
		METRICS_SAMPLE(name, text, "arbiter", s->disk[arbiter].name);
	else
		METRICS_SAMPLE(name, text, "arbiter", s->disk[arbiter].name, "node_id",
			       text_make("%u", node_id), "node", status_node_name(s, node_id));
}

/* All samples of a metric must follow its header. So each row loops over its records. */
#define NODE_METRIC(name, value, help)                                                             \
	metrics_header(name, help);                                                                \
	print_sample(name, FIELD_VALUE(value), nullptr, 0, 0);
#define ARBITER_METRIC(name, value, help)                                                          \
	metrics_header(name, help);                                                                \
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {                                      \
		[[maybe_unused]] typeof(*records) *r = &records[i];                                \
		print_sample(name, FIELD_VALUE(value), s, i, 0);                                   \
	}
#define PEER_METRIC(name, value, help)                                                             \
	metrics_header(name, help);                                                                \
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
		[[maybe_unused]] typeof(*(data)) *(variable) = (data);                             \
		list(row)                                                                          \
	} while (0)

/* Prometheus expects seconds. The metric in microseconds stays because it is released. */
static void print_latencies(const struct ipc_status *s, const char *name, bool in_seconds)
{
	static const char *const quantile[] = { "0.5", "0.99", "1" };

	metrics_header(name, "Latency of this node's requests since the I/O process started.");
	for (uint32_t n = 0; n < 2 * s->arb.arbiter_count; n++) {
		const struct ipc_disk *d = &s->disk[n / 2];
		const struct ipc_latency *l = n % 2 != 0 ? &d->read : &d->write;
		const uint64_t us[] = { l->p50_us, l->p99_us, l->max_us };

		for (size_t q = 0; q < ARRAY_SIZE(us); q++) {
			const char *text = in_seconds ? text_make("%" PRIu64 ".%06" PRIu64,
								  us[q] / 1000000, us[q] % 1000000)
						      : text_make("%" PRIu64, us[q]);

			METRICS_SAMPLE(name, text, "arbiter", d->name, "op",
				       l == &d->read ? "read" : "write", "quantile", quantile[q]);
		}
	}
}

static void print_attention(const struct facts *facts)
{
	uint32_t count[ARRAY_SIZE(fact_level_words)] = {};

	for (uint32_t i = 0; i < facts->count; i++)
		count[facts->fact[i].level]++;
	metrics_header("attention", "Number of errors, warnings and notices in qarbctl status.");
	for (size_t i = 0; i < ARRAY_SIZE(count); i++)
		METRICS_SAMPLE("attention", text_make("%u", count[i]), "level",
			       fact_level_words[i]);
}

/* Without a status, only corosync.conf has the name. */
static const char *cluster_name(const struct health *h)
{
	const struct config_items *items;
	const char *name;

	if (h->s->cluster_name[0] != 0)
		return h->s->cluster_name;
	items = health_file()->items;
	name = items != nullptr ? config_find(items, "totem.cluster_name") : nullptr;
	return name != nullptr ? name : "";
}

/* The text of a problem has times in it, so only its code is a label. */
void status_prometheus_problem(const struct health *h)
{
	bool has_problem = h->verdict != HEALTH_HEALTHY && h->problem_count != 0;

	metrics_header("problem",
		       "The verdict, as in qarb_health, with the code of the first problem.");
	METRICS_SAMPLE("problem", text_make("%u", h->verdict), "cluster", cluster_name(h), "code",
		       has_problem ? problem_types[h->problems[0]->id].code : "");
	metrics_header("services_down",
		       "Number of services that run nowhere, if that was checked.");
	if (h->services_checked)
		metrics_sample("services_down", text_make("%u", h->down_count), nullptr);
	metrics_header("service_down", "1 for each service that runs nowhere.");
	for (uint32_t i = 0; i < h->down_count; i++)
		METRICS_SAMPLE("service_down", "1", "cluster", cluster_name(h), "service",
			       h->down[i]);
	outage_metrics_print(cluster_name(h));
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
