/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The metrics of the outages that this node's fence bridge has counted. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "cli/metrics.h"
#include "client/outagefile.h"
#include "qarbctl/show/show.h"

struct counted {
	char node[NAME_SIZE];
	size_t count;
	struct counted_service {
		const char *name;
		bool gone;
		struct outage_total total[OUTAGE_CLASS_COUNT];
	} *service;
};

static void counted_take(void *counted, const struct outage_line *line)
{
	struct counted *c = counted;
	size_t i = 0;

	if (line->type == OUTAGE_HEAD)
		memcpy(c->node, line->node, sizeof(c->node));
	if (line->type == OUTAGE_HEAD || strcmp(line->node, c->node) != 0)
		return;
	while (i < c->count && strcmp(c->service[i].name, line->service) != 0)
		i++;
	if (i == c->count) {
		c->service = reallocarray(c->service, ++c->count, sizeof(*c->service));
		if (c->service == nullptr)
			COMMAND_FAIL(COMMAND_FAILED, "out of memory");
		c->service[i] = (struct counted_service){ .name = text_make("%s", line->service) };
	}
	c->service[i].gone = line->type == OUTAGE_GONE;
	if (c->service[i].gone)
		memset(c->service[i].total, 0, sizeof(c->service[i].total));
	outage_count(c->service[i].total, line);
}

static const char *counted_seconds(uint64_t ms)
{
	return text_make("%" PRIu64 ".%03" PRIu64, ms / 1000, ms % 1000);
}

/* Counters that are still 0 are printed too, or Prometheus would miss their first increase. */
static void counted_print(const struct counted *c, const char *cluster, const char *name,
			  bool seconds)
{
	for (size_t i = 0; i < c->count * OUTAGE_CLASS_COUNT; i++) {
		const struct counted_service *s = &c->service[i / OUTAGE_CLASS_COUNT];
		const struct outage_total *t = &s->total[i % OUTAGE_CLASS_COUNT];
		const char *class = outage_class_words[i % OUTAGE_CLASS_COUNT];

		if (s->gone)
			continue;
		if (!seconds) {
			METRICS_SAMPLE(name, text_make("%" PRIu64, t->count), "cluster", cluster,
				       "service", s->name, "class", class);
			continue;
		}
		METRICS_SAMPLE(name, counted_seconds(t->least_ms), "cluster", cluster, "service",
			       s->name, "class", class, "bound", "least");
		METRICS_SAMPLE(name, counted_seconds(t->most_ms), "cluster", cluster, "service",
			       s->name, "class", class, "bound", "most");
	}
}

void outage_metrics_print(const char *cluster)
{
	struct counted c = {};

	outagefile_read(outagefile_path, counted_take, &c);
	metrics_header("outages_total",
		       "Outages of a service after which it resumed on this node. Add all nodes.");
	counted_print(&c, cluster, "outages_total", false);
	metrics_header("outage_seconds_total", "The least and the most time of those outages.");
	counted_print(&c, cluster, "outage_seconds_total", true);
	free(c.service);
}
