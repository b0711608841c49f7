/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands list, status and remove of qarb-witness. */
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "witness/options.h"
#include "witness/session_list.h"
#include "witness/statedir.h"

struct show {
	int dir;
	uint32_t count;
	const char *cluster; /* only count the nodes of this cluster; NULL: print all sessions */
	uint32_t connected;
};

/* A running service holds the lock of the state directory. */
static bool is_running(const struct witness_options *c)
{
	int fd;

	if (statedir_open(c->state, &fd) == 0) {
		(void)close(fd);
		return false;
	}
	return true;
}

static void list_one(void *context, const char *cluster)
{
	struct show *s = context;
	struct disk_header h;
	struct statedir_disk d;
	const char *why = NULL;
	char uuid[HEADWIRE_UUID_TEXT_SIZE];
	int error = statedir_load(s->dir, cluster, &d, &why);

	if (s->count++ == 0)
		(void)printf("%-20s %-16s %-36s %s\n", "CLUSTER", "LABEL", "UUID", "NODES");
	if (error != 0 || why != NULL) {
		(void)printf("%-20s not used: %s\n", cluster, why != NULL ? why : strerror(error));
	} else {
		enum rc rc = headwire_choose(d.image, &h);

		if (rc == RC_OK || rc == RC_PARTIAL) {
			headwire_uuid_text(h.facts.uuid, uuid);
			(void)printf("%-20s %-16s %-36s %u\n", cluster, h.label, uuid,
				     h.facts.map.count);
		} else {
			(void)printf("%-20s both copies of the header are corrupt\n", cluster);
		}
	}
	if (error == 0)
		statedir_unload(&d);
}

int commands_list(const struct witness_options *c, int dir)
{
	struct show s = { .dir = dir };
	int error = statedir_walk(dir, list_one, &s);

	if (error != 0)
		return command_refuse(COMMAND_FAILED, "%s: %s", c->state, strerror(error));
	if (s.count == 0)
		(void)puts("no cluster has a disk here");
	return COMMAND_DONE;
}

static void show_session(void *context, const struct export_name *name, const char *peer,
			 int64_t since_s)
{
	struct show *s = context;
	char since[32] = "";
	char client[16] = "qarbctl";
	time_t t = (time_t)since_s;
	struct tm tm;

	if (s->cluster != NULL && strcmp(s->cluster, name->cluster) != 0)
		return;
	if (s->cluster != NULL) {
		s->connected += name->role == EXPORT_NODE;
		return;
	}
	if (s->connected++ == 0)
		(void)printf("%-20s %-10s %-28s %s\n", "CLUSTER", "NODE", "ADDRESS", "SINCE");
	if (name->role == EXPORT_NODE)
		(void)snprintf(client, sizeof(client), "%u", name->node_id);
	if (localtime_r(&t, &tm) != NULL)
		(void)strftime(since, sizeof(since), "%Y-%m-%d %H:%M:%S", &tm);
	(void)printf("%-20s %-10s %-28s %s\n", name->cluster, client, peer, since);
}

int commands_status(const struct witness_options *c, int dir)
{
	struct show s = { .dir = dir };
	bool runs = is_running(c);

	(void)statedir_count(dir, &s.count);
	(void)printf("%s: %s, disks of %u clusters\n", c->state, runs ? "served" : "not served",
		     s.count);
	keys_warn(c->state);
	if (runs)
		session_list_read(dir, show_session, &s);
	if (runs && s.connected == 0)
		(void)puts("nobody is connected");
	return runs ? COMMAND_DONE : COMMAND_FAILED;
}

int commands_remove(const struct witness_options *c, int dir, const char *cluster)
{
	struct show s = { .dir = dir };
	int error;

	s.cluster = cluster;
	if (is_running(c))
		session_list_read(dir, show_session, &s);
	if (s.connected != 0 && !c->force)
		return command_refuse(COMMAND_UNSAFE,
				      "%u nodes of cluster %s are connected and would lose the "
				      "vote (--force removes the disk anyway)",
				      s.connected, cluster);
	error = statedir_remove(dir, cluster);
	if (error != 0)
		return command_refuse(COMMAND_FAILED, "cluster %s: %s", cluster,
				      error == ENOENT ? "has no disk here" : strerror(error));
	(void)printf("removed the disk of cluster %s\n", cluster);
	return COMMAND_DONE;
}
