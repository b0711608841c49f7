/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/exportname.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/check.h"
#include "base/number.h"
#include "base/util.h"
#include "wire/headwire.h"

bool exportname_cluster_allowed(const char *cluster)
{
	/* A cluster name is typed like a label, so the same characters are allowed. */
	return headwire_label_allowed(cluster);
}

/* What follows the name of the cluster. */
static const char *const role_suffix[] = {
	[EXPORT_READ] = "",
	[EXPORT_NODE] = "/node/",
	[EXPORT_REPAIR] = "/repair",
	[EXPORT_INIT] = "/init",
	[EXPORT_INIT_FORCE] = "/init/force",
};

/* Parse ID/START. Only the spelling of exportname_format() is accepted. */
static bool parse_node(const char *text, struct export_name *e)
{
	static const char hex[] = "0123456789abcdef";
	size_t length = strcspn(text, "/");
	char digits[11] = "";
	uint64_t node_id;

	if (length >= sizeof(digits) || text[0] == '0' || text[length] != '/')
		return false;
	memcpy(digits, text, length);
	text += length + 1;
	if (!number_read(digits, UINT32_MAX, &node_id) || strspn(text, hex) != 16 || text[16] != 0)
		return false;
	e->node_id = (uint32_t)node_id;
	for (; *text != 0; text++)
		e->start = e->start << 4 | (uint64_t)(strchr(hex, *text) - hex);
	return true;
}

static bool parse_role(const char *suffix, struct export_name *e)
{
	size_t length = strlen(role_suffix[EXPORT_NODE]);

	e->role = EXPORT_NODE;
	if (strncmp(suffix, role_suffix[EXPORT_NODE], length) == 0)
		return parse_node(suffix + length, e);
	for (size_t i = 0; i < ARRAY_SIZE(role_suffix); i++) {
		e->role = (enum export_role)i;
		if (strcmp(suffix, role_suffix[i]) == 0)
			return true;
	}
	return false;
}

bool exportname_parse(const char *text, struct export_name *e)
{
	struct export_name parsed;
	size_t length = strcspn(text, "/");

	memset(&parsed, 0, sizeof(parsed));
	if (length >= sizeof(parsed.cluster))
		return false;
	memcpy(parsed.cluster, text, length);
	if (!exportname_cluster_allowed(parsed.cluster) || !parse_role(text + length, &parsed))
		return false;
	*e = parsed;
	return true;
}

void exportname_format(const struct export_name *e, char *text)
{
	int length = snprintf(text, EXPORTNAME_SIZE, "%s%s", e->cluster, role_suffix[e->role]);

	CHECK(exportname_cluster_allowed(e->cluster) &&
	      (e->role != EXPORT_NODE || e->node_id != 0));
	if (e->role == EXPORT_NODE)
		(void)snprintf(text + length, (size_t)(EXPORTNAME_SIZE - length),
			       "%" PRIu32 "/%016" PRIx64, e->node_id, e->start);
}
