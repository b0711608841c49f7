/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the command line. */
#include <errno.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>

#include "qarb-commit.h"
#include "tests/sim/data/runner.h"
#include "tests/sim/runner/runs.h"

static int usage(void)
{
	fputs("usage: sim --seed N [OPTION...] [--verbose] [--only K,K,...]\n"
	      "       sim --reduce N [OPTION...]\n"
	      "       sim --runs N [OPTION...] [--first-seed S] [--jobs J] [--list] [--digest]\n"
	      "                    [--coverage] [--nodes-to N]\n"
	      "       sim --mutants [--stories DIRECTORY] | --selftest\n"
	      "       sim --data [--beside] [--mutant M] --seed N [RULE]\n"
	      "       sim --data [--beside] [--mutant M] --runs N [--first-seed S] [--mutants]\n"
	      "       sim STORY.txt [--golden FILE] [--update] [--verbose]\n"
	      "OPTION: --nodes N, --small, --arbiters N|any (or --stores), --witness, --class C,\n"
	      "        --plain, --no-profiles, --checks, --renew, --beside, --mutant M\n",
	      stderr);
	return 2;
}

static bool parse_number(const char *text, uint64_t *value)
{
	char *end;

	errno = 0;
	*value = strtoull(text, &end, 0);
	return errno == 0 && *text != '\0' && *end == '\0';
}

/* A row has `value`, `count` or `text` if the option takes an argument. */
struct option_row {
	const char *name;
	bool *given;
	const char **text;
	uint64_t *value;
	uint32_t *count, max; /* from 1 to max */
};

static bool take_argument(struct options *o, const struct option_row *row, const char *text)
{
	uint64_t n;

	if (row->text != nullptr) {
		*row->text = text;
		return true;
	}
	if (row->count == &o->arbiters && strcmp(text, "any") == 0) {
		o->arbiters_any = true;
		return true;
	}
	if (row->value != nullptr)
		return parse_number(text, row->value);
	if (!parse_number(text, &n) || n < 1 || n > row->max)
		return false;
	*row->count = (uint32_t)n;
	return true;
}

static bool parse(struct options *o, int argc, char **argv)
{
	const char *class = nullptr;
	bool beside = false;
	const struct option_row rows[] = {
		{ "--verbose", .given = &o->verbose },
		{ "--coverage", .given = &o->coverage },
		{ "--digest", .given = &o->digest },
		{ "--mutants", .given = &o->mutants },
		{ "--selftest", .given = &o->selftest },
		{ "--list", .given = &o->list },
		{ "--witness", .given = &o->witness },
		{ "--renew", .given = &o->renew },
		{ "--plain", .given = &o->plain },
		{ "--no-profiles", .given = &o->no_profiles },
		{ "--checks", .given = &o->checks },
		{ "--beside", .given = &beside },
		{ "--data", .given = &o->data },
		{ "--small", .given = &o->small },
		{ "--update", .given = &o->update },
		{ "--golden", .text = &o->golden },
		{ "--stories", .text = &o->stories },
		{ "--mutant", .text = &o->mutant },
		{ "--only", .text = &o->only },
		{ "--class", .text = &class },
		{ "--seed", .given = &o->seeded, .value = &o->seed },
		{ "--reduce", .given = &o->reduce, .value = &o->seed },
		{ "--runs", .value = &o->runs },
		{ "--first-seed", .value = &o->first },
		{ "--jobs", .count = &o->jobs, .max = 16 },
		{ "--arbiters", .count = &o->arbiters, .max = ARBITERS_MAX },
		{ "--stores", .count = &o->arbiters, .max = ARBITERS_MAX },
		{ "--nodes", .count = &o->nodes, .max = NODES_MAX },
		{ "--nodes-to", .count = &o->nodes_to, .max = NODES_MAX },
		{ 0 },
	};

	for (int i = 1; i < argc; i++) {
		const struct option_row *row = rows;

		while (row->name != nullptr && strcmp(row->name, argv[i]) != 0)
			row++;
		if (row->name == nullptr && (argv[i][0] == '-' || o->story != nullptr))
			return false;
		if (row->name == nullptr)
			o->story = argv[i];
		if (row->given != nullptr)
			*row->given = true;
		if ((row->text != nullptr || row->value != nullptr || row->count != nullptr) &&
		    (++i == argc || !take_argument(o, row, argv[i])))
			return false;
	}
	if (beside && (o->story != nullptr || o->mutants))
		return false;
	if (o->renew && (o->arbiters > 1 || o->arbiters_any))
		return false;
	o->witness |= o->renew;
	if (beside)
		o->previous = previous_open();
	for (int i = 0; i <= CLASS_PRIVATE && class != nullptr; i++)
		if (strcmp(class, runs_class[i]) == 0)
			o->class = i;
	return class == nullptr || o->class >= 0;
}

static int one_seed(const struct options *o)
{
	static struct result r;

	if (runs_one(o, o->seed, o->verbose ? stdout : nullptr, o->verbose, &r)) {
		printf("seed %llu commit %s: passed, %llu events\n", (unsigned long long)o->seed,
		       QARB_COMMIT, (unsigned long long)r.steps);
		return 0;
	}
	if (!o->verbose)
		runs_show_failure(o, o->seed, r.why);
	else
		printf("FAILED seed %llu commit %s: %s\n", (unsigned long long)o->seed, QARB_COMMIT,
		       r.why);
	return 1;
}

int main(int argc, char **argv)
{
	struct options o = { .first = 1,
			     .nodes_to = NODES_MAX,
			     .jobs = 2,
			     .class = -1,
			     .stories = "tests/sim/stories" };
	const struct release *faulty;

	/* Keep freed memory for the next schedule. Returning it to the kernel costs a quarter of
	 * the run time. */
	mallopt(M_TRIM_THRESHOLD, 1 << 30);
	mallopt(M_MMAP_THRESHOLD, 32 << 20);
	if (!parse(&o, argc, argv) || (o.only != nullptr && (!o.seeded || o.reduce)))
		return usage();
	faulty = o.previous != nullptr ? o.previous : &release_today;
	if (o.mutant != nullptr && !faulty->switch_off(o.mutant)) {
		fprintf(stderr, "sim: this build has no mutant named %s\n", o.mutant);
		return 2;
	}
	if (o.data)
		return data_main(&(struct data_options){ o.seed, o.story, o.first, o.runs,
							 o.mutants, o.previous });
	if (o.selftest)
		return selftest_run();
	if (o.story != nullptr)
		return story_run(o.story, o.golden, o.update, o.verbose);
	if (o.reduce)
		return reduce_run(&o);
	if (o.seeded)
		return o.only != nullptr ? reduce_only(&o) : one_seed(&o);
	if (o.mutants)
		return mutants_run(&o) ? 0 : 1;
	if (o.runs != 0)
		return runs_many(&o) ? 0 : 1;
	return usage();
}
