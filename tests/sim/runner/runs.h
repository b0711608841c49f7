/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: what the command line asks for: one schedule, many, a story, all deliberate faults. */
#ifndef QARB_SIM_RUNS_H
#define QARB_SIM_RUNS_H

#include "tests/sim/world/world.h"

enum { CHECK_RUNS = 10000 };

struct options {
	uint64_t seed, first, runs;
	uint32_t nodes;	   /* 0: a mix */
	uint32_t nodes_to; /* of many seeds, those with at most so many nodes */
	bool data;	   /* the schedules are those of tests/sim/data */
	bool plain;	   /* without decisions ahead and long leases */
	bool checks;	   /* the nodes have checks that take time */
	bool no_profiles;  /* the times are never those of a profile */
	bool witness;	   /* all arbiters are witnesses */
	bool renew;	   /* a single witness, whose disks come and go */
	uint32_t arbiters; /* arbiters; 0: one, or with arbiters_any 1, 3 or 5 */
	bool arbiters_any;
	bool small; /* the mix has only 2 and 3 nodes: a missing rule shows soonest there */
	uint32_t jobs;
	int class; /* -1: a mix */
	bool verbose, coverage, mutants, update, selftest, seeded, list, reduce, digest;
	const char *mutant, *story, *golden, *stories;
	const char *only;		/* only these faults of the seed, by number */
	struct tape *tape;		/* of the schedules, or nullptr */
	const struct release *previous; /* that some nodes run, or nullptr */
};

struct result {
	uint64_t runs, steps, yes_polls;
	uint64_t digest; /* the sum over the schedules, so their order has no effect */
	uint64_t cover[COVER_COUNT];
	uint64_t outside[OUTSIDE_COUNT];
	struct excused excused;
	uint64_t failed_seed, failed_at; /* valid with failed */
	uint64_t failures;
	bool failed;
	char why[512];
};

/* ---- runs.c ---- */

extern const char *const runs_class[CLASS_PRIVATE + 1];
double runs_seconds(void);
/* Run one random schedule.
 * out: its trace, or nullptr; res is added to.
 * returns: whether no rule was violated. */
bool runs_one(const struct options *o, uint64_t seed, FILE *out, bool verbose, struct result *res);
/* Run many schedules, and print what happened in them.
 * returns: whether all passed and, with --coverage, every counted situation happened. */
bool runs_many(const struct options *o);
/* The options that make a seed the same schedule again, and the end of the line. */
void runs_print_options(const struct options *o);
/* The end of the trace of a schedule that failed, and how to repeat it. */
void runs_show_failure(const struct options *o, uint64_t seed, const char *why);

/* ---- reduce.c; both return the exit code ---- */

int reduce_run(const struct options *o);  /* which faults of o->seed are enough? */
int reduce_only(const struct options *o); /* o->seed with the faults o->only */

/* ---- mutants.c: every deliberate fault must be found. returns: whether all were. ---- */

bool mutants_run(const struct options *o);

/* ---- story.c ---- */

/* How a story writes an operation. */
struct story_op {
	const char *word; /* nullptr: stories do not have it */
	bool no_node;	  /* it does not happen to one node */
	bool number;	  /* a number follows */
	/* One of these names follows. It stands for param % 8, and the rest of param is in ms. */
	const char *const *names;
	uint32_t name_count;
};

extern const struct story_op story_op[OP_COUNT];
int story_run(const char *path, const char *golden, bool update, bool verbose);

/* Compare the trace with the golden file, or write that file. returns: an exit code. */
int golden_check(const char *golden, bool update, const char *text);

/* ---- selftest.c ---- */

int selftest_run(void);

#endif
