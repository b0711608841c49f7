/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The witness's end of the window (wire/witness/windowwire.h). */
#include <errno.h>
#include <stdlib.h>

#include "base/bytes.h"
#include "wire/witness/windowwire.h"
#include "witness/storage/clusters.h"
#include "witness/log.h"
#include "witness/server/session.h"
#include "witness/storage/statedir.h"
#include "witness/storage/watch.h"

uint64_t window_export_size(const struct session *s)
{
	return s->cluster != nullptr && s->name.role == EXPORT_NODE ? WINDOWWIRE_END
								    : HEADWIRE_DISK_SIZE;
}

/* The client then connects again, and both ends begin with a new mirror. */
static int window_break(struct session *s, const char *why)
{
	if (!s->broken)
		log_rarely(LOG_ERR, "cluster %s: node %u must connect again: %s", s->name.cluster,
			   s->name.node_id, why);
	s->broken = true;
	return ESHUTDOWN;
}

/* Check a request, and count it. */
static int window_begin(struct session *s, struct window_range r, uint32_t size)
{
	if (s->broken || r.step != s->step++)
		return window_break(s, "a request is out of order");
	if (!windowwire_valid(r) || size < WINDOWWIRE_LENGTH_SIZE)
		return window_break(s, "a request is malformed");
	if (s->mirror == nullptr)
		s->mirror = statedir_image_make();
	return s->mirror != nullptr ? 0 : window_break(s, "the witness is out of memory");
}

static uint8_t window_storage(const struct session *s)
{
	return s->cluster->store.in_memory ? WINDOWWIRE_IN_MEMORY : (uint8_t)storage_watch_state();
}

/* If the delta does not fit, reply with its length alone, and leave the mirror as it is. */
int window_read(struct session *s, uint8_t *out, uint32_t size, uint64_t offset)
{
	struct window_range r = windowwire_range(offset);
	uint8_t *now;
	int error;

	if (offset < WINDOWWIRE_START)
		return session_read(s, out, size, offset);
	error = window_begin(s, r, size);
	if (error != 0)
		return error;
	now = malloc(r.size + DELTA_SIZE_MAX(r.size));
	error = now != nullptr ? session_read(s, now, r.size, r.offset) : ENOMEM;
	if (error == 0) {
		uint8_t *delta = now + r.size;
		size_t length = delta_encode(s->mirror + r.offset, now, r.size, delta);

		memset(out, 0, size);
		bytes_store_u32(out, (uint32_t)length);
		if (length <= size - WINDOWWIRE_LENGTH_SIZE) {
			memcpy(out + WINDOWWIRE_LENGTH_SIZE, delta, length);
			(void)delta_apply(s->mirror + r.offset, r.size, delta, length);
		}
		if (windowwire_has_padding(size, (uint32_t)length))
			out[size - 1] = window_storage(s);
	}
	free(now);
	return error;
}

/* The mirror changes even if the block is refused, because the client has changed its own. */
int window_write(struct session *s, const uint8_t *data, uint32_t size, uint64_t offset)
{
	struct window_range r = windowwire_range(offset);
	int error;

	if (offset < WINDOWWIRE_START)
		return session_write(s, data, size, offset);
	error = window_begin(s, r, size);
	if (error != 0)
		return error;
	if (bytes_load_u32(data) > size - WINDOWWIRE_LENGTH_SIZE ||
	    !delta_apply(s->mirror + r.offset, r.size, data + WINDOWWIRE_LENGTH_SIZE,
			 bytes_load_u32(data)))
		return window_break(s, "a request is malformed");
	return session_write(s, s->mirror + r.offset, r.size, r.offset);
}
