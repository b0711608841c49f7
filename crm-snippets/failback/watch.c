/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Watches the live cluster during a failback, and reports the progress and the result. */
#include "crm-snippets/failback/failback.h"

#include <stdio.h>

#include "sys/clock.h"

/* A failed operation as crm_mon shows it. */
struct failure {
	const char *operation, *task, *node, *call;
};

struct failback_watch failback_watch(const struct failback *b)
{
	return (struct failback_watch){
		.b = b,
		.at = b->before,
		.printed = b->xml != nullptr ? failback_place(b, b->before).text : nullptr,
		.graph_file = scratch_name(),
		.cib_file = scratch_name(),
	};
}

/* The controller is also idle before it has noticed a change, so ask the scheduler.
 * returns: the next operation that the live CIB calls for, or nullptr. */
static const char *next_operation(const struct failback_watch *w)
{
	/* Without --save-output, crm_simulate can leave its copy beside Pacemaker's own CIB. */
	const struct cibprograms_call command = {
		PROGRAM_CRM_SIMULATE, .args = { "--live-check", "--quiet", "--run", "--save-graph",
						w->graph_file, "--save-output", w->cib_file }
	};
	const char *output;
	int rc = runner_run(command, RUNNER_RETURNS, &output);
	xmlNode *graph = rc == 0 ? cibxml_read(w->graph_file) : nullptr;
	struct operation *planned;

	if (graph == nullptr)
		return "an answer from crm_simulate";
	planned = transition_read(w->b->cfg, graph);
	cibxml_free(graph);
	return planned != nullptr ? transition_text(planned) : nullptr;
}

static struct failure read_failure(const xmlNode *x)
{
	return (struct failure){
		.operation = text_make("%s", cibxml_attribute(x, "op_key")),
		.task = text_make("%s", cibxml_attribute(x, "task")),
		.node = text_make("%s", cibxml_attribute(x, "node")),
		.call = text_make("%s", cibxml_attribute(x, "call")),
	};
}

/* An operation that keeps failing on the old node may be the reason for the move. */
static bool is_old(const struct failback *b, const struct failure *f)
{
	for (CIBXML_EACH(x, b->failures, "failure")) {
		struct failure old = read_failure(x);

		if (text_same(old.operation, f->operation) && text_same(old.node, f->node))
			return text_same(old.call, f->call) || !cluster_same_name(b->to, f->node);
	}
	return false;
}

/* returns: the resource that has failed if it is part of the plan, or nullptr. */
static const char *planned_resource(const struct failback *b, const struct failure *f)
{
	for (ARRAY_EACH(op, b->operation))
		if (op->resource != nullptr &&
		    text_starts_with(f->operation, text_make("%s_%s_", op->resource, f->task)))
			return op->resource;
	return nullptr;
}

/* returns: a sentence about an operation of the move that has failed, or nullptr. */
static const char *find_failure(const struct failback *b, xmlNode *shown)
{
	for (DOM_EACH(x, shown, "failure")) {
		struct failure f = read_failure(x);
		const char *resource = planned_resource(b, &f), *text;
		const char *reason = cibxml_attribute(x, "exitreason");

		if (resource == nullptr || is_old(b, &f))
			continue;
		text = text_make("%s of %s has failed on %s", f.task, resource, f.node);
		return reason != nullptr && reason[0] != 0 ? text_line("%s: %s", text, reason)
							   : text;
	}
	return nullptr;
}

static void print_progress(struct failback_watch *w)
{
	struct failback_place p = failback_place(w->b, w->at);

	if (text_same(p.text, w->printed) || p.between)
		return;
	w->printed = p.text;
	(void)printf("%6.1f s  %s\n", (double)(clock_now_ms() - w->start_ms) / 1000, p.text);
	(void)fflush(stdout);
}

/* The scheduler takes some pending operations for done. So crm_mon is asked after it. Such an
 * operation can end between the two questions, so only the next look shows what follows it. */
void failback_look(struct failback_watch *w)
{
	const char *next = next_operation(w);
	bool was_hidden = w->hidden;
	int rc;
	xmlNode *shown = failback_read_status(nullptr, RUNNER_RETURNS, &rc);

	w->blind = shown == nullptr;
	if (w->blind) {
		w->waiting = "an answer from crm_mon";
		return;
	}
	if (w->waiting != nullptr)
		w->busy_ms = clock_now_ms() - w->start_ms;
	w->waiting = next;
	w->at = simulate_places(w->b->cfg, dom_find(shown, "resources"));
	for (ARRAY_EACH(p, w->at))
		if (p->pending != nullptr && w->waiting == nullptr)
			w->waiting = text_make("%s %s on %s", p->pending, cibxml_id(p->primitive),
					       p->node);
	w->hidden = next == nullptr && w->waiting != nullptr;
	if (was_hidden && w->waiting == nullptr)
		w->waiting = "the next operation";
	if (w->setback == nullptr) {
		w->setback = find_failure(w->b, shown);
		w->failed = w->setback != nullptr;
		if (!w->failed && w->b->to != nullptr)
			w->setback = failback_obstacle(w->b, shown);
		if (w->setback != nullptr)
			crm_message("%s", w->setback);
	}
	cibxml_free(shown);
	if (w->b->xml != nullptr)
		print_progress(w);
}

/* ---- the result ---- */

static bool is_still_there(const struct place *was, const struct place *all)
{
	for (ARRAY_EACH(p, all))
		if (p->primitive == was->primitive && text_same(p->node, was->node) &&
		    p->promoted == was->promoted)
			return true;
	return false;
}

/* An agent can set an attribute that moves more than the plan had foreseen. */
static bool is_affected(const struct failback_watch *w, const xmlNode *primitive)
{
	for (ARRAY_EACH(op, w->b->operation))
		if (op->primitive == primitive)
			return true;
	for (ARRAY_EACH(was, w->b->before))
		if (was->primitive == primitive && !is_still_there(was, w->at))
			return true;
	return false;
}

/* returns: a text such as ", including a, b", with the primitives of other services. */
static const char *others_text(const struct failback_watch *w)
{
	const char *names = "";

	for (DOM_EACH(x, w->b->cfg->resources, "primitive"))
		if (cluster_outermost(x) != w->b->xml && cluster_has_service(w->b->cfg, x) &&
		    is_affected(w, x))
			names = text_join(names, ", ", cibxml_id(x));
	return names[0] != 0 ? text_make(", including %s", names) : "";
}

bool failback_has_arrived(const struct failback_watch *w)
{
	return failback_place(w->b, w->at).there && failback_losses(w->b, w->at)[0] == 0 &&
	       w->waiting == nullptr;
}

bool failback_report(const struct failback_watch *w)
{
	const struct failback *b = w->b;
	struct failback_place p = failback_place(b, w->at);
	const char *lost = failback_losses(b, w->at);

	if (failback_has_arrived(w)) {
		if (w->follows)
			(void)printf("%s runs on %s; the earlier move has ended\n", b->rsc, b->to);
		else
			(void)printf("%s runs on %s; it was down for at most %.1f s%s\n", b->rsc,
				     b->to, (double)w->busy_ms / 1000, others_text(w));
		return true;
	}
	if (w->failed)
		crm_message(
			"before you try again, repair the cause and run crm_resource --cleanup");
	if (lost[0] != 0)
		crm_message("down: %s", lost);
	if (w->waiting != nullptr && runner_stopped())
		crm_message("interrupted, and Pacemaker goes on; last seen: %s", p.text);
	else if (w->waiting != nullptr)
		crm_message("given up waiting for: %s; Pacemaker goes on; last seen: %s",
			    w->waiting, p.text);
	else if (p.there)
		crm_message("failed: %s, but other resources are down", p.text);
	else
		crm_message("the move to %s has failed: %s", b->to, p.text);
	return false;
}
