/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/evict/sysdisk.h"

#include <fcntl.h>
#include <glib.h>
#include <unistd.h>

#include <crm_config.h>

#include "sys/clock.h"

enum {
	SYSDISK_PAUSE_MS = 2000, /* between two writes for a candidate */
	SYSDISK_FRESH_MS = 7000, /* for this long, a write shows that the disk works */
};

static bool sysdisk_is_writing;

static bool sysdisk_may_evict(const struct bridge *b, const struct evict_node *n)
{
	return n->candidate && n->node_id != b->answer.own_node_id;
}

bool sysdisk_is_due(const struct bridge *b, uint64_t now_ms)
{
	bool paused = now_ms >= b->disk_ms + SYSDISK_PAUSE_MS;

	for (uint32_t i = 0; i < b->answer.node_count; i++) {
		if (contact_awaits_disk(&b->contact[i], b->disk_ms))
			return true;
		if (paused && sysdisk_may_evict(b, &b->answer.node[i]))
			return true;
	}
	return false;
}

void sysdisk_report(const struct bridge *b, uint64_t now_ms, struct bridge_facts *facts)
{
	if (now_ms <= b->disk_ms + SYSDISK_FRESH_MS)
		return;
	for (uint32_t i = 0; i < facts->count; i++)
		if (sysdisk_may_evict(b, &b->answer.node[i]))
			facts->node[i].successor_unknown = true;
}

static gboolean sysdisk_on_end(gpointer bridge)
{
	struct bridge *b = bridge;

	b->disk_ms = clock_now_ms();
	sysdisk_is_writing = false;
	return G_SOURCE_REMOVE;
}

/* Only a write that hangs counts. A disk that is full or read-only has answered. */
static gpointer sysdisk_run(gpointer bridge)
{
	int fd = open(CRM_CONFIG_DIR, O_TMPFILE | O_WRONLY | O_DSYNC | O_CLOEXEC, 0600);

	if (fd >= 0) {
		(void)!write(fd, "", 1);
		(void)close(fd);
	}
	(void)g_idle_add_full(G_PRIORITY_DEFAULT, sysdisk_on_end, bridge, nullptr);
	return nullptr;
}

/* The main loop must go on meanwhile, or qarbd would lose this node's weight. */
void sysdisk_write(struct bridge *b)
{
	GThread *thread;

	if (sysdisk_is_writing)
		return;
	thread = g_thread_try_new("sysdisk", sysdisk_run, b, nullptr);
	if (thread == nullptr)
		return;
	sysdisk_is_writing = true;
	g_thread_unref(thread);
}
