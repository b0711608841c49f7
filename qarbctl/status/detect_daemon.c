/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out why qarbd gives no status, from corosync.conf and from corosync. */
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/confile.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/outdated.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/shared/ctl.h"
#include "qarbctl/shared/quorumstate.h"
#include "qarbctl/status/health.h"

#define PACEMAKER_PROGRAM "/usr/sbin/pacemakerd"

static bool corosync_runs(void)
{
	struct disk_ring ring;

	return disk_ring_ask(0, &ring) == RC_OK || ring.runs || ring.silent;
}

/* returns: whether a problem was raised. A file that may not be read gives none. */
static bool check_file(struct health *h)
{
	static struct config_problems problems;
	static struct config_items items;
	static struct config config;
	char error[CONFIG_LINE_SIZE];
	enum rc rc = confile_read(CTL_CONFIG, &items, error, sizeof(error));
	const char *model = config_find(&items, "quorum.device.model");

	problems.count = problems.votes = 0;
	if (rc == RC_SYNTAX)
		PROBLEM_RAISE(h, CONFIG_INVALID, .detail = error);
	else if (rc != RC_OK)
		return false;
	else if (model == NULL || strcmp(model, "qarb") != 0)
		PROBLEM_RAISE(h, NO_ARBITER, 0);
	else if (config_parse(&items, &config, &problems) != RC_OK && !config_only_votes(&problems))
		PROBLEM_RAISE(h, CONFIG_INVALID, .detail = problems.line[0]);
	else
		return false;
	return true;
}

/* returns: the names of the nodes that are not members, or "". During a change the file may be
 * one that qarbd would refuse, so only the node list is read. */
static const char *missing_nodes(void)
{
	static struct config_items items;
	char error[CONFIG_LINE_SIZE];
	const char *names = "";

	if (confile_read(CTL_CONFIG, &items, error, sizeof(error)) != RC_OK)
		return "";
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const char *id = config_find(&items, status_text("nodelist.node.%u.nodeid", i));
		const char *name = config_find(&items, status_text("nodelist.node.%u.name", i));
		struct disk_ring ring;

		if (id == NULL || disk_ring_ask((uint32_t)strtoul(id, NULL, 10), &ring) != RC_OK ||
		    ring.joined)
			continue;
		names = status_text("%s%s%s", names, names[0] != 0 ? " and " : "",
				    name != NULL ? name : status_text("node %s", id));
	}
	return names;
}

/* A change stops qarbd on all nodes. If a node dies then, the others may lose quorum. */
static void check_change(struct health *h)
{
	const char *missing = access(NODE_SAVED_ABSENT, F_OK) != 0 ? missing_nodes() : "";
	struct quorumstate quorum = quorumstate_ask();

	if (missing[0] != 0)
		PROBLEM_RAISE(h, CHANGE_STRANDED, .value = missing);
	else
		PROBLEM_RAISE(h, CHANGE_UNFINISHED, 0);
	if (quorum.answers && !quorum.quorate)
		PROBLEM_RAISE(h, NO_QUORUM, .detail = "this node has no quorum");
}

void detect_no_status(struct health *h, const struct ctl_reply *reply)
{
	bool stopped = reply->exit_code == COMMAND_NOT_RUNNING;
	const char *unit = access(PACEMAKER_PROGRAM, F_OK) == 0 ? "pacemaker" : "corosync";

	if (reply->other_version)
		PROBLEM_RAISE(h, OTHER_VERSION, 0);
	else if (change_is_unfinished() && corosync_runs())
		check_change(h);
	else if ((stopped || reply->waits) && check_file(h))
		return;
	else if ((stopped || reply->waits) && !corosync_runs())
		PROBLEM_RAISE(h, NO_COROSYNC, .value = unit);
	else if (stopped)
		PROBLEM_RAISE(h, NO_QARBD, 0);
	else
		PROBLEM_RAISE(h, NO_STATUS, .detail = reply->message);
}
