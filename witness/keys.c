/* SPDX-License-Identifier: GPL-2.0-or-later */
/* TLS keys and certificates of the witness. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "sys/certificate.h"
#include "sys/smallfile.h"
#include "witness/options.h"

enum {
	KEYS_SECRET_SIZE = 32,
	KEYS_WARN_S = 30 * 24 * 3600, /* warn this long before a certificate expires */
};

/* Generate one key for all nodes of all clusters. psktool(1) can add more. */
static int generate_key(const char *path)
{
	uint8_t secret[KEYS_SECRET_SIZE];
	char text[8 + 2 * KEYS_SECRET_SIZE] = "qarb:";

	if (getrandom(secret, sizeof(secret), 0) != sizeof(secret))
		return command_refuse(COMMAND_FAILED, "cannot get random numbers for a key");
	for (size_t i = 0; i < sizeof(secret); i++)
		(void)snprintf(text + 5 + 2 * i, sizeof(text) - 5 - 2 * i, "%02x", secret[i]);
	(void)strcat(text, "\n");
	if (!smallfile_replace(AT_FDCWD, path, text, 0600))
		return command_refuse(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	(void)fprintf(stderr,
		      "qarb-witness: generated a key: copy %s to /etc/qarb/tls/ on every node\n",
		      path);
	return COMMAND_DONE;
}

/* Nodes do not connect to a witness with an expired certificate. The witness starts anyway, because
 * the administrator may replace the certificate. */
void keys_warn(const char *state)
{
	struct certificate_expiry expiry;
	char path[PATH_MAX];

	if ((size_t)snprintf(path, sizeof(path), "%s/tls/keys.psk", state) >= sizeof(path) ||
	    access(path, F_OK) == 0)
		return;
	(void)snprintf(path, sizeof(path), "%s/tls/server-cert.pem", state);
	if (!certificate_read_expiry(path, &expiry) ||
	    expiry.time_s >= (int64_t)time(NULL) + KEYS_WARN_S)
		return;
	command_warn("%s: %s on %s; nodes cannot connect after that date", path,
		     expiry.time_s < (int64_t)time(NULL) ? "expired" : "expires", expiry.date);
}

int keys_choose(const struct witness_options *c, char *argument, uint32_t size)
{
	char dir[PATH_MAX - 32];
	char path[PATH_MAX];
	int exit_code = COMMAND_DONE;

	if ((size_t)snprintf(dir, sizeof(dir), "%s/tls", c->state) >= sizeof(dir) ||
	    size < sizeof(path) + 24)
		return command_refuse(COMMAND_FAILED, "--state=%s: too long", c->state);
	if (mkdir(dir, 0700) != 0 && errno != EEXIST)
		return command_refuse(COMMAND_FAILED, "%s: %s", dir, strerror(errno));
	(void)snprintf(path, sizeof(path), "%s/keys.psk", dir);
	if (access(path, F_OK) != 0) {
		(void)snprintf(path, sizeof(path), "%s/server-cert.pem", dir);
		if (access(path, F_OK) == 0) {
			(void)snprintf(argument, size, "--tls-certificates=%s", dir);
			keys_warn(c->state);
			return COMMAND_DONE;
		}
		(void)snprintf(path, sizeof(path), "%s/keys.psk", dir);
		exit_code = generate_key(path);
	}
	(void)snprintf(argument, size, "--tls-psk=%s", path);
	return exit_code;
}
