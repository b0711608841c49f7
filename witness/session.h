/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connected clients of the witness, and the ordering of their requests.
 *
 * When a session of a node requests its first slot, it ends the node's older sessions. From then on
 * no data of the older sessions is written. Calls for different sessions may run at the same time,
 * but not calls for one session.
 */
#ifndef QARB_WITNESS_SESSION_H
#define QARB_WITNESS_SESSION_H

#include <stdint.h>

#include "wire/exportname.h"

enum {
	SESSIONS_OF_CLUSTER_MAX = 4 * NODES_MAX,
	SESSIONS_MAX = 2048,
	SESSION_PEER_SIZE = 64,
	SESSION_KEY_NAME_SIZE = 128,
	SESSION_REFUSAL_SIZE = 384,
};

struct session;

/* in: name of the export; peer, the client's address.
 * out: refusal, the description of the export for a client that is refused. It is logged.
 * returns: NULL if the client is refused. */
struct session *session_open(const char *name, const char *peer,
			     char refusal[SESSION_REFUSAL_SIZE]);
void session_close(struct session *s);

const struct export_name *session_name(const struct session *s);

/* returns: 0, or the errno for the client; the reason is logged. ESHUTDOWN: this session has ended,
 * but the client may connect again. */
int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);

/* Any thread may call this. out: idle_ms, the time since the last request.
 * returns: whether the session has requested a slot and has not ended. */
bool session_is_active(const struct session *s, uint64_t *idle_ms);

#endif
