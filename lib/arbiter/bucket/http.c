/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/bucket/http.h"

#define CURL_DISABLE_TYPECHECK
#include <curl/curl.h>
#include <dlfcn.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "sys/clock.h"

enum { HTTP_KEEPALIVE_S = 15, HTTP_NEW_CONNECTION_TIMES = 3 };
static_assert(HTTP_WHY_SIZE >= CURL_ERROR_SIZE, "libcurl writes its errors there");

/* clang-format off */
#define CURL_FUNCTIONS(X) \
	X(global_init) X(easy_init) X(easy_setopt) X(easy_getinfo) X(easy_pause) X(easy_cleanup) \
	X(easy_strerror) X(slist_append) X(slist_free_all) X(multi_init) X(multi_setopt) \
	X(multi_add_handle) X(multi_remove_handle) X(multi_perform) X(multi_poll) \
	X(multi_info_read) X(multi_cleanup)
/* clang-format on */

static struct {
#define DECLARE(name) typeof(curl_##name) *(name);
	CURL_FUNCTIONS(DECLARE)
	bool loaded;
} curl;

static bool find_function(void *library, const char *name, void *pointer)
{
	void *found = dlsym(library, name);

	memcpy(pointer, &found, sizeof(found));
	return found != nullptr;
}

const char *http_load(void)
{
	void *library;
	bool complete = true;

	if (curl.loaded)
		return nullptr;
	library = dlopen("libcurl.so.4", RTLD_NOW);
	if (library == nullptr)
		library = dlopen("libcurl-gnutls.so.4", RTLD_NOW);
	if (library == nullptr)
		return "a bucket needs libcurl.so.4: install the package libcurl4 or libcurl";
#define FIND(name) complete = complete && find_function(library, "curl_" #name, &curl.name);
	CURL_FUNCTIONS(FIND)
	if (!complete)
		return "a bucket needs libcurl 7.66 or later";
	if (curl.global_init(CURL_GLOBAL_DEFAULT) != CURLE_OK)
		return "libcurl cannot be initialised";
	curl.loaded = true;
	return nullptr;
}

static size_t take_header(char *data, size_t size, size_t count, void *call)
{
	storereply_take_header(&((struct http_call *)call)->answer, data, size * count);
	return size * count;
}

static size_t take_body(char *data, size_t size, size_t count, void *call)
{
	storereply_take_body(&((struct http_call *)call)->answer, data, size * count);
	return size * count;
}

static size_t give_body(char *data, size_t size, size_t count, void *call)
{
	struct http_call *c = call;
	size_t n = (size_t)min_u64(size * count, c->stall_at - c->sent);

	c->stalled = n == 0 && c->sent < c->size;
	if (c->stalled)
		return CURL_READFUNC_PAUSE;
	memcpy(data, c->body + c->sent, n);
	c->sent += n;
	return n;
}

static void end_call(struct http *h, struct http_call *c)
{
	if (c->running)
		(void)curl.multi_remove_handle(h->multi, c->easy);
	curl.easy_cleanup(c->easy);
	curl.slist_free_all(c->headers);
	curl.slist_free_all(c->resolve);
	c->easy = c->headers = c->resolve = nullptr;
	c->running = c->stalled = false;
}

static void fail_call(struct http *h, struct http_call *c, enum arbiter_failure failure,
		      const char *why)
{
	end_call(h, c);
	memset(&c->answer, 0, sizeof(c->answer));
	c->failure = failure;
	(void)snprintf(c->why, sizeof(c->why), "%s", why);
}

static bool append(void **list, const char *text)
{
	struct curl_slist *longer = curl.slist_append(*list, text);

	if (longer != nullptr)
		*list = longer;
	return longer != nullptr;
}

#define SET(option, value) (curl.easy_setopt(c->easy, CURLOPT_##option, value) == CURLE_OK)

/* The header and the body leave together, because MinIO locks the object in between. */
static bool set_body(struct http_call *c, const struct http_request *r)
{
	if (r->body == nullptr)
		return true;
	if (r->stall)
		return SET(UPLOAD, 1L) && SET(INFILESIZE, (long)r->size) &&
		       SET(READFUNCTION, give_body) && SET(READDATA, c);
	return SET(POSTFIELDSIZE, (long)r->size) && SET(POSTFIELDS, r->body) &&
	       SET(CUSTOMREQUEST, "PUT");
}

/* With HTTP/1.1 each call has a connection to itself, so one that hangs delays no other. */
static bool set_options(struct http_call *c, const struct http_request *r)
{
	for (const char *const *header = r->headers; *header != nullptr; header++)
		if (!append(&c->headers, *header))
			return false;
	if (r->resolve != nullptr && !(append(&c->resolve, r->resolve) && SET(RESOLVE, c->resolve)))
		return false;
	if (r->ca[0] != 0 && !SET(CAINFO, r->ca))
		return false;
	/* Not every TLS library has a directory of CAs. */
	if (r->ca[0] != 0)
		(void)SET(CAPATH, nullptr);
	return append(&c->headers, "Expect:") && SET(HTTPHEADER, c->headers) && SET(URL, r->url) &&
	       SET(HTTP_VERSION, (long)CURL_HTTP_VERSION_1_1) && SET(PROXY, "") &&
	       SET(FOLLOWLOCATION, 0L) && SET(SSL_VERIFYPEER, 1L) && SET(SSL_VERIFYHOST, 2L) &&
	       SET(SSLVERSION, (long)CURL_SSLVERSION_TLSv1_2) && SET(TCP_KEEPALIVE, 1L) &&
	       SET(TCP_KEEPIDLE, (long)HTTP_KEEPALIVE_S) &&
	       SET(TCP_KEEPINTVL, (long)HTTP_KEEPALIVE_S) && SET(USERAGENT, "qarb/" QARB_VERSION) &&
	       SET(ERRORBUFFER, c->why) && SET(HEADERFUNCTION, take_header) && SET(HEADERDATA, c) &&
	       SET(WRITEFUNCTION, take_body) && SET(WRITEDATA, c) && set_body(c, r);
}

void http_begin(struct http *h, struct http_call *c, const struct http_request *r)
{
	*c = (struct http_call){ .body = r->body,
				 .size = r->size,
				 .stall_at = r->size / 2,
				 .begin_ms = clock_now_ms(),
				 .timeout_ms = r->timeout_ms };
	if (h->multi == nullptr) {
		h->multi = curl.multi_init();
		if (h->multi != nullptr)
			(void)curl.multi_setopt(h->multi, CURLMOPT_MAXCONNECTS,
						(long)HTTP_CALLS_MAX);
	}
	c->easy = curl.easy_init();
	c->running = h->multi != nullptr && c->easy != nullptr && set_options(c, r) &&
		     curl.multi_add_handle(h->multi, c->easy) == CURLM_OK;
	if (!c->running)
		fail_call(h, c, FAILURE_OTHER, "libcurl cannot make the request");
}

static enum arbiter_failure failure_of_connect(long error)
{
	if (error == ECONNREFUSED)
		return FAILURE_NOT_LISTENING;
	if (error == ENETUNREACH || error == EACCES || error == EPERM || error == EADDRNOTAVAIL)
		return FAILURE_NO_ROUTE;
	return FAILURE_NO_ANSWER;
}

static bool has_new_connection(const struct http_call *c)
{
	long connections = 0;

	(void)curl.easy_getinfo(c->easy, CURLINFO_NUM_CONNECTS, &connections);
	return connections != 0;
}

/* Both times count from the start of the call. */
static uint32_t connect_ms(const struct http_call *c)
{
	curl_off_t tcp_us = 0, tls_us = 0;

	if (!has_new_connection(c))
		return 0;
	(void)curl.easy_getinfo(c->easy, CURLINFO_CONNECT_TIME_T, &tcp_us);
	(void)curl.easy_getinfo(c->easy, CURLINFO_APPCONNECT_TIME_T, &tls_us);
	return (uint32_t)(max_u64((uint64_t)tcp_us, (uint64_t)tls_us) / 1000);
}

/* Only libcurl's texts about TLS are passed on. Others might repeat a URL with a SAS in it. */
static void take_result(struct http *h, struct http_call *c, CURLcode result)
{
	const char *text = curl.easy_strerror(result);
	char details[HTTP_WHY_SIZE];
	long status = 0, error = 0;

	(void)curl.easy_getinfo(c->easy, CURLINFO_RESPONSE_CODE, &status);
	(void)curl.easy_getinfo(c->easy, CURLINFO_OS_ERRNO, &error);
	(void)snprintf(details, sizeof(details), "%s", c->why[0] != 0 ? c->why : text);
	details[strcspn(details, "\r\n")] = 0;
	if (result == CURLE_OK && status > 0) {
		c->connect_ms = connect_ms(c);
		end_call(h, c);
		storereply_end(&c->answer, (uint32_t)status);
	} else if (result == CURLE_PEER_FAILED_VERIFICATION || result == CURLE_SSL_CACERT_BADFILE) {
		fail_call(h, c, FAILURE_STORE_CERTIFICATE, details);
	} else if (result == CURLE_SSL_CONNECT_ERROR) {
		/* A connection that broke in the handshake says nothing about certificates. */
		fail_call(h, c, FAILURE_NO_ANSWER, details);
	} else if (result == CURLE_COULDNT_CONNECT) {
		fail_call(h, c, failure_of_connect(error),
			  error != 0 ? strerror((int)error) : text);
	} else if (result == CURLE_UNSUPPORTED_PROTOCOL || result == CURLE_WEIRD_SERVER_REPLY) {
		fail_call(h, c, FAILURE_NOT_A_STORE, "the answer is not HTTP");
	} else {
		fail_call(h, c, FAILURE_NO_ANSWER, text);
	}
}

static bool is_overdue(const struct http_call *c)
{
	return clock_now_ms() - c->begin_ms >=
	       (uint64_t)c->timeout_ms * (has_new_connection(c) ? HTTP_NEW_CONNECTION_TIMES : 1);
}

static bool advance(struct http *h)
{
	bool running = false;
	const CURLMsg *m;
	int count;

	(void)curl.multi_perform(h->multi, &count);
	while ((m = curl.multi_info_read(h->multi, &count)) != nullptr) {
		struct http_call *c = h->call;

		while (c->easy != m->easy_handle)
			c++;
		take_result(h, c, m->data.result);
	}
	for (struct http_call *c = h->call; c < h->call + HTTP_CALLS_MAX; c++) {
		if (c->running && is_overdue(c))
			fail_call(h, c, FAILURE_NO_ANSWER, "no answer in time");
		running = running || c->running;
	}
	return running;
}

bool http_work(struct http *h, uint32_t wait_ms)
{
	if (h->multi == nullptr || !advance(h))
		return false;
	if (curl.multi_poll(h->multi, nullptr, 0, (int)wait_ms, nullptr) != CURLM_OK)
		clock_sleep_ms(wait_ms);
	return advance(h);
}

void http_release(struct http_call *c)
{
	c->stall_at = c->size;
	if (c->running)
		(void)curl.easy_pause(c->easy, CURLPAUSE_CONT);
}

void http_close(struct http *h)
{
	if (h->multi == nullptr)
		return;
	for (struct http_call *c = h->call; c < h->call + HTTP_CALLS_MAX; c++)
		if (c->running)
			fail_call(h, c, FAILURE_NO_ANSWER, "the request was given up");
	(void)curl.multi_cleanup(h->multi);
	h->multi = nullptr;
}
