/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes the lines about outages to the journal and to the file. A thread does the writing, and the
 * lines wait in memory while the disk hangs or is full. */
#ifndef QARB_FENCE_BRIDGE_OUTAGE_STORE_H
#define QARB_FENCE_BRIDGE_OUTAGE_STORE_H

#include "wire/outagewire.h"

enum { STORE_FILE_BYTES = 2 << 20 }; /* a file that has grown by so much is followed by a new one */

void store_add(const struct outage_line *line);
void store_log(const struct outage_line *line);
/* Begin to write the new lines and then the head, unless a write is under way. Without new lines,
 * only do so if head_is_due. If the file needs the state of all services, add_all() must add it.
 * returns: whether a write has begun. */
bool store_write(struct outage_line *head, bool head_is_due, void (*add_all)(void));
/* Wait a moment for the write that is under way. */
void store_wait(void);

#endif
