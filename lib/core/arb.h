/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * core: what other folders may call. `struct arb` decides who gets the device's vote; nothing else
 * does.
 *
 * Rules for callers (doc/core.md):
 * 1. Time and randomness enter only as event fields.
 * 2. struct arb holds no pointers: a snapshot is memcpy, replay is feeding the trace again.
 * 3. Actions of one batch are unordered.
 * 4. At most one write to each arbiter is outstanding.
 * 5. Timers are hints: early, late and duplicate ticks are harmless.
 */
#ifndef QARB_CORE_ARB_H
#define QARB_CORE_ARB_H

#include "core/arb_state.h"
#include "model/event.h"
#include "model/status.h"

struct identity {
	uint32_t node_id;
	uint64_t incarnation; /* random, new at each start of the deciding process, not 0 */
	uint64_t now_ms;      /* start of the process */
};

/* Begin with a state that knows nothing. Configuration, node list, corosync, disks and views
 * arrive as events. */
void arb_init(struct arb *a, const struct identity *me);

/* Take one event, append what is to be done to out (which the caller emptied: count 0).
 * Cannot fail; bounded work. */
void arb_step(struct arb *a, const struct event *e, struct actions *out);

/* Step a TICK no later than this (UINT64_MAX: nothing is due). */
uint64_t arb_deadline_ms(const struct arb *a);

/* Until when the watchdog may be fed: a hold after the start of the last complete round. A longer
 * hold counts only once the own slot publishes it (doc/safety.md, T7).
 * returns: 0 if no round was completed, or if this node must not be kept alive. */
uint64_t arb_alive_until_ms(const struct arb *a);

/* Does the own slot publish that no watchdog is armed? Disarm the watchdog only then. Another node
 * may be waiting for the watchdog of a silent node to fire, and must not wait in vain. */
bool arb_unwatched(const struct arb *a);

/* Does the own slot publish only the ordinary hold? A daemon that exits without polling "no" waits
 * for this. Otherwise the next holder would have to wait for the longer hold. */
bool arb_brief(const struct arb *a);

/* Fill s with the state at now_ms. */
void arb_report(const struct arb *a, uint64_t now_ms, struct arb_status *s);

#endif
