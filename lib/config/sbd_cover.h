/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether sbd's times cover the short lease of a pair with a qnetd (qnetd-protocol.md#with-sbd). */
#ifndef QARB_CONFIG_SBD_COVER_H
#define QARB_CONFIG_SBD_COVER_H

#include "cib/fencing/fences_first.h"
#include "config/config.h"

enum { SBD_COVER_CURE_SIZE = 240 };

/* returns: a fencing-timeout that leaves room for a fencing by sbd which waits so long. A fencing
 * that outlasts the timeout fails each time. */
uint64_t sbd_cover_timeout_s(uint64_t wait_s);
/* returns: how much longer Pacemaker waits for sbd than sbd's watchdog needs. It is 0 if anything
 * may start without that wait, or if a time is not known. */
uint32_t sbd_cover_spare_s(const struct sbd_times *sbd, const struct fences_first *cib);
/* Does this node have a qnetd, and an sbd that neither covers it nor has other fencing beside it?
 * out: cure, an order for the administrator if the result is true; otherwise empty. */
bool sbd_cover_is_lacking(const struct sbd_times *sbd, const struct fences_first *cib,
			  const struct policy *y, char cure[SBD_COVER_CURE_SIZE]);

#endif
