/* SPDX-License-Identifier: GPL-2.0-or-later */
/* With no-quorum-policy=ignore the arbiter has no effect: both halves of a split continue. */
#include <strings.h>

#include "crm-snippets/rules/rules.h"

void no_quorum_ignore_check(struct cluster_config *cfg, struct findings *out)
{
	const char *id;

	if (!cibvalue_is(cluster_property(cfg, "no-quorum-policy", &id), "ignore"))
		return;
	finding_add(out, SEVERITY_ERROR, id,
		    "no-quorum-policy=ignore: the half that loses the vote keeps running its "
		    "services and fences the winner");
	finding_remedy(out, "remove no-quorum-policy (its default is stop), or choose stop, "
			    "freeze, demote or suicide");
}
