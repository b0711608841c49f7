/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The model of a device with disks or witnesses. It matters to the cluster's own tool. */
#ifndef QARBCTL_CHANGE_EDIT_DEVICE_MODEL_H
#define QARBCTL_CHANGE_EDIT_DEVICE_MODEL_H

#include "qarbctl/node/conf.h"

/* This file exists if pcs manages the cluster. */
#define MODEL_PCS_HOSTS "/var/lib/pcsd/known-hosts"

/* pcs starts the local node even if it knows no hosts. */
bool device_model_has_pcs(void);
/* Choose the model with which that tool can add and remove nodes, and note why.
 * in: f, with the model qarb; old, the keys from before it got that. */
void device_model_choose(struct conf *f, const struct config_items *old);
/* Whether the section net is only there for crm, and names no qnetd. */
bool device_model_lacks_qnetd(const struct config_items *items);

#endif
