/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The part of a rehearsal that runs in the surroundings of a daemon.
 *
 * It runs in the temporary unit qarb-rehearsal, a copy of qarbd.service without its commands. If
 * qarbd.service is masked, or the node has no systemd, it runs within the command. A whole
 * rehearsal (tasks/rehearse.c) tests these things:
 *
 * - The files: Each file that the change replaces must be writable, and each directory must take a
 *   temporary file of 64 KiB.
 * - Edits that corosync has not loaded: The plan names each key of totem, nodelist and quorum in
 *   which the file differs from the running corosync. A change that reloads is refused if a link
 *   has another address or knet_transport, or if a member would lose all its links. A takeover does
 *   not reload, so it is refused until corosync has loaded the edits of the section device.
 * - The units: A stop of the device must not stop another unit, such as Pacemaker. No active unit
 *   may uphold the device. corosync-qdevice must run in its own unit and as root, and no drop-in
 *   may replace the program of the stand-in. qarbd must accept its OPTIONS, and reach corosync.
 * - The arbiters: All new arbiters must open, and a majority of those that stay. A qnetd must
 *   accept the node's certificate and heartbeat, and be recent enough. A qarbd that has the vote
 *   and only reloads needs no such test.
 * - The checks: Each check runs once, with the time that it has in a split. A heuristic of a
 *   running corosync-qdevice also runs in a copy of that program's unit, and both results must
 *   agree. A check that is new or gets less time must start, and end in time. Before a refusal, the
 *   checks run a second time.
 *
 * For `node`, while nodes are left out, and for a change that is unfinished, only the links and the
 * files are checked.
 */
#ifndef QARBCTL_CHANGE_PREFLIGHT_REHEARSAL_H
#define QARBCTL_CHANGE_PREFLIGHT_REHEARSAL_H

#include "qarbctl/change/tasks/job.h"

/* Each ends the program with one line if the unit could not do its work.
 * out: outcome, for the checks of the new file. */

/* Try corosync, the arbiters and all checks in a copy of qarbd's unit. */
void rehearsal_qarbd(const struct job *job, struct check_outcome outcome[CHECKS_MAX]);
/* Try the rights of the stand-in in a copy of the unit corosync-qdevice, and run the heuristics
 * there. Other checks get CHECK_NONE, and so do all if there can be no copy. */
void rehearsal_qdevice(const struct job *job, struct check_outcome outcome[CHECKS_MAX]);

#endif
