/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Carries out the core's actions; the only switch over them. */
#ifndef QARBD_DECIDER_APPLY_H
#define QARBD_DECIDER_APPLY_H

#include "qarbd/decider/decider.h"

void apply_actions(struct decider *d, uint64_t now_ms);

#endif
