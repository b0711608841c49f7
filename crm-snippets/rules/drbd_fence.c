/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When DRBD loses its peer, its fence-peer handler forbids the promotion on every node with stale
 * data. Another handler removes the constraint after the resync. If that fails, the constraint
 * stays, and the next failover has no target. */
#include <string.h>

#include "crm-snippets/rules/rules.h"
#include "crm-snippets/text.h"

bool drbd_fence_is(const xmlNode *constraint)
{
	static const char prefix[] = "drbd-fence-by-handler";
	const char *id = facts_xml_id(constraint);

	return facts_is_named(constraint, "rsc_location") && id != NULL &&
	       strncmp(id, prefix, sizeof(prefix) - 1) == 0;
}

/* The rule has an expression "ATTRIBUTE ne VALUE" for each node, or site, with good data. */
bool drbd_fence_spares(xmlNode *constraint, const char *node)
{
	for (xmlNode *x = constraint; x != NULL; x = facts_next(constraint, x))
		if (facts_says(x, "attribute", "#uname") && facts_attribute(x, "value") != NULL &&
		    facts_name_is(facts_attribute(x, "value"), node))
			return true;
	return false;
}

const char *drbd_fence_text(xmlNode *constraint)
{
	const char *places = "";

	for (xmlNode *x = constraint; x != NULL; x = facts_next(constraint, x))
		if (facts_is_named(x, "expression") && facts_attribute(x, "value") != NULL)
			places = text_make("%s%s%s", places, places[0] != 0 ? ", " : "only on ",
					   facts_attribute(x, "value"));
	return text_make("DRBD's constraint %s allows %s to be promoted %s",
			 facts_xml_id(constraint), facts_attribute(constraint, "rsc"),
			 places[0] != 0 ? places : "nowhere");
}

void drbd_fence_judge(struct facts *f, struct findings *out)
{
	for (size_t i = 0; i < f->location.count; i++) {
		xmlNode *constraint = f->location.node[i];
		const char *id = facts_xml_id(constraint);
		struct finding *x;

		if (!drbd_fence_is(constraint) || facts_attribute(constraint, "rsc") == NULL)
			continue;
		x = finding_new(out, SEVERITY_WARNING, id);
		finding_set_reason(x, "%s: no other node can take over",
				   drbd_fence_text(constraint));
		finding_set_remedy(
			x,
			"wait: DRBD removes it after the resync. If \"drbdadm status\" "
			"shows UpToDate on all nodes and it is still there, check DRBD's "
			"unfence-peer handler and run: cibadmin --delete --xml-text %s",
			text_word(text_make("<rsc_location id=\"%s\"/>", id)));
	}
}
