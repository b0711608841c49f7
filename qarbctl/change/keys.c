/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/keys.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "arbiter/bucket/storekey.h"
#include "arbiter/witness/blknet.h"
#include "arbiter/witness/witness.h"
#include "qarbctl/change/node.h"
#include "qarbctl/change/ssh.h"
#include "qarbctl/change/storefiles.h"
#include "sys/child.h"
#include "sys/keyfile.h"
#include "wire/bucketaddr.h"

#define KEYS_DIGITS "0123456789abcdefABCDEF"

enum { KEYS_WAIT_MS = 900000, KEYS_OUTPUT_MAX = 65536, KEYS_DIGITS_MIN = 32 };

static const char *keys_load(const char *key_file, const struct witness_address *a)
{
	char why[KEYFILE_WHY_SIZE], line[KEYFILE_LINE_SIZE];
	struct credentials own;

	if (!credentials_load(&own, CREDENTIALS_DIR, key_file, a, why) || own.key.size == 0)
		return NULL;
	keyfile_format(&own.key, line);
	return strdup(line);
}

/* Whether a line is NAME:HEX, as `qarb-witness add` writes it. */
static bool keys_is_key(const char *line)
{
	const char *secret = line + strcspn(line, ": \t");
	size_t digits;

	if (secret == line || *secret++ != ':')
		return false;
	digits = strspn(secret, KEYS_DIGITS);
	return digits >= KEYS_DIGITS_MIN && secret[digits] == 0;
}

/* A key in a file that was edited must not be shown, either. */
static bool keys_may_be_secret(const char *line)
{
	for (; line[0] != 0; line++)
		if (strspn(line, KEYS_DIGITS) >= KEYS_DIGITS_MIN / 2)
			return true;
	return false;
}

/* The shell on the witness may print other lines, too. They are shown only if there is no key.
 * returns: the lines that are keys, or NULL. */
static const char *keys_pick(char *output, const char *host)
{
	const char *keys = "", *others = "";

	for (const char *line; (line = strsep(&output, "\r\n")) != NULL;) {
		if (keys_is_key(line))
			keys = status_text("%s%s\n", keys, line);
		else if (line[0] != 0 && !keys_may_be_secret(line))
			others = status_text("%s%s: %s: %s\n", others, command_program, host, line);
	}
	if (keys[0] != 0)
		return keys;
	(void)fputs(others, stderr);
	return NULL;
}

static const char *keys_fetch(const struct witness_address *a, const char *ssh_user)
{
	/* ssh stays in the foreground, so that it can ask for a password. */
	const struct child_options o = { .output_max = KEYS_OUTPUT_MAX,
					 .timeout_ms = KEYS_WAIT_MS };
	const char *host = a->host[0];
	const char *path = status_text("/var/lib/qarb-witness/tls/cluster-%s.psk", a->export);
	const char *by_hand = status_text(
		"copy %s from there to " CREDENTIALS_DIR "/%s.psk on this node", path, host);
	struct ssh_login login = ssh_login_to(NULL, host, ssh_user);
	const char *key;
	char *output;
	int code;

	login.may_ask = isatty(STDIN_FILENO);
	(void)printf("Fetching the key from %s@%s\n", login.user, host);
	code = child_run(ssh_command(&login, (const char *const[]){ "cat", path, NULL }), &o,
			 &output);
	key = keys_pick(output, host);
	free(output);
	if (code == SSH_FAILED || code < 0)
		COMMAND_FAIL(COMMAND_FAILED, "'ssh %s@%s' fails: %s, and run this command again",
			     login.user, host, by_hand);
	if (key == NULL)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has sent no key: run 'qarb-witness add %s' there, or if that is "
			     "done, %s",
			     host, a->export, by_hand);
	return key;
}

const char *keys_find(const struct config *c, uint32_t arbiter, const char *ssh_user)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	struct witness_address address;

	if (witnessaddr_parse(a->device, &address) != NULL || !address.tls)
		return keys_own(c, arbiter);
	if (node_reaches(c, arbiter) || !failure_concerns_key(blknet_failure()))
		return keys_load(a->key, &address);
	if (blknet_failure() != FAILURE_NO_KEY)
		command_warn("%s: %s", a->device, blknet_why());
	return keys_fetch(&address, ssh_user);
}

const char *keys_own(const struct config *c, uint32_t arbiter)
{
	const struct arbiter_config *a = &c->arbiter[arbiter];
	struct witness_address address;

	if (bucketaddr_is(a->device))
		return storefiles_load(a->device, STOREKEY_CREDENTIALS);
	if (witnessaddr_parse(a->device, &address) != NULL || !address.tls)
		return NULL;
	return keys_load(a->key, &address);
}

const char *keys_own_ca(const struct config *c, uint32_t arbiter)
{
	return storefiles_load(c->arbiter[arbiter].device, STOREKEY_CA);
}
