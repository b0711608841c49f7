/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Logs why votequorum refuses the quorum device, once per cause. */
#ifndef QARBD_VOTER_REFUSAL_H
#define QARBD_VOTER_REFUSAL_H

#include <stdbool.h>
#include <stdint.h>

#include "model/limits.h"

struct refusal {
	uint32_t logged_refusal; /* the cause that was logged last; 0: none */
	bool logged_busy;
};

/* Get the name of the device that is registered instead of ours. */
void refusal_other_name(char name[NAME_SIZE]);
/* votequorum has answered RC_BUSY.  in: other, from refusal_other_name(). */
void refusal_explain_busy(struct refusal *r, const char *other);
/* votequorum has answered RC_REFUSED. */
void refusal_explain(struct refusal *r);
/* votequorum has accepted the device. */
void refusal_end(struct refusal *r);

#endif
