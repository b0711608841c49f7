/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The harmful settings of harm.def. */
#ifndef QARB_CONFIG_HARM_H
#define QARB_CONFIG_HARM_H

#include "config/config.h"

enum harm_id {
#define HARM(name, ...) HARM_##name,
#include "config/harm.def"
#undef HARM
	HARM_COUNT
};

/* What is judged. With only `items` and `config` set, that is the file alone. */
struct harm_facts {
	const struct config_items *items; /* only ARBITER_ON_NODE and LAST_NODE_WAITS need them */
	const struct config *config;
	bool nowayout;	    /* the watchdog of this node cannot be disarmed */
	uint32_t multipath; /* one bit for each arbiter that is a multipath device on this node */
};

struct harm {
	char text[CONFIG_LINE_SIZE]; /* `key = value: effect` */
	const char *cure;
};

/* out: harm, if the result is true.  returns: whether the facts have this harmful setting. */
bool harm_find(enum harm_id id, const struct harm_facts *facts, struct harm *harm);
/* Add a line if they have. */
void harm_warn(enum harm_id id, const struct harm_facts *facts, struct config_problems *warnings);
/* Is host the name or an address of a node? Only the texts are compared: the daemon must not wait
 * for the name service here. */
bool harm_is_node(const struct config_items *items, const char *host);

#endif
