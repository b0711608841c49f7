/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk repair`, the only command that writes blocks of other nodes (S4 in
 * protocol.md#invariants). */
#include <string.h>
#include <time.h>

#include "base/bytes.h"
#include "model/kind.h"
#include "qarbctl/disk/disk.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum { BYTES_SHOWN = 64, READS_PER_INTERVAL = 2, PAUSE_MS_MIN = 20, PAUSE_MS_MAX = 500 };
enum { SLOT_SIZE = SLOTWIRE_COPIES * SLOTWIRE_SIZE };
/* The corrupt blocks may have had higher numbers than any other slot shows. */
enum { COUNTER_SKIP = 1 << 20, SEQUENCE_SKIP_REPAIR = 1 << 28 };

/* A summary of all valid slots. */
struct summary {
	struct proposal_id newest;
	struct slot_map map;  /* from the newest value, or else from the header */
	uint64_t counter;     /* the highest counter of any ballot */
	uint64_t sequence;    /* the highest sequence of any slot */
	struct timings times; /* the maximum of each time in the slots and the header */
	uint32_t rest_ms;     /* the longest rest of any node */
	bool one_of_several;  /* a node has used the disk together with other arbiters */
};

struct repair {
	uint32_t node_id; /* of --clear-slot, or 0 */
	bool confirmed;
	bool all_stopped;
	uint32_t outage_ms;   /* disk_ring.outage_ms */
	uint32_t rest_ms;     /* disk_ring.rest_ms */
	struct summary found; /* in what was read last */
};

static void summarise(struct summary *found, const struct slot *s)
{
	const struct ballot *ballots[] = { &s->mbal,
					   &s->leading,
					   &s->bal.ballot,
					   &s->seen.ballot,
					   &s->cast_number.ballot,
					   &s->value.grant.number.ballot };

	for (size_t i = 0; i < ARRAY_SIZE(ballots); i++)
		found->counter = max_u64(found->counter, ballots[i]->counter);
	found->sequence = max_u64(found->sequence, s->sequence);
	found->one_of_several = found->one_of_several || s->order.claim != 0;
	found->times.hold_ms = max_u32(found->times.hold_ms, s->timings.hold_ms);
	found->times.poll_ms = max_u32(found->times.poll_ms, s->timings.poll_ms);
	found->times.counted_ms = max_u32(found->times.counted_ms, s->timings.counted_ms);
	found->times.interval_ms = max_u32(found->times.interval_ms, s->timings.interval_ms);
	/* A node that has shut down still shows the rest_ms of the cluster. */
	found->rest_ms = max_u32(found->rest_ms, min_u32(slot_rest_ms(s), REST_MS_MAX));
	if (number_compare(&s->bal, &found->newest) > 0) {
		found->newest = s->bal;
		found->map = s->value.map;
	}
}

static void read_disk(struct disk_device *dev, struct repair *r)
{
	disk_read(dev, dev->now, HEADWIRE_DISK_SIZE, 0);
	disk_decode(dev);
	r->found = (struct summary){ .map = dev->seen.h.facts.map,
				     .times = dev->seen.h.facts.timings };
	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++)
		if (dev->seen.slot[n / 2].rc[n % 2] == RC_OK)
			summarise(&r->found, &dev->seen.slot[n / 2].copy[n % 2]);
}

/* The slot was given to a node that was added later and has not started yet. */
static bool is_unwritten(const struct disk_device *dev, uint32_t slot_index)
{
	return dev->seen.h.facts.map.node_id[slot_index] == 0 &&
	       dev->seen.slot[slot_index].rc[1] != RC_OK &&
	       slotwire_blank(dev->now + headwire_slot_offset(slot_index, 0));
}

/* ---- the report ---- */

/* returns: whether the slot is corrupt. */
static bool report_slot(const struct disk_device *dev, const struct repair *r, uint32_t i,
			uint32_t node_id)
{
	const enum rc *rc = dev->seen.slot[i].rc;
	uint32_t other = rc[0] == RC_OK ? 1 : 0;

	if (is_unwritten(dev, i)) {
		if (!bytes_all_zero(dev->now + headwire_slot_offset(i, 1), SLOTWIRE_SIZE))
			(void)printf("slot %u of node %u: its first block does not verify (%s), "
				     "and the slot was never written. If the log has "
				     "disk-shows-an-older-state, restart qarbd on all nodes\n",
				     i, node_id, rc_text(rc[1]));
		return false;
	}
	if (dev->seen.slot[i].newest.rc == RC_OK) {
		if (rc[other] != RC_OK)
			(void)printf("slot %u of node %u: copy %u: %s; nothing to do, because the "
				     "node repairs it with its next writes\n",
				     i, node_id, other, rc_text(rc[other]));
		return false;
	}
	(void)printf("slot %u of node %u: no copy verifies (%s; %s). ", i, node_id, rc_text(rc[0]),
		     rc_text(rc[1]));
	if (r->found.one_of_several)
		(void)puts("When qarbd runs on that node, it repairs the slot from the other "
			   "arbiters");
	else
		(void)printf("If qarbd was already running on that node, it repairs the slot "
			     "automatically. If the node is dead, or its log has "
			     "own-slot-unreadable, use --clear-slot %u\n",
			     node_id);
	return true;
}

static int report_damage(const struct disk_device *dev, const struct repair *r)
{
	bool damaged = dev->seen.rc != RC_OK;
	uint32_t bad = dev->seen.header_rc[0] == RC_OK ? 1 : 0;

	if (damaged && dev->seen.h.version > HEADWIRE_VERSION_NEWEST)
		(void)printf("header copy %u: %s: the disk has format %u, and only a release that "
			     "writes this format can repair it\n",
			     bad, rc_text(dev->seen.header_rc[bad]), dev->seen.h.version);
	else if (damaged)
		(void)printf("header copy %u: %s; --header restores it from the other copy\n", bad,
			     rc_text(dev->seen.header_rc[bad]));
	FOR_EACH_SLOT (i, slot_map_used(&r->found.map))
		damaged = report_slot(dev, r, i, r->found.map.node_id[i]) || damaged;
	if (damaged)
		return COMMAND_FAILED;
	(void)printf("%s: quorum disk '%s': nothing to repair\n", dev->path, dev->seen.h.label);
	return COMMAND_DONE;
}

/* ---- the header ---- */

static void repair_header(struct disk_device *dev)
{
	uint32_t bad = dev->seen.header_rc[0] == RC_OK ? 1 : 0;

	if (dev->seen.rc == RC_OK) {
		(void)printf("%s: both copies of the header are good\n", dev->path);
		return;
	}
	/* Writing the header would remove fields that this program does not know. */
	if (dev->seen.h.version > HEADWIRE_VERSION_NEWEST)
		disk_fail(dev, COMMAND_FAILED,
			  "the disk has format %u, but this program writes format %d; repair the "
			  "header with a later release",
			  dev->seen.h.version, HEADWIRE_VERSION_NEWEST);
	headwire_encode(&dev->seen.h, bad, dev->then + (size_t)bad * HEADWIRE_SIZE);
	disk_write(dev, HEADWIRE_SIZE, (size_t)bad * HEADWIRE_SIZE,
		   "the header could not be written");
	(void)printf("%s: header copy %u restored from copy %u\n", dev->path, bad, 1 - bad);
}

/* ---- a slot ---- */

static void show_corrupt(const struct disk_device *dev, const struct repair *r, uint32_t slot_index)
{
	(void)printf("%s: quorum disk '%s', slot %u of node %u\n", dev->path, dev->seen.h.label,
		     slot_index, r->node_id);
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
		const uint8_t *p = dev->now + headwire_slot_offset(slot_index, copy);

		(void)printf("copy %u at byte %zu: %s\n", copy,
			     headwire_slot_offset(slot_index, copy),
			     rc_text(dev->seen.slot[slot_index].rc[copy]));
		for (uint32_t i = 0; i < BYTES_SHOWN; i++)
			(void)printf("%s%02x%s", i % 16 == 0 ? "  " : "", p[i],
				     i % 16 == 15 ? "\n" : " ");
	}
	(void)fflush(stdout);
}

/* The owner of the slot must not be a member. If no local corosync knows the membership, the
 * operator must declare that all nodes are stopped. If the local corosync belongs to another
 * cluster, this is the wrong machine or the wrong disk. */
static void check_ring(struct disk_device *dev, struct repair *r)
{
	struct disk_ring ring;
	enum rc rc = disk_ring_ask(r->node_id, &ring);

	r->outage_ms = ring.outage_ms;
	/* A cluster with a bucket rests without the key. */
	r->rest_ms = max_u32(ring.rest_ms,
			     kind_of(dev->path)->is_metered ? REST_MS_WITH_BUCKET : 0);
	if (ring.runs && strcmp(ring.cluster_name, dev->seen.h.cluster_name) != 0)
		disk_fail(dev, COMMAND_UNSAFE,
			  "this node belongs to cluster '%s', but the disk belongs to '%s': run "
			  "this on a node of that cluster",
			  ring.cluster_name, dev->seen.h.cluster_name);
	if (rc != RC_OK && (!r->all_stopped || ring.silent))
		disk_fail(dev, COMMAND_UNSAFE,
			  "corosync does not run here, so it is not known whether node %u is a "
			  "member: run this on a member, or stop every node and give "
			  "--all-nodes-stopped",
			  r->node_id);
	if (rc == RC_OK && ring.joined)
		disk_fail(dev, COMMAND_UNSAFE,
			  "node %u is a member of the cluster: if qarbd was already running there, "
			  "it repairs the slot automatically. If its log has own-slot-unreadable, "
			  "stop qarbd and corosync on node %u, clear the slot from here, and start "
			  "both there again",
			  r->node_id, r->node_id);
}

static void check_unchanged(struct disk_device *dev, const struct repair *r, uint32_t slot_index,
			    size_t offset)
{
	if (memcmp(dev->then + offset, dev->now + offset, SLOT_SIZE) != 0)
		disk_fail(dev, COMMAND_UNSAFE, "slot %u changed: node %u is running", slot_index,
			  r->node_id);
}

/* While the slot is corrupt, no node completes a heartbeat. So after the takeover time no node has
 * a vote from this disk, not even one that this command cannot see. */
static void watch_slot(struct disk_device *dev, const struct repair *r, uint32_t slot_index)
{
	struct timings times = r->found.times;
	uint64_t takeover_ms;
	uint64_t pause_ms = max_u64(times.interval_ms / READS_PER_INTERVAL, PAUSE_MS_MIN);
	uint64_t end_ms;
	size_t offset = headwire_slot_offset(slot_index, 0);

	/* If the owner was the last node, it may keep the vote for outage_ms after a rest. */
	times.hold_ms = max_u32(times.hold_ms,
				r->outage_ms + max_u32(r->rest_ms, r->found.rest_ms));
	times.counted_ms += timing_grace_ms(r->outage_ms);
	takeover_ms = timing_takeover_ms(&times);
	end_ms = clock_now_ms() + takeover_ms;
	(void)printf("watching it for the takeover time, %llu ms\n",
		     (unsigned long long)takeover_ms);
	(void)fflush(stdout);
	for (;;) {
		/* The last read must begin after the takeover time is over. */
		bool last = clock_now_ms() >= end_ms;

		disk_read(dev, dev->then + offset, SLOT_SIZE, offset);
		check_unchanged(dev, r, slot_index, offset);
		if (last)
			return;
		clock_sleep_ms(min_u64(pause_ms, PAUSE_MS_MAX));
	}
}

/* Write a block with `cast` unknown, an empty grant and all nodes pending
 * (protocol.md#the-register). It needs a higher ballot and sequence than the corrupt blocks
 * had, and than any earlier repair wrote. Those values are unknown, so take the larger of two
 * bounds. One is the time of day, scaled to grow faster than any node counts. The other, in case
 * the clock is wrong, is the highest value on the disk plus a large step. */
static void write_slot(struct disk_device *dev, struct repair *r, uint32_t slot_index)
{
	struct slot s = { .node_id = r->node_id, .state = SLOT_NEVER, .cast = CAST_UNKNOWN };
	size_t offset = headwire_slot_offset(slot_index, 0);
	uint64_t now_s = (uint64_t)time(nullptr);

	/* Another node may have changed the disk meanwhile: use what is there now. */
	read_disk(dev, r);
	check_unchanged(dev, r, slot_index, offset);
	if (slot_map_find(&r->found.map, r->node_id) != slot_index)
		disk_fail(dev, COMMAND_UNSAFE, "the slot map changed: node %u has another slot now",
			  r->node_id);
	s.timings = r->found.times;
	s.sequence = max_u64(r->found.sequence + SEQUENCE_SKIP_REPAIR, now_s << 28);
	s.mbal.counter = max_u64(r->found.counter + COUNTER_SKIP, now_s << 20);
	s.mbal.node_id = r->node_id;
	s.bal = (struct proposal_id){ .ballot = s.mbal, .k = 1 };
	s.value.grant.number = s.bal;
	s.value.pending = slot_map_used(&r->found.map);
	s.value.map = r->found.map;
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
		slotwire_encode(&s, dev->seen.h.facts.uuid, slot_index, copy,
				dev->then + headwire_slot_offset(slot_index, copy));
	disk_write(dev, SLOT_SIZE, offset, "the slot could not be written");
	(void)printf(
		"slot %u of node %u cleared: nothing granted, all nodes pending, ballot %llu.%u\n",
		slot_index, r->node_id, (unsigned long long)s.mbal.counter, s.mbal.node_id);
}

static void clear_slot(struct disk_device *dev, struct repair *r)
{
	uint32_t slot_index = slot_map_find(&r->found.map, r->node_id);

	if (slot_index == SLOT_NONE)
		disk_fail(dev, COMMAND_FAILED, "node %u has no slot on this disk", r->node_id);
	/* The new block would give this disk a value that the other arbiters do not have, and no
	 * node would use it. */
	if (r->found.one_of_several)
		disk_fail(dev, COMMAND_UNSAFE,
			  "slots cannot be cleared on one of several arbiters: start qarbd on node "
			  "%u, or stop it on all nodes and initialise all arbiters again",
			  r->node_id);
	if (dev->seen.slot[slot_index].newest.rc == RC_OK || is_unwritten(dev, slot_index))
		disk_fail(dev, COMMAND_UNSAFE,
			  "slot %u of node %u is valid: only a corrupt slot can be cleared",
			  slot_index, r->node_id);
	show_corrupt(dev, r, slot_index);
	check_ring(dev, r);
	if (!r->confirmed)
		disk_fail(dev, COMMAND_UNSAFE,
			  "nothing was changed: if node %u is dead, --confirm clears this slot",
			  r->node_id);
	watch_slot(dev, r, slot_index);
	/* The node may have joined meanwhile. */
	check_ring(dev, r);
	write_slot(dev, r, slot_index);
}

int disk_repair_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	struct repair r = {};
	bool restore = false;
	uint64_t node_id = 0;
	const struct command_option options[] = {
		{ "header", 0, .flag = &restore },
		{ "clear-slot", 0, .number = &node_id, .least = 1, .most = UINT32_MAX },
		{ "confirm", 0, .flag = &r.confirmed, .unsafe = true },
		{ "all-nodes-stopped", 0, .flag = &r.all_stopped, .unsafe = true },
		{ 0 },
	};
	const struct command_line line = { "disk repair", disk_help, options, 1, 1, "one DEVICE" };
	int exit_code = COMMAND_DONE;

	ctl_parse(&line, &argc, &argv);
	r.node_id = (uint32_t)node_id;
	if ((r.confirmed || r.all_stopped) && node_id == 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--confirm and --all-nodes-stopped require --clear-slot");
	if (restore && node_id != 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--header and --clear-slot are two steps: run it with --header first");
	ctl_require(disk_target(dev, CTL_CONFIG, argv[0], nullptr));
	disk_open(dev, restore || r.confirmed);
	read_disk(dev, &r);
	if (restore || r.confirmed)
		disk_require_unused(dev);
	if (dev->seen.mixed)
		disk_fail(dev, COMMAND_UNSAFE, DISK_MIXED_HEADERS);
	if (!dev->seen.valid)
		disk_fail(dev, COMMAND_FAILED,
			  "no copy of a header verifies (%s), so it cannot be restored; see "
			  "qarbctl disk init",
			  rc_text(dev->seen.rc));
	if (restore)
		repair_header(dev);
	else if (node_id != 0)
		clear_slot(dev, &r);
	else
		exit_code = report_damage(dev, &r);
	disk_close(dev);
	return exit_code;
}
