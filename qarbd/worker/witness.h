/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Lets a worker use a witness as its disk. A request is repeated over new connections until the
 * witness answers it. The witness rejects any block that is older than the one it has, so a late
 * write is harmless. To the decider, an unreachable witness looks like a disk that hangs.
 */
#ifndef QARBD_WORKER_WITNESS_H
#define QARBD_WORKER_WITNESS_H

#include <semaphore.h>
#include <stdatomic.h>

#include "arbiter/witness/witness.h"
#include "model/renewal.h"

/* One look at the key file. It belongs to the thread while `busy` is set, else to the worker. */
struct rekey_trial {
	atomic_bool busy;
	bool wanted; /* the worker has not connected again since it asked */
	char key_file[CREDENTIALS_PATH_SIZE];
	struct net_hosts hosts;
	struct credentials credentials; /* in: those in use; out: those to use */
	struct witness w;		/* out: a connection with a new key, if any */
	char warning[WITNESS_WHY_SIZE]; /* out: why the key file is not used, or empty */
};

struct rekey {
	const char *dir;
	const char *key_file;		/* as configured, or empty; a reload may change the text */
	struct credentials working;	/* the path is empty until a connection has been made */
	char warning[WITNESS_WHY_SIZE]; /* as in struct rekey_trial */
	char ban[WITNESS_WHY_SIZE];	/* why the witness refuses this daemon for good, or empty */
	char rejected[CREDENTIALS_PATH_SIZE]; /* the key file that it has just rejected, or empty */
	uint64_t next_look_ms;
	sem_t wake;
	struct rekey_trial trial;
};

/* One look at the other hosts. It belongs to the thread while `busy` is set, else to the worker. */
struct spare_trial {
	atomic_bool busy;
	bool wanted; /* the worker has not connected again since it asked */
	char in_use[NET_ADDRESS_SIZE];
	struct credentials credentials;
	enum arbiter_failure failure[WITNESSADDR_HOSTS_MAX]; /* out */
	char why[WITNESSADDR_HOSTS_MAX][WITNESS_WHY_SIZE];   /* out */
	uint8_t head[HEADWIRE_SLOT_OFFSET];
};

struct spare {
	char dead_host[WITNESSADDR_HOST_SIZE]; /* the first one that keeps failing, or empty */
	char why[WITNESS_WHY_SIZE];
	uint32_t failures[WITNESSADDR_HOSTS_MAX]; /* consecutive */
	uint64_t next_look_ms;
	sem_t wake;
	struct spare_trial trial;
};

struct witness_link {
	/* The caller sets these, and rekey.dir and rekey.key_file. All else begins as zero. */
	struct export_name name; /* node_id and start */
	uint32_t hold_ms;
	uint32_t rest_ms;
	bool (*must_end)(void *context); /* called during each wait */
	/* Called after each attempt at a request. May be nullptr. */
	void (*report)(void *context, enum arbiter_failure failure, const char *why);
	void *context;
	const uint8_t *uuid; /* of the only disk that is accepted; nullptr until one is chosen */

	struct witness_address address;
	struct rekey rekey;
	struct spare spare;
	struct witness w; /* the connection; w.why explains every failure */
	/* the previous connection, while a request still waits for its reply there */
	struct witness late;
	bool gone;	      /* the witness has answered without the disk `uuid` */
	struct disk_id found; /* what it had at the last attempt to connect */
	uint64_t order_count; /* of the last order to renew that was taken */
	bool answered;	      /* the reply on `late` has arrived */
	struct net_hosts hosts;
	uint32_t failures; /* consecutive failures to connect */
	uint64_t lost_ms;  /* when the first failed attempt began */
	uint32_t timeouts; /* consecutive requests that timed out */
	uint64_t since_ms; /* when the present request began */
	uint8_t head[HEADWIRE_SLOT_OFFSET];
	char logged[WITNESS_WHY_SIZE]; /* the reason that was logged last for the waiting request */
};

/* Start the threads that resolve the witness's host names, watch the key file, and test the hosts
 * that are not in use.
 * in: device, the address of the witness, from a validated configuration.
 * returns: false if there is not enough memory. */
bool witness_link_start(struct witness_link *r, const char *device);

/* Make one attempt to connect, and read the header.
 * returns: as headwire_choose(), RC_NOTFOUND | RC_GONE | RC_REFUSED. */
enum rc witness_link_open(struct witness_link *r, struct disk_header *h);

/* Carry out one request, over as many connections as it takes.
 * out: request->rc, which is also RC_IO if the witness has another disk now.
 * returns: RC_OK | RC_GONE: this process must end. */
enum rc witness_link_do(struct witness_link *r, struct witness_request *request);

/* For the threads: read the header on a new connection that only reads, and close it.
 * in: head, a buffer.  out: w, with the reason for a failure.
 * returns: whether these addresses and credentials lead to the disk r->uuid. */
bool witness_link_peek(const struct witness_link *r, struct witness *w,
		       const struct net_hosts *hosts, const struct credentials *c,
		       uint8_t head[HEADWIRE_SLOT_OFFSET]);

/* From witness_key.c. The body of its thread.  in: the struct witness_link. */
void *rekey_watch(void *context);
/* As witness_connect() for r->w, but this supplies the credentials.
 * returns: also RC_REFUSED: this node's keys are missing, unusable or expired. */
enum rc rekey_connect(struct witness_link *r, struct witness_params *params);
/* Call this before each request. It replaces r->w when a new key has been accepted, and never
 * waits. */
void rekey_renew(struct witness_link *r);

/* From witness_renew.c, for a worker (protocol.md#renewal). */
struct worker;
/* As worker_ops.admit. */
enum rc renew_admit(struct worker *w, const struct disk_header *h);
/* Tell the service what the last attempt has found.  in: failure, of that attempt. */
void renew_publish_sight(const struct worker *w, enum arbiter_failure failure);
/* Give the witness a new disk, if the service has ordered that. */
void renew_if_ordered(struct worker *w);

/* From witness_spare.c. The body of its thread.  in: the struct witness_link. */
void *spare_watch(void *context);
/* Call this when r->w is a new connection. */
void spare_connected(struct witness_link *r);
/* Call this before each request on a connection. It updates r->spare, and never waits. */
void spare_renew(struct witness_link *r);

#endif
