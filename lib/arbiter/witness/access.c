/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets tools use a witness. There is one connection at a time, and nothing is retried. */
#include "arbiter/access.h"

#include <stdio.h>
#include <string.h>

#include "arbiter/witness/witness.h"
#include "sys/clock.h"

enum {
	WITNESS_CONNECT_MS = 5000,
	WITNESS_REPLY_MS = 10000,
	/* A reply also gets the time of this many logins. A login takes five round trips, and a new
	 * TCP connection needs about ten for a whole disk. */
	WITNESS_REPLY_LOGINS = 3,
};

static struct witness connection;
static uint32_t login_ms;
static bool in_use;

static bool witness_same_machine(const struct witness_address *a, const struct witness_address *b)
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
static const char *witness_find_arbiter(struct witness_address *a)
{
	const struct witness_address given = *a;
	const struct config *c = access_config();
	const char *key = nullptr;
	struct witness_address b;

	for (uint32_t i = 0; c != nullptr && i < c->policy.arbiter_count; i++) {
		if (witnessaddr_parse(c->arbiter[i].device, &b) != nullptr ||
		    !witness_same_machine(&given, &b) ||
		    (key != nullptr && strcmp(given.export, b.export) != 0))
			continue;
		key = c->arbiter[i].key;
		a->host_count = b.host_count;
		memcpy(a->host, b.host, sizeof(a->host));
	}
	return key != nullptr ? key : "";
}

static enum rc witness_access_open(struct access *io, const char *path, enum access_mode mode)
{
	static const enum export_role roles[] = {
		[ACCESS_READ] = EXPORT_READ,
		[ACCESS_REPAIR] = EXPORT_REPAIR,
		[ACCESS_CREATE] = EXPORT_INIT,
		[ACCESS_REPLACE] = EXPORT_INIT_FORCE,
	};
	char flaw[KEYFILE_WHY_SIZE];
	struct net_hosts hosts = {};
	struct credentials credentials;
	struct witness_address a;
	struct export_name name = { .role = roles[mode] };
	struct witness_params params = { .address = &a,
					 .hosts = &hosts,
					 .credentials = &credentials,
					 .name = &name,
					 .timeout_ms = WITNESS_CONNECT_MS };
	const char *why = witnessaddr_parse(path, &a);
	const char *key_file;
	uint64_t begun_ms;
	enum rc rc;

	if (in_use)
		return access_fail(RC_IO, FAILURE_OTHER, "only one witness can be open at a time");
	if (why != nullptr)
		return access_fail(RC_SYNTAX, FAILURE_OTHER, why);
	if (a.export[0] == 0)
		return access_fail(RC_SYNTAX, FAILURE_OTHER,
				   "the export is missing: use witness:HOST/EXPORT");
	witness_resolve(&a, &hosts);
	if (hosts.count == 0)
		return access_fail(RC_NOTFOUND, hosts.failure, hosts.why);
	memcpy(name.cluster, a.export, sizeof(name.cluster));
	key_file = witness_find_arbiter(&a);
	if (a.tls && !credentials_load(&credentials, access_key_dir(io->ops), key_file, &a, flaw))
		return access_fail(RC_REFUSED, credentials.failure, flaw);
	begun_ms = clock_now_ms();
	rc = witness_connect(&connection, &params);
	if (rc != RC_OK)
		return access_fail(rc, connection.failure, connection.why);
	login_ms = (uint32_t)(clock_now_ms() - begun_ms);
	in_use = true;
	return RC_OK;
}

static void witness_access_close(struct access *)
{
	witness_close(&connection);
	in_use = false;
}

static enum rc witness_access_transfer(const struct access *, struct transfer t, bool writing)
{
	int part = writing ? REQUEST_WRITE : REQUEST_READ;
	enum rc rc;

	if (connection.nbd == nullptr)
		return RC_IO;
	rc = witness_transfer(&connection, part, t,
			      WITNESS_REPLY_MS + WITNESS_REPLY_LOGINS * login_ms);
	if (rc == RC_TIMEOUT)
		witness_close(&connection);
	return rc == RC_OK ? RC_OK : access_fail(RC_IO, connection.failure, connection.why);
}

/* returns: the line of this node's key. Certificates are not copied. */
static const char *witness_key_text(const struct arbiter_config *a, enum access_file file,
				    access_loader *)
{
	char why[KEYFILE_WHY_SIZE], line[KEYFILE_LINE_SIZE];
	struct witness_address address;
	struct credentials own;

	if (file != ACCESS_KEY || witnessaddr_parse(a->device, &address) != nullptr || !address.tls)
		return nullptr;
	if (!credentials_load(&own, CREDENTIALS_DIR, a->key, &address, why) || own.key.size == 0)
		return nullptr;
	keyfile_format(&own.key, line);
	return strdup(line);
}

static bool witness_key_path(const char *device, enum access_file file, const char *dir,
			     char path[ACCESS_PATH_SIZE])
{
	struct witness_address a;

	if (file != ACCESS_KEY || witnessaddr_parse(device, &a) != nullptr)
		return false;
	(void)snprintf(path, ACCESS_PATH_SIZE, "%s/%s.psk", dir, a.host[0]);
	return true;
}

static bool witness_key_source(const char *device, struct access_key_source *s)
{
	struct witness_address a;

	if (witnessaddr_parse(device, &a) != nullptr || !a.tls)
		return false;
	(void)snprintf(s->host, sizeof(s->host), "%s", a.host[0]);
	(void)snprintf(s->path, sizeof(s->path), "/var/lib/qarb-witness/tls/cluster-%s.psk",
		       a.export);
	(void)snprintf(s->command, sizeof(s->command), "qarb-witness add %s", a.export);
	return true;
}

const struct access_ops witness_access_ops = {
	.open = witness_access_open,
	.close = witness_access_close,
	.transfer = witness_access_transfer,
	.is_dedicated = true,
	.has_generations = true,
	.key_dir = CREDENTIALS_DIR,
	.key_text = witness_key_text,
	.key_path = witness_key_path,
	.key_source = witness_key_source,
};
