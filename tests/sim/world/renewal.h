/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: renewals of a single witness, with the daemon's own rules (rules/renewal.h). disks.c has the
 * disks that the witness has had. renewal.c is the side of the node, as in
 * qarbd/service/corosync/renew.c and qarbd/worker/witness_renew.c.
 */
#ifndef QARB_SIM_RENEWAL_H
#define QARB_SIM_RENEWAL_H

#include "rules/renewal.h"
#include "tests/sim/judges/judges.h"
#include "tests/sim/world/disk.h"
#include "tests/sim/world/random.h"

enum { DISKS_MAX = 64, RENEWAL_MESSAGES = 512 };

/* What happens to the disk of the witness. */
enum disk_fate {
	FATE_LOST,    /* for good, unless it is brought back */
	FATE_OLDER,   /* the disk that was there so many disks ago is back, as it was left */
	FATE_FAILS,   /* the storage takes no write for so many ms */
	FATE_RENEWED, /* a new disk, so many generations higher, although no node has consented */
	FATES
};
extern const char *const disk_fate_name[FATES];

struct past_disk {
	struct disk_id id;
	bool has_granted;
	/* Only while another disk is in its place. */
	struct blob *copy[PEERS][2];
	struct resting rest[NODES_MAX];
	struct proposals proposals;
};

struct renewals {
	bool on;
	struct rng rng;
	struct past_disk *disk; /* DISKS_MAX, by sim_arbiter.life */
	uint32_t lives;		/* the highest one so far */
	uint32_t saved_life;	/* of the disk on the storage; if it differs, one is in memory */
	uint64_t fails_until;
	struct blob *frozen[PEERS][2]; /* witness_goes_on_from_memory: what the storage has */
	struct renewal_message message[RENEWAL_MESSAGES]; /* on their way */
	uint32_t sent;
};

struct node_renewal {
	struct disk_id recorded; /* outlasts a loss of power */
	/* The rest belongs to one daemon. */
	uint32_t life; /* of the disk that the worker has opened; 0: none */
	bool gone;     /* the witness has answered without that disk */
	bool may_be_unsaved;
	struct disk_id to_record;
	struct renewal_sight sight;
	struct renewal_poll poll;
	struct renewal_order order;
};

/* disks.c */
void disks_open(struct world *w);
void disks_close(struct world *w);
/* param: enum disk_fate + 8 * its number */
void disks_fate(struct world *w, uint32_t param);
/* A new disk arrives.  returns: whether the witness takes it. */
bool disks_renew(struct world *w, uint64_t generation);
/* returns: zeros if the witness has no disk. */
struct disk_id disks_present(const struct world *w);
enum storage_state disks_storage(const struct world *w); /* as the nodes are told */
/* Must the witness refuse a block that has to be saved? */
bool disks_cannot_save(const struct world *w);
void disks_try_saving(struct world *w);
void disks_forget_memory(struct world *w); /* the witness's process has ended */

/* renewal.c */
void renewal_open(struct world *w);
void renewal_daemon(struct node *n); /* a new one starts */
void renewal_event(struct world *w, const struct ev *e);
/* Has the worker left the disk that the decider knows, or lost it? */
bool renewal_has_left(const struct world *w, const struct worker *k);
/* For a new decider.  out: facts, life.  returns: whether the worker has opened a disk. */
bool renewal_opens(struct world *w, struct node *n, struct disk_facts *facts, uint32_t *life);
/* After all faults were healed: is the witness lost, because a node cannot take part? */
bool renewal_is_blocked(const struct world *w);

#endif
