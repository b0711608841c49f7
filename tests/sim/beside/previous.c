/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/beside/previous.h"

#include <err.h>
#include <string.h>

#include "base/check.h"

enum { NUMBERS_MAX = 256, UNKNOWN = NUMBERS_MAX };

/* The release_today of that release. Only sim-beside and pairsim-beside have it. */
[[gnu::weak]]
extern const struct release release_previous;

static uint32_t previous_event[NUMBERS_MAX];
static uint32_t todays_action[NUMBERS_MAX];
static uint32_t todays_log_event[NUMBERS_MAX];

static uint32_t find_number(const struct release *r, enum numbering numbering, const char *word)
{
	for (uint32_t i = 0; r->word(numbering, i) != nullptr; i++) {
		if (strcmp(r->word(numbering, i), word) == 0)
			return i;
	}
	return UNKNOWN;
}

static void match_numbers(uint32_t *table, enum numbering numbering, const struct release *from,
			  const struct release *to)
{
	for (uint32_t i = 0; from->word(numbering, i) != nullptr; i++) {
		CHECK(i < NUMBERS_MAX);
		table[i] = find_number(to, numbering, from->word(numbering, i));
	}
}

static void check_sizes(const struct extent *today, const struct extent *previous)
{
	for (; today->name != nullptr; today++, previous++) {
		if (today->size != previous->size)
			errx(2, "%s has changed its size: convert it in %s", today->name, __FILE__);
	}
}

static void convert_bridge(const struct bridge_facts *facts, struct bridge_facts *out)
{
	const struct extent *from = release_today.bridge_fields;
	const struct extent *to = release_previous.bridge_fields;

	for (; from->name != nullptr; from++, to++)
		memcpy((char *)out + to->offset, (const char *)facts + from->offset, from->size);
}

static struct event convert_event(const struct event *e)
{
	struct event converted = *e;

	CHECK(previous_event[e->type] != UNKNOWN);
	converted.type = (enum event_type)previous_event[e->type];
	if (e->type == EVENT_BRIDGE)
		convert_bridge(&e->u.bridge, &converted.u.bridge);
	return converted;
}

/* returns: false for an action or a log event that this release lacks. */
static bool convert_action(struct action *a)
{
	if (todays_action[a->type] == UNKNOWN)
		return false;
	a->type = (enum action_type)todays_action[a->type];
	if (a->type != ACTION_LOG)
		return true;
	if (todays_log_event[a->u.log.id] == UNKNOWN)
		return false;
	a->u.log.id = (enum log_event_id)todays_log_event[a->u.log.id];
	return true;
}

static void convert_actions(struct actions *out)
{
	uint32_t kept = 0;

	for (uint32_t i = 0; i < out->count; i++) {
		if (convert_action(&out->action[i]))
			out->action[kept++] = out->action[i];
	}
	out->count = kept;
}

static void previous_arb_step(struct arb *a, const struct event *e, struct actions *out)
{
	struct event converted = convert_event(e);

	release_previous.arb_step(a, &converted, out);
	convert_actions(out);
}

static void previous_pair_step(struct pair *p, const struct event *e, struct actions *out)
{
	struct event converted = convert_event(e);

	release_previous.pair_step(p, &converted, out);
	convert_actions(out);
}

const struct release *previous_open(void)
{
	static struct release adapted;

	if (&release_previous == nullptr)
		errx(2, "--beside needs the programs of \"make beside-build\"");
	check_sizes(release_today.values, release_previous.values);
	check_sizes(release_today.bridge_fields, release_previous.bridge_fields);
	match_numbers(previous_event, NUMBERS_EVENT, &release_today, &release_previous);
	match_numbers(todays_action, NUMBERS_ACTION, &release_previous, &release_today);
	match_numbers(todays_log_event, NUMBERS_LOG, &release_previous, &release_today);
	adapted = release_previous;
	adapted.arb_step = previous_arb_step;
	adapted.pair_step = previous_pair_step;
	return &adapted;
}
