/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/serves.h"

#include "fence-bridge/cibable.h"

struct serves serves_of(const xmlNode *cib, const xmlNode *node)
{
	struct cibload_cluster c;
	struct facts_serving s;

	cibload_open(&c, cib);
	s = cibable_read(&c, node);
	cibload_close(&c);
	/* Without Pacemaker a node serves only with what was left running. */
	return (struct serves){ s.unable == UNABLE_NO && (s.sight != FACTS_UNJOINED || s.detached),
				s.weight };
}
