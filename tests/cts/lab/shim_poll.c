/* SPDX-License-Identifier: GPL-2.0-or-later
 *
 * Preloaded into qarbd: each poll takes QARB_POLL_MS longer, as on a slow machine.
 */
#include <corosync/votequorum.h>
#include <dlfcn.h>
#include <poll.h>
#include <stdlib.h>

static typeof(votequorum_qdevice_poll) *real_poll;
static int delay_ms;

[[gnu::constructor]]
static void start(void)
{
	const char *delay = getenv("QARB_POLL_MS");

	delay_ms = delay ? (int)strtol(delay, nullptr, 10) : 0;
	*(void **)&real_poll = dlsym(RTLD_NEXT, "votequorum_qdevice_poll");
}

cs_error_t votequorum_qdevice_poll(votequorum_handle_t handle, const char *name,
				   unsigned int cast_vote, votequorum_ring_id_t ring_id)
{
	(void)poll(nullptr, 0, delay_ms);
	return real_poll(handle, name, cast_vote, ring_id);
}
