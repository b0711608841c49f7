/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: the messages between qarbctl and the daemon, inside the frames of libqb's IPC.
 *
 * Every message has a header of 16 bytes (magic, version, type, size of the whole message). A
 * response also has an rc and a line of text. Nothing has an open end: each list has a count and a
 * limit, and no message has a byte behind its content.
 *
 * During an upgrade, a package replaces qarbctl and the fence agent while the daemon of the
 * previous release still runs. So messages of all versions since IPCWIRE_OLDEST are read and
 * written, and the newer side uses the version of the older one. Any other version is refused with
 * RC_BADVERSION.
 */
#ifndef QARB_WIRE_IPCWIRE_H
#define QARB_WIRE_IPCWIRE_H

#include <stddef.h>

#include "base/rc.h"
#include "model/weight.h"
#include "model/status.h"

/* Each release that changes a message has a new version. No release had the versions 6 and 7. */
enum ipcwire_version {
	IPCWIRE_OLDEST = 5, /* release 0.1.0 */
	IPCWIRE_0_2 = 8,
	IPCWIRE_0_3 = 9,
	IPCWIRE_VERSION = IPCWIRE_0_3,
};

enum {
	IPCWIRE_HEADER_SIZE = 16,
	IPCWIRE_REQUEST_SIZE = 256, /* the longest */
	IPCWIRE_RESPONSE_SIZE = 64 * 1024,
	IPCWIRE_TEXT_SIZE = 256,
	IPCWIRE_DEVICE_SIZE = 256,
};

enum ipc_type {
	IPC_STATUS = 1,
	IPC_WHY, /* the last decision with its inputs */
	IPC_WEIGHT,
	IPC_EVICT,
	IPC_VERSION,
	IPC_TRACE, /* have the flight recorder written; text of the response: the file */
	IPC_WEIGHT_CLEAR,
	IPC_WEIGHT_LIST,
	IPC_POISON,	/* write a node's poison into the own slot */
	IPC_HEURISTICS, /* the checks of this node */
	IPC_TYPE_END
};

struct ipc_request {
	enum ipc_type type;
	uint32_t version; /* of the message; 0: IPCWIRE_VERSION */
	union {
		struct {
			char name[NAME_SIZE]; /* of the agent's instance */
			uint32_t value;
			uint32_t lease_ms; /* 0: until it is cleared */
		} weight;
		struct {
			uint32_t node_id;
		} evict; /* IPC_EVICT, IPC_POISON */
	} u;
};

struct ipc_latency {
	LATENCY_FIELDS(STATUS_DECLARE)
};

struct ipc_disk {
	DEVICE_FIELDS(STATUS_DECLARE)
};

struct ipc_node {
	uint32_t node_id;
	char name[NAME_SIZE]; /* may be empty */
};

struct ipc_check {
	struct check_config config;
	struct check_state state;
	uint64_t age_ms; /* since the end of the last run; UINT64_MAX: none ended yet */
};

struct ipc_checks {
	struct fitness fitness;
	uint32_t count;
	struct ipc_check check[CHECKS_MAX];
};

/* What corosync's votequorum reports about wait_for_all. */
enum ipc_wait_for_all { IPC_WFA_OFF = 0, IPC_WFA_ON, IPC_WFA_WAITING };

/* About 100 KiB: never an automatic variable. A status has everything except the inputs
 * of a decision. A `why` has these inputs, and in addition only the names of nodes,
 * arbiters and grants. */
struct ipc_status {
	SERVICE_FIELDS(STATUS_DECLARE)
};

struct ipc_weight {
	char name[NAME_SIZE]; /* of the agent's instance */
	uint32_t value;
	uint64_t left_ms; /* UINT64_MAX: until it is cleared */
};

struct ipc_weights {
	uint32_t sum;
	uint32_t count;
	struct ipc_weight weight[WEIGHTS_MAX];
};

struct ipc_response {
	enum ipc_type type; /* of the request */
	uint32_t version;   /* of the message; 0: IPCWIRE_VERSION */
	enum rc rc;
	char text[IPCWIRE_TEXT_SIZE]; /* why not; the version; the file of a trace; may be empty */
	struct ipc_weights weights;   /* IPC_WEIGHT_LIST with RC_OK only */
	struct ipc_status status;     /* IPC_STATUS and IPC_WHY with RC_OK only */
	struct ipc_checks checks;     /* IPC_HEURISTICS with RC_OK only */
};

/* out: out, at most size bytes.  returns: bytes used; 0: it did not fit, a value is outside its
 * range, or the version has no such message. */
size_t ipcwire_encode_request(const struct ipc_request *q, uint8_t *out, size_t size);
size_t ipcwire_encode_response(const struct ipc_response *r, uint8_t *out, size_t size);

/* in: size bytes.
 * out: all of it, meaningful on RC_OK; the version also on RC_BADVERSION. A value that an older
 * version does not have is set to what was true then.
 * returns: RC_OK | RC_BADMAGIC | RC_BADVERSION | RC_BADVALUE (unknown type, wrong size, value
 * out of range). */
RC_MUST_CHECK enum rc ipcwire_decode_request(const uint8_t *data, size_t size,
					     struct ipc_request *q);
RC_MUST_CHECK enum rc ipcwire_decode_response(const uint8_t *data, size_t size,
					      struct ipc_response *r);

#endif
