/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarb-witness status` as JSON and for Prometheus. The JSON schema is generated from this code. */
#include <inttypes.h>
#include <string.h>

#include "cli/field.h"
#include "cli/metrics.h"
#include "cli/text.h"
#include "witness/options.h"

enum status_verdict status_judge(const struct status *s)
{
	if (s->service.state == SERVICE_STOPPED)
		return STATUS_STOPPED;
	if (s->service.state == SERVICE_SILENT)
		return STATUS_SILENT;
	return s->service.error[0] != 0 ? STATUS_FAILING : STATUS_SERVED;
}

/* Print a JSON field, or a metric if e is nullptr. */
static void print_number(struct emit *e, const char *key, const char *metric, struct field_value v,
			 const char *about)
{
	if (e != nullptr) {
		field_put(e, key, v, about);
	} else if (!v.null) {
		metric = text_make("witness_%s", metric);
		metrics_header(metric, about);
		if (strcmp(key + strlen(key) - strlen("_us"), "_us") == 0)
			metrics_sample(metric, text_make("%.6f", (double)v.number / 1e6), nullptr);
		else
			metrics_sample(metric, text_make("%" PRIu64, v.number), nullptr);
	}
}

static void print_numbers(struct emit *e, const struct status *s)
{
	print_number(e, "running", "up", field_bool(s->service.state != SERVICE_STOPPED),
		     "Whether the service is running.");
	print_number(e, "served", "served", field_bool(status_judge(s) == STATUS_SERVED),
		     "Whether the service is running, does not hang, and reports no error.");
	print_number(e, "disks", "disks", field_u32(s->count), "Number of clusters with a disk.");
	print_number(e, "free_bytes", "storage_free_bytes", FIELD_IF(s->space_known, s->free_bytes),
		     "Free space in the state directory.");
#define PRINT_NUMBER(name, metric, about)                                                          \
	print_number(e, #name, metric,                                                             \
		     FIELD_IF(s->service.state == SERVICE_ANSWERS, s->service.name), about);
	SERVICE_NUMBERS(PRINT_NUMBER)
}

static void print_connection(struct emit *e, const struct control_socket_connection *c)
{
	field_open(e, FIELD_OBJECT, "connection", "A connection of qarbd or qarbctl.");
	FIELD(e, "cluster", c->name.cluster, "Name of the cluster.");
	FIELD(e, "node_id", FIELD_UNLESS(0, c->name.node_id), "ID of the node. Null for qarbctl.");
	FIELD(e, "address", c->peer, "Address and port of the client.");
	FIELD(e, "since_s", (uint64_t)c->since_s, "When the client connected, since 1970.");
	FIELD(e, "idle_ms", c->idle_ms, "Time since its last request.");
	FIELD(e, "key_name", FIELD_IF(c->key_name[0] != 0, c->key_name),
	      "Name of the pre-shared key that it uses.");
	FIELD(e, "vote", FIELD_IF(c->vote_known, c->has_vote),
	      "Whether the node has the vote, as its cluster's disk shows it. Null for qarbctl.");
	field_close(e);
}

static void print_key(struct emit *e, const struct control_socket_key *k)
{
	static const char *const uses[] = { "shared", "own", "previous", "revoked" };

	field_open(e, FIELD_OBJECT, "key", "A pre-shared key.");
	FIELD(e, "name", FIELD_IF(k->name[0] != 0, k->name),
	      "Its name. Null if it was revoked, or if the previous key is the shared one.");
	FIELD(e, "cluster", FIELD_IF(k->use != KEY_SHARED, k->cluster),
	      "The cluster that it is for. Null for a shared key.");
	FIELD(e, "use", FIELD_WORD(uses, k->use), "What kind of key it is.");
	field_close(e);
}

static void print_refusal(struct emit *e, const struct refusal *r)
{
	field_open(e, FIELD_OBJECT, "refusal", "Refusals of one client for one reason.");
	FIELD(e, "count", r->count, "Their number.");
	FIELD(e, "age_ms", r->age_ms, "Time since the last one.");
	FIELD(e, "text", r->text, "The client and the reason, as free text.");
	field_close(e);
}

void status_print_json(const struct status *s)
{
	static const char *const words[] = { "served", "failing", "not-answering", "not-served" };
	const struct control_socket *service = &s->service;
	struct emit e;

	field_begin(&e, FORM_JSON, "status");
	FIELD(&e, "directory", s->directory, "The state directory.");
	FIELD(&e, "state", FIELD_WORD(words, status_judge(s)),
	      "State of the service. Its numbers are null if it cannot be asked.");
	FIELD(&e, "error", FIELD_IF(service->error[0] != 0, service->error),
	      "Why the service is failing, as free text.");
	FIELD(&e, "warning", FIELD_IF(service->warning[0] != 0, service->warning),
	      "Overload, or what its certificate or filesystem needs, as free text.");
	print_numbers(&e, s);
	field_open(&e, FIELD_LIST, "clusters", "The clusters that have a disk here.");
	for (uint32_t i = 0; i < s->count; i++) {
		field_open(&e, FIELD_OBJECT, "cluster", "A cluster.");
		FIELD(&e, "name", s->cluster[i].name, "Name of the cluster.");
		FIELD(&e, "nodes", FIELD_IF(service_knows_nodes(service), s->cluster[i].nodes),
		      "Number of its nodes that are connected. Null if that is not known.");
		field_close(&e);
	}
	field_close(&e);
	field_open(&e, FIELD_LIST, "connections", "The connected clients.");
	for (uint32_t i = 0; i < service->count; i++)
		print_connection(&e, &service->connection[i]);
	field_close(&e);
	field_open(&e, FIELD_LIST, "keys", "The keys that the service has read.");
	for (uint32_t i = 0; i < service->key_count; i++)
		print_key(&e, &service->key[i]);
	field_close(&e);
	field_open(&e, FIELD_LIST, "recent_refusals", "The latest refusals of the last hour.");
	for (uint32_t i = 0; i < service->refusal_count; i++)
		print_refusal(&e, &service->refusal[i]);
	field_end(&e);
}

/* A node may have two connections for a moment. They are next to each other. */
static void print_votes(const struct control_socket *s)
{
	const struct export_name *last = nullptr;

	metrics_header("witness_node_vote",
		       "Whether a connected node has the vote, as the disk shows it.");
	for (uint32_t i = 0; i < s->count; i++) {
		const struct control_socket_connection *c = &s->connection[i];

		if (!c->vote_known || (last != nullptr && last->node_id == c->name.node_id &&
				       strcmp(last->cluster, c->name.cluster) == 0))
			continue;
		last = &c->name;
		METRICS_SAMPLE("witness_node_vote", c->has_vote ? "1" : "0", "cluster",
			       c->name.cluster, "node", text_make("%u", c->name.node_id));
	}
}

void status_print_metrics(const struct status *s)
{
	print_numbers(nullptr, s);
	metrics_header("witness_cluster_nodes",
		       "Number of connected nodes of a cluster with a disk.");
	for (uint32_t i = 0; i < s->count && service_knows_nodes(&s->service); i++)
		METRICS_SAMPLE("witness_cluster_nodes", text_make("%u", s->cluster[i].nodes),
			       "cluster", s->cluster[i].name);
	print_votes(&s->service);
}
