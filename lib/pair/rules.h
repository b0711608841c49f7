/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the files of lib/pair share. Other modules use only pair.h. */
#ifndef QARB_PAIR_RULES_H
#define QARB_PAIR_RULES_H

#include "base/mutant.h"
#include "base/util.h"
#include "model/timing.h"
#include "pair/pair.h"

static inline bool is_together(const struct pair *p)
{
	return p->view.members.count > 1;
}

static inline bool is_alone(const struct pair *p)
{
	return p->view.members.count == 1;
}

static inline bool beside_stock(const struct pair *p)
{
	return p->peer.client == CLIENT_STOCK;
}

/* Has this time come? If not, ask for a tick then. */
static inline bool is_due(struct pair *p, uint64_t at_ms)
{
	if (p->now_ms < at_ms)
		p->deadline_ms = min_u64(p->deadline_ms, at_ms);
	return p->now_ms >= at_ms;
}

static inline void pair_log(struct pair_output *out, enum log_event_id id, uint64_t a, uint64_t b)
{
	if (out->log_count < PAIR_LOGS_MAX)
		out->log[out->log_count++] = (struct log_event){ .id = id, .a = a, .b = b };
}

/* --- peer.c: what the other node is, and the hellos */
uint32_t peer_node_id(const struct pair *p);
struct pair_times peer_own_times(const struct pair *p);
void peer_forget(struct pair *p);
void peer_hear(struct pair *p, const struct pair_heard *heard, struct pair_output *out);
void peer_fenced(struct pair *p, const struct fencing_seen *fencing);
void peer_greet(struct pair *p, struct pair_output *out);

/* --- claim.c: when an ACK counts, and for how long. Safety rests on this file. */
bool claim_runs(const struct pair *p);
void claim_drop(struct pair *p);
/* in: was_together, whether the previous ring had the peer. */
void claim_new_ring(struct pair *p, bool was_together);
void claim_ack(struct pair *p, const struct ring_id *ring, struct pair_output *out);
void claim_nack(struct pair *p);
/* The peer had no claim at some time after stamp_ms. */
void claim_peer_had_none(struct pair *p, uint64_t stamp_ms);
void claim_echo(struct pair *p, uint64_t sent_ms);
uint64_t claim_silent_until_ms(const struct pair *p);
void claim_link_ends(struct pair *p);
bool claim_may_connect(const struct pair *p);

/* --- link.c: the conversation with the server */
/* The shortest heartbeat that is wanted, and that the server has not refused. */
uint32_t link_heartbeat_ms(const struct pair *p);
void link_close(struct pair *p, struct pair_output *out);
void link_news(struct pair *p, const struct qnet_news *news, struct pair_output *out);
/* End a connection that must not go on. in: tick, whether all waiting inputs have been taken. */
void link_check(struct pair *p, bool tick, struct pair_output *out);
void link_run(struct pair *p, struct pair_output *out);

/* --- stance.c: which node should win */
uint32_t stance_weight(const struct pair *p);
bool stance_wins_ties(const struct pair *p);
bool stance_keeps_active(const struct pair *p);
void stance_bridge(struct pair *p, const struct bridge_facts *facts);
void stance_run(struct pair *p);
enum qnet_heuristics stance_of(const struct pair *p);
void stance_lose(struct pair *p);

/* --- verdict.c: the last decision, for `qarbctl why` */
/* Call it before the vote takes effect. */
void verdict_note(struct pair *p, bool won);

/* --- answer.c: what the voter polls */
void answer_poll_done(struct pair *p, const struct event_poll *poll, struct pair_output *out);
void answer_run(struct pair *p, struct pair_output *out);

#endif
