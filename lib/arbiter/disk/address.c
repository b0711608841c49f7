/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The address of a disk is its path. */
#include "arbiter/address.h"

#include <stdio.h>

static enum address_fault disk_parse(const char *text, const char *, struct address *a)
{
	if ((size_t)snprintf(a->device, sizeof(a->device), "%s", text) < sizeof(a->device))
		return ADDRESS_GOOD;
	a->why = "the path is too long";
	return ADDRESS_INVALID;
}

const struct address_ops disk_address_ops = {
	.parse = disk_parse,
	.namesake_advice = "each cluster needs its own disk",
};
