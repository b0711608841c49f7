/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Keeps the list of services, and the times at which this node has watched them. */
#include "fence-bridge/outage/outage.h"

#include "client/outagefile.h"
#include "fence-bridge/outage/service.h"
#include "fence-bridge/outage/store.h"
#include "sys/clock.h"
#include "sys/smallfile.h"

enum {
	OUTAGE_BURST_MS = 200,	/* a change of the CIB is read within this time */
	OUTAGE_STALL_MS = 1500, /* a round of the main loop takes less, unless the bridge stalls */
	OUTAGE_HEAD_MS = 10000,
};

static struct outages {
	GHashTable *services; /* by id */
	struct outage_line head;
	uint64_t boot;
	uint64_t round; /* counts the looks */
	uint64_t head_due_ms;
	uint64_t alive_ms, stall_ms, stall_end_ms;
	uint64_t orders, ordered_ms, failed_ms;
	struct contact missed[NODES_MAX];
} all;

static struct outage_time outage_now(uint64_t now_ms)
{
	return (struct outage_time){ clock_day_ms() + now_ms, all.boot, now_ms };
}

static struct service *outage_service(const char *id)
{
	char name[OUTAGEWIRE_ID_SIZE];
	struct service *s;

	(void)g_strlcpy(name, id, sizeof(name));
	s = g_hash_table_lookup(all.services, name);
	if (s != nullptr)
		return s;
	s = g_new0(struct service, 1);
	s->line.type = OUTAGE_RUN;
	memcpy(s->line.node, all.head.node, sizeof(s->line.node));
	(void)g_strlcpy(s->line.service, name, sizeof(s->line.service));
	g_hash_table_insert(all.services, s->line.service, s);
	return s;
}

/* ---- the file ---- */

static void outage_restore(void *, const struct outage_line *line)
{
	struct service *s;

	if (line->type == OUTAGE_HEAD)
		all.head = *line;
	if (line->type == OUTAGE_HEAD || strcmp(line->node, all.head.node) != 0)
		return;
	s = outage_service(line->service);
	outage_count(s->total, line);
	if (line->type == OUTAGE_GONE) {
		(void)g_hash_table_remove(all.services, line->service);
	} else if (line->type == OUTAGE_DOWN) {
		s->line = *line;
		s->line.outage.hole = true;
	} else if (line->type != OUTAGE_TOTAL) {
		s->line = *line;
		s->line.type = OUTAGE_RUN;
		s->line.after = line->run;
		s->line.at = all.head.at;
	}
}

static void outage_add_state(gpointer, gpointer service, gpointer)
{
	const struct service *s = service;
	struct outage_line total = s->line;

	if (s->line.run == 0)
		return;
	store_add(&s->line);
	total.type = OUTAGE_TOTAL;
	memcpy(total.total, s->total, sizeof(total.total));
	store_add(&total);
}

static void outage_add_all(void)
{
	g_hash_table_foreach(all.services, outage_add_state, nullptr);
}

static void outage_write(uint64_t now_ms)
{
	if (all.head.watching)
		all.head.at = outage_now(now_ms);
	if (all.head.node[0] != 0 &&
	    store_write(&all.head, now_ms >= all.head_due_ms, outage_add_all))
		all.head_due_ms = all.head.watching ? now_ms + OUTAGE_HEAD_MS : UINT64_MAX;
}

/* ---- watching ---- */

static void outage_set_watching(bool watching, uint64_t now_ms)
{
	if (watching == all.head.watching)
		return;
	all.head.watching = watching;
	all.head.at = outage_now(now_ms);
	all.head_due_ms = 0;
}

static void outage_leave_service(gpointer, gpointer service, gpointer at)
{
	service_stop_watching(service, at);
}

static gboolean outage_is_deleted(gpointer, gpointer service, gpointer at)
{
	struct service *s = service;

	if (s->round == all.round)
		return FALSE;
	s->line.type = OUTAGE_GONE;
	s->line.at = *(const struct outage_time *)at;
	if (s->line.run != 0)
		store_add(&s->line);
	return TRUE;
}

/* After a stall, the changes that wait for the bridge can be as old as the stall. */
static uint64_t outage_late_ms(uint64_t now_ms)
{
	if (all.alive_ms != 0 && now_ms > all.alive_ms + OUTAGE_STALL_MS) {
		all.stall_ms = all.alive_ms;
		all.stall_end_ms = now_ms + OUTAGE_STALL_MS;
	}
	all.alive_ms = now_ms;
	return OUTAGE_BURST_MS + (now_ms < all.stall_end_ms ? now_ms - all.stall_ms : 0);
}

static void outage_look(const xmlNode *cib, const struct bridge *b, uint64_t now_ms)
{
	struct look l;
	struct service_moment m = { .look = &l,
				    .at = outage_now(now_ms),
				    .late_ms = outage_late_ms(now_ms),
				    .failed_ms = all.failed_ms,
				    .missed = all.missed };
	const xmlNode *resources;

	look_open(&l, cib, b);
	if (all.round++ != 0 && l.orders != all.orders)
		all.ordered_ms = now_ms;
	all.orders = l.orders;
	m.ordered = all.ordered_ms != 0 && now_ms < all.ordered_ms + SERVICE_REACTION_MS;
	resources = cibxml_child(l.c.configuration, "resources");
	for (const xmlNode *n = resources; n != nullptr; n = cibxml_walk(resources, n)) {
		struct service *s;
		bool was_failing;

		if (cibxml_id(n) == nullptr || cibservices_service_role(&l.c, n) == ROLE_UNKNOWN)
			continue;
		s = outage_service(cibxml_id(n));
		s->round = all.round;
		was_failing = service_is_failing(s);
		service_follow(s, n, &m);
		if (!was_failing && service_is_failing(s))
			all.failed_ms = now_ms;
	}
	(void)g_hash_table_foreach_remove(all.services, outage_is_deleted, &m.at);
	look_close(&l);
}

/* Until its controller has joined, a node has only its own saved CIB. */
void outage_follow(const xmlNode *cib, const struct bridge *b, uint64_t now_ms)
{
	const struct cibnode *own = nullptr;
	struct outage_time at = outage_now(now_ms);

	if (cib != nullptr && b->cib.known && b->answer.own_node_id != 0)
		own = cluster_state_find_id(&b->cib, b->answer.own_node_id);
	if (own == nullptr || (!own->controller_joined && !all.head.watching)) {
		g_hash_table_foreach(all.services, outage_leave_service, &at);
		outage_set_watching(false, now_ms);
		return;
	}
	/* The file may be a copy from another node. */
	if (strcmp(own->name, all.head.node) != 0) {
		g_hash_table_remove_all(all.services);
		memcpy(all.head.node, own->name, sizeof(all.head.node));
	}
	outage_look(cib, b, now_ms);
	outage_set_watching(true, now_ms);
}

void outage_tick(const struct bridge *b, uint64_t now_ms)
{
	(void)outage_late_ms(now_ms);
	for (uint32_t i = 0; i < b->answer.node_count; i++)
		if (b->contact[i].misses != 0)
			all.missed[i] = b->contact[i];
	outage_write(now_ms);
}

/* A container has the boot ID and the clock of its host, but its own first process. */
static uint64_t outage_find_boot(void)
{
	char id[64], stat[1024];
	const char *at = smallfile_read_line("/proc/1/stat", stat, sizeof(stat))
				 ? strrchr(stat, ')')
				 : nullptr;

	/* The time of its start is the 20th field after its name. */
	for (int i = 0; i < 20 && at != nullptr; i++)
		at = strchr(at + 1, ' ');
	if (!smallfile_read_line("/proc/sys/kernel/random/boot_id", id, sizeof(id)))
		return g_random_int() | 1;
	return (uint64_t)g_str_hash(id) << 32 | (uint32_t)cibvalue_number(at, 0);
}

void outage_start(void)
{
	all = (struct outages){ .boot = outage_find_boot() };
	all.services = g_hash_table_new_full(g_str_hash, g_str_equal, nullptr, g_free);
	outagefile_read(outagefile_path, outage_restore, nullptr);
	all.head.watching = false;
}

void outage_stop(uint64_t now_ms)
{
	outage_follow(nullptr, nullptr, now_ms);
	store_wait();
	outage_write(now_ms);
	store_wait();
	g_hash_table_unref(all.services);
}
