/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl explain: its options and output. */
#include <inttypes.h>
#include <string.h>

#include "base/number.h"
#include "client/ipc.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/health/winner.h"

enum {
	EXPLAIN_ALL_MAX = 6, /* with more nodes a split must be given */
	EXPLAIN_WAIT_MS = 2000,
};

static const char explain_help[] =
	"Usage: qarbctl explain [--split=PARTS] [OPTION]...\n"
	"Show which part would win each split of the cluster. This runs qarbd's own decision\n"
	"logic, with all nodes up before the split. Without --split, all splits are shown (for\n"
	"up to 6 nodes). If heuristics are configured, it also shows who wins if only the nodes\n"
	"of one part are fit, and if no node is fit.\n"
	"If qarbd is running, the current weights, states and lost arbiters are used. With\n"
	"--unfit, --standby, --weight, --cold or --config, the arbiters count as healthy.\n"
	"\n"
	"  -s, --split=PARTS     node ids or names of each part, such as 1,2/3,4; a node\n"
	"                        that is in no part counts as powered off\n"
	"  -u, --unfit=ID,ID...  nodes whose heuristics fail\n"
	"  -S, --standby=ID,...  nodes that cannot run resources, such as those in standby\n"
	"  -C, --cold=ID,ID...   simulate a cold start of the parts; these nodes were the last\n"
	"                        to run before the whole cluster went down\n"
	"  -w, --weight=ID=N     weight of the workload on a node, 0 if not given\n"
	"  -c, --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  -o, --output-as=FORM  text (default) or json\n";

struct explain_options {
	const char *split;
	const char *unfit, *standby, *cold;
	bool live; /* no option describes the cluster: ask the daemon */
	struct command_list weights;
	enum command_form output;
	struct emit json;
	struct config *c;
	struct predict_split state; /* of the nodes before each split, and the parts of --split */
	bool fitness;		    /* show what heuristics would change */
	uint32_t unfit_other;	    /* splits that have another winner if no node is fit */
	bool doubled;		    /* two parts of some split had the vote */
};

/* Parse a list such as 1,2,3. in: text, or nullptr for no nodes. in, out: taken, the nodes so
 * far. */
static struct members parse_nodes(const struct config *c, const char *option, const char *text,
				  struct members *taken)
{
	struct members nodes = {};

	for (char *rest = text != nullptr ? strdupa(text) : nullptr; rest != nullptr;) {
		const char *word = strsep(&rest, ",");
		uint32_t i = ctl_find_node(c, word, text_make("%s: ", option), "");

		if (i == c->nodes.count)
			COMMAND_FAIL(COMMAND_USAGE, "%s: '%s' is not in the node list", option,
				     word);
		if (members_contain(taken, c->nodes.node_id[i]))
			COMMAND_FAIL(COMMAND_USAGE, "%s: node %u is given twice", option,
				     c->nodes.node_id[i]);
		(void)members_add(taken, c->nodes.node_id[i]);
		(void)members_add(&nodes, c->nodes.node_id[i]);
	}
	return nodes;
}

static void parse_weights(const struct explain_options *o, uint32_t weight[NODES_MAX])
{
	for (uint32_t k = 0; k < o->weights.count; k++) {
		const char *text = o->weights.value[k];
		const char *value = strrchr(text, '=');
		uint32_t i = o->c->nodes.count;
		uint64_t n;

		if (value != nullptr)
			i = ctl_find_node(o->c, text_make("%.*s", (int)(value - text), text),
					  "--weight: ", "");
		if (i == o->c->nodes.count || !number_read(value + 1, UINT32_MAX, &n))
			COMMAND_FAIL(COMMAND_USAGE,
				     "--weight: '%s' is not ID=N, where ID is in the node list",
				     text);
		weight[i] = (uint32_t)n;
	}
}

/* Take the state of the nodes from the daemon, if it answers, and say what the results assume. */
static void take_live(struct explain_options *o, uint32_t weight[NODES_MAX])
{
	static struct ipc_response r;
	struct ipc_result a = ipc_request_send(&(struct ipc_request){ .type = IPC_STATUS },
					       EXPLAIN_WAIT_MS, &r);
	const struct health *h;

	if (a.connect != IPC_CONNECT_DONE || a.error != 0 || a.rc != RC_OK || r.rc != RC_OK) {
		if (o->output == FORM_TEXT)
			command_warn("qarbd does not answer: the results assume a healthy cluster");
		return;
	}
	h = health_judge(&r);
	health_take_state(h, &o->c->nodes, weight, &o->state);
	if (o->output == FORM_TEXT && h->verdict != HEALTH_HEALTHY)
		(void)printf("Health: %s, %s.\n", health_titles[h->verdict], h->problem);
	for (uint32_t i = 0; i < r.status.node_count && o->output == FORM_TEXT; i++) {
		const struct health_node *n = &h->node[i];
		const struct peer_status *p = n->peer;

		if ((h->members & slot_bit(i)) == 0)
			(void)printf("Node %u (%s) is not a member. The results assume that it is "
				     "back.\n",
				     n->node_id, n->name);
		else if ((h->voters & slot_bit(i)) == 0)
			(void)printf("Node %u (%s) currently cannot get the vote.\n", n->node_id,
				     n->name);
		else if (p->weight != 0 || !p->fit || p->unable != UNABLE_NO)
			(void)printf("Node %u (%s) currently has weight %u%s%s%s.\n", n->node_id,
				     n->name, p->weight, p->fit ? "" : ", is not fit",
				     p->unable == UNABLE_NO ? "" : ", and cannot run resources: ",
				     status_unable(p->unable));
	}
}

/* returns: the votes of these nodes, or of all if m is nullptr, plus those of the device. */
static uint32_t votes_of(const struct config *c, const struct members *m)
{
	uint32_t votes = c->nodes.device_votes;

	for (uint32_t i = 0; i < c->nodes.count; i++)
		if (m == nullptr || members_contain(m, c->nodes.node_id[i]))
			votes += c->nodes.votes[i];
	return votes;
}

/* Format parts as 1,2/3,4. */
static const char *parts_text(const struct members *part, uint32_t count)
{
	char text[NODES_MAX * 12] = "/";
	size_t at = 0;

	for (uint32_t k = 0; k < count; k++)
		for (uint32_t i = 0; i < part[k].count; i++)
			at += (size_t)snprintf(text + at, sizeof(text) - at, "%c%u",
					       i == 0 ? '/' : ',', part[k].node_id[i]);
	return text_make("%s", text + 1);
}

/* The file does not show whether Pacemaker fences first. That only matters after a cold start. */
static void show_with_fencing(const struct predict_split *s, const struct predict_result *without)
{
	struct predict_split fenced = *s;
	struct predict_result r;

	if (s->last.count == 0)
		return;
	fenced.fences_first = true;
	predict_run(&fenced, &r);
	if (r.winner == without->winner && r.after_ms != without->after_ms)
		(void)printf("  if Pacemaker fences first, it waits %" PRIu64 " ms\n", r.after_ms);
}

/* in: first, the beginning of the line. */
static void show_text(const struct explain_options *o, const char *first,
		      const struct predict_split *s, const struct predict_result *r)
{
	uint32_t total = votes_of(o->c, nullptr);
	uint32_t votes;

	(void)printf("%-24s ", first);
	if (r->winner == s->count) {
		(void)printf("no part gets the vote%s\n",
			     r->cold ? ": cold_start waits for other nodes" : "");
		return;
	}
	votes = votes_of(o->c, &s->part[r->winner]);
	(void)printf("%s wins%s%s; vote after %" PRIu64 " ms, %u of %u votes, %s\n",
		     parts_text(&s->part[r->winner], 1), r->step == RANK_ONLY ? "" : " by ",
		     r->step == RANK_ONLY ? "" : status_rank(r->step), r->after_ms, votes, total,
		     votes > total / 2 ? "quorate" : "NOT quorate");
	if (!r->whole)
		(void)printf("  but some of its nodes do not get the vote\n");
	show_with_fencing(s, r);
}

static void show_json(struct explain_options *o, const struct predict_split *s,
		      const struct predict_result *r)
{
	struct emit *j = &o->json;

	emit_object(j, nullptr);
	emit_numbers(j, "unfit", s->unfit.node_id, s->unfit.count);
	emit_numbers(j, "unable", s->unable.node_id, s->unable.count);
	emit_numbers(j, "cut_off", s->cut_off.node_id, s->cut_off.count);
	emit_numbers(j, "ran_last", s->last.node_id, s->last.count);
	emit_list(j, "parts");
	for (uint32_t k = 0; k < s->count; k++)
		emit_numbers(j, nullptr, s->part[k].node_id, s->part[k].count);
	emit_close(j);
	emit_bool(j, "granted", r->winner != s->count);
	if (r->winner != s->count) {
		emit_number(j, "winner", r->winner);
		emit_bool(j, "whole", r->whole);
		emit_text(j, "step", status_rank(r->step));
		emit_number(j, "after_ms", r->after_ms);
		emit_number(j, "votes", votes_of(o->c, &s->part[r->winner]));
	}
	emit_bool(j, "cold", r->cold);
	emit_number(j, "expected_votes", votes_of(o->c, nullptr));
	emit_close(j);
}

/* in: first, the beginning of the line, or nullptr to print no text. returns: the winner's
 * index. */
static uint32_t explain_case(struct explain_options *o, const char *first,
			     const struct predict_split *s)
{
	struct predict_result r;

	predict_run(s, &r);
	o->doubled = o->doubled || r.doubled;
	if (o->output == FORM_JSON)
		show_json(o, s, &r);
	else if (first != nullptr)
		show_text(o, first, s, &r);
	return r.winner;
}

/* Mark all nodes outside part `fit` as unfit. If fit is s->count, mark all nodes. */
static void only_fit(const struct explain_options *o, struct predict_split *s, uint32_t fit)
{
	memset(&s->unfit, 0, sizeof(s->unfit));
	for (uint32_t i = 0; i < o->c->nodes.count; i++)
		if (fit == s->count || !members_contain(&s->part[fit], o->c->nodes.node_id[i]))
			(void)members_add(&s->unfit, o->c->nodes.node_id[i]);
}

static void explain_one(struct explain_options *o, struct predict_split *s)
{
	uint32_t winner = explain_case(o, parts_text(s->part, s->count), s);

	if (!o->fitness)
		return;
	for (uint32_t k = 0; k < s->count; k++) {
		if (k == winner)
			continue;
		only_fit(o, s, k);
		(void)explain_case(o, text_make("  if only %s is fit", parts_text(&s->part[k], 1)),
				   s);
	}
	only_fit(o, s, s->count);
	o->unfit_other += explain_case(o, nullptr, s) != winner;
}

/* Show all splits that extend s, which has the nodes before node i. Each node joins one of the
 * parts so far, or begins a new one. */
static void explain_all(struct explain_options *o, const struct predict_split *s, uint32_t i)
{
	for (uint32_t k = 0; k <= s->count; k++) {
		struct predict_split more = *s;

		(void)members_add(&more.part[k], o->c->nodes.node_id[i]);
		more.count = max_u32(s->count, k + 1);
		if (i + 1 < o->c->nodes.count)
			explain_all(o, &more, i + 1);
		else if (more.count > 1)
			explain_one(o, &more);
	}
}

static int explain_config(struct explain_options *o)
{
	struct predict_split *s = &o->state;
	uint32_t weight[NODES_MAX] = {};
	struct members taken = {};

	parse_weights(o, weight);
	s->unfit = parse_nodes(o->c, "--unfit", o->unfit, &(struct members){});
	s->unable = parse_nodes(o->c, "--standby", o->standby, &(struct members){});
	s->last = parse_nodes(o->c, "--cold", o->cold, &(struct members){});
	/* No node is in two parts, so there are at most NODES_MAX parts. */
	for (char *rest = o->split != nullptr ? strdupa(o->split) : nullptr; rest != nullptr;
	     s->count++)
		s->part[s->count] = parse_nodes(o->c, "--split", strsep(&rest, "/"), &taken);
	if (o->split == nullptr && (o->c->nodes.count < 2 || o->c->nodes.count > EXPLAIN_ALL_MAX))
		return command_refuse(COMMAND_USAGE,
				      "the cluster has %u nodes; all splits can be shown only for "
				      "2 to %d nodes: use --split",
				      o->c->nodes.count, EXPLAIN_ALL_MAX);
	if (o->c->policy.arbiter_count == 0)
		return command_refuse(COMMAND_FAILED,
				      "no arbiter is configured, so no node can get the vote");
	if (o->live)
		take_live(o, weight);
	o->fitness = o->c->heuristics.count != 0 && o->state.unfit.count == 0;
	if (!predict_begin(&o->c->policy, &o->c->nodes, weight))
		return command_refuse(COMMAND_FAILED,
				      "the nodes do not get the vote even without a split");
	if (o->output == FORM_JSON) {
		emit_begin(&o->json, FORM_JSON, stdout, nullptr);
		emit_list(&o->json, nullptr);
	}
	if (o->split != nullptr)
		explain_one(o, s);
	else
		explain_all(o, s, 0);
	if (o->output == FORM_JSON)
		emit_end(&o->json);
	else if (o->unfit_other != 0)
		(void)printf("If no node is fit, %u of these splits have a different result: see "
			     "--unfit.\n",
			     o->unfit_other);
	else if (o->fitness)
		(void)printf("If no node is fit, each split has the same result as above.\n");
	if (!o->doubled)
		return COMMAND_DONE;
	return command_refuse(COMMAND_FAILED, "two parts of a split have the vote at once: this is "
					      "a bug in qarb, please report it");
}

int explain_main(int argc, char **argv)
{
	static struct config config;
	struct explain_options o = { .c = &config };
	const char *path = nullptr;
	const struct command_option options[] = {
		{ "split", 's', .text = &o.split },
		{ "unfit", 'u', .text = &o.unfit },
		{ "standby", 'S', .text = &o.standby },
		{ "cold", 'C', .text = &o.cold },
		{ "weight", 'w', .list = &o.weights, .most = NODES_MAX },
		{ "config", 'c', .text = &path },
		{ "output-as", 'o', .form = &o.output, .allowed = "text or json" },
		{ 0 },
	};
	const struct command_line line = { "explain", explain_help, options, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	ctl_config(path, &config);
	o.live = path == nullptr && o.unfit == nullptr && o.standby == nullptr &&
		 o.cold == nullptr && o.weights.count == 0;
	return explain_config(&o);
}
