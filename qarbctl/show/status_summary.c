/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The summary with which `qarbctl status` begins. */
#include <ctype.h>

#include "qarbctl/health/health.h"
#include "qarbctl/show/show.h"

/* Scripts look for the labels of the details, and must find each only once. So if the details
 * follow, the labels of the summary begin with a capital letter.
 * in: text, nullptr to leave the line out. */
static void summary_line(bool before_details, const char *label, const char *text)
{
	if (text != nullptr)
		(void)printf("%c%s: %s\n",
			     before_details ? toupper((unsigned char)label[0]) : label[0],
			     label + 1, text);
}

static const char *summary_source(const struct ipc_status *s)
{
	const struct arb_status *a = &s->arb;

	if (a->alone && !status_is_granted(s))
		return "this node has it by 'qarbctl alone'";
	if (!status_current(s))
		return text_make("this node keeps it for at most %s more without the arbiter",
				 text_time(status_left(s, a->publication.until_ms)));
	if (a->arbiter_count == 1)
		return "this node has the arbiter's vote";
	return text_make("this node has it from %u of %u arbiters", a->grants, a->arbiter_count);
}

static const char *summary_obstacle(const struct ipc_status *s)
{
	const struct arb_status *a = &s->arb;

	if (!status_current(s) && !status_is_unasked(s))
		return a->arbiter_count > 1
			       ? "too few arbiters are available"
			       : "the arbiter is unavailable, and cannot give its vote";
	if (a->reason == REASON_NOT_GRANTED || a->reason == REASON_REVOKED)
		return "the arbiter gives it to other nodes";
	if (a->reason == REASON_STARTING)
		return "qarbd is starting";
	return status_vote_reason(s);
}

static const char *summary_vote(const struct ipc_status *s)
{
	if (!status_has_corosync(s))
		return "none, corosync is not running";
	if (!s->arb.registered)
		return "none, the quorum device is not registered with corosync";
	if (status_has_vote(s))
		return text_make("YES, %s", summary_source(s));
	if (s->arb.publication.answer == ANSWER_SILENT)
		return "awaits decision";
	return text_make("NO, %s", summary_obstacle(s));
}

static const char *summary_quorum(const struct health *h)
{
	const char *others = health_names(h, h->members & ~h->self, false, "and");
	const char *answer = h->s->arb.quorate ? "yes" : "NO";

	if (!status_has_corosync(h->s))
		return nullptr;
	if (others[0] == 0)
		return text_make("%s, as the only member", answer);
	return text_make("%s, together with %s", answer, others);
}

static const char *summary_arbiter(const struct health *h, uint32_t k)
{
	const struct ipc_disk *d = &h->s->disk[k];
	const char *name = status_arbiter_called(d->device, d->label, h->s->cluster_name);
	uint64_t lost_ms = h->this_node != nullptr ? h->this_node->lost_ms[k] : UINT64_MAX;

	if (status_usable(h->s, k) && d->read.count != 0)
		return text_make("the %s answers in %.1f ms", name, (double)d->read.p50_us / 1000);
	if (status_usable(h->s, k) || h->s->arb.disk[k].idle)
		return text_make("the %s answers", name);
	if (status_is_unasked(h->s))
		return text_make("the %s is not asked", name);
	if (!status_has_corosync(h->s))
		return text_make("the %s is not in use while corosync is down", name);
	if (status_failure(h->s, k) == FAILURE_NONE)
		return text_make("the %s is not in use yet", name);
	if (lost_ms == 0 || lost_ms == UINT64_MAX)
		return text_make("the %s is UNAVAILABLE", name);
	return text_make("the %s has been UNAVAILABLE for %s", name, text_time(lost_ms));
}

static bool summary_wins_by_services(const struct health *h, const struct health_node *winner)
{
	FOR_EACH_SLOT (i, h->members)
		if (&h->node[i] != winner && h->node[i].peer->weight >= winner->peer->weight)
			return false;
	return h->s->arb.policy.workload_auto && h->s->arb.peer_client != CLIENT_STOCK;
}

static const char *summary_split(const struct health *h)
{
	int members = __builtin_popcountll(h->members);
	const struct health_node *winner = health_predict_winner(h);

	if (members < 2 || !h->s->arb.quorate)
		return nullptr;
	if (members > 2)
		return "depends on the sides (see 'qarbctl explain')";
	if (winner != nullptr && summary_wins_by_services(h, winner))
		return text_make("%s would win, because of the services that it runs",
				 winner->name);
	if (winner != nullptr)
		return text_make("%s would win", winner->name);
	if (h->reached == 0 && h->voters == 0)
		return "no node would keep quorum, nor would the survivor of a node failure";
	return "the winner is not certain (see 'qarbctl health')";
}

static const char *summary_decision(const struct health *h)
{
	const struct disk_status *d = &h->s->arb.disk[0];
	uint64_t winners = 0;

	if (d->decision.at_ms == 0)
		return "none since qarbd started";
	FOR_EACH_SLOT (slot, d->decision.set)
		for (uint32_t i = 0; i < h->s->node_count; i++)
			if (h->node[i].node_id == d->accepted.map.node_id[slot])
				winners |= slot_bit(i);
	return text_make("%s ago, for the partition of %s (see 'qarbctl why')",
			 text_time(h->s->arb.now_ms - d->decision.at_ms),
			 winners != 0 ? health_names(h, winners, false, "and") : "no listed node");
}

static const char *summary_health(const struct health *h)
{
	if (h->verdict != HEALTH_HEALTHY)
		return text_make("%s (see 'qarbctl health')", health_titles[h->verdict]);
	for (uint32_t i = 0; i < h->problem_count; i++)
		if (problem_is_gap(h->problems[i]->id))
			return text_make("%s, as far as it was checked", health_titles[h->verdict]);
	return health_titles[h->verdict];
}

static bool summary_has_warnings(const struct ipc_status *s)
{
	const struct facts *facts = facts_collect(s);

	for (const struct fact *f = facts->fact; f < facts->fact + facts->count; f++)
		if (f->level != FACT_INFO)
			return true;
	return false;
}

void status_print_summary(const struct health *h, bool before_details)
{
	const struct ipc_status *s = h->s;

	(void)printf("%s of cluster %s\n", status_node_called(s, s->arb.node_id),
		     s->cluster_name[0] != 0 ? s->cluster_name : "-");
	summary_line(before_details, "vote", summary_vote(s));
	summary_line(before_details, "quorum", summary_quorum(h));
	for (uint32_t k = 0; k < s->arb.arbiter_count; k++)
		summary_line(before_details, "arbiter", summary_arbiter(h, k));
	summary_line(before_details, "in a split", summary_split(h));
	summary_line(before_details, "last decision", summary_decision(h));
	summary_line(before_details, "health", summary_health(h));
	if (before_details) {
		(void)putchar('\n');
		return;
	}
	/* The details have these lines, too. */
	summary_line(false, "problem", h->problem[0] != 0 ? h->problem : nullptr);
	summary_line(false, "next", h->next[0] != 0 ? h->next : nullptr);
	summary_line(false, "warning", h->r->text[0] != 0 ? h->r->text : nullptr);
	status_print_release(h->r);
	(void)printf("For %s, add --verbose.\n",
		     summary_has_warnings(s) ? "the warnings and more details" : "more details");
}
