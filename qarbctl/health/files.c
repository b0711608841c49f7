/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads and judges this node's corosync.conf for the detectors, and finds Pacemaker's files. */
#include "qarbctl/health/files.h"

#include <unistd.h>

#include "cib/fencing/fences_first.h"
#include "client/peer.h"
#include "qarbctl/health/health.h"
#include "qarbctl/shared/ctl.h"

static bool is_read, scores_are_read;

static struct health_file read_file(void)
{
	static struct config_problems problems;
	static struct config_items items;
	static struct config config;
	static char error[CONFIG_LINE_SIZE];
	enum rc rc = corosync_conf_read(CTL_CONFIG, &items, error, sizeof(error));
	struct health_file file = { .items = &items };

	/* That this user may not read the file is no fault of the file. */
	if (rc != RC_OK)
		return (struct health_file){ .error = rc == RC_SYNTAX ? error : nullptr };
	file.has_qarb = config_model_is_supported(&items);
	problems.count = problems.votes = 0;
	if (config_parse(&items, &config, &problems) == RC_OK)
		file.config = &config;
	else if (file.has_qarb && !config_only_votes(&problems))
		file.error = problems.line[0];
	return file;
}

const struct health_file *health_file(void)
{
	static struct health_file file;

	if (!is_read)
		file = read_file();
	is_read = true;
	return &file;
}

bool health_pacemaker_is_installed(void)
{
	return access("/usr/sbin/pacemakerd", F_OK) == 0;
}

/* Pacemaker writes a digest with each CIB that it saves. */
bool health_pacemaker_is_configured(void)
{
	return health_pacemaker_is_installed() && access(FENCES_FIRST_SAVED ".sig", F_OK) == 0;
}

const struct cibscore_kept *health_kept_scores(void)
{
	static struct cibscore_kept kept;

	if (!scores_are_read)
		kept = cibscore_read_kept(FENCES_FIRST_SAVED);
	scores_are_read = true;
	return &kept;
}

void health_file_forget(void)
{
	is_read = scores_are_read = false;
}

bool health_fencer_runs(void)
{
	int32_t pid;

	return peer_find("stonith-ng", &pid) == RC_OK;
}
