/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core, tenure (doc/protocol.md#tenure): the last node of a pair votes without a lease, because its
 * peer is bound. A node is bound by its own pledge, or by the mark in the holder's slot. It is free
 * again when the holder has said so in a common ring.
 *
 * The lower layers only read the results: has_tenure(), `bound_to`, and the last NOTE_FREE.
 */
#ifndef QARB_CORE_TENURE_H
#define QARB_CORE_TENURE_H

#include "core/evict/evict.h"

/* --- hold.c: this node's tenure */
void tenure_past(struct arb *a, const struct tenure_past *past);
/* Corosync has started or ended. */
void tenure_corosync(struct arb *a);
/* `block` is the last one of the previous daemon. */
void tenure_adopt(struct step *st, const struct slot *block);
/* Do the settings and Pacemaker allow tenure in this cluster? */
bool tenure_is_allowed(const struct arb *a);
/* May this node begin a tenure now? */
bool tenure_is_possible(const struct arb *a);
/* in: pledger, as in struct tenure_memory. */
void tenure_begin(struct step *st, uint64_t pledger);
void tenure_end(struct step *st);
void tenure_hello(struct step *st, const struct event_hello *h);
/* After cast_round(): begin a tenure by the mark, or end one for a rival. */
void tenure_round(struct step *st);
/* Before vote_run(): renew the term, or end it. */
void tenure_run(struct step *st);
/* The bits that this node adds to the hints in its slot. */
uint32_t tenure_hint(const struct arb *a);

/* --- bond.c: the tenure of the other node */
/* in: heir_id, 0 to delete the pledge. */
void bond_pledge(struct step *st, uint32_t heir_id);
/* The sender of this NOTE_FREE has no tenure. */
void bond_free(struct step *st, const struct tenure_note *n);
/* An administrator has declared that the missing nodes are off. */
void bond_override(struct step *st);
/* Find out whether this node is bound. Call this whenever new blocks were read, before they lead to
 * a grant or a cast, and before vote_run(). */
void bond_run(struct step *st);

/* --- notes.c: the messages in a common ring */
void notes_view_changed(struct arb *a);
/* This node leaves after its Pacemaker. */
void notes_offer(struct arb *a);
/* Is this node still about to give tenure to its peer? */
bool notes_are_pledging(const struct arb *a);
void notes_take(struct step *st, const struct tenure_note *n);
void notes_pledge_stored(struct arb *a, const struct pledge *p);
/* After vote_run(): send what is due. */
void notes_run(struct step *st);
uint64_t notes_deadline_ms(const struct arb *a);

#endif
