/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarbctl disk init` makes a quorum disk, and `disk accept` chooses among those with one label. */
#include <errno.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "arbiter/renewal_record.h"
#include "base/number.h"
#include "config/parser.h"
#include "config/corosync_conf.h"
#include "qarbctl/disk/disk.h"
#include "rules/timing.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

enum {
	INTERVAL_MS_UNKNOWN = 1000, /* assumed for a slot that cannot be decoded */
	INTERVALS_WATCHED = 3,
	WATCH_ANNOUNCED_MS = 2000, /* print a message before a longer wait */
};

struct init {
	const char *config;
	const char *label;
	const char *cluster;
	const char *nodes;
	bool force;
	bool while_running;
	bool lab;
	bool own;	  /* a disk with this cluster's name is known to be this cluster's */
	bool retire;	  /* write a disk that no qarbd uses */
	bool take_unused; /* such a disk may be overwritten if no node has written to it */
	const char *hint; /* ends a refusal that --force overrides */
	bool default_timings;
	struct blkdev_facts facts;
};

/* Read what a new header needs from corosync.conf, whose other keys may be wrong or missing. An
 * error ends the program. in: required, whether a missing file is an error. out: c, only the
 * cluster name, the nodes and the times. returns: whether the timings need no warning. Either the
 * file sets timeout and sync_timeout, or it has no quorum device yet. Then the cluster is running,
 * and all nodes publish theirs at once. */
static bool read_defaults(const char *path, bool required, struct config *c)
{
	static const enum config_key_id times[] = { KEY_timeout_ms, KEY_sync_timeout_ms,
						    KEY_dead_ms,    KEY_interval_ms,
						    KEY_hold_ms,    KEY_poll_ms };
	static struct config_items items;
	static struct config_problems problems;
	struct config_parser parser = { .items = &items, .c = c, .problems = &problems };
	char error[2 * CONFIG_LINE_SIZE];
	enum rc rc = corosync_conf_read(path, &items, error, sizeof(error));
	const char *cluster = config_find(&items, "totem.cluster_name");
	const char *wrong_id;
	bool given = false;

	if (rc != RC_NOTFOUND || required)
		ctl_require_file(rc, error);
	wrong_id = config_totem(&items, c, &problems);
	if (cluster && cluster[0] != 0 && !config_copy_name(c->cluster_name, cluster))
		COMMAND_FAIL(
			COMMAND_FAILED,
			"%s: totem.cluster_name = %s: must be at most %d characters without blanks",
			path, cluster, NAME_SIZE - 1);
	/* A node with a wrong id would have no slot. Errors in votes and totem do not matter. */
	if (wrong_id != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, wrong_id);
	/* The other nodes use the header's timings for a node until it has published its own. */
	problems.count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(times); i++) {
		config_take(&parser, times[i]);
		given = given || config_text(&parser, times[i]) != nullptr;
	}
	timing_derive(&c->policy);
	if (given)
		config_check_times(&c->policy, &problems);
	if (problems.count != 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", path, problems.line[0]);
	return (config_find(&items, DEVICE "timeout") != nullptr &&
		config_find(&items, DEVICE "sync_timeout") != nullptr) ||
	       (config_find(&items, "quorum.provider") != nullptr && !config_has_device(&items));
}

/* Replace the nodes.  in: text, a comma-separated list of node ids. */
static bool parse_nodes(const char *text, struct nodelist *nodes)
{
	struct members m = {};
	uint64_t n = 0;

	for (char *rest = strdupa(text); rest != nullptr;)
		if (!number_read(strsep(&rest, ","), UINT32_MAX, &n) || n == 0 ||
		    members_contain(&m, (uint32_t)n) || !members_add(&m, (uint32_t)n))
			return false;
	nodes->count = m.count;
	memcpy(nodes->node_id, m.node_id, sizeof(m.node_id));
	return true;
}

/* Read corosync.conf, and let the options override it. out: c. */
static void read_config(struct init *i, struct config *c)
{
	/* The file is needed only for what the options do not give. */
	bool required = i->config || !i->cluster || !i->nodes;

	i->config = i->config ? i->config : CTL_CONFIG;
	i->default_timings = !read_defaults(i->config, required, c);
	if (i->nodes && !parse_nodes(i->nodes, &c->nodes))
		COMMAND_FAIL(COMMAND_USAGE,
			     "--nodes=%s: must be a comma-separated list of at most %d different "
			     "node ids above 0",
			     i->nodes, NODES_MAX);
	if (c->nodes.count == 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s: no nodelist: give --nodes ID,...", i->config);
	/* Do not print a name that contains a line break. */
	if (i->cluster && !config_copy_name(c->cluster_name, i->cluster))
		COMMAND_FAIL(COMMAND_USAGE,
			     "--cluster=%s: must be at most 63 characters without blanks",
			     strpbrk(i->cluster, "\r\n") ? "" : i->cluster);
	i->cluster = c->cluster_name;
}

static void check_stack(struct disk_device *dev, uint64_t device_number)
{
	struct blkstack s;

	blkstack_inspect("", device_number, &s);
	if (blkstack_refused(s.kind))
		disk_fail(dev, COMMAND_UNSAFE, "%s is %s", s.name, blkstack_text(s.kind));
	if (s.kind != BLKSTACK_PLAIN)
		command_warn("%s: %s is %s", dev->path, s.name, blkstack_text(s.kind));
}

/* These checks cannot be overridden by an option. */
static void check_device(struct disk_device *dev, struct init *i)
{
	const struct blkdev_facts *f = &i->facts;

	disk_require(dev, disk_inspect(dev, &i->facts));
	if (f->regular && f->home != BLKDEV_HOME_LOCAL)
		disk_fail(
			dev, COMMAND_UNSAFE,
			"a file on a network or cluster filesystem: an abandoned write can arrive "
			"late and undo a newer one; use a witness or a block device");
	if (f->regular && !i->lab)
		disk_fail(dev, COMMAND_UNSAFE,
			  "a regular file, which no other node can share (--lab "
			  "allows it, for tests)");
	if (!f->regular && i->lab)
		disk_fail(dev, COMMAND_USAGE, "a %s: --lab is for regular files",
			  disk_is_remote(dev) ? kind_of(dev->path)->name : "block device");
	if (f->readonly)
		disk_fail(dev, COMMAND_FAILED, "read-only");
	if (f->block_size != 512 && f->block_size != 4096)
		disk_fail(dev, COMMAND_FAILED,
			  "logical block size %u: only 512 and 4096 are supported", f->block_size);
	if (f->size < HEADWIRE_DISK_SIZE)
		disk_fail(dev, COMMAND_FAILED, "too small: %llu bytes, a quorum disk needs %d",
			  (unsigned long long)f->size, HEADWIRE_DISK_SIZE);
	/* No lock is needed: a witness lets only one client at a time create a disk, and each
	 * command reads back what it has written. */
	if (disk_is_remote(dev))
		return;
	/* Keep the device claimed until the end, so that two commands cannot initialise it at
	 * once. */
	disk_require(dev, blkdev_hold(dev->path, &dev->hold_fd));
	if (!f->regular)
		check_stack(dev, f->dev);
}

/* returns: the longest interval of any slot, 0 if there is no slot. The UUID is not compared,
 * because the header may be the corrupt part. */
static uint32_t longest_interval_ms(const uint8_t *disk)
{
	uint32_t longest = 0;

	for (uint32_t n = 0; n < NODES_MAX * 2; n++) {
		const uint8_t *block = disk + headwire_slot_offset(n / 2, n % 2);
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

/* returns: the longest rest of any node. The older copy of a slot does not count, because its node
 * may have shut down since. */
static uint32_t longest_rest_ms(const uint8_t *disk)
{
	uint32_t longest = 0;

	for (uint32_t n = 0; n < NODES_MAX; n++) {
		struct slot newest = { .state = SLOT_NEVER }, s;

		for (uint32_t copy = 0; copy < SLOTWIRE_COPIES; copy++) {
			const uint8_t *block = disk + headwire_slot_offset(n, copy);

			if (slotwire_decode(block, block + 16, n, copy, &s) == RC_OK &&
			    s.sequence >= newest.sequence)
				newest = s;
		}
		longest = max_u32(longest, disk_rest_ms(&newest));
	}
	return longest;
}

/* Refuse if a slot changes, because a node is then using the disk. --force does not override
 * this. in: label, of the disk if it is not to be overwritten anyway, or nullptr. */
static void check_silent(struct disk_device *dev, const char *label)
{
	uint64_t wait_ms = longest_interval_ms(dev->now);

	if (wait_ms == 0)
		return;
	if (dev->seen.valid)
		wait_ms = max_u64(wait_ms, dev->seen.h.facts.timings.interval_ms);
	/* No daemon uses a longer interval, whatever the slot claims. */
	wait_ms = min_u64(wait_ms, DEAD_MS_MAX / 3);
	/* A node that starts may not have written its interval yet. */
	wait_ms = wait_ms * INTERVALS_WATCHED + INTERVALS_WATCHED * 50;
	wait_ms += longest_rest_ms(dev->now);
	if (wait_ms > WATCH_ANNOUNCED_MS)
		(void)fprintf(stderr, "%s: watching its slots for %llu ms\n", dev->path,
			      (unsigned long long)wait_ms);
	clock_sleep_ms(wait_ms);
	disk_read(dev, dev->then, HEADWIRE_DISK_SIZE, 0);
	for (uint32_t n = 0; n < NODES_MAX * 2; n++) {
		if (memcmp(dev->now + headwire_slot_offset(n / 2, n % 2),
			   dev->then + headwire_slot_offset(n / 2, n % 2),
			   HEADWIRE_BLOCK_SIZE) == 0)
			continue;
		if (label != nullptr)
			disk_fail(dev, COMMAND_UNSAFE,
				  "already quorum disk '%s', and running nodes use it. %s", label,
				  disk_target_advice(dev->path));
		disk_fail(dev, COMMAND_UNSAFE,
			  "slot %u changed within %llu ms: a running cluster uses this disk (only "
			  "--while-running overwrites it)",
			  n / 2, (unsigned long long)wait_ms);
	}
}

/* The name does not prove that this cluster made the disk: many clusters keep a default name. */
static void check_quorum_disk(struct disk_device *dev, struct init *i, const struct disk_header *h)
{
	if (i->take_unused && headwire_is_retired(h, i->cluster))
		return;
	if (strcmp(h->cluster_name, i->cluster) != 0)
		disk_fail(dev, COMMAND_UNSAFE, "quorum disk '%s' of another cluster, '%s'%s",
			  h->label, h->cluster_name, i->hint);
	if (i->own || (i->take_unused && dev->seen.states == 1U << SLOT_NEVER))
		return;
	if ((dev->seen.states & DISK_RUNNING) != 0)
		check_silent(dev, h->label);
	disk_fail(dev, COMMAND_UNSAFE,
		  "already quorum disk '%s' of this cluster, or of another cluster named '%s'%s",
		  h->label, h->cluster_name, i->hint);
}

/* These checks can be overridden with --force. */
static void check_content(struct disk_device *dev, struct init *i)
{
	bool valid = dev->seen.valid, remains = disk_content_remains(dev->now);
	size_t blank_size = valid ? 0 : remains ? HEADWIRE_SLOT_OFFSET : HEADWIRE_DISK_SIZE;
	char what[100];
	enum rc rc;

	if (valid && i->force)
		return;
	if (valid)
		check_quorum_disk(dev, i, &dev->seen.h);
	if (dev->seen.rc == RC_BADVERSION && !i->force)
		disk_fail(dev, COMMAND_UNSAFE, "quorum disk of a later format%s", i->hint);
	/* An initialisation that was interrupted leaves slots without a header. */
	if (remains && !valid && !i->force && !i->own)
		disk_fail(dev, COMMAND_UNSAFE, "quorum disk with a damaged header%s", i->hint);
	/* A witness or a bucket holds no filesystem. */
	rc = disk_is_remote(dev) ? RC_OK : disk_content_signature(dev->path, what, sizeof(what));
	if (rc == RC_IO)
		disk_fail(dev, COMMAND_FAILED, "cannot check whether it holds a filesystem");
	if (i->force)
		return;
	if (rc == RC_BUSY)
		disk_fail(dev, COMMAND_UNSAFE, "holds %s%s", what, i->hint);
	/* libblkid knows neither sbd nor applications that keep their data on the bare device. */
	if (disk_content_sbd(dev->now))
		disk_fail(dev, COMMAND_UNSAFE, "holds an sbd device%s", i->hint);
	for (size_t at = 0; at < blank_size; at++)
		if (dev->now[at] != 0)
			disk_fail(dev, COMMAND_UNSAFE,
				  "holds data of an unknown kind, at byte %zu%s", at, i->hint);
}

/* The header is erased first and written last, so that a partly written disk is not taken for a
 * quorum disk. */
static void write_image(struct disk_device *dev, const struct disk_header *h)
{
	memset(dev->then, 0, HEADWIRE_DISK_SIZE);
	disk_write(dev, HEADWIRE_SLOT_OFFSET, 0, "writing");
	for (uint32_t n = 0; n < h->facts.map.count; n++)
		slotwire_encode_new(&h->facts, n, dev->then + headwire_slot_offset(n, 0));
	disk_write(dev, HEADWIRE_DISK_SIZE - HEADWIRE_SLOT_OFFSET, HEADWIRE_SLOT_OFFSET, "writing");
	for (uint32_t copy = 0; copy < HEADWIRE_COPIES; copy++)
		headwire_encode(h, copy, dev->then + (size_t)copy * HEADWIRE_SIZE);
	disk_write(dev, HEADWIRE_SLOT_OFFSET, 0, "writing");
	disk_read(dev, dev->now, HEADWIRE_DISK_SIZE, 0);
	if (memcmp(dev->now, dev->then, HEADWIRE_DISK_SIZE) != 0)
		disk_fail(dev, COMMAND_FAILED, "the data read back differs from what was written");
}

/* Record the new disk as the replacement of the disk that this node used under the same label. If
 * the old disk is still present, or recording fails, print a warning instead.
 * in: h, the header of the new disk. */
static void disk_replace(const char *device, const struct disk_header *h)
{
	struct blkdev_known old = blkdev_recall(nullptr, h->label, h->cluster_name);
	char path[BLKDEV_PATH_SIZE], other[BLKDEV_PATH_SIZE];
	enum rc rc;

	if (!old.used)
		return;
	rc = blkdev_find_label("", h->label, &old, path, other, sizeof(path));
	if (rc == RC_OK || rc == RC_BUSY)
		command_warn("%s: this node keeps using the old disk '%s', %s, which is still "
			     "present; 'qarbctl disk accept %s' replaces it",
			     device, h->label, path, device);
	else if (blkdev_remember(nullptr, h->label, h->cluster_name, h->facts.uuid, "") != RC_OK)
		command_warn("%s: the state directory cannot be written (%s), so this node waits "
			     "for the old disk '%s'",
			     device, strerror(errno), h->label);
}

/* After a renewal, the nodes accept only disks of higher generations. A cluster that has had none
 * keeps generation 0. */
static uint64_t next_generation(const struct disk_device *dev, const char *cluster_name)
{
	uint64_t known = dev->seen.valid ? dev->seen.h.generation : 0;
	struct renewal_record record;

	if (!access_ops_of(dev->path)->has_generations)
		return 0;
	renewal_record_read(STATE_DIR, &record);
	known = max_u64(known, renewal_record_disk(&record, cluster_name).generation);
	return known != 0 ? known + 1 : 0;
}

static void write_disk(struct disk_device *dev, const struct init *i, const struct config *c)
{
	struct disk_header h = { .block_size = HEADWIRE_BLOCK_SIZE,
				 .slot_offset = HEADWIRE_SLOT_OFFSET,
				 .created_s = (uint64_t)time(nullptr),
				 .lab = i->lab,
				 .facts = { .slot_count = NODES_MAX,
					    .timings = timing_of(&c->policy),
					    .map.count = c->nodes.count } };
	unsigned long long takeover_ms = timing_takeover_ms(&h.facts.timings);
	char uuid[HEADWIRE_UUID_TEXT_SIZE];

	headwire_set_generation(&h, next_generation(dev, i->cluster), false);
	(void)snprintf(h.label, sizeof(h.label), "%s", i->label);
	(void)snprintf(h.cluster_name, sizeof(h.cluster_name), "%s%s",
		       i->retire ? HEADWIRE_RETIRED : "", i->cluster);
	memcpy(h.facts.map.node_id, c->nodes.node_id, sizeof(c->nodes.node_id));
	if (getrandom(h.facts.uuid, UUID_SIZE, 0) != UUID_SIZE)
		disk_fail(dev, COMMAND_FAILED, "cannot get random numbers for the UUID");
	/* Version 4, variant 1: a random UUID. */
	h.facts.uuid[6] = (uint8_t)((h.facts.uuid[6] & 0x0f) | 0x40);
	h.facts.uuid[8] = (uint8_t)((h.facts.uuid[8] & 0x3f) | 0x80);

	errno = EIO;
	if (i->force && !disk_is_remote(dev) &&
	    disk_content_signature(dev->path, nullptr, 0) != RC_OK)
		disk_fail(dev, COMMAND_FAILED, "the old signatures on it could not be removed: %s",
			  strerror(errno));
	disk_require(dev,
		     access_open(&dev->io, dev->path, i->force ? ACCESS_REPLACE : ACCESS_CREATE));
	write_image(dev, &h);
	disk_close(dev);
	/* The other nodes use the header's timings for a node until it has published its own. */
	if (i->default_timings)
		command_warn(
			"quorum.device.timeout and sync_timeout are not in %s: with corosync's "
			"defaults a node that starts first waits %llu.%llu s for the others "
			"(give --config)",
			i->config, takeover_ms / 1000, takeover_ms % 1000 / 100);
	headwire_uuid_text(h.facts.uuid, uuid);
	(void)printf("%s: quorum disk '%s' of cluster '%s', %u nodes, uuid %s\n", dev->path,
		     h.label, h.cluster_name, h.facts.map.count, uuid);
	/* This node records its disks under the name of the cluster, also a retired one. */
	(void)snprintf(h.cluster_name, sizeof(h.cluster_name), "%s", i->cluster);
	if (!i->facts.regular && !disk_is_remote(dev))
		disk_replace(dev->path, &h);
}

/* The slots show who uses an arbiter, and whether it holds other data. Neither is in question for
 * this cluster's witness while the nodes may run, and reading them takes many round trips. */
static bool header_suffices(const struct disk_device *dev, const struct init *i)
{
	return i->own && i->while_running && dev->io.ops->is_dedicated;
}

static void inspect(struct disk_device *dev, struct init *i)
{
	size_t size = header_suffices(dev, i) ? HEADWIRE_SLOT_OFFSET : HEADWIRE_DISK_SIZE;

	check_device(dev, i);
	memset(dev->now, 0, HEADWIRE_DISK_SIZE);
	disk_read(dev, dev->now, size, 0);
	disk_decode(dev);
	check_content(dev, i);
	if (!i->while_running)
		check_silent(dev, nullptr);
	disk_close(dev);
}

int disk_init_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	static struct config c;
	struct init i = { .hint = " (--force overwrites it)" };
	const struct command_option options[] = {
		{ "label", 0, .text = &i.label },
		{ "cluster", 0, .text = &i.cluster },
		{ "nodes", 0, .text = &i.nodes },
		{ "config", 0, .text = &i.config },
		{ "force", 0, .flag = &i.force, .unsafe = true },
		{ "while-running", 0, .flag = &i.while_running, .unsafe = true },
		{ "lab", 0, .flag = &i.lab },
		{ 0 },
	};
	const struct command_line line = { "disk init", disk_help, options, 1, 1, "one DEVICE" };

	ctl_parse(&line, &argc, &argv);
	if (i.label == nullptr)
		COMMAND_FAIL(COMMAND_USAGE, "--label NAME is needed");
	if (!headwire_label_allowed(i.label))
		COMMAND_FAIL(COMMAND_USAGE,
			     "--label=%s: must be at most 63 letters, digits, '.', '_' or '-', and "
			     "begin with a letter or digit",
			     i.label);
	read_config(&i, &c);
	ctl_require(disk_target(dev, i.config, argv[0], i.cluster));
	disk_open(dev, false);
	inspect(dev, &i);
	write_disk(dev, &i, &c);
	disk_release(dev);
	return COMMAND_DONE;
}

int disk_accept_main(int argc, char **argv)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	const struct command_line line = { "disk accept", disk_help, nullptr, 1, 1, "one DEVICE" };
	const struct disk_header *h = &dev->seen.h;
	const struct arbiter_kind *kind;
	static struct config c;
	struct stat st;

	ctl_parse(&line, &argc, &argv);
	kind = kind_of_word(argv[0]);
	if (kind->is_remote)
		return command_refuse(COMMAND_USAGE,
				      "%sa %s is found by its address, not by its label",
				      kind->has_credentials ? "" : text_make("%s: ", argv[0]),
				      kind->name);
	if (geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "not permitted: this needs root");
	ctl_require(disk_load(dev, argv[0]));
	if (stat(argv[0], &st) == 0 && S_ISREG(st.st_mode))
		disk_fail(dev, COMMAND_FAILED,
			  "a regular file: only block devices are found by their label");
	(void)read_defaults(CTL_CONFIG, false, &c);
	if (c.cluster_name[0] != 0 && strcmp(c.cluster_name, h->cluster_name) != 0)
		disk_fail(dev, COMMAND_FAILED,
			  "belongs to cluster '%s', but this node belongs to '%s'", h->cluster_name,
			  c.cluster_name);
	if (blkdev_remember(nullptr, h->label, h->cluster_name, h->facts.uuid, "") != RC_OK)
		disk_fail(dev, COMMAND_FAILED, "the state directory cannot be written: %s",
			  strerror(errno));
	(void)printf("%s: this node uses this disk for label '%s' now, uuid %s\n", argv[0],
		     h->label, dev->seen.uuid);
	return COMMAND_DONE;
}

static bool qarbd_uses(const struct disk_header *h)
{
	static struct ipc_response r;
	bool runs = ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r) ==
		    COMMAND_DONE;

	for (uint32_t i = 0; runs && i < r.status.arb.arbiter_count; i++)
		if (memcmp(r.status.disk[i].uuid, h->facts.uuid, UUID_SIZE) == 0)
			return true;
	return false;
}

static const char *label_or_default(const char *name)
{
	return headwire_label_allowed(name) ? name : "qarb";
}

const char *disk_init_command(const char *name, const char *device, bool lab)
{
	return text_make("qarbctl disk init --force%s --label %s %s", lab ? " --lab" : "",
			 label_or_default(name), text_argument(device));
}

void disk_prepare(const struct config *c, uint32_t arbiter, enum disk_purpose purpose)
{
	static struct disk_device storage;
	struct disk_device *dev = disk_begin(&storage);
	const struct arbiter_config *a = &c->arbiter[arbiter];
	bool writes = purpose == DISK_RESET_OWN || purpose == DISK_RETIRE_OWN;
	struct init i = { .label = label_or_default(a->name),
			  .own = purpose != DISK_CHECK_NEW,
			  .take_unused = true,
			  .cluster = c->cluster_name,
			  .retire = purpose == DISK_RETIRE_OWN,
			  .while_running = !writes };
	struct disk_header present;
	enum rc rc = disk_locate(c, arbiter, dev->path);

	/* If another node has initialised the disk, this node's qarbd follows it later. */
	if (rc == RC_BADUUID && writes)
		disk_fail(dev, COMMAND_UNSAFE,
			  "not the disk that this node used as '%s': see 'qarbctl disk accept'",
			  a->label);
	if (rc != RC_OK && rc != RC_BADUUID)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: not the label of one disk; give a path, or witness:HOST",
			     a->label);
	disk_open(dev, false);
	rc = access_read_header(&dev->io, &present);
	if (rc == RC_OK || rc == RC_PARTIAL) {
		i.label = present.label;
		i.lab = present.lab;
		/* This node may know the disk under another address. */
		i.own = i.own || qarbd_uses(&present) ||
			blkdev_was_used(c->cluster_name, present.facts.uuid);
	}
	i.hint = text_make(" ('%s' overwrites it)", disk_init_command(i.label, dev->path, i.lab));
	inspect(dev, &i);
	i.force = disk_is_remote(dev); /* lets the arbiter replace its disk */
	if (writes)
		write_disk(dev, &i, c);
	disk_release(dev);
}
