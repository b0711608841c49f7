/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The address of a bucket. wire/bucketaddr.h has its syntax. */
#include "arbiter/address.h"

#include <stdio.h>

#include "wire/bucketaddr.h"

static enum address_fault bucket_parse(const char *text, const char *cluster, struct address *a)
{
	struct bucket_address b;

	a->is_secret = !bucketaddr_may_show(text);
	a->why = bucketaddr_parse(text, &b);
	if (a->why != nullptr)
		return ADDRESS_INVALID;
	if (b.host[0] != 0)
		(void)snprintf(a->host[a->host_count++], sizeof(a->host[0]), "%s", b.host);
	a->lacks_tls = !b.tls;
	if (!bucketaddr_complete(&b, cluster))
		return ADDRESS_UNNAMED;
	return bucketaddr_format(&b, a->device, DEVICE_SIZE) ? ADDRESS_GOOD : ADDRESS_TOO_LONG;
}

const struct address_ops bucket_address_ops = {
	.parse = bucket_parse,
	.place = "a prefix",
	.place_advice = "add /PREFIX",
	.namesake_advice = "each cluster needs its own PREFIX",
};
