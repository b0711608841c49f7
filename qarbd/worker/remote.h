/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets a worker use a witness as its disk. A request is repeated over new connections until the
 * witness answers it. The witness rejects any block that is older than the one it has, so a late
 * write is harmless. To the decider, an unreachable witness looks like a disk that hangs.
 */
#ifndef QARBD_WORKER_REMOTE_H
#define QARBD_WORKER_REMOTE_H

#include "disk/witness.h"
#include "qarbd/worker/rekey.h"
#include "wire/headwire.h"

struct remote {
	struct witness_address address;
	struct export_name name;
	uint32_t hold_ms;
	struct rekey rekey;
	bool (*must_end)(void *context);
	/* Called after each attempt at a request; why is empty if it succeeded. May be NULL. */
	void (*report)(void *context, const char *why);
	void *context;
	/* the connection */
	struct witness w;
	/* the previous connection, while a request still waits for its reply there */
	struct witness late;
	bool answered; /* the reply on `late` has arrived */
	struct witness_hosts hosts;
	uint8_t uuid[UUID_SIZE]; /* of the disk that is used */
	bool used;
	uint32_t failures; /* consecutive failures to connect */
	uint64_t lost_ms;  /* when the first failed attempt began */
	uint32_t timeouts; /* consecutive requests that timed out */
	uint64_t since_ms; /* when the present request began */
	uint8_t head[HEADWIRE_SLOT_OFFSET];
	char why[WITNESS_WHY_SIZE];
	char logged[WITNESS_WHY_SIZE]; /* the reason that was logged last for the waiting request */
};

/* Start the threads that watch the name and the key of the witness.
 * in: device, from a validated configuration; start, the random id of this run of the daemon;
 * must_end, which is called with context during each wait.
 * returns: false if there is not enough memory. */
bool remote_init(struct remote *r, const char *device, uint32_t node_id, uint64_t start,
		 uint32_t hold_ms, bool (*must_end)(void *context), void *context);

/* Make one attempt to connect, and read the header.
 * returns: as headwire_choose(), RC_NOTFOUND | RC_GONE | RC_REFUSED; r->why has the details. */
RC_MUST_CHECK enum rc remote_open(struct remote *r, struct disk_header *h);
/* From now on accept only this disk. */
void remote_use(struct remote *r, const uint8_t uuid[UUID_SIZE]);

/* Carry out one request, over as many connections as it takes.
 * out: request->rc, which is also RC_IO if the witness has another disk now; r->why says more.
 * returns: RC_OK | RC_GONE: this process must end. */
RC_MUST_CHECK enum rc remote_do(struct remote *r, struct witness_request *request);

#endif
