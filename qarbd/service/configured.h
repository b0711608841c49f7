/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Has this node run with a valid configuration of its cluster before? A mark in the state
 * directory records that.
 */
#ifndef QARBD_SERVICE_CONFIGURED_H
#define QARBD_SERVICE_CONFIGURED_H

#include <stdbool.h>

#include "base/rc.h"
#include "sys/smallfile.h"

/* in: directory, the state directory; cluster_name, may be empty.
 * returns: whether there is a mark for this cluster; an unreadable mark counts as none. */
bool configured_before(const char *directory, const char *cluster_name);
/* returns: RC_OK | RC_IO: there is no mark, or the previous one is unchanged. */
RC_MUST_CHECK enum rc configured_mark(const char *directory, const char *cluster_name);

#endif
