/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what is wrong on this node although qarbd works: a corosync.conf that qarbd would refuse,
 * a Pacemaker that is stopped or lacks the fence bridge, and a qarbd that would not start at the
 * next boot. */
#include <stdlib.h>
#include <string.h>

#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "sys/child.h"
#include "sys/clock.h"

enum { SYSTEMD_WAIT_MS = 1000 };

/* The fence bridge does not report that Pacemaker has stopped while a service may run on, because
 * this node must not lose a split then. */
static void check_stopped_pacemaker(struct health *h)
{
	if ((h->able & h->self) == 0 || !health_pacemaker_is_configured())
		return;
	health_raise_unable(h, slot_first(h->self), UNABLE_STOPPED);
	verdict_count_unchecked(h, h->members);
}

static void check_bridge(struct health *h)
{
	const struct evict_status *e = &h->s->arb.evict;

	if (e->bridge && e->known)
		return;
	if (!health_fencer_runs())
		check_stopped_pacemaker(h);
	else if (!e->bridge)
		PROBLEM_RAISE(h, NO_BRIDGE, .node = h->this_node);
	else if (h->verdict == HEALTH_HEALTHY)
		health_raise_unchecked(h, "the fence bridge cannot read the CIB");
}

static const struct child_options systemd_options = { .drop_stderr = true,
						      .timeout_ms = SYSTEMD_WAIT_MS };

/* returns: the exit status of systemctl, which is 0 for yes and 1 for no. */
static int ask_is_enabled(const char *unit)
{
	const char *const argv[] = { "systemctl", "is-enabled", unit, nullptr };
	char *output = nullptr;
	int status = child_run(argv, &systemd_options, &output);

	free(output);
	return status;
}

/* If the cluster does not start at boot, pcs and crm start the stand-in with it. */
static bool boots_without_standin(void)
{
	return ask_is_enabled("corosync-qdevice") == 1 &&
	       (ask_is_enabled("corosync") == 0 || ask_is_enabled("pacemaker") == 0);
}

/* A disabled qarbd is still started by the stand-in for corosync-qdevice, if that is started. */
static bool nothing_starts_qarbd(void)
{
	static const char *const argv[] = { "systemctl", "show",
					    "--property=LoadState,WantedBy,RequiredBy", "qarbd",
					    nullptr };
	char *unit = nullptr;
	bool unwanted = false;

	if (child_run(argv, &systemd_options, &unit) == 0 &&
	    strstr(unit, "LoadState=loaded\n") != nullptr &&
	    strstr(unit, "RequiredBy=\n") != nullptr) {
		if (strstr(unit, "WantedBy=corosync-qdevice.service\n") != nullptr)
			unwanted = boots_without_standin();
		else
			unwanted = strstr(unit, "WantedBy=\n") != nullptr;
	}
	free(unit);
	return unwanted;
}

static void check_unit(struct health *h)
{
	static uint64_t keep_until_ms;
	static bool unwanted;

	if (h->asked_ms >= keep_until_ms) {
		unwanted = nothing_starts_qarbd();
		keep_until_ms = clock_now_ms() + HEALTH_KEEP_MS;
	}
	if (unwanted)
		PROBLEM_RAISE(h, NOT_ENABLED, .node = h->this_node);
}

void detect_this_node(struct health *h)
{
	if (!health_has(h, PROBLEM_CONFIG_REFUSED) && health_file()->error != nullptr)
		PROBLEM_RAISE(h, FILE_INVALID, .detail = health_file()->error);
	detect_harmful_settings(h);
	check_bridge(h);
	if (h->verdict == HEALTH_HEALTHY)
		check_unit(h);
}
