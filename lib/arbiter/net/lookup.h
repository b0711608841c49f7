/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Looks up the addresses of one host in a thread, because a name service may hang. */
#ifndef QARB_ARBITER_NET_LOOKUP_H
#define QARB_ARBITER_NET_LOOKUP_H

#include <stdatomic.h>

#include "arbiter/net/hosts.h"

/* All begins as zero. It must stay in place while `running` is set. */
struct lookup {
	struct net_hosts hosts; /* a lookup that fails leaves the addresses */
	uint64_t ended_ms;	/* of the last lookup; 0: none has ended */
	bool running;

	/* These belong to the thread until it sets `done`. */
	char name[NET_HOST_SIZE];
	struct net_hosts found;
	atomic_bool done;
};

/* Take the result of a lookup that has ended, or begin the next one if that is due. */
void lookup_advance(struct lookup *l, const char *host);
/* Before the first lookup: use this address until the name service answers. It may be empty. */
void lookup_remember(struct lookup *l, const char *address);

#endif
