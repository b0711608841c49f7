/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Without quorum, Pacemaker can only stop what it finds. A database that has crashed fails that
 * stop, so its node would fence itself at each boot. And after a power cut, a standby that lagged
 * must not be promoted only because it boots faster than the primary.
 *
 * Only the first seconds of the wait block Pacemaker's start job. Then systemd skips that job, so
 * that the boot or `pcs cluster start` can end, and this process starts Pacemaker later.
 */
#include "qarbctl/node/boot_wait.h"

#include <corosync/cpg.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "cib/fencing/fences_first.h"
#include "cib/property.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/status/text.h"
#include "sys/clock.h"
#include "sys/notify.h"
#include "sys/smallfile.h"

/* pacemaker.service has the condition that this file does not exist. */
#define BOOT_WAIT_REASON "/run/qarb-wait/reason"
/* A Pacemaker may have left services, which the next one must be able to stop. */
#define BOOT_WAIT_SERVICES_LEFT "/run/qarb-services-left"
/* The ID of the awaited node. The arbiter forgets it as soon as this node has the vote, and a qnetd
 * never knows it. */
#define BOOT_WAIT_PRIMARY STATE_DIR "/" AWAITED_PRIMARY_FILE
/* A node that boots later learns that ID from a process group of corosync: it follows this name. */
#define BOOT_WAIT_GROUP "qarb-wait-"
/* The nodes whose Pacemaker waits for nothing but this process. */
#define BOOT_WAIT_READY_GROUP "qarb-ready"

enum {
	BOOT_WAIT_BLOCK_MS = 10000,
	BOOT_WAIT_PRIMARY_MS = 300000,
	BOOT_WAIT_SILENCE_MS = 30000, /* a qarbd that is silent for longer does not just restart */
	BOOT_WAIT_POLL_MS = 500,
	BOOT_WAIT_JOINED_MS = 300000, /* a Pacemaker that has run for so long has joined */
};

enum awaited { AWAITS_NOTHING, AWAITS_QUORUM, AWAITS_PRIMARY, AWAITS_MEMBER };

struct boot_wait {
	uint64_t begin_ms;
	uint64_t answered_ms; /* the last status of qarbd */
	uint32_t primary_id;  /* 0: none */
	uint32_t joined_id;   /* in the name of the group that this process has joined */
	const char *primary_name;
	cpg_handle_t ready; /* 0: not in BOOT_WAIT_READY_GROUP */
	bool is_pair;
	enum awaited held_for;	/* in BOOT_WAIT_REASON */
	enum awaited announced; /* in the log */
};

static bool cib_has_roles(xmlHashTable *ids, const xmlNode *configuration)
{
	const xmlNode *resources = cibxml_child(configuration, "resources");

	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		if (cibxml_is(n, "master") ||
		    cibvalue_number(cibxml_attribute(n, "promoted-max"), 0) > 0)
			return true;
		if (cibxml_is(n, "clone") &&
		    cibvalue_truth(cibxml_meta(ids, configuration, n, "promotable", nullptr)) == 1)
			return true;
	}
	return false;
}

static bool cib_needs_the_wait(void)
{
	xmlNode *cib = cibxml_read(FENCES_FIRST_SAVED);
	const xmlNode *configuration = cibxml_child(cib, "configuration");
	xmlHashTable *ids = cibxml_index(configuration);
	const char *policy = cibproperty_get(ids, configuration, "no-quorum-policy").value;
	bool needed = cib_has_roles(ids, configuration) && !cibvalue_is(policy, "ignore");

	xmlHashFree(ids, nullptr);
	cibxml_free(cib);
	return needed;
}

static bool boot_wait_applies(void)
{
	return cib_needs_the_wait() && unit_has("qarbd", "ActiveState", "active") &&
	       unit_has("pacemaker", "ActiveState", "inactive") &&
	       access(BOOT_WAIT_SERVICES_LEFT, F_OK) != 0;
}

/* returns: what follows the prefix in the name of a process group of any member, or nullptr. */
static const char *group_find(const char *prefix)
{
	const char *line = LOCAL_ASK("corosync-cpgtool") ? strstr(local_output, prefix) : nullptr;

	if (line == nullptr || line == local_output || line[-1] != '\n')
		return nullptr;
	return line + strlen(prefix);
}

static struct cpg_name group_named(const char *name)
{
	struct cpg_name group = {};

	group.length = (uint32_t)snprintf(group.value, sizeof(group.value), "%s", name);
	return group;
}

/* The membership ends with this process. returns: its handle, or 0. */
static cpg_handle_t group_join(const char *name)
{
	static cpg_callbacks_t none;
	const struct cpg_name group = group_named(name);
	cpg_handle_t handle = 0;

	if (cpg_initialize(&handle, &none) == CS_OK && cpg_join(handle, &group) == CS_OK)
		return handle;
	(void)cpg_finalize(handle);
	return 0;
}

/* If that fails, other nodes only wait less. */
static void share_primary(struct boot_wait *w)
{
	static cpg_handle_t handle;

	if (w->joined_id == w->primary_id)
		return;
	(void)cpg_finalize(handle);
	handle = group_join(text_make(BOOT_WAIT_GROUP "%u", w->primary_id));
	if (handle != 0)
		w->joined_id = w->primary_id;
}

/* A member's Pacemaker can start much later than its corosync, as when it waits for the time. */
static bool members_are_ready(struct boot_wait *w, const struct ipc_status *s)
{
	const struct members *members = &s->arb.view.members;
	struct cpg_name group = group_named(BOOT_WAIT_READY_GROUP);
	struct cpg_address list[CPG_MEMBERS_MAX];
	struct members ready = {};
	int count = CPG_MEMBERS_MAX;

	if (cpg_membership_get(w->ready, &group, list, &count) != CS_OK) {
		(void)cpg_finalize(w->ready);
		w->ready = 0;
		count = 0;
	}
	(void)members_add(&ready, s->arb.node_id);
	for (int i = 0; i < count; i++)
		(void)members_add(&ready, list[i].nodeid);
	for (uint32_t i = 0; i < members->count; i++)
		if (!members_contain(&ready, members->node_id[i]))
			return false;
	return true;
}

static uint32_t find_primary(const struct boot_wait *w, const struct ipc_status *s)
{
	const char *awaited_by_others;

	/* That is newer than the record of an earlier boot. */
	if (s->arb.last_primary != 0)
		return s->arb.last_primary;
	if (w->primary_id != 0 || !s->arb.quorate)
		return w->primary_id;
	awaited_by_others = group_find(BOOT_WAIT_GROUP);
	return awaited_by_others != nullptr ? (uint32_t)strtoul(awaited_by_others, nullptr, 10) : 0;
}

static void note_primary(struct boot_wait *w, const struct ipc_status *s)
{
	uint32_t primary_id = find_primary(w, s);

	if (primary_id == 0)
		return;
	if (primary_id != w->primary_id)
		(void)local_write(BOOT_WAIT_PRIMARY, text_make("%u\n", primary_id), 0644);
	if (primary_id != w->primary_id || w->primary_name == nullptr)
		w->primary_name = text_make("%s", status_node_called(s, primary_id));
	w->primary_id = primary_id;
	share_primary(w);
}

static bool may_await_nodes(const struct boot_wait *w, const struct ipc_status *s)
{
	/* With a qnetd, nobody has chosen that value: there is no other. */
	if (policy_has_slots(&s->arb.policy) && s->arb.policy.cold_start == COLD_START_ANY)
		return false;
	if (s->arb.alone || clock_now_ms() - w->begin_ms >= BOOT_WAIT_PRIMARY_MS)
		return false;
	/* A Pacemaker that runs decides anyway, and delays services until this node has joined. */
	return group_find("crmd") == nullptr;
}

static bool primary_may_be_missing(const struct boot_wait *w, const struct ipc_status *s)
{
	if (s->arb.view.members.count >= s->node_count)
		return false;
	if (w->primary_id != 0)
		return !members_contain(&s->arb.view.members, w->primary_id);
	if (!policy_has_slots(&s->arb.policy))
		return false;
	/* Two of three nodes have quorum before they have read the arbiter. */
	return s->arb.adopt_at_ms == 0 && !status_current(s) &&
	       clock_now_ms() - w->begin_ms < BOOT_WAIT_BLOCK_MS;
}

static enum awaited boot_wait_look(struct boot_wait *w)
{
	const struct ipc_status *s = local_ask_qarbd();

	if (s == nullptr)
		return clock_now_ms() < w->answered_ms + BOOT_WAIT_SILENCE_MS ? AWAITS_QUORUM
									      : AWAITS_NOTHING;
	w->answered_ms = clock_now_ms();
	w->is_pair = s->node_count == 2;
	if (w->ready == 0)
		w->ready = group_join(BOOT_WAIT_READY_GROUP);
	note_primary(w, s);
	if (!s->arb.quorate)
		return AWAITS_QUORUM;
	if (!may_await_nodes(w, s))
		return AWAITS_NOTHING;
	if (primary_may_be_missing(w, s))
		return AWAITS_PRIMARY;
	return members_are_ready(w, s) ? AWAITS_NOTHING : AWAITS_MEMBER;
}

static const char *boot_wait_sentence(const struct boot_wait *w, enum awaited awaited)
{
	uint64_t left_ms = w->begin_ms + BOOT_WAIT_PRIMARY_MS - clock_now_ms();
	time_t end = time(nullptr) + (time_t)(left_ms / 1000);
	char until[16] = "";
	struct tm local;

	if (awaited == AWAITS_QUORUM)
		return "Pacemaker starts when this node has quorum, which the recovery of a "
		       "database needs";
	if (localtime_r(&end, &local) != nullptr)
		(void)strftime(until, sizeof(until), "%H:%M:%S", &local);
	if (awaited == AWAITS_MEMBER)
		return text_make("Pacemaker waits until %s for its start on the other members, "
				 "which may have newer data",
				 until);
	return text_make("Pacemaker waits until %s for %s, which may have newer data", until,
			 w->primary_name != nullptr ? w->primary_name : "a missing node");
}

static bool boot_wait_holds(void)
{
	return access(BOOT_WAIT_REASON, F_OK) == 0;
}

/* The file outlasts a crash of this process, so that Pacemaker does not start then. */
static bool boot_wait_hold(struct boot_wait *w, enum awaited awaited)
{
	w->held_for = awaited;
	return local_write(BOOT_WAIT_REASON, text_make("%s\n", boot_wait_sentence(w, awaited)),
			   0644);
}

static void boot_wait_announce(struct boot_wait *w, enum awaited awaited)
{
	static const char way_out[] = ". If the missing nodes are off and stay off, "
				      "'qarbctl alone --others-are-off' ends the wait";

	(void)printf("%s: see 'qarbctl health'%s\n", boot_wait_sentence(w, awaited),
		     awaited == AWAITS_MEMBER ? "" : way_out);
	(void)fflush(stdout);
	w->announced = awaited;
}

static void release_job(void)
{
	while (!notify_ready())
		clock_sleep_ms(BOOT_WAIT_POLL_MS);
}

static void boot_wait_wait(struct boot_wait *w)
{
	char *recorded = node_load(BOOT_WAIT_PRIMARY);
	enum awaited awaited;

	w->primary_id = (uint32_t)strtoul(recorded != nullptr ? recorded : "0", nullptr, 10);
	free(recorded);
	while ((awaited = boot_wait_look(w)) != AWAITS_NOTHING) {
		/* Somebody has called boot_wait_end(). */
		if (w->held_for != AWAITS_NOTHING && !boot_wait_holds())
			return;
		if (awaited != w->held_for && !boot_wait_hold(w, awaited))
			return;
		if (awaited != w->announced && clock_now_ms() >= w->begin_ms + BOOT_WAIT_BLOCK_MS) {
			boot_wait_announce(w, awaited);
			release_job();
		}
		clock_sleep_ms(BOOT_WAIT_POLL_MS);
	}
}

bool boot_wait_run(void)
{
	struct boot_wait w = { .begin_ms = clock_now_ms(), .answered_ms = clock_now_ms() };
	bool good = true;

	if (boot_wait_holds() || boot_wait_applies()) {
		boot_wait_wait(&w);
		/* That mode lets a stop win which has just been ordered. */
		good = boot_wait_end() && LOCAL_RUN("systemctl", "--no-block", "--job-mode=fail",
						    "start", "pacemaker");
	}
	/* The power can fail again before the promotion. In a pair the record stays true until this
	 * node is the primary, and then qarbd removes it. */
	if (!w.is_pair)
		(void)node_mark(BOOT_WAIT_PRIMARY, false);
	release_job();
	return good;
}

/* in: event, "Start" or "Exit" of the unit's main process. */
static uint64_t unit_time_us(const char *unit, const char *event)
{
	const char *name = text_make("ExecMain%sTimestampMonotonic", event);

	return strtoull(unit_property(unit, name), nullptr, 10);
}

bool boot_wait_note_end(const char *exit_status)
{
	uint64_t start_us = unit_time_us("pacemaker", "Start");

	/* A Pacemaker that has lost its corosync stops nothing, and still exits with 0. */
	if (!cibvalue_is(exit_status, "0") || !unit_has("corosync", "ActiveState", "active") ||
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

bool boot_wait_end(void)
{
	return node_mark(BOOT_WAIT_REASON, false);
}
