/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/node/outdated.h"

#include <stdlib.h>
#include <string.h>

#include "base/number.h"

const char *outdated_format(const struct members *nodes)
{
	const char *text = "";

	for (uint32_t i = 0; i < nodes->count; i++)
		text = text_make("%s%u\n", text, nodes->node_id[i]);
	return text;
}

void outdated_parse(const char *text, struct members *nodes)
{
	*nodes = (struct members){};
	while (*text != 0) {
		size_t length = strcspn(text, "\n");
		uint64_t id;

		if (number_read(text_make("%.*s", (int)length, text), UINT32_MAX, &id) && id != 0)
			(void)members_add(nodes, (uint32_t)id);
		text += length + strspn(text + length, "\n");
	}
}

/* in: text, which is freed; or nullptr.  returns: whether there was a text. */
static bool outdated_take(char *text, struct members *nodes)
{
	bool found = text != nullptr;

	outdated_parse(found ? text : "", nodes);
	free(text);
	return found;
}

bool outdated_load(const char *path, struct members *nodes)
{
	return outdated_take(node_load_or_fail(path), nodes);
}

bool outdated_try_load(const char *path, struct members *nodes)
{
	return outdated_take(node_load(path), nodes);
}

bool outdated_save(const char *path, const struct members *nodes)
{
	return local_write(path, outdated_format(nodes), 0644);
}

struct members outdated_without(const struct members *nodes, uint32_t node_id)
{
	struct members rest = {};

	for (uint32_t i = 0; i < nodes->count; i++)
		if (nodes->node_id[i] != node_id)
			(void)members_add(&rest, nodes->node_id[i]);
	return rest;
}

struct members outdated_also_in(const struct members *nodes, const char *path)
{
	struct members listed, both = {};

	(void)outdated_load(path, &listed);
	for (uint32_t i = 0; i < nodes->count; i++)
		if (members_contain(&listed, nodes->node_id[i]))
			(void)members_add(&both, nodes->node_id[i]);
	return both;
}
