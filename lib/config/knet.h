/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timers with which knet finds that a link is down, and that it is up again. */
#ifndef QARB_CONFIG_KNET_H
#define QARB_CONFIG_KNET_H

#include "config/config.h"

#define KNET_INTERVAL_KEY "knet_ping_interval"
#define KNET_TIMEOUT_KEY "knet_ping_timeout"
#define KNET_PONGS_KEY "knet_pong_count"

struct knet_timers {
	uint32_t interval_ms, timeout_ms, pong_count;
};

/* returns: one bit for the number of each link; 0 if the transport is not knet. */
uint32_t knet_links(const struct config_items *items);
/* The timers that corosync derives from its token. */
struct knet_timers knet_default_timers(uint32_t token_ms);
/* The timers that `qarbctl timing --apply` writes. only_link changes nothing but the timeout. */
struct knet_timers knet_quick_timers(uint32_t token_ms, bool only_link);
struct link_times knet_link_times(struct knet_timers timers);
/* returns: the worst times of all links of a configuration. */
struct link_times knet_worst_times(const struct config_items *items, uint32_t token_ms);

#endif
