/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/shared/quorumstate.h"

#include <corosync/corotypes.h>
#include <corosync/votequorum.h>
#include <stddef.h>

#include "sys/clock.h"

/* corosync answers no request while it synchronises a new membership. */
enum { QUORUMSTATE_TRIES = 50, QUORUMSTATE_PAUSE_MS = 100 };

/* returns: whether corosync has answered. */
static bool quorumstate_get(uint32_t node_id, struct votequorum_info *info)
{
	votequorum_callbacks_t none = {}; /* corosync after 3.1.10 crashes on nullptr */
	votequorum_handle_t handle;
	cs_error_t error = CS_ERR_TRY_AGAIN;

	if (votequorum_initialize(&handle, &none) != CS_OK)
		return false;
	for (int i = 0; i < QUORUMSTATE_TRIES && error == CS_ERR_TRY_AGAIN; i++) {
		if (i > 0)
			clock_sleep_ms(QUORUMSTATE_PAUSE_MS);
		error = votequorum_getinfo(handle, node_id, info);
	}
	(void)votequorum_finalize(handle);
	return error == CS_OK;
}

struct quorumstate quorumstate_of(uint32_t node_id)
{
	const unsigned int voting = VOTEQUORUM_INFO_QDEVICE_REGISTERED |
				    VOTEQUORUM_INFO_QDEVICE_ALIVE |
				    VOTEQUORUM_INFO_QDEVICE_CAST_VOTE;
	struct votequorum_info info = {};
	bool answers = quorumstate_get(node_id, &info);
	unsigned int flags = answers ? info.flags : 0;

	return (struct quorumstate){
		.answers = answers,
		.quorate = (flags & VOTEQUORUM_INFO_QUORATE) != 0,
		.votes = info.node_votes,
		.device_votes = (flags & voting) == voting,
		.needs_device = (flags & voting) == voting && info.total_votes >= info.quorum &&
				info.total_votes < info.quorum + info.qdevice_votes,
		.total_votes = info.total_votes,
		.quorum = info.quorum,
		.two_node = (flags & VOTEQUORUM_INFO_TWONODE) != 0,
		.wait_for_all = (flags & VOTEQUORUM_INFO_WAIT_FOR_ALL) != 0,
		.auto_tie_breaker = (flags & VOTEQUORUM_INFO_AUTO_TIE_BREAKER) != 0,
		.last_man_standing = (flags & VOTEQUORUM_INFO_LAST_MAN_STANDING) != 0,
		.allow_downscale = (flags & VOTEQUORUM_INFO_ALLOW_DOWNSCALE) != 0,
	};
}

struct quorumstate quorumstate_ask(void)
{
	return quorumstate_of(0);
}
