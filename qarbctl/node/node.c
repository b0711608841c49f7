/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/node/node.h"

#include <stdlib.h>
#include <string.h>

#include "base/number.h"
#include "config/corosync_conf.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/status/text.h"

static char *node_copy(const char *text)
{
	char *copy = strdup(text);

	if (copy == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	return copy;
}

static enum node_device node_device_of(const struct config_items *items, bool taken_over)
{
	if (config_find(items, "quorum.device.model") == nullptr)
		return NODE_NO_DEVICE;
	if (config_suits_qdevice(items))
		return taken_over ? NODE_QARB : NODE_QDEVICE;
	return config_model_is_supported(items) ? NODE_QARB : NODE_QDEVICE;
}

/* returns: the value of a key, or "". */
static const char *node_value(const struct conf *f, const char *key)
{
	const char *value = config_find(&f->items, key);

	return value != nullptr ? value : "";
}

static void node_parse_cluster(struct node_file *f, const struct conf *parsed)
{
	static struct config_problems ignored;
	struct config *c = &f->cluster;

	config_totem(&parsed->items, c, &ignored);
	(void)snprintf(c->cluster_name, sizeof(c->cluster_name), "%s",
		       node_value(parsed, "totem.cluster_name"));
	for (uint32_t n = 0; n < c->nodes.count; n++) {
		const char *address = node_address(parsed, c->nodes.node_id[n]);

		if (address == nullptr)
			address = "";
		(void)snprintf(f->address[n], sizeof(f->address[n]), "%s", address);
		if (c->node_name[n][0] == 0)
			(void)snprintf(c->node_name[n], sizeof(c->node_name[n]), "%s", address);
	}
}

/* Count as votequorum does. */
static void node_parse_votes(struct node_file *f, const struct conf *parsed)
{
	uint32_t count = f->cluster.nodes.count;
	uint64_t votes;

	if (f->device == NODE_NO_DEVICE)
		f->device_votes = 0;
	else if (number_read(node_value(parsed, "quorum.device.votes"), CONFIG_VOTES_MAX, &votes))
		f->device_votes = (uint32_t)votes;
	else if (strcmp(node_value(parsed, "quorum.device.net.algorithm"), "ffsplit") == 0)
		f->device_votes = 1;
	else
		f->device_votes = nodelist_device_votes(&f->cluster.nodes, 0);
	f->quorum = quorum_of_votes(config_total_votes(&f->cluster), f->device_votes);
	if (count == 2 && strcmp(node_value(parsed, "quorum.two_node"), "1") == 0)
		f->quorum = 1;
}

void node_parse_as(struct node_file *f, const char *text, bool taken_over)
{
	static struct conf parsed;

	conf_begin(&parsed, text);
	free(f->text);
	f->text = node_copy(parsed.text);
	f->device = node_device_of(&parsed.items, taken_over);
	f->suits_qdevice = config_suits_qdevice(&parsed.items);
	f->valid = f->device == NODE_QARB &&
		   config_parse(&parsed.items, &f->config, &parsed.notes) == RC_OK;
	if (!f->valid)
		memset(&f->config, 0, sizeof(f->config));
	node_parse_cluster(f, &parsed);
	node_parse_votes(f, &parsed);
}

void node_parse(struct node_file *f, const char *text)
{
	node_parse_as(f, text, false);
}

bool node_is_taken_over(const struct node_file *f)
{
	return f->suits_qdevice && f->device == NODE_QARB;
}

uint32_t node_time_ms(const struct node_file *f, enum config_key_id id)
{
	static struct conf parsed;
	uint64_t ms;

	conf_begin(&parsed, f->text);
	if (!number_read(node_value(&parsed, config_keys[id].name), UINT32_MAX, &ms))
		return config_keys[id].fallback;
	return (uint32_t)ms;
}

bool node_mark(const char *path, bool present)
{
	if (present)
		return local_write(path, "", 0600);
	return local_remove(path);
}

/* in: strict, whether a file that exists but cannot be read ends the program. */
static char *node_read(const char *path, bool strict)
{
	char error[CONFIG_LINE_SIZE];
	char *text;
	size_t size;
	enum rc rc = corosync_conf_load(path, &text, &size, error, sizeof(error));

	if (rc == RC_OK)
		text[size] = 0;
	else if (strict && rc != RC_NOTFOUND)
		COMMAND_FAIL(rc == RC_REFUSED ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s",
			     error);
	return text;
}

char *node_load(const char *path)
{
	return node_read(path, false);
}

char *node_load_or_fail(const char *path)
{
	return node_read(path, true);
}

static char *node_keep_if_conf(char *text)
{
	static struct config_items items;
	char error[CONFIG_LINE_SIZE];

	if (text == nullptr ||
	    corosync_conf_parse(text, strlen(text), &items, error, sizeof(error)) == RC_OK)
		return text;
	free(text);
	return nullptr;
}

char *node_load_conf(const char *path)
{
	return node_keep_if_conf(node_load(path));
}

char *node_load_conf_or_fail(const char *path)
{
	return node_keep_if_conf(node_load_or_fail(path));
}

/* returns: whether the file has a version that can be raised. */
static bool node_read_version(const char *text, uint64_t *version)
{
	static struct conf f;

	conf_begin(&f, text);
	return number_read(node_value(&f, "totem.config_version"), UINT32_MAX - 1, version);
}

uint64_t node_version(const char *text)
{
	uint64_t version;

	return node_read_version(text, &version) ? version : 0;
}

char *node_raise_version(const char *text, const char *present)
{
	static struct conf f;
	uint64_t version;

	if (!node_read_version(present, &version))
		return node_copy(text);
	conf_begin(&f, text);
	conf_set_number(&f, "totem.config_version", (uint32_t)version + 1);
	return node_copy(f.text);
}

bool node_same(const char *a, const char *b)
{
	char *first, *second;
	bool same;

	if (a == nullptr || b == nullptr)
		return false;
	first = node_raise_version(a, a);
	second = node_raise_version(b, a);
	same = strcmp(first, second) == 0;
	free(first);
	free(second);
	return same;
}

const char *node_address(const struct conf *f, uint32_t id)
{
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		uint64_t found;

		if (number_read(node_value(f, text_make("nodelist.node.%u.nodeid", i)), UINT32_MAX,
				&found) &&
		    found == id)
			return config_find(&f->items, text_make("nodelist.node.%u.ring0_addr", i));
	}
	return nullptr;
}

const char *node_name(const struct node_file *f, uint32_t id)
{
	const struct config *c = &f->cluster;
	uint32_t n = nodelist_find(&c->nodes, id);

	return n < c->nodes.count ? c->node_name[n] : text_make("node %u", id);
}

bool node_has_arbiter(const struct config *c, const struct arbiter_config *a)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++)
		if (strcmp(c->arbiter[i].device, a->device) == 0 &&
		    strcmp(c->arbiter[i].label, a->label) == 0)
			return true;
	return false;
}

uint32_t node_common_arbiters(const struct config *a, const struct config *b)
{
	uint32_t count = 0;

	for (uint32_t i = 0; i < a->policy.arbiter_count; i++)
		if (node_has_arbiter(b, &a->arbiter[i]))
			count++;
	return count;
}

bool node_same_arbiters(const struct config *a, const struct config *b)
{
	return a->policy.arbiter_count == b->policy.arbiter_count &&
	       node_common_arbiters(a, b) == a->policy.arbiter_count;
}

bool node_reaches(const struct config *c, uint32_t arbiter)
{
	char path[BLKDEV_PATH_SIZE];
	struct access io;

	if (!policy_has_slots(&c->policy))
		return false;
	if (disk_locate(c, arbiter, path) != RC_OK || access_open(&io, path, ACCESS_READ) != RC_OK)
		return false;
	access_close(&io);
	return true;
}

static bool node_status_is_of(const struct ipc_disk *d, const struct arbiter_config *a)
{
	return a->label[0] != 0 ? strcmp(d->label, a->label) == 0
				: strcmp(d->device, a->device) == 0;
}

static bool node_status_is_silent(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = &s->arb.disk[index];
	enum arbiter_failure failure = status_failure(s, index);

	if (d->phase == DISK_OUT || d->beat_age_ms <= s->arb.policy.hold_ms)
		return false;
	return failure == FAILURE_NO_ANSWER || failure == FAILURE_NO_ROUTE ||
	       failure == FAILURE_NO_NAME;
}

bool node_knows_silent(const struct config *c, uint32_t arbiter)
{
	const struct ipc_status *s = local_ask_qarbd();

	if (s == nullptr)
		return false;
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++)
		if (node_status_is_of(&s->disk[i], &c->arbiter[arbiter]))
			return node_status_is_silent(s, i);
	return false;
}
