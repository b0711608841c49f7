/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Totem's counters in cmap, and the key that ends its wait for consensus. */
#include "qarbd/service/service.h"

#include <corosync/cmap.h>
#include <stdio.h>

#include "client/flowprobe.h"
#include "qarbd/shared/log.h"

enum { TOTEMMAP_LINKS_MAX = 8 };

static struct {
	struct qb_ipcc_connection *probe; /* NULL: there are no connections */
	cmap_handle_t stats;
	cmap_handle_t keys;
	bool was_held_back;
} totemmap;

void totemmap_close(void)
{
	if (totemmap.probe == NULL)
		return;
	(void)cmap_finalize(totemmap.stats);
	(void)cmap_finalize(totemmap.keys);
	flowprobe_close(totemmap.probe);
	totemmap.probe = NULL;
}

/* The probe comes first, so it is held back whenever one of the others is. */
static bool totemmap_open(void)
{
	totemmap.stats = totemmap.keys = 0;
	totemmap.was_held_back = false;
	totemmap.probe = flowprobe_open();
	if (totemmap.probe == NULL)
		return false;
	if (COROCALL(cmap_initialize_map, &totemmap.stats, CMAP_MAP_STATS) == RC_OK &&
	    COROCALL(cmap_initialize_map, &totemmap.keys, CMAP_MAP_DEFAULT) == RC_OK)
		return true;
	totemmap_close();
	return false;
}

/* If the ring breaks during a synchronisation, requests are held back until the next ring is
 * synchronised. Corosync serves new connections meanwhile. */
bool totemmap_connect(void)
{
	bool held_back = flowprobe_is_held_back(totemmap.probe);

	if (held_back && totemmap.was_held_back)
		totemmap_close();
	totemmap.was_held_back = held_back;
	if (totemmap.probe == NULL)
		return totemmap_open();
	return !held_back;
}

/* Ask the probe before each request, because this thread may have waited long for a CPU. */
static bool totemmap_is_open(void)
{
	return totemmap.probe != NULL && !flowprobe_is_held_back(totemmap.probe);
}

static bool totemmap_count(const char *key, uint64_t *count)
{
	return totemmap_is_open() && COROCALL(cmap_get_uint64, totemmap.stats, key, count) == RC_OK;
}

bool totemmap_counts(struct gather_counts *counts)
{
	return totemmap_count("stats.srp.commit_entered", &counts->commits) &&
	       totemmap_count("stats.srp.memb_join_tx", &counts->joins) &&
	       totemmap_count("stats.srp.gather_entered", &counts->gathers);
}

/* Knet counts the packets of a link that is down, but discards them.
 * returns: whether the link exists. */
static bool totemmap_add_link(uint32_t node_id, uint32_t link, uint64_t *packets)
{
	char key[CMAP_KEYNAME_MAXLEN];
	uint8_t connected = 0;
	uint64_t count = 0;

	(void)snprintf(key, sizeof(key), "stats.knet.node%u.link%u.connected", node_id, link);
	if (!totemmap_is_open() || cmap_get_uint8(totemmap.stats, key, &connected) != CS_OK)
		return false;
	(void)snprintf(key, sizeof(key), "stats.knet.node%u.link%u.rx_data_packets", node_id, link);
	if (connected != 0 && totemmap_count(key, &count))
		*packets += count;
	return true;
}

bool totemmap_packets(uint32_t node_id, uint64_t *packets)
{
	bool has_links = false;

	*packets = 0;
	for (uint32_t link = 0; link < TOTEMMAP_LINKS_MAX; link++) {
		if (totemmap_add_link(node_id, link, packets))
			has_links = true;
	}
	return has_links;
}

bool totemmap_force_gather(void)
{
	return totemmap_is_open() &&
	       COROCALL(cmap_set_string, totemmap.keys, CONFMAP_FORCE_GATHER, "yes") == RC_OK;
}
