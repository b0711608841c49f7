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

	return config_find(&f->items, QARB "gateway") != NULL ||
	       config_next_name(&f->items, QARB "heuristics.", &at, name, sizeof(name));
}

const struct conf *gateway_propose(struct conf *f)
{
	static struct conf without;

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
