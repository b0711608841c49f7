/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Keeps Pacemaker's fencer from waiting for a node that hangs. No I/O.
 *
 * The fencer first asks all members which devices they can use. It acts before the last answer only
 * if a device is verified on the answering node: its monitor, status or list has succeeded there.
 * Usually that is only the node where the device was started. If that node hangs, the fencer waits
 * for 1.2 times stonith-timeout. So each bridge verifies the devices of such a node on its own one.
 * If that fails, as with fence_kdump, the node must leave the ring before the fencer asks.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_DEVICES_H
#define QARB_FENCE_BRIDGE_EVICT_DEVICES_H

#include "cib/cibdevice.h"
#include "model/limits.h"

enum {
	DEVICES_MAX = 4 * NODES_MAX,
	DEVICES_ID_SIZE = 256,
	DEVICES_ANSWER_MS = 10000, /* the time limit of a verification */
	DEVICES_AGAIN_MS = 60000,
};

/* The fence devices that are started, according to the CIB. */
struct devices {
	bool leave_running; /* see cibfence_leaves_running() */
	uint32_t count;
	struct started_device {
		uint32_t node_id;
		char id[DEVICES_ID_SIZE];
		enum cibdevice_use need; /* to fence that node, unless others can do without it */
	} started[DEVICES_MAX];
};

/* The verification of the devices that are started on one node. */
struct verification {
	uint64_t begin_ms; /* 0: there was none */
	uint32_t open;	   /* devices that have not answered */
	/* By the index that the device had in `started` at begin_ms. */
	struct verified_device {
		enum cibdevice_use need; /* CIBDEVICE_UNUSED: the result does not matter */
		bool ok;
	} device[DEVICES_MAX];
};

/* in: cib, the root element, or NULL. */
void devices_read(const xmlNode *cib, struct devices *d);
/* returns: whether the node's devices must be verified now. The caller counts v->open down. */
bool devices_begin(const struct devices *d, uint32_t node_id, struct verification *v,
		   uint64_t now_ms);
bool devices_are_awaited(const struct verification *v, uint64_t now_ms);
/* Will the fencer wait for the node, because it lacks a verified device? */
bool devices_are_missing(const struct verification *v);

#endif
