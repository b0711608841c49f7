/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/store.h"

#include <netdb.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "arbiter/bucket/sigv4.h"
#include "base/mutant.h"
#include "sys/clock.h"

enum {
	STORE_TIMEOUT_MS = 5000,
	STORE_POLL_MS = 20,
	STORE_ATTEMPTS = 3,
	STORE_PAUSE_MS = 200,
	HEADERS_MAX = 10,
	TEXT_SIZE = STOREKEY_TOKEN_SIZE + 2048, /* for all headers, or a URL */
	PATH_SIZE = 320,
};

/* The headers of a request. Those that are signed come first, sorted by name. */
struct headers {
	size_t count;
	struct sigv4_header header[HEADERS_MAX];
	char hash[SIGV4_HASH_SIZE], date[SIGV4_DATE_SIZE], etag[STOREREPLY_ETAG_SIZE];
	char authorization[SIGV4_AUTHORIZATION_SIZE];
};

bool store_fail(struct store *s, enum arbiter_failure failure, const char *format, ...)
{
	va_list ap;

	s->failure = failure;
	va_start(ap, format);
	(void)vsnprintf(s->why, sizeof(s->why), format, ap);
	va_end(ap);
	return false;
}

/* Other programs on this machine reach the store, so the cause is easily overlooked. */
static const char *note_on_proxy(void)
{
	static const char *const names[] = { "https_proxy", "HTTPS_PROXY", "http_proxy",
					     "all_proxy", "ALL_PROXY" };

	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *value = getenv(names[i]);

		if (value != nullptr && value[0] != 0)
			return "; a proxy is set, but qarb needs a direct way to the store";
	}
	return "";
}

bool store_open(struct store *s, const char *address)
{
	const char *why = bucketaddr_parse(address, &s->address);

	if (why != nullptr || s->address.prefix[0] == 0)
		return store_fail(s, FAILURE_OTHER, "%s",
				  why != nullptr ? why : "the prefix is missing");
	bucketaddr_place(&s->address, &s->place);
	s->timeout_ms = STORE_TIMEOUT_MS;
	why = http_load();
	return why == nullptr || store_fail(s, FAILURE_NO_LIBCURL, "%s", why);
}

bool store_open_here(struct store *s, const char *address, const char *dir)
{
	if (!store_open(s, address))
		return false;
	if (!store_load_key(s, dir, &s->key, s->why)) {
		s->failure = FAILURE_NO_CREDENTIALS;
		return false;
	}
	store_resolve(s, &s->hosts);
	return s->hosts.count != 0 ||
	       store_fail(s, FAILURE_NO_NAME, "%s%s", s->hosts.why, note_on_proxy());
}

void store_close(struct store *s)
{
	http_close(&s->http);
	explicit_bzero(&s->key, sizeof(s->key));
}

bool store_load_key(const struct store *s, const char *dir, struct storekey *key,
		    char why[STORE_WHY_SIZE])
{
	const struct storekey_use use = { s->address.bucket, s->place.host,
					  s->address.api == BUCKET_AZURE };

	return storekey_load(dir, &use, key, why);
}

void store_resolve(const struct store *s, struct store_hosts *hosts)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM };
	char name[sizeof(s->place.host)], number[INET6_ADDRSTRLEN];
	struct addrinfo *list;
	int error;

	(void)snprintf(name, sizeof(name), "%s", s->place.host + (s->place.host[0] == '['));
	name[strcspn(name, "]")] = 0;
	error = getaddrinfo(name, nullptr, &hints, &list);
	if (error == 0 || MUTANT(a_failed_lookup_forgets_the_addresses))
		hosts->count = 0;
	if (error != 0) {
		(void)snprintf(hosts->why, sizeof(hosts->why), "host %s: %s", name,
			       gai_strerror(error));
		return;
	}
	for (const struct addrinfo *a = list; a != nullptr && hosts->count < STORE_ADDRESSES_MAX;
	     a = a->ai_next)
		if (getnameinfo(a->ai_addr, a->ai_addrlen, number, sizeof(number), nullptr, 0,
				NI_NUMERICHOST) == 0)
			(void)snprintf(hosts->address[hosts->count++], sizeof(hosts->address[0]),
				       a->ai_family == AF_INET6 ? "[%s]" : "%s", number);
	freeaddrinfo(list);
}

int64_t store_now_s(const struct store *s)
{
	if (s->date_s == 0 || !RULE(the_date_follows_the_store))
		return time(nullptr);
	return s->date_s + (int64_t)((clock_now_ms() - s->date_ms) / 1000);
}

void store_wrong_etag(const char *etag, char wrong[STOREREPLY_ETAG_SIZE])
{
	size_t length = (size_t)snprintf(wrong, STOREREPLY_ETAG_SIZE, "%s", etag);
	char *middle = wrong + length / 2;

	*middle = *middle == '0' ? '1' : '0';
}

/* ---- requests ---- */

static void add_header(struct headers *h, const char *name, const char *value)
{
	h->header[h->count++] = (struct sigv4_header){ name, value };
}

static void add_condition(const struct store *s, const struct store_put *put, struct headers *h)
{
	size_t length = strlen(put->etag);
	bool strip = s->bare_etags && length > 2 && put->etag[0] == '"';

	(void)snprintf(h->etag, sizeof(h->etag), "%.*s", (int)length - 2 * strip,
		       put->etag + strip);
	if (length == 0)
		add_header(h, "if-none-match", "*");
	else if (RULE(every_put_has_a_condition))
		add_header(h, "if-match", h->etag);
}

static bool add_signature(const struct store *s, const char *path, const struct store_put *put,
			  struct headers *h)
{
	struct sigv4_request r = { .method = put != nullptr ? "PUT" : "GET",
				   .path = path,
				   .headers = h->header,
				   .body_hash = h->hash,
				   .date = h->date,
				   .region = s->place.region };

	sigv4_date(store_now_s(s), h->date);
	add_header(h, "x-amz-content-sha256", h->hash);
	add_header(h, "x-amz-date", h->date);
	if (s->key.token[0] != 0)
		add_header(h, "x-amz-security-token", s->key.token);
	r.header_count = h->count;
	add_header(h, "authorization", h->authorization);
	return sigv4_hash(put != nullptr ? put->body : nullptr, put != nullptr ? put->size : 0,
			  h->hash) &&
	       sigv4_sign(&r, s->key.id, s->key.secret, h->authorization);
}

static bool make_headers(const struct store *s, const char *path, const struct store_put *put,
			 struct headers *h)
{
	if (put != nullptr)
		add_header(h, "content-type", "application/octet-stream");
	add_header(h, "host", s->place.authority);
	if (put != nullptr)
		add_condition(s, put, h);
	if (s->address.api == BUCKET_S3 && !add_signature(s, path, put, h))
		return false;
	/* Earlier versions of Azure's API do not announce versions and replication. */
	if (s->address.api == BUCKET_AZURE)
		add_header(h, "x-ms-version", "2020-12-06");
	if (s->address.api == BUCKET_AZURE && put != nullptr)
		add_header(h, "x-ms-blob-type", "BlockBlob");
	if (put == nullptr)
		add_header(h, "cache-control", "no-cache");
	return true;
}

/* libcurl gets the addresses, so that it never waits for the name service. */
static void list_addresses(const struct store *s, char *text, size_t size)
{
	size_t at = (size_t)snprintf(text, size, "%s:%u", s->place.host, s->address.port);

	for (uint32_t i = 0; i < s->hosts.count; i++)
		at += (size_t)snprintf(text + at, size - at, "%c%s", i == 0 ? ':' : ',',
				       s->hosts.address[(s->first_host + i) % s->hosts.count]);
}

struct http_call *store_begin(struct store *s, uint32_t index, const char *name,
			      const struct store_put *put)
{
	char path[PATH_SIZE], url[TEXT_SIZE], text[TEXT_SIZE];
	char resolve[sizeof(s->place.authority) + sizeof(s->hosts.address) + STORE_ADDRESSES_MAX];
	const char *lines[HEADERS_MAX + 1] = { nullptr };
	struct http_request r = { .url = url,
				  .headers = lines,
				  .resolve = s->place.host[0] != '[' ? resolve : nullptr,
				  .ca = s->key.ca,
				  .timeout_ms = s->timeout_ms };
	struct http_call *c = &s->http.call[index];
	bool sas = s->address.api == BUCKET_AZURE;
	struct headers h = { .count = 0 };
	size_t at = 0;

	(void)snprintf(path, sizeof(path), "%s%s", s->place.path, name);
	if (!make_headers(s, path, put, &h)) {
		*c = (struct http_call){ .failure = FAILURE_OTHER, .why = "GnuTLS cannot sign" };
		return c;
	}
	for (size_t i = 0; i < h.count; i++) {
		lines[i] = text + at;
		at += 1 + (size_t)snprintf(text + at, sizeof(text) - at, "%s: %s", h.header[i].name,
					   h.header[i].value);
	}
	(void)snprintf(url, sizeof(url), "%s://%s%s%s%s", s->address.tls ? "https" : "http",
		       s->place.authority, path, sas ? "?" : "", sas ? s->key.token : "");
	list_addresses(s, resolve, sizeof(resolve));
	if (put != nullptr) {
		r.body = put->body;
		r.size = put->size;
		r.stall = put->stall;
	}
	http_begin(&s->http, c, &r);
	return c;
}

void store_finish(struct store *s, bool (*must_end)(void *context), void *context)
{
	uint64_t begin_ms = clock_now_ms();
	bool silent = false;

	while (http_work(&s->http, STORE_POLL_MS))
		if (must_end != nullptr && must_end(context))
			http_close(&s->http);
	s->connect_ms = 0;
	for (struct http_call *c = s->http.call; c < s->http.call + HTTP_CALLS_MAX; c++) {
		if (c->begin_ms == 0)
			continue;
		c->begin_ms = 0;
		s->connect_ms = max_u32(s->connect_ms, c->connect_ms);
		silent = silent || c->answer.status == 0;
		if (c->answer.date_s != 0) {
			s->date_s = c->answer.date_s;
			s->date_ms = clock_now_ms();
		}
	}
	/* Whatever has ended one connection has probably ended the idle ones too. */
	if (silent) {
		http_close(&s->http);
		s->first_host++;
	} else {
		s->answer_ms = (uint32_t)(clock_now_ms() - begin_ms);
	}
}

/* ---- failures ---- */

static const char *advice_for(const struct store *s, enum arbiter_failure failure)
{
	static const char *const advice[FAILURE_COUNT] = {
		[FAILURE_WRONG_CREDENTIALS] = ": the store does not accept the credentials",
		[FAILURE_EXPIRED_CREDENTIALS] = ": the session token has expired",
		[FAILURE_WRONG_CLOCK] = ": the clocks of this node and of the store differ",
		[FAILURE_NO_BUCKET] = ": the bucket does not exist",
		[FAILURE_WRONG_REGION] = ": the region or the endpoint is wrong",
		[FAILURE_THROTTLED] = ": the store limits the requests",
		[FAILURE_STORE_UNAVAILABLE] = ": the store is failing or overloaded",
		[FAILURE_NOT_A_STORE] = ": this is not the answer of an object store",
		[FAILURE_CONDITIONS_IGNORED] = ": the store has no conditional writes",
	};

	if (failure == FAILURE_ACCESS_DENIED && s->address.api == BUCKET_AZURE)
		return ": the SAS must be valid here, and allow read, create and write";
	if (failure == FAILURE_ACCESS_DENIED)
		return ": the key needs s3:GetObject, s3:PutObject and s3:ListBucket, and with "
		       "SSE-KMS also kms:Decrypt and kms:GenerateDataKey";
	return advice[failure] != nullptr ? advice[failure] : "";
}

bool store_blame(struct store *s, const struct http_call *c)
{
	const struct storereply *a = &c->answer;
	enum arbiter_failure failure = storereply_failure(a);
	bool moved = failure == FAILURE_WRONG_REGION && a->region[0] != 0;
	char date[STOREKEY_DATE_SIZE];

	if (a->status == 0)
		return store_fail(s, c->failure, "%s: %s%s", s->place.authority, c->why,
				  note_on_proxy());
	/* Azure has no code of its own for this. */
	if (a->status == 403 && store_now_s(s) >= s->key.expiry_s &&
	    storekey_expiry_date(&s->key, date))
		return store_fail(s, FAILURE_EXPIRED_CREDENTIALS,
				  "%s answers 403: the SAS expired on %s", s->place.authority,
				  date);
	return store_fail(s, failure, "%s answers %u%s%s%s%s%s", s->place.authority, a->status,
			  a->code[0] != 0 ? " " : "", a->code, advice_for(s, failure),
			  moved ? "; the bucket has region=" : "", moved ? a->region : "");
}

/* A refusal would only be repeated. */
bool store_may_try_again(const struct store *s, uint32_t failures)
{
	enum arbiter_failure f = s->failure;

	if (failures >= STORE_ATTEMPTS ||
	    (f != FAILURE_OTHER && f != FAILURE_NO_ANSWER && f != FAILURE_WRONG_CLOCK &&
	     f != FAILURE_THROTTLED && f != FAILURE_STORE_UNAVAILABLE))
		return false;
	clock_sleep_ms((uint64_t)STORE_PAUSE_MS * (failures - 1));
	return true;
}
