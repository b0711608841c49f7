/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Finds the errors, warnings and notices in a status. */
#include <inttypes.h>
#include <stdarg.h>
#include <string.h>

#include "config/config.h"
#include "model/config_key.h"
#include "model/kind.h"
#include "qarbctl/status/text.h"

enum { LIST_WIDTH = 187 };

const char *const fact_level_words[] = { "info", "warning", "error" };

/* The texts stay literals, so that the compiler checks their arguments. */
#define FACT(name, id, level, problem, text) static const char text_##name[] = text;
#include "qarbctl/status/facts.def"
#undef FACT

static const struct {
	const char *id;
	enum fact_level level;
} kinds[] = {
#define FACT(name, id, level, problem, text) { id, level },
#include "qarbctl/status/facts.def"
};

/* What is being checked. */
struct scope {
	const struct ipc_status *s;
	const struct disk_status *d; /* the arbiter, or nullptr for the whole node */
	const struct ipc_disk *device;
	const char *arbiter; /* the name in the messages, or empty */
};

static struct facts facts;

/* ADD(scope, row of facts.def, ID of the node concerned or 0, arguments of the text) */
#define ADD(w, name, ...) add_fact(w, KIND_##name, text_##name, __VA_ARGS__)

[[gnu::format(printf, 3, 5)]]
static void add_fact(const struct scope *w, enum fact_kind kind, const char *format,
		     uint32_t node_id, ...)
{
	struct fact *f = &facts.fact[facts.count];
	va_list ap;

	if (facts.count == FACTS_MAX)
		return;
	facts.count++;
	*f = (struct fact){ kind, kinds[kind].level, kinds[kind].id, w->arbiter, node_id, "" };
	va_start(ap, node_id);
	(void)vsnprintf(f->text, sizeof(f->text), format, ap);
	va_end(ap);
}

/* Format a list of nodes as "2 (b), 3 (c) and 4 more". Nodes that do not fit are counted, so that
 * the list does not look complete. */
static const char *list_nodes(const struct ipc_status *s, const struct members *nodes)
{
	const char *text = "";

	for (uint32_t i = 0; i < nodes->count; i++) {
		const char *more = text_make("%s%s%u (%s)", text, i == 0 ? "" : ", ",
					     nodes->node_id[i],
					     status_node_name(s, nodes->node_id[i]));

		if (strlen(more) > LIST_WIDTH)
			return text_make("%s and %u more", text, nodes->count - i);
		text = more;
	}
	return text;
}

static const char *list_slots(const struct scope *w, uint64_t set)
{
	struct members nodes = {};

	for (; set != 0; set &= set - 1)
		nodes.node_id[nodes.count++] = w->d->peer[__builtin_ctzll(set)].node_id;
	return list_nodes(w->s, &nodes);
}

/* The nodes of the node list that are not members. */
static struct members missing_nodes(const struct ipc_status *s)
{
	struct members nodes = {};

	for (uint32_t i = 0; i < s->node_count; i++)
		if (!members_contain(&s->arb.view.members, s->node[i].node_id))
			nodes.node_id[nodes.count++] = s->node[i].node_id;
	return nodes;
}

static const char *list_missing(const struct ipc_status *s)
{
	struct members nodes = missing_nodes(s);

	return nodes.count != 0 ? list_nodes(s, &nodes) : "none";
}

static void check_corosync(const struct scope *w)
{
	const struct ipc_status *s = w->s;

	if (!status_has_corosync(s)) {
		ADD(w, NO_COROSYNC, 0);
		return;
	}
	if (!s->arb.registered && strcmp(s->other_device, DEVICE_WITHOUT_NAME) == 0)
		ADD(w, NAMELESS_DEVICE, 0);
	else if (!s->arb.registered && s->other_device[0] != 0)
		ADD(w, OTHER_DEVICE, 0, s->other_device);
	else if (!s->arb.registered)
		ADD(w, NOT_REGISTERED, 0);
	if (s->expected_votes != 0 && s->quorum_votes <= s->expected_votes / 2)
		ADD(w, QUORUM_TOO_LOW, 0, s->quorum_votes, s->expected_votes);
	if (s->wait_for_all == IPC_WFA_WAITING && missing_nodes(s).count != 0)
		ADD(w, WAIT_FOR_ALL, 0, list_missing(s));
	else if (s->wait_for_all == IPC_WFA_WAITING)
		ADD(w, WAIT_FOR_DEVICE, 0);
	if (s->gathers_since_ms != 0 && s->gathers_since_ms <= s->arb.now_ms)
		ADD(w, STANDS_STILL, 0, s->arb.now_ms - s->gathers_since_ms);
	if (s->lacks_force_gather)
		ADD(w, NO_FORCE_GATHER, 0);
}

static void check_settings(const struct scope *w)
{
	static struct config_problems warnings;
	enum cold_start mode = w->s->arb.policy.cold_start;

	if (w->s->arb.reason == REASON_COLD_START)
		ADD(w, COLD_START, 0, config_key_word(KEY_cold_start, mode),
		    mode == COLD_START_ALL ? "all nodes are up"
					   : "one of the nodes that last had the vote is up",
		    list_missing(w->s));
	warnings.count = 0;
	/* Beside corosync-qdevice, the times are those of that program. Lengthened times are not
	 * those of corosync.conf either. */
	if (w->s->arb.peer_client != CLIENT_STOCK && status_slow_beat_ms(w->s) == 0 &&
	    config_warn_failover(&w->s->arb.policy, &warnings))
		ADD(w, BAD_TIMES, 0, warnings.line[0]);
}

static void check_pace(const struct scope *w)
{
	const struct hindrance *hindrance = status_hindrance(w->s);

	if (status_slow_beat_ms(w->s) != 0 && status_current(w->s))
		ADD(w, SLOW_LINE, 0, status_slow_beat_ms(w->s));
	if (hindrance != nullptr)
		ADD(w, NO_REST, 0, hindrance->cause);
}

static void check_fitness(const struct scope *w)
{
	const struct ipc_status *s = w->s;
	const struct fitness *f = &s->fitness;

	if (f->known && !f->fit && s->arb.outdone)
		ADD(w, LESS_FIT, s->arb.node_id, f->score, f->score_max, f->min_score, s->failing);
	else if (f->known && !f->fit)
		ADD(w, NOT_FIT, s->arb.node_id, f->score, f->score_max, f->min_score, s->failing);
	else if (s->failing[0] != 0)
		ADD(w, CHECK_FAILS, s->arb.node_id, s->failing, f->score, f->min_score);
}

static void check_evictions(const struct scope *w)
{
	const struct evict_status *e = &w->s->arb.evict;

	if (e->loop_node_id != 0)
		ADD(w, RING_LOOP, e->loop_node_id, e->loop_rings, e->loop_node_id,
		    status_node_name(w->s, e->loop_node_id));
	for (const struct evict_item *t = e->item; t < e->item + e->count; t++)
		if (!t->ordered && !t->hangs && t->gate == EVICT_GATE_LAST_ABLE)
			ADD(w, LAST_ABLE, t->node_id, t->node_id,
			    status_node_name(w->s, t->node_id));
}

static void check_peers(const struct scope *w)
{
	const struct disk_status *d = w->d;

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const struct peer_status *p = &d->peer[i];
		const char *name = status_node_name(w->s, p->node_id);
		bool other = p->node_id != w->s->arb.node_id;
		bool unfit = other && p->live && !p->fit;

		if (other && status_lacks_corosync(w->s, d, i))
			ADD(w, PEER_WITHOUT_COROSYNC, p->node_id, p->node_id, name);
		if (unfit) /* a node without heuristics has no score */
			ADD(w, PEER_NOT_FIT, p->node_id, p->node_id, name,
			    p->score_max != 0
				    ? text_make(": score %u of %u", p->score, p->score_max)
				    : "");
		if (status_has_other_settings(w->s, p))
			ADD(w, CONFIG_DIFFERS, p->node_id, p->node_id, name);
	}
}

/* Slots that are corrupt on this arbiter but valid on another. Heartbeats continue in this case, so
 * nothing else shows the loss of redundancy. */
static void check_slots(const struct scope *w)
{
	uint64_t corrupt = 0;

	for (uint32_t i = 0; i < NODES_MAX; i++)
		if (w->d->peer[i].node_id != 0 && w->d->peer[i].silent_ms == UINT64_MAX &&
		    status_silent_ms(w->s, w->d, i) != UINT64_MAX)
			corrupt |= slot_bit(i);
	if (corrupt != 0)
		ADD(w, SLOT_UNREADABLE, 0, list_slots(w, corrupt));
}

static void add_outage(const struct scope *w)
{
	uint64_t left_ms = status_left(w->s, w->d->hold_until_ms);

	if (status_shares_lease(w->s))
		ADD(w, SHARED_OUTAGE, 0, w->d->beat_age_ms, left_ms);
	else
		ADD(w, OUTAGE, 0, w->d->beat_age_ms, left_ms);
}

/* What works only until qarbd is restarted, or until a signature expires. */
static void check_next_start(const struct scope *w)
{
	const char *warning = w->device->key_warning;

	if (warning[0] != 0 && kind_of(w->device->device)->has_credentials)
		ADD(w, CREDENTIALS_AT_RISK, w->s->arb.node_id, warning);
	else if (warning[0] != 0 && !policy_has_slots(&w->s->arb.policy))
		ADD(w, QNETD_EXPIRED, 0, warning);
	else if (warning[0] != 0)
		ADD(w, KEY_UNUSABLE, 0, warning);
	if (w->device->failure_code == FAILURE_HEADER_LOST)
		ADD(w, HEADER_LOST, 0);
}

static void check_arbiter(const struct scope *w)
{
	const struct disk_status *d = w->d;
	enum rc rc = w->device->rc;
	uint32_t hold_ms = w->s->arb.policy.hold_ms;
	const char *failure = w->device->failure;
	/* The daemon sends no reason while its request is still running. */
	const char *hint = failure[0] != 0			    ? text_make(": %s", failure)
			   : kind_of(w->device->device)->logs_waits ? "; see the log"
								    : "";

	check_next_start(w);
	if (w->device->history[0] != 0)
		ADD(w, BUCKET_HISTORY, 0, w->device->history);
	if (d->idle || status_is_unasked(w->s) ||
	    (!status_has_corosync(w->s) && !policy_has_slots(&w->s->arb.policy)))
		return;
	if (w->device->storage != STORAGE_WORKS)
		ADD(w, WITNESS_STORAGE, 0, storage_state_text(w->device->storage),
		    storage_state_remedy(w->device->storage));
	if (d->foreign)
		ADD(w, FOREIGN, 0);
	else if (d->phase == DISK_OUT)
		ADD(w, OUT_OF_USE, 0);
	else if (d->phase == DISK_CLOSED && failure[0] != 0)
		ADD(w, NOT_OPEN, 0, failure, "");
	else if (d->phase == DISK_CLOSED)
		ADD(w, NOT_OPEN, 0, rc == RC_OK ? "it has only just been opened" : rc_text(rc),
		    rc == RC_OK ? "" : hint);
	else if (!d->shared)
		ADD(w, NOT_SHARED, 0);
	else if (d->casting && d->hold_ms > hold_ms && d->beat_age_ms > hold_ms &&
		 d->hold_until_ms > w->s->arb.now_ms && !w->s->arb.alone)
		add_outage(w);
	else if (d->write_outstanding && d->write_age_ms > hold_ms)
		ADD(w, WRITE_UNANSWERED, 0, d->write_age_ms, hint);
	else if (d->phase == DISK_BEATING && d->beat_age_ms > hold_ms)
		ADD(w, NO_BEAT, 0, hold_ms, hint);
	else if (d->phase == DISK_BEATING)
		check_slots(w);
	else if (failure[0] != 0) /* before the first heartbeat */
		ADD(w, NOT_OPEN, 0, failure, "");
}

static void check_wait(const struct scope *w)
{
	const struct disk_status *d = w->d;
	uint64_t left_ms = status_left(w->s, d->waiting_until_ms);
	const char *nodes = list_slots(w, d->waiting_slots);

	switch (d->waiting) {
	case WAIT_NONE:
		if (d->phase == DISK_BEATING && !d->leading && d->leader_node_id == 0 &&
		    policy_has_slots(&w->s->arb.policy))
			ADD(w, ELECTING, 0);
		break;
	case WAIT_CLASSIFY:
		ADD(w, CLASSIFYING, 0, nodes);
		break;
	case WAIT_RESTART:
		ADD(w, HOLDER_RESTARTS, 0);
		break;
	case WAIT_SETTLE:
		ADD(w, SETTLING, 0, left_ms);
		break;
	case WAIT_CONTENDER:
		if (w->s->arb.reason == REASON_COLD_START)
			break;
		ADD(w, NO_CONTENDER, 0,
		    w->s->arb.policy.algorithm == ALGORITHM_FFSPLIT
			    ? "none has enough live, available nodes for half of all votes"
			    : "none has a live node whose quorum device is registered");
		break;
	case WAIT_HELLO:
		ADD(w, HELLO, 0);
		break;
	case WAIT_CHECKS:
		ADD(w, AWAITS_CHECKS, 0, nodes);
		break;
	case WAIT_HOLDERS:
		ADD(w, OLD_HOLDERS, 0, nodes, left_ms);
		break;
	}
}

/* returns: why the member in slot i cannot use the granted vote, or nullptr if it can. */
static const char *cannot_cast(const struct ipc_status *s, const struct disk_status *d, uint8_t i)
{
	const struct peer_status *p = &d->peer[i];
	const struct grant *g = &d->accepted.grant;

	/* The state may be known from another arbiter even if this one has no valid slot. */
	if (p->silent_ms == UINT64_MAX && p->state == SLOT_NEVER)
		return "its slot was never read";
	if (p->state == SLOT_NEVER)
		return "no qarbd ever ran there";
	if (p->state == SLOT_LEAVING)
		return "its qarbd was shut down";
	if (p->state == SLOT_STARTING)
		return "its qarbd is starting";
	if (!p->classified)
		return "it is not yet known to be live";
	if (status_lacks_corosync(s, d, i))
		return "its corosync is not running";
	if (!p->live)
		return "its slot is silent";
	if (!p->registered)
		return "its quorum device is not registered";
	if (!p->available)
		return "it is not available";
	if (!ring_same(&p->ring, &g->ring))
		return "it reports a different membership";
	if ((g->set & slot_bit(i)) == 0)
		return "it is not in the grant yet";
	return nullptr;
}

static void check_members(const struct scope *w)
{
	const struct disk_status *d = w->d;
	const struct grant *g = &d->accepted.grant;
	bool current = false;

	/* A grant is current while a live node still reports its ring. */
	for (uint32_t i = 0; i < NODES_MAX; i++)
		current = current || (d->peer[i].live && ring_same(&d->peer[i].ring, &g->ring));
	if (g->set == 0 || !current)
		return;
	for (uint32_t i = 0; i < g->members.count; i++) {
		uint32_t node_id = g->members.node_id[i];
		uint8_t slot = slot_map_find(&d->accepted.map, node_id);
		const char *why = slot == SLOT_NONE ? "it has no slot on this arbiter"
						    : cannot_cast(w->s, d, slot);

		if (why != nullptr)
			ADD(w, IMPAIRED, node_id, node_id, status_node_name(w->s, node_id), why);
	}
}

/* Messages about a decision are reported once, for the first working arbiter. */
static bool is_first_with_its_decision(const struct ipc_status *s, uint32_t index)
{
	for (uint32_t i = 0; i < index; i++)
		if (s->arb.disk[i].phase == DISK_BEATING)
			return false;
	return true;
}

const struct facts *facts_collect(const struct ipc_status *s)
{
	struct scope w = { .s = s, .arbiter = "" };

	facts.count = 0;
	check_corosync(&w);
	check_settings(&w);
	check_pace(&w);
	check_fitness(&w);
	check_evictions(&w);
	if (s->config_refused)
		ADD(&w, CONFIG_REFUSED, 0);
	if (s->watchdog_failure[0] != 0)
		ADD(&w, NO_WATCHDOG, 0, s->watchdog_failure);
	if (s->arb.arbiter_count == 0)
		ADD(&w, NO_ARBITER, 0);
	for (uint32_t i = 0; i < s->arb.arbiter_count; i++) {
		w.d = &s->arb.disk[i];
		w.device = &s->disk[i];
		w.arbiter = w.device->name;
		check_arbiter(&w);
		if (w.d->phase != DISK_BEATING || !is_first_with_its_decision(s, i))
			continue;
		/* The rest is about nodes. It is not the fault of the first of several arbiters. */
		if (s->arb.arbiter_count > 1)
			w.arbiter = "";
		check_wait(&w);
		check_members(&w);
		check_peers(&w);
	}
	return &facts;
}

const char *facts_line(const struct fact *f)
{
	return f->arbiter[0] != 0 ? text_make("%s: %s", f->arbiter, f->text) : f->text;
}
