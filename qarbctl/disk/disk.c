/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/disk/disk.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "arbiter/access.h"
#include "config/corosync_conf.h"

const char disk_help[] =
	"Usage: qarbctl disk init --label NAME [OPTION]... DEVICE\n"
	"       qarbctl disk list [--output-as=text|json] [DEVICE]...\n"
	"       qarbctl disk dump [--output-as=text|json] DEVICE\n"
	"       qarbctl disk probe [OPTION]... DEVICE\n"
	"       qarbctl disk repair [OPTION]... DEVICE\n"
	"       qarbctl disk accept DEVICE\n"
	"       qarbctl disk test [--output-as=text|json] BUCKET\n"
	"\n"
	"init makes DEVICE a quorum disk:\n"
	"  --label NAME       name of the disk: letters, digits, . _ -\n"
	"  --cluster NAME     cluster it belongs to (default: that of corosync.conf)\n"
	"  --nodes ID,...     node ids, one slot each (default: those of corosync.conf)\n"
	"  --config FILE      read this instead of /etc/corosync/corosync.conf\n"
	"  --force            overwrite what DEVICE holds\n"
	"  --while-running    overwrite the disk even if a running cluster writes to it\n"
	"  --lab              DEVICE is a regular file: for tests only\n"
	"list shows every quorum disk among the block devices, or the given DEVICEs.\n"
	"dump shows the header and the slots of one disk.\n"
	"probe measures DEVICE and shows which dead_ms it allows:\n"
	"  --seconds N        how long (default 60)\n"
	"  --write            also measure writes, by rewriting the block after the slots\n"
	"  --scratch OFFSET   with --write: rewrite this block instead; it must be unused\n"
	"  --output-as=FORM   text (default) or json\n"
	"repair shows which blocks of a quorum disk are corrupt; these options repair them:\n"
	"  --header           restore the corrupt copy of the header from the good one\n"
	"  --clear-slot ID    show the slot of node ID, and clear it with --confirm\n"
	"  --confirm          clear the slot if it does not change for the takeover time\n"
	"  --all-nodes-stopped  declare that no node of the cluster is running\n"
	"accept makes this node use DEVICE in place of the disk that it used under the same "
	"label.\n"
	"test shows whether an object store can be an arbiter, and how long its rounds take.\n"
	"\n"
	"DEVICE may be witness:HOST[:PORT][/EXPORT], the disk that qarb-witness keeps on a third\n"
	"machine.  EXPORT is the name of the cluster by default. Append ?tls=off to disable TLS.\n"
	"It may also be a BUCKET: s3://BUCKET/PREFIX[?endpoint=URL][&region=REGION], or\n"
	"azure://ACCOUNT/CONTAINER/PREFIX. qarb.conf(5) says where the credentials belong.\n"
	"\n"
	"Exit codes: 0 done, 1 failed, 2 usage, 4 refused because unsafe, 5 not permitted.\n";

/* in: rc, the result of the last access. returns: the most specific error text. */
static const char *disk_rc_text(enum rc rc)
{
	if (rc != RC_OK && access_why()[0] != 0)
		return access_why();
	return rc == RC_IO && errno != 0 ? strerror(errno) : rc_text(rc);
}

/* Print why a device could not be opened or read.  returns: the exit code. */
static int disk_refuse_rc(enum rc rc, const char *device)
{
	const char *text = disk_rc_text(rc);
	struct stat st;

	/* A remote arbiter gives its own reason. */
	if (access_why()[0] != 0)
		return command_refuse(rc == RC_UNSAFE ? COMMAND_UNSAFE : COMMAND_FAILED, "%s: %s",
				      device, text);
	if (rc == RC_REFUSED && geteuid() != 0)
		return command_refuse(COMMAND_NOT_PERMITTED, "%s: not permitted: this needs root",
				      device);
	if (rc == RC_TOOSMALL)
		return command_refuse(COMMAND_FAILED, "%s: too small: a quorum disk needs %d bytes",
				      device, HEADWIRE_DISK_SIZE);
	if (rc == RC_NOTFOUND)
		text = "no such device";
	else if (rc == RC_REFUSED)
		text = "read-only, or not permitted";
	else if (rc == RC_BUSY)
		text = "in use: mounted, swap, part of another device, or being initialised by "
		       "another qarbctl";
	else if (rc == RC_BADVALUE && stat(device, &st) == 0 && !S_ISBLK(st.st_mode) &&
		 !S_ISREG(st.st_mode))
		text = "not a block device";
	else if (rc == RC_BADVALUE)
		text = "does not support direct I/O (O_DIRECT)";
	return command_refuse(rc == RC_BUSY ? COMMAND_UNSAFE : COMMAND_FAILED, "%s: %s", device,
			      text);
}

struct disk_device *disk_begin(struct disk_device *dev)
{
	dev->path[0] = 0;
	dev->io.ops = nullptr;
	dev->hold_fd = -1;
	return dev;
}

void disk_open(struct disk_device *dev, bool writing)
{
	disk_require(dev, access_open(&dev->io, dev->path, writing ? ACCESS_REPAIR : ACCESS_READ));
}

bool disk_is_remote(const struct disk_device *dev)
{
	return kind_of_word(dev->path)->is_remote;
}

enum rc disk_inspect(const struct disk_device *dev, struct blkdev_facts *facts)
{
	if (!disk_is_remote(dev))
		return blkdev_inspect(dev->io.fd, facts);
	*facts = (struct blkdev_facts){ .size = HEADWIRE_DISK_SIZE, .block_size = BLKDEV_ALIGN };
	return RC_OK;
}

void disk_require_unused(struct disk_device *dev)
{
	if (!disk_is_remote(dev))
		disk_require(dev, blkdev_check_unused(dev->path));
}

void disk_close(struct disk_device *dev)
{
	access_close(&dev->io);
}

void disk_release(struct disk_device *dev)
{
	disk_close(dev);
	if (dev->hold_fd != -1)
		(void)close(dev->hold_fd);
	dev->hold_fd = -1;
}

void disk_exit(struct disk_device *dev, int exit_code)
{
	disk_release(dev);
	command_exit(exit_code);
}

void disk_require(struct disk_device *dev, enum rc rc)
{
	if (rc != RC_OK)
		disk_exit(dev, disk_refuse_rc(rc, dev->path));
}

void disk_read(struct disk_device *dev, uint8_t *data, size_t size, uint64_t offset)
{
	disk_require(dev, access_read(&dev->io, data, size, offset));
}

void disk_write(struct disk_device *dev, size_t size, size_t offset, const char *failure)
{
	enum rc rc = access_write(&dev->io, dev->then + offset, size, offset);

	if (rc == RC_OK)
		rc = access_read(&dev->io, dev->now + offset, size, offset);
	if (rc != RC_OK)
		disk_fail(dev, COMMAND_FAILED, "%s: %s", failure, disk_rc_text(rc));
	if (memcmp(dev->then + offset, dev->now + offset, size) != 0)
		disk_fail(dev, COMMAND_FAILED, "the data read back differs from what was written");
}

/* The file need not exist yet.  returns: its cluster name and its arbiters. */
static const struct config *disk_read_arbiters(const char *config)
{
	static struct config_items items;
	static struct config c;
	char error[CONFIG_LINE_SIZE];

	if (corosync_conf_read(config, &items, error, sizeof(error)) != RC_OK)
		items.count = 0;
	config_arbiters(&items, &c);
	return &c;
}

int disk_refuse_address(const char *word, const struct address *a)
{
	if (a->is_secret)
		word = text_make("the address of the %s", kind_of_word(word)->name);
	return command_refuse(COMMAND_USAGE, "%s: %s", word, a->why);
}

int disk_target(struct disk_device *dev, const char *config, const char *word, const char *cluster)
{
	const struct arbiter_kind *kind = kind_of_word(word);
	const struct address_ops *ops = address_ops_of(kind);
	const char *own_cluster = "";
	enum address_fault fault;
	struct address a;

	if (kind->is_remote) {
		const struct config *c = disk_read_arbiters(config);

		/* The arbiter gets the key that the daemon would use. */
		access_use_config(c);
		own_cluster = c->cluster_name;
	}
	fault = address_parse(kind, word, cluster != nullptr ? cluster : own_cluster, &a);
	if (fault == ADDRESS_INVALID)
		return disk_refuse_address(word, &a);
	if (fault == ADDRESS_UNNAMED)
		return command_refuse(COMMAND_USAGE,
				      "%s: %s has no cluster name that is valid as %s: %s", word,
				      config, ops->place, ops->place_advice);
	if (fault == ADDRESS_TOO_LONG)
		return command_refuse(COMMAND_USAGE, "%s: the name is too long", word);
	(void)snprintf(dev->path, sizeof(dev->path), "%s", a.device);
	return COMMAND_DONE;
}

enum rc disk_locate(const struct config *c, uint32_t arbiter, char path[BLKDEV_PATH_SIZE])
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	struct blkdev_known known;
	char other[BLKDEV_PATH_SIZE];

	access_use_config(c);
	(void)snprintf(path, BLKDEV_PATH_SIZE, "%s", a->device);
	if (a->label[0] == 0)
		return RC_OK;
	known = blkdev_recall(nullptr, a->label, c->cluster_name);
	return blkdev_find_label("", a->label, &known, path, other, BLKDEV_PATH_SIZE);
}

const char *disk_target_advice(const char *target)
{
	return text_make("If they are not this cluster's nodes, another cluster may have the "
			 "same name: %s",
			 address_ops_of(kind_of_word(target))->namesake_advice);
}

int disk_load(struct disk_device *dev, const char *word)
{
	const char *device = dev->path;
	int exit_code = disk_target(dev, CTL_CONFIG, word, nullptr);
	struct blkdev_facts facts = {};
	enum rc rc;
	bool whole;

	if (exit_code != COMMAND_DONE)
		return exit_code;
	rc = access_open(&dev->io, device, ACCESS_READ);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, device);
	rc = disk_inspect(dev, &facts);
	whole = facts.size >= HEADWIRE_DISK_SIZE;
	if (rc == RC_OK)
		rc = access_read(&dev->io, dev->now,
				 whole ? HEADWIRE_DISK_SIZE : HEADWIRE_SLOT_OFFSET, 0);
	disk_close(dev);
	if (rc != RC_OK)
		return disk_refuse_rc(rc, device);
	disk_decode(dev);
	if (!dev->seen.valid)
		return command_refuse(COMMAND_FAILED, "%s: no quorum disk: %s", device,
				      dev->seen.mixed ? DISK_MIXED_HEADERS : rc_text(dev->seen.rc));
	if (whole)
		return COMMAND_DONE;
	return command_refuse(COMMAND_FAILED, "%s: truncated: %llu bytes, a quorum disk has %d",
			      device, (unsigned long long)facts.size, HEADWIRE_DISK_SIZE);
}
