/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the judges.  They check the rules of protocol.md#invariants on what nodes write to the
 * disk, on their polls and on what votequorum counts.  They never look inside the core.
 */
#ifndef QARB_SIM_JUDGES_H
#define QARB_SIM_JUDGES_H

#include <stddef.h>

#include "core/arb.h"
#include "tests/sim/judges/cover.h"

struct blob;
struct node;
struct worker;
struct world;

/* The first violation of a rule ends a schedule. */
struct violation {
	bool found;
	char why[400];
	uint64_t at, step;
};

/* ---- record.c: what a node wrote to each arbiter, and what it read there ---- */

/* Of one node and one arbiter. Times in _ms are by the node's clock, those in _at by the world's.
 */
struct record {
	struct blob *submitted, *landed; /* the newest by sequence */
	bool has_submitted, has_landed;
	bool replaced;		/* `landed` was on the disk that has been replaced since */
	uint32_t life;		/* of the arbiter that this record is about */
	uint64_t done_sequence; /* of the last write that was reported as done */
	uint64_t submit_ms;	/* of the newest block */
	uint64_t landed_at;
	uint64_t fresh_at; /* when the contents of that block first landed on any arbiter */
	uint64_t read_ms;  /* end of the last read; 0: this decider has not read yet */
	uint64_t read_start_ms, read_at; /* start of the last read */
	uint64_t before_at;		 /* start of the read before it */
	/* The last corruption that this node cannot have noticed, because it was not reading. */
	uint64_t corrupted_at;
};

/* Of one node with several arbiters: when its blocks first landed on any of them. */
struct landings {
	struct landing {
		uint32_t content;
		uint64_t at;
	} landing[64];	     /* by the last digits of its number */
	struct blob *newest; /* by the order of blocks, even if no arbiter holds it any more */
	uint64_t newest_at;
};

void record_landed(struct world *w, const struct worker *k, struct blob *b);
void record_read(struct world *w, struct node *n, uint32_t arbiter, const struct event_io *io);
/* returns: hold_ms + poll_ms, as the slot of n publishes them on a majority. */
uint64_t record_late_ms(const struct world *w, const struct node *n);
/* returns: the newest block of n on any arbiter, or nullptr. */
const struct blob *record_last(const struct world *w, const struct node *n);
/* returns: the block that landed last, even if the arbiter was replaced since; or nullptr.  What
 * was decided by it stays right. */
const struct blob *record_shown(const struct record *r);
/* returns: the incarnation in the block that n submitted last. */
uint64_t record_incarnation(const struct world *w, const struct node *n);
/* A round writes the same contents to several arbiters. b takes over the contents of the last block
 * for another arbiter. */
void record_content(const struct world *w, const struct node *n, struct blob *b);
void record_changes(struct world *w, struct node *n, struct blob *b); /* sets b->changes */
/* returns: the highest value that more than half of the arbiters reach. */
uint64_t record_most(const struct world *w, const uint64_t value[ARBITERS_MAX]);
/* The same of a uint64_t of n's records. */
uint64_t record_most_at(const struct world *w, const struct node *n, size_t offset);
#define RECORD_MOST(w, n, member) record_most_at((w), (n), offsetof(struct record, member))

/* ---- blocks.c: which blocks may be written (S4, S5) ---- */

void check_submit(struct world *w, struct node *n, const struct action *a, struct blob *b);
void check_landed(struct world *w, const struct worker *k, struct blob *b);
void check_restart(struct world *w, struct node *n);
/* A new decider opens the arbiter: is it the one that its node has written? */
void check_opened(const struct worker *k);

/* ---- grants.c: the grants that were on the disk ---- */

struct granted {
	struct grant grant;
	uint64_t pending;
	uint64_t writers; /* the nodes whose blocks had it, by their index */
};

struct grants {
	struct granted *list;
	uint32_t count, capacity;
};

/* returns: nullptr: there was none with this number. */
const struct granted *grants_find(const struct world *w, const struct proposal_id *number);
/* The same, but the grant that n itself has last written under this number, if there is one. */
const struct granted *grants_find_of(const struct world *w, const struct node *n,
				     const struct proposal_id *number);
/* A node may drop the mark of a decision ahead, so that is not compared. */
bool grants_same(const struct grant *a, const struct grant *b);
void grants_landed(struct world *w, const struct worker *k, const struct slot *s);

/* ---- agreement.c: the values that were on the disk, and which of them were accepted ---- */

struct proposal {
	struct proposal_id bal, grant; /* grant: the number of the grant in this value */
	bool accepted;
};

struct proposals {
	struct proposal *list;
	uint32_t count, capacity;
};

void agreement_landed(struct world *w, const struct worker *k, const struct slot *s);
bool agreement_any(const struct world *w); /* does an arbiter show that a value was accepted? */

/* ---- votes.c: which votes may be polled and counted (S1, S2, S3) ---- */

void check_poll(struct world *w, struct node *n, bool yes, uint64_t start_us);
void check_publication(struct world *w, const struct node *n, const struct publication *p);
/* Until when a yes may be counted that was polled last at n->vq.poll_at, by n's present times. */
uint64_t check_d_until(const struct node *n);
/* Does `qarbctl alone` back a yes of n that lasts until then? */
bool votes_by_declaration(const struct node *n, uint64_t until_ms);
void check_counts(struct world *w); /* after any change of a counted vote or of a ring */

/* ---- outside_guarantee.c: which counted votes S1 leaves to fencing ---- */

enum outside {
	OUTSIDE_FROZEN,
	OUTSIDE_POLL_LATE,
	OUTSIDE_ARMED_AGAIN,
	OUTSIDE_RELOADED,
	OUTSIDE_CHECK_TIME,
	OUTSIDE_FORGOTTEN,
	OUTSIDE_OLD_YES,
	OUTSIDE_RESTORED,
	OUTSIDE_COUNT,
	GUARANTEED = OUTSIDE_COUNT,
};
extern const char *const outside_text[OUTSIDE_COUNT];

/* returns: why S1 does not hold for n's counted yes; or GUARANTEED. */
enum outside outside_guarantee(const struct world *w, const struct node *n);
/* n stood still and goes on; it has read a round that it began since. */
void outside_thawed(const struct world *w, struct node *n);
void outside_sighted(const struct world *w, struct node *n, uint32_t arbiter);
bool outside_unsighted(const struct world *w, const struct node *n);
bool outside_blind(const struct world *w, const struct node *n);
bool outside_forgetful(const struct world *w, const struct node *n);

/* ---- slots.c: which slot belongs to which node (S4) ---- */

struct owners {
	struct proposal_id bal;
	struct slot_map map; /* the newest on any arbiter */
};

/* Which slot a node has. */
struct place {
	uint8_t index; /* SLOT_NONE: none */
	uint8_t gone;  /* that it had, until gone_ms of its clock; SLOT_NONE: none */
	uint64_t gone_ms;
};

void slots_open(struct world *w);
void slots_landed(struct world *w, const struct worker *k, const struct blob *b);
bool slots_may_write(const struct node *n, uint32_t arbiter, uint8_t slot_index);
uint64_t slots_bit(const struct node *n); /* of its slot; 0: it has none */

/* ---- eviction.c: which nodes must not be evicted (V) ---- */

/* With several arbiters: the highest number of a start in each slot, and the decider that used it.
 */
struct starts {
	uint64_t number[NODES_MAX];
	uint64_t incarnation[NODES_MAX];
	bool reused; /* an arbiter had lost the claim of that number */
};

/* Times in a node's past, by the world's clock. */
struct history {
	uint64_t calm_at;    /* when it last said that it is calm */
	uint64_t landed_at;  /* when the newest contents on most arbiters first landed */
	uint64_t shown_at;   /* since when most arbiters hold them */
	uint64_t started_at; /* the decider */
	uint64_t steady_at;  /* its blocks have followed each other since then */
	uint64_t fit_at;     /* its blocks show it as fit; 0: they do not */
	uint64_t cast_at;    /* the newest block that casts anything */
	uint64_t poison_at;  /* poison of its present incarnation landed on most arbiters; 0: no */
	uint32_t poisoned;   /* the arbiters that hold it */
	uint64_t published_by; /* the decider that published last */
};

/* A block of n is submitted: which nodes does it poison? */
void eviction_submit(struct world *w, struct node *n, uint32_t arbiter, const struct slot *s);
void eviction_landed(struct world *w, const struct worker *k, const struct blob *b);
void eviction_ordered(struct world *w, struct node *n, const struct evict_order *o);
void eviction_poll(struct world *w, struct node *n, uint64_t start_us);
void eviction_dog(struct world *w, const struct node *n, uint64_t number);
/* Exactly these nodes were fenced until now, each once. */
void eviction_expect(struct world *w, uint64_t mask, const char *when);

/* ---- quorum.c: which nodes must have the vote, and keep their quorum (L1, L2, S6) ---- */

struct lasting {
	bool was_quorate;
	uint64_t lost_at;	 /* when the quorate flag went to 0 */
	uint64_t may_lose_until; /* because of a fault of this very node */
	uint64_t back_by;	 /* until when it may have lost its quorum once */
};

void check_quorate(struct world *w, struct node *n);
/* All nodes in `mask` cast and are quorate, and no other node casts. */
void check_decided(struct world *w, uint64_t mask, const char *when);
void check_votes(struct world *w, uint64_t mask, const char *when); /* quorate or not */
/* All nodes in `mask` have cast without a break since since_us. */
/* As check_decided(), and the synchronisation of these nodes is over. */
void check_synced(struct world *w, uint64_t mask, const char *when);
void check_kept(struct world *w, uint64_t mask, uint64_t since_us);
void check_quorum(struct world *w, uint64_t mask, const char *when); /* with or without a vote */
void check_nobody(struct world *w, const char *when);

/* ---- drops.c: which members the end of totem's wait may drop (G1) ---- */

/* A node wrote no block to the arbiters for about its takeover time or longer. */
struct silence {
	uint64_t from_at, until_at;
};

/* A block of n has reached most arbiters. The one before it did so at last_at. */
void note_calm(struct world *w, struct node *n); /* n has just said that it is calm */
void note_silence(const struct world *w, struct node *n, uint64_t landed_at);
void check_dropped(struct world *w, const struct node *n, uint64_t dropped);

/* ---- winner.c: the ranking, written a second time from protocol.md ---- */

/* returns: the nodes that must cast, the network being as it is. */
uint64_t winner_nodes(struct world *w);
bool winner_can_cast(const struct world *w, const struct node *n);
uint32_t winner_arbiters_reached(const struct world *w, const struct node *n);

#endif
