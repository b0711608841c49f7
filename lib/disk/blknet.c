/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "disk/blknet.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

enum {
	BLKNET_OPEN_MAX = 4,
	BLKNET_CONNECT_MS = 5000,
	BLKNET_REPLY_MS = 10000,
};

struct blknet {
	bool used;
	int fd;
	struct witness w;
};

static struct blknet blknet_table[BLKNET_OPEN_MAX];
static char blknet_text[WITNESS_WHY_SIZE];
static const char *blknet_keys = WITNESS_KEYS;

const char *blknet_why(void)
{
	return blknet_text;
}

void blknet_forget_why(void)
{
	blknet_text[0] = 0;
}

void blknet_use_keys(const char *folder)
{
	blknet_keys = folder;
}

static struct blknet *blknet_find(int fd)
{
	for (uint32_t i = 0; fd >= 0 && i < BLKNET_OPEN_MAX; i++) {
		if (blknet_table[i].used && blknet_table[i].fd == fd)
			return &blknet_table[i];
	}
	return NULL;
}

bool blknet_is(int fd)
{
	return blknet_find(fd) != NULL;
}

static enum rc blknet_fault(enum rc rc, const char *why)
{
	(void)snprintf(blknet_text, sizeof(blknet_text), "%s", why);
	return rc;
}

/* in: path.  out: a, with an export. */
static enum rc blknet_parse(const char *path, struct witness_address *a)
{
	const char *why = witnessaddr_parse(path, a);

	if (why == NULL && a->export[0] == 0)
		why = "which export? witness:HOST/EXPORT";
	return why == NULL ? RC_OK : blknet_fault(RC_SYNTAX, why);
}

enum rc blknet_open(const char *path, enum export_role role, int *fd)
{
	struct witness_hosts hosts;
	struct witness_address a;
	struct export_name name = { .role = role };
	struct witness_asked asked = {
		.hosts = &hosts, .name = &name, .keys = blknet_keys, .timeout_ms = BLKNET_CONNECT_MS
	};
	struct blknet *n = blknet_table;
	enum rc rc;

	*fd = -1;
	blknet_forget_why();
	while (n < blknet_table + BLKNET_OPEN_MAX && n->used)
		n++;
	if (n == blknet_table + BLKNET_OPEN_MAX)
		return blknet_fault(RC_IO, "too many witnesses at once");
	rc = blknet_parse(path, &a);
	if (rc == RC_OK)
		rc = witness_resolve(&a, &hosts, blknet_text);
	if (rc != RC_OK)
		return rc;
	memcpy(name.cluster, a.export, sizeof(name.cluster));
	asked.port = a.port;
	asked.tls = a.tls;
	rc = witness_connect(&n->w, &asked);
	if (rc != RC_OK)
		return blknet_fault(rc, n->w.why);
	blknet_forget_why();
	n->fd = open("/dev/null", O_RDONLY | O_CLOEXEC);
	if (n->fd < 0) {
		witness_close(&n->w);
		return RC_IO;
	}
	n->used = true;
	*fd = n->fd;
	return RC_OK;
}

void blknet_close(int fd)
{
	struct blknet *n = blknet_find(fd);

	if (n == NULL)
		return;
	witness_close(&n->w);
	n->used = false;
	(void)close(fd);
}

static enum rc blknet_end(struct blknet *n, enum rc rc)
{
	if (rc == RC_TIMEOUT)
		witness_close(&n->w);
	if (rc != RC_OK)
		return blknet_fault(RC_IO, n->w.why);
	blknet_forget_why();
	return RC_OK;
}

enum rc blknet_read(int fd, void *buffer, size_t size, uint64_t offset)
{
	struct blknet *n = blknet_find(fd);

	if (n == NULL || n->w.nbd == NULL)
		return RC_IO;
	return blknet_end(n, witness_read(&n->w, buffer, size, offset, BLKNET_REPLY_MS));
}

enum rc blknet_write(int fd, const void *buffer, size_t size, uint64_t offset)
{
	struct blknet *n = blknet_find(fd);

	if (n == NULL || n->w.nbd == NULL)
		return RC_IO;
	return blknet_end(n, witness_write(&n->w, buffer, size, offset, BLKNET_REPLY_MS));
}
