/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * generate qarbctl-COMMAND.rng | qarbctl-COMMAND.schema.json | qarb-witness-status.schema.json
 *
 * Prints that schema. The build runs this program; it is not installed. It passes a sample answer
 * to the command's own output code, and replaces lib/cli/field.c with functions that
 * describe each field instead of printing its value. The sample must have every optional object,
 * and at least one item in every list.
 */
#include <string.h>

#include "base/check.h"
#include "qarbctl/health/health.h"
#include "qarbctl/manage/heuristics.h"
#include "qarbctl/show/show.h"
#include "qarbctl/timeline/timeline.h"
#include "qarbctl/timing/timing.h"
#include "witness/options.h"

enum { KEYS_MAX = 128 };

static const struct {
	const char *rng; /* defined in common.rng */
	const char *json;
	const char *pattern;
} types[] = {
	[FIELD_TYPE_BOOL] = { "bool", "boolean", nullptr },
	[FIELD_TYPE_U32] = { "u32", "integer", nullptr },
	[FIELD_TYPE_U64] = { "u64", "integer", nullptr },
	[FIELD_TYPE_ID] = { "id", "string", "^0x[0-9a-f]{1,16}$" },
	[FIELD_TYPE_TEXT] = { "text", "string", nullptr },
	[FIELD_TYPE_NAME] = { "name", "string", "^[a-z-]+$" },
	[FIELD_TYPE_WORD] = { nullptr, "string", nullptr },
};

/* The open objects and lists. */
static struct level {
	enum field_group group;
	uint32_t count;
	const char *required[KEYS_MAX];
} levels[EMIT_DEPTH_MAX], *top = levels;
/* Only the first item of a list is described. This is the nesting depth within a skipped item. */
static uint32_t skipping;

#define RNG_LINE(format, ...)                                                                      \
	(void)printf("%*s" format "\n", 2 * (int)(top - levels) + 4, "", __VA_ARGS__)

static void require(const char *key)
{
	CHECK(top->count < KEYS_MAX);
	top->required[top->count++] = key;
}

static void json_words(struct emit *e, const char *key, const char *const *words, size_t count)
{
	emit_list(e, key);
	for (size_t i = 0; i < count; i++)
		emit_text(e, nullptr, words[i]);
	emit_close(e);
}

static void json_value(struct emit *e, const char *key, struct field_value v, const char *about)
{
	emit_object(e, key);
	emit_text(e, "description", about);
	if (v.nullable)
		json_words(e, "type", (const char *[]){ types[v.type].json, "null" }, 2);
	else
		emit_text(e, "type", types[v.type].json);
	if (v.type == FIELD_TYPE_U32 || v.type == FIELD_TYPE_U64)
		emit_number(e, "minimum", 0);
	if (v.type == FIELD_TYPE_U32)
		emit_number(e, "maximum", UINT32_MAX);
	if (types[v.type].pattern != nullptr)
		emit_text(e, "pattern", types[v.type].pattern);
	if (v.type == FIELD_TYPE_WORD)
		json_words(e, "enum", v.words, v.word_count);
	emit_close(e);
}

static void json_begin_properties(struct emit *e)
{
	emit_text(e, "type", "object");
	emit_bool(e, "additionalProperties", false);
	emit_object(e, "properties");
}

static void rng_attribute(const char *key, struct field_value v)
{
	const char *begin = v.nullable ? "<optional>" : "";
	const char *end = v.nullable ? "</optional>" : "";

	if (v.type != FIELD_TYPE_WORD) {
		RNG_LINE("%s<attribute name=\"%s\"><ref name=\"%s\"/></attribute>%s", begin, key,
			 types[v.type].rng, end);
		return;
	}
	RNG_LINE("%s<attribute name=\"%s\"><choice>", begin, key);
	for (size_t i = 0; i < v.word_count; i++)
		RNG_LINE("  <value>%s</value>", v.words[i]);
	RNG_LINE("</choice></attribute>%s", end);
}

void field_put(struct emit *e, const char *key, struct field_value value, const char *about)
{
	if (skipping != 0)
		return;
	require(key);
	if (e->xml)
		rng_attribute(key, value);
	else
		json_value(e, top->group == FIELD_LIST ? "items" : key, value, about);
}

void field_open(struct emit *e, enum field_group group, const char *key, const char *about)
{
	bool item = top->group == FIELD_LIST;

	if (skipping != 0 || (item && top->count != 0)) {
		skipping++;
		return;
	}
	if (group != FIELD_OPTIONAL)
		require(key);
	if (e->xml) {
		RNG_LINE("%s<element name=\"%s\">%s", group == FIELD_OPTIONAL ? "<optional>" : "",
			 key, group == FIELD_LIST ? "<zeroOrMore>" : "");
	} else {
		emit_object(e, item ? "items" : key);
		emit_text(e, "description", about);
		if (group == FIELD_LIST)
			emit_text(e, "type", "array");
		else
			json_begin_properties(e);
	}
	CHECK(top + 1 < levels + ARRAY_SIZE(levels));
	*++top = (struct level){ .group = group };
}

void field_close(struct emit *e)
{
	const struct level *l = top;

	if (skipping != 0) {
		skipping--;
		return;
	}
	CHECK(l->count != 0); /* fails if the sample has an empty list */
	top -= top != levels;
	if (e->xml) {
		RNG_LINE("%s</element>%s", l->group == FIELD_LIST ? "</zeroOrMore>" : "",
			 l->group == FIELD_OPTIONAL ? "</optional>" : "");
		return;
	}
	if (l->group != FIELD_LIST) {
		emit_close(e);
		json_words(e, "required", l->required, l->count);
	}
	emit_close(e);
}

void field_begin(struct emit *e, enum command_form form, const char *command)
{
	const char *const commands[] = { command };

	emit_begin(e, form, stdout, nullptr);
	require("api_version");
	if (e->xml) {
		(void)printf("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
			     "<!-- SPDX-License-Identifier: GPL-2.0-or-later -->\n"
			     "<!-- qarbctl-%s.schema.json describes these fields. -->\n"
			     "<grammar xmlns=\"http://relaxng.org/ns/structure/1.0\">\n"
			     "  <include href=\"common.rng\"/>\n"
			     "  <start><element name=\"qarb-result\">\n"
			     "    <attribute name=\"api_version\"><value>%d</value></attribute>\n",
			     command, EMIT_API_VERSION);
	} else {
		emit_object(e, nullptr);
		emit_text(e, "$schema", "http://json-schema.org/draft-07/schema#");
		emit_text(e, "$comment", "SPDX-License-Identifier: GPL-2.0-or-later");
		json_begin_properties(e);
		emit_object(e, "api_version");
		emit_text(e, "description",
			  "Within a version, fields may be added but never change.");
		emit_number(e, "const", EMIT_API_VERSION);
		emit_close(e);
	}
	FIELD(e, "command", FIELD_WORD(commands, 0), "The command.");
}

void field_end(struct emit *e)
{
	while (top != levels)
		field_close(e);
	field_close(e);
	if (e->xml)
		(void)printf("  </start>\n</grammar>\n");
	else
		emit_end(e);
}

/* Its first problem has a command, and each of its lists has one item. */
static const struct health *sample_health(const struct ipc_response *r)
{
	static const char *const down[] = { "" };
	static struct health h;
	static const struct health_service running = { "", "", &h.node[0] };
	static const struct health_copy copy = { "", &h.node[1], ANSWER_NO, "" };

	h = *health_judge(r);
	h.verdict = HEALTH_UNPROTECTED;
	h.members = 3;
	h.reached = 1;
	h.unchecked_nodes = 2;
	h.down = down;
	h.down_count = ARRAY_SIZE(down);
	h.running = &running;
	h.running_count = 1;
	h.copies = &copy;
	h.copy_count = 1;
	h.fatal_nodes = h.fatal_arbiters = h.lost = 0;
	return &h;
}

/* One incident, and a later line that keeps its node from coming back. */
static void sample_incident(void (*show)(const struct timeline *, const struct timeline_question *),
			    enum command_form form)
{
	static struct timeline_entry line[2];
	static struct timeline_row row;
	static struct timeline_incident i = {
		.node_id = 1, .first = line, .exit = line, .row = &row, .away = &row
	};
	static const struct timeline_outage outage = { "", "", "", AWAY_BACK,
						       .o = { .most_ms = 1, .step_ms = { 1 } } };
	static struct timeline t = { .count = 2,
				     .entry = line,
				     .incident = &i,
				     .incident_count = 1,
				     .row = &row,
				     .row_count = 1 };
	const struct timeline_question q = { .until_ms = UINT64_MAX, .form = form };

	line[0] = (struct timeline_entry){ .about = 1, .text = "" };
	line[0].phrase = phrase_with_code("sbd-refused") + 1;
	line[1] = line[0];
	i.cause = (struct timeline_cause){ .group = line[0].phrase - 1, .line = &line[1] };
	row = (struct timeline_row){ 0, &i, AWAY_BACK, 1, &outage, &outage, outage.o };
	t.node[t.node_count++].id = 1;
	t.gap[t.gap_count++] = (struct timeline_gap){ "", "" };
	show(&t, &q);
}

int main(int argc, char **argv)
{
	static struct ipc_response r[1] = { { .checks.count = 1 } };
	struct arb_status *a = &r->status.arb;
	struct timing_view timing = { .source = "", .live = &r->status, .suggest = true };
	static struct status_cluster cluster;
	static struct control_socket_connection client;
	static struct control_socket_key key;
	struct status witness = { .service = { .connection = &client,
					       .count = 1,
					       .key = &key,
					       .key_count = 1,
					       .refusal_count = 1 },
				  .count = 1,
				  .cluster = &cluster };
	const char *file = argc == 2 ? argv[1] : "";
	enum command_form form = strstr(file, ".rng") != nullptr ? FORM_XML : FORM_JSON;

	a->arbiter_count = a->evict.count = a->evict.poison_count = 1;
	a->disk[0].peer[0].node_id = 1;
	a->view.members.count = a->disk[0].accepted.grant.members.count = 1;
	a->disk[0].accepted.grant.set = a->disk[0].accepted.pending = 1;
	a->disk[0].decision = (struct decision_status){ .at_ms = 1, .count = 1, .set = 1 };
	a->disk[0].decision.before = a->disk[0].decision.view[0].set = 1;
	if (strstr(file, "qarbctl-status.") != nullptr)
		status_emit(sample_health(r), form);
	else if (strstr(file, "qarbctl-health.") != nullptr)
		health_emit_without_status(sample_health(r), form);
	else if (strstr(file, "qarbctl-why.") != nullptr)
		why_emit(r, form);
	else if (strstr(file, "qarbctl-heuristics.") != nullptr)
		heuristics_emit(&r->checks, form);
	else if (strstr(file, "qarbctl-timing.") != nullptr)
		timing_emit(&timing, form);
	else if (strstr(file, "qarbctl-timeline.") != nullptr)
		sample_incident(print_timeline, form);
	else if (strstr(file, "qarbctl-history.") != nullptr)
		sample_incident(print_history, form);
	else if (strstr(file, "qarb-witness-status.schema.json") != nullptr)
		status_print_json(&witness);
	else
		return command_refuse(COMMAND_USAGE, "no schema is named '%s'", file);
	return command_end(COMMAND_DONE);
}
