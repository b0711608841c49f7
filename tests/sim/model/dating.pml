/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * model: from when the silence of a block may count, if a calm hello has named it.  A holder makes rounds and
 * sends hellos, which may be late or lost.  A leader revokes and reads.  Verified: once the leader takes the
 * holder for stopped, the holder has no lease, and never gets one again.
 *
 * This model has time, in ticks.  Every step may come any number of ticks late.
 *
 * Bounds and variants, by -D:
 *   BLOCKS  rounds of the holder
 *   LEASE   ticks from the start of a round to the end of its vote; the takeover time is the same
 *   names_early, any_block, old_read  deliberate faults
 */

#ifndef BLOCKS
#define BLOCKS 3
#endif
#ifndef LEASE
#define LEASE 3
#endif

/* Ages stop growing when they are beyond every limit. */
#define OLDER(age) age = (age < 2 * LEASE -> age + 1 : age)

/* the arbiter, and the ring */
byte slot;   /* the holder's block */
bit revoked; /* the leader's block */
byte hello;  /* the block that a hello on its way names, or 0 */

/* the holder */
mtype = { IDLE, WRITING, READING, ANSWERED };
mtype phase = IDLE;
byte block, round_age, lease;
bit found_revoked;

/* the leader */
byte known, known_age; /* struct known_block */
byte seen, silent;     /* the block of its last read, and the time since first_end_ms */
byte shown, read_age;
bit reading, has_read, after_revocation, stopped;

#ifdef names_early
#define NAMED (block + 1)
#else
#define NAMED block
#endif

#ifdef any_block
#define DATED (known != 0)
#else
#define DATED (known != 0 && shown <= known)
#endif

#ifdef old_read
#define DECIDES revoked
#else
#define DECIDES after_revocation
#endif

active proctype steps()
{
	do
	:: d_step {
		OLDER(round_age);
		OLDER(known_age);
		OLDER(silent);
		read_age = (reading && read_age < 2 * LEASE -> read_age + 1 : read_age);
		lease = (lease > 0 -> lease - 1 : 0)
	}

	/* A round begins after a complete one, or after one whose write has failed. */
	:: d_step { (phase == IDLE || phase == WRITING) && block < BLOCKS -> block++; round_age = 0; phase = WRITING }
	:: d_step { phase == WRITING -> slot = block; phase = READING }
	:: d_step { phase == READING -> found_revoked = revoked; phase = ANSWERED }
	:: d_step {
		phase == ANSWERED ->
		lease = (!found_revoked && round_age < LEASE -> LEASE - round_age : lease);
		found_revoked = 0;
		phase = IDLE;
		assert(!stopped || lease == 0)
	}

	/* A newer hello replaces one that is still on its way. */
	:: d_step { hello != NAMED -> hello = NAMED }
	:: d_step { hello != 0 -> known_age = (hello == known -> known_age : 0); known = hello; hello = 0 }

	:: d_step { !revoked -> revoked = 1 }
	:: d_step { !reading -> reading = 1; read_age = 0; after_revocation = revoked }
	:: d_step { reading && !has_read -> shown = slot; has_read = 1 }
	:: d_step {
		has_read ->
		silent = (shown == seen -> silent : (DATED -> known_age : 0));
		seen = shown;
		stopped = stopped || (DECIDES && silent >= read_age + LEASE);
		assert(!stopped || lease == 0);
		reading = 0; has_read = 0; after_revocation = 0; shown = 0; read_age = 0
	}
	od
}
