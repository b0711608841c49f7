/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/controllers.h"

bool controllers_find(const struct cpg_link *link, struct members *found)
{
	/* Pacemaker counts the final zero as part of the name. */
	struct cpg_name group = { sizeof(CONTROLLERS_GROUP), CONTROLLERS_GROUP };
	struct cpg_address list[CPG_MEMBERS_MAX];
	int count = CPG_MEMBERS_MAX;

	*found = (struct members){};
	if (cpg_link_is_held_back(link) ||
	    cpg_membership_get(link->handle, &group, list, &count) != CS_OK)
		return false;
	for (int i = 0; i < count; i++)
		(void)members_add(found, list[i].nodeid);
	return true;
}
