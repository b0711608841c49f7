/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "tests/sim/data/runner.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "tests/sim/beside/previous.h"
#include "tests/sim/data/data.h"

struct tally {
	uint32_t tests;
	bool failed;
};

/* out: t. returns: the start of a line of TAP. */
static const char *count(struct tally *t, bool passed)
{
	t->tests++;
	t->failed |= !passed;
	return passed ? "ok" : "not ok";
}

static const struct data_story *find_story(const char *rule)
{
	for (const struct data_story *s = data_stories; s->rule != nullptr; s++)
		if (strcmp(s->rule, rule) == 0)
			return s;
	return nullptr;
}

bool data_has_story(const char *rule)
{
	return find_story(rule) != nullptr;
}

static const char *any_fault(struct outcome o)
{
	return o.violation != nullptr ? o.violation : o.known_fault;
}

/* pairsim is fast, and some of its stories need a race. out: seed, of the violation. */
static const char *find_violation(const struct data_story *s, uint64_t *seed)
{
	*seed = s->seed;
	if (s->seed != 0)
		return any_fault(schedule_play(nullptr, s->seed, nullptr, false));
	for (*seed = 1; *seed <= (host_has_qnetd ? 12 : 2); ++*seed) {
		const char *violation = any_fault(schedule_play(s, *seed, nullptr, false));

		if (violation != nullptr)
			return violation;
	}
	return nullptr;
}

static void check_story(struct tally *t, const struct data_story *s)
{
	uint64_t seed;
	const char *violation = find_violation(s, &seed);

	if (violation != nullptr) {
		printf("%s - %s: its story fails with seed %" PRIu64 ": %s\n", count(t, false),
		       s->rule, seed, violation);
		return;
	}
	violation = release_today.switch_off(s->rule) ? find_violation(s, &seed) : nullptr;
	(void)release_today.switch_off(nullptr);
	printf("%s - %s: %s\n", count(t, violation != nullptr), s->rule,
	       violation != nullptr ? violation : "nothing fails without this rule");
}

static void check_schedules(struct tally *t, const struct data_options *o)
{
	uint64_t failed = 0, known = 0;

	for (uint64_t seed = o->first; seed < o->first + o->runs; seed++) {
		struct outcome found = schedule_play(nullptr, seed, o->previous, false);

		if (any_fault(found) == nullptr)
			continue;
		printf("# --data --seed %" PRIu64 ": %s%s\n", seed,
		       found.violation != nullptr ? "" : "a known fault: ", any_fault(found));
		(void)fflush(stdout);
		if (found.violation != nullptr)
			failed++;
		else
			known++;
	}
	printf("%s - %" PRIu64 " schedules with data, from seed %" PRIu64 ": %" PRIu64
	       " fail, and %" PRIu64 " meet a known fault\n",
	       count(t, failed == 0), o->runs, o->first, failed, known);
}

static int show(const struct data_options *o)
{
	const struct data_story *story = o->story != nullptr ? find_story(o->story) : nullptr;
	const char *violation = "there is no such story";

	if (story != nullptr || o->story == nullptr)
		violation = any_fault(schedule_play(story, o->seed, o->previous, true));
	printf("%s\n", violation != nullptr ? violation : "ok");
	return violation != nullptr;
}

int data_main(const struct data_options *o)
{
	struct tally t = {};

	if (o->seed != 0)
		return show(o);
	check_schedules(&t, o);
	for (const struct data_story *s = data_stories; o->rules && s->rule != nullptr; s++)
		if (s->arbiter != (host_has_qnetd ? SLOTS : QNETD))
			check_story(&t, s);
	printf("1..%u\n", t.tests);
	return t.failed;
}
