/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: what one node publishes about itself on one arbiter. Only slotwire_decode() makes a slot
 * from bytes, and only its own node writes it (one writer for each block). Times are milliseconds.
 * doc/disk-format.md has the bytes.
 */
#ifndef QARB_MODEL_SLOT_H
#define QARB_MODEL_SLOT_H

#include "base/rc.h"
#include "model/grant.h"
#include "model/unable.h"

enum slot_state {
	SLOT_NEVER = 0, /* written by disk init */
	SLOT_STARTING,
	SLOT_RUNNING,
	SLOT_LEAVING,
};

enum cast_kind {
	CAST_NONE = 0, /* certainly casts by no grant */
	CAST_GRANT,    /* casts, or may cast, by the grant `cast_number` */
	CAST_UNKNOWN,  /* may cast by any grant */
};

/* The hold, the poll time, the counted time and the interval (H, P and D of doc/protocol.md section
 * 1), as in force at this node. */
struct timings {
	uint32_t hold_ms;
	uint32_t poll_ms;
	uint32_t counted_ms; /* quorum.device.timeout + quorum.device.sync_timeout */
	uint32_t interval_ms;
};

struct poison {
	uint64_t incarnation;
	uint32_t node_id;
	uint32_t unused;
};

/* The order of the blocks of one slot, across arbiters. `start` counts the starts of the daemon,
 * and `count` the blocks since then. A new start claims the next number, and uses it only when the
 * claim is on enough arbiters. Until then its blocks go on in the order of the previous start.
 * Two starts may make the same claim. Their blocks then differ, but have the same order. */
struct block_order {
	uint64_t start;
	uint64_t count;
	uint64_t claim;
};

struct slot {
	uint32_t node_id;
	enum slot_state state;
	uint64_t incarnation;
	uint64_t host_life;
	uint64_t sequence;	/* grows with each write; each arbiter has its own */
	uint64_t beats;		/* completed beats of this incarnation */
	struct timings timings; /* all 0: never written, those of the header count */
	uint32_t beat_ms_max;	/* slowest recent beat */
	uint64_t config_hash;
	struct view view;
	/* availability */
	bool registered; /* with votequorum; several arbiters: false if it is poisoned */
	bool fit;	 /* score >= min score */
	uint32_t score;
	uint32_t score_max;
	uint32_t weight;
	bool watchdog_armed;
	uint32_t watchdog_ms;
	/* register */
	struct ballot mbal;	/* the highest with which this node tried to lead */
	struct ballot leading;	/* none: does not lead */
	struct proposal_id bal; /* of the value below */
	struct agreed_state value;
	struct proposal_id seen; /* highest accepted */
	/* casting */
	enum cast_kind cast;
	struct proposal_id cast_number;
	struct block_order order; /* with several arbiters; with one: all 0 */
	uint32_t reads;		  /* what the writer knows beyond format 1 */
	uint32_t hints;		  /* for the choice of a ring; older releases write 0 */
	uint32_t poison_count;
	struct poison poison[POISON_MAX];
};

/* In a block of format 1, `reads` and `hints` lie where that format has room for the grant of a
 * seventh arbiter. No release ever used that room, and each ignores the bits that it does not
 * know. */
enum {
	READS_AHEAD = 1,   /* format 2, with decisions ahead */
	READS_CUT_OFF = 2, /* the hellos of a node that has lost an arbiter; it sends them, too */

	HINT_UNABLE = 0xff, /* enum unable */
	HINT_COLD = 0x100,  /* the node has not had quorum since its corosync started */
};

static inline bool slot_reads(const struct slot *s, uint32_t what)
{
	return (s->reads & what) == what;
}

/* A reason that only a later release knows counts as standby. */
static inline enum unable slot_unable(const struct slot *s)
{
	uint32_t unable = s->hints & HINT_UNABLE;

	return unable < UNABLE_COUNT ? (enum unable)unable : UNABLE_STANDBY;
}

/* Was a written after b, whichever arbiters showed them? With one arbiter the last read is
 * always the newest. */
static inline bool slot_newer(const struct slot *a, const struct slot *b)
{
	if (a->order.start != b->order.start)
		return a->order.start > b->order.start;
	if (a->order.count != b->order.count)
		return a->order.count > b->order.count;
	return a->order.claim > b->order.claim;
}

/* Has the writer of this block only claimed the number of its start, and not yet used it? */
static inline bool slot_only_claims(const struct slot *s)
{
	return s->order.claim != s->order.start;
}

/* Are a and b the same block of one slot?  Arbiters have sequences of their own. */
static inline bool slot_same_block(const struct slot *a, const struct slot *b)
{
	return a->node_id == b->node_id && a->incarnation == b->incarnation &&
	       (a->order.claim != 0 ? !slot_newer(a, b) && !slot_newer(b, a)
				    : a->sequence == b->sequence);
}

/* One slot of a finished read. */
struct slot_read {
	enum rc rc;   /* RC_OK: slot is valid; otherwise nothing is known about it */
	uint8_t copy; /* 0 or 1: which copy holds what is in slot */
	struct slot slot;
};

/* The disk's header as the core needs it. */
struct disk_facts {
	uint8_t uuid[UUID_SIZE];
	uint32_t slot_count;	/* slots of the geometry */
	struct timings timings; /* the cluster's at init; they count for a slot without timings */
	struct slot_map map;	/* initial */
};

#endif
