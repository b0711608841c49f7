/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The package qarb-qdevice puts qarbd in the place of corosync-qdevice only on trial. If no vote
 * follows, its drop-in is switched off, and corosync-qdevice stays until `qarbctl setup` is run.
 *
 * The stand-in judges the trial. So it also guards a node that was stopped during the installation,
 * and an installation that is interrupted.
 *
 * A node that `qarbctl setup` has already changed has no trial. The trial fails at once if a
 * certificate is missing or refused, the qnetd is too old, or the node lacks quorum. It fails after
 * 3 s if qarbd does not run or reports another lasting failure, or after 10 s if Pacemaker was not
 * running. A node that starts waits 10 s for quorum.
 */
#ifndef QARBCTL_CHANGE_QDEVICE_TAKEOVER_H
#define QARBCTL_CHANGE_QDEVICE_TAKEOVER_H

#include "model/config.h"

bool takeover_is_on_trial(void);
/* Whether qarbd has the vote, and corosync counts it. */
bool takeover_has_vote(void);

/* For an installation, while corosync-qdevice runs: rehearse, replace it, and wait for the end of
 * the trial.  in: text, of corosync.conf.  returns: whether qarbd votes; the reason was printed. */
bool takeover_try(const char *text);
/* Leave the running corosync-qdevice in place, also at later starts of its unit. */
void takeover_decline(const char *why);

/* For the stand-in, which has started qarbd: wait for the vote, which ends the trial.
 * in: serves, whether Pacemaker was already running.
 * returns: why corosync-qdevice must return, or nullptr. A pending SIGTERM also gives nullptr, and
 * the trial then goes on at the next start. */
const char *takeover_judge(const struct policy *p, bool serves);

#endif
