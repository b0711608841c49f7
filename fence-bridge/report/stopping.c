/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/report/stopping.h"

#include "client/controllers.h"
#include "client/peer.h"

/* It is connected only while it is in the group. */
static struct cpg_link stopping_link;

static void stopping_join(void)
{
	static const struct cpg_name group = { sizeof(CONTROLLERS_STOPPING_GROUP) - 1,
					       CONTROLLERS_STOPPING_GROUP };
	static cpg_callbacks_t none;

	if (peer_name_check("cpg") != RC_OK || cpg_link_open(&stopping_link, &none) != CS_OK)
		return;
	if (cpg_join(stopping_link.handle, &group) != CS_OK)
		cpg_link_close(&stopping_link);
}

void stopping_show(bool shuts_down)
{
	if (shuts_down && stopping_link.handle == 0)
		stopping_join();
	else if (!shuts_down && !cpg_link_is_held_back(&stopping_link))
		cpg_link_close(&stopping_link);
}
