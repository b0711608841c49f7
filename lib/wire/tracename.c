/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/tracename.h"

const char *const tracename_event[EVENT_TYPE_COUNT] = { EVENT_TYPES(ROW_WORD) };

const char *const tracename_action[ACTION_TYPE_COUNT] = { ACTION_TYPES(ROW_WORD) };

const char *const tracename_log_event[LOG_EVENT_COUNT] = {
#define LOG_EVENT(id, level, word, trace_word, ...) [id] = (trace_word),
#include "model/log_events.def"
};

const char *const tracename_rc[RC_COUNT] = { RESULTS(ROW_WORD) };

const char *const tracename_outcome[IO_UNKNOWN + 1] = {
	[IO_DONE] = "done",
	[IO_FAILED] = "failed",
	[IO_UNKNOWN] = "unknown",
};

const char *const tracename_fencing[FENCING_RESULT_COUNT] = {
	[FENCING_STARTED] = "started",
	[FENCING_DONE] = "done",
	[FENCING_FAILED] = "failed",
};

const char *const tracename_why[EVICT_WHY_COUNT] = {
	[EVICT_DEAD] = "dead",
	[EVICT_DISOBEDIENT] = "disobedient",
	[EVICT_UNFIT] = "unfit",
	[EVICT_ADMIN] = "admin",
};

const char *const tracename_progress[EVICT_PROGRESS_COUNT] = {
	[EVICT_ISSUED] = "issued",	 [EVICT_ACCEPTED] = "accepted",
	[EVICT_REQUESTED] = "requested", [EVICT_DONE] = "done",
	[EVICT_FAILED] = "failed",	 [EVICT_GAVE_UP] = "gave_up",
	[EVICT_WITHDRAWN] = "withdrawn",
};

const char *const tracename_ask[EVICT_ASK_COUNT] = {
	[EVICT_ASK_EVICT] = "evict",
	[EVICT_ASK_POISON] = "poison",
};

const char *const tracename_gate[EVICT_GATE_COUNT] = { EVICT_GATES(ROW_WORD) };
