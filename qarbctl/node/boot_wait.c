/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The hold blocks Pacemaker's start job, so that the units that follow it wait too. A command must
 * not hang, so qarb-wait.service ends its job, and queues another.
 */
#include "qarbctl/node/boot_wait.h"

#include <signal.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cib/fencing/fences_first.h"
#include "cib/xml.h"
#include "client/controllers.h"
#include "qarbctl/node/conf.h"
#include "qarbctl/node/unit.h"
#include "rules/hold.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

#define BOOT_WAIT_DIR "/run/qarb-wait"
/* It exists while the start is held back. */
#define BOOT_WAIT_REASON BOOT_WAIT_DIR "/reason"
/* Pacemaker's start has been asked for since the boot. */
#define BOOT_WAIT_ASKED "/run/qarb-wait-asked"
/* pacemaker.service has the condition that this file does not exist. */
#define BOOT_WAIT_SKIP "/run/qarb-wait-command/skip"
/* A Pacemaker may have left services, which the next one must be able to stop. */
#define BOOT_WAIT_SERVICES_LEFT "/run/qarb-services-left"
/* The process group of the nodes that are held. */
#define BOOT_WAIT_HELD_GROUP "qarb-ready"

enum {
	BOOT_WAIT_BLOCK_MS = 10000, /* for a command */
	BOOT_WAIT_POLL_MS = 200,
	BOOT_WAIT_GAP_MS = 1000,
	BOOT_WAIT_JOINED_MS = 300000, /* a Pacemaker that has run for so long has joined */
};

struct groups {
	struct cpg_link link;
	bool has_joined; /* the group of the held nodes */
};

static const char *const boot_wait_sentences[] = {
	[HOLD_QUORUM] = "Pacemaker starts when this node has quorum",
	[HOLD_MISSING] = "Pacemaker waits for a missing node, which may have newer data",
	[HOLD_MEMBERS] = ("Pacemaker waits up to five minutes for its start on the other members, "
			  "which may have newer data"),
	[HOLD_NEWER] = ("Pacemaker waits for its start on the other members, because this node "
			"may have older data"),
	[HOLD_SILENT] = ("Pacemaker waits for its start on all other nodes, because qarbd does not "
			 "answer"),
};

/* A hook must go on if systemd does not answer.  returns: "" in that case. */
static const char *property_of(const char *unit, const char *name)
{
	const char *value = unit_ask_property(unit, name);

	return value != nullptr ? value : "";
}

static bool property_is(const char *unit, const char *name, const char *value)
{
	return strcmp(property_of(unit, name), value) == 0;
}

/* If systemctl cannot answer, the hold applies. */
static bool boot_wait_applies(void)
{
	return fences_first_decide(FENCES_FIRST_SAVED).has_roles &&
	       !property_is("qarb-wait", "LoadState", "masked") &&
	       access(BOOT_WAIT_SERVICES_LEFT, F_OK) != 0;
}

static bool qarbd_is_off(void)
{
	const char *state = property_of("qarbd", "ActiveState");

	return strcmp(state, "inactive") == 0 || strcmp(state, "failed") == 0;
}

/* The file may be one that qarbd refuses, so this reads only the keys that it needs.
 * returns: the number of nodes, or 0 unless qarb is the quorum device and cold_start applies. */
static uint32_t awaited_by_configuration(void)
{
	static struct config_problems ignored;
	static struct config c;
	static struct conf f;
	char *text = node_load_conf(CTL_CONFIG);

	conf_begin(&f, text != nullptr ? text : "");
	free(text);
	(void)config_totem(&f.items, &c, &ignored);
	if (conf_has(&f, QARB "cold_start", "any"))
		return 0;
	if (config_find(&f.items, QARB "cold_start") == nullptr &&
	    config_default_cold_start(&f.items) == COLD_START_ANY)
		return 0;
	if (conf_has_slots(&f))
		return c.nodes.count;
	if (!config_suits_qdevice(&f.items) || c.nodes.count > QNETD_NODES_MAX)
		return 0;
	return unit_ask_standin() != UNIT_NO ? c.nodes.count : 0;
}

/* The membership ends with the connection, and so with this process. */
static void follow_readiness(struct groups *g, bool is_ready)
{
	static const struct cpg_name group = { sizeof(BOOT_WAIT_HELD_GROUP) - 1,
					       BOOT_WAIT_HELD_GROUP };
	static cpg_callbacks_t none;

	if (g->has_joined && !is_ready)
		cpg_link_close(&g->link);
	if (g->link.handle == 0) {
		g->has_joined = false;
		(void)cpg_link_open(&g->link, &none);
	}
	if (is_ready && !g->has_joined)
		g->has_joined = cpg_join(g->link.handle, &group) == CS_OK;
}

/* Pacemaker counts the final zero as part of a name. */
static bool group_is(const struct cpg_name *group, const char *name)
{
	size_t length = strnlen(group->value, min_u32(group->length, sizeof(group->value)));

	return length == strlen(name) && memcmp(group->value, name, length) == 0;
}

/* If corosync does not answer, no other node is known to be held or to run Pacemaker. */
static void read_groups(struct cpg_link *link, struct hold_facts *f)
{
	struct cpg_iteration_description_t member;
	cpg_iteration_handle_t all;

	switch (cpg_iteration_initialize(link->handle, CPG_ITERATION_ALL, nullptr, &all)) {
	case CS_OK:
		break;
	case CS_ERR_TRY_AGAIN:
		return;
	default:
		cpg_link_close(link);
		return;
	}
	while (cpg_iteration_next(all, &member) == CS_OK) {
		if (group_is(&member.group, BOOT_WAIT_HELD_GROUP))
			(void)members_add(&f->held, member.nodeid);
		if (group_is(&member.group, CONTROLLERS_GROUP))
			(void)members_add(&f->running, member.nodeid);
		if (group_is(&member.group, CONTROLLERS_STOPPING_GROUP))
			(void)members_add(&f->stopping, member.nodeid);
	}
	(void)cpg_iteration_finalize(all);
}

static enum hold_reason boot_wait_look(struct hold *h, struct groups *groups)
{
	const struct ipc_status *s = local_ask_qarbd();
	struct hold_facts f = { .now_ms = clock_now_ms() };

	if (s != nullptr) {
		f.status = &s->arb;
		f.node_count = s->node_count;
	}
	if (!cpg_link_is_held_back(&groups->link)) {
		follow_readiness(groups, hold_is_ready(h, &f));
		read_groups(&groups->link, &f);
	}
	return hold_look(h, &f);
}

static bool boot_wait_holds(void)
{
	return access(BOOT_WAIT_REASON, F_OK) == 0;
}

static bool boot_wait_end(void)
{
	return node_mark(BOOT_WAIT_REASON, false);
}

/* Even at a stop, systemd runs the next step, which fails while the file exists. */
static void end_at_stop(int)
{
	(void)unlink(BOOT_WAIT_REASON);
	_exit(0);
}

static const char *way_out(enum hold_reason reason)
{
	if (reason == HOLD_QUORUM || reason == HOLD_MISSING)
		return ". If the missing nodes are off and stay off, "
		       "'qarbctl alone --others-are-off' ends the wait";
	if (reason == HOLD_NEWER)
		return ". Start it there. If that is impossible, switch them off, and "
		       "'qarbctl alone --others-are-off' gives up the commits that only they have";
	if (reason == HOLD_SILENT)
		return ". If qarbd cannot be started, 'rm " BOOT_WAIT_REASON "' ends the wait, "
		       "and gives up the commits that only another node has";
	return "";
}

static bool announce(enum hold_reason reason)
{
	(void)printf("%s: see 'qarbctl health'%s\n", boot_wait_sentences[reason], way_out(reason));
	(void)fflush(stdout);
	(void)mkdir(BOOT_WAIT_DIR, 0755);
	return local_write(BOOT_WAIT_REASON, text_make("%s\n", boot_wait_sentences[reason]), 0644);
}

bool boot_wait_run(void)
{
	enum hold_reason reason, announced = HOLD_NONE;
	struct groups groups = {};
	struct hold hold;
	uint32_t awaited;
	bool is_off;

	if (!boot_wait_applies())
		return boot_wait_end();
	awaited = awaited_by_configuration();
	is_off = qarbd_is_off();
	/* With a file that qarbd refuses, the stand-in may have become corosync-qdevice. */
	if (is_off && (awaited == 0 || unit_runs(UNIT_ORIGINAL)))
		return boot_wait_end();
	hold = hold_begin(clock_now_ms(), awaited, is_off);
	(void)signal(SIGTERM, end_at_stop);
	while ((reason = boot_wait_look(&hold, &groups)) != HOLD_NONE) {
		/* If the file goes, an administrator has ended the hold. */
		if (announced != HOLD_NONE && !boot_wait_holds())
			break;
		if (reason != announced && !announce(reason))
			break;
		announced = reason;
		clock_sleep_ms(BOOT_WAIT_POLL_MS);
	}
	return boot_wait_end();
}

/* A restart reruns the job for which the command waits. With the file, that job is skipped, which
 * counts as a success. */
static bool skip_start(void)
{
	return node_mark(BOOT_WAIT_SKIP, true) &&
	       LOCAL_RUN("systemctl", "--job-mode=ignore-dependencies", "restart", "pacemaker");
}

static bool requeue_start(void)
{
	/* The next command of a script must not join the new job while this unit still runs. */
	clock_sleep_ms(BOOT_WAIT_GAP_MS);
	/* These starts must not count for the start limit. */
	(void)LOCAL_ASK("systemctl", "reset-failed", "pacemaker");
	/* That mode lets a stop win which has just been ordered. */
	return node_mark(BOOT_WAIT_SKIP, false) &&
	       LOCAL_RUN("systemctl", "--no-block", "--job-mode=fail", "start", "pacemaker");
}

bool boot_wait_free_command(bool booting)
{
	uint64_t held_ms = clock_now_ms();

	/* This unit was restarted between the two jobs. */
	if (access(BOOT_WAIT_SKIP, F_OK) == 0)
		return requeue_start();
	if (access(BOOT_WAIT_ASKED, F_OK) != 0) {
		(void)node_mark(BOOT_WAIT_ASKED, true);
		if (booting && property_is("pacemaker", "UnitFileState", "enabled"))
			return true;
	}
	while (property_of("pacemaker", "Job")[0] >= '1') {
		if (!boot_wait_holds())
			held_ms = clock_now_ms();
		else if (clock_now_ms() >= held_ms + BOOT_WAIT_BLOCK_MS)
			return skip_start() && requeue_start();
		clock_sleep_ms(BOOT_WAIT_POLL_MS);
	}
	return true;
}

/* in: event, "Start" or "Exit" of the unit's main process. */
static uint64_t unit_time_us(const char *unit, const char *event)
{
	const char *name = text_make("ExecMain%sTimestampMonotonic", event);

	return strtoull(property_of(unit, name), nullptr, 10);
}

bool boot_wait_note_end(const char *exit_status)
{
	uint64_t start_us = unit_time_us("pacemaker", "Start");

	/* The start has ended before Pacemaker ran. */
	if (exit_status == nullptr)
		return boot_wait_end();
	/* A Pacemaker that has lost its corosync stops nothing, and still exits with 0. */
	if (!cibvalue_is(exit_status, "0") || !property_is("corosync", "ActiveState", "active") ||
	    unit_time_us("corosync", "Start") > start_us)
		return node_mark(BOOT_WAIT_SERVICES_LEFT, true);
	/* So does one that has not joined. What an earlier one has left is then still there. */
	if (unit_time_us("pacemaker", "Exit") < start_us + BOOT_WAIT_JOINED_MS * UINT64_C(1000))
		return true;
	return node_mark(BOOT_WAIT_SERVICES_LEFT, false);
}

const char *boot_wait_reason(void)
{
	static char line[256];

	return smallfile_read_line(BOOT_WAIT_REASON, line, sizeof(line)) ? line : nullptr;
}

bool boot_wait_give_up(void)
{
	return node_mark(WENT_ON_PATH, true) && boot_wait_end();
}
