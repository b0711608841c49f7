/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The promotion scores of PAF. The simulators use them too, so this header needs no library. */
#ifndef QARB_CIB_PAF_SCORES_H
#define QARB_CIB_PAF_SCORES_H

enum {
	PAF_PRIMARY_SCORE = 1001,
	PAF_DISCONNECTED_SCORE = -1000,
	/* PAF's own scores end at -1000, so this one shows that the fence bridge has set it. No
	 * ordinary preference outweighs it. */
	FORMER_PRIMARY_SCORE = -1001,
	/* With this a node can still take over as soon as it is back. */
	ABSENT_STANDBY_SCORE = 1,
};

#endif
