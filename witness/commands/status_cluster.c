/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The command `qarb-witness status CLUSTER`. Only heartbeats stay in the memory of the service, so
 * the files show the vote and the rings, even while the service does not run. */
#include <errno.h>
#include <inttypes.h>
#include <string.h>

#include "witness/options.h"
#include "witness/storage/store.h"
#include "witness/storage/votes.h"

#define ROW "%-10s %-8s %-9s %-10s %-14s %s\n"

/* returns: the time since the node's last request, or UINT64_MAX if it is not connected. */
static uint64_t idle_ms_of(const struct control_socket *s, const char *cluster, uint32_t node_id)
{
	uint64_t idle_ms = UINT64_MAX;

	for (uint32_t i = 0; i < s->count; i++) {
		const struct control_socket_connection *c = &s->connection[i];

		if (c->name.node_id == node_id && strcmp(c->name.cluster, cluster) == 0)
			idle_ms = min_u64(idle_ms, c->idle_ms);
	}
	return idle_ms;
}

/* returns: the time since the node's last request, or why there is none. */
static const char *idle_text(const struct control_socket *s, const char *cluster, uint32_t node_id,
			     char *text, size_t size)
{
	uint64_t idle_ms = idle_ms_of(s, cluster, node_id);

	if (idle_ms == UINT64_MAX)
		return service_knows_nodes(s) ? "absent" : "?";
	(void)snprintf(text, size, "%.1fs", (double)idle_ms / 1e3);
	return text;
}

static const char *vote_word(const struct votes *v, uint32_t node_id)
{
	if (members_contain(&v->holders, node_id))
		return "yes";
	return members_contain(&v->pending, node_id) ? "pending" : "no";
}

static void print_node(const struct control_socket *service, const char *cluster,
		       const struct votes *v, const struct slot *s)
{
	static const char *const states[] = { [SLOT_NEVER] = "never",
					      [SLOT_STARTING] = "starting",
					      [SLOT_RUNNING] = "running",
					      [SLOT_LEAVING] = "left" };
	char node[16], idle[32], ring[32] = "-", members[VOTES_LIST_SIZE];

	(void)snprintf(node, sizeof(node), "%u", s->node_id);
	if (!ring_none(&s->view.ring))
		(void)snprintf(ring, sizeof(ring), "%" PRIx32 ".%" PRIx64, s->view.ring.node_id,
			       s->view.ring.seq);
	(void)printf(ROW, node, vote_word(v, s->node_id), COMMAND_WORD(states, s->state),
		     idle_text(service, cluster, s->node_id, idle, sizeof(idle)), ring,
		     votes_list(&s->view.members, members));
}

/* Leave out the holders that are connected, but have been silent for longer than a vote lasts. */
static void drop_silent(const struct control_socket *service, const struct store *store,
			const struct slot_map *map, struct members *holders)
{
	struct members left = {};

	FOR_EACH_SLOT (i, slot_map_used(map)) {
		uint32_t node_id = map->node_id[i];
		uint64_t idle_ms = idle_ms_of(service, store->name, node_id);
		struct rest_times times;

		rest_times(store->disk.image + headwire_slot_offset(i, 0), store->uuid, i, &times);
		if (members_contain(holders, node_id) &&
		    (idle_ms == UINT64_MAX || !rest_vote_has_lapsed(times.lapse_ms, idle_ms)))
			(void)members_add(&left, node_id);
	}
	*holders = left;
}

static void print_cluster(const struct control_socket *service, const struct store *store)
{
	char text[VOTES_TEXT_SIZE];
	struct slot_map map;
	struct votes v;

	votes_read(store->disk.image, store->uuid, &v, &map);
	drop_silent(service, store, &map, &v.holders);
	(void)printf("cluster %s: %s\n", store->name, votes_text(&v, text));
	(void)printf(ROW, "NODE", "VOTE", "DAEMON", "IDLE", "RING", "MEMBERS");
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const uint8_t *pair = store->disk.image + headwire_slot_offset(i, 0);
		struct slot s;

		/* A node that was removed leaves its block behind. */
		if (rest_newest(pair, store->uuid, i, &s) >= 0 && s.node_id != 0 &&
		    (map.count == 0 || slot_map_find(&map, s.node_id) == i))
			print_node(service, store->name, &v, &s);
	}
	if (service->state == SERVICE_STOPPED || service->state == SERVICE_SILENT)
		(void)printf("error: the service does not %s, so no node can renew its vote here\n",
			     service->state == SERVICE_STOPPED ? "run" : "answer");
	else if (service_knows_nodes(service) &&
		 control_socket_count_nodes(service, store->name, nullptr) == 0)
		(void)puts("warning: no node is connected, so this is only what they wrote last");
	if (service->error[0] != 0)
		(void)printf("error: %s\n", service->error);
}

/* A service without a socket has an error only if its storage is read-only. */
static bool may_be_in_memory(const struct control_socket *service, const char *cluster)
{
	for (uint32_t i = 0; i < service->count; i++) {
		const struct control_socket_connection *c = &service->connection[i];

		if (c->in_memory && strcmp(c->name.cluster, cluster) == 0)
			return true;
	}
	return service->state == SERVICE_NO_SOCKET && service->error[0] != 0;
}

int commands_status_of(const struct witness_options *c, int dir, const char *cluster)
{
	struct status s = {};
	struct store store;
	const char *why;
	int error = control_socket_ask(dir, SERVICE_WAIT_MS, &s.service);

	/* The files may still show the old disk. */
	if (error == 0 && may_be_in_memory(&s.service, cluster))
		return command_refuse(COMMAND_FAILED, "the files do not show cluster %s: %s",
				      cluster, s.service.error);
	if (error == 0)
		error = journal_open(dir);
	if (error != 0)
		return commands_refuse_state(c, error);
	if (!statedir_has(dir, cluster))
		return command_refuse(COMMAND_FAILED, "cluster %s has no disk here: see list",
				      cluster);
	why = commands_load_disk(&store, dir, cluster, nullptr);
	if (why == nullptr)
		print_cluster(&s.service, &store);
	statedir_unload(&store.disk);
	if (why != nullptr)
		return command_refuse(COMMAND_FAILED, "the disk of cluster %s is not used: %s",
				      cluster, why);
	return status_judge(&s) == STATUS_SERVED ? COMMAND_DONE : COMMAND_FAILED;
}
