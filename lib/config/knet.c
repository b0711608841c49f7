/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/knet.h"

#include <stdio.h>
#include <string.h>

#include "base/number.h"
#include "base/util.h"

enum {
	KNET_TICK_MS = 200, /* knet pings only on the ticks of one thread */
	KNET_DEFAULT_PONGS = 2,
	KNET_QUICK_TIMEOUT_MS = 500,	/* at least, so that one lost ping takes no link down */
	KNET_PATIENT_TIMEOUT_MS = 1500, /* so many pings are hardly ever lost in a row */
};

uint32_t knet_links(const struct config_items *items)
{
	const char *transport = config_find(items, "totem.transport");
	uint32_t links = 0;

	if (transport != nullptr && strcmp(transport, "knet") != 0)
		return 0;
	/* Corosync demands that all nodes have the same links. */
	for (uint32_t link = 0; link < CONFIG_LINKS_MAX; link++) {
		char key[CONFIG_KEY_SIZE];

		(void)snprintf(key, sizeof(key), "nodelist.node.0.ring%u_addr", link);
		if (config_find(items, key) != nullptr)
			links |= 1U << link;
	}
	return links != 0 ? links : 1;
}

static struct knet_timers knet_derive(uint32_t token_ms, uint32_t pong_count)
{
	return (struct knet_timers){ .interval_ms = token_ms / (2 * pong_count),
				     .timeout_ms = token_ms / pong_count,
				     .pong_count = pong_count };
}

struct knet_timers knet_default_timers(uint32_t token_ms)
{
	return knet_derive(token_ms, KNET_DEFAULT_PONGS);
}

/* With several links, the timeout must stay below the token, or the next would take over too late.
 * Giving up the only link gains nothing: totem then waits for two answers, and knet searches for
 * the MTU again. A link that is added later still takes over before the consensus expires. */
struct knet_timers knet_quick_timers(uint32_t token_ms, bool only_link)
{
	uint32_t timeout_ms = max_u32(token_ms / 2, KNET_QUICK_TIMEOUT_MS);

	if (only_link)
		timeout_ms = max_u32(timeout_ms, min_u32(token_ms, KNET_PATIENT_TIMEOUT_MS));
	return (struct knet_timers){ .interval_ms = KNET_TICK_MS,
				     .timeout_ms = timeout_ms,
				     .pong_count = 1 };
}

/* A link comes up with one answer more than pong_count says. */
struct link_times knet_link_times(struct knet_timers timers)
{
	uint64_t ticks = max_u32((timers.interval_ms + KNET_TICK_MS - 1) / KNET_TICK_MS, 1);
	uint64_t gap_ms = ticks * KNET_TICK_MS;

	return (struct link_times){
		.kept_ms = timers.timeout_ms - (uint32_t)min_u64(timers.timeout_ms, gap_ms),
		.return_ms = (uint32_t)min_u64((timers.pong_count + 1) * gap_ms, UINT32_MAX),
	};
}

/* For corosync, 0 means "not given". Invalid values are left to it. */
static uint32_t knet_value(const struct config_items *items, uint32_t link, const char *name,
			   uint32_t fallback)
{
	char key[CONFIG_KEY_SIZE];
	const char *text;
	uint64_t value;

	(void)snprintf(key, sizeof(key), CONFIG_LINK "%u.%s", link, name);
	text = config_find(items, key);
	if (text == nullptr || !number_read(text, CONFIG_MS_MAX, &value) || value == 0)
		return fallback;
	return (uint32_t)value;
}

struct link_times knet_worst_times(const struct config_items *items, uint32_t token_ms)
{
	struct link_times worst = { .kept_ms = UINT32_MAX };
	uint32_t links = knet_links(items);

	for (uint32_t link = 0; link < CONFIG_LINKS_MAX; link++) {
		struct knet_timers timers;
		struct link_times times;

		if ((links & 1U << link) == 0)
			continue;
		timers = knet_derive(token_ms,
				     knet_value(items, link, KNET_PONGS_KEY, KNET_DEFAULT_PONGS));
		timers.interval_ms = knet_value(items, link, KNET_INTERVAL_KEY, timers.interval_ms);
		timers.timeout_ms = knet_value(items, link, KNET_TIMEOUT_KEY, timers.timeout_ms);
		times = knet_link_times(timers);
		worst.kept_ms = min_u32(worst.kept_ms, times.kept_ms);
		worst.return_ms = max_u32(worst.return_ms, times.return_ms);
	}
	return worst;
}
