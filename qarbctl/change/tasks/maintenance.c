/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/maintenance.h"

#include <string.h>
#include <strings.h>

#include "qarbctl/node/local.h"

/* A cluster property that exists while maintenance mode is on because of a change. */
#define MAINTENANCE_MARK "qarb-change-maintenance"

/* Pacemaker takes true, yes, y, on and 1, in either case. */
static bool maintenance_value_is_true(const char *value)
{
	return strpbrk(value, "tTyY1") != NULL || strcasecmp(value, "on") == 0;
}

bool maintenance_has_agents(void)
{
	return LOCAL_ASK("cibadmin", "--query", "--xpath",
			 "//resources//*[@provider='qarb' or @type='fence_qarb']");
}

bool maintenance_is_marked(void)
{
	return LOCAL_ASK("crm_attribute", "--query", "--name", MAINTENANCE_MARK);
}

bool maintenance_is_ours(void)
{
	if (maintenance_is_marked())
		return true;
	if (!LOCAL_ASK("crm_attribute", "--query", "--quiet", "--default=off", "--name",
		       "maintenance-mode"))
		return false;
	return !maintenance_value_is_true(local_output);
}

bool maintenance_on(void)
{
	return LOCAL_RUN("crm_attribute", "--name", MAINTENANCE_MARK, "--update", "true") &&
	       LOCAL_RUN("crm_attribute", "--name", "maintenance-mode", "--update", "true") &&
	       LOCAL_RUN("crm_resource", "--wait", "--timeout=60s");
}

bool maintenance_off(void)
{
	return LOCAL_RUN("crm_attribute", "--name", "maintenance-mode", "--delete") &&
	       LOCAL_RUN("crm_attribute", "--name", MAINTENANCE_MARK, "--delete");
}
