/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The clients that the witness has turned away, for the log and for `status`. Any thread may call
 * these functions. */
#ifndef WITNESS_SERVER_REFUSALS_H
#define WITNESS_SERVER_REFUSALS_H

#include <stdint.h>

enum { REFUSALS_KEPT = 8, REFUSALS_RECENT_MS = 3600 * 1000, REFUSAL_TEXT_SIZE = 512 };

/* Refusals that differ only in the client's port. */
struct refusal {
	uint64_t count;
	uint64_t age_ms; /* of the last one */
	char text[REFUSAL_TEXT_SIZE];
};

/* Log and remember a refusal.  in: level, as for syslog(3); who, the client. */
void refusals_add(int level, const char *who, const char *why);

/* Since the start of the service. */
uint64_t refusals_total(void);
/* out: recent, newest first, with printable texts.  returns: their number. */
uint32_t refusals_recent(struct refusal recent[REFUSALS_KEPT]);

#endif
