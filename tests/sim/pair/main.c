/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: the command line (README.md). */
#include <getopt.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/mutant.h"
#include "base/number.h"
#include "tests/sim/data/runner.h"
#include "tests/sim/pair/world.h"

enum { STORY_SEEDS = 10, NEWCOMER_RUNS = 300, FINDING_SIZE = 160 };

static struct world world;
static const struct release *previous;	   /* that one node of each schedule runs, or nullptr */
static uint64_t left_to_fencing, upgrades; /* schedules */
static uint64_t left_to_sbd, stale_sbd, sbd_overlap_ms;
static struct excused excused;

struct tally {
	uint32_t tests;
	bool failed;
};

/* out: finding. returns: whether a story fails. */
static bool find_in_stories(char *finding)
{
	const char *name, *violation;

	for (uint64_t seed = 1; seed <= STORY_SEEDS; seed++) {
		for (uint32_t i = 0; story_run(&world, i, seed, false, &name, &violation); i++) {
			if (violation == nullptr)
				continue;
			(void)snprintf(finding, FINDING_SIZE,
				       "%s (--story %u --seed %" PRIu64 ": %s)", violation, i, seed,
				       name);
			return true;
		}
	}
	return false;
}

static bool schedule_fails(const struct release *beside, uint64_t seed, char *finding)
{
	const char *violation = schedule_run(&world, beside, seed, false);

	if (violation != nullptr)
		(void)snprintf(finding, FINDING_SIZE, "%s (--seed %" PRIu64 ")", violation, seed);
	return violation != nullptr;
}

/* in: lists, whether to name each schedule that fails. Otherwise the first one ends the search. */
static bool find_in_schedules(uint64_t first, uint64_t count, bool lists, char *finding)
{
	bool found = false;

	for (uint64_t seed = first; seed < first + count; seed++) {
		bool fails = schedule_fails(previous, seed, finding);

		left_to_fencing += world.left_to_fencing;
		left_to_sbd += world.sbd_overlap_ms != 0;
		stale_sbd += world.stale_sbd;
		sbd_overlap_ms = max_u64(sbd_overlap_ms, world.sbd_overlap_ms);
		upgrades += world.node[0].upgraded || world.node[1].upgraded;
		promise_add(&excused, &world.excused);
		if (!fails)
			continue;
		if (!lists)
			return true;
		printf("# %s\n", finding);
		found = true;
	}
	return found;
}

/* Schedules beyond the default count that have failed once. */
static bool find_in_kept_schedules(char *finding)
{
	static const uint64_t plain[] = { 32696,      33868,	  44805,
					  2070898230, 2070910557, 2070920482,
					  3678159603, 3109409421, 0 };
	static const uint64_t with_sbd[] = { 1032969, 1040199, 1048074, 0 };

	for (const uint64_t *seed = schedule_has_sbd ? with_sbd : plain; *seed != 0; seed++)
		if (schedule_fails(nullptr, *seed, finding))
			return true;
	return false;
}

/* One line of TAP. */
static void report(struct tally *t, bool passed, const char *what, const char *finding)
{
	printf("%s - %s%s%s\n", passed ? "ok" : "not ok", what, finding[0] != 0 ? ": " : "",
	       finding);
	(void)fflush(stdout);
	t->tests++;
	if (!passed)
		t->failed = true;
}

#ifdef MUTANT_ENABLE
/* The core's simulator answers for the rules of lib/rules/vote.c. */
static bool is_voters_rule(const char *name)
{
	static const char *const names[] = { "a_missed_no_is_polled", "an_unguided_voter_says_no",
					     "a_yes_waits_for_the_ring", "one_node_polls_ahead",
					     "a_crash_leaves_the_yes" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		if (strcmp(name, names[i]) == 0)
			return true;
	}
	return false;
}

/* Without that rule, it is this judge that must fail first. */
static void check_judge(struct tally *t, const char *judge, const char *rule)
{
	char finding[FINDING_SIZE] = "nothing fails";
	bool found = mutant_select(rule) && find_in_stories(finding);

	report(t, found && strncmp(finding, judge, strlen(judge)) == 0, judge, finding);
}

static void report_count(struct tally *t, const char *what, uint32_t count, bool passed)
{
	char finding[FINDING_SIZE];

	(void)snprintf(finding, sizeof(finding), "%u of %u", count, NEWCOMER_RUNS);
	report(t, passed, what, finding);
}

static void check_newcomer(struct tally *t)
{
	struct newcomer_counts c = newcomer_compare(&world, NEWCOMER_RUNS);

	report_count(t, "a quick reboot costs the survivor its quorum", c.survivor_loses,
		     c.survivor_loses == 0);
	report_count(t, "the same without a_newcomer_yields", c.survivor_loses_without,
		     c.survivor_loses_without != 0);
	report_count(t, "qarbd restarts during a split, and the serving node newly loses",
		     c.serving_newly_loses, c.serving_newly_loses == 0);
	report_count(t, "both boot into a split, and another node wins", c.other_winner,
		     c.other_winner == 0);
}

static void check_excuses(struct tally *t)
{
	const char *name;
	bool noticed;

	for (uint32_t i = 0; excuses_try(&world, i, &name, &noticed); i++)
		report(t, noticed, "this is no excuse", name);
}

/* The same stories and schedules have passed with all rules. */
static void check_rules(struct tally *t, uint64_t runs)
{
	check_newcomer(t);
	check_excuses(t);
	check_judge(t, "Q1", "cut_off_node_waits_on");
	check_judge(t, "Q2", "a_nack_ends_the_silence");
	for (const char *name = mutant_next(nullptr); name != nullptr; name = mutant_next(name)) {
		char finding[FINDING_SIZE] = "nothing fails without this rule";

		if (!is_voters_rule(name) && !data_has_story(name) && mutant_select(name))
			report(t,
			       find_in_stories(finding) ||
				       find_in_schedules(1, runs, false, finding),
			       name, finding);
	}
}
#else
#define check_rules(t, runs) ((void)0)
#endif

static int check_all(uint64_t first, uint64_t runs, bool rules)
{
	struct tally t = {};
	char finding[FINDING_SIZE] = "";
	char what[40];

	if (previous == nullptr) {
		report(&t, !find_in_stories(finding), "stories", finding);
		finding[0] = 0;
		report(&t, !find_in_kept_schedules(finding), "kept schedules", finding);
	}
	finding[0] = 0;
	(void)snprintf(what, sizeof(what), "%" PRIu64 " schedules", runs);
	report(&t, !find_in_schedules(first, runs, true, finding), what, finding);
	printf("# %" PRIu64 " of them left two votes to fencing\n", left_to_fencing);
	if (schedule_has_sbd)
		printf("# %" PRIu64 " to sbd, for up to %" PRIu64 " ms; in %" PRIu64
		       " the holder no longer had it\n",
		       left_to_sbd, sbd_overlap_ms, stale_sbd);
	if (previous != nullptr)
		printf("# %" PRIu64 " of them upgraded the previous release\n", upgrades);
	promise_print(&excused);
	if (rules && !t.failed)
		check_rules(&t, runs);
	printf("1..%u\n", t.tests);
	return t.failed;
}

static int show_one(uint64_t story, uint64_t seed)
{
	const char *name, *violation = "there is no such story";

	if (story == NEVER)
		violation = schedule_run(&world, previous, seed, true);
	else
		(void)story_run(&world, (uint32_t)story, seed, true, &name, &violation);
	printf("%s\n", violation != nullptr ? violation : "ok");
	return violation != nullptr;
}

int main(int argc, char **argv)
{
	static const struct option options[] = {
		{ "runs", required_argument, nullptr, 'r' },
		{ "first-seed", required_argument, nullptr, 'f' },
		{ "seed", required_argument, nullptr, 's' },
		{ "story", required_argument, nullptr, 't' },
		{ "without", required_argument, nullptr, 'w' },
		{ "rules", no_argument, nullptr, 'm' },
		{ "beside", no_argument, nullptr, 'b' },
		{ "sbd", no_argument, nullptr, 'd' },
		{ "data", no_argument, nullptr, 'a' },
		{},
	};
	uint64_t first = 1, runs = 1000, seed = 0, story = NEVER;
	bool rules = false, data = false, valid = true;
	const char *without = nullptr;
	const struct release *faulty;

	for (int c; valid && (c = getopt_long(argc, argv, "", options, nullptr)) != -1;) {
		if (c == 'm')
			rules = true;
		else if (c == 'd')
			schedule_has_sbd = true;
		else if (c == 'a')
			data = true;
		else if (c == 'w')
			without = optarg;
		else if (c == 'b')
			previous = previous_open();
		else if (c == 'f')
			valid = number_read(optarg, UINT32_MAX, &first);
		else
			valid = c != '?' && number_read(optarg, UINT32_MAX,
							c == 'r'   ? &runs
							: c == 's' ? &seed
								   : &story);
	}
	faulty = previous != nullptr ? previous : &release_today;
	if (without != nullptr && !faulty->switch_off(without))
		valid = false;
	if (previous != nullptr && (rules || story != NEVER))
		valid = false;
	if (!valid || argc - optind > (data ? 1 : 0)) {
		(void)fprintf(
			stderr,
			"usage: pairsim [--without RULE] [--runs N] [--first-seed N]\n"
			"               [--rules | --beside] [--data]\n"
			"       pairsim [--without RULE] [--story N | --beside] --seed N\n"
			"       pairsim [--without RULE] [--beside] --data --seed N [RULE]\n");
		return 2;
	}
	if (data)
		return data_main(
			&(struct data_options){ seed, argv[optind], first, runs, rules, previous });
	return seed != 0 ? show_one(story, seed) : check_all(first, runs, rules);
}
