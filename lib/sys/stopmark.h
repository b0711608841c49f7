/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The service manager creates these files before it stops qarbd, to show the reason. */
#ifndef QARB_SYS_STOPMARK_H
#define QARB_SYS_STOPMARK_H

/* Only qarbd restarts. It keeps its last accepted configuration, and a vote that the node needs. */
#define STOPMARK_RESTARTING "/run/qarb/restarting"
/* corosync stops or restarts too. qarbd keeps only its configuration. */
#define STOPMARK_WITH_COROSYNC "/run/qarb/with-corosync"
/* The machine shuts down, so the other nodes need not fence it: see fence_qarb(8). */
#define STOPMARK_HALTING "/run/qarb/halting"

#endif
