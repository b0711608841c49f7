/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/decree.h"

#include "base/mutant.h"
#include "base/util.h"

void decree_request(struct decree *d, const struct ring_id *ring, uint64_t now_ms)
{
	d->requested_ring = *ring;
	d->requested_until_ms = now_ms + DECREE_REQUEST_MS;
}

void decree_hear(struct decree *d, const struct decree_scope *scope)
{
	if (RULE(a_decree_is_passed_on))
		d->reported = *scope;
}

/* How many votes the members lack for quorum.  in: with_device, whether it votes for them. */
static uint32_t lacking_votes(const struct decree_facts *f, bool with_device)
{
	const struct nodelist *nodes = f->nodes;
	uint32_t quorum = nodelist_quorum(nodes);
	uint32_t present = with_device ? nodes->device_votes : 0;

	for (uint32_t i = 0; i < nodes->count; i++) {
		if (members_contain(&f->view->members, nodes->node_id[i]))
			present += nodes->votes[i];
	}
	return quorum - min_u32(quorum, present);
}

static bool is_needed(const struct decree_facts *f)
{
	return lacking_votes(f, f->granted) != 0 || !RULE(a_needless_decree_ends);
}

static bool is_requested(const struct decree *d, const struct decree_facts *f)
{
	if (f->now_ms >= d->requested_until_ms || !ring_same(&d->requested_ring, &f->view->ring))
		return false;
	return !f->rival_lease || !RULE(a_decree_waits_for_a_lease);
}

/* Between the ring of the report and another one, a node may have come and gone unnoticed. */
static bool is_reported(const struct decree *d, const struct decree_facts *f)
{
	if (ring_none(&d->reported.ring) || !is_needed(f))
		return false;
	if (!RULE(a_reported_decree_is_for_one_ring))
		return true;
	return d->reported.host_life == f->host_life &&
	       ring_same(&d->reported.ring, &f->view->ring);
}

/* When corosync ends, this node itself is lost. */
static bool has_lost_a_member(const struct decree *d, const struct decree_facts *f)
{
	if (d->scope.host_life != f->host_life)
		return true;
	for (uint32_t i = 0; i < d->members.count; i++) {
		if (!members_contain(&f->view->members, d->members.node_id[i]))
			return RULE(a_decree_ends_with_a_member);
	}
	return false;
}

static void renew(struct decree *d, const struct decree_facts *f)
{
	d->scope = (struct decree_scope){ f->host_life, f->view->ring };
	d->members = f->view->members;
	d->extra_votes = lacking_votes(f, true);
	if (!decree_votes(d) || f->now_ms >= decree_deadline_ms(d))
		d->until_ms = f->now_ms + DECREE_LEASE_MS;
}

static bool try_to_begin(struct decree *d, const struct decree_facts *f)
{
	bool begins;

	/* The report of the previous decider comes before the first ring. */
	if (ring_none(&f->view->ring))
		return false;
	begins = !f->rival_won && (is_requested(d, f) || is_reported(d, f));
	d->reported = (struct decree_scope){};
	if (begins) {
		d->needed_ms = f->now_ms;
		renew(d, f);
	}
	return begins;
}

static bool must_end(const struct decree *d, const struct decree_facts *f, enum log_event_id *why)
{
	if (has_lost_a_member(d, f))
		*why = LOG_ALONE_MEMBER_LOST;
	else if (f->rival_won && RULE(a_decree_yields_to_a_winner))
		*why = LOG_ALONE_OVERRULED;
	else if (f->now_ms >= d->needed_ms + DECREE_SETTLE_MS)
		*why = LOG_ALONE_ENDS;
	else
		return false;
	return true;
}

bool decree_run(struct decree *d, const struct decree_facts *f, enum log_event_id *news)
{
	if (!decree_votes(d)) {
		*news = LOG_ALONE_BEGINS;
		return try_to_begin(d, f);
	}
	if (is_needed(f) || is_requested(d, f))
		d->needed_ms = f->now_ms;
	if (must_end(d, f, news)) {
		*d = (struct decree){};
		return true;
	}
	renew(d, f);
	return false;
}

uint64_t decree_deadline_ms(const struct decree *d)
{
	return decree_votes(d) ? d->until_ms - DECREE_LEASE_MS + DECREE_RENEW_MS : UINT64_MAX;
}
