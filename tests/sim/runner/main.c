/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: the command line. */
#include <errno.h>
#include <malloc.h>
#include <stdlib.h>
#include <string.h>

#include "base/mutant.h"
#include "qarb-commit.h"
#include "tests/sim/runner/runs.h"

static int usage(void)
{
	fputs("usage: sim --seed N [OPTION...] [--verbose] [--only K,K,...]\n"
	      "       sim --reduce N [OPTION...]\n"
	      "       sim --runs N [OPTION...] [--first-seed S] [--jobs J] [--list] [--digest]\n"
	      "                    [--coverage] [--nodes-from N] [--nodes-to N]\n"
	      "       sim --mutants [--stories DIRECTORY] | --bench [--arbiters N] | --selftest\n"
	      "       sim STORY.txt [--golden FILE] [--update] [--verbose]\n"
	      "OPTION: --nodes N, --small, --arbiters N|any (or --stores), --witness, --class C,\n"
	      "        --plain, --mutant M\n",
	      stderr);
	return 2;
}

static bool number(const char *text, uint64_t *value)
{
	char *end;

	errno = 0;
	*value = strtoull(text, &end, 0);
	return errno == 0 && *text != '\0' && *end == '\0';
}

static bool option_value(struct options *o, const char *name, const char *value)
{
	bool arbiters = strcmp(name, "--arbiters") == 0 || strcmp(name, "--stores") == 0;
	uint64_t n = 0;

	if (strcmp(name, "--golden") == 0) {
		o->golden = value;
		return true;
	}
	if (strcmp(name, "--stories") == 0) {
		o->stories = value;
		return true;
	}
	if (strcmp(name, "--mutant") == 0) {
		o->mutant = value;
		return true;
	}
	if (strcmp(name, "--only") == 0) {
		o->only = value;
		return true;
	}
	if (strcmp(name, "--class") == 0) {
		for (int i = 0; i <= CLASS_PRIVATE; i++)
			if (strcmp(value, runs_class[i]) == 0)
				o->class = i;
		return o->class >= 0;
	}
	if (arbiters && strcmp(value, "any") == 0) {
		o->stores_any = true;
		return true;
	}
	if (!number(value, &n))
		return false;
	if (strcmp(name, "--seed") == 0 || strcmp(name, "--reduce") == 0) {
		o->seed = n;
		o->reduce = strcmp(name, "--reduce") == 0;
		o->seeded = true;
	} else if (strcmp(name, "--runs") == 0) {
		o->runs = n;
	} else if (strcmp(name, "--first-seed") == 0) {
		o->first = n;
	} else if (strcmp(name, "--jobs") == 0 && n >= 1 && n <= 16) {
		o->jobs = (uint32_t)n;
	} else if (arbiters && n >= 1 && n <= ARBITERS_MAX) {
		o->stores = (uint32_t)n;
	} else if (strcmp(name, "--nodes") == 0 && n >= 1 && n <= NODES_MAX) {
		o->nodes = (uint32_t)n;
	} else if (strcmp(name, "--nodes-from") == 0 && n >= 1 && n <= NODES_MAX) {
		o->nodes_from = (uint32_t)n;
	} else if (strcmp(name, "--nodes-to") == 0 && n >= 1 && n <= NODES_MAX) {
		o->nodes_to = (uint32_t)n;
	} else {
		return false;
	}
	return true;
}

static bool parse(struct options *o, int argc, char **argv)
{
	for (int i = 1; i < argc; i++) {
		if (strcmp(argv[i], "--verbose") == 0)
			o->verbose = true;
		else if (strcmp(argv[i], "--coverage") == 0)
			o->coverage = true;
		else if (strcmp(argv[i], "--mutants") == 0)
			o->mutants = true;
		else if (strcmp(argv[i], "--bench") == 0)
			o->bench = true;
		else if (strcmp(argv[i], "--selftest") == 0)
			o->selftest = true;
		else if (strcmp(argv[i], "--digest") == 0)
			o->digest = true;
		else if (strcmp(argv[i], "--list") == 0)
			o->list = true;
		else if (strcmp(argv[i], "--witness") == 0)
			o->witness = true;
		else if (strcmp(argv[i], "--plain") == 0)
			o->plain = true;
		else if (strcmp(argv[i], "--small") == 0)
			o->small = true;
		else if (strcmp(argv[i], "--update") == 0)
			o->update = true;
		else if (argv[i][0] != '-' && o->story == NULL)
			o->story = argv[i];
		else if (i + 1 < argc && option_value(o, argv[i], argv[i + 1]))
			i++;
		else
			return false;
	}
	return true;
}

static int one_seed(const struct options *o)
{
	static struct result r;

	if (runs_one(o, o->seed, o->verbose ? stdout : NULL, o->verbose, &r)) {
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

/* Speed of two-node schedules on one core. */
static int bench(struct options *o)
{
	o->jobs = 1;
	o->nodes = 2;
	o->runs = 1000;
	return runs_many(o) ? 0 : 1;
}

int main(int argc, char **argv)
{
	struct options o = { .first = 1,
			     .nodes_to = NODES_MAX,
			     .jobs = 2,
			     .class = -1,
			     .stories = "tests/sim/stories" };

	/* The next schedule needs the memory that this one frees. To return it to the kernel,
	 * which clears it again, took a quarter of the time. */
	mallopt(M_TRIM_THRESHOLD, 1 << 30);
	mallopt(M_MMAP_THRESHOLD, 32 << 20);
	if (!parse(&o, argc, argv) || (o.only != NULL && (!o.seeded || o.reduce)))
		return usage();
#ifdef MUTANT_ENABLE
	if (o.mutant != NULL && !mutant_select(o.mutant)) {
		fprintf(stderr, "sim: no mutant is named %s\n", o.mutant);
		return 2;
	}
#else
	if (o.mutant != NULL) {
		fputs("sim: this build has no mutants\n", stderr);
		return 2;
	}
#endif
	if (o.selftest)
		return selftest_run();
	if (o.story != NULL)
		return story_run(o.story, o.golden, o.update, o.verbose);
	if (o.reduce)
		return reduce_run(&o);
	if (o.seeded)
		return o.only != NULL ? reduce_only(&o) : one_seed(&o);
	if (o.bench)
		return bench(&o);
	if (o.mutants)
		return mutants_run(&o) ? 0 : 1;
	if (o.runs != 0)
		return runs_many(&o) ? 0 : 1;
	return usage();
}
