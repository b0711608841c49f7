/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk repair`, the only command that writes blocks of other nodes (S4 in
 * doc/protocol.md#invariants). */
#include <string.h>
#include <time.h>

#include "base/bytes.h"
#include "base/check.h"
#include "base/util.h"
#include "model/timing.h"
#include "qarbctl/disk/disk.h"
#include "sys/clock.h"

enum { BYTES_SHOWN = 64, READS_PER_INTERVAL = 2, PAUSE_MS_MIN = 20, PAUSE_MS_MAX = 500 };
enum { SLOT_SIZE = SLOTWIRE_COPIES * SLOTWIRE_SIZE };

enum {
	/* The corrupt blocks may have had higher numbers than any other slot shows. */
	COUNTER_SKIP = 1 << 20,
	SEQUENCE_SKIP_REPAIR = 1 << 28,
};

/* A summary of all valid slots. */
struct disk_repair_found {
	struct slot_map map;  /* from the newest value, or else from the header */
	uint64_t counter;     /* the highest counter of any ballot */
	uint64_t sequence;    /* the highest sequence of any slot */
	struct timings times; /* the maximum of each time in the slots and the header */
	bool one_of_several;  /* a node has used the disk together with other arbiters */
};

struct repair {
	bool header;
	uint32_t node_id; /* of --clear-slot, or 0 */
	bool confirmed;
	bool all_stopped;
	uint32_t outage_ms; /* disk_ring.outage_ms */
	struct disk_header h;
	struct disk_repair_found found;
};

static void parse_options(struct repair *r, int argc, char **argv)
{
	uint64_t node_id = 0;
	const struct command_option options[] = {
		{ "header", 0, .flag = &r->header },
		{ "clear-slot", 0, .number = &node_id, .least = 1, .most = UINT32_MAX },
		{ "confirm", 0, .flag = &r->confirmed, .unsafe = true },
		{ "all-nodes-stopped", 0, .flag = &r->all_stopped, .unsafe = true },
		{ 0 },
	};
	const struct command_line line = { "disk repair", disk_help, options, 1, 1, "one DEVICE" };

	ctl_parse(&line, &argc, &argv);
	r->node_id = (uint32_t)node_id;
	if ((r->confirmed || r->all_stopped) && node_id == 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--confirm and --all-nodes-stopped require --clear-slot");
	if (r->header && node_id != 0)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--header and --clear-slot are two steps: run it with --header first");
	ctl_require(disk_target(CTL_CONFIG, argv[0], NULL));
}

static enum rc verify_copy(const struct repair *r, uint32_t slot_index, uint32_t copy)
{
	return disk_content_slot(disk_now, &r->h, slot_index, copy, NULL);
}

/* The slot was given to a node that was added later and has not started yet. */
static bool is_unwritten(const struct repair *r, uint32_t slot_index)
{
	return r->h.facts.map.node_id[slot_index] == 0 && verify_copy(r, slot_index, 1) != RC_OK &&
	       slotwire_blank(disk_now + disk_slot_at(slot_index, 0));
}

static bool is_corrupt(const struct repair *r, uint32_t slot_index)
{
	return !is_unwritten(r, slot_index) && verify_copy(r, slot_index, 0) != RC_OK &&
	       verify_copy(r, slot_index, 1) != RC_OK;
}

/* returns: whether the slot is valid and has format 2, which older releases cannot read. */
static bool has_format_2(const struct repair *r, uint32_t slot_index)
{
	uint64_t fingerprint;
	struct slot_read newest;
	enum rc rc = slotwire_choose(disk_now + disk_slot_at(slot_index, 0), r->h.facts.uuid,
				     slot_index, &newest, &fingerprint);

	return (rc == RC_OK || rc == RC_PARTIAL) && newest.slot.value.grant.ahead != AHEAD_NONE;
}

static void find_times(struct timings *t, const struct timings *other)
{
	t->hold_ms = max_u32(t->hold_ms, other->hold_ms);
	t->poll_ms = max_u32(t->poll_ms, other->poll_ms);
	t->counted_ms = max_u32(t->counted_ms, other->counted_ms);
	t->interval_ms = max_u32(t->interval_ms, other->interval_ms);
}

static void find_one(struct disk_repair_found *f, const struct slot *s, struct proposal_id *newest)
{
	f->sequence = max_u64(f->sequence, s->sequence);
	f->counter = max_u64(f->counter, s->mbal.counter);
	f->counter = max_u64(f->counter, s->leading.counter);
	f->counter = max_u64(f->counter, s->bal.ballot.counter);
	f->counter = max_u64(f->counter, s->seen.ballot.counter);
	f->counter = max_u64(f->counter, s->cast_number.ballot.counter);
	f->counter = max_u64(f->counter, s->value.grant.number.ballot.counter);
	f->one_of_several = f->one_of_several || s->order.claim != 0;
	find_times(&f->times, &s->timings);
	if (number_compare(&s->bal, newest) > 0) {
		*newest = s->bal;
		f->map = s->value.map;
	}
}

static void disk_repair_find(const uint8_t *disk, const struct disk_header *h,
			     struct disk_repair_found *f)
{
	struct proposal_id newest = { 0 };
	struct slot s;

	memset(f, 0, sizeof(*f));
	f->map = h->facts.map;
	f->times = h->facts.timings;
	for (uint32_t n = 0; n < NODES_MAX * SLOTWIRE_COPIES; n++)
		if (disk_content_slot(disk, h, n / 2, n % 2, &s) == RC_OK)
			find_one(f, &s, &newest);
}

/* The new block needs a higher ballot and sequence than the corrupt blocks had, and than any
 * earlier repair wrote. Those values are unknown, so take the larger of two bounds. One is the time
 * of day, scaled to grow faster than any node counts. The other, in case the clock is wrong, is the
 * highest value on the disk plus a large step. */
static void disk_repair_make(const struct disk_repair_found *f, uint32_t node_id, uint64_t now_s,
			     struct slot *s)
{
	CHECK(slot_map_find(&f->map, node_id) != SLOT_NONE);
	memset(s, 0, sizeof(*s));
	s->node_id = node_id;
	s->state = SLOT_NEVER;
	s->timings = f->times;
	s->cast = CAST_UNKNOWN;
	s->sequence = max_u64(f->sequence + SEQUENCE_SKIP_REPAIR, now_s << 28);
	s->mbal.counter = max_u64(f->counter + COUNTER_SKIP, now_s << 20);
	s->mbal.node_id = node_id;
	s->bal.ballot = s->mbal;
	s->bal.k = 1;
	s->value.grant.number = s->bal;
	s->value.pending = slot_map_used(&f->map);
	s->value.map = f->map;
}

/* ---- the report ---- */

static int report_damage(const struct repair *r)
{
	const struct slot_map *map = &r->found.map;
	uint32_t bad = 0;

	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++) {
		enum rc rc = disk_content_header(disk_now, copy);

		if (rc == RC_OK)
			continue;
		bad++;
		if (r->h.version != HEADWIRE_VERSION)
			(void)printf("header copy %u: %s: the disk has format %u, and only a "
				     "release that writes this format can repair it\n",
				     copy, rc_text(rc), r->h.version);
		else
			(void)printf(
				"header copy %u: %s; --header restores it from the other copy\n",
				copy, rc_text(rc));
	}
	for (uint32_t i = 0; i < map->count; i++) {
		enum rc a = verify_copy(r, i, 0);
		enum rc b = verify_copy(r, i, 1);

		if (map->node_id[i] != 0 && !r->found.one_of_several && has_format_2(r, i))
			(void)printf(
				"slot %u of node %u: format 2. Its qarbd returns to format 1 if "
				"you set poll_ahead: off. To downgrade to a release that reads "
				"only format 1 while the node is off, use --clear-slot %u\n",
				i, map->node_id[i], map->node_id[i]);
		if (map->node_id[i] == 0 || (a == RC_OK && b == RC_OK))
			continue;
		if (is_unwritten(r, i)) {
			if (!bytes_all_zero(disk_now + disk_slot_at(i, 1), SLOTWIRE_SIZE))
				(void)printf(
					"slot %u of node %u: its first block does not verify (%s), "
					"and the slot was never written. If the log has "
					"disk-shows-an-older-state, restart qarbd on all nodes\n",
					i, map->node_id[i], rc_text(b));
			continue;
		}
		if (a == RC_OK || b == RC_OK) {
			(void)printf("slot %u of node %u: copy %u: %s; nothing to do, because the "
				     "node repairs it with its next writes\n",
				     i, map->node_id[i], a == RC_OK ? 1U : 0U,
				     rc_text(a == RC_OK ? b : a));
			continue;
		}
		bad++;
		if (r->found.one_of_several) {
			(void)printf(
				"slot %u of node %u: no copy verifies (%s; %s). When qarbd runs on "
				"that node, it repairs the slot from the other arbiters\n",
				i, map->node_id[i], rc_text(a), rc_text(b));
			continue;
		}
		(void)printf("slot %u of node %u: no copy verifies (%s; %s). If qarbd was already "
			     "running on that node, it repairs the slot automatically. If the node "
			     "is dead, or its log has own-slot-unreadable, use --clear-slot %u\n",
			     i, map->node_id[i], rc_text(a), rc_text(b), map->node_id[i]);
	}
	if (bad != 0)
		return COMMAND_FAILED;
	(void)printf("%s: quorum disk '%s': nothing to repair\n", disk_device.path, r->h.label);
	return COMMAND_DONE;
}

/* ---- the header ---- */

/* in: r->h, from a valid copy. */
static void repair_header(struct repair *r)
{
	struct disk_header ignored;
	uint32_t bad = disk_content_header(disk_now, 0) == RC_OK ? 1 : 0;

	if (headwire_choose(disk_now, &ignored) == RC_OK) {
		(void)printf("%s: both copies of the header are good\n", disk_device.path);
		return;
	}
	/* Writing the header would remove fields that this program does not know. */
	if (r->h.version != HEADWIRE_VERSION)
		disk_fail(COMMAND_FAILED,
			  "the disk has format %u, but this program writes format %d; repair the "
			  "header with a later release",
			  r->h.version, HEADWIRE_VERSION);
	headwire_encode(&r->h, bad, disk_then + (size_t)bad * HEADWIRE_SIZE);
	disk_write(HEADWIRE_SIZE, (size_t)bad * HEADWIRE_SIZE, "the header could not be written");
	(void)printf("%s: header copy %u restored from copy %u\n", disk_device.path, bad, 1 - bad);
}

/* ---- a slot ---- */

static void show_corrupt(const struct repair *r, uint32_t slot_index)
{
	(void)printf("%s: quorum disk '%s', slot %u of node %u\n", disk_device.path, r->h.label,
		     slot_index, r->node_id);
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
		const uint8_t *p = disk_now + disk_slot_at(slot_index, copy);

		(void)printf("copy %u at byte %zu: %s\n", copy, disk_slot_at(slot_index, copy),
			     rc_text(verify_copy(r, slot_index, copy)));
		for (uint32_t i = 0; i < BYTES_SHOWN; i++)
			(void)printf("%s%02x%s", i % 16 == 0 ? "  " : "", p[i],
				     i % 16 == 15 ? "\n" : " ");
	}
	(void)fflush(stdout);
}

/* The owner of the slot must not be a member. If no local corosync knows the membership, the
 * operator must declare that all nodes are stopped. If the local corosync belongs to another
 * cluster, this is the wrong machine or the wrong disk. */
static void check_ring(struct repair *r)
{
	struct disk_ring ring;
	enum rc rc = disk_ring_ask(r->node_id, &ring);

	r->outage_ms = ring.outage_ms;
	if (ring.runs && strcmp(ring.cluster_name, r->h.cluster_name) != 0)
		disk_fail(COMMAND_UNSAFE,
			  "this node belongs to cluster '%s', but the disk belongs to '%s': run "
			  "this on a node of that cluster",
			  ring.cluster_name, r->h.cluster_name);
	if (rc != RC_OK && (!r->all_stopped || ring.silent))
		disk_fail(COMMAND_UNSAFE,
			  "corosync does not run here, so it is not known whether node %u is a "
			  "member: run this on a member, or stop every node and give "
			  "--all-nodes-stopped",
			  r->node_id);
	if (rc == RC_OK && ring.joined)
		disk_fail(COMMAND_UNSAFE,
			  "node %u is a member of the cluster: if qarbd was already running there, "
			  "it repairs the slot automatically. If its log has own-slot-unreadable, "
			  "stop qarbd and corosync on node %u, clear the slot from here, and start "
			  "both there again",
			  r->node_id, r->node_id);
}

static void check_unchanged(const struct repair *r, uint32_t slot_index, size_t offset)
{
	if (memcmp(disk_then + offset, disk_now + offset, SLOT_SIZE) != 0)
		disk_fail(COMMAND_UNSAFE, "slot %u changed: node %u is running", slot_index,
			  r->node_id);
}

/* While the slot is corrupt, no node completes a heartbeat. So after the takeover time no node has
 * a vote from this disk, not even one that this command cannot see. */
static void watch_slot(struct repair *r, uint32_t slot_index)
{
	struct timings times = r->found.times;
	uint64_t takeover_ms;
	uint64_t pause_ms = max_u64(times.interval_ms / READS_PER_INTERVAL, PAUSE_MS_MIN);
	uint64_t end_ms;
	size_t offset = disk_slot_at(slot_index, 0);

	/* If the owner was the last node, it may keep the vote for outage_ms. */
	times.hold_ms = max_u32(times.hold_ms, r->outage_ms);
	takeover_ms = timing_takeover_ms(&times);
	end_ms = clock_now_ms() + takeover_ms;
	(void)printf("watching it for the takeover time, %llu ms\n",
		     (unsigned long long)takeover_ms);
	(void)fflush(stdout);
	for (;;) {
		/* The last read must begin after the takeover time is over. */
		bool last = clock_now_ms() >= end_ms;

		disk_read(disk_then + offset, SLOT_SIZE, offset);
		check_unchanged(r, slot_index, offset);
		if (last)
			return;
		clock_sleep_ms(min_u64(pause_ms, PAUSE_MS_MAX));
	}
}

static void write_slot(struct repair *r, uint32_t slot_index)
{
	size_t offset = disk_slot_at(slot_index, 0);
	struct slot s;

	/* Another node may have changed the disk meanwhile: use what is there now. */
	disk_read(disk_now, HEADWIRE_DISK_SIZE, 0);
	check_unchanged(r, slot_index, offset);
	disk_repair_find(disk_now, &r->h, &r->found);
	if (slot_map_find(&r->found.map, r->node_id) != slot_index)
		disk_fail(COMMAND_UNSAFE, "the slot map changed: node %u has another slot now",
			  r->node_id);
	disk_repair_make(&r->found, r->node_id, (uint64_t)time(NULL), &s);
	for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
		slotwire_encode(&s, r->h.facts.uuid, slot_index, copy,
				disk_then + disk_slot_at(slot_index, copy));
	disk_write(SLOT_SIZE, offset, "the slot could not be written");
	(void)printf(
		"slot %u of node %u cleared: nothing granted, all nodes pending, ballot %llu.%u\n",
		slot_index, r->node_id, (unsigned long long)s.mbal.counter, s.mbal.node_id);
}

/* Running daemons rely on a valid slot, so it may only be cleared when all nodes are stopped. */
static void check_stopped(const struct repair *r)
{
	struct disk_ring ring;

	if (!r->all_stopped || disk_ring_ask(r->node_id, &ring) == RC_OK || ring.runs ||
	    ring.silent)
		disk_fail(COMMAND_UNSAFE,
			  "the slot of node %u is valid and has format 2: stop every node and give "
			  "--all-nodes-stopped to clear it",
			  r->node_id);
}

static void clear_slot(struct repair *r)
{
	uint32_t slot_index = slot_map_find(&r->found.map, r->node_id);

	if (slot_index == SLOT_NONE)
		disk_fail(COMMAND_FAILED, "node %u has no slot on this disk", r->node_id);
	/* The new block would give this disk a value that the other arbiters do not have, and no
	 * node would use it. */
	if (r->found.one_of_several)
		disk_fail(COMMAND_UNSAFE,
			  "slots cannot be cleared on one of several arbiters: start qarbd on node "
			  "%u, or stop it on all nodes and initialise all arbiters again",
			  r->node_id);
	if (!is_corrupt(r, slot_index) && !has_format_2(r, slot_index))
		disk_fail(COMMAND_UNSAFE,
			  "slot %u of node %u is valid: only a corrupt slot or a slot of format 2 "
			  "can be cleared",
			  slot_index, r->node_id);
	if (!is_corrupt(r, slot_index))
		check_stopped(r);
	show_corrupt(r, slot_index);
	check_ring(r);
	if (!r->confirmed)
		disk_fail(COMMAND_UNSAFE,
			  "nothing was changed: if node %u is dead, --confirm clears this slot",
			  r->node_id);
	watch_slot(r, slot_index);
	/* The node may have joined meanwhile. */
	check_ring(r);
	write_slot(r, slot_index);
}

static void load_disk(struct repair *r)
{
	bool writes = r->header || r->confirmed;
	enum rc rc;

	disk_open(writes);
	disk_read(disk_now, HEADWIRE_DISK_SIZE, 0);
	if (writes)
		disk_require(blkdev_check_unused(disk_device.path));
	rc = headwire_choose(disk_now, &r->h);
	if (disk_content_mixed_headers(disk_now))
		disk_fail(COMMAND_UNSAFE, DISK_MIXED_HEADERS);
	if (rc != RC_OK && rc != RC_PARTIAL)
		disk_fail(COMMAND_FAILED,
			  "no copy of a header verifies (%s), so it cannot be restored; see "
			  "qarbctl disk init",
			  rc_text(rc));
	disk_repair_find(disk_now, &r->h, &r->found);
}

int disk_repair_main(int argc, char **argv)
{
	struct repair r = { 0 };
	int exit_code = COMMAND_DONE;

	parse_options(&r, argc, argv);
	load_disk(&r);
	if (r.header)
		repair_header(&r);
	else if (r.node_id != 0)
		clear_slot(&r);
	else
		exit_code = report_damage(&r);
	disk_close();
	return exit_code;
}
