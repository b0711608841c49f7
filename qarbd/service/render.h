/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Formats the core's log events as log lines. */
#ifndef QARBD_SERVICE_RENDER_H
#define QARBD_SERVICE_RENDER_H

#include "qarbd/shared/log.h"

/* in: r, with an id below LOG_EVENT_COUNT; c, for the arbiter's name.  out: line, terminated.
 * returns: the level of the line. */
enum log_level render_log_event(const struct log_event_record *r, const struct config *c,
				char *line, size_t size);

#endif
