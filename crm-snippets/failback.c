/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command "qarb-crm failback". */
#include "crm-snippets/failback.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include <crm/common/results.h>

#include "crm-snippets/rules/rules.h"
#include "sys/clock.h"

enum {
	FAILBACK_POLL_MS = 100,
	FAILBACK_TIMEOUT_S = 300,
	FAILBACK_TIMEOUT_MIN_S = 10,
	FAILBACK_TIMEOUT_MAX_S = 86400,
};

static const char failback_help[] =
	"Usage: qarb-crm failback RESOURCE [OPTION]...\n"
	"Show what moving a resource would do, check the target node, move it and wait.\n"
	"\n"
	"  --to=NODE         the target (default: the node that its location scores prefer)\n"
	"  --dry-run         only show the plan and check the target\n"
	"  --force           move despite warnings (but not despite errors)\n"
	"  --timeout=SEC     how long to wait (default 300); the constraint that moves the\n"
	"                    resource expires after this time, even if qarb-crm is killed\n"
	"  --cib=FILE        read this CIB instead of the live one (requires --dry-run)\n"
	"  --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

/* Where the resource is at one moment. */
struct failback_place {
	const char *node;    /* where all of its enabled members run; "" if there is no such node */
	bool settled;	     /* none of its operations is pending */
	const char *text;    /* a description for the user */
	bool there;	     /* it is on the target, and settled */
	const char *waiting; /* if it is there: the first unfinished step, or NULL */
};

/* ---- where the resource runs ---- */

/* Run crm_mon. The arguments and the result are those of runner_read(). */
static xmlNode *failback_read_status(const char *cib, unsigned int flags, int *code)
{
	static const char *const command[] = { "crm_mon", "-1", "--output-as=xml", NULL };

	return runner_read(cib, command, RUNNER_QUICK | flags, code);
}

bool failback_is_off(const struct failback *b, const xmlNode *primitive)
{
	const char *role = cluster_meta(b->cfg, primitive, "target-role", NULL);

	return cibvalue_is(role, "Stopped") ||
	       (b->promotable && (cibvalue_is(role, "Unpromoted") || cibvalue_is(role, "Slave")));
}

static void add_text(struct failback_place *p, const char *id, const char *what, const char *node)
{
	p->text = text_make("%s%s%s %s%s%s", p->text, p->text[0] != 0 ? ", " : "", id, what,
			    node != NULL ? " on " : "", node != NULL ? node : "");
}

/* returns: the node where the primitive runs; "" if it runs on none or on several. */
static const char *node_of(const struct failback *b, const struct place *all,
			   const xmlNode *primitive, struct failback_place *p)
{
	const char *id = cibxml_id(primitive), *node = "";
	size_t count = 0;

	for (ARRAY_EACH(at, all)) {
		if (at->primitive != primitive)
			continue;
		if (at->pending != NULL) {
			p->settled = false;
			add_text(p, id, at->pending, at->node);
		}
		if (b->promotable && !at->promoted)
			continue;
		if (at->pending == NULL)
			add_text(p, id, b->promotable ? "promoted" : "started", at->node);
		node = at->node;
		count++;
	}
	if (count == 0 && p->settled)
		add_text(p, id, b->promotable ? "not promoted" : "stopped", NULL);
	return count == 1 ? node : "";
}

static bool is_done(const struct failback_step *s, const struct place *all)
{
	const struct place *at = NULL;

	for (ARRAY_EACH(p, all)) {
		if (p->primitive != s->primitive || !cluster_same_name(p->node, s->node))
			continue;
		at = p;
		if (at->pending != NULL)
			return false;
	}
	if (strcmp(s->op, "stop") == 0 || strcmp(s->op, "migrate_to") == 0)
		return at == NULL;
	if (strcmp(s->op, "demote") == 0)
		return at == NULL || !at->promoted;
	return at != NULL && !at->failed && (at->promoted || strcmp(s->op, "promote") != 0);
}

/* in: root, output of crm_mon or crm_simulate that contains a <resources> element. */
static struct failback_place failback_place(const struct failback *b, xmlNode *root)
{
	struct place *all = simulate_places(b->cfg, dom_find(root, "resources"));
	struct failback_place p = { .node = "", .settled = true, .text = "" };
	bool first = true, off = false;

	for (DOM_EACH(x, b->xml, "primitive")) {
		const char *node;

		/* A disabled member of a group also stops the members after it. */
		off = off || failback_is_off(b, x);
		if (off && !first)
			continue;
		node = node_of(b, all, x, &p);
		if (first || strcmp(p.node, node) != 0)
			p.node = first ? node : "";
		first = false;
	}
	p.there = p.settled && cluster_same_name(p.node, b->to);
	for (ARRAY_EACH(step, b->step))
		if (p.there && p.waiting == NULL && !is_done(step, all))
			p.waiting = text_make("%s %s on %s", step->op, cibxml_id(step->primitive),
					      step->node);
	return p;
}

/* ---- the constraint and its simulation ---- */

/* Add ("--move", "--ban") or remove ("--clear") a constraint for one node. It has a lifetime.
 * in: cib, a file, or NULL for the live CIB. With a file, a failure ends the program.
 * returns: an exit code. Errors have already been printed. */
static int change_constraint(const struct failback *b, const char *cib, const char *what,
			     const char *node)
{
	const char *more = strcmp(what, "--clear") != 0
				   ? text_make("--lifetime=PT%" PRIu64 "S", b->timeout_s)
				   : NULL;
	const char *role = b->promotable ? "--promoted" : NULL, *output;
	/* Without --node, --clear would also remove the bans from all other nodes. */
	const char *const command[] = { "crm_resource", what, "--resource", b->rsc, "--node",
					node,		more, role,	    NULL };
	int rc = runner_run(cib, command, RUNNER_ERRORS | (cib != NULL ? 0 : RUNNER_CHANGES),
			    &output);

	if (rc == CRM_EX_MULTIPLE)
		crm_end(COMMAND_UNSAFE,
			"refused: %s runs on several nodes, but crm_resource can only move it from "
			"a single node",
			b->rsc);
	if (rc > 0)
		runner_complain(output);
	if (rc != 0 && cib != NULL)
		runner_fail("crm_resource", rc);
	/* The caller reports the state of the live CIB. */
	if (rc != 0 && rc != CHILD_INTERRUPTED)
		crm_message("crm_resource %s", runner_text(rc));
	return rc != 0 ? runner_exit(rc) : COMMAND_DONE;
}

static int change_constraints(const struct failback *b, const char *cib, bool add)
{
	int code = change_constraint(b, cib, add ? "--move" : "--clear", b->to), ban = COMMAND_DONE;

	if (b->banned != NULL && (code == COMMAND_DONE || !add))
		ban = change_constraint(b, cib, add ? "--ban" : "--clear", b->banned);
	return code != COMMAND_DONE ? code : ban;
}

const char *failback_clear_command(const char *rsc, const char *node)
{
	return text_make("crm_resource --clear --resource %s%s%s", text_word(rsc),
			 node != NULL ? " --node " : "", node != NULL ? text_word(node) : "");
}

/* A later step replaces an earlier one for the same primitive and node. */
static void add_step(struct failback *b, xmlNode *primitive, const char *op, const char *node)
{
	struct failback_step *step = NULL;
	bool named = cluster_outermost(primitive) == b->xml;

	for (ARRAY_EACH(s, b->step)) {
		named = named || s->primitive == primitive;
		if (s->primitive == primitive && cluster_same_name(s->node, node))
			step = s;
	}
	if (!named)
		b->others = text_make("%s, %s%s", b->others, b->others[0] == 0 ? "including " : "",
				      cibxml_id(primitive));
	if (step == NULL)
		step = ARRAY_APPEND(b->step);
	*step = (struct failback_step){ primitive, g_intern_string(op), g_intern_string(node) };
}

/* Print the steps of a transition, which may be NULL, and record them. */
static void read_steps(struct failback *b, const xmlNode *transition)
{
	int n = 0;

	for (const xmlNode *x = transition != NULL ? transition->children : NULL; x != NULL;
	     x = x->next) {
		const char *op = cibxml_attribute(x, "op");
		const char *rsc = cibxml_attribute(x, "resource");
		const char *node = cibxml_attribute(x, "node");
		bool step = text_is_one_of(op, "start", "stop", "promote", "demote", "migrate_to",
					   "migrate_from");

		if (!cibxml_is(x, "fencing_action") && (rsc == NULL || node == NULL || !step))
			continue;
		if (n++ == 0)
			(void)printf("moving %s to %s would:\n", b->rsc, b->to);
		if (rsc == NULL) {
			(void)printf("  %d. fence %s (%s)\n", n, cibxml_attribute(x, "target"), op);
			continue;
		}
		(void)printf("  %d. %s %s on %s\n", n, op, rsc, node);
		/* The CIB does not have the containers and addresses that a bundle creates. */
		if (simulate_resource(b->cfg, rsc) != NULL)
			add_step(b, simulate_resource(b->cfg, rsc), op, node);
	}
}

/* Report DRBD constraints that keep the resource, or a resource that it needs, off the target. */
static void report_drbd_constraints(struct failback *b, const char *cib)
{
	struct colocation *bound = simulate_colocations(b->cfg, cib, b->xml);

	for (CIBXML_EACH(constraint, b->cfg->constraints, "rsc_location")) {
		const xmlNode *rsc = cluster_resource(b->cfg, cibxml_attribute(constraint, "rsc"));
		bool needed = rsc == b->xml;

		for (ARRAY_EACH(c, bound))
			needed = needed ||
				 (cluster_outermost(c->with) == rsc && c->score >= SCORE_INFINITY);
		if (needed && drbd_fence_is(constraint) && !drbd_fence_allows(constraint, b->to))
			failback_refuse(b, "%s; DRBD removes it after the resync",
					drbd_fence_text(constraint));
	}
}

/* Simulate the move and the removal of its constraint, and print the steps in order. */
static void failback_simulate(struct failback *b)
{
	const char *start = scratch_save(b->cfg->cib), *cib = scratch_name(), *text;
	struct failback_place p;
	xmlNode *shown;

	(void)change_constraints(b, start, true);
	shown = simulate(start, cib);
	p = failback_place(b, dom_find(shown, "revised_cluster_status"));
	text = p.text;
	/* A move ties with a stickiness of INFINITY, and then the resource stays. */
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to)) {
		b->banned = p.node;
		(void)change_constraint(b, start, "--ban", b->banned);
		cibxml_free(shown);
		shown = simulate(start, cib);
		p = failback_place(b, dom_find(shown, "revised_cluster_status"));
	}
	if (b->banned == NULL || cluster_same_name(p.node, b->to))
		read_steps(b, dom_find(shown, "transition"));
	cibxml_free(shown);
	if (!cluster_same_name(p.node, b->to)) {
		report_drbd_constraints(b, cib);
		failback_refuse(b,
				"Pacemaker would not run %s on the target: constraints, bans or "
				"failures prevent it (%s)",
				b->rsc, text);
	} else if (b->banned != NULL) {
		(void)printf("Only a ban moves it off %s. If it fails on %s, press Ctrl-C to lift "
			     "the ban.\n",
			     b->banned, b->to);
	}
	if (finding_count(&b->objections, SEVERITY_ERROR) != 0)
		return;
	/* Does the resource stay on the target when the constraint is removed? */
	(void)change_constraints(b, cib, false);
	shown = simulate(cib, scratch_name());
	p = failback_place(b, dom_find(shown, "revised_cluster_status"));
	cibxml_free(shown);
	if (p.node[0] != 0 && !cluster_same_name(p.node, b->to))
		failback_warn(b,
			      "%s would return to %s right after the move: its stickiness does not "
			      "outweigh its location scores",
			      b->rsc, p.node);
}

/* ---- the command ---- */

/* Exits unless the resource exists and can be moved. */
static void find_resource(struct failback *b)
{
	const xmlNode *parent;

	b->xml = cluster_resource(b->cfg, b->rsc);
	if (b->xml == NULL)
		crm_end(COMMAND_FAILED, "%s: no such resource", b->rsc);
	parent = b->xml->parent;
	if (cibxml_is(b->xml, "bundle") || cibxml_is(parent, "bundle"))
		crm_end(COMMAND_FAILED, "%s is %s: bundles cannot be moved", b->rsc,
			cibxml_is(parent, "bundle") ? "in a bundle" : "a bundle");
	if (!cibxml_is(parent, "resources"))
		crm_end(COMMAND_FAILED, "%s is part of %s: move that resource instead", b->rsc,
			cibxml_id(parent));
	b->promotable = cluster_is_promotable(b->cfg, b->xml);
	if (b->promotable && !schema_has_promoted(b->cfg->cib))
		crm_end(COMMAND_UNSAFE,
			"refused: the CIB's schema %s has no role Promoted, which crm_resource "
			"needs; upgrade it with cibadmin --upgrade --force",
			schema_name(b->cfg->cib));
	if (!b->promotable && !cibxml_is(b->xml, "primitive") && !cibxml_is(b->xml, "group"))
		crm_end(COMMAND_FAILED, "%s runs on several nodes: there is nothing to move",
			b->rsc);
}

/* returns: an array with the names of all cluster nodes, remote nodes and guest nodes. */
static const char **node_names(const struct cluster_config *cfg)
{
	const char **names = NULL;

	for (ARRAY_EACH(n, cfg->node))
		*ARRAY_APPEND(names) = n->name;
	for (DOM_EACH(x, cfg->resources, "primitive")) {
		const char *guest = cluster_own_meta(cfg, x, "remote-node", NULL);

		if (guest != NULL)
			*ARRAY_APPEND(names) = guest;
		else if (cluster_agent_has(cfg, x, "provider", "pacemaker") &&
			 cluster_agent_has(cfg, x, "type", "remote"))
			*ARRAY_APPEND(names) = cibxml_id(x);
	}
	return names;
}

/* Choose the target: the node given with --to, or else the node with the highest score. */
static void find_target(struct failback *b)
{
	const char **names = node_names(b->cfg);
	struct score *list;
	int best = -1;

	for (ARRAY_EACH(name, names)) {
		if (cluster_same_name(b->to, *name)) {
			b->to = *name;
			return;
		}
	}
	if (b->to != NULL)
		crm_end(COMMAND_FAILED, "%s: no such node", b->to);
	list = scores_of(b->cfg, b->xml, b->promotable);
	for (ARRAY_EACH(name, names)) {
		int score = scores_on(list, *name);

		if (score >= best)
			b->to = score > best ? *name : NULL;
		best = score > best ? score : best;
	}
	if (b->to == NULL)
		crm_end(COMMAND_FAILED, "the scores of %s prefer no node: specify one with --to",
			b->rsc);
}

/* returns: COMMAND_DONE if the move may start, or COMMAND_UNSAFE. */
static int report_objections(const struct findings *all, bool force)
{
	for (ARRAY_EACH(f, all->finding))
		crm_message("%s: %s", f->severity == SEVERITY_ERROR ? "refused" : "warning",
			    f->reason);
	if (finding_count(all, SEVERITY_ERROR) != 0)
		return COMMAND_UNSAFE;
	if (all->finding == NULL || force)
		return COMMAND_DONE;
	crm_message("refused because of the warnings; use --force to move anyway");
	return COMMAND_UNSAFE;
}

/* Poll the cluster until the move is complete, and print each change.
 * out: waiting, the first unfinished step once the resource is on the target.
 * returns: whether the move is complete. */
static bool watch(const struct failback *b, uint64_t start_ms, const char **waiting)
{
	const char *printed = NULL;

	while (!runner_stopped() && clock_now_ms() - start_ms < b->timeout_s * 1000) {
		struct failback_place p = {
			.text = "cannot get the cluster's status from crm_mon"
		};
		uint64_t at_ms = clock_now_ms();
		int rc;
		xmlNode *shown = failback_read_status(NULL, RUNNER_RETURNS, &rc);

		if (shown != NULL) {
			p = failback_place(b, shown);
			*waiting = p.waiting;
		}
		cibxml_free(shown);
		if (p.waiting != NULL)
			p.text = text_make("%s; waiting for: %s", p.text, p.waiting);
		if (p.text != printed && !runner_stopped()) {
			printed = p.text;
			(void)printf("%6.1f s  %s\n", (double)(at_ms - start_ms) / 1000, p.text);
			(void)fflush(stdout);
		}
		if (p.there && p.waiting == NULL)
			return true;
		clock_sleep_ms(FAILBACK_POLL_MS);
	}
	return false;
}

static int move_and_wait(const struct failback *b)
{
	uint64_t start_ms = clock_now_ms(), down_ms;
	const char *waiting = NULL, *left = "no constraint is left", *why = "failed";
	bool there;
	int code, cleared;

	runner_exit_if_interrupted();
	code = change_constraints(b, NULL, true);
	if (code == COMMAND_NOT_PERMITTED) /* nothing was changed */
		return code;
	there = code == COMMAND_DONE && watch(b, start_ms, &waiting);
	down_ms = clock_now_ms() - start_ms;
	if (runner_stopped() && !there)
		crm_message("interrupted: removing the constraint");
	/* Do this even if crm_resource failed, because it may have changed the CIB first. */
	cleared = change_constraints(b, NULL, false);
	if (code == COMMAND_DONE || runner_stopped()) {
		why = runner_stopped() ? "interrupted" : "given up";
		left = "the constraint was removed";
	}
	if (cleared != COMMAND_DONE)
		left = text_make("the constraint may still exist: it expires within %" PRIu64
				 " s; %s removes it",
				 b->timeout_s,
				 failback_clear_command(b->rsc,
							b->banned != NULL ? b->banned : b->to));
	if (there)
		(void)printf("%s runs on %s; it was down for at most %.1f s%s\n", b->rsc, b->to,
			     (double)down_ms / 1000, b->others);
	else if (waiting != NULL)
		crm_message("%s: %s runs on %s, but this step is unfinished: %s; %s", why, b->rsc,
			    b->to, waiting, left);
	else
		crm_message("%s: %s has not reached %s; %s", why, b->rsc, b->to, left);
	if (there && cleared != COMMAND_DONE)
		crm_message("%s", left);
	return there ? cleared : COMMAND_FAILED;
}

static int failback_run(struct failback *b, bool dry_run, bool force)
{
	struct failback_place p;
	int code;
	xmlNode *shown;

	find_resource(b);
	find_target(b);
	shown = failback_read_status(b->cib, 0, &code);
	if (shown == NULL)
		crm_end(runner_exit(code), "cannot get the cluster's status from crm_mon");
	p = failback_place(b, shown);
	(void)printf("%s: %s\n", b->rsc, p.text);
	if (p.there) {
		(void)printf("%s is already on %s: nothing to do\n", b->rsc, b->to);
	} else {
		failback_check(b, shown);
		failback_simulate(b);
		(void)fflush(stdout);
		code = report_objections(&b->objections, force);
		if (code == COMMAND_DONE && !dry_run)
			code = move_and_wait(b);
	}
	cibxml_free(shown);
	return code;
}

int failback_main(int argc, char **argv)
{
	const char *config = NULL;
	struct failback b = { .timeout_s = FAILBACK_TIMEOUT_S, .others = "" };
	bool dry_run = false, force = false;
	const struct command_option options[] = {
		{ .name = "cib", .text = &b.cib },
		{ .name = "config", .text = &config },
		{ .name = "to", .text = &b.to },
		{ .name = "dry-run", .flag = &dry_run },
		{ .name = "force", .flag = &force },
		{ .name = "timeout",
		  .number = &b.timeout_s,
		  .least = FAILBACK_TIMEOUT_MIN_S,
		  .most = FAILBACK_TIMEOUT_MAX_S },
		{ .name = NULL },
	};
	const struct command_line line = {
		"failback", failback_help, options, 1, 1, "one RESOURCE"
	};
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (b.cib != NULL && !dry_run)
		return command_refuse(COMMAND_USAGE, "--cib requires --dry-run");
	b.rsc = argv[0];
	b.cfg = crm_open(b.cib, config, false);
	return failback_run(&b, dry_run, force);
}
