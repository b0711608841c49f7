/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/sigv4.h"

#include <gnutls/crypto.h>
#include <gnutls/gnutls.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/util.h"

#define ALGORITHM "AWS4-HMAC-SHA256"

enum { DIGEST_SIZE = 32, TEXT_SIZE = 320 };

static void to_hex(const uint8_t digest[DIGEST_SIZE], char hex[SIGV4_HASH_SIZE])
{
	for (size_t i = 0; i < DIGEST_SIZE; i++)
		(void)snprintf(hex + 2 * i, 3, "%02x", digest[i]);
}

bool sigv4_hash(const void *data, size_t size, char hex[SIGV4_HASH_SIZE])
{
	uint8_t digest[DIGEST_SIZE];

	if (gnutls_hash_fast(GNUTLS_DIG_SHA256, size != 0 ? data : "", size, digest) != 0)
		return false;
	to_hex(digest, hex);
	return true;
}

void sigv4_date(int64_t time_s, char date[SIGV4_DATE_SIZE])
{
	time_t t = (time_t)time_s;
	struct tm tm;

	if (gmtime_r(&t, &tm) == nullptr ||
	    strftime(date, SIGV4_DATE_SIZE, "%Y%m%dT%H%M%SZ", &tm) == 0)
		date[0] = 0;
}

static bool hash_text(gnutls_hash_hd_t hash, const char *text, const char *end)
{
	return gnutls_hash(hash, text, strlen(text)) == 0 &&
	       gnutls_hash(hash, end, strlen(end)) == 0;
}

/* in: names, of the headers.  out: hex, the hash of the canonical request. */
static bool hash_request(const struct sigv4_request *r, const char *names,
			 char hex[SIGV4_HASH_SIZE])
{
	uint8_t digest[DIGEST_SIZE];
	gnutls_hash_hd_t hash;
	bool good;

	if (gnutls_hash_init(&hash, GNUTLS_DIG_SHA256) != 0)
		return false;
	good = hash_text(hash, r->method, "\n") && hash_text(hash, r->path, "\n\n");
	for (size_t i = 0; i < r->header_count; i++)
		good = good && hash_text(hash, r->headers[i].name, ":") &&
		       hash_text(hash, r->headers[i].value, "\n");
	good = good && hash_text(hash, "\n", names) && hash_text(hash, "\n", r->body_hash);
	gnutls_hash_deinit(hash, digest);
	to_hex(digest, hex);
	return good;
}

/* Each step is the key of the next one. */
static bool chain(const char *secret, const char *const *steps, size_t count,
		  char hex[SIGV4_HASH_SIZE])
{
	uint8_t digest[DIGEST_SIZE] = {};
	char key[TEXT_SIZE];
	size_t size = (size_t)snprintf(key, sizeof(key), "AWS4%s", secret);
	bool good = size < sizeof(key);

	for (size_t i = 0; good && i < count; i++) {
		good = gnutls_hmac_fast(GNUTLS_MAC_SHA256, key, size, steps[i], strlen(steps[i]),
					digest) == 0;
		size = sizeof(digest);
		memcpy(key, digest, size);
	}
	explicit_bzero(key, sizeof(key));
	to_hex(digest, hex);
	return good;
}

bool sigv4_sign(const struct sigv4_request *r, const char *id, const char *secret,
		char authorization[SIGV4_AUTHORIZATION_SIZE])
{
	char day[9], names[TEXT_SIZE], scope[128], text[TEXT_SIZE], hex[SIGV4_HASH_SIZE];
	const char *const steps[] = { day, r->region, "s3", "aws4_request", text };
	size_t at = 0;

	for (size_t i = 0; i < r->header_count && at < sizeof(names); i++)
		at += (size_t)snprintf(names + at, sizeof(names) - at, "%s%s", i == 0 ? "" : ";",
				       r->headers[i].name);
	if (at == 0 || at >= sizeof(names) || !hash_request(r, names, hex))
		return false;
	(void)snprintf(day, sizeof(day), "%.8s", r->date);
	(void)snprintf(scope, sizeof(scope), "%s/%s/s3/aws4_request", day, r->region);
	(void)snprintf(text, sizeof(text), ALGORITHM "\n%s\n%s\n%s", r->date, scope, hex);
	return chain(secret, steps, ARRAY_SIZE(steps), hex) &&
	       snprintf(authorization, SIGV4_AUTHORIZATION_SIZE,
			ALGORITHM " Credential=%s/%s,SignedHeaders=%s,Signature=%s", id, scope,
			names, hex) < SIGV4_AUTHORIZATION_SIZE;
}
