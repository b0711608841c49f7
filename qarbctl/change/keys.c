/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/keys.h"

#include <stdlib.h>
#include <string.h>

#include "disk/blknet.h"
#include "disk/witness.h"
#include "qarbctl/change/node.h"
#include "qarbctl/change/ssh.h"
#include "sys/child.h"
#include "sys/keyfile.h"

enum { KEYS_WAIT_MS = 900000 };

static const char *keys_load(const char *key_file, const struct witness_address *a)
{
	char why[KEYFILE_WHY_SIZE], line[KEYFILE_LINE_SIZE];
	struct credentials own;

	if (!credentials_load(&own, CREDENTIALS_DIR, key_file, a, why) || own.key.size == 0)
		return NULL;
	keyfile_format(&own.key, line);
	return strdup(line);
}

static const char *keys_fetch(const struct witness_address *a)
{
	/* ssh stays in the foreground, so that it can ask for a password. */
	const struct child_options o = { .drop_stderr = true,
					 .output_max = KEYFILE_LINE_SIZE - 1,
					 .timeout_ms = KEYS_WAIT_MS };
	const char *host = a->host[0];
	const char *path = status_text("/var/lib/qarb-witness/tls/cluster-%s.psk", a->export);
	char *text;
	int code;

	(void)printf("Fetching the key from root@%s\n", host);
	code = child_run((const char *const[]){ CHANGE_SSH, "--", host, "cat", path, NULL }, &o,
			 &text);
	if (code == SSH_FAILED || code < 0)
		COMMAND_FAIL(COMMAND_FAILED,
			     "'ssh root@%s' fails: copy %s from there to " CREDENTIALS_DIR
			     "/%s.psk on this node, and run this command again",
			     host, path, host);
	if (code != 0 || strchr(text, ':') == NULL)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has no key for %s: run 'qarb-witness add %s' there", host,
			     a->export, a->export);
	return text;
}

const char *keys_find(const struct config *c, uint32_t arbiter)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	struct witness_address address;

	if (witnessaddr_parse(a->device, &address) != NULL || !address.tls)
		return NULL;
	if (node_reaches(c, arbiter) || strstr(blknet_why(), "key") == NULL)
		return keys_load(a->key, &address);
	if (strncmp(blknet_why(), "no keys", 7) != 0)
		command_warn("%s: %s", a->device, blknet_why());
	return keys_fetch(&address);
}
