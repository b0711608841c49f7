/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Why votequorum does not take the quorum device. The voter logs each cause once. */
#ifndef QARBD_VOTER_REFUSAL_H
#define QARBD_VOTER_REFUSAL_H

#include <stdbool.h>
#include <stdint.h>

#include "model/limits.h"

struct refusal {
	uint32_t said_refused; /* the cause that was logged last; 0: none */
	bool said_busy;
};

/* out: name, of the device that is registered in the place of ours. */
void refusal_other_name(char name[NAME_SIZE]);
/* votequorum has answered RC_BUSY.  in: other, from refusal_other_name(). */
void refusal_explain_busy(struct refusal *r, const char *other);
/* votequorum has answered RC_REFUSED. */
void refusal_explain(struct refusal *r);
/* votequorum has taken the device. */
void refusal_end(struct refusal *r);

#endif
