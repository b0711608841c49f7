/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm_resource --move and --ban, which crm and pcs also use, leave a constraint behind. Without a
 * lifetime it applies until somebody clears it. */

#include <crm/common/iso8601.h>

#include "crm-snippets/rules/rules.h"
#include "crm-snippets/text.h"

bool move_leftover_is(const xmlNode *constraint)
{
	const char *id = cibxml_is(constraint, "rsc_location") ? cibxml_id(constraint) : NULL;

	return text_starts_with(id, "cli-prefer-") || text_starts_with(id, "cli-ban-") ||
	       text_starts_with(id, "cli-standby-");
}

const char *move_leftover_end(xmlNode *constraint, bool *over)
{
	const char *end = cibxml_attribute(dom_find(constraint, "date_expression"), "end");
	crm_time_t *now = crm_time_new(NULL);
	crm_time_t *then = end != NULL ? crm_time_new(end) : NULL;

	*over = then != NULL && crm_time_compare(then, now) < 0;
	crm_time_free(now);
	crm_time_free(then);
	return end;
}

void move_leftover_check(struct cluster_config *cfg, struct findings *out)
{
	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location")) {
		const char *rsc = cibxml_attribute(constraint, "rsc");
		bool over;
		const char *end = move_leftover_end(constraint, &over);

		if (!move_leftover_is(constraint) || rsc == NULL || (end != NULL && !over))
			continue;
		finding_add(out, end != NULL ? SEVERITY_INFO : SEVERITY_WARNING,
			    cibxml_id(constraint),
			    "a move or ban of %s left this constraint behind%s", rsc,
			    end != NULL ? text_make("; its lifetime ended at %s", end)
					: "; it has no lifetime, so it overrides all "
					  "preferences until it is cleared");
		finding_remedy(out, "crm_resource --clear --resource %s%s", text_word(rsc),
			       end ? " --expired" : "");
	}
}
