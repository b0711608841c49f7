/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When DRBD loses its peer, its fence-peer handler forbids the promotion on every node with stale
 * data. Another handler removes the constraint after the resync. If that fails, the constraint
 * stays, and the next failover has no target. */

#include "crm-snippets/rules/rules.h"
#include "crm-snippets/text.h"

bool drbd_fence_is(const xmlNode *constraint)
{
	return cibxml_is(constraint, "rsc_location") &&
	       text_starts_with(cibxml_id(constraint), "drbd-fence-by-handler");
}

/* The rule has an expression "ATTRIBUTE ne VALUE" for each node, or site, with good data. */
bool drbd_fence_allows(xmlNode *constraint, const char *node)
{
	for (xmlNode *x = constraint; x != NULL; x = cibxml_walk(constraint, x))
		if (cibxml_has(x, "attribute", "#uname") && cibxml_attribute(x, "value") != NULL &&
		    cluster_same_name(cibxml_attribute(x, "value"), node))
			return true;
	return false;
}

const char *drbd_fence_text(xmlNode *constraint)
{
	const char *places = "";

	for (DOM_EACH(x, constraint, "expression"))
		if (cibxml_attribute(x, "value") != NULL)
			places = text_make("%s%s%s", places, places[0] != 0 ? ", " : "only on ",
					   cibxml_attribute(x, "value"));
	return text_make("DRBD's constraint %s allows %s to be promoted %s", cibxml_id(constraint),
			 cibxml_attribute(constraint, "rsc"), places[0] != 0 ? places : "nowhere");
}

void drbd_fence_check(struct cluster_config *cfg, struct findings *out)
{
	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location")) {
		const char *id = cibxml_id(constraint);

		if (!drbd_fence_is(constraint) || cibxml_attribute(constraint, "rsc") == NULL)
			continue;
		finding_add(out, SEVERITY_WARNING, id, "%s: no other node can take over",
			    drbd_fence_text(constraint));
		finding_remedy(out,
			       "wait, because DRBD removes the constraint after the resync. If "
			       "\"drbdadm status\" shows UpToDate on all nodes and the "
			       "constraint still exists, check DRBD's unfence-peer handler and "
			       "run: cibadmin --delete --xml-text %s",
			       text_word(text_make("<rsc_location id=\"%s\"/>", id)));
	}
}
