/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The address of an arbiter with slots, whatever its kind. These functions only work on text, so
 * programs that never open an arbiter link them too. */
#ifndef QARB_ARBITER_ADDRESS_H
#define QARB_ARBITER_ADDRESS_H

#include "model/kind.h"

enum { ADDRESS_HOSTS_MAX = 4 };

enum address_fault {
	ADDRESS_GOOD,
	ADDRESS_INVALID,
	ADDRESS_UNNAMED, /* it names no place for the cluster, and the cluster's name is unfit */
	ADDRESS_TOO_LONG,
};

struct address {
	char device[DEVICE_SIZE]; /* its one full spelling */
	const char *why;	  /* with ADDRESS_INVALID */
	bool is_secret;		  /* likewise: no message may repeat the text */
	uint32_t host_count;	  /* of those that the text names */
	char host[ADDRESS_HOSTS_MAX][NET_HOST_SIZE];
	bool lacks_tls;
};

struct address_ops {
	/* As address_parse(). `a` begins as zero. */
	enum address_fault (*parse)(const char *text, const char *cluster, struct address *a);
	/* For ADDRESS_UNNAMED: what the missing part is called, and how to give it. */
	const char *place, *place_advice;
	/* What to do if two clusters of one name use the same arbiter. */
	const char *namesake_advice;
};

#define ADDRESS_DECLARE(type, name, worker, ops, ...) extern const struct address_ops ops;
ARBITER_KINDS(ADDRESS_DECLARE, SKIP_KIND)

/* in: kind, one with slots. */
const struct address_ops *address_ops_of(const struct arbiter_kind *kind);
/* in: cluster, the name for the place if the text has none.  out: a. */
enum address_fault address_parse(const struct arbiter_kind *kind, const char *text,
				 const char *cluster, struct address *a);
/* returns: the address of a configured arbiter. One without slots has no hosts in it. */
struct address address_of(const struct arbiter_config *arbiter);

#endif
