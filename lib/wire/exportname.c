/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/exportname.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/check.h"
#include "wire/headwire.h"

bool exportname_cluster_allowed(const char *cluster)
{
	/* A cluster name is typed like a label, so the same characters are allowed. */
	return headwire_label_allowed(cluster);
}

/* in and out: text, behind the digits.
 * returns: whether there was a number from 1 on, spelt as exportname_format() spells it. */
static bool take_node(const char **text, uint32_t *node_id)
{
	uint64_t n = 0;
	const char *p = *text;

	if (*p < '1' || *p > '9')
		return false;
	for (; *p >= '0' && *p <= '9'; p++) {
		n = n * 10 + (uint64_t)(*p - '0');
		if (n > UINT32_MAX)
			return false;
	}
	*text = p;
	*node_id = (uint32_t)n;
	return true;
}

static bool take_start(const char *text, uint64_t *start)
{
	if (strlen(text) != 16)
		return false;
	*start = 0;
	for (const char *p = text; *p != 0; p++) {
		if (*p >= '0' && *p <= '9')
			*start = *start << 4 | (uint64_t)(*p - '0');
		else if (*p >= 'a' && *p <= 'f')
			*start = *start << 4 | (uint64_t)(*p - 'a' + 10);
		else
			return false;
	}
	return true;
}

/* in: rest, behind the cluster. */
static bool take_role(const char *rest, struct export_name *e)
{
	static const char node[] = "/node/";

	if (rest[0] == 0)
		e->role = EXPORT_READ;
	else if (strcmp(rest, "/repair") == 0)
		e->role = EXPORT_REPAIR;
	else if (strcmp(rest, "/init") == 0)
		e->role = EXPORT_INIT;
	else if (strcmp(rest, "/init/force") == 0)
		e->role = EXPORT_INIT_FORCE;
	else if (strncmp(rest, node, sizeof(node) - 1) == 0)
		e->role = EXPORT_NODE;
	else
		return false;
	if (e->role != EXPORT_NODE)
		return true;
	rest += sizeof(node) - 1;
	return take_node(&rest, &e->node_id) && *rest == '/' && take_start(rest + 1, &e->start);
}

bool exportname_parse(const char *text, struct export_name *e)
{
	struct export_name taken;
	size_t length = strcspn(text, "/");

	memset(&taken, 0, sizeof(taken));
	if (length >= sizeof(taken.cluster))
		return false;
	memcpy(taken.cluster, text, length);
	if (!exportname_cluster_allowed(taken.cluster) || !take_role(text + length, &taken))
		return false;
	*e = taken;
	return true;
}

void exportname_format(const struct export_name *e, char *text)
{
	CHECK(exportname_cluster_allowed(e->cluster));
	switch (e->role) {
	case EXPORT_READ:
		(void)snprintf(text, EXPORTNAME_SIZE, "%s", e->cluster);
		break;
	case EXPORT_NODE:
		CHECK(e->node_id != 0);
		(void)snprintf(text, EXPORTNAME_SIZE, "%s/node/%" PRIu32 "/%016" PRIx64, e->cluster,
			       e->node_id, e->start);
		break;
	case EXPORT_REPAIR:
		(void)snprintf(text, EXPORTNAME_SIZE, "%s/repair", e->cluster);
		break;
	case EXPORT_INIT:
		(void)snprintf(text, EXPORTNAME_SIZE, "%s/init", e->cluster);
		break;
	case EXPORT_INIT_FORCE:
		(void)snprintf(text, EXPORTNAME_SIZE, "%s/init/force", e->cluster);
		break;
	}
}
