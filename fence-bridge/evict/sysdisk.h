/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A node whose own system disk stalls could not take any service over, so it evicts no member.
 * While an eviction may come, small writes show that the disk works. They can only withhold one.
 */
#ifndef QARB_FENCE_BRIDGE_EVICT_SYSDISK_H
#define QARB_FENCE_BRIDGE_EVICT_SYSDISK_H

#include "fence-bridge/evict/bridge.h"

/* Does a question of contact.h, or a candidate of qarbd, need a new write? */
bool sysdisk_is_due(const struct bridge *b, uint64_t now_ms);
/* Begin a write, unless one is under way. Its end sets b->disk_ms, in GLib's default main loop. */
void sysdisk_write(struct bridge *b);
/* Unless a write has ended lately, report that qarbd's candidates have no known successor. */
void sysdisk_report(const struct bridge *b, uint64_t now_ms, struct bridge_facts *facts);

#endif
