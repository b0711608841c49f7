/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl timing: finds the times to show, in the running daemon or in a file. */
#include "qarbctl/timing/timing.h"

#include <corosync/cmap.h>

#include "client/cmap_connect.h"
#include "config/confile.h"
#include "qarbctl/shared/ctl.h"

static const char timing_help[] =
	"Usage: qarbctl timing [--suggest] [--round-trip=MS] [--config=FILE] "
	"[--output-as=text|xml|json]\n"
	"Show every time that follows from the configuration, with its reason, and how long the\n"
	"cluster will take to fail over.  The values are those of the running daemon.  If none\n"
	"runs, they are those of the configuration file.\n"
	"\n"
	"  -s, --suggest         show the times that suit the cluster's token instead\n"
	"      --round-trip=MS   suggest times for a lossy line to a witness this far away\n"
	"  -c, --config=FILE     read this file instead of asking the daemon\n"
	"  -o, --output-as=FORM  text (default), xml or json\n";

/* in: v->policy, source, live, suggest, round_trip_ms.  out: the rest. */
static void timing_view_complete(struct timing_view *v)
{
	v->beat_ms_max = 0;
	v->takeover_ms_max = timing_own_takeover_ms(&v->policy);
	for (uint32_t i = 0; v->live != NULL && i < v->live->arb.arbiter_count; i++) {
		for (uint32_t k = 0; k < NODES_MAX; k++) {
			const struct peer_status *p = &v->live->arb.disk[i].peer[k];

			if (p->node_id == 0 || !p->live)
				continue;
			/* A lone node's longer lease (outage_ms) never delays a failover. */
			if (p->node_id == v->live->arb.node_id &&
			    v->live->arb.disk[i].hold_ms > v->policy.hold_ms)
				continue;
			v->beat_ms_max = max_u32(v->beat_ms_max, p->beat_ms_max);
			v->takeover_ms_max = max_u64(v->takeover_ms_max, p->takeover_ms);
		}
	}
	if (v->round_trip_ms != 0)
		v->beat_ms_max = (uint32_t)v->round_trip_ms;
	(v->round_trip_ms != 0 ? times_suggest_line : times_suggest)(
		v->policy.token_ms, v->policy.consensus_ms, v->beat_ms_max, &v->suggestion);
	v->suggestion.policy.heartbeat_ms = v->policy.heartbeat_ms;
}

enum rc totem_ask(uint32_t *token_ms, uint32_t *consensus_ms)
{
	cmap_handle_t handle;
	unsigned int error;
	enum rc rc = RC_GONE;

	if (cmap_connect(&handle, &error) != RC_OK)
		return RC_GONE;
	if (cmap_get_uint32(handle, "runtime.config.totem.token", token_ms) == CS_OK &&
	    cmap_get_uint32(handle, "runtime.config.totem.consensus", consensus_ms) == CS_OK)
		rc = RC_OK;
	(void)cmap_finalize(handle);
	return rc;
}

/* Require only the times of totem. The rest of the file may be wrong: people ask for a suggestion
 * before they configure the device, or because its times are refused. */
static void timing_read_totem(const char *path, struct config *config)
{
	static struct config_items items;
	static struct config_problems problems;
	static struct config totem;

	ctl_read(path, &items);
	if (config_parse(&items, config, &problems) == RC_OK)
		return;
	config_totem(&items, &totem, &problems);
	confile_show(stderr, "", &problems);
	if (problems.count != 0)
		command_exit(COMMAND_FAILED);
}

static void timing_from_file(const char *path, struct timing_view *v)
{
	static struct config config;
	uint32_t token_ms;
	uint32_t consensus_ms;

	(v->suggest ? timing_read_totem : ctl_config)(path, &config);
	v->policy = config.policy;
	v->source = path != NULL ? path : CTL_CONFIG;
	if (path == NULL && totem_ask(&token_ms, &consensus_ms) == RC_OK) {
		v->policy.token_ms = token_ms;
		v->policy.consensus_ms = consensus_ms;
		v->source = CTL_CONFIG ", and totem's times from corosync";
	}
}

/* returns: whether the daemon is running. */
static bool timing_from_daemon(struct timing_view *v)
{
	static struct ipc_response r;
	int exit_code = ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r);

	if (exit_code == COMMAND_NOT_RUNNING)
		return false;
	ctl_require(exit_code);
	v->policy = r.status.arb.policy;
	v->live = &r.status;
	v->source = "the running daemon";
	return true;
}

int timing_main(int argc, char **argv)
{
	struct timing_view v = { .suggest = false };
	enum command_form form = FORM_TEXT;
	const char *config = NULL;
	const struct command_option options[] = {
		{ "suggest", 's', .flag = &v.suggest },
		{ "round-trip", 0, .number = &v.round_trip_ms, .least = 1,
		  .most = TIMES_ROUND_TRIP_MS_MAX },
		{ "config", 'c', .text = &config },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml or json" },
		{ 0 },
	};
	const struct command_line line = { "timing", timing_help, options, 0, 0, NULL };

	ctl_parse(&line, &argc, &argv);
	v.suggest = v.suggest || v.round_trip_ms != 0;
	if (config != NULL || !timing_from_daemon(&v))
		timing_from_file(config, &v);
	timing_view_complete(&v);
	if (form == FORM_TEXT)
		timing_print(&v);
	else
		timing_emit(&v, form);
	return COMMAND_DONE;
}
