/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The output of `qarbctl timing`. */
#include <inttypes.h>
#include <stdarg.h>

#include "config/config.h"
#include "qarbctl/show/show.h"
#include "qarbctl/timing/timing.h"
#include "rules/cutoff.h"

static const char *const timing_bounds[] = { TIMES_BOUNDS(ROW_WORD) };

[[gnu::format(printf, 3, 4)]]
static void print_time(const char *name, uint64_t ms, const char *why, ...)
{
	va_list ap;

	(void)printf("  %-14s %7" PRIu64 " ms  ", name, ms);
	va_start(ap, why);
	(void)vprintf(why, ap);
	va_end(ap);
	(void)putchar('\n');
}

static void print_cutoff(const struct policy *p)
{
	print_time("undecided", cutoff_wait_ms(p),
		   "after the new membership, a node that loses its peer serves on for this long "
		   "while the arbiter is away");
}

static void print_qnetd(const struct timing_view *v)
{
	const struct policy *p = &v->policy;
	uint32_t lease_ms = timing_qnetd_lease_ms(p);

	(void)printf("qarb, with a qnetd\n");
	print_time("dead_ms", p->dead_ms, "without fencing, sync_timeout follows from it");
	print_time("outage_ms", lease_ms,
		   "how long a node that already serves alone keeps the vote without the qnetd");
	print_time("takeover (X)", v->advance.takeover_ms,
		   "1.5 times the heartbeat that qarbd has asked for: the qnetd has dropped a "
		   "silent node");
	(void)printf("if Pacemaker fences first, or sbd covers the pair\n");
	print_cutoff(p);
	print_time("head start", QNETD_HEAD_START_MS,
		   "a node that boots or reconnects alone waits for the other to connect");
	print_time("sbd's cover", (uint64_t)timing_qnetd_sbd_cover_s(p) * 1000,
		   "Pacemaker must wait so much longer than sbd's watchdog; the lease is then at "
		   "most 11.5 s");
	(void)printf("otherwise\n");
	print_time("lone start", timing_qnetd_wait_ms(p),
		   "that node waits out the other's outage_ms and timeout");
	(void)puts(TIMING_RESULTS);
	print_time("failover", v->advance.failover_ms, "the longer of detection and X");
}

/* The times of the slots mean nothing to a qnetd. */
static uint64_t worst_decision_ms(const struct policy *p)
{
	if (!policy_has_slots(p))
		return timing_qnetd_answer_ms(p);
	return (uint64_t)p->settle_ms + p->interval_ms;
}

/* How long a node lets corosync wait for a decision, while its arbiters answer. */
static uint64_t decision_limit_ms(const struct policy *p)
{
	return timing_quorum_kept_ms(p) - timing_ring_ms(p);
}

static void print_corosync(const struct policy *p)
{
	(void)printf("totem\n");
	print_time("token", p->token_ms, "corosync suspects a node that is silent for this long");
	print_time("consensus", p->consensus_ms,
		   "how long the others then wait to form a new membership");
	print_time("detection", timing_detection_ms(p),
		   "token + consensus: corosync has noticed that a node is dead");
	if (p->heartbeat_ms != 0)
		print_time("heartbeat", p->heartbeat_ms,
			   "heartbeat_failures_allowed: a node may be suspected after this time");
	(void)printf("votequorum\n");
	print_time("timeout", p->timeout_ms,
		   "corosync forgets a vote that is not renewed within this time");
	print_time("sync_timeout", p->sync_timeout_ms,
		   "the longest that a new membership waits for the first vote");
	if (p->wait_ms != 0)
		print_time("long wait", p->wait_ms,
			   "added to sync_timeout: Pacemaker fences first, or checks are slow");
}

static void print_values(const struct policy *p)
{
	(void)printf("qarb; the formulas of the keys are their defaults\n");
	print_time("dead_ms", p->dead_ms,
		   "a node without a heartbeat for this long counts as dead");
	print_time("interval_ms", p->interval_ms, "dead_ms / 8: time between heartbeats");
	print_time("hold_ms", p->hold_ms,
		   "dead_ms / 2: how long a node keeps the vote after its last heartbeat");
	print_time("poll_ms", p->poll_ms,
		   "dead_ms / 10: how long a call to votequorum may block before heartbeats stop");
	print_time("settle_ms", p->settle_ms,
		   "the smaller of detection and sync_timeout / 2: how long a decision waits for "
		   "all nodes to notice a split");
	print_time("margin_ms", p->margin_ms,
		   "poll_ms + sync_timeout / 10: an undecided node answers \"no\" this long before "
		   "sync_timeout");
	print_time("late_ms", p->late_ms,
		   "2 * dead_ms: how long after an error a write may still reach the disk");
	print_time("takeover (X)", timing_own_takeover_ms(p),
		   "1.021 * (hold_ms + poll_ms + timeout + sync_timeout) + interval_ms: a node "
		   "that was silent for this long has no vote");
}

static bool is_lengthened(const struct timing_view *v)
{
	return v->live != nullptr && status_slow_beat_ms(v->live) != 0;
}

static void print_pace(const struct timing_view *v)
{
	const struct policy *p = &v->policy;

	if (is_lengthened(v)) {
		print_time("slow heartbeat", v->outlook.beat_ms_max,
			   "interval_ms, hold_ms, dead_ms and settle_ms are lengthened for it, "
			   "until heartbeats are quick again");
		print_time("stretch", p->stretch_ms, "added to sync_timeout meanwhile");
	}
	if (p->rest_ms == 0 || p->outage_ms == 0)
		return;
	print_time("rest_ms", p->rest_ms,
		   "time between the heartbeats of a calm cluster: a lost arbiter is noticed up to "
		   "this much later");
	print_time("long lease", timing_long_lease_ms(p),
		   "outage_ms + rest_ms: the longest that a vote lasts without the arbiter, while "
		   "the membership stays the same");
}

static void print_live_takeover(const struct timing_view *v)
{
	for (uint32_t i = 0; i < v->live->arb.arbiter_count; i++) {
		const struct peer_status *peers = v->live->arb.disk[i].peer;
		bool shared = v->live->arb.disk[i].hold_ms > v->policy.hold_ms &&
			      status_shares_lease(v->live);

		(void)printf("takeover time of each node, from its slot on %s%s\n",
			     v->live->disk[i].name,
			     shared ? "; the other members wait only for X" : "");
		for (const struct peer_status *p = peers; p < peers + NODES_MAX; p++)
			if (p->node_id != 0)
				(void)printf("  %-14u %7" PRIu64
					     " ms  %s, slowest recent heartbeat %u ms%s\n",
					     p->node_id, p->takeover_ms,
					     status_node_name(v->live, p->node_id), p->beat_ms_max,
					     p->live ? "" : ", not live");
	}
}

/* returns: what to change if the survivors agree too late with p, or else an empty text. */
static const char *timing_advice(const struct timing_view *v, const struct policy *p,
				 const struct times_advance *a)
{
	const struct policy *s = &v->suggestion.policy;
	uint64_t more_ms = v->suggested.raise_ms;
	const char *raise = "";

	if (!policy_has_slots(p) || is_lengthened(v))
		return "";
	if (p->heartbeat_ms != 0 && !a->in_time)
		return "remove totem.heartbeat_failures_allowed";
	if (a->raise_ms != 0)
		raise = text_make("raise totem.%s by %" PRIu64 " ms",
				  a->by_token ? "token" : "consensus", a->raise_ms);
	if (v->suggested.missing_ms >= a->missing_ms)
		return raise;
	/* Only timeout and sync_timeout are too long, for example because they are not given. */
	if (p->dead_ms == s->dead_ms && more_ms == 0)
		return text_make("set timeout: %u and sync_timeout: %u", s->timeout_ms,
				 s->sync_timeout_ms);
	return text_make("%s%sif the storage is fast enough, %sset dead_ms: %u, timeout: %u and "
			 "sync_timeout: %u",
			 raise, raise[0] != 0 ? ", or, " : "",
			 more_ms != 0 ? text_make("raise it by %" PRIu64 " ms and ", more_ms) : "",
			 s->dead_ms, s->timeout_ms, s->sync_timeout_ms);
}

static void print_advance(const struct times_advance *a)
{
	if (a->ended)
		return;
	print_time("advance", a->decided_ms,
		   "takeover time, interval_ms and some disk accesses: the survivors agree %" PRIu64
		   " ms %s corosync's next membership, which takes %" PRIu64 " ms or more",
		   a->in_time ? a->ring_ms - a->decided_ms : a->missing_ms,
		   a->in_time ? "before" : "too late for", a->ring_ms);
}

static void print_change(const struct timing_view *v, const struct policy *p,
			 const struct times_advance *a)
{
	static struct config_problems warnings;
	uint64_t detection_ms = timing_detection_ms(p);
	const char *change = timing_advice(v, p, a);

	warnings.count = 0;
	if (config_warn_failover(p, &warnings))
		(void)printf("warning: %s\n", warnings.line[0]);
	if (a->takeover_ms > detection_ms && policy_has_slots(p))
		(void)printf("warning: the takeover time is %" PRIu64
			     " ms longer than corosync needs to notice a dead node, which delays "
			     "each failover; %s\n",
			     a->takeover_ms - detection_ms, change);
	else if (change[0] != 0 && warnings.count == 0)
		(void)printf("to shorten a failover by a second or two: %s\n", change);
}

static const char *link_cut_condition(const struct timing_view *v, const struct policy *p)
{
	if (v->outlook.removes_unfit)
		return ", even if that fails a heuristic";
	if (!expected_times_in_effect(&v->outlook, p).end_consensus || v->outlook.patient.no_pair)
		return "";
	if (v->outlook.patient.paths == PATHS_SHARED)
		return ", because the arbiter has no other path";
	return ", if the arbiter has another path";
}

static void print_tolerance(const struct timing_view *v, const struct policy *p)
{
	struct times_tolerance t = expected_times_tolerance(&v->outlook, p);

	print_time("link cut", t.link_cut_ms, "the cluster network may fail for this long%s",
		   link_cut_condition(v, p));
	print_time("node pause", t.node_pause_ms,
		   "a node may stand still for this long without being fenced");
	print_time("arbiter pause", t.arbiter_pause_ms,
		   "the arbiter may be away for this long, even if its vote is needed, unless a "
		   "node leaves meanwhile");
	if (expected_times_in_effect(&v->outlook, p).end_consensus)
		print_time("slower", timing_detection_ms(p),
			   "token + consensus: %sa death while qarbd is down",
			   v->outlook.patient.no_pair ? "" : "a lasting split, or ");
}

static void print_outlook(const struct timing_view *v)
{
	print_time("failover", v->suggested.failover_ms,
		   "from the loss of power of a node to the vote of the survivors");
	print_tolerance(v, &v->suggestion.policy);
	if (v->profile != nullptr && v->profile->fast)
		(void)puts(TIMING_DELAY_ADVICE);
}

static void print_meaning(const struct timing_view *v)
{
	const struct policy *p = &v->policy;
	const struct times_advance *a = &v->advance;

	(void)printf("if Pacemaker fences first\n");
	print_cutoff(p);
	(void)puts(TIMING_RESULTS);
	print_time("decision", worst_decision_ms(p),
		   "settle_ms + interval_ms, if no node is dead; while the arbiter answers, "
		   "corosync waits for %" PRIu64 " ms%s",
		   decision_limit_ms(p),
		   v->live == nullptr && decision_limit_ms(p) < STRETCH_MS
			   ? ", or up to 30 s if Pacemaker fences first"
			   : "");
	print_advance(a);
	if (a->in_time)
		print_time("failover", a->failover_ms, "%s",
			   a->ended ? "the survivors agree after the takeover time, and end "
				      "corosync's wait"
				    : "equals detection, because the survivors agree earlier");
	else
		print_time("failover", a->failover_ms, "%s, plus %s%" PRIu64 " ms)",
			   a->takeover_ms <= timing_detection_ms(p)
				   ? "detection, which covers the takeover time"
				   : "the takeover time, which is longer than detection",
			   v->outlook.beat_ms_max != 0
				   ? "4 heartbeats at the slowest recent speed ("
				   : "a few disk accesses (at most interval_ms, ",
			   a->round_trips_ms);
}

static void print_limits(const struct timing_view *v)
{
	const struct policy *p = &v->policy;

	print_tolerance(v, p);
	print_time("stale flag", timing_detection_ms(p),
		   "a node that resumes after a freeze (of corosync, the kernel or a virtual "
		   "machine) may\n%29sshow its old quorum until corosync's next membership: token "
		   "+ consensus.\n%29sOnly fencing and watchdogs close that gap",
		   "", "");
	if (!is_lengthened(v))
		print_change(v, p, &v->advance);
	else if (v->advance.decided_ms > timing_quorum_kept_ms(p))
		(void)printf("warning: while heartbeats are this slow, a survivor that needs the "
			     "vote loses quorum in a failover\n");
}

/* What the line costs, and the times of totem if they must change. */
static void print_line(const struct timing_view *v)
{
	const struct policy *now = &v->policy, *p = &v->suggestion.policy;

	if (!v->suggested.ended)
		print_time("cost", v->suggested.failover_ms - timing_detection_ms(now),
			   "how much longer that is than token + consensus are now");
	if (timing_detection_ms(p) == timing_detection_ms(now))
		return;
	(void)printf("note: on this line a survivor could lose quorum unless totem waits longer, "
		     "or Pacemaker fences first\n"
		     "totem {\n  token: %u\n",
		     p->token_ms);
	if (now->consensus_ms != now->token_ms + now->token_ms / 5)
		(void)printf("  consensus: %u\n", p->consensus_ms);
	(void)printf("}\n");
}

static void print_suggested_timeouts(const struct policy *p)
{
	if (!policy_has_slots(p)) {
		print_time("timeout", p->timeout_ms, "at least the default of corosync-qdevice");
		print_time("sync_timeout", p->sync_timeout_ms,
			   "dead_ms, and at least 2 s; 30 s if Pacemaker fences first");
		return;
	}
	print_time("timeout", p->timeout_ms,
		   "half of dead_ms: the vote is renewed three times within this time");
	print_time("sync_timeout", p->sync_timeout_ms,
		   "the same as dead_ms: a decision takes less time, and the vote of a dead node "
		   "ends soon");
}

static void print_suggestion(const struct timing_view *v)
{
	const struct policy *p = &v->suggestion.policy;
	const struct times_advance *a = &v->suggested;

	(void)printf("suggestion for token %u ms, consensus %u ms\n", p->token_ms, p->consensus_ms);
	print_time("dead_ms", p->dead_ms, "%s", timing_bounds[v->suggestion.bound]);
	print_suggested_timeouts(p);
	print_time("takeover (X)", a->takeover_ms, "%s",
		   a->takeover_ms <= timing_detection_ms(p)
			   ? "ends before corosync notices a dead node"
			   : "longer than corosync needs to notice a dead node, which delays each "
			     "failover");
	if (policy_has_slots(p))
		print_advance(a);
	print_outlook(v);
	if (v->round_trip_ms != 0)
		print_line(v);
	if (v->outlook.beat_ms_max == 0 && policy_has_slots(p))
		(void)printf("  the speed of the storage is not known: see 'qarbctl disk probe'\n");
	print_change(v, p, a);
	if (p->consensus_ms < p->token_ms)
		(void)printf("note: leave out totem.consensus and lower the token instead: that "
			     "tolerates longer pauses, and with three or more nodes corosync needs "
			     "a consensus above the token\n");
	if (v->token_ms != 0 && p->token_ms == v->policy.token_ms)
		(void)printf("totem {\n  token: %" PRIu64 "\n%s}\n", v->token_ms,
			     p->end_consensus ? text_make("  consensus: %u\n", p->consensus_ms)
					      : "");
	if (!policy_has_slots(p) && v->suggestion.bound == TIMES_BY_LINE)
		(void)printf("run: qarbctl set dead_ms=%u\n", p->dead_ms);
	else if (!policy_has_slots(p))
		(void)printf("qarbd derives these times by itself, unless dead_ms is set\n");
	else
		(void)printf(
			"quorum {\n  device {\n    timeout: %u\n    sync_timeout: %u\n    qarb {\n"
			"      dead_ms: %u\n%s    }\n  }\n}\n",
			p->timeout_ms, p->sync_timeout_ms, p->dead_ms,
			p->end_consensus ? "      end_consensus: on\n" : "");
}

void timing_print(const struct timing_view *v)
{
	(void)printf("from %s\n", v->source);
	if (v->suggest) {
		print_suggestion(v);
		return;
	}
	print_corosync(&v->policy);
	if (v->live != nullptr && v->live->arb.peer_client == CLIENT_STOCK) {
		(void)printf(
			"the other node runs corosync-qdevice, so the pair has the times of that "
			"program\n");
		return;
	}
	if (!policy_has_slots(&v->policy)) {
		print_qnetd(v);
	} else {
		print_values(&v->policy);
		print_pace(v);
		if (v->live != nullptr)
			print_live_takeover(v);
		print_meaning(v);
	}
	print_limits(v);
}

static void emit_live(struct emit *e, const struct timing_view *v)
{
	field_open(e, FIELD_LIST, "nodes", "The running daemon's view of the nodes.");
	for (uint32_t i = 0; v->live != nullptr && i < v->live->arb.arbiter_count; i++) {
		for (uint32_t k = 0; k < NODES_MAX; k++) {
			const struct peer_status *p = &v->live->arb.disk[i].peer[k];

			if (p->node_id == 0)
				continue;
			field_open(e, FIELD_OBJECT, "node", "One node on one arbiter.");
			FIELD(e, "arbiter", v->live->disk[i].name, "Name of the arbiter.");
			FIELD(e, "node_id", p->node_id, "ID of the node.");
			FIELD(e, "live", p->live, "Whether its slot changed within dead_ms.");
			FIELD(e, "x_ms", p->takeover_ms, "Takeover time of the node.");
			FIELD(e, "beat_ms_max", p->beat_ms_max, "Slowest recent heartbeat, or 0.");
			field_close(e);
		}
	}
	field_close(e);
}

static void emit_outlook(struct emit *e, const struct timing_view *v, const struct policy *p,
			 const struct times_advance *a)
{
	struct times_tolerance t = expected_times_tolerance(&v->outlook, p);

	field_open(e, FIELD_OBJECT, "advance", "Deciding ahead. Times count from a power loss.");
	FIELD(e, "in_time", a->in_time, "Whether the survivors agree before the next ring forms.");
	FIELD(e, "decided_ms", a->decided_ms, "Latest time at which the survivors agree.");
	FIELD(e, "ring_ms", a->ring_ms, "Earliest time at which corosync forms the next ring.");
	FIELD(e, "left_ms", a->in_time ? a->ring_ms - a->decided_ms : 0,
	      "Time from the decision to the ring; 0 if the decision is late.");
	FIELD(e, "missing_ms", a->missing_ms, "How late the decision is, or 0.");
	FIELD(e, "change", timing_advice(v, p, a),
	      "Advice for deciding in time, as free text, or empty.");
	FIELD(e, "keeps_quorum", (bool)(a->decided_ms <= timing_quorum_kept_ms(p)),
	      "False if a survivor can lose quorum while it waits for the vote. For a file, it is "
	      "assumed that Pacemaker does not fence first.");
	field_close(e);
	field_open(e, FIELD_OBJECT, "tolerates", "Faults that pass unnoticed, as lower bounds.");
	FIELD(e, "link_cut_ms", t.link_cut_ms, "Longest failure of the cluster network.");
	FIELD(e, "node_pause_ms", t.node_pause_ms, "Longest pause of a node.");
	FIELD(e, "arbiter_pause_ms", t.arbiter_pause_ms,
	      "Longest pause of the arbiters, unless a node leaves meanwhile.");
	field_close(e);
}

void timing_emit(const struct timing_view *v, enum command_form form)
{
	const struct policy *p = &v->policy;
	const struct policy *s = &v->suggestion.policy;
	struct emit e;

	field_begin(&e, form, "timing");
	FIELD(&e, "source", v->source, "Where the times come from, as free text.");
	FIELD(&e, "running", (bool)(v->live != nullptr),
	      "Whether a running daemon uses these times.");
	FIELD(&e, "x_ms_max", v->advance.takeover_ms, "Longest takeover time of a live node.");
	FIELD(&e, "worst_decision_ms", worst_decision_ms(p),
	      "Longest time for a decision if no node is dead. With a qnetd, what its answer may "
	      "take.");
	FIELD(&e, "decision_limit_ms", decision_limit_ms(p),
	      "How long corosync waits for a decision while the arbiters answer. For a file, "
	      "without the long wait.");
	FIELD(&e, "undecided_ms", cutoff_wait_ms(p),
	      "If Pacemaker fences first, how long a node serves on in a new membership that has "
	      "neither quorum of its own nor an arbiter.");
	FIELD(&e, "failover_ms", v->advance.failover_ms,
	      "Time from a node's power loss until the survivors have the vote.");
	FIELD(&e, "stale_flag_ms", timing_detection_ms(p),
	      "How long a node that was frozen may report its old quorum.");
	status_emit_times(&e, p);
	emit_live(&e, v);
	emit_outlook(&e, v, p, &v->advance);
	if (v->suggest) {
		field_open(&e, FIELD_OPTIONAL, "suggestion",
			   "With --suggest: times that suit the token and the slowest heartbeat.");
		FIELD(&e, "dead_ms", s->dead_ms, "Silence after which a node counts as dead.");
		FIELD(&e, "timeout_ms", s->timeout_ms, "quorum.device.timeout");
		FIELD(&e, "sync_timeout_ms", s->sync_timeout_ms, "quorum.device.sync_timeout");
		FIELD(&e, "x_ms", v->suggested.takeover_ms, "Takeover time with these times.");
		FIELD(&e, "failover_ms", v->suggested.failover_ms,
		      "Failover time with these times.");
		FIELD(&e, "because", timing_bounds[v->suggestion.bound],
		      "What determines this dead_ms, as free text.");
		FIELD(&e, "token_ms", s->token_ms,
		      "totem.token; only --tolerate, --token, --profile and --round-trip change "
		      "it.");
		FIELD(&e, "consensus_ms", s->consensus_ms, "totem.consensus with that token.");
		emit_outlook(&e, v, s, &v->suggested);
		field_close(&e);
	}
	field_end(&e);
}
