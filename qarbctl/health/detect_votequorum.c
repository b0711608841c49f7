/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds what votequorum has kept from an earlier corosync.conf: an option, or a higher quorum. */
#include <string.h>

#include "qarbctl/health/health.h"
#include "qarbctl/health/healthfile.h"
#include "qarbctl/shared/quorumstate.h"

static bool file_lacks_wait_for_all(void)
{
	const struct config_items *items = health_file()->items;
	const char *value;

	if (items == NULL)
		return false;
	value = config_find(items, "quorum.wait_for_all");
	return value == NULL || strcmp(value, "0") == 0;
}

/* qarbd's hint from cmap also stays when two_node has gone, and has taken the option with it. */
static void check_wait_for_all(struct health *h, const struct quorumstate *state)
{
	if (h->s->wait_for_all != IPC_WFA_ON)
		return;
	if (state->wait_for_all && !state->two_node && file_lacks_wait_for_all())
		PROBLEM_RAISE(h, KEPT_WAIT_FOR_ALL, 0);
}

/* It is safe to lower the expected votes to the present ones only if no vote is missing. */
static void check_quorum(struct health *h, const struct quorumstate *state)
{
	if (h->missing != 0 || !state->device_votes)
		return;
	if (state->quorum > state->total_votes / 2 + 1)
		PROBLEM_RAISE(h, QUORUM_TOO_HIGH, .what = status_text("%u", state->quorum),
			      .value = status_text("%u", state->total_votes));
}

/* The question can take seconds while the membership changes, so it needs a healthy cluster. */
void detect_votequorum(struct health *h)
{
	struct quorumstate state;

	if (h->verdict != HEALTH_HEALTHY)
		return;
	state = quorumstate_ask();
	check_wait_for_all(h, &state);
	check_quorum(h, &state);
}
