/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection to a witness, which serves a quorum disk over the network. Every call that has a
 * timeout returns within it.
 */
#ifndef QARB_DISK_WITNESS_H
#define QARB_DISK_WITNESS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/rc.h"
#include "disk/credentials.h"
#include "wire/exportname.h"

enum {
	WITNESS_ADDRESSES_MAX = 8,
	WITNESS_ADDRESS_SIZE = 64,
	WITNESS_WHY_SIZE = KEYFILE_WHY_SIZE,
};

/* Resolved addresses. Resolving is a separate step, because it has no timeout. */
struct witness_hosts {
	uint32_t count;
	char address[WITNESS_ADDRESSES_MAX][WITNESS_ADDRESS_SIZE];
	uint32_t host[WITNESS_ADDRESSES_MAX]; /* the index of the host that has this address */
};

struct witness_params {
	const struct witness_address *address;
	const struct witness_hosts *hosts;
	const struct credentials *credentials; /* ignored without TLS */
	const struct export_name *name;
	/* For TCP, and then again for the handshake, in addition to its round trips. With again_ms,
	 * TCP gets only a second, so that the caller can bring new addresses. */
	uint32_t timeout_ms;
	/* Interval for additional attempts on an address that has not answered. The kernel would
	 * only retransmit after seconds. 0: no additional attempts. */
	uint32_t again_ms;
	/* Called while waiting; returns true to abort. May be NULL. */
	bool (*must_end)(void *context);
	void *context;
};

struct exchange;
struct nbd_handle;

struct witness {
	struct nbd_handle *nbd;	    /* NULL: not connected */
	char why[WITNESS_WHY_SIZE]; /* error message of the last call */
	bool heard;		    /* while connecting: a server answered, even if it refused */
	bool rejected; /* while connecting: other credentials might have been accepted */
	bool banned;   /* while connecting: the witness refuses this daemon until it restarts */
	struct exchange *exchange; /* NULL until the first request */
	uint32_t round_trip_ms;	   /* as TCP measured it on the last connection that was used */
	uint64_t alive_ms; /* while a request waits: when TCP last showed that the path works */
	uint64_t no_route_ms[WITNESS_ADDRESSES_MAX]; /* until when silence means "no route" */
};

/* in and out: hosts, zeroed at first. A host keeps its addresses while its lookup fails.
 * out: why, WITNESS_WHY_SIZE bytes, if there is no address at all.
 * returns: RC_OK | RC_NOTFOUND. */
RC_MUST_CHECK enum rc witness_resolve(const struct witness_address *a, struct witness_hosts *hosts,
				      char *why);

/* Try all addresses at once, and keep the one that answers first.
 * returns: RC_OK | RC_NOTFOUND: no address answers, or the witness refuses | RC_GONE: this
 * process must exit. */
RC_MUST_CHECK enum rc witness_connect(struct witness *w, const struct witness_params *params);
void witness_close(struct witness *w);
/* Close the connection with a reset, so that unsent data is discarded. */
void witness_abort(struct nbd_handle *h);

#endif
