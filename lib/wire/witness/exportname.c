/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "wire/witness/exportname.h"

#include <endian.h>

#include "base/check.h"
#include "wire/headwire.h"
#include "wire/line_codec.h"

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
	[EXPORT_RENEW] = "/renew",
};

static void walk_name(struct line_codec *l, struct export_name *e)
{
	uint64_t start = htobe64(e->start);

	line_codec_text(l, e->cluster);
	line_codec_text(l, role_suffix[e->role]);
	if (e->role != EXPORT_NODE)
		return;
	e->node_id = line_codec_small(l, e->node_id, UINT32_MAX);
	line_codec_text(l, "/");
	line_codec_bytes(l, (uint8_t *)&start, sizeof(start));
	e->start = be64toh(start);
	l->failed |= e->node_id == 0;
}

bool exportname_parse(const char *text, struct export_name *e)
{
	for (size_t role = 0; role < ARRAY_SIZE(role_suffix); role++) {
		struct line_codec l = line_codec_reader(text, strlen(text));
		struct export_name parsed = { .role = (enum export_role)role };

		memcpy(parsed.cluster, text, (size_t)min_u64(strcspn(text, "/"), NAME_SIZE - 1));
		walk_name(&l, &parsed);
		if (line_codec_end(&l) && exportname_cluster_allowed(parsed.cluster)) {
			*e = parsed;
			return true;
		}
	}
	return false;
}

void exportname_format(const struct export_name *e, char *text)
{
	struct line_codec l = line_codec_writer(text, EXPORTNAME_SIZE - 1);
	struct export_name copy = *e;

	walk_name(&l, &copy);
	CHECK(exportname_cluster_allowed(e->cluster) && !l.failed);
	text[l.at] = 0;
}
