/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness's end of the window (wire/windowwire.h). Each connection has its own. */
#ifndef QARB_WITNESS_WINDOW_H
#define QARB_WITNESS_WINDOW_H

#include "witness/session.h"

/* All zero for a new connection. */
struct window {
	uint8_t *mirror; /* from statedir_image_make(), at the first request in the window */
	uint8_t step;
	bool broken; /* the mirrors may differ */
};

/* in: s, or NULL for a client that was refused.  returns: the size of its export. */
int64_t window_export_size(const struct session *s);

/* Like session_read() and session_write(), for any offset of the export. */
int window_read(struct window *w, struct session *s, uint8_t *out, uint32_t size, uint64_t offset);
int window_write(struct window *w, struct session *s, const uint8_t *data, uint32_t size,
		 uint64_t offset);

#endif
