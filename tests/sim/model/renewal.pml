/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: the renewal of a witness's disk.  Each disk by itself keeps S1, as arbiter.pml verifies.  So here a disk
 * grants in one step, once no node outside the new set casts by what that disk shows.  Verified: S1 across all disks.
 *
 * The nodes need not consent.  A disk of any generation may appear at any time, and each node may find any disk at any
 * time.  That includes disks that come back, and several servers behind one name.  A lease may last forever.
 *
 * Bounds and variants, by -D:
 *   NODES        2 or 3
 *   DISKS        the first disk, and the renewed ones
 *   GENERATIONS  the highest generation
 *   first_to_any, no_record, late_record, same_generation, yes_moves, on_from_memory  deliberate faults
 */

#ifndef NODES
#define NODES 2
#endif
#ifndef DISKS
#define DISKS 3
#endif
#ifndef GENERATIONS
#define GENERATIONS 2
#endif

#define ALL ((1 << NODES) - 1)
#define BIT(n) (1 << (n))
#define NONE DISKS

/* The disks.  Disk 0 is that of disk init, and has granted the vote to all nodes. */
byte made = 1;
byte generation[DISKS];
byte written[DISKS]; /* the nodes that have written their slots */
byte granted[DISKS]; /* 0: no grant yet */

/* The nodes. */
byte recorded[NODES]; /* a disk; this outlasts a loss of power */
byte opened[NODES];   /* by the daemon, or NONE */
byte yes_from[NODES]; /* the disk whose slot shows the lease of the node's yes, or NONE */

#ifdef on_from_memory
byte saved_grant = ALL; /* what the storage has of disk 0 */
#endif

#define IS_NEWER(n, d) (generation[d] > generation[recorded[n]])

#if defined(no_record)
#define MAY_OPEN(n, d) true
#elif defined(late_record)
#define MAY_OPEN(n, d) (d == recorded[n] || IS_NEWER(n, d))
#elif defined(same_generation)
#define MAY_OPEN(n, d) (generation[d] == generation[recorded[n]])
#else
#define MAY_OPEN(n, d) (d == recorded[n])
#endif

#ifdef first_to_any
#define MAY_BE_FIRST(set) true
#else
#define MAY_BE_FIRST(set) (set == ALL)
#endif

/* A node that is silent on d counts as stopped there.  That says nothing about a yes from another disk. */
#if NODES == 2
#define CASTING(d) ((yes_from[0] == d) | (yes_from[1] == d) << 1)
#define VOTING ((yes_from[0] != NONE) | (yes_from[1] != NONE) << 1)
#else
#define CASTING(d) ((yes_from[0] == d) | (yes_from[1] == d) << 1 | (yes_from[2] == d) << 2)
#define VOTING ((yes_from[0] != NONE) | (yes_from[1] != NONE) << 1 | (yes_from[2] != NONE) << 2)
#endif

inline act(n, d) {
	if
	:: IS_NEWER(n, d) -> recorded[n] = d
	/* A new decider.  Its predecessor may have been killed, so the yes goes on. */
	:: MAY_OPEN(n, d) -> opened[n] = d
	:: opened[n] == d ->
		written[d] = written[d] | BIT(n);
#ifndef yes_moves
		yes_from[n] = (yes_from[n] == d -> d : NONE)
#endif
	:: opened[n] == d && (granted[d] & BIT(n)) != 0 && (yes_from[n] == d || yes_from[n] == NONE) ->
		yes_from[n] = d;
		assert((VOTING & ~granted[d]) == 0)
	/* The vote ends, and perhaps the power. */
	:: yes_from[n] = NONE
	:: yes_from[n] = NONE; opened[n] = NONE
	fi
}

inline grant(d, set) {
	if
	:: (set & ~written[d]) == 0 && (CASTING(d) & ~set) == 0 && (granted[d] != 0 || MAY_BE_FIRST(set)) ->
		granted[d] = set
	:: else
	fi
}

active proctype steps()
{
	byte n, d, set;

	written[0] = ALL;
	granted[0] = ALL;
	do
	:: atomic {
		made < DISKS ->
		select(set : 1 .. GENERATIONS);
		generation[made] = set;
		made++;
		set = 0
	}
	:: atomic {
		select(n : 0 .. NODES - 1);
		select(d : 0 .. made - 1);
		act(n, d);
		n = 0; d = 0
	}
	:: atomic {
		select(d : 0 .. made - 1);
		select(set : 1 .. ALL);
		grant(d, set);
		d = 0; set = 0
	}
#ifdef on_from_memory
	/* The witness has gone on with disk 0 although it could not save it, and restarts. */
	:: granted[0] = saved_grant
	:: saved_grant = granted[0]
#endif
	od
}
