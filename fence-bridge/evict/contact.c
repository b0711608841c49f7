/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/contact.h"

void contact_watch(struct contact *c, uint32_t node_id)
{
	if (c->node_id != node_id)
		*c = (struct contact){ .node_id = node_id };
}

bool contact_take_ping(struct contact *c, uint64_t now_ms)
{
	bool settled = !c->awaited || contact_is_lost(c);
	uint64_t pause_ms = settled ? CONTACT_SETTLED_MS : CONTACT_PING_MS;

	if (c->node_id == 0 || (c->ping_ms != 0 && now_ms < c->ping_ms + pause_ms))
		return false;
	c->ping_ms = now_ms;
	c->overdue = !settled;
	c->awaited = true;
	return true;
}

void contact_answered(struct contact *c)
{
	if (c->node_id == 0)
		return;
	c->awaited = c->overdue = false;
	c->has_answered = true;
	c->misses = 0;
}

void contact_echoed(struct contact *c)
{
	if (c->overdue)
		c->misses++;
	c->overdue = false;
}

bool contact_is_lost(const struct contact *c)
{
	return c->misses >= (c->has_answered ? CONTACT_MISSES_AFTER_ANSWER : CONTACT_MISSES);
}
