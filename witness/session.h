/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connected clients of the witness, and the ordering of their requests.
 *
 * When a new session of a node requests its first block, it ends the node's older sessions. From
 * then on no data of the older sessions is written. A read returns only durable blocks. Calls for
 * different sessions may run at the same time, but not calls for one session.
 */
#ifndef QARB_WITNESS_SESSION_H
#define QARB_WITNESS_SESSION_H

#include <stdint.h>

#include "wire/exportname.h"

enum {
	SESSIONS_OF_CLUSTER_MAX = 4 * NODES_MAX,
	SESSIONS_MAX = 2048,
	SESSION_PEER_SIZE = 64,
};

struct session;

/* in: dir, from statedir_open(), kept open; clusters_max, how many clusters may have a disk. */
void session_init(int dir, uint32_t clusters_max);

/* in: name of the export; peer, the client's address, for messages.
 * returns: NULL if the connection is refused; the reason is logged. */
struct session *session_open(const char *name, const char *peer);
void session_close(struct session *s);

/* returns: whether this session may write at all. */
bool session_may_write(const struct session *s);

/* returns: 0, or the errno for the client; the reason is logged. ESHUTDOWN: this session has ended,
 * but the client may connect again. */
int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);

#endif
