/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/access.h"

#include <stdio.h>

#define ACCESS_ROW(type, name, worker, address, ops, ...) [type] = &(ops),

static const struct access_ops *const access_table[ARBITER_TYPE_COUNT] = { ARBITER_KINDS(
	ACCESS_ROW, SKIP_KIND) };

static char last_why[ACCESS_WHY_SIZE];
static enum arbiter_failure last_failure;
static const struct config *used_config;
static const char *used_key_dir;

const struct access_ops *access_ops_of(const char *device)
{
	return access_table[kind_of_word(device)->type];
}

static void access_forget_failure(void)
{
	last_failure = FAILURE_NONE;
	last_why[0] = 0;
}

enum rc access_open(struct access *io, const char *device, enum access_mode mode)
{
	enum rc rc;

	access_forget_failure();
	*io = (struct access){ .ops = access_ops_of(device), .fd = -1 };
	rc = io->ops->open(io, device, mode);
	if (rc != RC_OK)
		io->ops = nullptr;
	return rc;
}

void access_close(struct access *io)
{
	if (io->ops != nullptr)
		io->ops->close(io);
	io->ops = nullptr;
}

static enum rc access_transfer(const struct access *io, struct transfer t, bool writing)
{
	enum rc rc = io->ops->transfer(io, t, writing);

	if (rc == RC_OK)
		access_forget_failure();
	return rc;
}

enum rc access_read(const struct access *io, void *buffer, size_t size, uint64_t offset)
{
	return access_transfer(io, (struct transfer){ buffer, (uint32_t)size, offset }, false);
}

enum rc access_write(const struct access *io, void *buffer, size_t size, uint64_t offset)
{
	return access_transfer(io, (struct transfer){ buffer, (uint32_t)size, offset }, true);
}

enum rc access_read_header(const struct access *io, struct disk_header *h)
{
	alignas(HEADWIRE_BLOCK_SIZE) uint8_t head[HEADWIRE_SLOT_OFFSET] = {};
	enum rc rc = access_read(io, head, sizeof(head), 0);

	return rc == RC_OK ? headwire_choose(head, h) : rc;
}

const char *access_why(void)
{
	return last_why;
}

enum arbiter_failure access_failure(void)
{
	return last_failure;
}

void access_use_config(const struct config *c)
{
	used_config = c;
}

void access_use_keys(const char *dir)
{
	used_key_dir = dir;
}

const struct config *access_config(void)
{
	return used_config;
}

const char *access_key_dir(const struct access_ops *ops)
{
	return used_key_dir != nullptr ? used_key_dir : ops->key_dir;
}

enum rc access_fail(enum rc rc, enum arbiter_failure failure, const char *why)
{
	last_failure = failure;
	(void)snprintf(last_why, sizeof(last_why), "%s", why);
	return rc;
}
