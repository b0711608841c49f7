/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Takes a finished change out of corosync.conf. What others have changed since then stays. */
#ifndef QARBCTL_CHANGE_EDIT_REVERT_H
#define QARBCTL_CHANGE_EDIT_REVERT_H

#include "qarbctl/change/tasks/past_changes.h"

/* If nothing else was edited, f becomes the file from before the change, byte for byte, except for
 * its config_version. A key of the change that was edited again stays, and gets a note. */
void revert_change(struct conf *f, struct past_changes_change change);
/* Add to both files of a change what was edited since it began. One of them becomes `present`.
 * returns: false if the edits concern the keys of the change. */
bool revert_carry_edits(struct past_changes_change *change, const char *present);
/* Take out the device qarb, with all later changes of its section.
 * in: setup, which may be unknown; no_device, true to leave out the earlier device, too. */
void revert_setup(struct conf *f, struct past_changes_change setup, bool no_device);

#endif
