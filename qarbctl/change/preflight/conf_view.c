/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/preflight/conf_view.h"

#include <fnmatch.h>
#include <stdlib.h>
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
		{ CONF_VIEW_LINK "[0-9].knet_*", true },
		{ CONF_VIEW_LINK "*", false },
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

/* In cmap, the keys of a section interface have the number of its link. */
static void add_link(struct config_items *items, const struct config_items *section)
{
	const char *number = config_find(section, "linknumber");

	if (number == nullptr)
		number = config_find(section, "ringnumber");
	if (number == nullptr)
		number = "0";
	for (uint32_t i = 0; i < section->count; i++)
		conf_view_add(items,
			      text_make(CONF_VIEW_LINK "%lu.%s", strtoul(number, nullptr, 10),
					section->item[i].key),
			      section->item[i].value);
}

void conf_view_parse(const char *text, struct config_items *items)
{
	static struct config_items all, section;
	struct corosync_conf_reader in = corosync_conf_begin(text, strlen(text), &all);

	items->count = section.count = 0;
	while (corosync_conf_next(&in)) {
		const char *value = config_find(&all, in.path);

		if (in.mark == '}' && strcmp(in.path, CONF_VIEW_LINK) == 0) {
			add_link(items, &section);
			section.count = 0;
		} else if (value != nullptr && strcmp(in.prefix, CONF_VIEW_LINK) == 0) {
			config_add(&section, in.path + strlen(CONF_VIEW_LINK), value);
		} else if (value != nullptr) {
			conf_view_add(items, in.path, value);
		}
	}
	config_derive_node_ids(items);
}
