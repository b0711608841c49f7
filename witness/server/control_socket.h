/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asking the running service for its state, through a Unix socket in the state directory.
 *
 * The service writes its answer as soon as a command connects. The answer is text, so that a
 * command can read it after an upgrade, while the earlier service still runs:
 *
 *   NAME=VALUE                            a member of struct control_socket; unknown names are
 * skipped EXPORT PEER SINCE_S IDLE_MS KEY_NAME  a connection vote=0|1 whether the node of that
 * connection has the vote memory                                the disk of that connection is only
 * in memory key=USE CLUSTER NAME                  a struct control_socket_key refusal=COUNT AGE_MS
 * TEXT             a struct refusal end
 */
#ifndef WITNESS_SERVER_CONTROL_SOCKET_H
#define WITNESS_SERVER_CONTROL_SOCKET_H

#include <sys/un.h>

#include "sys/keyfile.h"
#include "witness/server/refusals.h"
#include "witness/server/session.h"

#define SERVICE_SOCKET "status.socket"

enum { SERVICE_WAIT_MS = 5000, SERVICE_TEXT_SIZE = 512 };

/* The numbers that the service reports: member and JSON field, metric without "qarb_witness_",
 * description. A metric in seconds is made from a member in the unit that its name ends with. */
/* clang-format off */
#define SERVICE_NUMBERS(X) \
	X(connections_open, "connections", "Number of open connections.") \
	X(connections_max, "connections_max", "Maximum number of connections.") \
	X(clusters_max, "disks_max", "Maximum number of clusters with a disk (--clusters).") \
	X(overloaded, "overloaded", "1 while new clusters are refused because of overload.") \
	X(refusals, "refusals_total", "Clients that were turned away since the start.") \
	X(storage_state, "storage_state", \
	  "The storage 0: works, 1: is read-only, 2: is full, 3: fails to write, 4: hangs.") \
	X(disks_in_memory, "disks_in_memory", "Renewed disks that a restart would lose.") \
	X(flushes, "storage_flushes_total", "Flushes of the journal since the start.") \
	X(written_bytes, "storage_written_bytes_total", "Bytes written to the journal.") \
	X(storage_errors, "storage_errors_total", "Failed writes and flushes since the start.") \
	X(flush_total_us, "storage_flush_seconds_total", "Time that all flushes took together.") \
	X(flush_last_us, "storage_flush_last_seconds", "Time that the last flush took.") \
	X(flush_max_us, "storage_flush_max_seconds", "Slowest flush of the last minute or two.") \
	X(certificate_expiry_s, "certificate_expiry_time_seconds", \
	  "When the certificate in use expires, since 1970. 0: no certificate is in use.")
/* clang-format on */
#define SERVICE_MEMBER(name, metric, about) uint64_t name;

enum control_socket_state {
	SERVICE_STOPPED = 0,
	SERVICE_SILENT,	   /* it runs, but does not answer */
	SERVICE_NO_SOCKET, /* it runs and could not create its socket */
	SERVICE_ANSWERS,
};

struct control_socket_connection {
	struct export_name name;
	char peer[SESSION_PEER_SIZE];
	int64_t since_s;		      /* since 1970 */
	uint64_t idle_ms;		      /* since the last request */
	char key_name[SESSION_KEY_NAME_SIZE]; /* empty without a pre-shared key */
	bool vote_known;		      /* not for qarbctl */
	bool has_vote;
	bool in_memory;
};

/* The numbers are part of the answer. */
enum key_use { KEY_SHARED = 0, KEY_OWN, KEY_PREVIOUS, KEY_REVOKED };

struct control_socket_key {
	enum key_use use;
	char cluster[NAME_SIZE]; /* "-" for a shared key */
	/* Empty for a revoked key, and for the shared keys as the previous key of a cluster. */
	char name[KEYFILE_NAME_SIZE];
};

struct control_socket {
	enum control_socket_state state;
	SERVICE_NUMBERS(SERVICE_MEMBER)
	/* These are empty if all is well. */
	char error[SERVICE_TEXT_SIZE];	 /* why it cannot serve every node */
	char warning[SERVICE_TEXT_SIZE]; /* about overload, or else about its certificate */
	/* Sorted by cluster and node id, and valid until the next control_socket_ask(). */
	struct control_socket_connection *connection;
	uint32_t count;
	struct control_socket_key *key; /* valid as long as the connections */
	uint32_t key_count;
	struct refusal refusal[REFUSALS_KEPT]; /* newest first */
	uint32_t refusal_count;
};

struct sockaddr_un control_socket_address(int dir);

/* In the service: create the socket once the directory is locked, and start the thread that answers
 * after the fork. Without the socket, the witness serves all the same.
 * returns: 0 or an errno. */
void control_socket_listen(int dir);
int control_socket_start_answering(void);

/* In a command. returns: 0, or an errno if the state is unknown, such as EACCES. */
int control_socket_ask(int dir, uint32_t wait_ms, struct control_socket *s);

static inline bool service_knows_nodes(const struct control_socket *s)
{
	return s->state != SERVICE_SILENT && s->state != SERVICE_NO_SOCKET;
}

/* in: except_key, do not count connections with the key of this name; may be nullptr.
 * returns: how many different nodes of this cluster are connected. */
uint32_t control_socket_count_nodes(const struct control_socket *s, const char *cluster,
				    const char *except_key);

#endif
