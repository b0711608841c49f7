/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out why qarbd gives no status, from corosync.conf and from corosync. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/qdevice.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/node/boot_wait.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/unfinished.h"
#include "qarbctl/node/unit.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/shared/quorumstate.h"

static bool corosync_runs(void)
{
	struct disk_ring ring;

	return disk_ring_ask(0, &ring) == RC_OK || ring.runs || ring.silent;
}

static bool is_too_large_for_qnetd(const struct config_items *items)
{
	return config_find(items, text_make("nodelist.node.%d.nodeid", QNETD_NODES_MAX)) != nullptr;
}

/* With a qnetd, the file is the same for both programs. */
static bool belongs_to_qdevice(const struct health_file *file)
{
	if (file->items == nullptr || !config_suits_qdevice(file->items))
		return false;
	return is_too_large_for_qnetd(file->items) || qdevice_is_locked(QDEVICE_DIR) ||
	       unit_ask_standin() == UNIT_NO;
}

static void raise_not_set_up(struct health *h, const struct config_items *items)
{
	struct problem_facts facts = {};

	if (is_too_large_for_qnetd(items))
		facts.value =
			" with a witness or a disk, because qarb uses a qnetd only for two nodes";
	problem_raise(h, PROBLEM_NOT_SET_UP, &facts);
}

/* returns: whether a problem was raised. A file that may not be read gives none. */
static bool check_file(struct health *h)
{
	const struct health_file *file = health_file();

	if (belongs_to_qdevice(file))
		raise_not_set_up(h, file->items);
	else if (file->error != nullptr)
		PROBLEM_RAISE(h, CONFIG_INVALID, .detail = file->error);
	else if (file->items != nullptr && !file->has_qarb)
		PROBLEM_RAISE(h, NO_ARBITER, 0);
	else
		return false;
	return true;
}

struct others {
	const char *missing;		 /* the names of the nodes that are not members, or "" */
	const char *voter;		 /* a member for which a quorum device votes, or nullptr */
	const struct health_node *taker; /* a member that runs alone, or nullptr */
};

/* Does a member have more votes than entry i of this node's list gives it? */
static bool has_taken_votes(const struct config_items *items, uint32_t i, uint32_t node_id)
{
	const char *listed = config_find(items, text_make("nodelist.node.%u.quorum_votes", i));

	if (listed == nullptr)
		listed = config_find(items, "quorum.votes");
	return quorumstate_of(node_id).votes >
	       (listed != nullptr ? strtoul(listed, nullptr, 10) : 1);
}

/* During a change the file may be one that qarbd would refuse, so only the node list is read. */
static struct others ask_about_others(void)
{
	static struct health_node taker;
	const struct config_items *items = health_file()->items;
	struct others o = { .missing = "" };

	if (items == nullptr)
		return o;
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const char *text = config_find(items, text_make("nodelist.node.%u.nodeid", i));
		const char *name = config_find(items, text_make("nodelist.node.%u.name", i));
		uint32_t id = text != nullptr ? (uint32_t)strtoul(text, nullptr, 10) : 0;
		struct disk_ring ring;

		if (id == 0 || disk_ring_ask(id, &ring) != RC_OK)
			continue;
		name = name != nullptr ? text_make("%s", name) : text_make("node %u", id);
		if (!ring.joined)
			o.missing = o.missing[0] != 0 ? text_make("%s and %s", o.missing, name)
						      : name;
		else if (o.voter == nullptr && quorumstate_of(id).device_votes)
			o.voter = name;
		if (ring.joined && has_taken_votes(items, i, id)) {
			taker.node_id = id;
			(void)snprintf(taker.name, sizeof(taker.name), "%s", name);
			o.taker = &taker;
		}
	}
	return o;
}

/* A change stops qarbd on all nodes. If a node dies then, the others may lose quorum, or end the
 * change without it. */
static void check_change(struct health *h)
{
	struct quorumstate quorum = quorumstate_of(0);
	struct others others = { .missing = "" };

	if (quorum.answers)
		others = ask_about_others();
	if (others.voter == nullptr && others.taker != nullptr)
		PROBLEM_RAISE(h, ALONE, .node = others.taker);
	if (others.voter != nullptr && !quorum.device_votes)
		PROBLEM_RAISE(h, CHANGE_BEHIND, .value = others.voter);
	else if (others.missing[0] != 0 && access(NODE_SAVED_ABSENT, F_OK) != 0)
		PROBLEM_RAISE(h, CHANGE_STRANDED, .value = others.missing);
	else
		PROBLEM_RAISE(h, CHANGE_UNFINISHED, 0);
	if (quorum.answers && !quorum.quorate)
		PROBLEM_RAISE(h, NO_QUORUM, .detail = "this node has no quorum");
}

/* returns: the arguments with which `systemctl unmask` frees qarbd, or nullptr without a mask. */
static const char *unmask_arguments(void)
{
	const char *state = unit_ask_property("qarbd", "UnitFileState");

	if (state != nullptr && strcmp(state, "masked") == 0)
		return "qarbd";
	if (state != nullptr && strcmp(state, "masked-runtime") == 0)
		return "--runtime qarbd";
	return nullptr;
}

static void raise_stopped(struct health *h)
{
	const char *arguments = unmask_arguments();

	if (arguments != nullptr)
		h->unmask = text_make(
			"unless qarbd is masked on purpose, run 'systemctl unmask %s', and then ",
			arguments);
	PROBLEM_RAISE(h, NO_QARBD, .detail = boot_wait_reason());
}

void detect_no_status(struct health *h, const struct ctl_reply *reply)
{
	bool stopped = reply->exit_code == COMMAND_NOT_RUNNING;
	const char *unit = health_pacemaker_is_installed() ? "pacemaker" : "corosync";

	if (reply->other_version)
		PROBLEM_RAISE(h, OTHER_VERSION, 0);
	else if (unfinished_exists() && corosync_runs())
		check_change(h);
	else if ((stopped || reply->waits) && check_file(h))
		return;
	else if ((stopped || reply->waits) && !corosync_runs())
		PROBLEM_RAISE(h, NO_COROSYNC, .value = unit);
	else if (stopped)
		raise_stopped(h);
	else
		PROBLEM_RAISE(h, NO_STATUS, .detail = reply->message);
}
