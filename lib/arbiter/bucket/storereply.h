/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the answer of an object store says. Its free text is never kept, because Amazon's errors
 * repeat the key id and the session token. */
#ifndef QARB_ARBITER_BUCKET_STOREREPLY_H
#define QARB_ARBITER_BUCKET_STOREREPLY_H

#include <stddef.h>
#include <stdint.h>

#include "model/report/failure.h"

enum { STOREREPLY_ETAG_SIZE = 128, STOREREPLY_WORD_SIZE = 64, STOREREPLY_BODY_SIZE = 9000 };

/* All zero at first. */
struct storereply {
	uint32_t status;		   /* 0: there is no answer */
	char etag[STOREREPLY_ETAG_SIZE];   /* as it was sent; only visible ASCII */
	char code[STOREREPLY_WORD_SIZE];   /* of an error, such as NoSuchKey */
	char region[STOREREPLY_WORD_SIZE]; /* where the bucket is, if the store says so */
	const char *history; /* nullptr, or what can bring back an old object: "versions" */
	int64_t date_s;	     /* the store's time since 1970, or 0 */
	size_t size;
	uint8_t body[STOREREPLY_BODY_SIZE]; /* the rest of a longer body is dropped */
};

/* in: line, a line of the header, with or without its line end. */
void storereply_take_header(struct storereply *a, const char *line, size_t length);
void storereply_take_body(struct storereply *a, const void *data, size_t size);
/* The answer is complete. */
void storereply_end(struct storereply *a, uint32_t status);

static inline bool storereply_is_success(const struct storereply *a)
{
	return a->status == 200 || a->status == 201;
}

/* Is the object missing from a bucket that exists? */
bool storereply_is_missing(const struct storereply *a);
/* Was a write refused because of its condition, or because of another write? */
bool storereply_is_conflict(const struct storereply *a);
/* returns: the cause of an answer that is no success. */
enum arbiter_failure storereply_failure(const struct storereply *a);

#endif
