/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/address.h"

#define ADDRESS_ROW(type, name, worker, ops, ...) [type] = &(ops),

static const struct address_ops *const address_table[ARBITER_TYPE_COUNT] = { ARBITER_KINDS(
	ADDRESS_ROW, SKIP_KIND) };

const struct address_ops *address_ops_of(const struct arbiter_kind *kind)
{
	return address_table[kind->type];
}

enum address_fault address_parse(const struct arbiter_kind *kind, const char *text,
				 const char *cluster, struct address *a)
{
	*a = (struct address){ .why = nullptr };
	return address_ops_of(kind)->parse(text, cluster, a);
}

struct address address_of(const struct arbiter_config *arbiter)
{
	struct address a;

	(void)address_parse(kind_of_word(arbiter->device), arbiter->device, "", &a);
	return a;
}
