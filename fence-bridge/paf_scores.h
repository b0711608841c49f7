/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The promotion scores of PAF. The simulators use them too, so this header needs no library. */
#ifndef QARB_FENCE_BRIDGE_PAF_SCORES_H
#define QARB_FENCE_BRIDGE_PAF_SCORES_H

enum {
	PAF_PRIMARY_SCORE = 1001,
	/* PAF gives this to a member that does not replicate. No ordinary preference outweighs it.
	 */
	FORMER_PRIMARY_SCORE = -1000,
	/* With this a node can still take over as soon as it is back. */
	ABSENT_STANDBY_SCORE = 1,
};

#endif
