/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/keyfile.h"

#include <errno.h>
#include <fcntl.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/smallfile.h"

bool keyfile_narrow(char *text, size_t size)
{
	bool little = size >= 2 && memcmp(text, "\xff\xfe", 2) == 0;
	bool big = size >= 2 && memcmp(text, "\xfe\xff", 2) == 0;
	size_t n = 0;

	if (size < 2 || (!little && !big && (text[0] == 0) == (text[1] == 0)))
		return strlen(text) == size;
	for (size_t i = little ? 2 : big ? 3 : text[0] == 0; i < size; i += 2)
		text[n++] = text[i];
	text[n] = 0;
	return strlen(text) == n;
}

void keyfile_blank_invisible(char *line)
{
	static const char *const marks[] = { "\t", "\xef\xbb\xbf", "\xc2\xa0", "\xe2\x80\x8b",
					     "\x1a" };

	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		for (char *at = line; (at = strstr(at, marks[i])) != nullptr;)
			memset(at, ' ', strlen(marks[i]));
	}
}

/* in: line, without leading blanks. returns: nullptr, or what is wrong with it. */
static const char *parse_key(const char *line, struct keyfile_key *key)
{
	size_t length = strcspn(line, ":");
	const char *hex = line + length;
	size_t digits, size = sizeof(key->secret);
	char end;

	if (strncmp(line, "-----BEGIN", 10) == 0)
		return "this is a certificate or its private key, not a key of the form NAME:HEX";
	while (length > 0 && line[length - 1] == ' ')
		length--;
	if (*hex == 0 || length == 0)
		return "expected a key of the form NAME:HEX, all on one line";
	if (length >= KEYFILE_NAME_SIZE)
		return "the name of the key is longer than 128 characters";
	for (size_t i = 0; i < length; i++) {
		if ((unsigned char)line[i] < ' ' || line[i] == 0x7f)
			return "the name of the key contains a control character";
	}
	hex += 1 + strspn(hex + 1, " ");
	digits = strspn(hex, "0123456789abcdefABCDEF");
	end = hex[digits + strspn(hex + digits, " ")];
	if (digits == 0 || (end != 0 && end != '#'))
		return "the colon must be followed by hexadecimal digits, and nothing else";
	if (digits % 2 != 0)
		return "the key has an odd number of digits: it may have been cut off";
	memset(key, 0, sizeof(*key));
	if (gnutls_hex2bin(hex, digits, key->secret, &size) != 0)
		return "the key is longer than 1024 digits";
	memcpy(key->name, line, length);
	key->size = (uint32_t)size;
	return nullptr;
}

static void parse_file(const char *path, char *text,
		       void (*see)(const struct keyfile_key *key, void *context), void *context,
		       char *why)
{
	struct keyfile_key key = {};

	for (uint32_t number = 1; *text != 0; number++) {
		char *line = text, *end = text + strcspn(text, "\r\n");
		const char *wrong;

		text = end + (*end != 0) + (end[0] == '\r' && end[1] == '\n');
		*end = 0;
		keyfile_blank_invisible(line);
		line += strspn(line, " ");
		if (*line == 0 || *line == '#')
			continue;
		wrong = parse_key(line, &key);
		if (wrong == nullptr)
			see(&key, context);
		else if (why[0] == 0)
			(void)snprintf(why, KEYFILE_WHY_SIZE, "%.255s:%u: %s", path, number, wrong);
	}
	errno = why[0] == 0 && key.size == 0 ? ENODATA : EINVAL;
	if (errno == ENODATA)
		(void)snprintf(why, KEYFILE_WHY_SIZE, "%.255s: the file contains no key", path);
	explicit_bzero(&key, sizeof(key));
}

/* in: cause, or nullptr to explain the error number. */
static bool refuse_file(const char *path, int error, const char *cause, char *why)
{
	if (error == EACCES)
		(void)snprintf(why, KEYFILE_WHY_SIZE,
			       "%.255s: not readable by user %u: check its owner and mode", path,
			       (unsigned int)geteuid());
	else
		(void)snprintf(why, KEYFILE_WHY_SIZE, "%.255s: %s", path,
			       cause != nullptr ? cause : strerror(error));
	errno = error;
	return false;
}

bool keyfile_read(const char *path, void (*see)(const struct keyfile_key *key, void *context),
		  void *context, char why[KEYFILE_WHY_SIZE])
{
	struct stat st;
	ssize_t n;
	char *text;
	int error;

	why[0] = 0;
	if (stat(path, &st) != 0)
		return refuse_file(path, errno, nullptr, why);
	if (!S_ISREG(st.st_mode))
		return refuse_file(path, EINVAL, "not a regular file", why);
	if (st.st_size > KEYFILE_SIZE_MAX)
		return refuse_file(path, EINVAL, "a key file must not be larger than 1 MiB", why);
	text = calloc(1, (size_t)st.st_size + 1);
	if (text == nullptr)
		return refuse_file(path, ENOMEM, nullptr, why);
	n = smallfile_read(AT_FDCWD, path, O_NONBLOCK, text, (size_t)st.st_size);
	if (n < 0)
		(void)refuse_file(path, errno, nullptr, why);
	else if (!keyfile_narrow(text, (size_t)n))
		(void)refuse_file(path, EINVAL, "not a text file with keys of the form NAME:HEX",
				  why);
	else
		parse_file(path, text, see, context, why);
	explicit_bzero(text, (size_t)st.st_size);
	error = errno;
	free(text);
	errno = error;
	return why[0] == 0;
}

void keyfile_format(const struct keyfile_key *key, char line[KEYFILE_LINE_SIZE])
{
	size_t at = (size_t)snprintf(line, KEYFILE_LINE_SIZE, "%s:", key->name);

	for (uint32_t i = 0; i < key->size; i++)
		at += (size_t)snprintf(line + at, 3, "%02x", key->secret[i]);
	(void)snprintf(line + at, 2, "\n");
}
