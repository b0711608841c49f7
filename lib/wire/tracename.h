/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The names that trace lines use for the values of our enums. */
#ifndef QARB_WIRE_TRACENAME_H
#define QARB_WIRE_TRACENAME_H

#include "model/action.h"
#include "model/event.h"

/* A value that has no name here is written as its number. */
extern const char *const tracename_event[EVENT_TYPE_COUNT];
extern const char *const tracename_action[ACTION_TYPE_COUNT];
extern const char *const tracename_log_event[LOG_EVENT_COUNT];
extern const char *const tracename_rc[RC_COUNT];
extern const char *const tracename_outcome[IO_UNKNOWN + 1];
extern const char *const tracename_fencing[FENCING_RESULT_COUNT];
extern const char *const tracename_why[EVICT_WHY_COUNT];
extern const char *const tracename_progress[EVICT_PROGRESS_COUNT];
extern const char *const tracename_ask[EVICT_ASK_COUNT];
extern const char *const tracename_gate[EVICT_GATE_COUNT];

#endif
