/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The address of a bucket, which is configured instead of a device path:
 *
 *   s3://BUCKET[/PREFIX][?endpoint=URL][&region=REGION]
 *   azure://ACCOUNT/CONTAINER[/PREFIX][?endpoint=URL]
 *
 * URL is [https://|http://]HOST[:PORT]. An address never contains a secret.
 */
#ifndef QARB_WIRE_BUCKETADDR_H
#define QARB_WIRE_BUCKETADDR_H

#include <stddef.h>
#include <stdint.h>

enum {
	BUCKETADDR_NAME_SIZE = 64,
	BUCKETADDR_PREFIX_SIZE = 128,
	BUCKETADDR_HOST_SIZE = 128,
};

enum bucket_api { BUCKET_S3 = 0, BUCKET_AZURE };

struct bucket_address {
	enum bucket_api api;
	char account[BUCKETADDR_NAME_SIZE];  /* only for Azure */
	char bucket[BUCKETADDR_NAME_SIZE];   /* or Azure's container */
	char prefix[BUCKETADDR_PREFIX_SIZE]; /* no slash at either end; empty if not given */
	char region[BUCKETADDR_NAME_SIZE];   /* empty if not given */
	/* The endpoint. An IPv6 address has its brackets. */
	char host[BUCKETADDR_HOST_SIZE]; /* empty if not given */
	uint32_t port;
	bool tls;
};

/* Where the requests for an address go. */
struct bucket_place {
	char host[BUCKETADDR_HOST_SIZE + BUCKETADDR_NAME_SIZE];
	char authority[BUCKETADDR_HOST_SIZE + BUCKETADDR_NAME_SIZE + 16]; /* the header Host */
	char path[2 * BUCKETADDR_NAME_SIZE + BUCKETADDR_PREFIX_SIZE + 4]; /* ends with a slash */
	char region[BUCKETADDR_NAME_SIZE];
};

/* returns: whether a message may repeat this text. It may not if a key or a SAS was pasted in. */
bool bucketaddr_may_show(const char *text);

/* out: a.  returns: nullptr, or an error text. */
const char *bucketaddr_parse(const char *text, struct bucket_address *a);
/* Without a prefix, the address gets the name of the cluster.  returns: whether it has one now. */
bool bucketaddr_complete(struct bucket_address *a, const char *cluster_name);
/* Write the one spelling of an address.  returns: whether it fits. */
bool bucketaddr_format(const struct bucket_address *a, char *text, size_t size);

/* in: a, with a prefix. */
void bucketaddr_place(const struct bucket_address *a, struct bucket_place *place);

#endif
