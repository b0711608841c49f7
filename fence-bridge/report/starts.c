/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/report/starts.h"

#include <glib.h>

#include <crm/crm.h>
#include <crm/lrmd.h>

#include "base/mutant.h"
#include "fence-bridge/cib_link.h"

static struct {
	lrmd_t *api;
	bool connected;
	bool has_started;
	uint64_t cib_changes; /* when the last start ended */
} starts;

/* The executor reports an action when it has ended. Pacemaker could not stop the service sooner. */
static void starts_on_event(lrmd_event_data_t *event)
{
	static const char *const actions[] = { "start", "promote", "migrate_from" };

	if (event->type == lrmd_event_disconnect)
		starts.connected = false;
	if (event->type != lrmd_event_exec_complete)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(actions); i++) {
		if (!cibvalue_is(event->op_type, actions[i]))
			continue;
		starts.has_started = RULE(an_unrecorded_start_ends_idleness);
		starts.cib_changes = cib_link_changes();
	}
}

static bool starts_connect(void)
{
	g_clear_pointer(&starts.api, lrmd_api_delete);
	starts.api = lrmd_api_new();
	if (starts.api == NULL)
		return false;
	starts.api->cmds->set_callback(starts.api, starts_on_event);
	return starts.api->cmds->connect(starts.api, "qarb-fence-bridge", NULL) == pcmk_ok;
}

bool starts_are_recorded(void)
{
	if (!starts.connected)
		starts.connected = starts_connect();
	return starts.connected && (!starts.has_started || cib_link_changes() > starts.cib_changes);
}
