/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Totem's counters in cmap, and the key that ends its wait for consensus. */
#include "qarbd/service/service.h"

#include <corosync/cmap.h>
#include <stdio.h>

#include "client/flowprobe.h"
#include "qarbd/shared/log.h"

enum { CMAP_TOTEM_LINKS_MAX = 8 };

static struct {
	struct qb_ipcc_connection *probe; /* nullptr: there are no connections */
	cmap_handle_t stats;
	cmap_handle_t keys;
	bool was_held_back;
} cmap_totem;

void cmap_totem_close(void)
{
	if (cmap_totem.probe == nullptr)
		return;
	(void)cmap_finalize(cmap_totem.stats);
	(void)cmap_finalize(cmap_totem.keys);
	flowprobe_close(cmap_totem.probe);
	cmap_totem.probe = nullptr;
}

/* The probe comes first, so it is held back whenever one of the others is. */
static bool cmap_totem_open(void)
{
	cmap_totem.stats = cmap_totem.keys = 0;
	cmap_totem.was_held_back = false;
	cmap_totem.probe = flowprobe_open();
	if (cmap_totem.probe == nullptr)
		return false;
	if (COROCALL(cmap_initialize_map, &cmap_totem.stats, CMAP_MAP_STATS) == RC_OK &&
	    COROCALL(cmap_initialize_map, &cmap_totem.keys, CMAP_MAP_DEFAULT) == RC_OK)
		return true;
	cmap_totem_close();
	return false;
}

/* If the ring breaks during a synchronisation, requests are held back until the next ring is
 * synchronised. Corosync serves new connections meanwhile. */
bool cmap_totem_connect(void)
{
	bool held_back = flowprobe_is_held_back(cmap_totem.probe);

	if (held_back && cmap_totem.was_held_back)
		cmap_totem_close();
	cmap_totem.was_held_back = held_back;
	if (cmap_totem.probe == nullptr)
		return cmap_totem_open();
	return !held_back;
}

/* Ask the probe before each request, because this thread may have waited long for a CPU. */
static bool cmap_totem_is_open(void)
{
	return cmap_totem.probe != nullptr && !flowprobe_is_held_back(cmap_totem.probe);
}

static bool cmap_totem_count(const char *key, uint64_t *count)
{
	return cmap_totem_is_open() &&
	       COROCALL(cmap_get_uint64, cmap_totem.stats, key, count) == RC_OK;
}

bool cmap_totem_counts(struct gather_counts *counts)
{
	return cmap_totem_count("stats.srp.commit_entered", &counts->commits) &&
	       cmap_totem_count("stats.srp.memb_join_tx", &counts->joins) &&
	       cmap_totem_count("stats.srp.gather_entered", &counts->gathers);
}

/* Knet counts the packets of a link that is down, but discards them.
 * returns: whether the link exists. */
static bool add_link(uint32_t node_id, uint32_t link, uint64_t *packets)
{
	char key[CMAP_KEYNAME_MAXLEN];
	uint8_t connected = 0;
	uint64_t count = 0;

	(void)snprintf(key, sizeof(key), "stats.knet.node%u.link%u.connected", node_id, link);
	if (!cmap_totem_is_open() || cmap_get_uint8(cmap_totem.stats, key, &connected) != CS_OK)
		return false;
	(void)snprintf(key, sizeof(key), "stats.knet.node%u.link%u.rx_data_packets", node_id, link);
	if (connected != 0 && cmap_totem_count(key, &count))
		*packets += count;
	return true;
}

bool cmap_totem_packets(uint32_t node_id, uint64_t *packets)
{
	bool has_links = false;

	*packets = 0;
	for (uint32_t link = 0; link < CMAP_TOTEM_LINKS_MAX; link++) {
		if (add_link(node_id, link, packets))
			has_links = true;
	}
	return has_links;
}

bool cmap_totem_force_gather(void)
{
	return cmap_totem_is_open() &&
	       COROCALL(cmap_set_string, cmap_totem.keys, CMAP_CONFIG_FORCE_GATHER, "yes") == RC_OK;
}
