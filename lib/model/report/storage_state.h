/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Whether a witness can write to its storage. A witness that cannot write still takes heartbeats,
 * so the nodes keep the vote. But it cannot record a change, so it cannot decide a failover.
 */
#ifndef QARB_MODEL_REPORT_STORAGE_STATE_H
#define QARB_MODEL_REPORT_STORAGE_STATE_H

#include <stdint.h>

/* The numbers are in the witness's replies, in its metrics and in IPC, so they never change. */
enum storage_state {
	STORAGE_WORKS = 0, /* or nothing is known */
	STORAGE_READ_ONLY = 1,
	STORAGE_FULL = 2,
	STORAGE_FAILS = 3,
	STORAGE_HANGS = 4,
	STORAGE_STATE_LAST = STORAGE_HANGS,
};

/* A later release may know more ways to fail. */
static inline enum storage_state storage_state_of_number(uint64_t number)
{
	return number <= STORAGE_STATE_LAST ? (enum storage_state)number : STORAGE_FAILS;
}

/* returns: the words that follow "the storage". */
static inline const char *storage_state_text(enum storage_state state)
{
	static const char *const texts[] = {
		[STORAGE_WORKS] = "works",  [STORAGE_READ_ONLY] = "is read-only",
		[STORAGE_FULL] = "is full", [STORAGE_FAILS] = "fails to write",
		[STORAGE_HANGS] = "hangs",
	};

	return texts[state];
}

/* returns: what to do on the machine of the witness. */
static inline const char *storage_state_remedy(enum storage_state state)
{
	return state == STORAGE_FULL ? "free space in the state directory"
				     : "see the kernel log, and repair or replace the storage";
}

#endif
