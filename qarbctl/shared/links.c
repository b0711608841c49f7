/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/shared/links.h"

#include <corosync/cmap.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/text.h"
#include "client/peer.h"
#include "sys/child.h"

enum { LINKS_WAIT_MS = 1000 };

/* What the child prints for each link. */
enum { LINK_UP = '+', LINK_DOWN = '-', LINK_NONE = '.' };

static bool links_print_node(cmap_handle_t stats, const char *node_id)
{
	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		const char *key = text_make("stats.knet.node%s.link%u.connected", node_id, link);
		uint8_t connected = 0;
		cs_error_t error = cmap_get_uint8(stats, key, &connected);

		if (error == CS_ERR_NOT_EXIST)
			(void)putchar(LINK_NONE);
		else if (error == CS_OK)
			(void)putchar(connected != 0 ? LINK_UP : LINK_DOWN);
		else
			return false;
	}
	return true;
}

/* This runs in a child, because libcmap waits forever for a corosync that hangs.
 * in: argv, a name and the IDs of the nodes. */
static int links_print(int argc, char **argv)
{
	cmap_handle_t stats;
	bool answers = true;

	if (peer_name_check("cmap") != RC_OK ||
	    cmap_initialize_map(&stats, CMAP_MAP_STATS) != CS_OK)
		return EXIT_FAILURE;
	for (int i = 1; i < argc && answers; i++)
		answers = links_print_node(stats, argv[i]);
	(void)cmap_finalize(stats);
	return answers ? EXIT_SUCCESS : EXIT_FAILURE;
}

static struct links links_parse(const char *marks)
{
	struct links links = {};

	for (uint32_t link = 0; link < LINKS_MAX; link++) {
		if (marks[link] == LINK_UP)
			links.up |= 1U << link;
		if (marks[link] == LINK_DOWN)
			links.down |= 1U << link;
	}
	return links;
}

bool links_ask(const struct members *nodes, struct links links[NODES_MAX])
{
	const struct child_options options = { .function = links_print,
					       .drop_stderr = true,
					       .timeout_ms = LINKS_WAIT_MS };
	const char *argv[NODES_MAX + 2] = { "links" };
	char *output = nullptr;
	bool answered;

	for (uint32_t i = 0; i < nodes->count; i++)
		argv[i + 1] = text_make("%u", nodes->node_id[i]);
	answered = child_run(argv, &options, &output) == EXIT_SUCCESS &&
		   strlen(output) == (size_t)nodes->count * LINKS_MAX;
	for (size_t i = 0; answered && i < nodes->count; i++)
		links[i] = links_parse(output + i * LINKS_MAX);
	free(output);
	return answered;
}
