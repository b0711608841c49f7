/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Checks whether this node has the disks of a configuration, and each only once. */
#ifndef QARB_CONFIG_SAMEDISK_H
#define QARB_CONFIG_SAMEDISK_H

#include "config/config.h"

/* Compare the devices whose paths exist; labels are not looked up.
 * out: warnings, with one more line for each arbiter whose path is no disk, or is the disk of an
 * earlier one. */
void samedisk_warn(const struct config *c, struct config_problems *warnings);
/* Look for the disks that are found by label. This reads every disk, so it is for root on a node.
 * out: warnings, with one more line for each label that no disk has. */
void samedisk_warn_of_labels(const struct config *c, struct config_problems *warnings);

#endif
