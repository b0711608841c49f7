/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * What a peer with release 0.4.0 needs during an upgrade (qnetd-protocol.md#an-older-peer).
 *
 * That release waits for short_ms + counted_ms of this node's last hello in two cases. One is a
 * clear connection, where no wait is needed, and a long one would cost it quorum. The other lasts
 * for young_ms after the stamp that this hello has repeated, and needs the full wait. Otherwise it
 * waits for long_ms + counted_ms.
 */
#include "pair/rules.h"

/* Its wait begins only when the server has dropped this node, so that must come as early as with
 * its own heartbeat. */
uint32_t older_heartbeat_ms(const struct pair *p)
{
	return max_u32(p->peer.hello.times.short_ms * 2 / 3, QNETD_HEARTBEAT_MIN_MS);
}

void older_adapt_hello(const struct pair *p, struct pair_hello *h)
{
	const struct pair_hello *its = &p->peer.hello;
	/* It needs a stamp only to make its connection clear, and it votes only after that. */
	bool needs_stamp = !its->votes;
	/* Its clock began at 0, so at first even a stamp of 0 is recent. */
	bool has_just_booted = its->stamp_ms <= its->times.young_ms;

	/* It would drop a hello with this reason. */
	if (h->unable == UNABLE_BANNED)
		h->unable = UNABLE_STANDBY;
	if (h->heard_incarnation == 0)
		return;
	/* It derives other times from the same file, so the hashes cannot be compared. */
	h->config_hash = its->config_hash;
	if (needs_stamp || has_just_booted)
		return;
	h->heard_stamp_ms = 0;
	h->times = (struct pair_times){ .long_ms = h->times.long_ms + h->times.counted_ms };
}
