/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/witness/witness.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/certificate.h"

static void take_first_key(const struct keyfile_key *key, void *context)
{
	struct credentials *c = context;

	/* An invalid line before this one was probably meant to be the key. */
	if (c->key.size == 0 && c->flaw[0] == 0)
		c->key = *key;
}

/* A file that cannot be examined counts as present, so that reading it reports the cause. */
static bool find_key_file(struct credentials *c, const char *dir, const char *name)
{
	struct stat st;

	(void)snprintf(c->path, sizeof(c->path), "%s/%s.psk", dir, name);
	return lstat(c->path, &st) == 0 || errno != ENOENT;
}

/* The witness would reject a missing or expired certificate without giving a reason. */
static bool check_certificates(const char *dir, char *why)
{
	static const char *const names[] = { "ca-cert.pem", "client-key.pem", "client-cert.pem" };
	struct certificate_expiry expiry;
	char path[CREDENTIALS_PATH_SIZE];

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		(void)snprintf(path, sizeof(path), "%s/%s", dir, names[i]);
		if (access(path, R_OK) != 0) {
			(void)snprintf(why, KEYFILE_WHY_SIZE, "%s: %s", path, strerror(errno));
			return false;
		}
	}
	if (!certificate_read_expiry(path, &expiry) || expiry.time_s >= (int64_t)time(nullptr))
		return true;
	(void)snprintf(why, KEYFILE_WHY_SIZE, "%s: this node's certificate expired on %s", path,
		       expiry.date);
	return false;
}

bool credentials_load(struct credentials *c, const char *dir, const char *key_file,
		      const struct witness_address *a, char why[KEYFILE_WHY_SIZE])
{
	char ca[CREDENTIALS_PATH_SIZE];
	bool own = key_file[0] != 0;

	memset(c, 0, sizeof(*c));
	(void)snprintf(c->path, sizeof(c->path), "%s", key_file);
	for (uint32_t i = 0; i < a->host_count && !own; i++)
		own = find_key_file(c, dir, a->host[i]);
	if (own || find_key_file(c, dir, "keys")) {
		c->failure = FAILURE_BAD_KEY;
		(void)keyfile_read(c->path, take_first_key, c, c->flaw);
	} else {
		c->failure = FAILURE_NO_KEY;
		(void)snprintf(
			c->flaw, sizeof(c->flaw),
			"no keys in %.100s: put the key from the witness there, as %s.psk or "
			"keys.psk",
			dir, a->host[0]);
	}
	if (c->key.size != 0)
		return true;
	(void)snprintf(ca, sizeof(ca), "%s/ca-cert.pem", dir);
	if (own || access(ca, F_OK) != 0) {
		memcpy(why, c->flaw, sizeof(c->flaw));
		return false;
	}
	c->flaw[0] = 0;
	c->failure = FAILURE_BAD_CERTIFICATE;
	(void)snprintf(c->path, sizeof(c->path), "%s", dir);
	return check_certificates(dir, why);
}
