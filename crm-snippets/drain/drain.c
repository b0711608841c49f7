/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command "qarb-crm drain". */
#include "crm-snippets/drain/drain.h"

#include <stdio.h>

#include "sys/clock.h"

static const char drain_help[] =
	"Usage: qarb-crm drain NODE [OPTION]...\n"
	"Make a node free for a reboot, or say why not: move each promoted role away with\n"
	"the checks of 'qarb-crm failback', put the node in standby, and wait.\n"
	"\n"
	"  --dry-run         only show the plan and check it\n"
	"  --force           go on despite warnings (but not despite errors)\n"
	"  --timeout=SEC     how long to wait for Pacemaker in each step (default 300)\n"
	"  --cib=FILE        read this CIB instead of the live one (requires --dry-run)\n"
	"  --config=FILE     corosync.conf (default /etc/corosync/corosync.conf)\n"
	"  -h, --help        print this and exit\n"
	"\n"
	"Exit status: 0 done, 1 failed, 2 usage, 3 cluster not running, 4 refused because unsafe,\n"
	"5 not permitted.\n";

enum { DRAIN_WAITS_MAX = 3 };

/* What the rounds have done so far. */
struct progress {
	const struct drain_round *first;
	struct failback *moved;	       /* an array; their constraints are in force */
	uint64_t down_ms;	       /* no service was down for longer */
	struct drain_names objections; /* those that were printed */
};

static const char *way_back(const struct drain_round *r)
{
	return text_make("pcs node unstandby %s", text_word(r->node->name));
}

/* Wait until Pacemaker is idle. returns: an exit code; the reason was printed. */
static int await_idle(const struct drain_round *r, struct failback_watch *w)
{
	w->start_ms = clock_now_ms();
	w->waiting = "the next operation";
	failback_wait(w, false);
	if (w->waiting == nullptr)
		return COMMAND_DONE;
	if (runner_stopped())
		crm_message("interrupted, and Pacemaker goes on");
	else
		crm_message("given up waiting for: %s; Pacemaker goes on", w->waiting);
	crm_message("%s must not reboot yet: run this command again", r->node->name);
	return COMMAND_FAILED;
}

/* A change of the CIB would abort what Pacemaker is doing, such as the move of a drain that was
 * killed. out: round. returns: an exit code. */
static int read_at_rest(const struct drain *d, struct drain_round **round)
{
	struct drain_round *r = drain_read(d);
	const char *obstacle = drain_obstacle(r);
	bool busy = obstacle == nullptr && failback_is_busy(&r->whole);

	if (busy && !d->dry_run) {
		struct failback_watch w = failback_watch(&r->whole);

		crm_message("waiting until Pacemaker is idle");
		if (await_idle(r, &w) != COMMAND_DONE)
			return COMMAND_FAILED;
		r = drain_read(d);
		obstacle = drain_obstacle(r);
		busy = failback_is_busy(&r->whole);
	}
	*round = r;
	if (obstacle == nullptr && busy)
		obstacle = "Pacemaker is still at work: see 'crm_mon -1r'";
	if (obstacle != nullptr)
		return command_refuse(COMMAND_UNSAFE, "refused: %s", obstacle);
	return COMMAND_DONE;
}

static bool is_part_of_a_move(const struct drain_round *r, const struct operation *op)
{
	for (ARRAY_EACH(b, r->move))
		for (ARRAY_EACH(planned, b->operation))
			if (text_same(transition_text(planned), transition_text(op)))
				return true;
	return false;
}

static void print_plan(const struct drain_round *r)
{
	size_t count = 0;

	for (ARRAY_EACH(b, r->move))
		failback_print_plan(b);
	(void)printf("steps to put %s in standby:\n", r->node->name);
	for (ARRAY_EACH(op, r->whole.operation))
		if (!is_part_of_a_move(r, op))
			(void)printf("  %zu. %s\n", ++count, transition_text(op));
	if (count == 0)
		(void)printf("  none\n");
}

/* ---- the standby ---- */

static bool interrupts_service(const struct drain_round *r)
{
	for (ARRAY_EACH(op, r->whole.operation))
		if (op->primitive != nullptr && transition_interrupts(op) &&
		    cibservices_service_role(&r->live.c, cibxml_find(r->live.c.ids,
								     cibxml_id(op->primitive))) ==
			    ROLE_STARTED)
			return true;
	return false;
}

/* Services have not come up elsewhere, so let them return. But the copies on the node have stopped,
 * and Pacemaker would promote them without what their primaries have written since. */
static int give_back(const struct drain_round *r, const struct drain_outcome *o)
{
	struct failback_watch w = failback_watch(&r->whole);
	struct drain_outcome now;

	crm_message("down: %s", drain_names_text(&o->down));
	if (o->lost_role)
		return command_refuse(
			COMMAND_FAILED,
			"%s stays in standby, because it may lack the newest data; to "
			"serve without that data: %s",
			r->node->name, way_back(r));
	if (drain_has_standby(r))
		return command_refuse(COMMAND_FAILED, "%s stays in standby, as it was before",
				      r->node->name);
	if (drain_end_standby(r) != COMMAND_DONE || await_idle(r, &w) != COMMAND_DONE)
		return COMMAND_FAILED;
	now = drain_compare(&r->live, &drain_read(r->d)->live, r->node->id);
	if (now.down.name != nullptr)
		crm_message("still down: %s", drain_names_text(&now.down));
	return command_refuse(COMMAND_FAILED,
			      "failed: the standby of %s was taken back; see 'qarbctl health'",
			      r->node->name);
}

static void print_success(const struct drain_round *r, const struct progress *p,
			  const struct cibrunning *now)
{
	size_t count;
	const char *moves = drain_moves_text(&p->first->live, now, &count);

	if (count != 0)
		(void)printf("%s; %s down for at most %.1f s\n", moves,
			     count == 1 ? "it was" : "they were", (double)p->down_ms / 1000);
	if (r->planned.pinned.name != nullptr)
		(void)printf("stopped until %s is back: %s\n", r->node->name,
			     drain_names_text(&r->planned.pinned));
	(void)printf("%s is in standby, and may reboot. Afterwards: %s\n", r->node->name,
		     way_back(r));
}

/* With --force, the plan may have left services down on purpose. */
static bool is_as_planned(const struct drain_round *r, const struct drain_outcome *o)
{
	for (ARRAY_EACH(name, o->down.name))
		if (!drain_names_have(&r->planned.down, *name))
			return false;
	return true;
}

/* A node can be lost between the end of the wait and the reading of the cluster. Its services are
 * then not down for good. returns: the cluster, or nullptr; the reason was printed. */
static const struct drain_round *await_end(const struct drain_round *r, struct failback_watch *w,
					   struct progress *p)
{
	const struct drain_round *end = nullptr;

	for (int waits = 0; waits < DRAIN_WAITS_MAX; waits++) {
		if (await_idle(r, w) != COMMAND_DONE)
			return nullptr;
		if (waits > 0 || interrupts_service(r))
			p->down_ms += w->busy_ms;
		end = drain_read(r->d);
		if (!failback_is_busy(&end->whole))
			break;
	}
	return end;
}

static int stand_by(const struct drain_round *r, struct progress *p)
{
	struct failback_watch w = failback_watch(&r->whole);
	const struct drain_round *end;
	struct drain_outcome o;
	int code = failback_check_again(&w);

	if (code == COMMAND_DONE && w.waiting != nullptr)
		return command_refuse(COMMAND_UNSAFE, "refused: Pacemaker has new work: %s",
				      w.waiting);
	if (code == COMMAND_DONE && !drain_is_written(r))
		code = drain_set_standby(r);
	if (code != COMMAND_DONE)
		return code;
	p->moved = nullptr;
	end = await_end(r, &w, p);
	if (end == nullptr)
		return command_refuse(
			COMMAND_FAILED,
			"%s stays in standby; 'qarbctl health' shows whether a service is down",
			r->node->name);
	o = drain_compare(&r->live, &end->live, r->node->id);
	if (!is_as_planned(r, &o))
		return give_back(r, &o);
	if (o.staying.name != nullptr)
		return command_refuse(COMMAND_FAILED, "failed: %s has not stopped on %s",
				      drain_names_text(&o.staying), r->node->name);
	if (drain_obstacle(end) != nullptr)
		return command_refuse(COMMAND_FAILED, "%s is in standby, but %s", r->node->name,
				      drain_obstacle(end));
	if (o.down.name != nullptr)
		crm_message("down: %s", drain_names_text(&o.down));
	print_success(r, p, &end->live);
	return COMMAND_DONE;
}

/* ---- the rounds ---- */

static bool has_moved(const struct progress *p, const char *rsc)
{
	for (ARRAY_EACH(b, p->moved))
		if (text_same(b->rsc, rsc))
			return true;
	return false;
}

/* Each move, and each round, finds the same faults of a node again. returns: an exit code. */
static int report_new_objections(const struct drain_round *r, struct progress *p)
{
	struct findings fresh = { .finding = nullptr };

	for (ARRAY_EACH(f, r->objections.finding)) {
		const char *line = text_make("%s %s", severity_words[f->severity], f->reason);

		if (!drain_names_have(&p->objections, line))
			*ARRAY_APPEND(fresh.finding) = *f;
		drain_names_add(&p->objections, line);
	}
	return failback_report_objections(&fresh, r->d->force);
}

/* returns: an exit code, or COMMAND_GO_ON if another round must follow. */
static int play_round(const struct drain *d, struct progress *p)
{
	struct drain_round *r;
	uint64_t busy_ms = 0;
	int code = read_at_rest(d, &r);

	if (code != COMMAND_DONE)
		return code;
	if (p->first == nullptr && trial_is_too_large(r->cfg) && !d->force)
		return failback_refuse_size();
	if (p->first == nullptr) {
		p->first = r;
		drain_check_quorum(r);
	}
	drain_plan(r);
	if (d->dry_run && finding_count(&r->objections, SEVERITY_ERROR) == 0)
		print_plan(r);
	(void)fflush(stdout);
	code = report_new_objections(r, p);
	if (code != COMMAND_DONE || d->dry_run)
		return code;
	if (r->move == nullptr)
		return stand_by(r, p);
	if (has_moved(p, r->move->rsc))
		return command_refuse(COMMAND_FAILED, "failed: %s would move a second time",
				      r->move->rsc);
	code = failback_move(r->move, &busy_ms);
	if (code == FAILBACK_REJECTED)
		return command_refuse(COMMAND_FAILED, "another move of %s has come first",
				      r->move->rsc);
	if (code != COMMAND_DONE)
		return code;
	*ARRAY_APPEND(p->moved) = *r->move;
	p->down_ms += busy_ms;
	return COMMAND_GO_ON;
}

static int drain(const struct drain *d)
{
	struct progress p = {};
	int code;

	failback_notice_suspension();
	do
		code = play_round(d, &p);
	while (code == COMMAND_GO_ON);
	/* A preference that stayed would take its role to a target that returns, ready or not. */
	for (ARRAY_EACH(b, p.moved))
		failback_take_back(b);
	if (p.moved != nullptr)
		crm_message("%s is not drained", d->node);
	/* A refusal promises that nothing was changed. */
	return p.moved != nullptr && code == COMMAND_UNSAFE ? COMMAND_FAILED : code;
}

int drain_main(int argc, char **argv)
{
	struct drain d = { .timeout_s = FAILBACK_TIMEOUT_S };
	const struct command_option options[] = {
		{ .name = "cib", .text = &d.cib },
		{ .name = "config", .text = &d.config },
		{ .name = "dry-run", .flag = &d.dry_run },
		{ .name = "force", .flag = &d.force },
		{ .name = "timeout",
		  .number = &d.timeout_s,
		  .least = FAILBACK_TIMEOUT_MIN_S,
		  .most = FAILBACK_TIMEOUT_MAX_S },
		{ .name = nullptr },
	};
	const struct command_line line = { "drain", drain_help, options, 1, 1, "one NODE" };
	int code = command_read(&line, &argc, &argv);

	if (code != COMMAND_GO_ON)
		return code;
	if (d.cib != nullptr && !d.dry_run)
		return command_refuse(COMMAND_USAGE, "--cib requires --dry-run");
	d.node = argv[0];
	return drain(&d);
}
