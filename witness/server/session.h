/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The connected clients of the witness, and the ordering of their requests.
 *
 * When a session of a node requests its first slot, it ends the node's older sessions. From then on
 * no data of the older sessions is written. Calls for different sessions may run at the same time,
 * but not calls for one session.
 */
#ifndef WITNESS_SERVER_SESSION_H
#define WITNESS_SERVER_SESSION_H

#include <stdatomic.h>

#include "wire/witness/exportname.h"
#include "witness/server/keepalive.h"

enum {
	SESSIONS_OF_CLUSTER_MAX = 4 * NODES_MAX,
	SESSIONS_MAX = 2048,
	SESSION_PEER_SIZE = 64,
	SESSION_KEY_NAME_SIZE = 128,
	SESSION_REFUSAL_SIZE = 384,
};

/* The lock of its cluster protects a session. Other threads read its atomic members without. */
struct session {
	/* These do not change after session_init(). */
	struct export_name name; /* all zero if the client has given no valid name */
	const char *peer;	 /* the client's address */
	int fd;			 /* its socket, if the caller sets it before session_open() */
	char who[NAME_SIZE + SESSION_PEER_SIZE + 32]; /* cluster, node and address, for the log */

	struct cluster *cluster; /* nullptr: refused, so all its requests fail */
	/* NBD cannot say why an export is refused. So the description of the export does. */
	char refusal[SESSION_REFUSAL_SIZE];
	struct session *next;	  /* an older session of the same cluster */
	_Atomic uint64_t last_ms; /* when its last request arrived */
	atomic_bool begun;	  /* it has requested a slot */
	atomic_bool ended;
	atomic_bool has_vote;	   /* its node has; this lags behind the disk for a moment */
	_Atomic uint64_t lapse_ms; /* of its last block (struct rest_times) */
	bool writing;
	bool wrote;	     /* this start of the daemon has written */
	uint64_t requests;   /* of this start of the daemon */
	uint32_t sending_ms; /* how long it counts as sending after a request */
	uint32_t rest_ms;    /* and how much longer, because its node may rest */
	enum keepalive keepalive;
	/* While it waits: the start that still sends, and that start's requests at first. */
	bool waits;
	uint64_t sender_start, sender_requests;
	uint8_t *new_image; /* the image from disk init, until the disk is complete */
	/* The witness's end of the window (wire/witness/windowwire.h). */
	uint8_t *mirror; /* made at the first request in the window */
	uint8_t step;
	bool broken; /* the mirrors may differ */
};

/* in: peer, which is kept; export, the name that the client has asked for. */
void session_init(struct session *s, const char *peer, const char *export);
/* returns: false if the client is refused. The reason is logged. */
bool session_open(struct session *s);
void session_close(struct session *s);

/* returns: 0, or the errno for the client; the reason is logged. ESHUTDOWN: this session has ended,
 * but the client may connect again. */
int session_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int session_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);

/* The same for any offset of the export, which includes the window. */
int window_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int window_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset);
uint64_t window_export_size(const struct session *s);

#endif
