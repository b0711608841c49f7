/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/storereply.h"

#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/util.h"

enum { LINE_SIZE = 256 };

/* Keep a code or a region only if it is harmless in a log and on a terminal. */
static void take_word(char word[STOREREPLY_WORD_SIZE], const char *text, size_t length)
{
	if (length >= STOREREPLY_WORD_SIZE)
		return;
	memcpy(word, text, length);
	word[length] = 0;
	if (strspn(word, LETTERS_AND_DIGITS "._-") != length)
		word[0] = 0;
}

/* The ETag goes into the header of the next request. */
static void take_etag(struct storereply *a, const char *text)
{
	size_t length = 0;

	while (text[length] > ' ' && text[length] <= '~')
		length++;
	if (length < sizeof(a->etag) && text[length] == 0)
		memcpy(a->etag, text, length + 1);
}

static void take_date(struct storereply *a, const char *text)
{
	struct tm tm = {};
	const char *end = strptime(text, "%a, %d %b %Y %H:%M:%S GMT", &tm);

	if (end != nullptr && *end == 0 && tm.tm_year >= 70)
		a->date_s = timegm(&tm);
}

static void take_history(struct storereply *a, const char *name, const char *value)
{
	static const char *const rows[][2] = {
		{ "x-amz-version-id", "versions" },
		{ "x-ms-version-id", "versions" },
		{ "x-amz-replication-status", "replication" },
		{ "x-ms-or-", "replication" },
		{ "x-amz-expiration", "expiry" },
		{ "x-ms-expiry-time", "expiry" },
	};

	/* Objects in a bucket whose versioning is suspended have the version "null". Amazon's
	 * directory buckets answer every request with the expiry "NotImplemented". */
	if (value[0] == 0 || strcmp(value, "null") == 0 || strcmp(value, "NotImplemented") == 0)
		return;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		if (strncasecmp(name, rows[i][0], strlen(rows[i][0])) == 0)
			a->history = rows[i][1];
}

void storereply_take_header(struct storereply *a, const char *line, size_t length)
{
	char name[LINE_SIZE];
	char *value;

	length = (size_t)min_u64(length, sizeof(name) - 1);
	while (length > 0 && strchr(" \t\r\n", line[length - 1]) != nullptr)
		length--;
	memcpy(name, line, length);
	name[length] = 0;
	value = strchr(name, ':');
	if (value == nullptr)
		return;
	*value++ = 0;
	value += strspn(value, " \t");
	if (strcasecmp(name, "etag") == 0)
		take_etag(a, value);
	else if (strcasecmp(name, "date") == 0)
		take_date(a, value);
	else if (strcasecmp(name, "x-ms-error-code") == 0)
		take_word(a->code, value, strlen(value));
	else if (strcasecmp(name, "x-amz-bucket-region") == 0)
		take_word(a->region, value, strlen(value));
	else
		take_history(a, name, value);
}

void storereply_take_body(struct storereply *a, const void *data, size_t size)
{
	size = (size_t)min_u64(size, sizeof(a->body) - a->size);
	memcpy(a->body + a->size, data, size);
	a->size += size;
}

static void take_element(const struct storereply *a, const char *tag,
			 char word[STOREREPLY_WORD_SIZE])
{
	const char *text = memmem(a->body, a->size, tag, strlen(tag));
	const char *end;

	if (text == nullptr || word[0] != 0)
		return;
	text += strlen(tag);
	end = memchr(text, '<', a->size - (size_t)(text - (const char *)a->body));
	if (end != nullptr)
		take_word(word, text, (size_t)(end - text));
}

void storereply_end(struct storereply *a, uint32_t status)
{
	a->status = status;
	if (storereply_is_success(a))
		return;
	take_element(a, "<Code>", a->code);
	take_element(a, "<Region>", a->region);
}

bool storereply_is_missing(const struct storereply *a)
{
	return a->status == 404 &&
	       (strcmp(a->code, "NoSuchKey") == 0 || strcmp(a->code, "BlobNotFound") == 0);
}

bool storereply_is_conflict(const struct storereply *a)
{
	return a->status == 409 || a->status == 412;
}

enum arbiter_failure storereply_failure(const struct storereply *a)
{
	static const struct {
		const char *code;
		enum arbiter_failure failure;
	} rows[] = {
		{ "InvalidAccessKeyId", FAILURE_WRONG_CREDENTIALS },
		{ "SignatureDoesNotMatch", FAILURE_WRONG_CREDENTIALS },
		{ "InvalidToken", FAILURE_WRONG_CREDENTIALS },
		{ "InvalidTokenId", FAILURE_WRONG_CREDENTIALS },
		{ "AuthenticationFailed", FAILURE_WRONG_CREDENTIALS },
		{ "InvalidAuthenticationInfo", FAILURE_WRONG_CREDENTIALS },
		{ "ExpiredToken", FAILURE_EXPIRED_CREDENTIALS },
		{ "TokenRefreshRequired", FAILURE_EXPIRED_CREDENTIALS },
		{ "RequestTimeTooSkewed", FAILURE_WRONG_CLOCK },
		{ "NoSuchBucket", FAILURE_NO_BUCKET },
		{ "InvalidBucketName", FAILURE_NO_BUCKET },
		{ "ContainerNotFound", FAILURE_NO_BUCKET },
		{ "ContainerBeingDeleted", FAILURE_NO_BUCKET },
		{ "AuthorizationHeaderMalformed", FAILURE_WRONG_REGION },
		{ "IllegalLocationConstraintException", FAILURE_WRONG_REGION },
		{ "InvalidRegion", FAILURE_WRONG_REGION },
		{ "RequestTimeout", FAILURE_NO_ANSWER },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		if (strcmp(a->code, rows[i].code) == 0)
			return rows[i].failure;
	/* The web console of MinIO refers to that port. */
	if (memmem(a->body, a->size, "API port", strlen("API port")) != nullptr)
		return FAILURE_NOT_A_STORE;
	if (a->status == 429)
		return FAILURE_THROTTLED;
	if (a->status == 501)
		return FAILURE_CONDITIONS_IGNORED;
	if (a->status >= 500)
		return FAILURE_STORE_UNAVAILABLE;
	if (a->status == 401 || a->status == 403)
		return FAILURE_ACCESS_DENIED;
	if (a->status >= 300 && a->status < 400)
		return FAILURE_WRONG_REGION;
	return a->code[0] != 0 || storereply_is_conflict(a) ? FAILURE_OTHER : FAILURE_NOT_A_STORE;
}
