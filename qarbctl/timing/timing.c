/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbctl timing: finds the times to show, in the running daemon or in a file. */
#include "qarbctl/timing/timing.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "config/corosync_conf.h"
#include "base/number.h"
#include "config/knet.h"
#include "model/config_key.h"
#include "qarbctl/change/change.h"
#include "qarbctl/change/edit/rest_key.h"
#include "qarbctl/change/edit/bucket_times.h"
#include "qarbctl/node/node.h"
#include "qarbctl/node/totem.h"
#include "qarbctl/node/unfinished.h"

enum { TOLERATE_MS_LEAST = 1000, TOLERATE_MS_MOST = 120000 };

static const char timing_help[] =
	"Usage: qarbctl timing [OPTION]...\n"
	"Show every time that follows from the configuration, with its reason, and how long the\n"
	"cluster will take to fail over.  The values are those of the running daemon.  If none\n"
	"runs, they are those of the configuration file.\n"
	"\n"
	"      --tolerate=SECONDS\n"
	"                        suggest the quickest times with which a node or its link may\n"
	"                        be silent for this long, from 1 to 120\n"
	"  -s, --suggest         suggest the times that suit the cluster's token\n"
	"      --apply           write those times into corosync.conf on all nodes, and reload;\n"
	"                        also set Pacemaker's transition-delay if it is unset\n"
	"      --token=MS        suggest times for this totem.token; --apply writes it, too\n"
	"      " PROFILE_OPTION "\n"
	"                        suggest the token and the times of a profile\n"
	"      --round-trip=MS   suggest times for a lossy line to a witness this far away\n"
	"  -c, --config=FILE     read this file instead of asking the daemon\n"
	"  -o, --output-as=FORM  text (default), xml or json\n" CHANGE_HELP;

static const struct profile profiles[] = {
	{ "default", .token_ms = 3000 },
	{ "fast", .token_ms = 1000, .fast = true },
	{ "fast-patient", .token_ms = 1000, .consensus = "20000", .end_consensus = "on",
	  .dead_ms = 1500, .fast = true },
	{ "cloud", .token_ms = 30000 },
};

const struct profile *timing_profile(const char *name)
{
	for (size_t i = 0; name != nullptr && i < ARRAY_SIZE(profiles); i++)
		if (strcmp(name, profiles[i].name) == 0)
			return &profiles[i];
	if (name != nullptr)
		COMMAND_FAIL(COMMAND_USAGE, "--profile=%s: must be one of %s", name,
			     strchr(PROFILE_OPTION, '=') + 1);
	return nullptr;
}

/* in: text, seconds with up to three decimals.  returns: milliseconds. */
static uint32_t timing_read_seconds(const char *text)
{
	size_t whole = strcspn(text, ".");
	const char *decimals = text[whole] == '.' ? text + whole + 1 : "0";
	const char *digits = text_make("%.*s%.3s", (int)whole, text, text_make("%s00", decimals));
	uint64_t ms;

	if (decimals[0] == 0 || strlen(decimals) > 3 ||
	    !number_read(digits, TOLERATE_MS_MOST, &ms) || ms < TOLERATE_MS_LEAST)
		COMMAND_FAIL(COMMAND_USAGE,
			     "--tolerate=%s: must be %d to %d seconds, such as 3 or 1.5", text,
			     TOLERATE_MS_LEAST / 1000, TOLERATE_MS_MOST / 1000);
	return (uint32_t)ms;
}

/* in: v->policy, source, live, suggest, round_trip_ms.  out: the rest. */
static void timing_view_complete(struct timing_view *v)
{
	uint64_t takeover_ms = timing_own_takeover_ms(&v->policy);
	struct policy *s = &v->suggestion.policy, wanted = v->policy;

	for (uint32_t i = 0; v->live != nullptr && i < v->live->arb.arbiter_count; i++) {
		for (uint32_t k = 0; k < NODES_MAX; k++) {
			const struct peer_status *p = &v->live->arb.disk[i].peer[k];

			if (!p->live)
				continue;
			v->outlook.beat_ms_max = max_u32(v->outlook.beat_ms_max, p->beat_ms_max);
			/* A long lease (outage_ms) never delays a failover. */
			if (v->live->arb.disk[i].hold_ms <= v->policy.hold_ms)
				takeover_ms = max_u64(takeover_ms, p->takeover_ms);
		}
	}
	if (v->live != nullptr && status_slow_beat_ms(v->live) != 0)
		v->outlook.beat_ms_max = status_slow_beat_ms(v->live);
	if (v->round_trip_ms != 0)
		v->outlook.beat_ms_max = (uint32_t)v->round_trip_ms;
	if (v->profile != nullptr)
		wanted.dead_ms = v->profile->dead_ms;
	(v->round_trip_ms != 0 ? times_suggest_line
			       : times_suggest)(&wanted, v->outlook.beat_ms_max, &v->suggestion);
	/* corosync.conf(5) requires a consensus of 1.2 tokens. */
	if (v->suggest && s->end_consensus && s->consensus_ms < s->token_ms + s->token_ms / 5)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "a consensus of %u ms is too short for a token of %u ms: use "
			     "--profile=default with --token",
			     s->consensus_ms, s->token_ms);
	s->heartbeat_ms = v->policy.heartbeat_ms;
	s->wait_ms = v->policy.wait_ms;
	v->advance = expected_times_advance(&v->outlook, &v->policy, takeover_ms);
	v->suggested = expected_times_advance(&v->outlook, s, timing_own_takeover_ms(s));
	if (!policy_has_slots(&v->policy))
		timing_qnetd_complete(v);
}

/* Set a key, or remove it if value is nullptr. The reasons name the change. */
static void timing_put(struct conf *f, const char *key, const char *value)
{
	const char *old = config_find(&f->items, key);

	if (value == nullptr && old != nullptr) {
		config_problem(&f->reasons, "%s is removed, so that its default applies.", key);
		conf_remove(f, key);
	} else if (value != nullptr && (old == nullptr || strcmp(old, value) != 0)) {
		config_problem(&f->reasons, "%s becomes %s.", key, value);
		conf_set(f, key, value);
	}
}

/* In a larger cluster, a partial cut can end worse than with the default times. */
static void timing_require_pair(const struct profile *profile, uint32_t node_count)
{
	if (profile != nullptr && profile->end_consensus != nullptr && node_count > 2)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the profile %s is for two nodes, and the node list has %u: choose "
			     "fast or default",
			     profile->name, node_count);
}

static void timing_set_links(struct conf *f)
{
	static struct config_problems ignored;
	static struct config c;
	uint32_t links = knet_links(&f->items);
	struct knet_timers timers;

	/* With more than two nodes, totem's token is longer than the key says. */
	(void)config_totem(&f->items, &c, &ignored);
	timers = knet_quick_timers(c.policy.token_ms, __builtin_popcount(links) == 1);
	for (uint32_t link = 0; link < CONFIG_LINKS_MAX; link++) {
		if ((links & 1U << link) == 0)
			continue;
		timing_put(f, text_make(CONFIG_LINK "%u." KNET_INTERVAL_KEY, link),
			   text_make("%u", timers.interval_ms));
		timing_put(f, text_make(CONFIG_LINK "%u." KNET_TIMEOUT_KEY, link),
			   text_make("%u", timers.timeout_ms));
		timing_put(f, text_make(CONFIG_LINK "%u." KNET_PONGS_KEY, link),
			   text_make("%u", timers.pong_count));
	}
}

/* Choose the token for --tolerate, and remove the keys that would let totem give up sooner. */
static void timing_tolerate(struct conf *f, const struct config *c, struct timing_view *v)
{
	static struct config_problems ignored;
	struct expected_times outlook = expected_times_of_file(&f->items, c, &ignored);
	bool acts_sooner = outlook.self_fences || outlook.removes_unfit;

	v->profile = timing_profile("default");
	v->token_ms = times_token_for(v->tolerate_ms, acts_sooner);
	if (acts_sooner)
		config_problem(&f->notes, "a watchdog, on_loss or evict_on_score can act after "
					  "dead_ms, so the token is longer than usual.");
	if (c->policy.heartbeat_ms != 0)
		config_problem(&f->notes,
			       "corosync uses heartbeat_failures_allowed until it restarts, and "
			       "tolerates less meanwhile: restart one node after the other.");
	timing_put(f, "totem.heartbeat_failures_allowed", nullptr);
	timing_put(f, "totem.token_retransmit", nullptr);
	timing_put(f, "totem.hold", nullptr);
}

/* New timers can take a link down for two ticks of knet, which costs a very short token. For a
 * fifth of its old token, totem may then discard the joins that would keep the ring whole
 * (corosync.md). */
static void timing_refuse_leap(const struct config *now, uint64_t token_ms)
{
	struct link_times quick = knet_link_times(knet_quick_timers(now->policy.token_ms, false));

	if (token_ms != 0 && token_ms < times_token_for(TOLERATE_MS_LEAST, false) &&
	    now->policy.token_ms > 10 * token_ms && now->links.return_ms > quick.return_ms)
		COMMAND_FAIL(
			COMMAND_UNSAFE,
			"the step from a token of %u ms to %u ms could split the ring: first run "
			"'qarbctl timing --apply --tolerate=1'",
			now->policy.token_ms, (uint32_t)token_ms);
}

/* A consensus that was chosen for another token would be wrong for this one. But with end_consensus
 * it was chosen for the link cuts that are to pass. */
static void timing_set_totem(struct conf *f, struct timing_view *v)
{
	static struct config_problems ignored;
	static struct config c;
	const char *old = config_find(&f->items, "totem.token");
	bool changes = v->token_ms != 0 &&
		       (old == nullptr || strtoul(old, nullptr, 10) != v->token_ms);

	(void)config_parse(&f->items, &c, &ignored);
	if (v->tolerate_ms != 0)
		timing_tolerate(f, &c, v);
	if (f->origin != nullptr)
		timing_refuse_leap(&c, v->token_ms);
	timing_require_pair(v->profile, c.nodes.count);
	if (v->profile != nullptr && v->profile->end_consensus != nullptr &&
	    !policy_has_slots(&c.policy))
		COMMAND_FAIL(COMMAND_UNSAFE, "the profile %s cannot be used: " NEEDS_WITNESS,
			     v->profile->name);
	if (v->profile != nullptr && v->profile->end_consensus != nullptr && !c.policy.poll_ahead)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the profile %s needs the decision ahead: remove poll_ahead from "
			     "corosync.conf, or choose another profile",
			     v->profile->name);
	if (v->profile != nullptr && v->profile->end_consensus != nullptr)
		rest_key_switch_off(f,
				    "with this profile, it would shorten the pause that a node may "
				    "make");
	if (v->profile != nullptr && v->token_ms == 0)
		v->token_ms = v->profile->token_ms;
	if (v->token_ms != 0)
		conf_set_number(f, "totem.token", (uint32_t)v->token_ms);
	if (v->profile != nullptr) {
		timing_put(f, "totem.consensus", v->profile->consensus);
		timing_put(f, QARB "end_consensus", v->profile->end_consensus);
	} else if (changes && !c.policy.end_consensus) {
		timing_put(f, "totem.consensus", nullptr);
	}
	if (v->suggest)
		timing_set_links(f);
}

/* What this node lacks for end_consensus. The plan of a change shows it for each node instead. */
static struct config_problems lacks;

/* A suggestion needs only the times of totem. The rest of the file may be wrong: people ask for one
 * before they configure the device, or because its times are refused. */
static void timing_from_file(const struct conf *f, struct timing_view *v)
{
	static struct config_problems problems;
	static struct config config, totem;

	if (config_parse(&f->items, &config, &problems) != RC_OK && v->suggest)
		config_totem(&f->items, &totem, &problems);
	corosync_conf_show(stderr, "", &problems);
	ctl_require(problems.count != 0 ? COMMAND_FAILED : COMMAND_DONE);
	v->policy = config.policy;
	v->outlook = expected_times_of_file(&f->items, &config, &lacks);
}

/* The speed of the storage is left out, so that each node and each run computes the same file. */
void timing_write(struct conf *f, struct timing_view *v)
{
	const struct policy *p = &v->suggestion.policy;

	timing_set_totem(f, v);
	timing_from_file(f, v);
	timing_view_complete(v);
	if (p->token_ms != v->policy.token_ms || p->consensus_ms != v->policy.consensus_ms)
		COMMAND_FAIL(COMMAND_UNSAFE, "this line needs --token=%u, and no totem.consensus",
			     p->token_ms);
	/* corosync-qdevice must find its own times if it comes back. */
	if (!policy_suits_qdevice(p))
		conf_set_times(f, p);
	else if (v->suggestion.bound == TIMES_BY_LINE)
		conf_set_number(f, QARB "dead_ms", p->dead_ms);
	else
		conf_remove(f, QARB "dead_ms");
}

/* The engine changes only clusters whose corosync.conf changes. */
static int timing_apply_only_delay(const struct change_options *o)
{
	(void)puts("corosync.conf has these times already. This command will:\n"
		   "  - set Pacemaker's transition-delay to " TRANSITION_DELAY "\n"
		   "To go back, run: " TRANSITION_DELAY_REMOVE);
	local_confirm(o);
	return transition_delay_set() ? COMMAND_DONE : COMMAND_FAILED;
}

/* sbd knows nothing of totem's times. */
static void timing_note_sbd(struct conf *f, uint32_t tolerate_ms)
{
	struct sbd_times sbd = sbd_read_times(nullptr);

	if (sbd.watchdog_s != 0 && (uint64_t)sbd.watchdog_s * 1000 <= tolerate_ms)
		config_problem(&f->notes,
			       "sbd's watchdog still resets a node that pauses for %u s.",
			       sbd.watchdog_s);
}

static int timing_apply(struct change_options *o, struct conf *f, struct timing_view *v)
{
	enum transition_delay delay;
	bool file_stays;

	change_begin(f);
	timing_write(f, v);
	bucket_times_fit(f, o, STORE_ALL_BUCKETS);
	if (v->tolerate_ms != 0)
		timing_note_sbd(f, v->tolerate_ms);
	delay = transition_delay_ask();
	file_stays = node_same(f->text, f->origin);
	if (delay == DELAY_UNSET && file_stays && !unfinished_exists())
		return timing_apply_only_delay(o);
	o->adds_delay = delay == DELAY_UNSET;
	if (delay == DELAY_SHORT ||
	    (delay == DELAY_UNKNOWN && PACEMAKER_ASK(CRM_NODE, "--version")))
		config_problem(&f->notes, TIMING_DELAY_ADVICE);
	/* Then there is no plan that would show the notes. */
	if (file_stays)
		corosync_conf_show(stdout, "note: ", &f->notes);
	return change_apply(o, f);
}

/* returns: whether the daemon is running. */
static bool timing_from_daemon(struct timing_view *v)
{
	static struct ipc_response r;
	int exit_code = ctl_ask_running(&(struct ipc_request){ .type = IPC_STATUS }, &r);

	if (exit_code == COMMAND_NOT_RUNNING)
		return false;
	ctl_require(exit_code);
	/* Times that follow a slow line are no basis for those of the file. */
	if (v->suggest && status_slow_beat_ms(&r.status) != 0)
		return false;
	v->policy = r.status.arb.policy;
	v->outlook = expected_times_of_daemon(&r.status, &lacks);
	v->live = &r.status;
	v->source = "the running daemon";
	return true;
}

int timing_main(int argc, char **argv)
{
	struct timing_view v = { .suggest = false };
	static struct conf f;
	struct change_options o = {};
	bool apply = false;
	enum command_form form = FORM_TEXT;
	const char *config = nullptr, *profile = nullptr, *tolerate = nullptr;
	const struct command_option options[] = {
		{ "tolerate", 0, .text = &tolerate },
		{ "suggest", 's', .flag = &v.suggest },
		{ "apply", 0, .flag = &apply },
		{ "token", 0, .number = &v.token_ms, .least = 300, .most = 600000 },
		{ "profile", 0, .text = &profile },
		CHANGE_OPTIONS(o),
		{ "round-trip", 0, .number = &v.round_trip_ms, .least = 1,
		  .most = TIMES_ROUND_TRIP_MS_MAX },
		{ "config", 'c', .text = &config },
		{ "output-as", 'o', .form = &form, .allowed = "text, xml or json" },
		{ 0 },
	};
	const struct command_line line = { "timing", timing_help, options, 0, 0, nullptr };

	ctl_parse(&line, &argc, &argv);
	lacks.count = 0;
	v.profile = timing_profile(profile);
	if (tolerate != nullptr && (profile != nullptr || v.token_ms != 0))
		return command_refuse(COMMAND_USAGE, "--tolerate excludes --token and --profile");
	if (tolerate != nullptr)
		v.tolerate_ms = timing_read_seconds(tolerate);
	v.suggest = v.suggest || apply || profile != nullptr || v.token_ms != 0 ||
		    tolerate != nullptr || v.round_trip_ms != 0;
	if (apply ? config != nullptr || form != FORM_TEXT : change_options_given(&o))
		return command_refuse(COMMAND_USAGE, "--apply excludes --config and --output-as, "
						     "and the options of a change need it");
	if (apply)
		return timing_apply(&o, &f, &v);
	if (config != nullptr || v.token_ms != 0 || v.tolerate_ms != 0 || v.profile != nullptr ||
	    !timing_from_daemon(&v)) {
		conf_load(&f, config);
		timing_set_totem(&f, &v);
		timing_from_file(&f, &v);
		v.source = config != nullptr ? config : CTL_CONFIG;
		if (config == nullptr && v.token_ms == 0 &&
		    totem_ask(&v.policy.token_ms, &v.policy.consensus_ms) == RC_OK)
			v.source = CTL_CONFIG ", and totem's times from corosync";
	}
	timing_view_complete(&v);
	if (form == FORM_TEXT) {
		corosync_conf_show(stdout, "note: ", &f.reasons);
		corosync_conf_show(stdout, "note: ", &f.notes);
		timing_print(&v);
		/* Only root can read the saved CIB, and another file may be for another cluster. */
		if (config == nullptr && geteuid() == 0)
			end_consensus_warn_of_fencing(&v.policy, &lacks);
		corosync_conf_show(stdout, "warning: ", &lacks);
	} else {
		timing_emit(&v, form);
	}
	return COMMAND_DONE;
}
