/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Single requests for the objects under one prefix, to the S3 API or to Azure Blob. Nothing is
 * repeated here. */
#ifndef QARB_ARBITER_BUCKET_STORE_H
#define QARB_ARBITER_BUCKET_STORE_H

#include <netinet/in.h>

#include "arbiter/bucket/http.h"
#include "arbiter/bucket/storekey.h"
#include "wire/bucketaddr.h"

enum { STORE_ADDRESSES_MAX = 8, STORE_WHY_SIZE = STOREKEY_WHY_SIZE };

struct store_hosts {
	uint32_t count;
	char address[STORE_ADDRESSES_MAX][INET6_ADDRSTRLEN + 2];
	char why[STORE_WHY_SIZE]; /* there is none */
};

/* All zero at first. It is too large for the stack. */
struct store {
	struct bucket_address address;
	struct bucket_place place;
	/* The caller may change these between requests. */
	struct storekey key;
	struct store_hosts hosts;
	uint32_t timeout_ms;
	bool bare_etags;

	/* The last failure. */
	enum arbiter_failure failure;
	char why[STORE_WHY_SIZE];

	uint32_t answer_ms;  /* how long the last calls took that were all answered */
	uint32_t connect_ms; /* how much of the last calls went into handshakes */
	uint32_t first_host; /* the next connection tries this address first */
	int64_t date_s;	     /* the store's last Date, or 0 */
	uint64_t date_ms;    /* when it came */
	struct http http;
};

struct store_put {
	const uint8_t *body; /* must stay valid until the call has ended */
	size_t size;
	const char *etag; /* of the object that it replaces; empty: there must be none */
	bool stall;	  /* see struct http_request */
};

/* Functions that return false have set s->failure and s->why. */

/* Parse the address, which has a prefix, and load libcurl. */
bool store_open(struct store *s, const char *address);
/* For commands: also read the credentials from this directory, and look up the name. */
bool store_open_here(struct store *s, const char *address, const char *dir);
void store_close(struct store *s);

/* These two may block. They use nothing of s that changes, so another thread may call them. */
bool store_load_key(const struct store *s, const char *dir, struct storekey *key,
		    char why[STORE_WHY_SIZE]);
/* in and out: hosts, which keeps its addresses if the lookup fails. */
void store_resolve(const struct store *s, struct store_hosts *hosts);

/* in: index, below HTTP_CALLS_MAX; name, of the object; put, nullptr for a GET. */
struct http_call *store_begin(struct store *s, uint32_t index, const char *name,
			      const struct store_put *put);
/* Wait for all calls.  in: must_end, called during the wait, or nullptr. */
void store_finish(struct store *s, bool (*must_end)(void *context), void *context);
/* Note why a call was no success.  returns: false. */
bool store_blame(struct store *s, const struct http_call *c);
/* Even a healthy store fails a request now and then. For tools: pause if the last failure may pass.
 * in: failures, in a row, with that one.  returns: whether to try again. */
bool store_may_try_again(const struct store *s, uint32_t failures);
/* returns: false. */
[[gnu::format(printf, 3, 4)]]
bool store_fail(struct store *s, enum arbiter_failure failure, const char *format, ...);

/* returns: the store's time since 1970, or this node's before the first answer. */
int64_t store_now_s(const struct store *s);
/* out: wrong, an ETag of the same form that no object has. */
void store_wrong_etag(const char *etag, char wrong[STOREREPLY_ETAG_SIZE]);

#endif
