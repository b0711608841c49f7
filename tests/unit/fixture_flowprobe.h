/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A mock of the probe that shows a synchronisation of corosync. */
#ifndef QARB_TESTS_UNIT_FIXTURE_FLOWPROBE_H
#define QARB_TESTS_UNIT_FIXTURE_FLOWPROBE_H

#include "client/flowprobe.h"

static bool synchronises; /* a request would make corosync spin at real-time priority */
static bool probe_fails;
static int open_probes;

struct qb_ipcc_connection *__wrap_flowprobe_open(void);
void __wrap_flowprobe_close(struct qb_ipcc_connection *probe);
bool __wrap_flowprobe_is_held_back(struct qb_ipcc_connection *probe);

struct qb_ipcc_connection *__wrap_flowprobe_open(void)
{
	if (probe_fails)
		return nullptr;
	open_probes++;
	return (struct qb_ipcc_connection *)&open_probes;
}

void __wrap_flowprobe_close(struct qb_ipcc_connection *probe)
{
	if (probe != nullptr)
		open_probes--;
}

bool __wrap_flowprobe_is_held_back(struct qb_ipcc_connection *probe)
{
	return probe != nullptr && synchronises;
}

#endif
