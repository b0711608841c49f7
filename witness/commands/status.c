/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The commands `qarb-witness list` and `status`. Programs read the first line of the status and the
 * first four columns of its table, so new facts go after them. */
#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/statvfs.h>
#include <time.h>

#include "cli/utf8.h"
#include "witness/storage/filesystem.h"
#include "witness/options.h"
#include "witness/storage/store.h"

enum { STATUS_TIME_SIZE = 32, STATUS_SLOW_US = 500000, LIST_RETRIES = 3 };

static void add_cluster(void *context, const char *name)
{
	struct status *s = context;
	struct status_cluster *more = reallocarray(s->cluster, s->count + 1, sizeof(*more));

	if (more == nullptr)
		exit(command_refuse(COMMAND_FAILED, "out of memory"));
	s->cluster = more;
	(void)snprintf(more[s->count].name, sizeof(more->name), "%s", name);
	more[s->count++].nodes = control_socket_count_nodes(&s->service, name, nullptr);
}

const char *commands_load_disk(struct store *store, int dir, const char *cluster, const char **kind)
{
	struct disk_header h;
	const char *why;
	int error;

	store_init(store, dir, cluster);
	error = store_load(store);
	/* The running service may have added to the journal since it was read here. */
	for (int i = 0; i < LIST_RETRIES && store->unused != nullptr && journal_open(dir) == 0; i++)
		error = store_load(store);
	if (kind != nullptr)
		*kind = error != 0		   ? "cannot be read: "
			: store->unused != nullptr ? "not used: "
						   : "";
	why = error != 0 ? strerror(error) : store->unused;
	if (why == nullptr && !write_check_header(store->disk.image, &h))
		why = "both copies of the header are corrupt";
	return why;
}

/* As commands_load_disk().  out: h, if the result is nullptr. */
static const char *examine(int dir, const char *cluster, struct disk_header *h, const char **kind)
{
	struct store store;
	const char *why = commands_load_disk(&store, dir, cluster, kind);

	if (why == nullptr)
		(void)write_check_header(store.disk.image, h);
	statedir_unload(&store.disk);
	return why;
}

int commands_list(const struct witness_options *c, int dir)
{
	struct status s = {};
	int error = journal_open(dir);

	if (error == 0)
		error = statedir_walk(dir, add_cluster, &s);
	if (error != 0)
		return commands_refuse_state(c, error);
	if (s.count == 0)
		(void)puts("no cluster has a disk here");
	else
		(void)printf("%-20s %-16s %-36s %s\n", "CLUSTER", "LABEL", "UUID", "NODES");
	for (uint32_t i = 0; i < s.count; i++) {
		char uuid[HEADWIRE_UUID_TEXT_SIZE];
		const char *name = s.cluster[i].name, *kind;
		struct disk_header h;
		const char *why = examine(dir, name, &h, &kind);

		if (why != nullptr) {
			(void)printf("%-20s %s%s\n", name, kind, why);
			continue;
		}
		headwire_uuid_text(h.facts.uuid, uuid);
		(void)printf("%-20s %-16s %-36s %u\n", name, h.label, uuid, h.facts.map.count);
	}
	free(s.cluster);
	return COMMAND_DONE;
}

int commands_refuse_state(const struct witness_options *c, int error)
{
	return command_refuse(error == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED,
			      "--state=%s: %s", c->state,
			      error == EPROTONOSUPPORT ? "a later release has written the journal"
						       : strerror(error));
}

static const char *time_text(int64_t time_s, char text[STATUS_TIME_SIZE])
{
	time_t t = (time_t)time_s;
	struct tm tm;

	if (localtime_r(&t, &tm) == nullptr ||
	    strftime(text, STATUS_TIME_SIZE, "%Y-%m-%d %H:%M:%S", &tm) == 0)
		return "?";
	return text;
}

static void print_connections(const struct control_socket *s)
{
	if (s->count == 0)
		(void)puts("nobody is connected");
	else
		(void)printf("%-20s %-10s %-28s %-19s %8s %s\n", "CLUSTER", "NODE", "ADDRESS",
			     "SINCE", "IDLE", "KEY");
	for (uint32_t i = 0; i < s->count; i++) {
		const struct control_socket_connection *c = &s->connection[i];
		char since[STATUS_TIME_SIZE];
		char client[16] = "qarbctl";

		if (c->name.role == EXPORT_NODE)
			(void)snprintf(client, sizeof(client), "%u", c->name.node_id);
		(void)printf("%-20s %-10s %-28s %-19s %7.1fs %s\n", c->name.cluster, client,
			     c->peer, time_text(c->since_s, since), (double)c->idle_ms / 1e3,
			     c->key_name[0] != 0 ? c->key_name : "-");
	}
}

static bool has_disk(const struct status *s, const char *cluster)
{
	for (uint32_t i = 0; i < s->count; i++) {
		if (strcmp(s->cluster[i].name, cluster) == 0)
			return true;
	}
	return false;
}

static void print_key(const struct status *s, const struct control_socket_key *k)
{
	switch (k->use) {
	case KEY_SHARED:
		(void)printf("key: %s is shared\n", k->name);
		break;
	case KEY_OWN:
		(void)printf("key: %s is for cluster %s%s\n", k->name, k->cluster,
			     has_disk(s, k->cluster) ? "" : ", which has no disk");
		break;
	case KEY_PREVIOUS:
		(void)printf("key: %s still opens the disk of cluster %s, until revoke --old %s\n",
			     k->name[0] != 0 ? k->name : "each shared key", k->cluster, k->cluster);
		break;
	case KEY_REVOKED:
		(void)printf("key: cluster %s has none: it was revoked, or its file is broken\n",
			     k->cluster);
		break;
	}
}

static bool has_only_shared_key(const struct control_socket *s, const char *cluster)
{
	bool shared = false;

	for (uint32_t i = 0; i < s->key_count; i++) {
		const struct control_socket_key *k = &s->key[i];

		if (k->use != KEY_PREVIOUS && strcmp(k->cluster, cluster) == 0)
			return false;
		shared = shared || k->use == KEY_SHARED;
	}
	return shared;
}

static void print_details(const struct status *status)
{
	const struct control_socket *s = &status->service;
	char date[STATUS_TIME_SIZE];

	print_connections(s);
	(void)printf("\ncapacity: %u of %" PRIu64 " disks, %" PRIu64 " of %" PRIu64
		     " connections, %" PRIu64 " MiB free\n",
		     status->count, s->clusters_max, s->connections_open, s->connections_max,
		     status->free_bytes >> 20);
	(void)printf("storage: %" PRIu64 " flushes (last %.1f ms, slowest recent %.1f ms), %" PRIu64
		     " KiB written, %" PRIu64 " errors\n",
		     s->flushes, (double)s->flush_last_us / 1e3, (double)s->flush_max_us / 1e3,
		     s->written_bytes >> 10, s->storage_errors);
	if (s->certificate_expiry_s != 0)
		(void)printf("certificate in use: valid until %s\n",
			     time_text((int64_t)s->certificate_expiry_s, date));
	for (uint32_t i = 0; i < s->key_count; i++)
		print_key(status, &s->key[i]);
	for (uint32_t i = 0; i < status->count; i++)
		if (has_only_shared_key(s, status->cluster[i].name))
			(void)printf("key: cluster %s has only the shared key, which lets in any "
				     "cluster of that name: run add %s\n",
				     status->cluster[i].name, status->cluster[i].name);
	for (const struct refusal *r = s->refusal; r < s->refusal + s->refusal_count; r++)
		(void)printf("turned away: %" PRIu64 " s ago, %" PRIu64 " in all: %s\n",
			     r->age_ms / 1000, r->count, r->text);
	for (uint32_t i = 0; i < status->count; i++)
		if (status->cluster[i].nodes == 0)
			(void)printf("info: cluster %s has no connected node\n",
				     status->cluster[i].name);
	if (status->count >= s->clusters_max)
		(void)puts("warning: no further cluster can create a disk: raise --clusters");
	if (s->flush_max_us > STATUS_SLOW_US)
		(void)puts("warning: the storage is slow, which delays a failover");
}

static void print_text(const struct status *s)
{
	static const char *const words[] = { "served", "failing", "not answering", "not served" };
	enum control_socket_state state = s->service.state;

	(void)printf("%s: %s, disks of %u clusters\n", s->directory, words[status_judge(s)],
		     s->count);
	if (state == SERVICE_ANSWERS)
		print_details(s);
	else if (state == SERVICE_SILENT)
		(void)puts("error: the service hangs, or was stopped by a signal");
	else if (state != SERVICE_STOPPED)
		(void)puts("info: no details: the service could not create " SERVICE_SOCKET);
	if (s->service.warning[0] != 0)
		(void)printf("warning: %s\n", s->service.warning);
	if (s->service.error[0] != 0)
		(void)printf("error: %s\n", s->service.error);
}

/* Only a disk without a connected node can be one that the service refuses. Opening the journal
 * costs two flushes, so that waits until such a disk is found. */
static void check_disks(int dir, struct status *s)
{
	uint32_t checked = 0;

	for (uint32_t i = 0; i < s->count && s->service.error[0] == 0; i++) {
		const char *name = s->cluster[i].name, *kind, *why;
		struct disk_header h;

		if (s->cluster[i].nodes != 0)
			continue;
		if (checked++ == 0 && journal_open(dir) != 0)
			return;
		why = examine(dir, name, &h, &kind);
		if (why != nullptr && statedir_has(dir, name))
			(void)snprintf(s->service.error, sizeof(s->service.error),
				       "the disk of cluster %s is not used: %s", name, why);
	}
}

/* What the service itself reports is more urgent. */
static void check_filesystem(int dir, struct control_socket *s)
{
	struct filesystem_flaw flaw;
	char *text;

	if (!filesystem_find_flaw(dir, &flaw))
		return;
	text = flaw.refused ? s->error : s->warning;
	if (text[0] == 0)
		(void)snprintf(text, SERVICE_TEXT_SIZE, "%s", flaw.text);
}

/* returns: 0 or an errno. */
static int collect(int dir, struct status *s)
{
	struct statvfs space;
	int error = control_socket_ask(dir, SERVICE_WAIT_MS, &s->service);

	s->space_known = fstatvfs(dir, &space) == 0;
	s->free_bytes = s->space_known ? (uint64_t)space.f_bavail * space.f_frsize : 0;
	if (error == 0)
		error = statedir_walk(dir, add_cluster, s);
	if (error == 0 && s->service.state == SERVICE_ANSWERS)
		check_disks(dir, s);
	if (s->service.state == SERVICE_STOPPED && statedir_is_blocked(dir, s->service.error))
		utf8_make_printable(s->service.error);
	check_filesystem(dir, &s->service);
	return error;
}

int commands_status(const struct witness_options *c, int dir)
{
	struct status s = { .directory = c->state };
	int error = dir < 0 ? 0 : collect(dir, &s);
	int exit_code = status_judge(&s) == STATUS_SERVED ? COMMAND_DONE : COMMAND_FAILED;

	if (error != 0)
		exit_code = commands_refuse_state(c, error);
	else if (c->form == FORM_TEXT)
		print_text(&s);
	else if (c->form == FORM_JSON)
		status_print_json(&s);
	else
		status_print_metrics(&s);
	free(s.cluster);
	return exit_code;
}
