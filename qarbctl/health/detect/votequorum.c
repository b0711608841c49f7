/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what votequorum has kept from an earlier corosync.conf: an option, or a higher quorum. */
#include <string.h>

#include "qarbctl/health/health.h"
#include "qarbctl/health/files.h"
#include "qarbctl/shared/quorumstate.h"

static bool file_lacks_wait_for_all(void)
{
	const struct config_items *items = health_file()->items;
	const char *value;

	if (items == nullptr)
		return false;
	value = config_find(items, "quorum.wait_for_all");
	return value == nullptr || strcmp(value, "0") == 0;
}

/* qarbd's hint from cmap also stays when two_node has gone, and has taken the option with it. */
static void check_wait_for_all(struct health *h, const struct quorumstate *state)
{
	if (h->s->wait_for_all != IPC_WFA_ON)
		return;
	if (state->wait_for_all && !state->two_node && file_lacks_wait_for_all())
		PROBLEM_RAISE(h, KEPT_WAIT_FOR_ALL, 0);
}

/* It is safe to lower the expected votes only if no node is missing. A higher quorum under `qarbctl
 * alone` ends with that command. */
static bool is_too_high(const struct health *h, uint32_t quorum)
{
	if (health_has(h, PROBLEM_ALONE) || health_has(h, PROBLEM_DEVICE_WITHOUT_VOTES))
		return false;
	return h->missing == 0 && quorum > health_count_votes(h->s).majority;
}

static void check_quorum(struct health *h, const struct quorumstate *state)
{
	const struct health_votes all = health_count_votes(h->s);

	/* A member with other votes than in this node's file explains another quorum. */
	if (state->total_votes != all.nodes + (state->device_votes ? all.device : 0))
		return;
	if (is_too_high(h, state->quorum))
		PROBLEM_RAISE(h, QUORUM_TOO_HIGH, .what = text_make("%u", state->quorum),
			      .value = text_make("%u", all.nodes + all.device));
}

/* The question can take seconds while the membership changes. So it needs a healthy cluster, or a
 * hint from qarbd, whose figure can be some seconds old. */
void detect_votequorum(struct health *h)
{
	bool healthy = h->verdict == HEALTH_HEALTHY;
	struct quorumstate state;

	if (!healthy && !is_too_high(h, h->s->quorum_votes))
		return;
	state = quorumstate_ask();
	if (healthy)
		check_wait_for_all(h, &state);
	check_quorum(h, &state);
}
