/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The address of a witness, which is configured instead of a device path:
 *
 *   witness:HOST[,HOST]...[:PORT][/EXPORT][?tls=off]
 *
 * All HOSTs are names or addresses of the same machine. An IPv6 address is put in brackets.
 */
#ifndef QARB_WIRE_WITNESS_WITNESSADDR_H
#define QARB_WIRE_WITNESS_WITNESSADDR_H

#include <stddef.h>
#include <stdint.h>

#include "model/limits.h"

enum {
	WITNESSADDR_HOSTS_MAX = 4,
	WITNESSADDR_HOST_SIZE = 128,
};

struct witness_address {
	uint32_t host_count;
	char host[WITNESSADDR_HOSTS_MAX][WITNESSADDR_HOST_SIZE]; /* without brackets */
	uint32_t port;
	char export[NAME_SIZE]; /* usually the cluster name; empty if not given */
	bool tls;
};

/* out: a. returns: nullptr, or an error text. */
const char *witnessaddr_parse(const char *text, struct witness_address *a);

/* Add the hosts of a list that is separated by blanks or commas.
 * in and out: a.
 * returns: as witnessaddr_parse(). */
const char *witnessaddr_add_hosts(struct witness_address *a, const char *list);

/* out: text.  returns: whether it fits. */
bool witnessaddr_format(const struct witness_address *a, char *text, size_t size);

#endif
