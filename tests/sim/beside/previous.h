/* SPDX-License-Identifier: GPL-2.0-or-later */
/* sim and pairsim: the previous release, with today's events and actions (README.md). */
#ifndef QARB_BESIDE_PREVIOUS_H
#define QARB_BESIDE_PREVIOUS_H

#include "tests/sim/beside/release.h"

/* Ends the program with one line if it lacks that release, or if a struct has changed its size. */
const struct release *previous_open(void);

static inline bool is_previous(const struct release *r)
{
	return r != &release_today;
}

#endif
