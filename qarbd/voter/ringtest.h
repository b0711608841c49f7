/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Tests whether the ring delivers messages right now: the voter sends itself a message through CPG
 * (doc/protocol.md#messages-queued-in-votequorum).
 */
#ifndef QARBD_VOTER_RINGTEST_H
#define QARBD_VOTER_RINGTEST_H

#include "model/vote.h"

/* Join the CPG group, unless already joined. A join blocks if a synchronisation begins just before
 * it, so call this early and not when a result is needed. */
void ringtest_open(void);
/* returns: the descriptor to wait on after RING_TEST_WAIT; -1: not connected. */
int ringtest_fd(void);
/* Call this whenever the descriptor is readable. It closes a connection that has ended. */
void ringtest_dispatch(void);
/* Call this when votequorum announces a ring. Earlier messages prove nothing about the new ring. */
void ringtest_new_ring(void);
/* Begin a test, or get its result. RING_TEST_PASSED is returned once per test. It means that a
 * message that was sent after the previous result has come back. While the result is
 * RING_TEST_WAIT, call this again within 100 ms. */
enum ring_test ringtest_ask(uint32_t own_node_id);

#endif
