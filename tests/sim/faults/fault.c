/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim: each thing that can go wrong. */
#include <string.h>

#include "base/check.h"
#include "base/util.h"
#include "tests/sim/runner/tape.h"

/* ---- single operations ---- */

static uint64_t part_of(const struct world *w, uint32_t part)
{
	uint64_t mask = 0;

	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->net.part[i] == part)
			mask |= slot_bit(i);
	return mask;
}

/* The parts, those of higher number first. */
static void print_split(struct world *w)
{
	char text[NODES_MAX * 20] = "";
	size_t used = 0;
	uint32_t parts = 0;

	for (uint32_t p = NODES_MAX; p-- > 0;) {
		uint64_t mask = part_of(w, p);

		if (mask == 0)
			continue;
		used += (size_t)snprintf(text + used, sizeof(text) - used, "%s%llx",
					 parts > 0 ? " | " : "", (unsigned long long)mask);
		parts++;
	}
	TRACE(w, "split %s", text);
	w->cover[COVER_SPLIT] += parts > 1;
	w->cover[COVER_SPLIT_MANY] += parts > 2;
}

void fault_split(struct world *w, const uint32_t *part)
{
	if (memcmp(w->net.part, part, w->nodes * sizeof(*part)) == 0)
		return;
	memcpy(w->net.part, part, w->nodes * sizeof(*part));
	print_split(w);
	totem_topology(w);
}

static void isolate(struct world *w, const struct node *n)
{
	uint32_t part[PEERS] = {};

	part[n->index] = 1;
	fault_split(w, part);
}

/* A partition of the network that follows from the seed: usually two parts, all nodes in them. */
static void split_seed(struct world *w, uint32_t seed)
{
	struct rng r = { seed };
	uint32_t part[PEERS] = {};
	uint64_t k = rng_below(&r, 100);
	uint32_t ways = k < 65 ? 2 : k < 85 ? 3 : w->nodes;
	bool any = false;

	for (uint32_t i = 0; i < w->nodes; i++) {
		part[i] = ways == w->nodes && ways > 3 ? i : (uint32_t)rng_below(&r, ways);
		any |= part[i] != part[0];
	}
	if (!any)
		part[rng_below(&r, w->nodes)] = part[0] == 0;
	fault_split(w, part);
}

/* Two nodes do not hear each other, and the other nodes hear both. Totem puts the others into a
 * ring with one of the two, and then with the other one. (If a link is dead one way, knet treats
 * it as dead.) */
static void apart(struct world *w, uint32_t param)
{
	struct rng r = { param >> 16 };
	uint32_t a = param % 256, b = param / 256 % 256;
	uint32_t part[PEERS];
	uint64_t how = rng_below(&r, 3);

	for (uint32_t i = 0; i < w->nodes; i++)
		part[i] = how < 2 ? (uint32_t)how : (uint32_t)rng_below(&r, 2);
	part[a] = 0;
	part[b] = 1;
	w->cover[COVER_APART]++;
	fault_split(w, part);
}

void fault_impair(struct world *w)
{
	for (uint32_t i = 0; i < w->nodes; i++)
		if (w->node[i].impaired)
			fault_do(w, OP_PATH_LOST, &w->node[i], i % 2, 0);
}

void fault_turned_on(struct world *w, struct node *n)
{
	uint32_t cut = n->voter.cut_at_yes;

	n->voter.cut_at_yes = 0;
	if (cut == 0 || w->plan.calm)
		return;
	isolate(w, n);
	if (cut > 1)
		fault_do(w, OP_PATH_HANG, n, cut - 1, 0);
}

static uint64_t until(const struct world *w, uint32_t ms)
{
	return w->now + ms * MS;
}

static void path(struct world *w, struct worker *k, enum path p, uint32_t ms)
{
	if (!k->node->power || k->path != PATH_OK)
		return;
	TRACE(w, "node %u: path to %s %s for %u ms", k->node->id,
	      arbiter_text(w, k->arbiter, "the disk"), p == PATH_ERROR ? "fails" : "hangs", ms);
	w->cover[p == PATH_ERROR ? COVER_PATH_ERROR : COVER_PATH_HANG]++;
	k->path = p;
	trouble_count(w);
	queue_push(w, until(w, ms), EV_PATH_OK, k->node->index, k->node->boot, k->arbiter);
}

static void path_lost(struct world *w, struct worker *k, bool hang)
{
	if (k->lost)
		return;
	TRACE(w, "node %u: path to %s %s permanently", k->node->id,
	      arbiter_text(w, k->arbiter, "the disk"), hang ? "hangs" : "fails");
	k->lost = true;
	if (k->path == PATH_OK)
		k->path = hang ? PATH_HANG : PATH_ERROR;
}

/* ---- of an arbiter, for one node ---- */

static void do_worker(struct world *w, enum op op, struct worker *k, uint32_t param)
{
	uint32_t id = k->node->id;
	const char *disk = arbiter_text(w, k->arbiter, "disk");

	switch (op) {
	case OP_STALL_NODE:
		TRACE(w, "node %u: %s stalls for %u ms", id, disk, param);
		k->stall_until = until(w, param);
		break;
	case OP_PATH_ERROR:
		path(w, k, PATH_ERROR, param);
		break;
	case OP_PATH_HANG:
		path(w, k, PATH_HANG, param);
		break;
	case OP_PATH_LOST:
		path_lost(w, k, param != 0);
		break;
	case OP_WRITE_FAULT:
		if (witness_of(w, k) != nullptr) {
			link_fault(w, k, param % LINK_FAULTS + 8 * (uint32_t)w->takeover_ms);
			break;
		}
		TRACE(w, "node %u: next write: fault %u", id, param);
		k->next_write = (enum write_fault)param;
		break;
	case OP_LINK:
		if (witness_of(w, k) != nullptr)
			link_fault(w, k, param);
		break;
	case OP_SLOW:
		TRACE(w, "node %u: every answer of %s comes %u ms late", id,
		      arbiter_text(w, k->arbiter, "the disk"), param);
		k->slow_us = param * 1000;
		break;
	case OP_READ_ONLY:
		TRACE(w, "node %u: %s is read-only for %u ms", id,
		      arbiter_text(w, k->arbiter, "its disk"), param);
		k->read_only_until = until(w, param);
		break;
	case OP_KILL:
		proc_kill(w, k->node, proc_worker(k->arbiter));
		break;
	case OP_STOP:
		proc_stop(w, k->node, proc_worker(k->arbiter), param / 8 * MS);
		break;
	default:
		CHECK(false);
	}
}

/* ---- of an arbiter, for all nodes ---- */

static void arbiter_path(struct world *w, uint32_t arbiter, enum path p)
{
	w->arbiter[arbiter].path = p;
	w->arbiter[arbiter].path_event++;
	for (uint32_t i = 0; i < w->nodes && p == PATH_OK; i++)
		if (w->node[i].power && w->node[i].worker[arbiter].path == PATH_OK)
			worker_path_ok(w, &w->node[i].worker[arbiter]);
}

static void arbiter_away(struct world *w, uint32_t arbiter, enum path p, uint32_t ms)
{
	if (w->arbiter[arbiter].path != PATH_OK)
		return;
	TRACE(w, "%s %s", arbiter_text(w, arbiter, "the disk"),
	      p == PATH_ERROR ? "fails" : "hangs");
	w->cover[p == PATH_ERROR ? COVER_ARBITER_FAILED : COVER_ARBITER_HUNG]++;
	arbiter_path(w, arbiter, p);
	if (ms != 0)
		fault_later_on(w, until(w, ms), OP_ARBITER_BACK, 0, w->arbiter[arbiter].path_event,
			       1u << arbiter);
}

static void arbiter_back(struct world *w, uint32_t arbiter, uint32_t event)
{
	const struct sim_arbiter *s = &w->arbiter[arbiter];

	if (s->path == PATH_OK || (event != 0 && event != s->path_event))
		return;
	TRACE(w, "%s is back", arbiter_text(w, arbiter, "the disk"));
	arbiter_path(w, arbiter, PATH_OK);
}

static void arbiter_replaced(struct world *w, uint32_t arbiter, bool blank)
{
	TRACE(w, "%s %s", arbiter_text(w, arbiter, "the disk"),
	      blank ? "holds zeros" : "is replaced by a new disk");
	arbiter_replace(w, &w->arbiter[arbiter], blank);
}

static void do_arbiter(struct world *w, enum op op, uint32_t arbiter, uint32_t param)
{
	switch (op) {
	case OP_STALL_ALL:
		TRACE(w, "%s stalls for %u ms", arbiter_text(w, arbiter, "disk"), param);
		w->arbiter[arbiter].stall_until = until(w, param);
		break;
	case OP_WITNESS_PAUSE:
		witness_pause(w, arbiter, param);
		break;
	case OP_WITNESS_AWAY:
		witness_restart(w, arbiter, param);
		break;
	case OP_WITNESS_DISK:
		disks_fate(w, param);
		break;
	case OP_ARBITER_FAILS:
		arbiter_away(w, arbiter, PATH_ERROR, param);
		break;
	case OP_ARBITER_HANGS:
		arbiter_away(w, arbiter, PATH_HANG, param);
		break;
	case OP_ARBITER_BACK:
		arbiter_back(w, arbiter, param);
		break;
	case OP_ARBITER_SLOW:
		TRACE(w, "every answer of %s comes %u ms late",
		      arbiter_text(w, arbiter, "the disk"), param);
		w->cover[COVER_ARBITER_SLOW] += param != 0;
		w->arbiter[arbiter].slow_us = param * 1000;
		break;
	case OP_ARBITER_EMPTY:
		arbiter_replaced(w, arbiter, true);
		break;
	case OP_ARBITER_NEW:
		arbiter_replaced(w, arbiter, false);
		break;
	default:
		CHECK(false);
	}
}

/* Of one node, or of all. */
static bool of_worker(enum op op, uint32_t param)
{
	return op == OP_STALL_NODE || op == OP_PATH_ERROR || op == OP_PATH_HANG ||
	       op == OP_PATH_LOST || op == OP_WRITE_FAULT || op == OP_LINK || op == OP_SLOW ||
	       op == OP_READ_ONLY || (op == OP_KILL && param == PROC_WORKER) ||
	       (op == OP_STOP && param % 8 == PROC_WORKER);
}

bool fault_of_arbiter(enum op op, uint32_t param)
{
	return of_worker(op, param) || op == OP_STALL_ALL || op == OP_WITNESS_PAUSE ||
	       (op >= OP_WITNESS_AWAY && op <= OP_ARBITER_NEW);
}

static void do_arbiters(struct world *w, enum op op, struct node *n, uint32_t param,
			uint32_t arbiters)
{
	w->cover[COVER_STALL] += op == OP_STALL_NODE || op == OP_STALL_ALL;
	for (uint32_t s = 0; s < w->arbiters; s++) {
		if (arbiters != 0 && (arbiters & 1u << s) == 0)
			continue;
		if (of_worker(op, param))
			do_worker(w, op, &n->worker[s], param);
		else
			do_arbiter(w, op, s, param);
	}
}

static void unfit(struct world *w, struct node *n, uint32_t ms)
{
	if (n->unfit == (ms != 0))
		return;
	TRACE(w, "node %u: its heuristics %s", n->id, ms != 0 ? "fail" : "pass");
	n->unfit = ms != 0;
	n->decider.fitness_changed = true;
	decider_wake(w, n);
	if (ms != 0)
		fault_later(w, until(w, ms), OP_UNFIT, n->index, 0);
}

/* Nothing happens in a node that stands still. */
static bool still(const struct node *n, enum op op)
{
	return n->vq.frozen && (op == OP_KILL || op == OP_KILL_ALL);
}

/* corosync reloads the node list. It counts the votes of the listed nodes and notifies
 * the daemons. */
void fault_nodelist(struct world *w, uint64_t listed)
{
	TRACE(w, "nodelist %llx", (unsigned long long)listed);
	w->unlisted = all_nodes(w) & ~listed;
	for (uint32_t i = 0; i < w->nodes; i++)
		config_list(w, &w->node[i]);
}

static void install(struct world *w, struct node *n)
{
	TRACE(w, "node %u: the daemon is installed", n->id);
	n->absent = false;
	proc_start_daemon(w, n);
}

void fault_do(struct world *w, enum op op, struct node *n, uint32_t param, uint32_t arbiters)
{
	if (still(n, op))
		return;
	if (fault_of_arbiter(op, param)) {
		do_arbiters(w, op, n, param, arbiters);
		return;
	}
	switch (op) {
	case OP_SPLIT:
		split_seed(w, param);
		break;
	case OP_RESPLIT:
		w->cover[COVER_RESPLIT]++;
		split_seed(w, param);
		break;
	case OP_ISOLATE:
		isolate(w, n);
		break;
	case OP_APART_NOW:
		apart(w, param);
		break;
	case OP_MERGE:
		TRACE(w, "merge");
		memset(w->net.part, 0, sizeof(w->net.part));
		totem_topology(w);
		break;
	case OP_WEIGHT:
		TRACE(w, "node %u: workload %u", n->id, param);
		n->weight_lost = max_u32(n->weight_lost, n->weight);
		n->weight = param;
		decider_wake(w, n);
		break;
	case OP_SERVICES:
		fencing_report(w, n, param, n->fence.bridge.facts.unable);
		break;
	case OP_UNABLE:
		fencing_report(w, n, n->fence.bridge.facts.weight, (enum unable)param);
		break;
	case OP_MANAGED:
		fencing_set_managed(w, n, param != 0);
		break;
	case OP_BRIDGE_GONE:
		fencing_bridge_gone(w, n);
		break;
	case OP_CABLES:
		checks_set_cables(w, n, (enum cables)param);
		break;
	case OP_UNFIT:
		unfit(w, n, param);
		break;
	case OP_POWER_OFF:
		proc_power(w, n, false);
		break;
	case OP_POWER_ON:
		proc_power(w, n, true);
		break;
	case OP_KILL:
		proc_kill(w, n, (enum proc_id)param);
		break;
	case OP_KILL_ALL:
		if (n->power)
			proc_kill_all(w, n);
		break;
	case OP_START:
		proc_start_daemon(w, n);
		break;
	case OP_STOP:
		proc_stop(w, n, (enum proc_id)(param % 8), param / 8 * MS);
		break;
	case OP_STOP_ALL:
		proc_stop_all(w, n, param * MS);
		break;
	case OP_FREEZE:
		proc_freeze(w, n, clock_still(w), param * MS);
		break;
	case OP_FORGET:
		n->forgets = true;
		break;
	case OP_SUSPEND:
		proc_freeze(w, n, STILL_SUSPENDED, param * MS);
		break;
	case OP_PAUSE:
		proc_freeze(w, n, STILL_PAUSED, param * MS);
		break;
	case OP_CS_RESTART:
		proc_corosync_restart(w, n, param * MS);
		break;
	case OP_CS_LEAVE:
		isolate(w, &w->node[w->plan.late.v]);
		w->net.leave_announced = true;
		proc_corosync_restart(w, n, param * MS);
		break;
	case OP_HANG_IPC:
		TRACE(w, "node %u: corosync answers nobody for %u ms", n->id, param);
		n->voter.ipc_hang_until = until(w, param);
		break;
	case OP_SHUT_DOWN:
		n->shuts_down = true;
		proc_leave(w, n);
		break;
	case OP_LEAVE:
		proc_leave(w, n);
		break;
	case OP_CUT_AT_YES:
		n->voter.cut_at_yes = param + 1;
		break;
	case OP_HELLO_LOST:
		n->decider.hello_lost_until = until(w, param);
		break;
	case OP_DELAY_INSTALL:
		w->net.install_delay_node = n->index + 1;
		break;
	case OP_RELOAD:
		config_reload(w, n, param);
		break;
	case OP_LIST:
		config_list(w, n);
		break;
	case OP_ENLIST:
		changes_enlist(w, n);
		break;
	case OP_ENTER:
		changes_enter(w, n);
		break;
	case OP_RETIRE:
		changes_retire(w, n);
		break;
	case OP_DELIST:
		changes_delist(w, n);
		break;
	case OP_DEVICE:
		vq_take_away(w, n, param);
		break;
	case OP_STAND:
		schedule_stand(w);
		break;
	case OP_DISK_SAVE:
	case OP_DISK_BACK:
	case OP_SLOT_BACK:
	case OP_ROT:
		corruption_do(w, op, n, param, arbiters);
		break;
	case OP_RING_ALONE:
		totem_form_alone(w, n);
		break;
	case OP_INSTALL:
		install(w, n);
		break;
	case OP_MAINTENANCE:
		fencing_allowed(w, param != 0, !w->evict.disabled);
		break;
	case OP_FENCING:
		fencing_allowed(w, w->evict.maintenance, param != 0);
		break;
	default:
		last_node_do(w, op, n, param);
	}
}

/* Must this node, once it is back, keep its quorum? */
static bool watched(const struct world *w, const struct node *n)
{
	return !n->absent && !n->device.unregistered && !n->impaired &&
	       (!w->plan.standing || (w->plan.standing_set & slot_bit(n->index)) != 0);
}

static bool costs_nothing(enum op op)
{
	return op == OP_STAND || op == OP_LINK || op == OP_WITNESS_PAUSE || op == OP_WITNESS_AWAY ||
	       (op >= OP_ARBITER_FAILS && op <= OP_ARBITER_NEW);
}

void fault_cause(struct world *w, enum how how, enum op op, struct node *n, uint32_t param,
		 uint32_t arbiters)
{
	bool gentle = w->class == CLASS_GENTLE;

	if (arbiters == 0 && fault_of_arbiter(op, param))
		arbiters = trouble_draw(w);
	if (w->tape != nullptr && !tape_fault(w, how, op, n, param, arbiters))
		return;
	if (gentle && how == HOW_CHOSEN && op != OP_KILL)
		n->lasting.may_lose_until = NEVER;
	fault_do(w, op, n, param, arbiters);
	if (gentle && how == HOW_PLANNED && !costs_nothing(op) && watched(w, n))
		n->lasting.may_lose_until = w->now + w->plan.bound_us / 2;
	if (w->tape != nullptr)
		tape_done(w);
}

void fault_later_on(struct world *w, uint64_t at, enum op op, uint32_t node, uint32_t param,
		    uint32_t arbiters)
{
	queue_push(w, at, EV_FAULT, node, param, (uint64_t)arbiters << 32 | op);
}

void fault_later(struct world *w, uint64_t at, enum op op, uint32_t node, uint32_t param)
{
	fault_later_on(w, at, op, node, param, 0);
}

void fault_hook(struct world *w, uint32_t watched, enum op op, uint32_t target, uint32_t param,
		int64_t before_us, uint64_t after_us)
{
	for (uint32_t i = 0; i < ARRAY_SIZE(w->plan.hook); i++) {
		if (w->plan.hook[i].node != 0)
			continue;
		w->plan.hook[i].node = watched + 1;
		w->plan.hook[i].op = op;
		w->plan.hook[i].target = target;
		w->plan.hook[i].param = param;
		w->plan.hook[i].before_us = before_us;
		w->plan.hook[i].after_us = after_us;
		return;
	}
}

void fault_ring(struct world *w, uint64_t members, uint64_t at)
{
	trouble_ring(w, at);
	for (uint32_t i = 0; i < ARRAY_SIZE(w->plan.hook); i++) {
		int64_t before_us = w->plan.hook[i].before_us;
		uint64_t from = (int64_t)at > before_us ? (uint64_t)((int64_t)at - before_us) : 0;

		if (w->plan.hook[i].node == 0 ||
		    (members & slot_bit(w->plan.hook[i].node - 1)) == 0)
			continue;
		fault_later(w, from + rng_below(&w->frng, at + w->plan.hook[i].after_us - from + 1),
			    w->plan.hook[i].op, w->plan.hook[i].target, w->plan.hook[i].param);
		w->plan.hook[i].node = 0;
	}
}
