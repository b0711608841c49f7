/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/maintenance.h"

#include <string.h>
#include <strings.h>

#include "qarbctl/node/local.h"

/* A cluster property that exists while maintenance mode is on because of a change. */
#define MAINTENANCE_MARK "qarb-change-maintenance"

static const struct cibprograms_call mark_query = {
	PROGRAM_CRM_ATTRIBUTE, .args = { "--query", "--name", MAINTENANCE_MARK }
};

/* Pacemaker takes true, yes, y, on and 1, in either case. */
static bool maintenance_value_is_true(const char *value)
{
	return strpbrk(value, "tTyY1") != nullptr || strcasecmp(value, "on") == 0;
}

bool maintenance_has_agents(void)
{
	return PACEMAKER_QUERY(CIBADMIN, "--query", "--xpath",
			       "//resources//*[@provider='qarb' or @type='fence_qarb']");
}

bool maintenance_is_marked(void)
{
	return local_query_pacemaker(mark_query);
}

bool maintenance_seems_marked(void)
{
	return local_run_pacemaker(mark_query, false);
}

bool maintenance_is_ours(void)
{
	if (maintenance_is_marked())
		return true;
	if (!PACEMAKER_QUERY(CRM_ATTRIBUTE, "--query", "--quiet", "--default=off", "--name",
			     "maintenance-mode"))
		return false;
	return !maintenance_value_is_true(local_output);
}

bool maintenance_on(void)
{
	return PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", MAINTENANCE_MARK, "--update", "true") &&
	       PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", "maintenance-mode", "--update", "true") &&
	       PACEMAKER_RUN(CRM_RESOURCE, "--wait", "--timeout=60s");
}

bool maintenance_off(void)
{
	return PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", "maintenance-mode", "--delete") &&
	       PACEMAKER_RUN(CRM_ATTRIBUTE, "--name", MAINTENANCE_MARK, "--delete");
}
