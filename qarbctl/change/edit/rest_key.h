/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes rest_ms into corosync.conf, and the setting of totem that goes with it. */
#ifndef QARBCTL_CHANGE_EDIT_REST_KEY_H
#define QARBCTL_CHANGE_EDIT_REST_KEY_H

#include "qarbctl/node/conf.h"

/* Switch rest on if the cluster gets its first witness, and off if its last witness goes. With a
 * bucket, the default applies. Call it after all other edits. f->origin is the file from before. */
void rest_key_follow_arbiters(struct conf *f);
/* Remove rest_ms, unless the cluster has a bucket.  in: why, for the plan. */
void rest_key_switch_off(struct conf *f, const char *why);
/* After rest_ms was set or removed, do the same to the setting of totem. A value that the
 * administrator has chosen stays. */
void rest_key_fit_totem(struct conf *f);

#endif
