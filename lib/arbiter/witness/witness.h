/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A connection to a witness, which serves a quorum disk over the network. Every call that has a
 * timeout returns within it.
 */
#ifndef QARB_ARBITER_WITNESS_WITNESS_H
#define QARB_ARBITER_WITNESS_WITNESS_H

#include "arbiter/net/hosts.h"
#include "arbiter/witness/mirror.h"
#include "model/report/failure.h"
#include "model/report/storage_state.h"
#include "sys/keyfile.h"
#include "wire/witness/exportname.h"
#include "wire/witness/witnessaddr.h"

#define CREDENTIALS_DIR "/etc/qarb/tls"

enum { CREDENTIALS_PATH_SIZE = 256 };

/* What this node shows to one witness: a pre-shared key, or certificates. */
struct credentials {
	char path[CREDENTIALS_PATH_SIZE]; /* the key file, or the directory of the certificates */
	struct keyfile_key key;		  /* size 0: certificates */
	char flaw[KEYFILE_WHY_SIZE];	  /* an invalid line after the key, or empty */
	enum arbiter_failure failure;	  /* if credentials_load() has failed */
};

/* Use the first of these that exists: key_file, HOST.psk for each host of the address, keys.psk,
 * and certificates. The first key of a file is this node's.
 * in: dir, of all but key_file; key_file, empty if none is configured.
 * out: c; why, only if this fails. */
bool credentials_load(struct credentials *c, const char *dir, const char *key_file,
		      const struct witness_address *a, char why[KEYFILE_WHY_SIZE]);

enum { WITNESS_WHY_SIZE = KEYFILE_WHY_SIZE };

struct witness_params {
	const struct witness_address *address;
	const struct net_hosts *hosts;
	const struct credentials *credentials; /* ignored without TLS */
	const struct export_name *name;
	/* For TCP, and then again for the handshake, in addition to its round trips. With again_ms,
	 * TCP gets only a second, so that the caller can bring new addresses. */
	uint32_t timeout_ms;
	/* Interval for additional attempts on an address that has not answered. The kernel would
	 * only retransmit after seconds. 0: no additional attempts. */
	uint32_t again_ms;
	bool slow; /* with again_ms: allow for a round trip of seconds */
	/* Called while waiting; returns true to abort. May be nullptr. */
	bool (*must_end)(void *context);
	void *context;
};

struct exchange;
struct nbd_handle;

struct witness {
	struct nbd_handle *nbd;	      /* nullptr: not connected */
	char why[WITNESS_WHY_SIZE];   /* error message of the last call */
	enum arbiter_failure failure; /* its code */
	bool heard;		      /* while connecting: a server answered, even if it refused */
	bool rejected; /* while connecting: other credentials might have been accepted */
	bool banned;   /* while connecting: the witness refuses this daemon until it restarts */
	bool slow;     /* while connecting: the host answered late, so the next call waits longer */
	char address[NET_ADDRESS_SIZE]; /* that the last connection was made to */
	enum export_role role;
	enum storage_state storage; /* as the last replies have shown it */
	bool in_memory;		    /* likewise: the disk does not depend on that storage */
	bool is_saved;		    /* a reply on this connection has shown the opposite */
	struct exchange *exchange;  /* nullptr until the first request */
	uint32_t round_trip_ms;	    /* as TCP measured it on the last connection that was used */
	uint64_t alive_ms; /* while a request waits: when TCP last showed that the path works */
	uint64_t no_route_ms[NET_ADDRESSES_MAX]; /* until when silence means "no route" */
};

/* Set w->failure and w->why. */
[[gnu::format(printf, 3, 4)]]
void witness_explain(struct witness *w, enum arbiter_failure failure, const char *format, ...);

/* As hosts_resolve(). */
void witness_resolve(const struct witness_address *a, struct net_hosts *hosts);

/* Try all addresses at once, and keep the one that answers first.
 * returns: RC_OK | RC_NOTFOUND: no address answers, or the witness refuses | RC_GONE: this
 * process must exit. */
enum rc witness_connect(struct witness *w, const struct witness_params *params);
void witness_close(struct witness *w);
/* returns: the socket, or -1 without a connection. */
int witness_fd(const struct witness *w);
/* Close the connection with a reset, so that unsent data is discarded. */
void witness_abort(struct nbd_handle *h);

/* A write and a read travel together, and the witness serves them in that order. They use the
 * witness's window if it has one. */
enum { REQUEST_WRITE, REQUEST_READ, REQUEST_PARTS };

struct witness_request {
	struct transfer part[REQUEST_PARTS]; /* a part of size 0 is left out */
	/* RC_OK | RC_REFUSED: the witness rejects the data, and a retry will not help | RC_IO: the
	 * witness cannot read or write. w->why explains the first failure. */
	enum rc rc[REQUEST_PARTS];
};

/* Begin a request. It and its buffers must stay valid until witness_wait() has ended it or the
 * connection is closed. Until then the connection cannot be used for anything else. */
void witness_send(struct witness *w, struct witness_request *request);

/* returns: RC_OK: the witness has replied, see request->rc | RC_TIMEOUT: not yet | RC_GONE: the
 * connection is closed, but the data may still reach the witness. */
enum rc witness_wait(struct witness *w, uint32_t timeout_ms);

/* Send a request of one part, and wait for it.
 * returns: as witness_wait(), with the result of the part in place of RC_OK. errno explains RC_IO.
 * After RC_TIMEOUT the connection must be closed. */
enum rc witness_transfer(struct witness *w, int part, struct transfer t, uint32_t timeout_ms);

#endif
