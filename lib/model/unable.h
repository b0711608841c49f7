/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why a node cannot run resources. Slots store these numbers (doc/disk-format.md). */
#ifndef QARB_MODEL_UNABLE_H
#define QARB_MODEL_UNABLE_H

enum unable {
	UNABLE_NO = 0, /* the node can run resources, or nothing is known */
	UNABLE_STANDBY,
	UNABLE_MAINTENANCE,
	UNABLE_SHUTDOWN,
	UNABLE_STOPPED, /* Pacemaker does not run there */
	UNABLE_UNHEALTHY,
	UNABLE_COUNT
};

/* One word for each value, for programs and for the trace. */
extern const char *const unable_words[UNABLE_COUNT];

#endif
