/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#include "base/number.h"
#include "base/util.h"
#include "model/timing.h"
#include "disk/blkstack.h"
#include "config/config.h"
#include "qarbctl/disk/disk.h"
#include "sys/clock.h"
#include "wire/slotwire.h"

enum {
	INTERVAL_MS_UNKNOWN = 1000, /* assumed for a slot that cannot be decoded */
	INTERVALS_WATCHED = 3,
	WATCH_ANNOUNCED_MS = 2000, /* print a message before a longer wait */
};

struct init {
	const char *word; /* DEVICE */
	char device[DISK_TARGET_SIZE];
	const char *config;
	const char *label;
	const char *cluster;
	const char *nodes;
	bool force;
	bool while_running;
	bool lab;
	bool timings_given;
	bool witness;
	bool block; /* a block device, which can be found by its label */
	struct disk_header header;
	int hold_fd;  /* claims the device; -1 until it is claimed */
	uint8_t *now; /* HEADWIRE_DISK_SIZE bytes: the current content */
	uint8_t *then;
};

static int parse_options(struct init *i, int argc, char **argv)
{
	const struct command_option options[] = {
		{ "label", 0, .text = &i->label },
		{ "cluster", 0, .text = &i->cluster },
		{ "nodes", 0, .text = &i->nodes },
		{ "config", 0, .text = &i->config },
		{ "force", 0, .flag = &i->force, .unsafe = true },
		{ "while-running", 0, .flag = &i->while_running, .unsafe = true },
		{ "lab", 0, .flag = &i->lab },
		{ 0 },
	};
	const struct command_line line = { "disk init", disk_help, options, 1, 1, "one DEVICE" };
	int exit_code = command_read(&line, &argc, &argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	if (i->label == NULL)
		return command_refuse(COMMAND_USAGE, "--label NAME is needed");
	if (!headwire_label_allowed(i->label))
		return command_refuse(COMMAND_USAGE,
				      "--label=%s: must be at most 63 letters, digits, '.', '_' or "
				      "'-', and begin with a letter or digit",
				      i->label);
	i->word = argv[0];
	return COMMAND_GO_ON;
}

/* in: text, a comma-separated list of node ids. */
static bool parse_nodes(const char *text, struct members *m)
{
	char id[16];
	uint64_t n = 0;

	memset(m, 0, sizeof(*m));
	for (;; text++) {
		size_t length = strcspn(text, ",");

		(void)snprintf(id, sizeof(id), "%.*s", (int)length, text);
		if (length >= sizeof(id) || !number_read(id, UINT32_MAX, &n) || n == 0 ||
		    members_contain(m, (uint32_t)n) || !members_add(m, (uint32_t)n))
			return false;
		text += length;
		if (*text == 0)
			return true;
	}
}

/* Fill in the header, except for its UUID and creation time, from the options and corosync.conf. */
static int fill_header(struct init *i)
{
	struct disk_header *h = &i->header;
	const char *path = i->config ? i->config : DISK_CONFIG;
	struct disk_defaults d;
	char error[2 * CONFIG_LINE_SIZE];
	/* The file is needed only for what the options do not give. */
	bool required = i->config || !i->cluster || !i->nodes;
	enum rc rc = disk_defaults_read(path, required, &d, error, sizeof(error));

	if (rc != RC_OK)
		return command_refuse(rc == RC_REFUSED ? COMMAND_NOT_PERMITTED : COMMAND_FAILED,
				      "%s", error);
	if (i->nodes && !parse_nodes(i->nodes, &d.nodes))
		return command_refuse(COMMAND_USAGE,
				      "--nodes=%s: must be a comma-separated list of at most %d "
				      "different node ids above 0",
				      i->nodes, NODES_MAX);
	if (d.nodes.count == 0)
		return command_refuse(COMMAND_FAILED, "%s: no nodelist: give --nodes ID,...", path);
	/* Do not print a name that contains a line break. */
	if (i->cluster && !config_copy_name(d.cluster_name, sizeof(d.cluster_name), i->cluster))
		return command_refuse(COMMAND_USAGE,
				      "--cluster=%s: must be at most 63 characters without blanks",
				      strpbrk(i->cluster, "\r\n") ? "" : i->cluster);
	memset(h, 0, sizeof(*h));
	h->version = HEADWIRE_VERSION;
	h->version_oldest = HEADWIRE_VERSION;
	(void)snprintf(h->label, sizeof(h->label), "%s", i->label);
	(void)snprintf(h->cluster_name, sizeof(h->cluster_name), "%s", d.cluster_name);
	h->block_size = HEADWIRE_BLOCK_SIZE;
	h->slot_offset = HEADWIRE_SLOT_OFFSET;
	h->lab = i->lab;
	h->facts.slot_count = NODES_MAX;
	h->facts.timings = d.timings;
	i->timings_given = d.timings_given;
	h->facts.map.count = d.nodes.count;
	memcpy(h->facts.map.node_id, d.nodes.node_id, sizeof(h->facts.map.node_id));
	return disk_target(path, i->word, h->cluster_name, i->device);
}

static int check_stack(const struct init *i, uint64_t dev)
{
	struct blkstack s;

	blkstack_inspect("", dev, &s);
	if (blkstack_refused(s.kind))
		return command_refuse(COMMAND_UNSAFE, "%s: %s is %s", i->device, s.name,
				      blkstack_text(s.kind));
	if (s.kind != BLKSTACK_PLAIN)
		command_warn("%s: %s is %s", i->device, s.name, blkstack_text(s.kind));
	return COMMAND_DONE;
}

/* These checks cannot be overridden by an option. */
static int check_device(struct init *i, int fd)
{
	struct blkdev_facts facts;
	enum rc rc = blkdev_inspect(fd, &facts);

	if (rc != RC_OK)
		return disk_refuse_rc(rc, i->device);
	if (facts.regular && facts.home == BLKDEV_HOME_SHARED)
		return command_refuse(
			COMMAND_UNSAFE,
			"%s: a file on a network or cluster filesystem other than NFS: its writes "
			"may not be durable, and it may need quorum itself",
			i->device);
	if (facts.regular && facts.home == BLKDEV_HOME_NFS && i->lab)
		return command_refuse(COMMAND_USAGE, "%s: a file on NFS: --lab is for local files",
				      i->device);
	if (facts.regular && facts.home == BLKDEV_HOME_NFS)
		command_warn("%s: a file on NFS is experimental: it has not been tested with a "
			     "failing server or network",
			     i->device);
	else if (facts.regular && !i->lab)
		return command_refuse(COMMAND_UNSAFE,
				      "%s: a regular file, which no other node can share (--lab "
				      "allows it, for tests)",
				      i->device);
	if (!facts.regular && i->lab)
		return command_refuse(COMMAND_USAGE, "%s: %s: --lab is for regular files",
				      i->device, facts.witness ? "a witness" : "a block device");
	if (facts.readonly)
		return command_refuse(COMMAND_FAILED, "%s: read-only", i->device);
	if (facts.block_size != 512 && facts.block_size != 4096)
		return command_refuse(COMMAND_FAILED,
				      "%s: logical block size %u: only 512 and 4096 are supported",
				      i->device, facts.block_size);
	if (facts.size < HEADWIRE_DISK_SIZE)
		return command_refuse(COMMAND_FAILED,
				      "%s: too small: %llu bytes, a quorum disk needs %d",
				      i->device, (unsigned long long)facts.size,
				      HEADWIRE_DISK_SIZE);
	/* Keep the device claimed until the end, so that two commands cannot initialise it at
	 * once. */
	rc = blkdev_hold(i->device, &i->hold_fd);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, i->device);
	i->witness = facts.witness;
	i->block = !facts.regular && !facts.witness;
	return facts.regular || facts.witness ? COMMAND_DONE : check_stack(i, facts.dev);
}

static uint8_t *block_of(uint8_t *disk, uint32_t slot_index, uint32_t copy)
{
	return disk + HEADWIRE_SLOT_OFFSET + (size_t)(slot_index * 2 + copy) * HEADWIRE_BLOCK_SIZE;
}

/* libblkid knows neither sbd nor applications that keep their data on the bare device. */
static int check_unknown(const struct init *i)
{
	size_t at = 0;

	if (disk_content_sbd(i->now))
		return command_refuse(COMMAND_UNSAFE,
				      "%s: holds an sbd device (--force overwrites it)", i->device);
	while (at < HEADWIRE_DISK_SIZE && i->now[at] == 0)
		at++;
	if (at < HEADWIRE_DISK_SIZE)
		return command_refuse(
			COMMAND_UNSAFE,
			"%s: holds data of an unknown kind, at byte %zu (--force overwrites it)",
			i->device, at);
	return COMMAND_DONE;
}

/* returns: the longest interval of any slot, 0 if there is no slot. The UUID is not compared,
 * because the header may be the corrupt part. */
static uint32_t longest_interval_ms(uint8_t *disk)
{
	uint32_t longest = 0;

	for (uint32_t n = 0; n < NODES_MAX * 2; n++) {
		const uint8_t *block = block_of(disk, n / 2, n % 2);
		struct slot s;
		uint32_t interval_ms = INTERVAL_MS_UNKNOWN;

		if (memcmp(block, "QARBSLOT", 8) != 0)
			continue;
		if (slotwire_decode(block, block + 16, n / 2, n % 2, &s) == RC_OK)
			interval_ms = s.timings.interval_ms;
		longest = max_u32(longest, max_u32(interval_ms, 1));
	}
	return longest;
}

/* Refuse if a slot changes, because a node is then using the disk. --force does not override
 * this. in: label, of the disk if it is not to be overwritten anyway, or NULL. */
static int check_silent(struct init *i, int fd, const char *label)
{
	uint64_t wait_ms = longest_interval_ms(i->now);
	struct disk_header h;
	enum rc rc;

	if (wait_ms == 0)
		return COMMAND_DONE;
	rc = headwire_choose(i->now, &h);
	if (rc == RC_OK || rc == RC_PARTIAL)
		wait_ms = max_u64(wait_ms, h.facts.timings.interval_ms);
	/* No daemon uses a longer interval, whatever the slot claims. */
	wait_ms = min_u64(wait_ms, DEAD_MS_MAX / 3);
	/* A node that starts may not have written its interval yet. */
	wait_ms = wait_ms * INTERVALS_WATCHED + INTERVALS_WATCHED * 50;
	if (wait_ms > WATCH_ANNOUNCED_MS)
		(void)fprintf(stderr, "%s: watching its slots for %llu ms\n", i->device,
			      (unsigned long long)wait_ms);
	clock_sleep_ms(wait_ms);
	rc = blkdev_read(fd, i->then, HEADWIRE_DISK_SIZE, 0);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, i->device);
	for (uint32_t n = 0; n < NODES_MAX * 2; n++) {
		if (memcmp(block_of(i->now, n / 2, n % 2), block_of(i->then, n / 2, n % 2),
			   HEADWIRE_BLOCK_SIZE) == 0)
			continue;
		if (label != NULL)
			return command_refuse(
				COMMAND_UNSAFE,
				"%s: already quorum disk '%s', and running nodes use it. %s",
				i->device, label, disk_target_advice(i->device));
		return command_refuse(COMMAND_UNSAFE,
				      "%s: slot %u changed within %llu ms: a running cluster uses "
				      "this disk (only --while-running overwrites it)",
				      i->device, n / 2, (unsigned long long)wait_ms);
	}
	return COMMAND_DONE;
}

/* The name does not prove that this cluster made the disk: many clusters keep a default name. */
static int refuse_same_name(struct init *i, int fd, const struct disk_header *h)
{
	int exit_code = disk_content_running(i->now, h) ? check_silent(i, fd, h->label)
							: COMMAND_DONE;

	if (exit_code != COMMAND_DONE)
		return exit_code;
	return command_refuse(COMMAND_UNSAFE,
			      "%s: already quorum disk '%s' of this cluster, or of another cluster "
			      "named '%s' (--force overwrites it)",
			      i->device, h->label, h->cluster_name);
}

/* These checks can be overridden with --force. */
static int check_content(struct init *i, int fd)
{
	struct disk_header h;
	char what[100];
	enum rc rc = headwire_choose(i->now, &h);

	if (rc == RC_OK || rc == RC_PARTIAL) {
		if (i->force)
			return COMMAND_DONE;
		if (strcmp(h.cluster_name, i->header.cluster_name) != 0)
			return command_refuse(COMMAND_UNSAFE,
					      "%s: quorum disk '%s' of another cluster, '%s' "
					      "(--force overwrites it)",
					      i->device, h.label, h.cluster_name);
		return refuse_same_name(i, fd, &h);
	}
	if (rc == RC_BADVERSION && !i->force)
		return command_refuse(COMMAND_UNSAFE,
				      "%s: quorum disk of a later format (--force overwrites it)",
				      i->device);
	if (disk_content_remains(i->now) && !i->force)
		return command_refuse(
			COMMAND_UNSAFE,
			"%s: quorum disk with a damaged header (--force overwrites it)", i->device);
	/* A witness holds nothing but quorum disks. */
	rc = i->witness ? RC_OK : disk_content_signature(i->device, what, sizeof(what));
	if (rc == RC_BUSY && !i->force)
		return command_refuse(COMMAND_UNSAFE, "%s: holds %s (--force overwrites it)",
				      i->device, what);
	if (rc == RC_IO)
		return command_refuse(COMMAND_FAILED,
				      "%s: cannot check whether it holds a filesystem", i->device);
	return i->force ? COMMAND_DONE : check_unknown(i);
}

/* Build the initial disk: nothing is granted, and every node is pending, which means that it may
 * still have an old vote (doc/protocol.md#the-register).
 * out: disk, HEADWIRE_DISK_SIZE bytes. */
static void make_image(const struct disk_header *h, uint8_t *disk)
{
	const struct slot_map *map = &h->facts.map;
	struct slot s;

	memset(disk, 0, HEADWIRE_DISK_SIZE);
	memset(&s, 0, sizeof(s));
	s.state = SLOT_NEVER;
	s.cast = CAST_UNKNOWN;
	s.value.pending = slot_map_used(map);
	s.value.map = *map;
	for (uint32_t n = 0; n < map->count; n++) {
		s.node_id = map->node_id[n];
		for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++)
			slotwire_encode(&s, h->facts.uuid, n, copy, block_of(disk, n, copy));
	}
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++)
		headwire_encode(h, copy, disk + (size_t)copy * HEADWIRE_SIZE);
}

/* The header is written last, so that a partly written disk is not taken for a quorum disk. */
static enum rc write_image(struct init *i, int fd)
{
	const size_t head = HEADWIRE_SLOT_OFFSET;
	enum rc rc;

	make_image(&i->header, i->now);
	memset(i->then, 0, head);
	rc = blkdev_write(fd, i->then, head, 0);
	if (rc == RC_OK)
		rc = disk_write_verified(fd, i->now + head, i->then + head,
					 HEADWIRE_DISK_SIZE - head, head);
	if (rc == RC_OK)
		rc = blkdev_write(fd, i->now, head, 0);
	if (rc == RC_OK)
		rc = blkdev_read(fd, i->then, HEADWIRE_DISK_SIZE, 0);
	if (rc == RC_OK && memcmp(i->now, i->then, HEADWIRE_DISK_SIZE) != 0)
		rc = RC_BADSUM;
	return rc;
}

/* The other nodes use the header's timings for a node until that node has published its own. */
static void warn_of_timings(const struct init *i)
{
	uint64_t takeover_ms = timing_takeover_ms(&i->header.facts.timings);

	if (!i->timings_given)
		command_warn("quorum.device.timeout and sync_timeout are not in %s: with "
			     "corosync's defaults a node that starts first waits %llu.%llu s for "
			     "the others (give --config)",
			     i->config ? i->config : DISK_CONFIG,
			     (unsigned long long)takeover_ms / 1000,
			     (unsigned long long)takeover_ms % 1000 / 100);
}

static int write_disk(struct init *i)
{
	struct disk_header *h = &i->header;
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	enum rc rc;
	int fd;

	if (getrandom(h->facts.uuid, UUID_SIZE, 0) != UUID_SIZE)
		return command_refuse(COMMAND_FAILED, "%s: cannot get random numbers for the UUID",
				      i->device);
	/* Version 4, variant 1: a random UUID. */
	h->facts.uuid[6] = (uint8_t)((h->facts.uuid[6] & 0x0f) | 0x40);
	h->facts.uuid[8] = (uint8_t)((h->facts.uuid[8] & 0x3f) | 0x80);
	h->created_s = (uint64_t)time(NULL);

	errno = 0;
	if (i->force && !i->witness && disk_content_wipe(i->device) != RC_OK)
		return command_refuse(COMMAND_FAILED,
				      "%s: the old signatures on it could not be removed: %s",
				      i->device, disk_rc_text(RC_IO));
	rc = blkdev_open_new(i->device, i->force, &fd);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, i->device);
	rc = write_image(i, fd);
	blkdev_close(fd);
	if (rc == RC_BADSUM)
		return command_refuse(COMMAND_FAILED,
				      "%s: the data read back differs from what was written",
				      i->device);
	if (rc != RC_OK)
		return command_refuse(COMMAND_FAILED, "%s: writing: %s", i->device,
				      disk_rc_text(rc));
	warn_of_timings(i);
	headwire_uuid_text(h->facts.uuid, uuid);
	(void)printf("%s: quorum disk '%s' of cluster '%s', %u nodes, uuid %s\n", i->device,
		     h->label, h->cluster_name, h->facts.map.count, uuid);
	if (i->block)
		disk_replace(i->device, h);
	return COMMAND_DONE;
}

static int check_and_write(struct init *i)
{
	enum rc rc;
	int exit_code;
	int fd;

	rc = blkdev_open_reading(i->device, &fd);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, i->device);
	exit_code = check_device(i, fd);
	if (exit_code == COMMAND_DONE) {
		rc = blkdev_read(fd, i->now, HEADWIRE_DISK_SIZE, 0);
		if (rc != RC_OK)
			exit_code = disk_refuse_rc(rc, i->device);
	}
	if (exit_code == COMMAND_DONE)
		exit_code = check_content(i, fd);
	if (exit_code == COMMAND_DONE && !i->while_running)
		exit_code = check_silent(i, fd, NULL);
	blkdev_close(fd);
	if (exit_code == COMMAND_DONE)
		exit_code = write_disk(i);
	if (i->hold_fd >= 0)
		(void)close(i->hold_fd);
	return exit_code;
}

int disk_init_main(int argc, char **argv)
{
	static struct disk_image now;
	static struct disk_image then;
	struct init i = { .hold_fd = -1, .now = now.byte, .then = then.byte };
	int exit_code = parse_options(&i, argc, argv);

	if (exit_code != COMMAND_GO_ON)
		return exit_code;
	exit_code = fill_header(&i);
	return exit_code == COMMAND_DONE ? check_and_write(&i) : exit_code;
}
