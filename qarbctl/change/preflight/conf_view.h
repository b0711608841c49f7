/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The sections totem, nodelist and quorum, of the running corosync or of a file, in one form. */
#ifndef QARBCTL_CHANGE_PREFLIGHT_CONF_VIEW_H
#define QARBCTL_CHANGE_PREFLIGHT_CONF_VIEW_H

#include "config/config.h"

/* Both leave out the keys that corosync writes itself. */
/* out: items.  returns: whether this node's corosync has answered. */
bool conf_view_ask(struct config_items *items);
void conf_view_parse(const char *text, struct config_items *items);

#endif
