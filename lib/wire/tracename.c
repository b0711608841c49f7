/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/tracename.h"

const char *const tracename_event[EVENT_TYPE_COUNT] = {
	[EVENT_TICK] = "tick",
	[EVENT_CONFIG] = "config",
	[EVENT_NODELIST] = "nodelist",
	[EVENT_COROSYNC] = "corosync",
	[EVENT_VIEW] = "view",
	[EVENT_DEVICE] = "device",
	[EVENT_PEER_DEVICE] = "peer_device",
	[EVENT_QUORATE] = "quorate",
	[EVENT_FITNESS] = "fitness",
	[EVENT_WEIGHT] = "weight",
	[EVENT_DISK_OPENED] = "disk_opened",
	[EVENT_DISK_CLOSED] = "disk_closed",
	[EVENT_WRITE_DONE] = "write_done",
	[EVENT_READ_DONE] = "read_done",
	[EVENT_POLL_DONE] = "poll_done",
	[EVENT_PUBLICATION] = "publication",
	[EVENT_HELLO] = "hello",
	[EVENT_LEAVE] = "leave",
	[EVENT_BRIDGE] = "bridge",
	[EVENT_EVICT_REPORT] = "evict_report",
	[EVENT_FENCED] = "fenced",
	[EVENT_ASK] = "ask",
	[EVENT_WATCHDOG] = "watchdog",
};

const char *const tracename_action[ACTION_TYPE_COUNT] = {
	[ACTION_WRITE_SLOT] = "write_slot",
	[ACTION_READ] = "read",
	[ACTION_PUBLISH] = "publish",
	[ACTION_HELLO] = "hello",
	[ACTION_EVICT] = "evict",
	[ACTION_NOTE] = "note",
	[ACTION_LEFT] = "left",
	[ACTION_VERDICT] = "verdict",
	[ACTION_SELF] = "self",
};

const char *const tracename_note[NOTE_COUNT] = {
#define LOG_EVENT(id, level, word, trace_word, ...) [id] = (trace_word),
#include "model/note_table.h"
};

const char *const tracename_rc[RC_COUNT] = {
	[RC_OK] = "ok",
	[RC_BADMAGIC] = "badmagic",
	[RC_BADVERSION] = "badversion",
	[RC_BADSUM] = "badsum",
	[RC_BADUUID] = "baduuid",
	[RC_MISDIRECTED] = "misdirected",
	[RC_BADVALUE] = "badvalue",
	[RC_TOOSMALL] = "toosmall",
	[RC_PARTIAL] = "partial",
	[RC_IO] = "io",
	[RC_TIMEOUT] = "timeout",
	[RC_GONE] = "gone",
	[RC_BUSY] = "busy",
	[RC_REFUSED] = "refused",
	[RC_NOTFOUND] = "notfound",
	[RC_SYNTAX] = "syntax",
	[RC_AGAIN] = "again",
	[RC_UNSAFE] = "unsafe",
};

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

const char *const tracename_gate[EVICT_GATE_COUNT] = {
	[EVICT_GATE_OPEN] = "open",
	[EVICT_GATE_OFF] = "off",
	[EVICT_GATE_NO_DISKS] = "no_disks",
	[EVICT_GATE_SELF] = "self",
	[EVICT_GATE_UNKNOWN_NODE] = "unknown_node",
	[EVICT_GATE_NO_VOTE] = "no_vote",
	[EVICT_GATE_NOT_QUORATE] = "not_quorate",
	[EVICT_GATE_LEAVING_SELF] = "leaving_self",
	[EVICT_GATE_OWN_BEAT] = "own_beat",
	[EVICT_GATE_NOT_SHARED] = "not_shared",
	[EVICT_GATE_NOT_SEEN] = "not_seen",
	[EVICT_GATE_STARTING] = "starting",
	[EVICT_GATE_LEAVING] = "leaving",
	[EVICT_GATE_NOT_IN_RING] = "not_in_ring",
	[EVICT_GATE_UNREGISTERED] = "unregistered",
	[EVICT_GATE_OUTWEIGHED] = "outweighed",
	[EVICT_GATE_NO_BRIDGE] = "no_bridge",
	[EVICT_GATE_FACTS_UNKNOWN] = "facts_unknown",
	[EVICT_GATE_NO_FENCING] = "no_fencing",
	[EVICT_GATE_MAINTENANCE] = "maintenance",
	[EVICT_GATE_SHUTTING_DOWN] = "shutting_down",
	[EVICT_GATE_FENCING] = "fencing",
	[EVICT_GATE_FENCED] = "fenced",
	[EVICT_GATE_TWICE] = "twice",
	[EVICT_GATE_NOT_ELECTED] = "not_elected",
	[EVICT_GATE_FULL] = "full",
	[EVICT_GATE_NOT_DUE] = "not_due",
	[EVICT_GATE_ANSWERS] = "answers",
	[EVICT_GATE_SHARED_OUTAGE] = "shared_outage",
};
