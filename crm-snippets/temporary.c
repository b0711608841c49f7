/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Recognises the constraints that tools add for a while. */
#include <crm/common/iso8601.h>

#include "crm-snippets/crm.h"

/* crm_resource --move and --ban, which crm and pcs also use, leave a constraint behind. Without a
 * lifetime it applies until somebody clears it. */
bool move_leftover_is(const xmlNode *constraint)
{
	const char *id = cibxml_is(constraint, "rsc_location") ? cibxml_id(constraint) : nullptr;

	return text_starts_with(id, "cli-prefer-") || text_starts_with(id, "cli-ban-") ||
	       text_starts_with(id, "cli-standby-");
}

const char *move_leftover_end(xmlNode *constraint, bool *over)
{
	const char *end = cibxml_attribute(dom_find(constraint, "date_expression"), "end");
	crm_time_t *now = crm_time_new(nullptr);
	crm_time_t *then = end != nullptr ? crm_time_new(end) : nullptr;

	*over = then != nullptr && crm_time_compare(then, now) < 0;
	crm_time_free(now);
	crm_time_free(then);
	return end;
}

/* When DRBD loses its peer, its fence-peer handler forbids the promotion on every node with stale
 * data. Another handler removes the constraint after the resync. If that fails, the constraint
 * stays, and the next failover has no target. */
bool drbd_fence_is(const xmlNode *constraint)
{
	return cibxml_is(constraint, "rsc_location") &&
	       text_starts_with(cibxml_id(constraint), "drbd-fence-by-handler");
}

/* The rule has an expression "ATTRIBUTE ne VALUE" for each node, or site, with good data. */
bool drbd_fence_allows(xmlNode *constraint, const char *node)
{
	for (xmlNode *x = constraint; x != nullptr; x = cibxml_walk(constraint, x))
		if (cibxml_has(x, "attribute", "#uname") &&
		    cluster_same_name(cibxml_attribute(x, "value"), node))
			return true;
	return false;
}

const char *drbd_fence_text(xmlNode *constraint)
{
	const char *places = "";

	for (DOM_EACH(x, constraint, "expression"))
		if (cibxml_attribute(x, "value") != nullptr)
			places = text_make("%s%s%s", places, places[0] != 0 ? ", " : "only on ",
					   cibxml_attribute(x, "value"));
	return text_make("DRBD's constraint %s allows %s to be promoted %s", cibxml_id(constraint),
			 cibxml_attribute(constraint, "rsc"), places[0] != 0 ? places : "nowhere");
}
