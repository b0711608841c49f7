/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/needed_keys.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "arbiter/access.h"
#include "qarbctl/change/steps/ssh.h"
#include "qarbctl/change/tasks/key_files.h"
#include "qarbctl/node/node.h"
#include "sys/child.h"

#define KEYS_DIGITS "0123456789abcdefABCDEF"

enum { KEYS_WAIT_MS = 900000, KEYS_OUTPUT_MAX = 65536, KEYS_DIGITS_MIN = 32 };

/* Whether a line is NAME:HEX, as `qarb-witness add` writes it. */
static bool is_key(const char *line)
{
	const char *secret = line + strcspn(line, ": \t");
	size_t digits;

	if (secret == line || *secret++ != ':')
		return false;
	digits = strspn(secret, KEYS_DIGITS);
	return digits >= KEYS_DIGITS_MIN && secret[digits] == 0;
}

/* A key in a file that was edited must not be shown, either. */
static bool may_be_secret(const char *line)
{
	for (; line[0] != 0; line++)
		if (strspn(line, KEYS_DIGITS) >= KEYS_DIGITS_MIN / 2)
			return true;
	return false;
}

/* The shell on the witness may print other lines, too. They are shown only if there is no key.
 * returns: the lines that are keys, or nullptr. */
static const char *needed_keys_pick(char *output, const char *host)
{
	const char *keys = "", *others = "";

	for (const char *line; (line = strsep(&output, "\r\n")) != nullptr;) {
		if (is_key(line))
			keys = text_make("%s%s\n", keys, line);
		else if (line[0] != 0 && !may_be_secret(line))
			others = text_make("%s%s: %s: %s\n", others, command_program, host, line);
	}
	if (keys[0] != 0)
		return keys;
	(void)fputs(others, stderr);
	return nullptr;
}

static const char *needed_keys_fetch(const char *device, const struct access_key_source *source,
				     const char *ssh_user)
{
	/* ssh stays in the foreground, so that it can ask for a password. */
	const struct child_options o = { .output_max = KEYS_OUTPUT_MAX,
					 .timeout_ms = KEYS_WAIT_MS };
	const char *host = source->host;
	const char *path = source->path;
	const char *by_hand = text_make("copy %s from there to %s on this node", path,
					key_files_path(nullptr, device, ACCESS_KEY));
	struct ssh_login login = ssh_login_to(nullptr, host, ssh_user);
	const char *key;
	char *output;
	int code;

	login.may_ask = isatty(STDIN_FILENO);
	(void)printf("Fetching the witness's key by ssh from %s@%s\n", login.user, host);
	code = child_run(ssh_command(&login, (const char *const[]){ "cat", path, nullptr }), &o,
			 &output);
	key = needed_keys_pick(output, host);
	free(output);
	if (code == SSH_FAILED || code < 0)
		COMMAND_FAIL(COMMAND_FAILED, "'ssh %s@%s' fails: %s, and run this command again",
			     login.user, host, by_hand);
	if (key == nullptr)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has sent no key: run '%s' there, or if that is done, %s", host,
			     source->command, by_hand);
	return key;
}

const char *needed_keys_find(const struct config *c, uint32_t arbiter, const char *ssh_user)
{
	const char *device = c->arbiter[arbiter].device;
	const struct access_ops *ops = access_ops_of(device);
	struct access_key_source source;

	if (ops->key_source == nullptr || !ops->key_source(device, &source))
		return needed_keys_own(c, arbiter);
	if (node_reaches(c, arbiter) || !failure_concerns_key(access_failure()))
		return needed_keys_own(c, arbiter);
	if (access_failure() != FAILURE_NO_KEY)
		command_warn("%s: %s", device, access_why());
	return needed_keys_fetch(device, &source, ssh_user);
}

const char *needed_keys_own(const struct config *c, uint32_t arbiter)
{
	return key_files_load(&c->arbiter[arbiter], ACCESS_KEY);
}

const char *needed_keys_own_ca(const struct config *c, uint32_t arbiter)
{
	return key_files_load(&c->arbiter[arbiter], ACCESS_CA);
}
