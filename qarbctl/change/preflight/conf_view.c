/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/conf_view.h"

#include <fnmatch.h>
#include <string.h>

#include "config/corosync_conf.h"
#include "qarbctl/node/local.h"

static void conf_view_add(struct config_items *items, const char *key, const char *value)
{
	/* The first match counts. */
	static const struct {
		const char *pattern;
		bool wanted;
	} rules[] = {
		{ CONFIG_LINK "[0-9].knet_*", true },
		{ CONFIG_LINK "*", false },
		{ "totem.config_version", false },
		{ "quorum.cancel_wait_for_all", false },
		{ "totem.*", true },
		{ "nodelist.node.*", true },
		{ "quorum.*", true },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rules); i++) {
		if (fnmatch(rules[i].pattern, key, 0) != 0)
			continue;
		if (rules[i].wanted)
			config_add(items, key, value);
		return;
	}
}

bool conf_view_ask(struct config_items *items)
{
	static const char separator[] = ") = ";
	char *rest;

	items->count = 0;
	if (!LOCAL_ASK("corosync-cmapctl", "totem.", "nodelist.", "quorum."))
		return false;
	rest = local_output;
	for (char *line; (line = strsep(&rest, "\n")) != nullptr;) {
		const char *value = strstr(line, separator);

		if (value != nullptr)
			conf_view_add(items, strsep(&line, " "), value + strlen(separator));
	}
	config_derive_node_ids(items);
	return items->count != 0;
}

void conf_view_parse(const char *text, struct config_items *items)
{
	static struct config_items all;
	char error[CONFIG_LINE_SIZE];

	items->count = 0;
	(void)corosync_conf_parse(text, strlen(text), &all, error, sizeof(error));
	for (uint32_t i = 0; i < all.count; i++)
		conf_view_add(items, all.item[i].key, all.item[i].value);
	config_derive_node_ids(items);
}
