/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The schema that a CIB is validated with. */
#include <string.h>

#if __has_include(<crm/common/schemas.h>)
#include <crm/common/results.h>
#include <crm/common/schemas.h>
#else
#include <crm/common/xml.h>
#endif

#include "crm-snippets/crm.h"

/* The schema's name; "none" if the CIB names none. */
static const char *schema_name(const xmlNode *cib)
{
	const char *name = cibxml_attribute(cib, "validate-with");

	return name != nullptr ? name : "none";
}

bool schema_has_promoted(const xmlNode *cib)
{
	const char *name = schema_name(cib);

	/* "none" allows everything, and "pacemaker-next" sorts after all numbers. */
	return strcmp(name, "none") == 0 || strverscmp(name, "pacemaker-3.7") >= 0;
}

void schema_upgrade(xmlNode **cib)
{
#if __has_include(<crm/common/schemas.h>)
	bool valid = pcmk_update_configured_schema(cib) == pcmk_rc_ok;
#else /* before Pacemaker 2.1.8 */
	bool valid = cli_config_update(cib, nullptr, TRUE) != FALSE;
#endif

	if (!valid)
		crm_end(COMMAND_FAILED, "the CIB does not conform to its schema, see crm_verify");
}
