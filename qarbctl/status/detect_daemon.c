/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds out why qarbd gives no status, from corosync.conf and from corosync. */
#include <string.h>
#include <unistd.h>

#include "config/confile.h"
#include "qarbctl/change/change.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/shared/ctl.h"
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

void detect_no_status(struct health *h, const struct ctl_reply *reply)
{
	bool stopped = reply->exit_code == COMMAND_NOT_RUNNING;
	const char *unit = access(PACEMAKER_PROGRAM, F_OK) == 0 ? "pacemaker" : "corosync";

	if (reply->other_version)
		PROBLEM_RAISE(h, OTHER_VERSION, 0);
	else if (change_is_unfinished() && corosync_runs())
		PROBLEM_RAISE(h, CHANGE_UNFINISHED, 0);
	else if ((stopped || reply->waits) && check_file(h))
		return;
	else if ((stopped || reply->waits) && !corosync_runs())
		PROBLEM_RAISE(h, NO_COROSYNC, .value = unit);
	else if (stopped)
		PROBLEM_RAISE(h, NO_QARBD, 0);
	else
		PROBLEM_RAISE(h, NO_STATUS, .detail = reply->message);
}
