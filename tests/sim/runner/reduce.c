/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: which faults of a schedule are enough to violate the same rule (sim --reduce), a schedule
 * with some of its faults (--only), and its faults as a story.
 */
#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "base/check.h"
#include "qarb-commit.h"
#include "tests/sim/runner/runs.h"
#include "tests/sim/runner/tape.h"
#include "model/config_key.h"

/* ---- as a story ---- */

/* The network as it is now. Nodes that are named in no part are in one more. */
static void print_parts(FILE *out, const struct world *w, uint64_t ms)
{
	uint64_t left = all_nodes(w), part;
	const char *word = "split";

	if (memcmp(w->net.part, w->net.part + 1, (w->nodes - 1) * sizeof(w->net.part[0])) == 0) {
		fprintf(out, "%llu merge\n", (unsigned long long)ms);
		return;
	}
	fprintf(out, "%llu", (unsigned long long)ms);
	while (left != 0) {
		uint32_t first = (uint32_t)__builtin_ctzll(left);

		part = 0;
		for (uint32_t i = first; i < w->nodes; i++)
			if (w->net.part[i] == w->net.part[first])
				part |= slot_bit(i);
		left &= ~part;
		if (left == 0)
			break;
		fprintf(out, " %s", word);
		for (uint32_t i = first; i < w->nodes; i++)
			if ((part & slot_bit(i)) != 0)
				fprintf(out, " %u", i + 1);
		word = "/";
	}
	fputc('\n', out);
}

static bool of_network(enum op op)
{
	return op == OP_SPLIT || op == OP_RESPLIT || op == OP_ISOLATE || op == OP_APART_NOW ||
	       op == OP_STAND || op == OP_MERGE || op == OP_CS_LEAVE;
}

static void print_arbiters(FILE *out, const char *word, uint32_t arbiters)
{
	fprintf(out, "%s", word);
	for (uint32_t s = 0; s < ARBITERS_MAX; s++)
		if ((arbiters & 1u << s) != 0)
			fprintf(out, " %u", s + 1);
	fputc('\n', out);
}

/* From OP_LIST to OP_DELIST.  A story can only change the node list on all nodes at once. */
static const char *const list_change[] = { "reloads the node list", "is added to the node list",
					   "is switched on", "is shut down to be removed",
					   "is removed from the node list" };

static void print_fault(FILE *out, const struct world *w, const struct fault *f)
{
	enum op op = f->op == OP_CS_LEAVE ? OP_CS_RESTART : f->op;
	uint64_t ms = w->now / 1000;

	if (of_network(f->op))
		print_parts(out, w, ms);
	if (of_network(op))
		return;
	if (op >= OP_LIST && op <= OP_DELIST) {
		fprintf(out, "# %llu in the schedule node %u %s\n", (unsigned long long)ms,
			f->node + 1, list_change[op - OP_LIST]);
		return;
	}
	if (f->op == OP_CS_LEAVE)
		fputs("# in the schedule the next corosync exits cleanly\n", out);
	if (op == OP_SLOT_BACK)
		fputs("# in the schedule the slot of this node alone\n", out);
	fprintf(out, "%llu %s", (unsigned long long)ms,
		story_op[op == OP_SLOT_BACK ? OP_DISK_BACK : op].word);
	if (!story_op[op].no_node)
		fprintf(out, " %u", f->node + 1);
	if (op == OP_KILL)
		fprintf(out, " %s", proc_name[f->param]);
	else if (story_op[op].names != nullptr)
		fprintf(out, " %s %u", story_op[op].names[f->param % 8], f->param / 8);
	else if (story_op[op].number)
		fprintf(out, " %u", f->param);
	if (w->arbiters > 1 && f->arbiters != 0)
		print_arbiters(out, " arbiter", f->arbiters);
	else
		fputc('\n', out);
}

static void print_nodes(FILE *out, const struct world *w)
{
	fputs("votes", out);
	for (uint32_t i = 0; i < w->nodes; i++)
		fprintf(out, " %u", w->node[i].votes);
	fputs("\nworkload", out);
	for (uint32_t i = 0; i < w->nodes; i++)
		fprintf(out, " %u", w->node[i].weight);
	fputc('\n', out);
	for (uint32_t i = 0; i < w->nodes; i++) {
		if (w->node[i].standby)
			fprintf(out, "standby %u\n", i + 1);
		if (w->node[i].absent)
			fprintf(out, "absent %u\n", i + 1);
		if (w->node[i].device.unregistered)
			fprintf(out, "unregistered %u\n", i + 1);
	}
}

static void print_policy(FILE *out, const struct world *w)
{
	const struct policy *p = &w->policy;

	if (p->algorithm == ALGORITHM_FFSPLIT)
		fputs("algorithm ffsplit\n", out);
	if (p->tie_breaker == TIE_HIGHEST)
		fputs("tie highest\n", out);
	for (uint32_t i = 0; i < w->nodes && p->tie_breaker == TIE_NODE; i++)
		if (w->node[i].id == p->tie_node_id)
			fprintf(out, "tie %u\n", i + 1);
	if (w->wait_for_all)
		fputs("wait-for-all yes\n", out);
	if (p->cold_start != COLD_START_ANY)
		fprintf(out, "cold-start %s\n", config_key_word(KEY_cold_start, p->cold_start));
	if (p->outage_ms != 0)
		fprintf(out, "outage %u\n", p->outage_ms);
	if (w->evict.first_chance != 0)
		fputs("fences-first yes\n", out);
	if (p->evict_cut_off != CUT_OFF_AUTO)
		fprintf(out, "evict-cut-off %s\n",
			config_key_word(KEY_evict_cut_off, p->evict_cut_off));
	if (p->evict)
		fprintf(out, "evict %u\n", p->evict_after_ms);
	if (p->evict && p->evict_on_score)
		fputs("evict-on-score yes\n", out);
	if (w->evict.dog_ms != 0)
		fprintf(out, "watchdog %u\n", w->evict.dog_ms);
	if (p->evict && p->on_poison == SELF_STOP)
		fputs("# in the schedule a node stops that reads its poison\n", out);
	if (w->evict.fabric)
		fputs("# in the schedule fencing kills nobody\n", out);
	if (memcmp(&w->header, &w->map, sizeof(w->map)) != 0)
		fputs("# in the schedule a node was added after disk init\n", out);
}

static void print_cluster(FILE *out, const struct world *w)
{
	fputs("# Latencies, clocks and totem's detection were the schedule's: a story has its "
	      "own,\n"
	      "# and its times may have to be moved.  In the trace of the schedule\n",
	      out);
	for (uint32_t i = 0; i < w->nodes; i++)
		fprintf(out, "# node %u is %u\n", i + 1, w->node[i].id);
	fprintf(out, "nodes %u\n", w->nodes);
	if (w->timing != 0)
		fprintf(out, "timing %u\n", w->timing);
	if (w->class == CLASS_PRIVATE)
		fputs("private yes\n", out);
	if (w->arbiters > 1)
		fprintf(out, "arbiters %u\n", w->arbiters);
	if (w->witnesses != 0)
		print_arbiters(out, "witness", w->witnesses);
	print_policy(out, w);
	print_nodes(out, w);
	fputs("0 start\n", out);
	if (w->evict.maintenance)
		fputs("0 maintenance 1\n", out);
}

/* Nodes that have lost their path to the disk permanently, or lose it in the phase that begins. */
static void print_lost(FILE *out, const struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->plan.phase == PHASE_BOOT ? w->node[i].worker[0].lost
						: w->node[i].impaired && !w->node[i].worker[0].lost)
			fprintf(out, "%llu path-lost %u %u\n", (unsigned long long)(w->now / 1000),
				i + 1, i % 2);
}

/* The repair of everything, as far as a story can express it. */
static void print_heal(FILE *out, const struct world *w)
{
	unsigned long long ms = w->now / 1000;

	fprintf(out, "# from now on no more faults, but a last split or a loss of power\n");
	fprintf(out, "%llu merge\n", ms);
	print_lost(out, w);
	for (uint32_t i = 0; i < w->nodes; i++) {
		if (w->slower)
			fprintf(out, "%llu reload %u 0\n", ms, i + 1);
		if (!w->node[i].power)
			fprintf(out, "%llu power-on %u\n", ms, i + 1);
		else if (!w->node[i].proc[PROC_SUPERVISOR].alive && !w->node[i].absent)
			fprintf(out, "%llu start-daemon %u\n", ms, i + 1);
	}
}

static void tell(struct tape *t, const struct world *w, const struct fault *f)
{
	if (f != nullptr) {
		print_fault(t->out, w, f);
		return;
	}
	switch ((enum phase)w->plan.phase) {
	case PHASE_BOOT:
		print_cluster(t->out, w);
		print_lost(t->out, w);
		break;
	case PHASE_FAULTS:
		if (w->class == CLASS_GENTLE)
			print_lost(t->out, w);
		break;
	case PHASE_HEALED:
		print_heal(t->out, w);
		break;
	case PHASE_FINAL:
	case PHASE_END:
		break;
	}
}

/* ---- the schedule, whole and in parts ---- */

static struct result result;

/* Run it and write its faults down.  returns: no rule was violated. */
static bool record(struct options *o, struct tape *t)
{
	bool passed;

	o->list = false;
	o->tape = t;
	passed = runs_one(o, o->seed, nullptr, false, &result);
	t->play = true;
	t->left_out = calloc(t->numbers + 1, sizeof(*t->left_out));
	CHECK(t->left_out != nullptr);
	return passed;
}

static bool play(const struct options *o, FILE *out)
{
	memset(&result, 0, sizeof(result));
	return runs_one(o, o->seed, out, out != nullptr, &result);
}

/* The rule is what a message begins with: "S1", "L2", "V". */
static bool same_rule(const char *a, const char *b)
{
	size_t n = strcspn(a, ":");

	return n == strcspn(b, ":") && strncmp(a, b, n) == 0;
}

static void print_numbers(const struct tape *t)
{
	const char *before = "";

	for (uint32_t i = 1; i <= t->numbers; i++) {
		if (t->left_out[i])
			continue;
		printf("%s%u", before, i);
		before = ",";
	}
	if (*before == '\0')
		printf("none");
}

/* ---- --only ---- */

/* "3,17,21", "none" or "all".  returns: false after printing an error. */
static bool choose(const struct options *o, struct tape *t)
{
	const char *at = o->only;

	memset(t->left_out, strcmp(at, "all") != 0, t->numbers + 1);
	if (strcmp(at, "all") == 0 || strcmp(at, "none") == 0)
		return true;
	for (;;) {
		char *end;
		unsigned long n = strtoul(at, &end, 10);

		if (*at < '0' || *at > '9' || (*end != ',' && *end != '\0')) {
			fprintf(stderr, "sim: --only %s: not numbers of faults, none or all\n",
				o->only);
			return false;
		}
		if (n < 1 || n > t->numbers) {
			fprintf(stderr, "sim: --only %s: no fault %.*s, seed %llu has %u\n",
				o->only, (int)(end - at), at, (unsigned long long)o->seed,
				t->numbers);
			return false;
		}
		t->left_out[n] = false;
		if (*end == '\0')
			return true;
		at = end + 1;
	}
}

int reduce_only(const struct options *options)
{
	struct options o = *options;
	struct tape t = {};
	int rc = 2;

	(void)record(&o, &t);
	if (choose(&o, &t)) {
		rc = play(&o, o.verbose ? stdout : nullptr) ? 0 : 1;
		printf("%s%llu commit %s faults ", rc == 0 ? "seed " : "FAILED seed ",
		       (unsigned long long)o.seed, QARB_COMMIT);
		print_numbers(&t);
		if (rc == 0)
			printf(": passed, %llu events\n", (unsigned long long)result.steps);
		else
			printf(": %s\n", result.why);
	}
	tape_free(&t);
	return rc;
}

/* ---- --reduce ---- */

struct search {
	const struct options *o;
	struct tape *t;
	char rule[sizeof(result.why)];
	uint32_t tried;
};

/* Is the rule still violated without these faults? Then they stay out. */
static bool without(struct search *s, const uint32_t *number, uint32_t count)
{
	bool still;

	for (uint32_t i = 0; i < count; i++)
		s->t->left_out[number[i]] = true;
	s->tried++;
	still = !play(s->o, nullptr) && same_rule(result.why, s->rule);
	for (uint32_t i = 0; i < count && !still; i++)
		s->t->left_out[number[i]] = false;
	return still;
}

/* Leave out all, then ever smaller parts, at last one by one until each of them is needed. */
static void search(struct search *s)
{
	uint32_t count = s->t->numbers, part = count, *number;
	bool fewer = false;

	number = calloc(count + 1, sizeof(*number));
	CHECK(number != nullptr);
	for (uint32_t i = 0; i < count; i++)
		number[i] = i + 1;
	while (count > 0) {
		fewer = false;
		for (uint32_t at = 0; at < count;) {
			uint32_t n = part < count - at ? part : count - at;

			if (!without(s, number + at, n)) {
				at += n;
				continue;
			}
			count -= n;
			memmove(number + at, number + at + n, (count - at) * sizeof(*number));
			fewer = true;
		}
		if (part == 1 && !fewer)
			break;
		part = part > 1 ? (part + 1) / 2 : 1;
	}
	free(number);
}

static uint32_t left(const struct tape *t)
{
	uint32_t n = 0;

	for (uint32_t i = 1; i <= t->numbers; i++)
		n += !t->left_out[i];
	return n;
}

static void print_found(const struct search *s)
{
	unsigned long long seed = s->o->seed;

	s->t->tell = tell;
	s->t->out = stdout;
	printf("# seed %llu commit %s%s%s, faults ", seed, QARB_COMMIT,
	       s->o->mutant != nullptr ? " mutant " : "",
	       s->o->mutant != nullptr ? s->o->mutant : "");
	print_numbers(s->t);
	printf("\n");
	(void)play(s->o, nullptr);
	printf("%llu end\n\n", (unsigned long long)(result.failed_at / 1000 + 1));
	printf("reduced seed %llu commit %s from %u faults to %u, in %u schedules: %s\n", seed,
	       QARB_COMMIT, s->t->numbers, left(s->t), s->tried, result.why);
	printf("repeat: sim --seed %llu --only ", seed);
	print_numbers(s->t);
	printf(" --verbose");
	runs_print_options(s->o);
}

int reduce_run(const struct options *options)
{
	struct options o = *options;
	struct tape t = {};
	struct search s = { .o = &o, .t = &t };
	int rc = 1;

	if (record(&o, &t)) {
		fprintf(stderr, "sim: seed %llu violates no rule: there is nothing to reduce\n",
			(unsigned long long)o.seed);
		rc = 2;
		goto out;
	}
	memcpy(s.rule, result.why, sizeof(s.rule));
	if (!without(&s, nullptr, 0)) {
		printf("FAILED: seed %llu violates %.*s, and not with the list of its faults\n",
		       (unsigned long long)o.seed, (int)strcspn(s.rule, ":"), s.rule);
		goto out;
	}
	search(&s);
	print_found(&s);
	rc = 0;
out:
	tape_free(&t);
	return rc;
}
