/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The health as text. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/health/services.h"
#include "qarbctl/shared/ctl.h"

enum { PROBLEMS_SHOWN = 4 };
/* The numbers of ECMA-48. */
enum colour { PLAIN = 0, RED = 31, GREEN = 32, YELLOW = 33 };

/* Print a cell. Its padding is left to the next cell, so that no line ends with blanks. */
static void print_cell(enum colour colour, size_t width, const char *text)
{
	static int padding;
	const char *off = getenv("NO_COLOR"), *terminal = getenv("TERM");

	(void)printf("%*s", text[0] != '\n' ? padding : 0, "");
	padding = width != 0 ? (int)(width - strlen(text)) + 2 : 0;
	if (colour != PLAIN && isatty(STDOUT_FILENO) && (off == nullptr || off[0] == 0) &&
	    terminal != nullptr && strcmp(terminal, "dumb") != 0)
		text = text_make("\033[1;%dm%s\033[m", colour, text);
	(void)fputs(text, stdout);
}

static size_t arbiter_width(const struct health *h, uint32_t k)
{
	return (size_t)max_u64(strlen(h->s->disk[k].name), strlen("LOST 100 days"));
}

struct widths {
	size_t name, runs, takeover;
};

static void print_row(const struct health *h, uint32_t i, const struct widths *w)
{
	static const char *const votes[] = { "?", "NO", "yes" };
	const struct health_node *n = &h->node[i];
	bool member = (h->members & slot_bit(i)) != 0;

	print_cell(PLAIN, w->name, n->name);
	print_cell(member ? PLAIN : RED, strlen("MEMBER"), member ? "yes" : "NO");
	print_cell(n->vote == ANSWER_NO ? RED : PLAIN, strlen("VOTE"), votes[n->vote]);
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++) {
		const char *text = (n->reached >> k & 1) != 0 ? "ok" : "?";
		bool elsewhere = (n->elsewhere >> k & 1) != 0;
		bool lost = elsewhere || (n->lost >> k & 1) != 0;
		bool no_storage = (h->without_storage >> k & 1) != 0;
		uint64_t ms = n->lost_ms[k];

		if (n == h->this_node && status_failure(h->s, k) == FAILURE_SLOW)
			text = "SLOW";
		else if (n == h->this_node && status_failure(h->s, k) == FAILURE_NOT_SHARED)
			text = "NOT SHARED";
		else if (lost && status_is_unasked(h->s))
			text = "not asked";
		else if (elsewhere)
			text = "OTHER";
		else if (lost)
			text = ms != UINT64_MAX ? text_make("LOST %s", text_time(ms)) : "LOST";
		else if (no_storage)
			text = "NO STORAGE";
		print_cell(lost || no_storage ? RED : PLAIN, arbiter_width(h, k), text);
	}
	if (h->running != nullptr)
		print_cell(PLAIN, w->runs, services_text(h, n));
	if (h->copy_count != 0)
		print_cell(PLAIN, w->takeover, services_takeover_text(h, n));
	print_cell(PLAIN, 0, text_make("%s\n", n->note));
}

void health_print_table(const struct health *h, uint32_t rows)
{
	struct widths w = { strlen("NODE"), strlen("RUNS"), strlen("CAN TAKE OVER") };

	for (uint32_t i = 0; i < h->s->node_count; i++) {
		const struct health_node *n = &h->node[i];

		w.name = (size_t)max_u64(w.name, strlen(n->name));
		w.runs = (size_t)max_u64(w.runs, strlen(services_text(h, n)));
		w.takeover = (size_t)max_u64(w.takeover, strlen(services_takeover_text(h, n)));
	}
	(void)printf("%-*s  MEMBER  VOTE  ", (int)w.name, "NODE");
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		print_cell(PLAIN, arbiter_width(h, k), h->s->disk[k].name);
	if (h->running != nullptr)
		print_cell(PLAIN, w.runs, "RUNS");
	if (h->copy_count != 0)
		print_cell(PLAIN, w.takeover, "CAN TAKE OVER");
	print_cell(PLAIN, 0, "\n");
	for (uint32_t i = 0; i < min_u32(h->s->node_count, rows); i++)
		print_row(h, i, &w);
	if (rows < h->s->node_count)
		(void)printf("and %u more: see 'qarbctl health'\n", h->s->node_count - rows);
}

static const char *split_text(const struct health *h)
{
	const struct health_node *winner = health_winner(h);

	return winner != nullptr ? text_make("a network split (%s wins)", winner->name)
				 : "a network split";
}

static void print_failures(const struct health *h, const char *head, uint64_t nodes,
			   uint32_t arbiters, const char *split)
{
	if (nodes != 0)
		(void)printf("%-18sthe loss of %s\n", head, health_names(h, nodes, false, "or"));
	if (arbiters != 0)
		(void)printf("%-18sthe loss of arbiter %s\n", nodes != 0 ? "" : head,
			     health_names(h, arbiters, true, "or"));
	if (split != nullptr)
		(void)printf("%-18s%s\n", nodes != 0 || arbiters != 0 ? "" : head, split);
}

static void print_problem(const struct problem *p, const char *next)
{
	(void)printf("problem: %s\n", p->text);
	if (next[0] != 0)
		(void)printf("next:    %s\n", next);
	(void)printf("do:      %s\n", p->remedy.text);
}

void health_print_problems(const struct health *h)
{
	uint32_t count = 0, first = 0;

	while (count < h->problem_count &&
	       health_verdict_of(h, h->problems[count]) != HEALTH_HEALTHY)
		count++;
	if (count == 0 && h->problem_count != 0 && !h->problems[0]->accepted)
		(void)printf("advice:  %s\ndo:      %s\n", h->problems[0]->text,
			     h->problems[0]->remedy.text);
	if (count == 0)
		return;
	/* An outage must not hide the remedy for its cause. */
	for (; first + 1 < count && problem_is_outage(h->problems[first]->id); first++)
		print_problem(h->problems[first], "");
	print_problem(h->problems[first], h->next);
	for (uint32_t i = first + 1; i < min_u32(count, first + PROBLEMS_SHOWN); i++)
		(void)printf("also:    %s\n", h->problems[i]->text);
	if (count > first + PROBLEMS_SHOWN)
		(void)printf("         and %u more\n", count - first - PROBLEMS_SHOWN);
	if (health_last_resort(h) != nullptr)
		(void)printf("last resort, only if the missing nodes are certainly off (they may "
			     "have newer data):\n         %s\n",
			     health_last_resort(h));
}

static void print_accepted(const struct health *h)
{
	for (uint32_t i = 0; i < h->problem_count; i++) {
		const struct problem *p = h->problems[i];

		if (p->accepted)
			(void)printf("accepted: %s (%s)\n", p->text, problem_types[p->id].code);
	}
}

/* returns: what follows the verdict in the first line. */
static const char *reservation(const struct health *h)
{
	if (h->verdict != HEALTH_HEALTHY)
		return h->s->arb.quorate ? ", but has quorum" : "";
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (problem_is_gap(h->problems[i]->id))
			return ", as far as it was checked";
	return "";
}

void health_print(const struct health *h, uint32_t rows)
{
	static const enum colour colours[] = { GREEN, YELLOW, RED, RED };
	int count = __builtin_popcountll(h->members);
	bool fatal_split = count > 1 && !h->survives_split && !h->unchecked_split;
	const char *split = count == 2 ? "a network split"
				       : "a network split: see 'qarbctl explain'";

	(void)printf("cluster %s, seen from %s: ", h->s->cluster_name,
		     health_names(h, h->self, false, ""));
	print_cell(colours[h->verdict], 0, health_titles[h->verdict]);
	(void)printf("%s\n", reservation(h));
	health_print_problems(h);
	print_accepted(h);
	if (!status_has_corosync(h->s)) {
		status_print_release(h->r);
		return;
	}
	if (h->s->arb.rest == REST_RESTING)
		(void)printf("resting: the arbiters were last asked %s ago\n",
			     text_time(h->s->arb.round_age_ms));
	(void)printf("\n");
	if (h->verdict != HEALTH_NO_QUORUM && count != 0) {
		print_failures(
			h, "survives one of:", h->members & ~h->fatal_nodes & ~h->unchecked_nodes,
			h->reached & ~h->lost & ~h->fatal_arbiters,
			h->survives_split ? split_text(h) : nullptr);
		print_failures(h, "does not survive:", h->fatal_nodes,
			       h->reached & h->fatal_arbiters, fatal_split ? split : nullptr);
		print_failures(h, "not checked:", h->unchecked_nodes & ~h->fatal_nodes, 0,
			       h->unchecked_split ? split : nullptr);
		if (h->s->arb.sbd_covers)
			(void)printf(
				"%-18sboth nodes, so neither waits for the vote of the qnetd\n",
				"sbd covers:");
		(void)printf("\n");
	}
	health_print_table(h, rows);
	status_print_release(h->r);
}
