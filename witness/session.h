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

/* in: dir, from statedir_open(), kept open; clusters_max, how many clusters may have a disk.
 * returns: 0 or an errno. */
int session_init(int dir, uint32_t clusters_max);
/* Start the thread that saves the heartbeats of silent nodes. returns: 0 or an errno. */
int session_start(void);
/* Refuse all further requests, and save what is only in memory. The process may then exit. */
void session_stop(void);

/* in: name of the export; peer, the client's address; key_name, "" if it has none.
 * out: refusal, the description of the export for a client that is refused. It is logged.
 * returns: NULL if the client is refused. */
struct session *session_open(const char *name, const char *peer, const char *key_name,
			     char refusal[SESSION_REFUSAL_SIZE]);
void session_close(struct session *s);

const struct export_name *session_name(const struct session *s);
/* returns: whether this session may write at all. */
bool session_may_write(const struct session *s);

/* returns: 0, or the errno for the client; the reason is logged. ESHUTDOWN: this session has ended,
 * but the client may connect again. */
int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);

struct session_info {
	const struct export_name *name;
	const char *peer;
	const char *key_name;
	int64_t since_s;  /* seconds since 1970 */
	uint64_t idle_ms; /* since its last request */
};

/* Visit each session that has requested a slot and has not ended. No client can connect meanwhile,
 * so `see` must not block. */
typedef void session_see(void *context, const struct session_info *info);
void session_walk(session_see *see, void *context);

struct session_load {
	uint32_t connections;
	uint32_t connections_max;
	uint32_t clusters_served; /* clusters with a connection */
	uint32_t clusters_max;
	const char *overloaded; /* why no new cluster is accepted, or NULL; a constant text */
};

void session_load(struct session_load *load);

#endif
