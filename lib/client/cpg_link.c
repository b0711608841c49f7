/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "client/cpg_link.h"

#include "client/flowprobe.h"
#include "sys/clock.h"

enum { CPG_LINK_POLL_MS = 20 };

/* The probe comes first, so it is held back whenever the connection is. */
cs_error_t cpg_link_open(struct cpg_link *link, cpg_callbacks_t *callbacks)
{
	cs_error_t error;

	*link = (struct cpg_link){ .probe = flowprobe_open() };
	error = cpg_initialize(&link->handle, callbacks);
	if (error != CS_OK)
		link->handle = 0;
	else if (link->probe == nullptr) /* corosync has started in between */
		error = CS_ERR_TRY_AGAIN;
	if (error != CS_OK)
		cpg_link_close(link);
	return error;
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
