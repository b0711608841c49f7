/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/contact.h"

void contact_watch(struct contact *c, uint32_t node_id, uint64_t now_ms)
{
	if (node_id == 0)
		*c = (struct contact){};
	else if (c->node_id != node_id)
		*c = (struct contact){ .node_id = node_id, .due_ms = now_ms };
}

bool contact_awaits_disk(const struct contact *c, uint64_t disk_ms)
{
	return c->phase == CONTACT_ASKED && c->arrived && disk_ms < c->asked_ms;
}

enum contact_step contact_take_step(struct contact *c, uint64_t now_ms, uint64_t disk_ms)
{
	if (c->node_id == 0)
		return CONTACT_WAIT;
	if (c->phase == CONTACT_IDLE && now_ms >= c->due_ms) {
		c->phase = CONTACT_ASKED;
		c->asked_ms = now_ms;
		c->echo_due_ms = now_ms + CONTACT_PROMPT_MS;
		c->arrived = false;
		return CONTACT_ASK;
	}
	if (c->phase == CONTACT_ASKED && now_ms >= c->echo_due_ms &&
	    !contact_awaits_disk(c, disk_ms)) {
		c->phase = CONTACT_ECHOING;
		return CONTACT_ECHO;
	}
	/* corosync refuses an echo while a ring forms. */
	if (c->phase == CONTACT_ECHOING && now_ms > c->due_ms + CONTACT_LATE_MS)
		contact_echoed(c, now_ms);
	return CONTACT_WAIT;
}

void contact_answered(struct contact *c)
{
	if (c->phase != CONTACT_IDLE)
		c->due_ms = c->asked_ms + EVICT_QUESTION_MS;
	c->phase = CONTACT_IDLE;
	c->misses = 0;
}

void contact_echoed(struct contact *c, uint64_t now_ms)
{
	if (c->phase != CONTACT_ECHOING)
		return;
	c->phase = CONTACT_IDLE;
	/* The same fault may have stalled both nodes, and the other one may need longer to go on.
	 */
	if (now_ms > c->due_ms + CONTACT_LATE_MS) {
		c->due_ms = now_ms + EVICT_QUESTION_MS;
		return;
	}
	if (!c->arrived) {
		c->arrived = true;
		c->phase = CONTACT_ASKED;
		c->echo_due_ms = now_ms + CONTACT_ANSWER_MS;
		return;
	}
	if (c->misses == 0)
		c->first_ms = c->asked_ms;
	c->misses++;
	c->missed_ms = now_ms;
	c->due_ms = c->asked_ms + EVICT_QUESTION_MS;
}

uint64_t contact_missed_ms(const struct contact *c)
{
	return c->misses == 0 ? 0 : (uint64_t)(c->misses - 1) * EVICT_QUESTION_MS;
}

uint64_t contact_reaches_ms(const struct contact *c, uint64_t hang_ms)
{
	uint64_t with_next_ms = (uint64_t)c->misses * EVICT_QUESTION_MS;
	uint64_t next_miss_ms = c->due_ms + CONTACT_PROMPT_MS + CONTACT_ANSWER_MS;

	return next_miss_ms + hang_ms - min_u64(with_next_ms, hang_ms);
}

bool contact_is_fresh(const struct contact *c, uint64_t now_ms)
{
	return c->misses != 0 && now_ms <= c->missed_ms + CONTACT_FRESH_MS;
}
