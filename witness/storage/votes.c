/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/votes.h"

#include <inttypes.h>
#include <stdio.h>

#include "witness/storage/write_check.h"

void votes_read(const uint8_t *disk, const uint8_t uuid[UUID_SIZE], struct votes *v,
		struct slot_map *map)
{
	struct agreed_state value = {};
	struct proposal_id newest = {};
	uint64_t host_life[NODES_MAX] = {};
	uint64_t casting = 0;
	struct slot s;

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if (rest_newest(disk + headwire_slot_offset(i, 0), uuid, i, &s) < 0)
			continue;
		host_life[i] = s.host_life;
		if (s.cast != CAST_NONE)
			casting |= slot_bit(i);
		if (number_compare(&s.bal, &newest) > 0) {
			newest = s.bal;
			value = s.value;
		}
	}
	*v = (struct votes){ .ring = value.grant.ring };
	FOR_EACH_SLOT (i, value_named(&value) & casting & slot_map_used(&value.map)) {
		bool holds = (value.grant.set & slot_bit(i)) != 0;

		/* A grant is only for the corosync that ran when it was made. */
		if (host_life[i] == 0 || host_life[i] == value.grant.host_life[i])
			(void)members_add(holds ? &v->holders : &v->pending, value.map.node_id[i]);
	}
	if (map != nullptr)
		*map = value.map;
}

const char *votes_list(const struct members *nodes, char text[VOTES_LIST_SIZE])
{
	size_t at = 0;

	(void)snprintf(text, VOTES_LIST_SIZE, "-");
	for (uint32_t i = 0; i < nodes->count; i++)
		at += (size_t)snprintf(text + at, VOTES_LIST_SIZE - at, "%s%u", i == 0 ? "" : ",",
				       nodes->node_id[i]);
	return text;
}

const char *votes_text(const struct votes *v, char text[VOTES_TEXT_SIZE])
{
	bool one = v->holders.count == 1;
	char list[VOTES_LIST_SIZE];

	if (v->holders.count == 0)
		(void)snprintf(text, VOTES_TEXT_SIZE, "no node has the vote");
	else
		(void)snprintf(text, VOTES_TEXT_SIZE,
			       "%s %s %s the vote (ring %" PRIx32 ".%" PRIx64 ")",
			       one ? "node" : "nodes", votes_list(&v->holders, list),
			       one ? "has" : "have", v->ring.node_id, v->ring.seq);
	return text;
}
