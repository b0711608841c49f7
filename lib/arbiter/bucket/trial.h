/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests whether an object store can be an arbiter (B8 and B10 in protocol.md#buckets), and
 * measures its rounds. It writes only objects of its own, so a cluster may run meanwhile.
 */
#ifndef QARB_ARBITER_BUCKET_TRIAL_H
#define QARB_ARBITER_BUCKET_TRIAL_H

#include "arbiter/trial.h"

/* This takes about 80 round trips and 2 s.
 * in: address, with a prefix; dir, of the credentials.  out: t.
 * returns: whether the store has passed. */
bool trial_run(const char *address, const char *dir, struct trial *t);

#endif
