/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Settings that defeat the arbiter's vote. */
#include "crm-snippets/rules/rules.h"

/* After a membership change, corosync waits up to sync_timeout for the device, and sbd sees no
 * quorum. With a shorter watchdog timeout, sbd resets nodes that were about to get the vote. */
void sbd_timeout_check(struct cluster_config *cfg, struct findings *out)
{
	const char *timeout_id, *have_id,
		*name = cluster_property_name(cfg, "stonith-watchdog-timeout");
	const char *text = cluster_property(cfg, name, &timeout_id);
	bool armed = cibvalue_truth(cluster_property(cfg, "have-watchdog", &have_id)) == 1;
	long long fencing_ms = text ? cibvalue_ms(text) : 0;
	uint32_t watchdog_ms = cfg->sbd.watchdog_ms;

	sbd_wait_check(cfg, out);
	if (cfg->model == nullptr || (!armed && fencing_ms == 0))
		return;
	/* With a disk, sbd takes its timeout from the disk's header. */
	if (cfg->sbd.has_disk)
		return;
	/* Pacemaker recommends twice the watchdog's timeout for this property. */
	if (watchdog_ms == 0 && fencing_ms > 0)
		watchdog_ms = (uint32_t)(fencing_ms / 2);
	if (watchdog_ms == 0 || watchdog_ms > cfg->sync_timeout_ms)
		return;
	finding_add(out, SEVERITY_ERROR, timeout_id,
		    "sbd's watchdog timeout (%u ms%s%s) is not longer than the quorum device's "
		    "sync_timeout (%u ms): sbd can reset a node that is still waiting for the vote",
		    watchdog_ms, cfg->sbd.watchdog_ms ? "" : ", half of ",
		    cfg->sbd.watchdog_ms ? "" : name, cfg->sync_timeout_ms);
	finding_add_id(out, have_id);
	finding_remedy(out,
		       "set SBD_WATCHDOG_TIMEOUT above sync_timeout and %s to twice that and at "
		       "least 15 s, with %s a fifth longer; or lower quorum.device.sync_timeout "
		       "(qarbctl timing suggests one)",
		       name, cluster_property_name(cfg, "stonith-timeout"));
}

/* With no-quorum-policy=ignore the arbiter has no effect: both halves of a split continue. */
void no_quorum_ignore_check(struct cluster_config *cfg, struct findings *out)
{
	const char *id;

	if (!cibvalue_is(cluster_property(cfg, "no-quorum-policy", &id), "ignore"))
		return;
	finding_add(out, SEVERITY_ERROR, id,
		    "no-quorum-policy=ignore: the half that loses the vote keeps running its "
		    "services and fences the winner");
	finding_remedy(out, "remove no-quorum-policy (its default is stop), or choose stop, "
			    "freeze, demote or suicide");
}
