/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A qarbd that starts while this file exists is parked: it opens no arbiter, and so can vote only
 * while `qarbctl alone` is in force. qarbctl keeps the file among those of an unfinished change. */
#ifndef QARB_SYS_PARKMARK_H
#define QARB_SYS_PARKMARK_H

#define PARKMARK "/var/lib/qarb/change/parked"

#endif
