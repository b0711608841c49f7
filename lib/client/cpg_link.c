/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/cpg_link.h"

#include <string.h>

#include "client/flowprobe.h"
#include "client/peer.h"
#include "sys/clock.h"

enum { CPG_LINK_POLL_MS = 20 };

/* The listener is checked before any connection, because closing one is a request that it could
 * leave unanswered. The probe comes next, so it is held back whenever the connection is. */
cs_error_t cpg_link_open(struct cpg_link *link, cpg_callbacks_t *callbacks)
{
	enum rc listener = peer_name_check("cpg");
	cs_error_t error;

	*link = (struct cpg_link){};
	if (listener != RC_OK)
		return listener == RC_REFUSED ? CS_ERR_SECURITY : CS_ERR_TRY_AGAIN;
	link->probe = flowprobe_open();
	error = cpg_initialize(&link->handle, callbacks);
	if (error != CS_OK)
		link->handle = 0;
	else if (link->probe == nullptr) /* corosync has started in between */
		error = CS_ERR_TRY_AGAIN;
	if (error != CS_OK)
		cpg_link_close(link);
	return error;
}

bool cpg_link_join(struct cpg_link *link, cpg_callbacks_t *callbacks, const char *name)
{
	struct cpg_name group = { .length = (uint32_t)strlen(name) };

	memcpy(group.value, name, group.length);
	if (cpg_link_open(link, callbacks) == CS_OK && cpg_join(link->handle, &group) != CS_OK)
		cpg_link_close(link);
	return link->handle != 0;
}

void cpg_link_close(struct cpg_link *link)
{
	if (link->handle != 0) {
		cpg_link_await(link);
		(void)cpg_finalize(link->handle);
	}
	flowprobe_close(link->probe);
	*link = (struct cpg_link){};
}

bool cpg_link_is_held_back(const struct cpg_link *link)
{
	return flowprobe_is_held_back(link->probe);
}

void cpg_link_await(const struct cpg_link *link)
{
	while (cpg_link_is_held_back(link))
		clock_sleep_ms(CPG_LINK_POLL_MS);
}
