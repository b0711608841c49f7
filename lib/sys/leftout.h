/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The mark of a node that has left a loop of rings (protocol.md#a-ring-that-keeps-forming).
 * The drop-in of corosync.service then refuses a start at boot. Any later start deletes the mark.
 */
#ifndef QARB_SYS_LEFTOUT_H
#define QARB_SYS_LEFTOUT_H

#include "sys/smallfile.h"

#define LEFTOUT_PATH STATE_DIR "/left-out"

/* returns: whether the mark will outlast a power cut. */
bool leftout_mark(void);
bool leftout_is_marked(void);

#endif
