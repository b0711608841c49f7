/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A witness behind the functions of blkdev.h, for tools. There is one connection and no
 * second attempt. Its descriptor is a number that no open file has; blkdev_close() closes it.
 */
#ifndef QARB_DISK_BLKNET_H
#define QARB_DISK_BLKNET_H

#include "disk/witness.h"

/* in: path, a text of witnessaddr.h with an export; role, what is to be done there.
 * out: fd.  returns: RC_OK | RC_SYNTAX | RC_NOTFOUND | RC_REFUSED | RC_IO; blknet_why() says more.
 */
RC_MUST_CHECK enum rc blknet_open(const char *path, enum export_role role, int *fd);
void blknet_close(void);

/* returns: whether the descriptor is one of these numbers. */
bool blknet_is(int fd);

RC_MUST_CHECK enum rc blknet_read(void *buffer, size_t size, uint64_t offset);
RC_MUST_CHECK enum rc blknet_write(const void *buffer, size_t size, uint64_t offset);

/* returns: what was wrong with the last call, as text for people; empty if nothing was. */
const char *blknet_why(void);

/* Tests have keys of their own.  in: folder, kept. */
void blknet_use_keys(const char *dir);

#endif
