/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * wire: the address of a witness, which is configured in the place of a device:
 *
 *   witness:HOST[,HOST]...[:PORT][/EXPORT][?tls=off]
 *
 * Every HOST is a name or an address of the same machine, an IPv6 address in brackets.
 */
#ifndef QARB_WIRE_WITNESSADDR_H
#define QARB_WIRE_WITNESSADDR_H

#include <stdbool.h>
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
	char export[NAME_SIZE]; /* of a cluster; empty: not given */
	bool tls;
};

/* returns: whether text is meant as a witness address, valid or not. */
bool witnessaddr_is(const char *text);

/* out: a. returns: NULL, or the end of a sentence that says what is wrong. */
const char *witnessaddr_parse(const char *text, struct witness_address *a);

/* Add the hosts of a list with blanks or commas between.
 * in and out: a.  returns: as witnessaddr_parse(). */
const char *witnessaddr_add_hosts(struct witness_address *a, const char *list);

/* out: text.  returns: whether it fits. */
bool witnessaddr_format(const struct witness_address *a, char *text, size_t size);

#endif
