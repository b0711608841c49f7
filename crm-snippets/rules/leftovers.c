/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Reports the constraints that tools have added for a while, and left behind. */
#include "crm-snippets/rules/rules.h"

/* A failback that does not reach its end leaves several constraints. They make one finding. */
static void check_failbacks(const struct cluster_config *cfg, struct findings *out)
{
	xmlNode **left = nullptr;
	bool all_over = true;

	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location")) {
		bool over;

		if (!text_starts_with(cibxml_id(constraint), FAILBACK_ID_PREFIX))
			continue;
		(void)move_leftover_end(constraint, &over);
		all_over = all_over && over;
		*ARRAY_APPEND(left) = constraint;
	}
	if (left == nullptr)
		return;
	finding_add(
		out, SEVERITY_INFO, nullptr, "an unfinished failback has left constraints; %s",
		all_over ? "they have expired"
			 : "until they expire, failures on its target can ban the service there");
	finding_add_ids(out, left);
	if (!all_over) {
		finding_remedy(out, "if the service is down, run crm_resource --cleanup");
		return;
	}
	finding_remedy(out, "cibadmin --delete-all --force --xpath %s",
		       text_word("//rsc_location[starts-with(@id,\"" FAILBACK_ID_PREFIX "\")]"));
}

void move_leftover_check(struct cluster_config *cfg, struct findings *out)
{
	check_failbacks(cfg, out);
	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location")) {
		const char *rsc = cibxml_attribute(constraint, "rsc");
		bool over;
		const char *end = move_leftover_end(constraint, &over);

		if (!move_leftover_is(constraint) || rsc == nullptr || (end != nullptr && !over))
			continue;
		finding_add(out, end != nullptr ? SEVERITY_INFO : SEVERITY_WARNING,
			    cibxml_id(constraint),
			    "a move or ban of %s left this constraint behind%s", rsc,
			    end != nullptr ? text_make("; its lifetime ended at %s", end)
					   : "; it has no lifetime, so it overrides all "
					     "preferences until it is cleared");
		finding_remedy(out, "crm_resource --clear --resource %s%s", text_word(rsc),
			       end ? " --expired" : "");
	}
}

void drbd_fence_check(struct cluster_config *cfg, struct findings *out)
{
	for (CIBXML_EACH(constraint, cfg->constraints, "rsc_location")) {
		const char *id = cibxml_id(constraint);

		if (!drbd_fence_is(constraint) || cibxml_attribute(constraint, "rsc") == nullptr)
			continue;
		finding_add(out, SEVERITY_WARNING, id, "%s: no other node can take over",
			    drbd_fence_text(constraint));
		finding_remedy(out,
			       "let the nodes connect, and wait: DRBD removes the constraint after "
			       "the resync. If "
			       "\"drbdadm status\" shows UpToDate on all nodes and the "
			       "constraint still exists, check DRBD's unfence-peer handler and "
			       "run: cibadmin --delete --xml-text %s",
			       text_word(text_make("<rsc_location id=\"%s\"/>", id)));
	}
}
