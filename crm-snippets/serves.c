/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/serves.h"

#include "fence-bridge/cibnode.h"

struct serves serves_of(const xmlNode *cib, const xmlNode *node)
{
	struct cibusage_cluster c;
	struct node_serving s;

	cibusage_open(&c, cib);
	s = cibnode_serving(&c, node);
	cibusage_close(&c);
	/* Without Pacemaker a node serves only with what was left running. */
	return (struct serves){
		s.unable == UNABLE_NO && (s.phase != CIBNODE_UNJOINED || s.detached), s.weight
	};
}
