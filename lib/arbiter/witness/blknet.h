/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets tools use a witness through the functions of blkdev.h. There is one connection at a time,
 * and nothing is retried.
 */
#ifndef QARB_ARBITER_WITNESS_BLKNET_H
#define QARB_ARBITER_WITNESS_BLKNET_H

#include "arbiter/witness/witness.h"
#include "model/config.h"

enum { BLKNET_FD = INT32_MAX }; /* stands for the connection; no file has this descriptor */

/* in: path, an address with an export (witnessaddr.h); role, the access that is needed.
 * out: fd.
 * returns: RC_OK | RC_SYNTAX | RC_NOTFOUND | RC_REFUSED | RC_IO; blknet_why() has the details. */
RC_MUST_CHECK enum rc blknet_open(const char *path, enum export_role role, int *fd);
void blknet_close(void);

/* in: part, REQUEST_READ or REQUEST_WRITE. returns: RC_OK | RC_IO. */
RC_MUST_CHECK enum rc blknet_transfer(int part, struct transfer t);

/* returns: the error message of the last call; empty if the call succeeded. */
const char *blknet_why(void);
/* returns: the code of that error, or FAILURE_NONE. */
enum arbiter_failure blknet_failure(void);
/* Set both.  returns: rc. */
enum rc blknet_fault(enum rc rc, enum arbiter_failure failure, const char *why);

/* Use the key and the host names that this configuration has for a witness. It is not copied. */
void blknet_use_config(const struct config *c);

/* For tests: use another key directory. The string is not copied. */
void blknet_use_keys(const char *dir);

#endif
