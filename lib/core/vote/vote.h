/* SPDX-License-Identifier: GPL-2.0-or-later */
/* core, the vote: whether and for how long this node may vote, and the answer for the voter. */
#ifndef QARB_CORE_VOTE_H
#define QARB_CORE_VOTE_H

#include "core/grant/grant.h"

/* --- recall.c */
/* This step publishes less than before. r stays open until the voter has seen that. */
void recall_begin(struct arb *a, struct recall *r);
void recall_heard(struct recall *r, const struct event_poll *p);

/* --- lease.c: the extended lease of a node that has the vote alone */
/* After a complete round: begin or end the extended lease. */
void lease_round(struct arb *a);
void lease_end_extension(struct arb *a);
/* A reload has shortened the normal lease. An open recall must now wait for that one. */
void lease_shortened(struct arb *a);
/* Publish the normal lease once the voter has polled with it. */
void lease_run(struct arb *a);
/* The lease in use, normal or extended. */
uint32_t lease_ms(const struct arb *a);
/* The times that this node's slot should publish. */
struct timings lease_timings(const struct arb *a);

/* --- times.c: configured times that change while a vote depends on them */
void times_config(struct arb *a, const struct policy *p);
/* a->round.own has just been taken over from the previous daemon. */
void times_adopt(struct arb *a);
/* After a complete round: stop publishing earlier, longer times if they have expired. */
void times_complete(struct arb *a);
/* Use longer times as soon as the slot has published them. */
void times_run(struct arb *a);
/* The longest counted time with which votequorum's timer may be armed. */
uint64_t times_counted_ms(const struct arb *a);
/* The watchdog time that this node's slot should publish (T7), next to the times in `own`. */
uint32_t times_watchdog_ms(const struct arb *a, const struct slot *own);

/* --- cover.c: a yes that waits in votequorum's queue may still take effect */
/* What the next block adds to the counted time. */
uint32_t cover_ms(const struct arb *a);
/* The part of a queued yes's possible delay that this node's slot does not publish yet. */
uint32_t cover_lacking_ms(const struct arb *a);
/* May an earlier yes still override this poll? */
bool cover_doubts(const struct arb *a, const struct event_poll *p);
void cover_poll_done(struct arb *a, const struct event_poll *p);

/* --- cast.c: may this node vote by the accepted grant? */
void cast_round(struct arb *a);
void cast_stop(struct arb *a);
void cast_view_changed(struct arb *a);
void cast_clear(struct arb *a);
/* What the accepted value means for the present ring. */
enum vote_reason cast_verdict(const struct arb *a);
/* out: next, the members of a later ring in which a yes may be polled; empty if there is none. */
void cast_next_ring(const struct arb *a, struct members *next);
/* Was a yes polled in the present ring because that ring was decided ahead? */
bool cast_entered_ahead(const struct arb *a);

/* --- vote.c: the answer for the voter, and what votequorum may be counting */
void vote_run(struct step *st);
uint64_t vote_deadline_ms(const struct arb *a);
/* Does the accepted grant allow a yes in the present ring now? */
bool vote_granted(const struct arb *a);
void vote_view_changed(struct arb *a);
void vote_poll_done(struct step *st, const struct event_poll *p);
void vote_corosync(struct step *st, uint64_t host_life);
void vote_hello(struct step *st, uint32_t arbiter_index, const struct event_hello *h);
void vote_publication(struct arb *a, const struct publication *p);
/* a->round.own has just been taken over on s: continue the vote that the block shows. */
void vote_adopt(struct step *st, const struct arbiter *s);

#endif
