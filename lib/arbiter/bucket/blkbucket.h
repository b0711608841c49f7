/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Lets tools use a bucket through the functions of blkdev.h, one at a time. blknet_why() and
 * blknet_failure() have the reason of a failure. */
#ifndef QARB_ARBITER_BUCKET_BLKBUCKET_H
#define QARB_ARBITER_BUCKET_BLKBUCKET_H

#include "arbiter/bucket/trial.h"
#include "arbiter/witness/blknet.h"

enum { BLKBUCKET_FD = BLKNET_FD - 1 };

/* in: path, an address with a prefix (bucketaddr.h); fresh, for a new quorum disk: the store must
 * pass its trial first, and a write replaces whatever is there.
 * out: fd.  returns: RC_OK | RC_UNSAFE: the store has failed its trial | RC_IO. */
RC_MUST_CHECK enum rc blkbucket_open(const char *path, bool fresh, int *fd);
void blkbucket_close(void);

/* in: part, REQUEST_READ or REQUEST_WRITE.  returns: RC_OK | RC_IO. */
RC_MUST_CHECK enum rc blkbucket_transfer(int part, struct transfer t);

/* Run the trial.  out: t.  returns: as blkbucket_open(). */
RC_MUST_CHECK enum rc blkbucket_try(const char *path, struct trial *t);

/* The directory of the credentials. Tests may change it. */
extern const char *blkbucket_dir;

#endif
