/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * GET and PUT, several at once, with libcurl. It is loaded at the first use, because it brings many
 * libraries that a cluster without a bucket does not need. Certificates are always verified. No
 * redirect is followed, and no proxy is used.
 */
#ifndef QARB_ARBITER_BUCKET_HTTP_H
#define QARB_ARBITER_BUCKET_HTTP_H

#include "arbiter/bucket/storereply.h"

enum { HTTP_CALLS_MAX = 16, HTTP_WHY_SIZE = 256 };

struct http_request {
	const char *url;
	const char *const *headers; /* "name: value"; the list ends with nullptr */
	const char *resolve;	    /* HOST:PORT:ADDRESS,..., or nullptr */
	const char *ca;		    /* a file, or empty for the CAs of the system */
	const uint8_t *body; /* nullptr for a GET; must stay valid until the call has ended */
	size_t size;
	uint32_t timeout_ms; /* a new connection gets three times as long, for its handshakes */
	bool stall;	     /* send only half of the body until http_release() */
};

struct http_call {
	bool running;
	bool stalled;
	struct storereply answer;
	uint32_t connect_ms; /* how long the handshakes took, if the connection was new */
	/* Why there is no answer. */
	enum arbiter_failure failure;
	char why[HTTP_WHY_SIZE];

	/* private */
	void *easy, *headers, *resolve;
	const uint8_t *body;
	size_t size, sent, stall_at;
	uint64_t begin_ms;
	uint32_t timeout_ms;
};

/* All zero at first. Connections stay open from one call to the next. */
struct http {
	void *multi;
	struct http_call call[HTTP_CALLS_MAX];
};

/* returns: nullptr, or why libcurl cannot be used. */
const char *http_load(void);

/* in: c, one of h->call that is not running. If it cannot begin, it has ended on return. */
void http_begin(struct http *h, struct http_call *c, const struct http_request *r);
/* Work for at most that long.  returns: whether a call still runs. */
bool http_work(struct http *h, uint32_t wait_ms);
void http_release(struct http_call *c);
/* End all calls, and close all connections. Answers stay, and h can be used again. */
void http_close(struct http *h);

#endif
