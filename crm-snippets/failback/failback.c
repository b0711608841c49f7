/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command "qarb-crm failback". */
#include "crm-snippets/failback/failback.h"

#include <stdio.h>

static const char failback_help[] =
	"Usage: qarb-crm failback RESOURCE [OPTION]...\n"
	"Show what moving a resource would do, check the target node, move it and wait.\n"
	"If it fails on the target, Pacemaker brings it back, even if this command is killed.\n"
	"\n"
	"  --to=NODE         the target (default: the node that its location scores prefer)\n"
	"  --dry-run         only show the plan and check the target\n"
	"  --force           move despite warnings (but not despite errors)\n"
	"  --clear           wait until Pacemaker is idle, and only remove the\n"
	"                    constraints of a failback that was cut short\n"
	"  --timeout=SEC     how long to wait for Pacemaker (default 300)\n"
	"  --cib=FILE        read this CIB instead of the live one (requires --dry-run)\n"
	"  --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

/* Exits unless the resource exists and can be moved. */
static void find_resource(struct failback *b)
{
	const xmlNode *parent;

	b->xml = cluster_resource(b->cfg, b->rsc);
	if (b->xml == nullptr)
		crm_end(COMMAND_FAILED, "%s: no such resource", b->rsc);
	parent = b->xml->parent;
	if (cibxml_is(b->xml, "bundle") || cibxml_is(parent, "bundle"))
		crm_end(COMMAND_FAILED, "%s is %s: bundles cannot be moved", b->rsc,
			cibxml_is(parent, "bundle") ? "in a bundle" : "a bundle");
	if (!cibxml_is(parent, "resources"))
		crm_end(COMMAND_FAILED, "%s is part of %s: move that resource instead", b->rsc,
			cibxml_id(parent));
	b->promotable = cluster_is_promotable(b->cfg, b->xml);
	if (!b->promotable && !cibxml_is(b->xml, "primitive") && !cibxml_is(b->xml, "group"))
		crm_end(COMMAND_FAILED, "%s runs on several nodes: there is nothing to move",
			b->rsc);
}

/* returns: an array with the names of all cluster nodes, remote nodes and guest nodes. */
static const char **node_names(const struct cluster_config *cfg)
{
	const char **names = nullptr;

	for (ARRAY_EACH(n, cfg->node))
		*ARRAY_APPEND(names) = n->name;
	for (DOM_EACH(x, cfg->resources, "primitive")) {
		const char *guest = cluster_own_meta(cfg, x, "remote-node", nullptr);

		if (guest != nullptr)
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
	const char **names = node_names(b->cfg), *known = "";
	struct score *list;
	int best = -1;

	for (ARRAY_EACH(name, names)) {
		if (cluster_same_name(b->to, *name)) {
			b->to = *name;
			return;
		}
		known = text_join(known, ", ", *name);
	}
	if (b->to != nullptr)
		crm_end(COMMAND_FAILED, "%s: no such node; the nodes are %s", b->to, known);
	list = scores_of(b->cfg, b->xml, b->promotable);
	for (ARRAY_EACH(name, names)) {
		int score = scores_on(list, *name);

		if (score >= best)
			b->to = score > best ? *name : nullptr;
		best = score > best ? score : best;
	}
	if (b->to == nullptr)
		crm_end(COMMAND_FAILED, "the scores of %s prefer no node: specify one with --to",
			b->rsc);
}

/* A new constraint would abort the transition, and then PAF would not check its switchover. */
static int follow_earlier(struct failback *b, bool dry_run)
{
	(void)printf("an earlier move to %s is under way: this command only waits for it\n", b->to);
	(void)fflush(stdout);
	if (dry_run)
		return COMMAND_DONE;
	failback_plan_rest(b);
	return failback_follow(b);
}

static int stay(const struct failback *b, bool dry_run)
{
	if (!dry_run && failback_has_idle_leftovers(b) &&
	    failback_remove_leftovers(b) == COMMAND_DONE)
		(void)printf("removed the constraints of an earlier failback\n");
	(void)printf("%s is already on %s: nothing to do\n", b->rsc, b->to);
	return COMMAND_DONE;
}

/* in: shown, the output of crm_mon. returns: as failback_move(). */
static int decide(struct failback *b, xmlNode *shown, bool dry_run)
{
	struct failback_place p = failback_place(b, b->before);
	xmlNode *earlier = failback_find_earlier(b);
	int code;

	(void)printf("%s\n", p.text);
	if (earlier != nullptr && failback_is_busy(b))
		b->earlier = earlier;
	if (b->earlier != nullptr && cluster_same_name(failback_node_of(b->earlier), b->to))
		return follow_earlier(b, dry_run);
	if (p.scattered)
		crm_end(COMMAND_UNSAFE,
			"refused: %s runs on several nodes, but can only be moved from a single "
			"node",
			b->rsc);
	if (p.there && b->earlier == nullptr)
		return stay(b, dry_run);
	failback_check(b, shown);
	failback_plan(b);
	failback_print_plan(b);
	(void)fflush(stdout);
	code = failback_report_objections(&b->objections, b->force);
	if (code != COMMAND_DONE || dry_run)
		return code;
	return failback_move(b, nullptr);
}

static int clear(struct failback *b, const char *config)
{
	xmlNode *shown;
	int code;

	b->cfg = crm_open(nullptr, config, false);
	find_resource(b);
	shown = failback_read_before(b);
	code = failback_await_idle(b);
	cibxml_free(shown);
	if (code != COMMAND_DONE)
		return code;
	/* Meanwhile, another tool may have replaced our preference by its own. */
	b->cfg = crm_open(nullptr, config, false);
	find_resource(b);
	if (!failback_has_leftovers(b)) {
		(void)printf("no failback has left constraints for %s\n", b->rsc);
		return COMMAND_DONE;
	}
	code = failback_remove_leftovers(b);
	if (code == COMMAND_DONE)
		(void)printf("removed the constraints of an earlier failback\n");
	return code;
}

/* in: asked, with only the arguments of the command. returns: as failback_move(). */
static int attempt(const struct failback *asked, const char *config, bool dry_run)
{
	struct failback b = *asked;
	int code;
	xmlNode *shown;

	b.run = failback_new_run();
	b.cfg = crm_open(b.cib, config, false);
	find_resource(&b);
	if (trial_is_too_large(b.cfg) && !b.force)
		return failback_refuse_size();
	find_target(&b);
	shown = failback_read_before(&b);
	code = decide(&b, shown, dry_run);
	cibxml_free(shown);
	return code;
}

int failback_main(int argc, char **argv)
{
	const char *config = nullptr;
	struct failback b = { .timeout_s = FAILBACK_TIMEOUT_S };
	bool dry_run = false, clears = false;
	const struct command_option options[] = {
		{ .name = "cib", .text = &b.cib },
		{ .name = "config", .text = &config },
		{ .name = "to", .text = &b.to },
		{ .name = "clear", .flag = &clears },
		{ .name = "dry-run", .flag = &dry_run },
		{ .name = "force", .flag = &b.force },
		{ .name = "timeout",
		  .number = &b.timeout_s,
		  .least = FAILBACK_TIMEOUT_MIN_S,
		  .most = FAILBACK_TIMEOUT_MAX_S },
		{ .name = nullptr },
	};
	const struct command_line line = {
		"failback", failback_help, options, 1, 1, "one RESOURCE"
	};
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (b.cib != nullptr && !dry_run)
		return command_refuse(COMMAND_USAGE, "--cib requires --dry-run");
	if (clears && (dry_run || b.to != nullptr))
		return command_refuse(COMMAND_USAGE, "--clear takes neither --to nor --dry-run");
	b.rsc = argv[0];
	if (clears)
		return clear(&b, config);
	failback_notice_suspension();
	code = attempt(&b, config, dry_run);
	if (code == FAILBACK_REJECTED) {
		crm_message("nothing was changed: looking at the cluster again");
		code = attempt(&b, config, dry_run);
	}
	if (code == FAILBACK_REJECTED)
		return command_refuse(COMMAND_FAILED, "nothing was moved");
	return code;
}
