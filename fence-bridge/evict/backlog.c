/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/backlog.h"

#include "cib/programs.h"

enum { BACKLOG_WAIT_MS = 2000 }; /* qarbd gives the bridge up after EVICTWIRE_LOST_MS */

static bool backlog_pacemaker_stops(void)
{
	const struct cibprograms_call ask = { PROGRAM_CRMADMIN,
					      .args = { "--pacemakerd", "--output-as=xml" },
					      .timeout_ms = BACKLOG_WAIT_MS };
	xmlNode *result = cibprograms_parse(cibprograms_run(&ask));
	bool stops = cibxml_has(cibxml_child(result, "pacemakerd"), "state", "shutting_down");

	cibxml_free(result);
	return stops;
}

bool backlog_refresh(void)
{
	const struct cibprograms_call refresh = { PROGRAM_ATTRD_UPDATER, .args = { "--refresh" },
						  .timeout_ms = BACKLOG_WAIT_MS };

	return cibprograms_try(&refresh) == 0;
}

void backlog_fetch(struct bridge *b)
{
	(void)backlog_refresh();
	if (backlog_pacemaker_stops())
		b->pacemaker_stops = true;
}
