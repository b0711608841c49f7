/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reads the state of each service from the CIB, and that of its node from qarbd's answer. No I/O.
 */
#ifndef QARB_FENCE_BRIDGE_OUTAGE_LOOK_H
#define QARB_FENCE_BRIDGE_OUTAGE_LOOK_H

#include <glib.h>

#include "cib/services.h"
#include "fence-bridge/evict/bridge.h"

struct look {
	struct cibservices_cluster c;
	const struct bridge *b;
	GHashTable *places; /* for each resource, its histories on the nodes that are up to date */
	bool quorate;
	bool has_others;  /* another node has joined, and does not shut down */
	bool fails_back;  /* `qarb-crm` moves a service */
	uint64_t orders;  /* a digest of the moves and bans of administrators */
	uint64_t version; /* of the configuration */
};

/* A service is down only if the CIB says so. A join or a cleanup erases its history. */
enum sight_state { SIGHT_UNCLEAR, SIGHT_UP, SIGHT_DOWN };

/* The run of a service that is up. */
struct sight_run {
	const char *host;
	uint64_t id, call;
	uint64_t start_ms; /* how long its operation took */
	bool started;	   /* by a start or promotion, and not by a probe or a live migration */
	bool several;	   /* another instance runs too */
	/* Digests of all parameters, and of those that a reload cannot change; 0: there is none. */
	uint64_t parameters, fixed_parameters;
};

struct sight {
	enum sight_state state;
	struct sight_run run;
	bool disabled, unmanaged;
	bool probed;	     /* a node has a history of it */
	bool pending;	     /* an operation is under way, during which it may serve */
	bool troubled;	     /* a stop, start or promotion has failed */
	uint64_t down_nodes; /* where it is down, as a set of look_bit() */
	/* The rest is about its last run. */
	bool stopping;
	uint64_t stop_ms;		 /* how long the stop or demotion took, if it has ended */
	uint64_t failure;		 /* names the failure of an operation; 0: none has failed */
	uint64_t unnoticed_ms;		 /* for how long that failure may have gone unnoticed */
	const struct cibnode *node;	 /* its host, or nullptr */
	const struct evict_loss *absent; /* nullptr unless the ring lacks that node */
	bool host_current;		 /* the host's part of the CIB is up to date */
};

void look_open(struct look *l, const xmlNode *cib, const struct bridge *b);
void look_close(struct look *l);
/* in: rsc, a service; host and call, of its last run. */
struct sight look_at(const struct look *l, const xmlNode *rsc, const char *host, uint64_t call);

static inline uint64_t look_bit(const char *node)
{
	return UINT64_C(1) << g_str_hash(node) % 64;
}

#endif
