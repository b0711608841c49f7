/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The address of a witness. wire/witness/witnessaddr.h has its syntax. */
#include "arbiter/address.h"

#include <stdio.h>
#include <string.h>

#include "wire/witness/exportname.h"
#include "wire/witness/witnessaddr.h"

static enum address_fault witness_parse(const char *text, const char *cluster, struct address *a)
{
	struct witness_address w;

	static_assert(sizeof(a->host) == sizeof(w.host), "the hosts are copied as a whole");
	a->why = witnessaddr_parse(text, &w);
	if (a->why != nullptr)
		return ADDRESS_INVALID;
	a->host_count = w.host_count;
	memcpy(a->host, w.host, sizeof(a->host));
	a->lacks_tls = !w.tls;
	if (w.export[0] == 0 && exportname_cluster_allowed(cluster))
		(void)snprintf(w.export, sizeof(w.export), "%.63s", cluster);
	if (w.export[0] == 0)
		return ADDRESS_UNNAMED;
	return witnessaddr_format(&w, a->device, DEVICE_SIZE) ? ADDRESS_GOOD : ADDRESS_TOO_LONG;
}

const struct address_ops witness_address_ops = {
	.parse = witness_parse,
	.place = "an export name",
	.place_advice = "give witness:HOST/EXPORT",
	.namesake_advice = "choose your own disk with witness:HOST/EXPORT, and make its key on the "
			   "witness with 'qarb-witness add EXPORT'",
};
