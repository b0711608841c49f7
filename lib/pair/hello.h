/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the two nodes tell each other through corosync (doc/qnetd-protocol.md#the-peer). */
#ifndef QARB_PAIR_HELLO_H
#define QARB_PAIR_HELLO_H

#include "model/node.h"

struct pair_times {
	uint32_t short_ms;   /* only release 0.4.0 has a lease that differs from long_ms */
	uint32_t long_ms;    /* the lease of a lone holder */
	uint32_t counted_ms; /* how long votequorum may count a yes after the lease */
	uint32_t young_ms;   /* 0, except in release 0.4.0 */
};

struct pair_hello {
	uint32_t node_id;
	uint64_t incarnation;
	struct ring_id ring;
	uint64_t stamp_ms; /* when it was sent, by the sender's clock */
	/* Of the last hello that the sender has heard in this ring. */
	uint64_t heard_incarnation;
	uint64_t heard_stamp_ms;
	struct pair_times times;
	uint64_t config_hash;
	uint32_t weight;
	uint32_t score;
	uint32_t score_max;
	enum unable unable;
	bool fit;
	bool connected; /* to the server */
	bool votes;
	bool goodbye; /* the sender's vote has ended, and it is about to exit */
	bool asks;    /* it wants a hello in return; release 0.4.0 lacks this field */
};

static inline bool hello_is_older(const struct pair_hello *h)
{
	return h->times.young_ms != 0;
}

/* A hello of either node, as it was delivered. */
struct pair_heard {
	struct pair_hello hello;
	bool peer_listens; /* a qarbd of another node is in the CPG group, or has just been */
};

#endif
