/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * crm writes two_node beside a device of the model qarb. votequorum ignores the key only while a
 * device is registered; otherwise both halves of a split have quorum. sbd always obeys the key, and
 * misses that a reload deletes it. It then resets the last node of a pair.
 */
#include "qarbd/service/service.h"

#include "qarbd/shared/log.h"

bool two_node_needs_clearing(const struct config_items *items)
{
	if (!config_model_is_supported(items))
		return false;
	if (config_find(items, CMAP_CONFIG_TWO_NODE) == nullptr)
		return sbd_is_in_use();
	return cmap_config_number(items, CMAP_CONFIG_TWO_NODE, 0) != 0;
}

void two_node_clear(const struct shm *m, const struct config_items *items)
{
	struct voter_report voter;

	/* Without the device, this node's quorum may depend on two_node. */
	if (LATEST_GET(&m->voter, &voter) == 0 || !voter.registered)
		return;
	if (cmap_config_clear_two_node() == RC_OK &&
	    config_find(items, CMAP_CONFIG_TWO_NODE) != nullptr)
		log_err("two_node excludes a quorum device, so qarbd has switched it off: remove "
			"it "
			"from corosync.conf on all nodes, or corosync will not start again");
}
