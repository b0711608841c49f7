/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: what the fence bridge of a node reports for the ranking, by the bridge's own code.
 * This is a file of its own because both programs have a struct cluster_config. */
#ifndef QARB_CRM_SERVES_H
#define QARB_CRM_SERVES_H

#include <stdbool.h>
#include <stdint.h>

#include <libxml/tree.h>

struct serves {
	bool able;	 /* it can run resources */
	uint32_t weight; /* with `workload: auto` */
};

/* in: cib, a root element; node, of the section "nodes", or NULL. */
struct serves serves_of(const xmlNode *cib, const xmlNode *node);

#endif
