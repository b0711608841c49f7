/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/bucketaddr.h"

#include <stdio.h>
#include <string.h>

#include "base/util.h"

enum { PORT_HTTP = 80, PORT_HTTPS = 443, NAME_LENGTH_MIN = 3, ACCOUNT_LENGTH_MAX = 24 };

#define LOWER_AND_DIGITS "abcdefghijklmnopqrstuvwxyz0123456789"

static const char bad_endpoint[] = "the endpoint must be https://HOST[:PORT], without a path";

/* Advance *text past the word if it begins with it. */
static bool skip(const char **text, const char *word)
{
	if (strncmp(*text, word, strlen(word)) != 0)
		return false;
	*text += strlen(word);
	return true;
}

/* Copy the text up to one of `ends`, and advance *text to there.
 * returns: whether it fits, and has only the characters that are allowed. */
static bool take(const char **text, const char *ends, const char *allowed, char *to, size_t size)
{
	size_t length = strcspn(*text, ends);

	if (length >= size || strspn(*text, allowed) < length)
		return false;
	memcpy(to, *text, length);
	to[length] = 0;
	*text += length;
	return true;
}

bool bucketaddr_may_show(const char *text)
{
	for (const char *at = text + strcspn(text, "?&"); *at != 0; at += strcspn(at, "?&")) {
		at++;
		if (!skip(&at, "endpoint=") && !skip(&at, "region="))
			return false;
	}
	return strchr(text, '@') == nullptr && strchr(text, ';') == nullptr;
}

/* These characters need no escape in a URL, and no client or store rewrites such a path. */
static bool prefix_allowed(const char *prefix)
{
	if (prefix[strspn(prefix, LETTERS_AND_DIGITS "._-/")] != 0)
		return false;
	for (const char *part = prefix; *part != 0; part += strspn(part, "/") != 0) {
		size_t length = strcspn(part, "/");

		if (length == 0 || part[length - 1] == '.')
			return false;
		part += length;
	}
	return true;
}

static const char *parse_names(const char **text, struct bucket_address *a)
{
	bool azure = a->api == BUCKET_AZURE;
	size_t length;

	if (azure && (!take(text, "/?", LOWER_AND_DIGITS, a->account, ACCOUNT_LENGTH_MAX + 1) ||
		      strlen(a->account) < NAME_LENGTH_MIN))
		return "the account must be a name of 3 to 24 lower-case letters and digits";
	if (azure && !skip(text, "/"))
		return "the container is missing: must be azure://ACCOUNT/CONTAINER/PREFIX";
	if (!take(text, "/?", azure ? LOWER_AND_DIGITS "-" : LOWER_AND_DIGITS ".-", a->bucket,
		  sizeof(a->bucket)) ||
	    strlen(a->bucket) < NAME_LENGTH_MIN || strspn(a->bucket, ".-") != 0)
		return azure ? "the container must be a name of 3 to 63 lower-case letters, digits "
			       "and dashes"
			     : "the bucket must be a name of 3 to 63 lower-case letters, digits, "
			       "dots and dashes; a server goes into ?endpoint=";
	if (!skip(text, "/"))
		return nullptr;
	if (!take(text, "?", LETTERS_AND_DIGITS "._-/", a->prefix, sizeof(a->prefix)) ||
	    !prefix_allowed(a->prefix))
		return "the prefix must be at most 127 letters, digits, dots, underscores, dashes "
		       "and single slashes, and no part of it may end with a dot";
	length = strlen(a->prefix);
	if (length != 0 && a->prefix[length - 1] == '/')
		a->prefix[length - 1] = 0;
	return nullptr;
}

static bool parse_host(const char **text, struct bucket_address *a)
{
	size_t length;

	if (**text != '[')
		return take(text, ":/?&", LETTERS_AND_DIGITS "._-", a->host, sizeof(a->host)) &&
		       strspn(a->host, LETTERS_AND_DIGITS) != 0;
	length = 1 + strspn(*text + 1, "0123456789abcdefABCDEF:.");
	if (length == 1 || (*text)[length] != ']' || ++length >= sizeof(a->host))
		return false;
	memcpy(a->host, *text, length);
	*text += length;
	return true;
}

static const char *parse_endpoint(const char **text, struct bucket_address *a)
{
	if (a->host[0] != 0)
		return "the endpoint must be given only once";
	a->tls = !skip(text, "http://");
	if (a->tls)
		(void)skip(text, "https://");
	a->port = a->tls ? PORT_HTTPS : PORT_HTTP;
	if (!parse_host(text, a))
		return bad_endpoint;
	if (skip(text, ":")) {
		for (a->port = 0; **text >= '0' && **text <= '9' && a->port <= UINT16_MAX; ++*text)
			a->port = a->port * 10 + (uint32_t)(**text - '0');
		if (a->port == 0 || a->port > UINT16_MAX)
			return "the endpoint must be https://HOST[:PORT], with a port from 1 to "
			       "65535";
	}
	/* The endpoints that Azure's emulator prints end with the account. */
	if (skip(text, "/") && a->api == BUCKET_AZURE && skip(text, a->account))
		(void)skip(text, "/");
	return strcspn(*text, "?&") == 0 ? nullptr : bad_endpoint;
}

static const char *parse_region(const char **text, struct bucket_address *a)
{
	if (a->api == BUCKET_AZURE)
		return "Azure needs no region: it must be removed";
	if (a->region[0] != 0)
		return "the region must be given only once";
	if (!take(text, "?&", LETTERS_AND_DIGITS "_-", a->region, sizeof(a->region)) ||
	    a->region[0] == 0)
		return "the region must be a name such as eu-central-1";
	return nullptr;
}

const char *bucketaddr_parse(const char *text, struct bucket_address *a)
{
	const char *why;

	*a = (struct bucket_address){ .port = PORT_HTTPS, .tls = true };
	if (!bucketaddr_may_show(text))
		return "what follows the prefix must be endpoint= or region=; credentials belong "
		       "in a file in /etc/qarb";
	if (skip(&text, "azure://"))
		a->api = BUCKET_AZURE;
	else if (!skip(&text, "s3://"))
		return "must be s3://BUCKET/PREFIX or azure://ACCOUNT/CONTAINER/PREFIX";
	why = parse_names(&text, a);
	/* A second question mark is as good as an ampersand, which a shell needs quoted. */
	while (why == nullptr && *text != 0) {
		text++;
		if (skip(&text, "endpoint="))
			why = parse_endpoint(&text, a);
		else if (skip(&text, "region="))
			why = parse_region(&text, a);
	}
	return why;
}

bool bucketaddr_complete(struct bucket_address *a, const char *cluster_name)
{
	if (a->prefix[0] == 0 && strchr(cluster_name, '/') == nullptr &&
	    prefix_allowed(cluster_name))
		(void)snprintf(a->prefix, sizeof(a->prefix), "%s", cluster_name);
	return a->prefix[0] != 0;
}

static bool has_usual_port(const struct bucket_address *a)
{
	return a->port == (a->tls ? PORT_HTTPS : PORT_HTTP);
}

bool bucketaddr_format(const struct bucket_address *a, char *text, size_t size)
{
	size_t at = (size_t)(a->api == BUCKET_AZURE
				     ? snprintf(text, size, "azure://%s/%s", a->account, a->bucket)
				     : snprintf(text, size, "s3://%s", a->bucket));

	if (at < size && a->prefix[0] != 0)
		at += (size_t)snprintf(text + at, size - at, "/%s", a->prefix);
	if (at < size && a->host[0] != 0)
		at += (size_t)snprintf(text + at, size - at, "?endpoint=%s://%s",
				       a->tls ? "https" : "http", a->host);
	if (at < size && !has_usual_port(a))
		at += (size_t)snprintf(text + at, size - at, ":%u", a->port);
	if (at < size && a->region[0] != 0)
		at += (size_t)snprintf(text + at, size - at, "%cregion=%s",
				       a->host[0] != 0 ? '&' : '?', a->region);
	return at < size;
}

static void place_s3(const struct bucket_address *a, struct bucket_place *p)
{
	const char *region = a->region[0] != 0 ? a->region : "us-east-1";
	const char *domain = strncmp(region, "cn-", 3) == 0 ? "amazonaws.com.cn" : "amazonaws.com";
	/* Amazon's certificates do not cover a bucket with a dot as a part of the host name. */
	bool in_host = a->host[0] == 0 && strchr(a->bucket, '.') == nullptr;

	(void)snprintf(p->region, sizeof(p->region), "%s", region);
	if (a->host[0] == 0)
		(void)snprintf(p->host, sizeof(p->host), "%s%ss3.%s.%s", in_host ? a->bucket : "",
			       in_host ? "." : "", region, domain);
	(void)snprintf(p->path, sizeof(p->path), "%s%s/%s/", in_host ? "" : "/",
		       in_host ? "" : a->bucket, a->prefix);
}

static void place_azure(const struct bucket_address *a, struct bucket_place *p)
{
	const char *host = p->host;
	bool in_host;

	if (a->host[0] == 0)
		(void)snprintf(p->host, sizeof(p->host), "%s.blob.core.windows.net", a->account);
	in_host = skip(&host, a->account) && skip(&host, ".");
	(void)snprintf(p->path, sizeof(p->path), "%s%s/%s/%s/", in_host ? "" : "/",
		       in_host ? "" : a->account, a->bucket, a->prefix);
}

void bucketaddr_place(const struct bucket_address *a, struct bucket_place *place)
{
	memset(place, 0, sizeof(*place));
	memcpy(place->host, a->host, sizeof(a->host));
	(a->api == BUCKET_AZURE ? place_azure : place_s3)(a, place);
	if (has_usual_port(a))
		memcpy(place->authority, place->host, sizeof(place->host));
	else
		(void)snprintf(place->authority, sizeof(place->authority), "%s:%u", place->host,
			       a->port);
}
