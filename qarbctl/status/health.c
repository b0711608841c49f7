/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Judges a cluster: who reaches which arbiter, what it would survive, and what to do first. */
#include "qarbctl/status/health.h"

#include <string.h>

#include "wire/witnessaddr.h"

const char *const health_words[] = { "healthy", "at-risk", "unprotected", "no-quorum" };
const char *const health_titles[] = { "HEALTHY", "AT RISK", "UNPROTECTED", "NO QUORUM" };

/* What can be wrong with a node, the most urgent first. Lost arbiters rank after SPLIT. */
enum trouble { STOPPED, SILENT, SPLIT, NO_COROSYNC, LEFT, DOWN, ABSENT, NO_VOTE, UNABLE, FINE };

/* The note, and the advice before and after the name of the node. */
static const char *const troubles[][3] = {
	[STOPPED] = { "does not run qarbd", "on", ", run 'systemctl start qarbd'" },
	[SILENT] = { "hangs, or reaches no arbiter", "run 'qarbctl health' on", "" },
	[SPLIT] = { "runs, but is split from this node", "repair the cluster network to", "" },
	[NO_COROSYNC] = { "does not run corosync", "start corosync and Pacemaker on", "" },
	[LEFT] = { "was shut down", "start the cluster on", "" },
	[DOWN] = { "is down", "boot", " and start the cluster on it" },
	[ABSENT] = { "is not a member, but may be running", "check",
		     " and the cluster network to it" },
	[NO_VOTE] = { "has no vote", "if this lasts, run 'qarbctl status' on", "" },
	[UNABLE] = { "cannot run resources", "bring", " back online in Pacemaker" },
	[FINE] = { "", "", "" },
};

/* The advice for errors and warnings of `qarbctl status`, by their ids, the most urgent first. */
static const char *const grave_facts[][2] = {
	{ "no-corosync", "start the cluster on this node" },
	{ "not-registered", "see 'journalctl -u qarbd'" },
	{ "quorum-too-low", "correct corosync.conf at once, and reload it" },
	{ "stands-still", "repair the cluster network: 'corosync-cfgtool -s' shows the links" },
	{ "ring-keeps-forming", "on each node, look for a lost link in 'corosync-cfgtool -s'" },
	{ "no-arbiter", "run 'qarbctl setup'" },
	{ "wait-for-all", "start the missing nodes" },
	{ "no-watchdog", "free the device or load its driver: fence_qarb cannot fence this node" },
};
static const char *const other_facts[][2] = {
	{ "not-fit", "run 'qarbctl heuristics' on that node" },
	{ "no-force-gather", "run 'qarbctl timing --apply --profile=default'" },
	{ "configuration-refused", "run 'qarbctl check'" },
	{ "", "look up these words in troubleshooting.md" },
};

static struct health health, *const h = &health;
static const char *noted_problem, *noted_advice;

void health_note(const char *problem, const char *advice)
{
	noted_problem = problem;
	noted_advice = advice;
}

static void survey_arbiter(struct health_node *n, uint32_t k)
{
	const struct disk_status *d = &h->s->arb.disk[k];
	const struct peer_status *p = disk_status_peer(d, n->node_id);
	bool usable = status_usable(h->s, k);
	enum reach reach = REACH_UNKNOWN;

	n->lost_ms[k] = UINT64_MAX;
	if (n->node_id == h->s->arb.node_id) {
		if (d->phase != DISK_ADOPTING || h->s->disk[k].failure[0] != 0)
			reach = usable || d->idle ? REACH_OK : REACH_CUT_OFF;
		n->lost_ms[k] = d->shared ? d->beat_age_ms : UINT64_MAX;
	} else if (p != NULL && h->r->version >= IPCWIRE_0_3) {
		reach = p->reach;
		n->lost_ms[k] = p->changed_ms != 0 ? h->s->arb.now_ms - p->changed_ms : UINT64_MAX;
	} else if (p != NULL && usable && p->classified) {
		/* An earlier qarbd knows only whether a node writes to any arbiter. */
		reach = p->live ? REACH_OK : REACH_SILENT;
		n->lost_ms[k] = p->silent_ms;
	}
	if (p != NULL && (usable || k == 0))
		n->peer = p;
	n->reached |= (uint32_t)(reach == REACH_OK) << k;
	n->lost |= (uint32_t)(reach > REACH_OK) << k;
	n->cut_off |= reach == REACH_CUT_OFF;
}

static void survey_node(struct health_node *n, uint32_t i)
{
	static const struct peer_status without_slot = { .fit = true, .silent_ms = UINT64_MAX };
	const struct arb_status *a = &h->s->arb;
	const char *name = h->s->node[i].name;
	uint32_t all = (1U << a->arbiter_count) - 1;

	*n = (struct health_node){ .node_id = h->s->node[i].node_id, .peer = &without_slot };
	(void)snprintf(n->name, NAME_SIZE, "%s", *name ? name : status_text("node %u", n->node_id));
	for (uint32_t k = 0; k < a->arbiter_count; k++)
		survey_arbiter(n, k);
	if (n->node_id == a->node_id) {
		h->self = slot_bit(i);
		n->vote = status_has_vote(h->s) && a->registered ? ANSWER_YES : ANSWER_NO;
	} else if (!arbiters_are_majority(all & ~n->lost, a->arbiter_count)) {
		n->vote = ANSWER_NO;
	} else if (status_current(h->s)) {
		n->vote = n->peer->available && n->peer->cast == CAST_GRANT ? ANSWER_YES
									    : ANSWER_NO;
	}
	if (!members_contain(&a->view.members, n->node_id))
		return;
	h->members |= slot_bit(i);
	h->reached |= n->reached;
	h->lost |= n->cut_off ? n->lost : 0;
	h->able |= n->peer->unable == UNABLE_NO ? slot_bit(i) : 0;
	if (arbiters_are_majority(n->reached, a->arbiter_count) &&
	    (n->vote != ANSWER_NO || (n->peer->available && !n->peer->fit)))
		h->voters |= slot_bit(i);
}

/* Would a partition of these nodes serve, if these arbiters failed too? A node counts the votes of
 * the device only if it has them itself, and any node may be Pacemaker's DC. So all need them. */
static bool would_serve(uint64_t nodes, uint32_t failed)
{
	const struct ipc_status *s = h->s;
	uint32_t total = 0, votes = 0, most = 0, device = s->device_votes;
	bool all_vote = true;

	failed |= h->without_storage;
	for (uint32_t i = 0; i < s->node_count; i++) {
		bool voter = (h->voters & slot_bit(i)) != 0;
		bool loses = voter && !arbiters_are_majority(h->node[i].reached & ~failed,
							     s->arb.arbiter_count);

		total += s->node[i].votes;
		most = max_u32(most, s->node[i].votes);
		if (loses &&
		    (s->arb.policy.on_loss != SELF_NOTHING || h->node[i].peer->watchdog_armed))
			nodes &= ~slot_bit(i);
		if ((nodes & slot_bit(i)) == 0)
			continue;
		votes += s->node[i].votes;
		all_vote = all_vote && voter && !loses;
	}
	/* After `qarbctl alone` one node has most of the votes, and the device really has none. */
	if (device == 0 && 2 * most <= total)
		device = s->arb.policy.algorithm == ALGORITHM_LMS ? max_u32(total, 2) - 1 : 1;
	votes += all_vote ? device : 0;
	return (nodes & (h->able != 0 ? h->able : h->members)) != 0 &&
	       votes >= max_u32(s->quorum_votes, (total + device) / 2 + 1);
}

/* With lms any side can win. With ffsplit one side has half of all votes if no node is missing. */
static bool survives_split(void)
{
	uint32_t count = (uint32_t)__builtin_popcountll(h->members);

	if (count == 2)
		return (h->members & ~h->fatal_nodes) != 0;
	return count > 2 && h->voters == h->members &&
	       arbiters_are_majority(h->reached & ~h->without_storage, h->s->arb.arbiter_count) &&
	       (h->s->arb.policy.algorithm == ALGORITHM_LMS ||
		(count == h->s->node_count && h->able == h->members));
}

/* Record a problem, unless a more urgent one was recorded before. */
static void report(const char *problem, const char *advice)
{
	if (h->problem[0] != 0)
		return;
	(void)snprintf(h->problem, sizeof(h->problem), "%s", problem);
	(void)snprintf(h->advice, sizeof(h->advice), "%s", advice);
}

/* returns: the text, followed by the time and the reason as far as they are known. */
static const char *with_details(const char *text, uint64_t ms, const char *why)
{
	if (ms != UINT64_MAX)
		text = status_text("%s (for %s)", text, status_time(ms));
	return why[0] != 0 ? status_text("%s: %s", text, why) : text;
}

static enum trouble trouble_of(const struct health_node *n)
{
	const struct peer_status *p = n->peer;
	bool known = status_current(h->s) && p->classified;

	if (!members_contain(&h->s->arb.view.members, n->node_id))
		return !known				   ? ABSENT
		       : p->live			   ? SPLIT
		       : p->state == SLOT_LEAVING	   ? LEFT
		       : p->at_work && ring_none(&p->ring) ? NO_COROSYNC
							   : DOWN;
	if (known && !n->cut_off && !p->live && p->state != SLOT_STARTING)
		return p->state == SLOT_RUNNING ? SILENT : STOPPED;
	if (n->vote == ANSWER_NO && p->fit && n->lost == 0)
		return NO_VOTE;
	return p->unable != UNABLE_NO && h->able != 0 ? UNABLE : FINE;
}

static void report_node(const struct health_node *n, enum trouble t)
{
	const char *why = t == UNABLE ? why_unable(n->peer->unable) : "";
	const char *advice = status_text("%s %s%s", troubles[t][1], n->name, troubles[t][2]);
	bool silent = n->reached == 0 && n->lost_ms[0] != UINT64_MAX;

	if (t == SPLIT && n->vote == ANSWER_YES)
		why = "that side has the vote, and may fence this node";
	else if (t == NO_VOTE && n->node_id == h->s->arb.node_id)
		why = status_reason(h->s->arb.reason);
	/* Only this node's watchdog suggests that fence_qarb is in use, and it would refuse. */
	if ((t == LEFT || t == DOWN) && h->s->arb.evict.watchdog_ms != 0 &&
	    !n->peer->watchdog_armed && n->peer->unable != UNABLE_HALTED)
		advice = status_text("%s; if Pacemaker waits to fence it, make sure that it is "
				     "powered off and run "
				     "'stonith_admin --confirm %s'",
				     advice, n->name);
	report(with_details(status_text("%s %s", n->name, troubles[t][0]),
			    silent ? n->peer->silent_ms : UINT64_MAX, why),
	       advice);
}

static void check_nodes(enum trouble first, enum trouble last)
{
	for (enum trouble t = first; t <= last; t++)
		for (uint32_t i = 0; i < h->s->node_count; i++)
			if (trouble_of(&h->node[i]) == t)
				report_node(&h->node[i], t);
}

/* in: n, a node that has lost an arbiter. */
static void report_arbiter(const struct health_node *n)
{
	uint32_t k = slot_first(n->lost);
	const struct disk_status *state = &h->s->arb.disk[k];
	const struct ipc_disk *d = &h->s->disk[k];
	const char *lost = health_names(h, n->lost & h->reached, true, "and");
	bool witness = witnessaddr_is(d->device), reached = (h->reached >> k & 1) != 0;
	/* The I/O process reports only in words that an arbiter has lost its content. */
	bool emptied = state->foreign || strstr(d->failure, "no quorum disk") != NULL ||
		       strstr(d->failure, "not the quorum disk that was used before") != NULL;

	if (emptied && !reached)
		report(status_text("arbiter %s is new or was emptied, and does not count", d->name),
		       status_text("run 'qarbctl arbiter replace %s %s'", d->name,
				   d->device[0] != 0 ? d->device : "DEVICE"));
	else if (state->phase == DISK_OUT || !state->shared)
		report(status_text("arbiter %s is %s", d->name, status_phase(h->s, k)),
		       "see the reason in 'journalctl -u qarbd'");
	else if (!reached)
		report(with_details(status_text("arbiter %s does not answer", d->name),
				    n->lost_ms[k], d->failure),
		       witness ? status_text("run 'qarb-witness status' on the host of %s", d->name)
			       : "check the disk and its storage paths");
	else
		report(with_details(status_text("%s does not reach %s", n->name, lost),
				    n->lost_ms[k], d->failure),
		       status_text("on %s, repair the %s to %s", n->name,
				   witness ? "network path" : "storage path", lost));
}

static void report_storage(uint32_t k)
{
	const struct ipc_disk *d = &h->s->disk[k];

	report(status_text("the storage of arbiter %s %s, so it cannot decide a failover", d->name,
			   storage_state_text(d->storage)),
	       status_text("on the host of %s, %s", d->name, storage_state_remedy(d->storage)));
}

static void check_facts(const char *const (*advice)[2], size_t count)
{
	const struct facts *facts = statusfacts_collect(h->s);

	for (size_t i = 0; i < count; i++)
		for (const struct fact *f = facts->fact; f < facts->fact + facts->count; f++)
			if (f->level != FACT_INFO && strstr(f->id, advice[i][0]) == f->id)
				report(statusfacts_line(f), advice[i][1]);
}

static enum health_verdict diagnose(void)
{
	const struct arb_status *a = &h->s->arb;
	const uint64_t order[] = { h->self & ~h->voters, h->members & ~h->voters, h->members };
	bool exposed;

	if (h->r->text[0] != 0)
		report(h->r->text, "if this lasts, see 'journalctl -u qarbd'");
	if (a->evict.poisoned)
		report("another node has ordered this node to fence itself", "reboot this node");
	check_facts(grave_facts, ARRAY_SIZE(grave_facts));
	if (a->reason == REASON_COLD_START)
		report(status_text("the whole cluster was down, and cold_start waits for %s",
				   health_names(h, ~h->members, false, "and")),
		       "start the missing nodes");
	exposed = h->problem[0] != 0 || h->fatal_nodes != 0 || h->fatal_arbiters != 0;
	if (h->without_storage != 0)
		report_storage(slot_first(h->without_storage));
	check_nodes(STOPPED, SPLIT);
	/* A member without the vote comes first. Only this node knows why it has none. */
	for (size_t i = 0; i < ARRAY_SIZE(order); i++)
		for (uint64_t rest = order[i]; rest != 0; rest &= rest - 1)
			if (h->node[slot_first(rest)].lost != 0)
				report_arbiter(&h->node[slot_first(rest)]);
	check_nodes(NO_COROSYNC, UNABLE);
	if (!a->quorate) {
		report("corosync counts too few votes", "see 'corosync-quorumtool -s'");
		return HEALTH_NO_QUORUM;
	}
	if (exposed && h->problem[0] != 0)
		return HEALTH_UNPROTECTED;
	check_facts(other_facts, ARRAY_SIZE(other_facts));
	if (noted_problem != NULL)
		report(noted_problem, noted_advice);
	return h->problem[0] != 0 ? HEALTH_AT_RISK : HEALTH_HEALTHY;
}

/* When is a member fenced that has lost the arbiters? core/evict/gate.c has the exact rules. */
static const char *foresee_fencing(const struct health_node *n)
{
	const struct policy *p = &h->s->arb.policy;
	const struct evict_status *e = &h->s->arb.evict;
	uint64_t after_ms = max_u64(status_evict_after_ms(h->r), n->peer->takeover_ms);
	uint32_t tolerated = p->evict_cut_off == CUT_OFF_AUTO ? p->witnesses : 0;

	if ((n->cut_off && (p->evict_cut_off == CUT_OFF_OFF || (n->lost & ~tolerated) == 0)) ||
	    !p->evict || !e->known || !e->fencing_enabled || h->voters == 0 ||
	    (h->voters & h->able) == 0 || (e->maintenance && !p->evict_in_maintenance))
		after_ms = UINT64_MAX;
	if (n->peer->watchdog_armed)
		after_ms = min_u64(after_ms, n->peer->watchdog_ms);
	if (n->lost == 0 || n->peer->state != SLOT_RUNNING || after_ms == UINT64_MAX)
		return "";
	if (n->peer->silent_ms < after_ms)
		return status_text("%s will be fenced in %s", n->name,
				   status_time(after_ms - n->peer->silent_ms));
	return status_text("%s is due to be fenced: see 'qarbctl status' on a node with the vote",
			   n->name);
}

static const char *foresee_sparing(void)
{
	const struct evict_status *e = &h->s->arb.evict;

	for (const struct evict_item *t = e->item; t < e->item + e->count; t++)
		if (!t->ordered && t->gate == EVICT_GATE_LAST_ABLE)
			return status_text("%s is not fenced while no other node can run resources",
					   status_node_name(h->s, t->node_id));
	return "";
}

static const char *foresee(void)
{
	const struct arb_status *a = &h->s->arb;
	const char *next = "";

	if (status_has_vote(h->s) && !status_current(h->s))
		return status_text("this node will lose the vote%s in %s",
				   h->members == h->self ? " and quorum" : "",
				   status_time(status_left(h->s, a->publication.until_ms)));
	if (a->disk[0].waiting == WAIT_HOLDERS && status_current(h->s))
		return status_text("the vote will be granted in %s",
				   status_time(status_left(h->s, a->disk[0].waiting_until_ms)));
	for (uint64_t rest = h->members & ~h->voters; rest != 0 && next[0] == 0; rest &= rest - 1)
		next = foresee_fencing(&h->node[slot_first(rest)]);
	return next[0] != 0 ? next : foresee_sparing();
}

const struct health *health_judge(const struct ipc_response *r)
{
	*h = (struct health){ .r = r, .s = &r->status };
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		if (h->s->disk[k].storage != STORAGE_WORKS && !h->s->arb.disk[k].idle)
			h->without_storage |= 1U << k;
	for (uint32_t i = 0; i < h->s->node_count; i++)
		survey_node(&h->node[i], i);
	for (uint8_t i = slot_first(h->members); i < NODES_MAX; i = slot_next(h->members, i))
		h->fatal_nodes |= would_serve(h->members & ~slot_bit(i), 0) ? 0 : slot_bit(i);
	for (uint32_t i = 0; i < h->s->node_count; i++)
		h->node[i].note = troubles[trouble_of(&h->node[i])][0];
	for (uint32_t k = 0; k < h->s->arb.arbiter_count; k++)
		h->fatal_arbiters |= would_serve(h->members, 1U << k) ? 0 : 1U << k;
	h->survives_split = survives_split();
	h->verdict = diagnose();
	(void)snprintf(h->next, sizeof(h->next), "%s", foresee());
	return h;
}
