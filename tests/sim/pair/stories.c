/* SPDX-License-Identifier: GPL-2.0-or-later */
/* pairsim: fixed faults with the outcome that they must have. */
#include <stdio.h>

#include "tests/sim/pair/world.h"

enum { NOBODY = 0, ONE = 1, TWO = 2, BOTH = 3, ANY };

struct story {
	const char *name;
	uint32_t voters; /* in the end */
	struct plan plan;
};

/* clang-format off */
#define AT(ms, ...) { .at_ms = (ms), .fault = __VA_ARGS__ }
#define ON(ms, fault_, id) AT(ms, fault_, .node_id = (id))
#define WITH(ms, fault_, id, value_) AT(ms, fault_, .node_id = (id), .value = (value_))
/* Node 1 dies and is fenced, and node 2 must keep quorum from then on. */
#define LAST_NODE ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), ON(17500, FENCE, 1)
/* The same, and node 1 boots behind a split. */
#define RIVAL LAST_NODE, AT(18000, SPLIT), ON(18000, POWER_ON, 1)
/* Node 1 and the server die, and node 2 goes on by `qarbctl alone`. */
#define DECREE AT(10000, SERVER_OFF), ON(10000, POWER_OFF, 1), ON(30000, ALONE, 2)
#define FENCING .fences = { true, true }
#define WITH_SBD .sbd = { true, true }
/* Node 2 is cut off and forgotten, and node 1 boots. */
#define FORGOTTEN(ms) AT(ms, SPLIT), ON(ms, CUT, 2), ON(ms, RESET, 2), ON(ms, POWER_ON, 1)
#define CHECKS(ms) .checks = true, .check_ms = (ms)
/* A node loses its peer and its clients. */
#define CLIENTLESS(id) WITH(30000, FIT, id, 0), AT(30000, SPLIT)
/* That node serves, and its cable is pulled. */
#define PULLED(ms, id) WITH(ms, WEIGHT, id, 1), WITH(ms, WEIGHT, 3 - (id), 0), \
	WITH((ms) + 5000, CABLES, id, UNPLUGGED), AT((ms) + 5000, SPLIT)
/* That node serves. Then both lose the gateway, and it also loses its card. */
#define GATEWAY .checks = true, .gateway = true, FENCING
#define SWITCH_FAILS(id) WITH(5000, WEIGHT, id, 1), WITH(9000, FIT, 1, 0), WITH(9000, FIT, 2, 0), \
	WITH(10000, CABLES, id, UNPLUGGED), AT(10000, SPLIT)

static const struct story stories[] = {
	{ "start", BOTH, { .step = { AT(3000, END) } } },
	{ "death", TWO, { .step = { LAST_NODE, AT(17500, END) } } },
	{ "death-lms", TWO, { .lms = true, .step = { LAST_NODE, AT(17500, END) } } },
	{ "death-long-token", TWO, { .token_ms = 10000, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), AT(32500, END) } } },
	{ "death-short-token", TWO, { .token_ms = 1200, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), AT(13200, END) } } },
	{ "split-with-fencing", ONE, { FENCING, .step = { AT(10000, SPLIT), AT(50000, END) } } },
	{ "split", ONE, { .step = { ON(9000, STEADY, 1), AT(10000, SPLIT), AT(17500, END) } } },
	{ "split-serving", TWO, { .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), AT(10000, SPLIT), AT(17500, END) } } },
	{ "split-serving-unfit", ONE, { .checks = true, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 1), AT(10000, SPLIT),
		WITH(13000, FIT, 2, 0), AT(17500, END) } } },
	{ "split-both-unfit", TWO, { .checks = true, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), AT(10000, SPLIT),
		WITH(13000, FIT, 1, 0), WITH(13000, FIT, 2, 0), AT(17500, END) } } },
	{ "split-during-outage", TWO, { .step = {
		WITH(5000, WEIGHT, 2, 1), AT(9000, SERVER_OFF), AT(10000, SPLIT),
		WITH(18000, WEIGHT, 2, 0), AT(22000, SERVER_ON), AT(66000, END) } } },
	{ "outage-while-peer-boots", TWO, { .step = {
		LAST_NODE, AT(20000, SPLIT), ON(20000, CUT, 2), ON(21000, POWER_ON, 1),
		ON(45000, MEND, 2), AT(90000, END) } } },
	{ "outage-lasts", ONE, { .step = {
		ON(10000, POWER_OFF, 1), ON(17500, FENCE, 1), AT(20000, SPLIT), ON(20000, CUT, 2),
		ON(21000, POWER_ON, 1), AT(70000, END) } } },
	{ "outage-without-fencing", TWO, { .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), AT(33000, SERVER_OFF),
		AT(58000, SERVER_ON), AT(90000, END) } } },
	{ "returns-and-dies", TWO, { .step = {
		LAST_NODE, ON(30000, POWER_ON, 1), ON(34000, POWER_OFF, 1), AT(50000, END) } } },
	{ "restarts-alone", TWO, { .step = {
		LAST_NODE, ON(22000, KILL_DECIDER, 2), ON(25000, STOP, 2), ON(25300, START, 2),
		AT(70000, END) } } },
	{ "shutdown", TWO, { .step = {
		ON(9000, STEADY, 2), ON(10000, STOP, 1), ON(10500, COROSYNC_STOP, 1), AT(12000, END) } } },
	{ "corosync-stops-first", TWO, { .step = {
		ON(9000, STEADY, 2), ON(10000, COROSYNC_STOP, 1), AT(12000, END) } } },
	{ "voter-hangs-then-split", TWO, { .step = {
		ON(9000, STEADY, 2), WITH(10000, STALL_VOTER, 1, 99000), AT(10000, SPLIT),
		AT(20000, END) } } },
	{ "peer-has-no-daemon", TWO, { .step = {
		ON(5000, KILL, 1), ON(6000, RESET, 2), ON(9000, STEADY, 2), ON(30000, POWER_OFF, 1),
		AT(40000, END) } } },
	{ "storage-is-fenced", TWO, { .step = {
		AT(10000, SPLIT), ON(17500, FENCE_STORAGE, 2), ON(21000, CUT, 1), AT(71000, END) } } },
	{ "lone-boot", TWO, { .step = {
		ON(1, POWER_OFF, 1), ON(44000, STEADY, 2), ON(47000, CUT, 2), ON(52000, MEND, 2),
		AT(67000, END) } } },
	{ "lone-boot-server-restarts", TWO, { .step = {
		ON(1, POWER_OFF, 1), AT(47000, SERVER_OFF), AT(48000, SERVER_ON), AT(50000, END) } } },
	{ "killed-in-the-split", TWO, { .checks = true, .step = {
		ON(10000, KILL, 1), AT(10000, SHATTER), WITH(10500, FIT, 2, 0), AT(16000, END) } } },
	{ "loser-cannot-stop", ONE, { .step = {
		WITH(9000, SLOW, 2, 100), AT(10000, SHATTER), WITH(10005, STALL_VOTER, 2, 9000),
		AT(20000, END) } } },
	{ "leaves-before-it-stops", TWO, { .step = {
		WITH(10000, STALL_VOTER, 1, 9000), ON(10010, STOP, 1), ON(10100, KILL, 1),
		AT(10200, SHATTER), AT(17000, END) } } },
	{ "back-after-goodbye", TWO, { .step = {
		ON(8000, STOP, 1), WITH(8500, STALL_SERVICE, 2, 9000), ON(9000, START, 1),
		ON(10000, KILL, 1), AT(10000, SHATTER), AT(17000, END) } } },
	{ "holder-stalls", TWO, { .step = {
		AT(10000, SPLIT), WITH(18000, SLOW, 1, 900), WITH(20000, STALL_DECIDER, 1, 25000),
		ON(45001, CUT, 1), AT(75000, END) } } },
	{ "memory-of-an-old-ring", ONE, { .step = {
		ON(10000, POWER_OFF, 1), ON(17500, FENCE, 1), ON(21000, CUT, 2), ON(21000, KILL, 2),
		ON(21000, POWER_ON, 1), AT(30000, SPLIT), ON(39000, START, 2), AT(43000, END) } } },
	{ "late-hello-after-ack", TWO, { .step = {
		WITH(9000, LATE_RING, 1, 28000), WITH(9400, STALL_SERVICE, 1, 32000),
		WITH(9500, WEIGHT, 2, 1), ON(9900, CUT, 1), AT(10000, SPLIT), ON(33000, CUT, 2),
		ON(35000, MEND, 1), AT(50000, END) } } },
	{ "late-echo", TWO, { .step = {
		WITH(5000, WEIGHT, 2, 1), AT(10000, SPLIT), ON(35000, CUT, 2), ON(35000, RESET, 2),
		WITH(50000, SLOW, 1, 900), WITH(58000, STALL_DECIDER, 1, 20000), ON(59000, RESET, 1),
		ON(59000, MEND, 2), AT(90000, END) } } },
	{ "holder-misses-its-nack", ONE, { .checks = true, .step = {
		ON(10000, POWER_OFF, 1), ON(17500, FENCE, 1), AT(18000, SPLIT), ON(18000, POWER_ON, 1), ON(25000, CUT, 2),
		WITH(25000, FIT, 2, 0), WITH(25000, SLOW, 2, 900), ON(31000, MEND, 2),
		ON(32700, CUT, 2), ON(32700, RESET, 2), AT(77000, END) } } },
	{ "loser-is-late-and-killed", ONE, { .step = {
		WITH(9000, LATE_RING, 2, 3000), AT(10000, SPLIT), ON(17000, KILL, 2), AT(23000, END) } } },
	{ "late-ack-of-the-common-ring", ONE, { .step = {
		WITH(9000, SLOW, 2, 400), ON(10000, NEW_RING, 1), AT(10410, SHATTER),
		ON(15000, NO_VOTE, 2), AT(15000, END) } } },
	{ "unfit-holder-cannot-stop", TWO, { FENCING, .stock[1] = true, .checks = true, .step = {
		AT(20000, SPLIT), WITH(30000, STALL_VOTER, 1, 5000), WITH(30000, FIT, 1, 0),
		ON(34000, NO_VOTE, 2), AT(36000, END) } } },
	{ "leaves-during-a-login", TWO, { .step = {
		ON(9000, KILL, 2), WITH(9000, SLOW, 2, 400), ON(10000, START, 2), ON(10700, KILL, 1),
		AT(22000, END) } } },
	{ "isolated-without-fencing", TWO, { .step = {
		ON(9000, STEADY, 2), ON(10000, CUT, 1), AT(10000, SPLIT), ON(17000, NO_QUORUM, 1),
		AT(17000, END) } } },
	{ "killed-and-split-without-fencing", TWO, { .step = {
		ON(10000, KILL, 1), AT(10000, SHATTER), ON(12500, NO_QUORUM, 1), AT(13000, END) } } },
	{ "slow-line-without-fencing", TWO, { .step = {
		WITH(5000, SLOW, 2, 700), ON(9000, STEADY, 2), ON(10000, STOP, 1),
		ON(10500, COROSYNC_STOP, 1), AT(30000, END) } } },
	{ "forgotten-without-fencing", ONE, { .step = {
		ON(10000, POWER_OFF, 1), AT(20000, SPLIT), ON(20000, CUT, 2), ON(20000, RESET, 2),
		ON(20000, POWER_ON, 1), ON(48000, KILL, 2), AT(65000, END) } } },
	{ "last-node-pauses", TWO, { .step = {
		LAST_NODE, WITH(20000, STALL_VOTER, 2, 8000), WITH(20000, STALL_DECIDER, 2, 8000),
		AT(70000, END) } } },
	{ "wait-for-all-prolongs-no-lease", NOBODY, { .lms = true, .waits_for_all = true, .step = {
		ON(10000, POWER_OFF, 1), AT(20000, SERVER_OFF), ON(51000, NO_QUORUM, 2),
		AT(51000, END) } } },
	{ "sbd-blip", TWO, { WITH_SBD, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), ON(10000, CUT, 2), ON(18500, MEND, 2),
		AT(30000, END) } } },
	{ "sbd-lone-start", TWO, { WITH_SBD, .step = {
		ON(9000, POWER_OFF, 1), ON(9000, POWER_OFF, 2), ON(30000, POWER_ON, 2),
		AT(33000, END) } } },
	{ "sbd-forgotten-and-killed", ONE, { WITH_SBD, .step = {
		ON(10000, POWER_OFF, 1), FORGOTTEN(20000), ON(30500, KILL, 2), AT(65000, END) } } },
	{ "sbd-leaves-the-holder", ONE, { WITH_SBD, .step = {
		ON(10000, POWER_OFF, 1), WITH(18000, SBD, 2, 0), FORGOTTEN(25000),
		ON(37000, NO_QUORUM, 2), AT(70000, END) } } },
	{ "sbd-leaves-a-node-that-is-off", ONE, { WITH_SBD, .step = {
		ON(10000, POWER_OFF, 1), WITH(18000, SBD, 1, 0), FORGOTTEN(25000), AT(70000, END) } } },
	{ "sbd-comes-to-a-node-that-is-off", ONE, { .step = {
		ON(10000, POWER_OFF, 1), WITH(18000, SBD, 1, 1), FORGOTTEN(25000), AT(70000, END) } } },
	{ "sbd-covers-only-the-holder", TWO, { .sbd = { false, true }, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), ON(25000, CUT, 2), ON(45000, MEND, 2),
		AT(60000, END) } } },
	{ "sbd-blip-twice", TWO, { WITH_SBD, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), ON(10000, CUT, 2), ON(18500, MEND, 2),
		ON(30000, POWER_ON, 1), ON(50000, POWER_OFF, 1), ON(50000, CUT, 2), ON(58500, MEND, 2),
		AT(70000, END) } } },
	{ "isolated", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), ON(10000, CUT, 1), AT(10000, SPLIT), ON(20800, NO_QUORUM, 1),
		AT(20800, END) } } },
	{ "isolated-until-a-late-nack", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), ON(10000, CUT, 1), AT(10000, SPLIT), ON(18500, MEND, 1),
		ON(20800, NO_QUORUM, 1), AT(40000, END) } } },
	{ "isolated-long-token", TWO, { FENCING, .token_ms = 7000, .step = {
		ON(10000, CUT, 1), AT(10000, SPLIT), ON(26300, NO_QUORUM, 1), AT(27000, END) } } },
	{ "isolated-and-stopped", TWO, { FENCING, .step = {
		ON(10000, CUT, 1), AT(10000, SPLIT), ON(12000, STOP, 1), ON(19000, NO_QUORUM, 1),
		AT(19000, END) } } },
	{ "death-in-outage", TWO, { FENCING, .token_ms = 1000, .step = {
		WITH(5000, WEIGHT, 1, 1), ON(10000, CUT, 2), ON(10000, POWER_OFF, 1),
		ON(16400, NO_QUORUM, 2), ON(26000, MEND, 2), AT(28800, END) } } },
	{ "stop-in-outage", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), AT(10000, SERVER_OFF), ON(10000, STOP, 1),
		ON(10500, COROSYNC_STOP, 1), AT(13500, SERVER_ON), AT(50000, END) } } },
	{ "switch-reboots", BOTH, { FENCING, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 1), ON(9000, STEADY, 2), AT(10000, SPLIT),
		ON(10000, CUT, 1), ON(10000, CUT, 2), ON(17500, MEND, 1), ON(18000, MEND, 2),
		ON(19000, NO_VOTE, 1), ON(19000, NO_VOTE, 2), AT(19000, JOIN), AT(40000, END) } } },
	{ "link-returns-after-the-server", BOTH, { FENCING, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), AT(10000, SPLIT), ON(10000, CUT, 1),
		ON(10000, CUT, 2), ON(17500, MEND, 1), ON(18000, MEND, 2), ON(23000, NO_VOTE, 2),
		AT(23000, JOIN), AT(40000, END) } } },
	{ "standby-reconnects-first", TWO, { FENCING, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), AT(10000, SPLIT), ON(10000, CUT, 1),
		ON(10000, CUT, 2), ON(17500, MEND, 1), ON(18700, MEND, 2), ON(40000, NO_VOTE, 1),
		ON(40000, NO_QUORUM, 1), AT(40000, END) } } },
	{ "starts-alone", TWO, { FENCING, .step = {
		ON(1, POWER_OFF, 1), ON(2500, STEADY, 2), AT(5000, SERVER_OFF), AT(30000, SERVER_ON),
		ON(40000, STOP, 2), ON(45000, START, 2), AT(90000, END) } } },
	{ "long-outage", TWO, { FENCING, .step = {
		ON(10000, POWER_OFF, 1), AT(20000, SERVER_OFF), AT(80000, SERVER_ON), AT(83000, END) } } },
	{ "server-keeps-the-holder", TWO, { FENCING, .step = {
		RIVAL, ON(22000, CUT, 2), ON(49000, MEND, 2), AT(90000, END) } } },
	{ "holder-restarts-beside-a-rival", TWO, { FENCING, .step = {
		RIVAL, ON(22000, KILL, 2), ON(29000, START, 2), AT(70000, END) } } },
	{ "server-restarts-beside-a-rival", TWO, { FENCING, .step = {
		RIVAL, ON(22000, CUT, 2), AT(22000, SERVER_OFF), AT(23000, SERVER_ON),
		ON(45000, MEND, 2), AT(90000, END) } } },
	{ "forgotten", ONE, { FENCING, .needs_fencing = true, .step = {
		ON(10000, POWER_OFF, 1), AT(20000, SPLIT), ON(20000, CUT, 2), ON(20000, RESET, 2),
		ON(20000, POWER_ON, 1), AT(52000, END) } } },
	{ "death-in-takeover", TWO, { FENCING, .stock = { true, true }, .lms = true, .step = {
		ON(5000, STEADY, 2), ON(5000, SWAP, 2), ON(5000, STOP, 2), ON(5500, START, 2),
		ON(6000, POWER_OFF, 1), AT(25000, END) } } },
	{ "one-flow-dies", TWO, { FENCING, .step = {
		RIVAL, ON(22000, FLOW_DIES, 2), AT(90000, END) } } },
	{ "peer-goes-back-and-splits", TWO, { .step = {
		ON(5000, SWAP, 2), ON(5000, STOP, 2), ON(5500, START, 2), AT(11000, SPLIT),
		ON(20000, CUT, 1), AT(35000, END) } } },
	{ "peer-goes-back-and-dies", ONE, { .step = {
		ON(5000, STEADY, 1), ON(5000, SWAP, 2), ON(5000, STOP, 2), ON(5500, START, 2),
		ON(14000, POWER_OFF, 2), AT(30000, END) } } },
	{ "killed-beside-stock", TWO, { .stock[1] = true, .step = {
		AT(20000, SPLIT), ON(30000, KILL, 1), ON(31200, NO_QUORUM, 1), AT(31200, END) } } },
	{ "restarts-in-the-silence", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), AT(10000, SERVER_OFF), ON(10000, POWER_OFF, 1),
		ON(17000, KILL_DECIDER, 2), ON(17500, STOP, 2), ON(18500, START, 2),
		AT(19000, SERVER_ON), AT(35000, END) } } },
	{ "a-restart-prolongs-no-silence", TWO, { FENCING, .step = {
		ON(10000, CUT, 1), AT(10000, SPLIT), ON(19000, KILL_DECIDER, 1),
		ON(20800, NO_QUORUM, 1), AT(20800, END) } } },
	{ "killed-twice", ONE, { .step = {
		ON(8000, KILL, 2), ON(14000, START, 2), ON(14020, KILL, 2), AT(30000, END) } } },
	{ "joins-and-stops-at-once", TWO, { .step = {
		ON(1, POWER_OFF, 1), ON(5000, POWER_ON, 1), WITH(5000, STALL_SERVICE, 2, 1000),
		ON(5700, STEADY, 2), ON(5700, STOP, 1), ON(7000, COROSYNC_STOP, 1), AT(9000, END) } } },
	{ "stock-wins-against-silence", TWO, { .stock[1] = true, .step = {
		ON(20000, CUT, 1), AT(20000, SPLIT), AT(35000, END) } } },
	{ "stock-dies", TWO, { .stock[0] = true, .step = {
		ON(19000, STEADY, 2), ON(20000, POWER_OFF, 1), AT(32500, END) } } },
	{ "stock-survives", ONE, { .stock[0] = true, .step = {
		ON(19000, STEADY, 1), ON(20000, POWER_OFF, 2), AT(32500, END) } } },
	{ "beside-stock-short-outage", TWO, { .stock[0] = true, .step = {
		ON(19000, STEADY, 2), ON(20000, POWER_OFF, 1),
		ON(40000, CUT, 2), ON(47000, MEND, 2), AT(60000, END) } } },
	{ "beside-stock-long-outage", TWO, { .stock[1] = true, .step = {
		AT(20000, SPLIT), ON(60000, CUT, 1), AT(73000, END) } } },
	{ "fencing-ends-beside-stock", TWO, { FENCING, .stock[1] = true, .step = {
		AT(20000, SPLIT), WITH(30000, FENCES, 1, 0), ON(35000, CUT, 1), AT(50000, END) } } },
	{ "unknown-stock-takes-over", TWO, { .stock[1] = true, .step = {
		ON(1, POWER_OFF, 2), AT(1, SPLIT), ON(47000, POWER_ON, 2), ON(57000, CUT, 1),
		AT(70000, END) } } },
	{ "lms-stock-comes-second", BOTH, { .stock[1] = true, .lms = true, .step = {
		ON(1, POWER_OFF, 2), ON(47000, STEADY, 1), ON(47000, POWER_ON, 2), AT(67000, END) } } },
	{ "lms-in", TWO, { .stock = { true, true }, .lms = true, .step = {
		ON(5000, STEADY, 2), ON(5000, SWAP, 1), ON(5000, STOP, 1), ON(5500, START, 1),
		ON(15000, SWAP, 2), ON(15000, STOP, 2), ON(15500, START, 2), ON(19000, POWER_OFF, 1),
		AT(26500, END) } } },
	{ "lms-out", BOTH, { .lms = true, .step = {
		ON(5000, SWAP, 1), ON(5000, STOP, 1), ON(6500, START, 1), AT(24000, END) } } },
	{ "fresh-check", TWO, { CHECKS(14000), .token_ms = 1000, .step = {
		WITH(5000, WEIGHT, 1, 1), ON(29000, STEADY, 2), CLIENTLESS(1), ON(46000, NO_VOTE, 1),
		AT(46000, END) } } },
	{ "quick-check-delays-nothing", TWO, { CHECKS(1000), .step = {
		ON(29000, STEADY, 2), CLIENTLESS(1), ON(36900, NO_VOTE, 1), AT(36900, END) } } },
	{ "fresh-check-beside-stock", TWO, { CHECKS(5000), .stock[1] = true, .step = {
		ON(29000, STEADY, 2), WITH(29000, STALL_SERVICE, 1, 20000), WITH(29000, LATE_RING, 1, 2000),
		CLIENTLESS(1), ON(45000, NO_VOTE, 1), AT(45000, END) } } },
	{ "death-waits-for-no-check", TWO, { CHECKS(14000), .step = {
		ON(29000, STEADY, 2), ON(30000, POWER_OFF, 1), AT(36800, END) } } },
	{ "checks-hang", TWO, { CHECKS(900000), .step = {
		WITH(5000, WEIGHT, 2, 1), ON(29000, STEADY, 2), AT(30000, SPLIT), AT(55000, END) } } },
	{ "dies-while-checking", TWO, { FENCING, CHECKS(14000), .step = {
		ON(29000, STEADY, 2), AT(30000, SPLIT), ON(38000, POWER_OFF, 1), AT(44500, END) } } },
	{ "killed-while-checking", TWO, { CHECKS(14000), .step = {
		AT(30000, SPLIT), ON(40000, KILL, 1), ON(54000, NO_VOTE, 2), ON(54000, NO_QUORUM, 1),
		AT(57000, END) } } },
	{ "server-restarts-in-the-checks", TWO, { FENCING, CHECKS(6000), .step = {
		ON(29000, STEADY, 2), CLIENTLESS(1), AT(37000, SERVER_OFF), AT(38000, SERVER_ON),
		ON(60000, NO_VOTE, 1), AT(60000, END) } } },
	{ "unfit-rival-boots", TWO, { FENCING, CHECKS(5000), .step = {
		WITH(1, FIT, 1, 0), WITH(1, FIT, 2, 0), LAST_NODE, AT(18000, SPLIT),
		ON(30000, POWER_ON, 1), AT(60000, END) } } },
	{ "boots-before-the-new-ring", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1), AT(10000, SPLIT), ON(14000, POWER_ON, 1),
		AT(40000, END) } } },
	{ "boots-while-the-survivor-checks", TWO, { FENCING, CHECKS(5000), .step = {
		ON(29000, STEADY, 2), ON(30000, POWER_OFF, 1), AT(30000, SPLIT), ON(31000, POWER_ON, 1),
		AT(60000, END) } } },
	{ "restarts-while-the-ring-breaks", ONE, { FENCING, .step = {
		WITH(5000, WEIGHT, 1, 1), ON(19000, STEADY, 1), AT(20000, SPLIT), ON(22000, STOP, 1),
		ON(23200, START, 1), AT(50000, END) } } },
	{ "unfit-holder-restarts", TWO, { FENCING, .checks = true, .step = {
		WITH(1, FIT, 1, 0), WITH(1, FIT, 2, 0), RIVAL, ON(30000, STOP, 2), ON(31000, START, 2),
		AT(50000, SERVER_OFF), ON(50000, CUT, 2), AT(51000, SERVER_ON), ON(54000, MEND, 2),
		AT(110000, END) } } },
	{ "decree-restarts", TWO, { .step = {
		DECREE, ON(31000, STEADY, 2), ON(40000, KILL_DECIDER, 2), ON(50000, STOP, 2),
		ON(50300, START, 2), AT(200000, END) } } },
	{ "decree-in-silence", TWO, { FENCING, .step = {
		ON(9000, STEADY, 2), ON(10000, CUT, 2), ON(10000, POWER_OFF, 1), ON(19000, ALONE, 2),
		AT(100000, END) } } },
	{ "decree-ends-with-corosync", NOBODY, { .step = {
		DECREE, ON(40000, COROSYNC_STOP, 2), ON(41000, COROSYNC_START, 2), AT(60000, END) } } },
	{ "decree-ends-with-server", NOBODY, { .step = {
		DECREE, AT(40000, SERVER_ON), AT(110000, SERVER_OFF), AT(160000, END) } } },
	{ "decree-ends-with-visit", NOBODY, { .step = {
		DECREE, ON(40000, POWER_ON, 1), AT(45000, SHATTER), AT(80000, END) } } },
	{ "decree-misses-visit", NOBODY, { .step = {
		DECREE, ON(35000, KILL, 2), ON(50000, POWER_ON, 1), AT(60000, SPLIT),
		ON(80000, START, 2), AT(100000, END) } } },
	{ "decree-beside-stock", BOTH, { .stock = { true, false }, .step = {
		DECREE, ON(31000, STEADY, 2), ON(40000, POWER_ON, 1), AT(45000, SERVER_ON),
		AT(100000, END) } } },
	{ "decree-waits-for-holder", TWO, { .step = {
		LAST_NODE, AT(20000, SPLIT), ON(20000, CUT, 2), ON(21000, POWER_ON, 1),
		ON(36000, ALONE, 1), ON(40000, ALONE, 1), AT(44000, END) } } },
	{ "decree-waits-after-boot", ONE, { .step = {
		ON(10000, POWER_OFF, 1), AT(30000, SPLIT), AT(30000, SERVER_OFF),
		ON(31000, POWER_ON, 1), ON(40000, ALONE, 1), ON(60000, NO_VOTE, 1),
		ON(80000, ALONE, 1), AT(85000, END) } } },
	{ "decree-keeps-server", TWO, { .step = {
		DECREE, ON(31000, STEADY, 2), AT(35000, SPLIT), AT(36000, SERVER_ON),
		ON(50000, POWER_ON, 1), AT(150000, END) } } },
	{ "decree-yields", ONE, { .checks = true, .step = {
		DECREE, WITH(31000, FIT, 2, 0), AT(35000, SPLIT), ON(35000, POWER_ON, 1),
		AT(40000, SERVER_ON), AT(150000, END) } } },
	{ "unfit-holder-serves", TWO, { .checks = true, .forgets_active = true, .step = {
		WITH(1, FIT, 1, 0), WITH(1, FIT, 2, 0), WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2),
		AT(10000, SPLIT), AT(30000, END) } } },
	{ "unplugged-twice", ONE, { .step = {
		PULLED(5000, 1), ON(20000, NO_VOTE, 1), WITH(20000, CABLES, 1, PLUGGED), AT(20000, JOIN),
		ON(29000, STEADY, 1), PULLED(30000, 2), AT(42500, END) } } },
	{ "unplugged-switch", TWO, { .step = {
		ON(4000, STEADY, 2), PULLED(5000, 2), WITH(10000, CABLES, 1, UNPLUGGED),
		WITH(20000, CABLES, 1, PLUGGED), AT(40000, END) } } },
	{ "unplugged-other-route", TWO, { .step = {
		ON(4000, STEADY, 2), PULLED(5000, 2), WITH(10000, CABLES, 1, LINKS_DOWN), AT(20000, END) } } },
	{ "unplugged-standby", TWO, { .step = {
		ON(4000, STANDBY, 1), ON(4000, STEADY, 2), PULLED(5000, 2), AT(20000, END) } } },
	{ "unplugged-by-a-death", TWO, { .step = {
		WITH(5000, WEIGHT, 1, 1), ON(9000, STEADY, 2), ON(10000, POWER_OFF, 1),
		WITH(10000, CABLES, 2, UNPLUGGED), AT(17500, END) } } },
	{ "heartbeat-cable", TWO, { .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), WITH(10000, CABLES, 2, LINKS_DOWN),
		AT(10000, SPLIT), AT(20000, END) } } },
	{ "router-fails-over-1", TWO, { GATEWAY, .step = {
		ON(4000, STEADY, 2), SWITCH_FAILS(1), AT(40000, END) } } },
	{ "switch-and-router-reboot-1", ONE, { GATEWAY, .step = {
		ON(4000, STEADY, 1), SWITCH_FAILS(1), WITH(10000, CABLES, 2, LINKS_DOWN),
		AT(40000, END) } } },
	{ "router-fails-over-2", ONE, { GATEWAY, .step = {
		ON(4000, STEADY, 1), SWITCH_FAILS(2), AT(40000, END) } } },
	{ "switch-and-router-reboot-2", TWO, { GATEWAY, .step = {
		ON(4000, STEADY, 2), SWITCH_FAILS(2), WITH(10000, CABLES, 1, LINKS_DOWN),
		AT(40000, END) } } },
	{ "death-takes-all-carriers", TWO, { GATEWAY, .step = {
		SWITCH_FAILS(2), ON(10000, POWER_OFF, 1), AT(40000, END) } } },
	{ "router-reboots", TWO, { .checks = true, .gateway = true, .step = {
		WITH(5000, WEIGHT, 2, 1), ON(9000, STEADY, 2), AT(10000, SPLIT), WITH(20000, FIT, 2, 0),
		AT(40000, END) } } },
};

/* The splits in which any pair of clients must choose as two stock clients do. */
static const struct plan contests[] = {
	{ .step = { AT(20000, SPLIT), AT(40000, END) } },
	{ .checks = true, .step = { AT(20000, SPLIT), AT(40000, END) } },
	{ .checks = true, .step = { AT(20000, SPLIT), WITH(22000, FIT, 1, 0), AT(40000, END) } },
	{ .checks = true, .step = { AT(20000, SPLIT), WITH(22000, FIT, 2, 0), AT(40000, END) } },
	{ .checks = true, .step = {
		AT(20000, SPLIT), WITH(22000, FIT, 1, 0), WITH(22000, FIT, 2, 0), AT(40000, END) } },
	{ .step = {
		ON(20000, POWER_OFF, 1), AT(20000, SPLIT), ON(40000, POWER_ON, 1), AT(90000, END) } },
	{ .step = {
		ON(20000, POWER_OFF, 2), AT(20000, SPLIT), ON(40000, POWER_ON, 2), AT(90000, END) } },
	{ .checks = true, .step = {
		ON(20000, POWER_OFF, 1), AT(20000, SPLIT), WITH(35000, FIT, 2, 0),
		ON(40000, POWER_ON, 1), AT(90000, END) } },
	{ .checks = true, .step = {
		ON(20000, POWER_OFF, 1), AT(20000, SPLIT), ON(40000, POWER_ON, 1), AT(90000, END) } },
	{ .checks = true, .step = {
		ON(20000, POWER_OFF, 2), AT(20000, SPLIT), ON(40000, POWER_ON, 2), AT(90000, END) } },
	{ CHECKS(5000), .step = {
		ON(29000, STEADY, 2), CLIENTLESS(1), ON(50000, NO_VOTE, 1), AT(50000, END) } },
	{ CHECKS(5000), .step = {
		ON(29000, STEADY, 1), CLIENTLESS(2), ON(50000, NO_VOTE, 2), AT(50000, END) } },
};
/* clang-format on */

enum { SETTINGS = 2 * 2 * 3 * 2 };

static const char *run_contest(struct world *w, uint32_t number, uint64_t seed, bool verbose)
{
	static struct plan plan;
	uint32_t voters = NOBODY;

	plan = contests[number / SETTINGS];
	plan.lms = number % 2 != 0;
	plan.forgets_active = number / 2 % 2 != 0;
	plan.tie_breaker = (enum tie_breaker)(number / 4 % 3);
	plan.fences[0] = plan.fences[1] = number / 12 % 2 != 0;
	for (uint32_t qarbds = NOBODY; qarbds <= BOTH; qarbds++) {
		const char *violation;

		plan.stock[0] = (qarbds & ONE) == 0;
		plan.stock[1] = (qarbds & TWO) == 0;
		if (verbose)
			printf("qarbd runs on the nodes of the mask %u\n", qarbds);
		violation = world_run(w, &plan, seed, verbose);
		if (violation != nullptr)
			return violation;
		if (qarbds == NOBODY)
			voters = world_voters(w);
		if (world_voters(w) != voters || voters == NOBODY || voters == BOTH)
			return "another node wins than with two stock clients";
	}
	return nullptr;
}

bool story_run(struct world *w, uint32_t number, uint64_t seed, bool verbose, const char **name,
	       const char **violation)
{
	if (number < ARRAY_SIZE(stories)) {
		*name = stories[number].name;
		*violation = world_run(w, &stories[number].plan, seed, verbose);
		if (*violation == nullptr && stories[number].voters != ANY &&
		    world_voters(w) != stories[number].voters)
			*violation = "other nodes have the vote in the end";
		return true;
	}
	number -= (uint32_t)ARRAY_SIZE(stories);
	if (number >= ARRAY_SIZE(contests) * SETTINGS)
		return false;
	*name = "contest";
	/* Chance has little part in these, and they are many. */
	*violation = seed % 10 == 0 || verbose ? run_contest(w, number, seed, verbose) : nullptr;
	return true;
}
