/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/renewal.h"

#include <string.h>

#include "base/bytes.h"
#include "base/mutant.h"
#include "base/util.h"

bool renewal_same_disk(const struct disk_id *a, const struct disk_id *b)
{
	return a->generation == b->generation && memcmp(a->uuid, b->uuid, UUID_SIZE) == 0;
}

uint64_t renewal_short_uuid(const uint8_t uuid[UUID_SIZE])
{
	return bytes_load_u64(uuid) | 1;
}

/* Two copies of a witness may have got different disks of one generation. Disks of generation 0
 * have no order, and are not recorded. */
enum renewal_verdict renewal_judge(const struct disk_id *recorded, const struct disk_id *found)
{
	if (found->generation > recorded->generation)
		return RULE(a_disk_is_recorded_first) ? DISK_MUST_BE_RECORDED : DISK_MAY_BE_USED;
	if (recorded->generation == 0 || renewal_same_disk(recorded, found))
		return DISK_MAY_BE_USED;
	return RULE(an_older_disk_is_not_used) ? DISK_WAS_GIVEN_UP : DISK_MAY_BE_USED;
}

/* A node does not feed its watchdog during a renewal, so it keeps a disk that takes heartbeats. A
 * write that hangs may still succeed, and would hold up the new disk. */
enum renewal_stance renewal_stance_with_disk(enum storage_state storage, bool has_watchdog)
{
	if (has_watchdog && RULE(a_watchdog_keeps_its_disk))
		return RENEWAL_ABSENT;
	if (storage == STORAGE_WORKS || storage == STORAGE_HANGS)
		return RENEWAL_CONSENTS;
	return RULE(failed_storage_is_renewed) ? RENEWAL_WANTS : RENEWAL_CONSENTS;
}

static bool has_all_nodes(const struct renewal_facts *f, const struct members *m)
{
	for (uint32_t i = 0; i < f->nodes->count; i++) {
		if (!members_contain(m, f->nodes->node_id[i]))
			return false;
	}
	return true;
}

bool renewal_ask(struct renewal_poll *p, const struct renewal_facts *f,
		 struct renewal_message *question)
{
	if (f->sight.stance != RENEWAL_WANTS || f->now_ms < p->due_ms)
		return false;
	*p = (struct renewal_poll){ .due_ms = f->now_ms + RENEWAL_ASK_MS };
	if (!has_all_nodes(f, f->ring))
		return false;
	p->order = (struct renewal_order){ .asked_ms = max_u64(f->now_ms, 1),
					   .disk = f->sight.disk,
					   .generation = f->sight.disk.generation + 1 };
	*question = (struct renewal_message){ .asker_id = f->node_id,
					      .asked_ms = p->order.asked_ms,
					      .disk = f->sight.disk };
	return true;
}

/* A node that finds another disk may reach another server. A renewal would not bring the two
 * nodes together, and would cost the other one its disk. */
static bool finds_disk(const struct renewal_sight *sight, const struct disk_id *disk)
{
	return sight->stance != RENEWAL_ABSENT && renewal_same_disk(&sight->disk, disk);
}

bool renewal_answer(struct renewal_poll *p, const struct renewal_facts *f,
		    const struct renewal_message *question, struct renewal_message *consent)
{
	if (!finds_disk(&f->sight, &question->disk) && RULE(only_a_node_with_the_witness_consents))
		return false;
	/* If two nodes ask at once, the lower ID goes on. */
	if (question->asker_id < f->node_id)
		p->order.asked_ms = 0;
	if (question->asker_id != f->node_id && p->order.asked_ms == 0)
		p->due_ms = max_u64(p->due_ms, f->now_ms + 2 * (uint64_t)RENEWAL_ASK_MS);
	*consent = *question;
	consent->is_consent = true;
	consent->recorded = f->recorded;
	return true;
}

/* The ring alone would not do, because it still names a node that has just died. */
bool renewal_count(struct renewal_poll *p, const struct renewal_facts *f, uint32_t node_id,
		   const struct renewal_message *consent, struct renewal_order *order)
{
	if (p->order.asked_ms == 0 || consent->asker_id != f->node_id ||
	    consent->asked_ms != p->order.asked_ms)
		return false;
	(void)members_add(&p->consents, node_id);
	if (RULE(a_generation_is_above_all_records))
		p->order.generation = max_u64(p->order.generation, consent->recorded + 1);
	if (!has_all_nodes(f, &p->consents) && RULE(a_renewal_needs_every_consent))
		return false;
	*order = p->order;
	*p = (struct renewal_poll){ .due_ms = f->now_ms + RENEWAL_PAUSE_MS };
	return true;
}

/* The generation is 0 only if the highest one has wrapped around. */
bool renewal_is_due(const struct renewal_order *order, const struct renewal_sight *sight,
		    uint64_t now_ms)
{
	return order->generation != 0 && finds_disk(sight, &order->disk) &&
	       now_ms < order->asked_ms + 2 * (uint64_t)RENEWAL_ASK_MS;
}
