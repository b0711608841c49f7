/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl health` and its text format, and `qarbctl monitor`, which repeats it. */
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "qarbctl/health/accept.h"
#include "qarbctl/health/inquiry.h"
#include "qarbctl/health/winner.h"
#include "qarbctl/shared/ctl.h"
#include "sys/clock.h"

enum { NAMES_WIDTH = 100, PROBLEMS_SHOWN = 4, OTHER_ROWS = 18, LEAST_ROWS = 24 };
enum { WAIT_POLL_MS = 500, WAIT_SECONDS_MAX = 86400 };
/* The verdict is added to this, so that no exit status of a failure is taken for a verdict. */
enum { EXIT_VERDICTS = 10 };
/* The numbers of ECMA-48. */
enum colour { PLAIN = 0, RED = 31, GREEN = 32, YELLOW = 33 };

static const char health_help[] =
	"Usage: qarbctl health [OPTION]...\n"
	"Show the verdict for the whole cluster, what it would survive right now, which node\n"
	"reaches which arbiter, and what to do.\n"
	"\n"
	"      --check           exit with 0 only if HEALTHY: 11 AT RISK, 12 UNPROTECTED,\n"
	"                        13 NO QUORUM; do not wake a cluster that rests\n"
	"      --wait[=SECONDS]  like --check, but first wait for HEALTHY; default: no limit\n"
	"      --accept=CODES    these problems, between commas, do not decide the verdict\n"
	"  -o, --output-as=FORM  text (default), xml, json or env\n";

static const char monitor_help[] =
	"Usage: qarbctl monitor [--once]\n"
	"Show 'qarbctl health', and refresh it every second until Ctrl-C.\n"
	"\n"
	"      --once            print once and exit; needs no terminal\n"
	"  -h, --help            print this and exit\n";

const char *health_names(const struct health *h, uint64_t set, bool arbiters, const char *last)
{
	uint32_t count = arbiters ? h->s->arb.arbiter_count : h->s->node_count;
	const char *text = "";

	for (set &= count < 64 ? slot_bit(count) - 1 : UINT64_MAX; set != 0; set &= set - 1) {
		uint8_t i = slot_first(set);
		const char *name = arbiters ? h->s->disk[i].name : h->node[i].name;
		int left = __builtin_popcountll(set);

		if (text[0] != 0 && left == 1)
			return status_text("%s %s %s", text, last, name);
		if (strlen(text) > NAMES_WIDTH)
			return status_text("%s %s %d more", text, last, left);
		text = text[0] != 0 ? status_text("%s, %s", text, name) : name;
	}
	return text;
}

/* Print a cell. Its padding is left to the next cell, so that no line ends with blanks. */
static void print_cell(enum colour colour, size_t width, const char *text)
{
	static int padding;
	const char *off = getenv("NO_COLOR"), *terminal = getenv("TERM");

	(void)printf("%*s", text[0] != '\n' ? padding : 0, "");
	padding = width != 0 ? (int)(width - strlen(text)) + 2 : 0;
	if (colour != PLAIN && isatty(STDOUT_FILENO) && (off == NULL || off[0] == 0) &&
	    terminal != NULL && strcmp(terminal, "dumb") != 0)
		text = status_text("\033[1;%dm%s\033[m", colour, text);
	(void)fputs(text, stdout);
}

static size_t arbiter_width(const struct health *h, uint32_t k)
{
	return (size_t)max_u64(strlen(h->s->disk[k].name), strlen("LOST 100 days"));
}

static void print_row(const struct health *h, uint32_t i, size_t width)
{
	static const char *const votes[] = { "?", "NO", "yes" };
	const struct health_node *n = &h->node[i];
	bool member = (h->members & slot_bit(i)) != 0;
	/* An earlier qarbd does not know which of several arbiters another node reaches. */
	bool known = h->r->version >= IPCWIRE_0_3 || h->s->arb.arbiter_count == 1 ||
		     h->self == slot_bit(i);

	print_cell(PLAIN, width, n->name);
	print_cell(member ? PLAIN : RED, strlen("MEMBER"), member ? "yes" : "NO");
	print_cell(n->vote == ANSWER_NO ? RED : PLAIN, strlen("VOTE"), votes[n->vote]);
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++) {
		const char *text = known && (n->reached >> k & 1) != 0 ? "ok" : "?";
		bool elsewhere = (n->elsewhere >> k & 1) != 0;
		bool lost = elsewhere || (n->lost >> k & 1) != 0;
		bool no_storage = (h->without_storage >> k & 1) != 0;
		uint64_t ms = n->lost_ms[k];

		if (n == h->this_node && status_failure(h->s, k) == FAILURE_SLOW)
			text = "SLOW";
		else if (n == h->this_node && status_failure(h->s, k) == FAILURE_NOT_SHARED)
			text = "NOT SHARED";
		else if (elsewhere)
			text = "OTHER";
		else if (lost)
			text = ms != UINT64_MAX ? status_text("LOST %s", status_time(ms)) : "LOST";
		else if (no_storage)
			text = "NO STORAGE";
		print_cell(lost || no_storage ? RED : PLAIN, arbiter_width(h, k), text);
	}
	print_cell(PLAIN, 0, status_text("%s\n", n->note));
}

void health_print_table(const struct health *h, uint32_t rows)
{
	size_t width = strlen("NODE");

	for (uint32_t i = 0; i < h->s->node_count; i++)
		width = (size_t)max_u64(width, strlen(h->node[i].name));
	(void)printf("%-*s  MEMBER  VOTE  ", (int)width, "NODE");
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		print_cell(PLAIN, arbiter_width(h, k), h->s->disk[k].name);
	print_cell(PLAIN, 0, "\n");
	for (uint32_t i = 0; i < min_u32(h->s->node_count, rows); i++)
		print_row(h, i, width);
	if (rows < h->s->node_count)
		(void)printf("and %u more: see 'qarbctl health'\n", h->s->node_count - rows);
}

/* Two nodes can split in only one way, so its winner can be named. */
const struct health_node *health_winner(const struct health *h)
{
	const struct health_node *n[2];
	struct predict_split s = { .count = 2 };
	struct predict_result r;

	if (h->verdict == HEALTH_NO_QUORUM || !h->survives_split || h->voids >= VOIDS_WINNER)
		return NULL;
	if (__builtin_popcountll(h->members) != 2)
		return NULL;
	if (h->s->arb.tenure)
		return h->this_node;
	n[0] = &h->node[slot_first(h->members)];
	n[1] = &h->node[slot_next(h->members, slot_first(h->members))];
	for (size_t i = 0; i < ARRAY_SIZE(n); i++)
		(void)members_add(&s.part[i], n[i]->node_id);
	return health_predict(h, &s, &r) && r.winner < ARRAY_SIZE(n) ? n[r.winner] : NULL;
}

static const char *split_text(const struct health *h)
{
	const struct health_node *winner = health_winner(h);

	return winner != NULL ? status_text("a network split (%s wins)", winner->name)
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
	if (split != NULL)
		(void)printf("%-18s%s\n", nodes != 0 || arbiters != 0 ? "" : head, split);
}

static void print_problems(const struct health *h)
{
	uint32_t count = 0;

	while (count < h->problem_count &&
	       health_verdict_of(h, h->problems[count]) != HEALTH_HEALTHY)
		count++;
	if (count == 0 && h->problem_count != 0 && !h->problems[0]->accepted)
		(void)printf("advice:  %s\ndo:      %s\n", h->problems[0]->text,
			     h->problems[0]->remedy.text);
	if (count == 0)
		return;
	(void)printf("problem: %s\n", h->problem);
	if (h->next[0] != 0)
		(void)printf("next:    %s\n", h->next);
	(void)printf("do:      %s\n", h->advice);
	for (uint32_t i = 1; i < min_u32(count, PROBLEMS_SHOWN); i++)
		(void)printf("also:    %s\n", h->problems[i]->text);
	if (count > PROBLEMS_SHOWN)
		(void)printf("         and %u more\n", count - PROBLEMS_SHOWN);
	if (health_last_resort(h) != NULL)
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
	const char *split = count == 2 ? "a network split" : "maybe a split: see 'qarbctl explain'";

	(void)printf("cluster %s, seen from %s: ", h->s->cluster_name,
		     health_names(h, h->self, false, ""));
	print_cell(colours[h->verdict], 0, health_titles[h->verdict]);
	(void)printf("%s\n", reservation(h));
	print_problems(h);
	print_accepted(h);
	if (h->s->arb.tenure)
		(void)printf("tenure:  %s\n", status_tenure(h->s));
	if (h->s->arb.rest == REST_RESTING)
		(void)printf("resting: the arbiters were last asked %s ago\n",
			     status_time(h->s->arb.round_age_ms));
	(void)printf("\n");
	if (h->verdict != HEALTH_NO_QUORUM && count != 0) {
		print_failures(
			h, "survives one of:", h->members & ~h->fatal_nodes & ~h->unchecked_nodes,
			h->reached & ~h->lost & ~h->fatal_arbiters,
			h->survives_split ? split_text(h) : NULL);
		print_failures(h, "does not survive:", h->fatal_nodes,
			       h->reached & h->fatal_arbiters,
			       count > 1 && !h->survives_split ? split : NULL);
		(void)printf("\n");
	}
	health_print_table(h, rows);
	status_print_release(h->r);
}

/* returns: the health, or NULL if this user may not ask. */
static const struct health *look(struct ctl_reply *reply)
{
	static struct ipc_response r;

	*reply = ctl_try(&(struct ipc_request){ .type = IPC_STATUS }, &r);
	if (reply->exit_code == COMMAND_DONE)
		return health_examine(&r);
	return reply->exit_code != COMMAND_NOT_PERMITTED ? health_without_status(reply) : NULL;
}

static int show(const struct health *h, const struct ctl_reply *reply, enum command_form form,
		uint32_t rows)
{
	if (reply->exit_code == COMMAND_DONE) {
		if (form == FORM_TEXT)
			health_print(h, rows);
		else
			status_emit(h, form);
		return COMMAND_DONE;
	}
	(void)command_refuse(reply->exit_code, "%s", reply->message);
	if (h != NULL && form == FORM_TEXT)
		print_problems(h);
	else if (h != NULL)
		health_emit_without_status(h, form);
	return reply->exit_code;
}

static int show_frame(uint32_t rows)
{
	struct ctl_reply reply;
	const struct health *h = look(&reply);

	return show(h, &reply, FORM_TEXT, rows);
}

int health_main(int argc, char **argv)
{
	enum command_form form = FORM_TEXT;
	bool check = false, wait = false;
	uint64_t seconds = UINT32_MAX, end_ms;
	const char *accepted = "";
	const struct command_option options[] = {
		{ "check", 0, .flag = &check },
		{ "wait", 0, .flag = &wait, .number = &seconds, .most = WAIT_SECONDS_MAX },
		{ "accept", 0, .text = &accepted },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml, json or env" },
		{ 0 },
	};
	const struct command_line line = { "health", health_help, options, 0, 0, NULL };
	struct ctl_reply reply;
	size_t mark = status_text_mark();
	const struct health *h;
	int exit_code;

	ctl_parse(&line, &argc, &argv);
	accept_require_valid("--accept", accepted);
	accept_add(accepted);
	end_ms = wait ? clock_now_ms() + 1000 * seconds : 0;
	/* Monitoring calls --check again and again. */
	if (!check) {
		ctl_wake();
		inquiry_demand_trials(true);
	}
	h = look(&reply);
	/* A device can lock its account after many wrong passwords. */
	inquiry_demand_trials(false);
	while (h != NULL && h->verdict != HEALTH_HEALTHY && clock_now_ms() < end_ms) {
		status_text_release(mark);
		clock_sleep_ms(WAIT_POLL_MS);
		h = look(&reply);
	}
	exit_code = show(h, &reply, form, NODES_MAX);
	if (h == NULL || exit_code != COMMAND_DONE)
		return exit_code;
	if ((check || wait) && h->verdict != HEALTH_HEALTHY)
		return EXIT_VERDICTS + (int)h->verdict;
	return COMMAND_DONE;
}

int monitor_main(int argc, char **argv)
{
	bool once = false;
	const struct command_option options[] = { { "once", 0, .flag = &once }, { 0 } };
	const struct command_line line = { "monitor", monitor_help, options, 0, 0, NULL };

	ctl_parse(&line, &argc, &argv);
	if (!once && !isatty(STDOUT_FILENO))
		return command_refuse(COMMAND_USAGE,
				      "standard output is not a terminal: use --once");
	for (; ferror(stdout) == 0; (void)sleep(1)) {
		size_t mark = status_text_mark();
		struct winsize w = { 0 };

		(void)printf("%s%s\n", once ? "" : "\033[H\033[2J", ctl_local_time(time(NULL)));
		(void)fflush(stdout);
		if (once)
			return show_frame(NODES_MAX);
		/* More rows would push the verdict out of sight. */
		(void)ioctl(STDOUT_FILENO, TIOCGWINSZ, &w);
		(void)show_frame(max_u32(w.ws_row, LEAST_ROWS) - OTHER_ROWS);
		status_text_release(mark);
	}
	return COMMAND_FAILED;
}
