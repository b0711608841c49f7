/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What must be true after each step of lib/pair. Every build except the installed one checks it. */
#include "pair/rules.h"
#include "rules/cutoff.h"
#include "tests/tools/hooks/invariants.h"

/* Votes come only over a connection that is up, and a NACK takes back all that an ACK gave. */
static void check_link(const struct pair *p)
{
	const struct pair_link *l = &p->link;

	if (l->phase != LINK_UP)
		CHECK(l->acked_ms == 0 && !l->owes_confirmation);
	if (l->acked_ms == 0)
		CHECK(l->won_ms == 0 && !l->ring_acked && !l->clear);
	else
		CHECK(l->nacks == 0);
	if (l->won_ms != 0)
		CHECK(is_alone(p) && l->won_ms >= l->acked_ms);
}

/* The peer waits for a claim, so a lone vote ends with it. Two members of one ring have none. */
static void check_lease(const struct pair *p)
{
	if (is_together(p))
		CHECK(!lease_has_claim(p));
	if (p->now_ms >= p->lease.vote_until_ms)
		return;
	CHECK(p->link.nacks == 0 && !p->leaving);
	if (is_alone(p))
		CHECK(p->lease.vote_until_ms <= p->lease.claim_until_ms);
}

static bool is_covered(const struct pair *p)
{
	return p->bridge.fences_first || (p->bridge.sbd_covers && p->sbd_pact == SBD_PACT_AGREED);
}

/* Without fencing, an ACK counts only after the whole lease of a peer that may have a claim. */
static void check_claim(const struct pair *p)
{
	const struct pair_link *l = &p->link;

	if (l->won_ms != 0 && !l->clear && !is_covered(p))
		CHECK(claim_ready_ms(p) > l->won_ms + timing_qnetd_lease_ms(&p->policy));
}

/* The voter has an answer for the present ring. Each yes has a source, and ends with it. */
static void check_answer(const struct pair *p)
{
	const struct publication *pub = &p->publication;

	CHECK(pub->host_life == p->host_life && ring_same(&pub->ring, &p->view.ring));
	if (pub->answer == ANSWER_NO)
		return;
	CHECK(pub->until_ms > p->now_ms && !p->leaving);
	if (pub->answer == ANSWER_SILENT)
		return;
	CHECK(!p->stopped);
	CHECK(pub->until_ms <= max_u64(p->lease.vote_until_ms, p->decree.until_ms));
}

/* Only a lone node is silent. Without an ACK that needs fencing, and ends soon after the cut. */
static void check_silence(const struct pair *p)
{
	uint64_t in_touch_ms = p->beat_ms + timing_qnetd_answer_ms(&p->policy);

	if (p->publication.answer != ANSWER_SILENT)
		return;
	CHECK(is_alone(p));
	if (p->link.acked_ms != 0)
		return;
	CHECK(is_covered(p));
	CHECK(p->publication.until_ms <= max_u64(p->parted_ms + CUTOFF_AFTER_RING_MS, in_touch_ms));
}

/* A node puts off the server's decision only while its corosync waits. */
static void check_checks(const struct pair *p)
{
	if (p->link.deferred)
		CHECK(is_silent(p));
}

/* The peer gets its ACK when this node confirms a NACK. This node must have stopped by then. */
static void check_confirmations(const struct pair *p, const struct pair_output *out)
{
	for (uint32_t i = 0; i < out->order_count; i++) {
		const struct qnet_order *o = &out->order[i];

		if (o->type == QNET_SEND && o->request.type == QNET_VOTE_SEEN && p->link.nacks != 0)
			CHECK(p->stopped || p->publication.answer == ANSWER_SILENT);
	}
}

void pair_invariants_check(const struct pair *p, const struct pair_output *out)
{
	if (!invariants_apply())
		return;
	check_link(p);
	check_lease(p);
	check_claim(p);
	check_answer(p);
	check_silence(p);
	check_checks(p);
	check_confirmations(p, out);
	invariants_check_decree(&p->decree, &p->view, p->now_ms);
}
