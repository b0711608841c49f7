/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/blknet.h"

#include <stdio.h>
#include <string.h>

enum {
	BLKNET_CONNECT_MS = 5000,
	BLKNET_REPLY_MS = 10000,
};

static struct witness blknet_witness;
static bool blknet_in_use;
static char blknet_text[WITNESS_WHY_SIZE];
static enum arbiter_failure blknet_code;
static const char *blknet_keys = CREDENTIALS_DIR;
static const struct config *blknet_config;

const char *blknet_why(void)
{
	return blknet_text;
}

enum arbiter_failure blknet_failure(void)
{
	return blknet_code;
}

void blknet_use_keys(const char *dir)
{
	blknet_keys = dir;
}

void blknet_use_config(const struct config *c)
{
	blknet_config = c;
}

enum rc blknet_fault(enum rc rc, enum arbiter_failure failure, const char *why)
{
	blknet_code = failure;
	(void)snprintf(blknet_text, sizeof(blknet_text), "%s", why);
	return rc;
}

static bool blknet_same_machine(const struct witness_address *a, const struct witness_address *b)
{
	for (uint32_t i = 0; i < a->host_count * b->host_count; i++) {
		if (strcasecmp(a->host[i / b->host_count], b->host[i % b->host_count]) == 0)
			return a->port == b->port;
	}
	return false;
}

/* Find the arbiter that is on this witness, preferably with the same export.
 * in and out: a, which gets all the hosts of that arbiter.
 * returns: its key file, or an empty string. */
static const char *blknet_find_arbiter(struct witness_address *a)
{
	const struct witness_address given = *a;
	const char *key = NULL;
	struct witness_address b;

	for (uint32_t i = 0; blknet_config != NULL && i < blknet_config->policy.arbiter_count;
	     i++) {
		if (witnessaddr_parse(blknet_config->arbiter[i].device, &b) != NULL ||
		    !blknet_same_machine(&given, &b) ||
		    (key != NULL && strcmp(given.export, b.export) != 0))
			continue;
		key = blknet_config->arbiter[i].key;
		a->host_count = b.host_count;
		memcpy(a->host, b.host, sizeof(a->host));
	}
	return key != NULL ? key : "";
}

enum rc blknet_open(const char *path, enum export_role role, int *fd)
{
	struct net_hosts hosts = { 0 };
	struct credentials credentials;
	struct witness_address a;
	struct export_name name = { .role = role };
	struct witness_params params = { .address = &a,
					 .hosts = &hosts,
					 .credentials = &credentials,
					 .name = &name,
					 .timeout_ms = BLKNET_CONNECT_MS };
	const char *why = witnessaddr_parse(path, &a);
	const char *key_file;
	enum rc rc;

	*fd = -1;
	if (blknet_in_use)
		return blknet_fault(RC_IO, FAILURE_OTHER, "only one witness can be open at a time");
	if (why != NULL)
		return blknet_fault(RC_SYNTAX, FAILURE_OTHER, why);
	if (a.export[0] == 0)
		return blknet_fault(RC_SYNTAX, FAILURE_OTHER,
				    "the export is missing: use witness:HOST/EXPORT");
	witness_resolve(&a, &hosts);
	if (hosts.count == 0)
		return blknet_fault(RC_NOTFOUND, hosts.failure, hosts.why);
	memcpy(name.cluster, a.export, sizeof(name.cluster));
	key_file = blknet_find_arbiter(&a);
	if (a.tls && !credentials_load(&credentials, blknet_keys, key_file, &a, blknet_text)) {
		blknet_code = credentials.failure;
		return RC_REFUSED;
	}
	rc = witness_connect(&blknet_witness, &params);
	if (rc != RC_OK)
		return blknet_fault(rc, blknet_witness.failure, blknet_witness.why);
	blknet_text[0] = 0;
	blknet_code = FAILURE_NONE;
	blknet_in_use = true;
	*fd = BLKNET_FD;
	return RC_OK;
}

void blknet_close(void)
{
	witness_close(&blknet_witness);
	blknet_in_use = false;
}

enum rc blknet_transfer(int part, struct transfer t)
{
	enum rc rc;

	if (blknet_witness.nbd == NULL)
		return RC_IO;
	rc = witness_transfer(&blknet_witness, part, t, BLKNET_REPLY_MS);
	if (rc == RC_TIMEOUT)
		witness_close(&blknet_witness);
	blknet_text[0] = 0;
	blknet_code = FAILURE_NONE;
	return rc == RC_OK ? RC_OK
			   : blknet_fault(RC_IO, blknet_witness.failure, blknet_witness.why);
}
