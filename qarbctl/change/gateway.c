/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/gateway.h"

#include <string.h>

#include "model/gateway.h"
#include "qarbctl/change/node.h"
#include "qarbctl/convert/convert.h"

#define GATEWAY_LINE "gateway: " GATEWAY_AUTO

static bool gateway_has_heuristics(const struct conf *f)
{
	char name[CONFIG_KEY_SIZE];
	uint32_t at = 0;

	return config_next_name(&f->items, QARB "heuristics.", &at, name, sizeof(name));
}

const struct conf *gateway_propose(struct conf *f)
{
	static struct conf without;

	if (config_find(&f->items, QARB "gateway") != NULL)
		return NULL;
	/* One more check would change what the scores of the others mean. */
	if (gateway_has_heuristics(f)) {
		config_problem(&f->notes,
			       GATEWAY_LINE " is not added: the cluster has its own heuristics.");
		return NULL;
	}
	conf_begin(&without, f->text);
	without.notes = f->notes;
	config_problem(&without.notes,
		       GATEWAY_LINE " is not chosen: no default router answers on some node. So a "
				    "node that clients cannot reach can win a split: see gateway "
				    "in qarb.conf(5).");
	/* An unfinished change goes on with its choice, whatever the routers do now. */
	if (node_same(f->text, node_load(NODE_SAVED_NEW))) {
		f->notes = without.notes;
		return NULL;
	}
	conf_set(f, QARB "gateway", GATEWAY_AUTO);
	config_problem(&f->notes,
		       GATEWAY_LINE " is chosen: the default routers answer on all nodes. "
				    "A node that loses them does not win a split.");
	return &without;
}

bool gateway_try(void)
{
	if (CHANGE_ASK("qarb-check", "gateway", GATEWAY_AUTO))
		return true;
	(void)command_refuse(COMMAND_FAILED, "note: " GATEWAY_LINE " would fail here: %s",
			     change_output);
	return false;
}

/* returns: as status_text(), the value of the key, or "". */
static char *gateway_of(const struct node_file *file)
{
	static struct conf f;
	const char *value;

	conf_begin(&f, file->text);
	value = config_find(&f.items, QARB "gateway");
	return status_text("%s", value != NULL ? value : "");
}

void gateway_warn(const struct job *job, struct config_problems *warnings)
{
	const char *argv[CONFIG_VALUE_SIZE] = { "qarb-check", "gateway" };
	const char *value = gateway_of(&job->after);
	char *rest = status_text("%s", value);
	size_t count = 2;

	if (value[0] == 0 || strcmp(value, gateway_of(&job->before)) == 0)
		return;
	for (const char *host;
	     count + 1 < ARRAY_SIZE(argv) && (host = strsep(&rest, " ,")) != NULL;)
		if (host[0] != 0)
			argv[count++] = host;
	if (!change_run(argv, false))
		config_problem(warnings, "gateway: %s would fail here: %s", value, change_output);
}
