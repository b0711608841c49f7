/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Does the ring carry messages at this moment? Only for the voter, which sends itself a
 * message through CPG to find out (doc/protocol.md section 5, Votequorum's own messages).
 */
#ifndef QARBD_VOTER_RINGTEST_H
#define QARBD_VOTER_RINGTEST_H

#include "model/vote.h"

/* Join the group, if that has not been done. A join blocks if a synchronisation begins just before
 * it, so do this early and not when the answer is needed. */
void ringtest_open(void);
/* returns: what to wait for after RING_TEST_WAIT; -1: there is no connection. */
int ringtest_fd(void);
/* Call this whenever the descriptor is readable. It closes a connection that has ended. */
void ringtest_dispatch(void);
/* Votequorum has announced a ring. Messages that were sent before prove nothing about it. */
void ringtest_new_ring(void);
/* Begin a test, or get its result. RING_TEST_PASSED is returned once for each test, and means that
 * a message has come back which was sent after the result before. Ask again within
 * 100 ms while the result is RING_TEST_WAIT. */
enum ring_test ringtest_ask(uint32_t own_node_id);

#endif
