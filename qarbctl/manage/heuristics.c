/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl heuristics`: shows or runs the checks that decide whether this node is fit. */
#include <inttypes.h>
#include <string.h>

#include "qarbctl/manage/heuristics.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/show/show.h"
#include "qarbctl/status/text.h"
#include "rules/fitness.h"
#include "sys/checkrun.h"

static const char heuristics_help[] =
	"Usage: qarbctl heuristics [--run] [--config=FILE] [--output-as=text|xml|json]\n"
	"Show each check of this node: whether its score counts, the last result and the last\n"
	"line of its output.\n"
	"\n"
	"  -r, --run             run the checks of the configuration file now. The daemon is not\n"
	"                        asked or changed. Exit status 1: the node would not be fit\n"
	"  -c, --config=FILE     the file for --run (default /etc/corosync/corosync.conf)\n"
	"  -o, --output-as=FORM  text (default), xml or json\n";

/* ---- output ---- */

static const char *outcome_text(const struct check_outcome *o)
{
	const char *result = check_result_text(o->result);

	if (o->result == CHECK_FAILED || o->result == CHECK_SIGNALLED)
		return text_make("%s (%d)", result, o->code);
	if (o->result == CHECK_NOT_STARTED)
		return text_make("%s: %s", result, strerror(o->code));
	return result;
}

static void print_check(const struct ipc_check *c)
{
	(void)printf("%-16s %-6s score %-4u %s", c->config.name,
		     c->state.passes ? "passes" : "FAILS", c->config.score,
		     outcome_text(&c->state.last));
	if (c->age_ms != UINT64_MAX)
		(void)printf(" in %u ms, %" PRIu64 " ms ago", c->state.last.took_ms, c->age_ms);
	if (c->state.row != 0)
		(void)printf("; %u of %u in a row", c->state.row, c->config.tko);
	(void)printf("\n  %s%s\n", c->config.shell ? "sh -c " : "", c->config.program);
	if (c->state.last.output[0] != 0)
		(void)printf("  output: %s\n", c->state.last.output);
}

static void emit_check(struct emit *e, const struct ipc_check *c)
{
	field_open(e, FIELD_OBJECT, "check", "One check.");
	FIELD(e, "name", c->config.name, "Name of the check's section.");
	FIELD(e, "program", c->config.program, "The program and its arguments.");
	FIELD(e, "shell", c->config.shell, "Whether the program is a shell command.");
	FIELD(e, "score", c->config.score, "Score that a passing check adds.");
	FIELD(e, "interval_ms", c->config.interval_ms, "Time from one start to the next.");
	FIELD(e, "timeout_ms", c->config.timeout_ms, "A run that takes longer fails.");
	FIELD(e, "tko", c->config.tko, "Consecutive results needed to change the state.");
	FIELD(e, "passes", c->state.passes, "Whether the check's score counts.");
	FIELD(e, "in_a_row", c->state.row, "Consecutive results that contradict the state.");
	FIELD(e, "runs", c->state.runs, "Number of runs since the daemon started.");
	FIELD(e, "failures", c->state.failures, "Number of those runs that failed.");
	FIELD(e, "last", outcome_text(&c->state.last), "Result of the last run, as free text.");
	FIELD(e, "age_ms", FIELD_UNLESS(UINT64_MAX, c->age_ms), "Time since the last run ended.");
	FIELD(e, "took_ms", FIELD_IF(c->age_ms != UINT64_MAX, c->state.last.took_ms),
	      "Duration of the last run. Null, like age_ms, before the first result.");
	FIELD(e, "output", c->state.last.output, "Last line of the output.");
	field_close(e);
}

void heuristics_emit(const struct ipc_checks *all, enum command_form form)
{
	struct emit e;

	field_begin(&e, form, "heuristics");
	status_emit_fitness(&e, &all->fitness);
	field_open(&e, FIELD_LIST, "checks", "All checks, sorted by name.");
	for (uint32_t i = 0; i < all->count; i++)
		emit_check(&e, &all->check[i]);
	field_end(&e);
}

static void print_checks(const struct ipc_checks *all, enum command_form form)
{
	const struct fitness *f = &all->fitness;

	if (form != FORM_TEXT) {
		heuristics_emit(all, form);
		return;
	}
	if (f->count == 0) {
		(void)printf("no heuristics are configured: this node is fit\n");
		return;
	}
	for (uint32_t i = 0; i < all->count; i++)
		print_check(&all->check[i]);
	(void)printf("score %u of %u, minimum %u: %s\n", f->score, f->score_max, f->min_score,
		     !f->known ? "waiting for the first results"
		     : f->fit  ? "this node is fit"
			       : "this node is NOT fit");
}

/* ---- running the checks without the daemon ---- */

static int run_locally(const char *path, enum command_form form)
{
	static struct config config;
	static struct ipc_checks all;
	static struct check_states states;
	static struct check_outcome outcome[CHECKS_MAX];
	const struct heuristics *h = &config.heuristics;

	ctl_config(path, &config);
	checkrun_all(h, true, outcome);
	states.count = all.count = h->count;
	for (uint32_t i = 0; i < h->count; i++) {
		fitness_begin(&states.check[i], &h->check[i]);
		(void)fitness_take(&states.check[i], &h->check[i], &outcome[i], 1);
		all.check[i].config = h->check[i];
		all.check[i].state = states.check[i];
	}
	fitness_compute(h, &states, &all.fitness);
	print_checks(&all, form);
	return all.fitness.fit ? COMMAND_DONE : COMMAND_FAILED;
}

int heuristics_main(int argc, char **argv)
{
	enum command_form form = FORM_TEXT;
	const char *config = nullptr;
	bool run = false;
	const struct command_option options[] = {
		{ "run", 'r', .flag = &run },
		{ "config", 'c', .text = &config },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml or json" },
		{ 0 },
	};
	const struct command_line line = { "heuristics", heuristics_help, options, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	if (run)
		return run_locally(config, form);
	if (config != nullptr)
		return command_refuse(COMMAND_USAGE, "--config requires --run");
	print_checks(&ctl_answer(&(struct ipc_request){ .type = IPC_HEURISTICS })->checks, form);
	return COMMAND_DONE;
}
