/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command `qarb-witness list`, and what other commands share with it. */
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "witness/options.h"
#include "witness/store.h"

enum { LIST_RETRIES = 3 };

struct show {
	int dir;
	uint32_t count;
};

static int load(struct store *store, int dir, const char *cluster, const char **why)
{
	int error;

	store_init(store, dir, cluster);
	error = store_load(store, why);
	/* The running service may have added to the journal since it was read here. */
	for (int i = 0; i < LIST_RETRIES && *why != NULL && journal_open(dir) == 0; i++)
		error = store_load(store, why);
	return error;
}

const char *commands_why_unused(int dir, const char *cluster)
{
	struct store store = { .dir = -1 };
	const char *why = NULL;
	int error = load(&store, dir, cluster, &why);

	store_free(&store);
	return error != 0 && error != ENOENT ? strerror(error) : why;
}

static void list_one(void *context, const char *cluster)
{
	struct show *s = context;
	struct disk_header h;
	struct store store = { .dir = -1 };
	const char *why = NULL;
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	enum rc rc;
	int error;

	error = load(&store, s->dir, cluster, &why);
	if (s->count++ == 0)
		(void)printf("%-20s %-16s %-36s %s\n", "CLUSTER", "LABEL", "UUID", "NODES");
	if (error != 0) {
		(void)printf("%-20s cannot be read: %s\n", cluster, strerror(error));
	} else if (why != NULL) {
		(void)printf("%-20s not used: %s\n", cluster, why);
	} else if ((rc = headwire_choose(store.disk.image, &h)) != RC_OK && rc != RC_PARTIAL) {
		(void)printf("%-20s both copies of the header are corrupt\n", cluster);
	} else {
		headwire_uuid_text(h.facts.uuid, uuid);
		(void)printf("%-20s %-16s %-36s %u\n", cluster, h.label, uuid, h.facts.map.count);
	}
	store_free(&store);
}

int commands_list(const struct witness_options *c, int dir)
{
	struct show s = { .dir = dir };
	int error = journal_open(dir);

	if (error == 0)
		error = statedir_walk(dir, list_one, &s);
	if (error != 0)
		return commands_refuse_state(c, error);
	if (s.count == 0)
		(void)puts("no cluster has a disk here");
	return COMMAND_DONE;
}

int commands_refuse_state(const struct witness_options *c, int error)
{
	return command_refuse(error == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED,
			      "--state=%s: %s", c->state,
			      error == EPROTONOSUPPORT ? "a later release has written the journal"
						       : strerror(error));
}
