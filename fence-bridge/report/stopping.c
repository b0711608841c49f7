/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/report/stopping.h"

#include "client/controllers.h"

/* It is connected only while it is in the group. */
static struct cpg_link stopping_link;

void stopping_show(bool shuts_down)
{
	static cpg_callbacks_t none;

	if (shuts_down && stopping_link.handle == 0)
		(void)cpg_link_join(&stopping_link, &none, CONTROLLERS_STOPPING_GROUP);
	else if (!shuts_down && !cpg_link_is_held_back(&stopping_link))
		cpg_link_close(&stopping_link);
}
