/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/steps/ssh.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "qarbctl/shared/ctl.h"
#include "sys/child.h"

/* ssh replaces %C by a hash of the host, the port and the user. Only root can write to /run. */
#define SSH_SOCKET "-oControlPath=/run/qarbctl-ssh-%C"

enum {
	SSH_LOCAL_WAIT_MS = 10000, /* for a call of ssh that connects to nothing */
	SSH_WORDS_MAX = 32,
	SSH_SHARED_MAX = 3 * NODES_MAX, /* a node may be tried under several hosts */
};

struct ssh_line {
	const char *word[SSH_WORDS_MAX + 1];
	size_t count;
};

/* The connections to close at exit. The children of the process inherit this. */
static struct {
	pid_t owner;
	struct ssh_login login[SSH_SHARED_MAX];
	size_t count;
} shared;

static void ssh_add_all(struct ssh_line *line, const char *const words[])
{
	for (size_t i = 0; words[i] != nullptr; i++) {
		if (line->count == SSH_WORDS_MAX)
			abort();
		line->word[line->count++] = words[i];
	}
	line->word[line->count] = nullptr;
}

#define SSH_ADD(line, ...) ssh_add_all(line, (const char *const[]){ __VA_ARGS__, nullptr })

void ssh_check_user(const char *user)
{
	if (user == nullptr)
		return;
	if (user[0] == 0 || user[0] == '-' || user[strspn(user, LETTERS_AND_DIGITS "._-@")] != 0)
		COMMAND_FAIL(COMMAND_USAGE, "--ssh-user: must be the name of a user, of letters, "
					    "digits, '.', '_', '-' and '@'");
}

/* `ssh -G` prints the settings for a host, one on each line. */
static const char *ssh_configured_user(const char *host)
{
	static const char key[] = "user ";
	const struct child_options o = { .drop_stderr = true, .timeout_ms = SSH_LOCAL_WAIT_MS };
	const char *user = "root";
	char *text, *rest;

	(void)child_run((const char *const[]){ "ssh", "-G", "--", host, nullptr }, &o, &text);
	rest = text;
	for (const char *line; (line = strsep(&rest, "\n")) != nullptr;)
		if (strncmp(line, key, strlen(key)) == 0)
			user = text_make("%s", line + strlen(key));
	free(text);
	return user;
}

struct ssh_login ssh_login_to(const char *node_name, const char *host, const char *user)
{
	struct ssh_login login = { .host = host, .user = user, .node_name = node_name };

	if (user == nullptr)
		login.user = ssh_configured_user(host);
	login.sudo = strcmp(login.user, "root") != 0;
	return login;
}

static void ssh_close_shared(void)
{
	const struct child_options o = { .timeout_ms = SSH_LOCAL_WAIT_MS };

	if (getpid() != shared.owner)
		return;
	for (size_t i = 0; i < shared.count; i++) {
		const struct ssh_login *login = &shared.login[i];
		struct ssh_line line = { .count = 0 };
		char *text;

		SSH_ADD(&line, "ssh", SSH_SOCKET, "-Oexit", "-l", login->user, "--", login->host);
		(void)child_run(line.word, &o, &text);
		free(text);
	}
}

void ssh_share(struct ssh_login *login)
{
	login->shared = true;
	if (shared.owner != getpid()) {
		shared.owner = getpid();
		shared.count = 0;
		(void)atexit(ssh_close_shared);
	}
	if (shared.count < SSH_SHARED_MAX)
		shared.login[shared.count++] = *login;
}

/* Proxmox VE keeps the host keys in its cluster filesystem. */
static void ssh_add_host_keys(struct ssh_line *line, const char *node_name)
{
	const char *keys = text_make("/etc/pve/nodes/%s/ssh_known_hosts", node_name);

	if (access(keys, F_OK) == 0)
		SSH_ADD(line, text_make("-oHostKeyAlias=%s", node_name),
			text_make("-oUserKnownHostsFile=%s", keys));
}

const char *const *ssh_command(const struct ssh_login *login, const char *const words[])
{
	static struct ssh_line line;

	line.count = 0;
	SSH_ADD(&line, "ssh", "-oServerAliveInterval=3", "-oLogLevel=ERROR");
	SSH_ADD(&line, login->hurried ? "-oConnectTimeout=2" : "-oConnectTimeout=10");
	/* ssh_config may have settings that are meant for people. */
	SSH_ADD(&line, "-T", "-oRemoteCommand=none", "-oClearAllForwardings=yes");
	if (!login->may_ask)
		SSH_ADD(&line, "-oBatchMode=yes");
	if (login->shared)
		SSH_ADD(&line, SSH_SOCKET, "-oControlMaster=auto", "-oControlPersist=300");
	if (login->node_name != nullptr)
		ssh_add_host_keys(&line, login->node_name);
	SSH_ADD(&line, "-l", login->user, "--", login->host, "echo", ";");
	if (login->sudo)
		SSH_ADD(&line, "sudo", "-n");
	ssh_add_all(&line, words);
	return line.word;
}
