/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether the carriers of this node show that its clients cannot reach it. */
#ifndef QARBCTL_CHANGE_PLAN_UNSEEN_UPLINK_H
#define QARBCTL_CHANGE_PLAN_UNSEEN_UPLINK_H

#include "model/config.h"

/* Do the cables decide a split with this configuration?  The owner may have chosen otherwise. */
bool unseen_uplink_cables_count(const struct config *c);
/* returns: why the carriers show nothing, or nullptr. */
const char *unseen_uplink_reason(void);

#endif
