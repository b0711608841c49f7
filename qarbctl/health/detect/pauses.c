/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the pauses of this node that came near the token. Corosync keeps its last ten in
 * stats.schedmiss, the latest first. */
#include <corosync/cmap.h>
#include <stdlib.h>
#include <time.h>

#include "client/peer.h"
#include "qarbctl/health/health.h"
#include "qarbctl/predict/times.h"
#include "sys/child.h"

enum { PAUSES_KEPT = 10, PAUSES_WAIT_MS = 1000, PAUSES_RECENT_MS = 7 * 86400 * 1000 };

/* Corosync's own threshold. It is applied again, because the token may have been raised since. */
#define PAUSES_NEAR_TOKEN 0.8

struct pauses {
	uint32_t count;
	uint64_t longest_ms, last_age_ms;
};

static struct pauses pauses_read(cmap_handle_t stats, double near_ms)
{
	uint64_t now_ms = 1000 * (uint64_t)time(nullptr);
	struct pauses p = {};

	for (int i = 0; i < PAUSES_KEPT; i++) {
		const char *entry = text_make("stats.schedmiss.%d", i);
		uint64_t at_ms, age_ms;
		float delay_ms;

		if (cmap_get_uint64(stats, text_make("%s.timestamp", entry), &at_ms) != CS_OK ||
		    cmap_get_float(stats, text_make("%s.delay", entry), &delay_ms) != CS_OK)
			break;
		age_ms = now_ms - min_u64(at_ms, now_ms);
		if (delay_ms < near_ms || age_ms > PAUSES_RECENT_MS)
			continue;
		if (p.count++ == 0)
			p.last_age_ms = age_ms;
		p.longest_ms = max_u64(p.longest_ms, (uint64_t)delay_ms);
	}
	return p;
}

/* Print the words for {what}, if there was a pause. This runs in a child, because libcmap waits
 * forever for a corosync that hangs.  in: argv, a name and the token in ms. */
static int pauses_print(int, char **argv)
{
	cmap_handle_t stats;
	struct pauses p;

	if (peer_name_check("cmap") != RC_OK ||
	    cmap_initialize_map(&stats, CMAP_MAP_STATS) != CS_OK)
		return EXIT_FAILURE;
	p = pauses_read(stats, PAUSES_NEAR_TOKEN * strtod(argv[1], nullptr));
	(void)cmap_finalize(stats);
	if (p.count == 1)
		(void)printf("for %s, %s ago", text_seconds(p.longest_ms),
			     text_time(p.last_age_ms));
	else if (p.count > 1)
		(void)printf("%s%u times for up to %s, last %s ago",
			     p.count == PAUSES_KEPT ? "at least " : "", p.count,
			     text_seconds(p.longest_ms), text_time(p.last_age_ms));
	return EXIT_SUCCESS;
}

void health_raise_pauses(struct health *h, const struct health_node *n, const char *what)
{
	h->node[n - h->node].pauses = text_make("%s", what);
	PROBLEM_RAISE(h, PAUSES, .node = n, .what = what,
		      .value = text_seconds(times_running_tolerance(h->s).node_pause_ms));
}

void detect_pauses(struct health *h)
{
	const struct child_options options = { .function = pauses_print,
					       .drop_stderr = true,
					       .timeout_ms = PAUSES_WAIT_MS };
	const char *argv[] = { "pauses", text_make("%u", h->s->arb.policy.token_ms), nullptr };
	char *what = nullptr;

	/* In an emergency the answer must not wait for corosync. */
	if (h->verdict > HEALTH_AT_RISK || h->this_node == nullptr)
		return;
	/* Corosync refuses most users. They get this from the fence bridge, as for other nodes. */
	if (child_run(argv, &options, &what) == EXIT_SUCCESS && what[0] != 0)
		health_raise_pauses(h, h->this_node, what);
	free(what);
}
