/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/sbd_cover.h"

#include <stdio.h>

#include "base/util.h"
#include "rules/timing.h"

enum { SBD_COVER_ROOM_S = 5 }; /* at least, for the start and the end of the agent */

/* A node that has its disk is not reset for a loss of quorum. So with a disk, Pacemaker must not
 * fall back on the watchdog. */
static bool falls_back(const struct sbd_times *sbd, const struct fences_first *cib)
{
	return sbd->has_disk && cib->has_watchdog_wait;
}

uint64_t sbd_cover_timeout_s(uint64_t wait_s)
{
	return wait_s + max_u64(wait_s / 5, SBD_COVER_ROOM_S);
}

uint32_t sbd_cover_spare_s(const struct sbd_times *sbd, const struct fences_first *cib)
{
	uint32_t wait_s = sbd->has_disk ? sbd->msgwait_s : cib->watchdog_wait_s;

	if (sbd->watchdog_s == 0 || !cib->waits_for_sbd || falls_back(sbd, cib))
		return 0;
	return wait_s - min_u32(wait_s, sbd->watchdog_s);
}

bool sbd_cover_is_lacking(const struct sbd_times *sbd, const struct fences_first *cib,
			  const struct policy *y, char cure[SBD_COVER_CURE_SIZE])
{
	uint32_t cover_s = timing_qnetd_sbd_cover_s(y);
	uint32_t wait_s = sbd->watchdog_s + cover_s;
	uint32_t timeout_s = (uint32_t)sbd_cover_timeout_s(wait_s);

	cure[0] = 0;
	if (!sbd->in_use || !cib->known || cib->fences_first || policy_has_slots(y) ||
	    sbd_cover_spare_s(sbd, cib) >= cover_s)
		return false;
	if (sbd->watchdog_s == 0)
		(void)snprintf(cure, SBD_COVER_CURE_SIZE, "%s", sbd->cure);
	else if (falls_back(sbd, cib))
		(void)snprintf(cure, SBD_COVER_CURE_SIZE,
			       "delete the cluster property stonith-watchdog-timeout (or "
			       "fencing-watchdog-timeout), because sbd has a disk");
	else if (sbd->has_disk && sbd->msgwait_s < wait_s)
		(void)snprintf(
			cure, SBD_COVER_CURE_SIZE,
			"make the cluster property stonith-timeout (or fencing-timeout), and any "
			"pcmk_reboot_timeout or pcmk_off_timeout of sbd's device, at least %us, "
			"then stop the cluster and raise sbd's msgwait to %u s",
			timeout_s, wait_s);
	else if (!sbd->has_disk && cib->watchdog_wait_s < wait_s)
		(void)snprintf(cure, SBD_COVER_CURE_SIZE,
			       "make the cluster property stonith-timeout (or fencing-timeout) at "
			       "least %us, then raise stonith-watchdog-timeout (or "
			       "fencing-watchdog-timeout) to %us",
			       timeout_s, wait_s);
	else
		(void)snprintf(
			cure, SBD_COVER_CURE_SIZE,
			"let Pacemaker wait for sbd before it starts any resource, and use no "
			"fabric fencing");
	return true;
}
