/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/qnetd/qdevice_options.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/check.h"
#include "sys/checkrun.h"
#include "sys/smallfile.h"

#define OPTIONS_VARIABLE "COROSYNC_QDEVICE_OPTIONS"

/* returns: nullptr for a setting that does not apply. */
static char *options_member(struct qdevice_options *o, const char *name)
{
	if (strcasecmp(name, "net_nss_db_dir") == 0)
		return o->nssdb_dir;
	if (strcasecmp(name, "net_nss_client_cert_nickname") == 0)
		return o->nickname;
	if (strcasecmp(name, "net_nss_qnetd_cn") == 0)
		return o->server_name;
	return nullptr;
}

/* in: list, as NAME=VALUE,NAME=VALUE. */
static const char *options_take_settings(struct qdevice_options *o, char *list)
{
	while (list != nullptr) {
		char *value = strsep(&list, ",");
		char *member = options_member(o, strsep(&value, "="));

		if (member == nullptr)
			continue;
		if (value == nullptr || value[0] == 0 || strlen(value) >= QDEVICE_OPTION_SIZE)
			return "each setting net_nss_* needs a value of 1 to 255 characters";
		memcpy(member, value, strlen(value) + 1);
	}
	if (strchr(o->nssdb_dir, '\'') != nullptr)
		return "net_nss_db_dir must not contain a single quote";
	return nullptr;
}

/* -S is the only option with an argument. It may follow others in one word, as in -dS. */
static const char *options_take_words(struct qdevice_options *o, char **word)
{
	const char *fault = nullptr;

	for (; *word != nullptr && fault == nullptr; word++) {
		char *letter = strchr(*word, 'S');

		if (**word != '-' || letter == nullptr)
			continue;
		if (letter[1] != 0)
			fault = options_take_settings(o, letter + 1);
		else if (word[1] != nullptr)
			fault = options_take_settings(o, *++word);
		else
			fault = "-S needs an argument";
	}
	return fault;
}

const char *qdevice_options_parse(const char *text, struct qdevice_options *o)
{
	char value[QDEVICE_OPTIONS_FILE_SIZE], buffer[QDEVICE_OPTIONS_FILE_SIZE];
	char *word[ARGWORDS_MAX + 1];
	const char *fault;

	CHECK(strlen(text) < sizeof(value));
	*o = (struct qdevice_options){ .nssdb_dir = "/etc/corosync/qdevice/net/nssdb",
				       .nickname = "Cluster Cert",
				       .server_name = "Qnetd Server" };
	envfile_find(text, OPTIONS_VARIABLE, value);
	if (strchr(value, 'S') == nullptr)
		return nullptr;
	fault = argwords_split(value, buffer, sizeof(buffer), word);
	return fault != nullptr ? fault : options_take_words(o, word);
}

bool qdevice_options_load(struct qdevice_options *o, char *why, size_t size)
{
	const char *path = envfile_of_qdevice();
	char text[QDEVICE_OPTIONS_FILE_SIZE] = "";
	ssize_t length = smallfile_read(AT_FDCWD, path, 0, text, sizeof(text));
	const char *fault;

	if (length < 0 && errno != ENOENT)
		fault = strerror(errno);
	else if (length == (ssize_t)sizeof(text))
		fault = "the file is too long";
	else
		fault = qdevice_options_parse(text, o);
	if (fault != nullptr)
		(void)snprintf(why, size, OPTIONS_VARIABLE " in %s: %s", path, fault);
	return fault == nullptr;
}
