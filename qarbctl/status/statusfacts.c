/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/status/statusfacts.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "config/config.h"
#include "model/config_key.h"
#include "qarbctl/status/statustext.h"
#include "wire/witnessaddr.h"

const char *const fact_level_words[] = { "info", "warning", "error" };

struct where {
	const struct ipc_status *s;
	struct facts *f;
	uint32_t index; /* of the arbiter; ARBITERS_MAX: none */
};

static void add_fact(const struct where *w, enum fact_level level, const char *id, uint32_t node_id,
		     const char *format, ...) __attribute__((format(printf, 5, 6)));

static void add_fact(const struct where *w, enum fact_level level, const char *id, uint32_t node_id,
		     const char *format, ...)
{
	struct fact *f = &w->f->fact[w->f->count];
	va_list ap;

	if (w->f->count == FACTS_MAX)
		return;
	w->f->count++;
	f->level = level;
	f->id = id;
	f->arbiter = w->index < ARBITERS_MAX ? w->s->disk[w->index].name : "";
	f->node_id = node_id;
	va_start(ap, format);
	(void)vsnprintf(f->text, sizeof(f->text), format, ap);
	va_end(ap);
}

/* "2 (b), 3 (c) and 4 more": nodes that do not fit are counted, so that a cut list does not look
 * complete. */
struct names {
	char text[200];
	size_t at;
	uint32_t more;
};

enum { NAMES_MORE_SIZE = sizeof(" and 63 more") };

static void name_node(struct names *n, const struct ipc_status *s, uint32_t node_id)
{
	char one[NAME_SIZE + 32];
	int length = snprintf(one, sizeof(one), "%s%u (%s)", n->at == 0 ? "" : ", ", node_id,
			      status_node_name(s, node_id));

	if (n->more != 0 || n->at + (size_t)length + NAMES_MORE_SIZE > sizeof(n->text)) {
		n->more++;
		return;
	}
	memcpy(n->text + n->at, one, (size_t)length + 1);
	n->at += (size_t)length;
}

static const char *names_end(struct names *n)
{
	if (n->more != 0)
		(void)snprintf(n->text + n->at, sizeof(n->text) - n->at, " and %u more", n->more);
	return n->text;
}

/* The nodes of a set of slots. */
static const char *name_slots(struct names *n, const struct where *w, uint64_t set)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];

	memset(n, 0, sizeof(*n));
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if ((set & slot_bit(i)) != 0)
			name_node(n, w->s, d->peer[i].node_id);
	}
	return names_end(n);
}

/* Nodes of the node list that are not members. */
static const char *name_missing(struct names *n, const struct ipc_status *s)
{
	memset(n, 0, sizeof(*n));
	for (uint32_t i = 0; i < s->node_count; i++) {
		if (!members_contain(&s->arb.view.members, s->node[i].node_id))
			name_node(n, s, s->node[i].node_id);
	}
	return names_end(n);
}

static void look_at_corosync(const struct where *w)
{
	const struct ipc_status *s = w->s;
	struct names missing;

	if (s->arb.host_life == 0) {
		add_fact(w, FACT_ERROR, "no-corosync", 0,
			 "corosync is not running: waiting for it");
		return;
	}
	if (!s->arb.registered && strcmp(s->other_device, "(no name)") == 0)
		add_fact(
			w, FACT_ERROR, "not-registered", 0,
			"a quorum device without a name is registered with corosync, and cannot be "
			"removed: restart corosync on this node");
	else if (!s->arb.registered && s->other_device[0] != 0)
		add_fact(w, FACT_ERROR, "not-registered", 0,
			 "another quorum device, '%s', is registered with corosync: stop its "
			 "daemon (usually corosync-qdevice), or restart corosync if that has "
			 "ended: only one can vote",
			 s->other_device);
	else if (!s->arb.registered)
		add_fact(w, FACT_ERROR, "not-registered", 0,
			 "the quorum device is not registered with votequorum (see the log)");
	if (s->expected_votes != 0 && s->quorum_votes <= s->expected_votes / 2)
		add_fact(w, FACT_ERROR, "quorum-too-low", 0,
			 "corosync's quorum is %u of %u expected votes, so both sides of a split "
			 "can "
			 "have quorum: it cannot count a quorum above 255: lower quorum_votes",
			 s->quorum_votes, s->expected_votes);
	if (s->wait_for_all != IPC_WFA_WAITING)
		return;
	add_fact(w, FACT_WARNING, "wait-for-all", 0,
		 "corosync (wait_for_all) gives no quorum until it has seen all nodes at once; "
		 "missing: "
		 "%s; once these are known to be off, cancel it with 'pcs quorum unblock' or "
		 "'corosync-cmapctl -s quorum.cancel_wait_for_all u8 1'",
		 name_missing(&missing, s)[0] != 0 ? missing.text : "none");
}

static void look_at_times(const struct where *w)
{
	static struct config_problems warnings;

	warnings.count = 0;
	if (config_warn_quorum(&w->s->arb.policy, &warnings))
		add_fact(w, FACT_WARNING, "times", 0, "%s", warnings.line[0]);
}

static void look_at_cold_start(const struct where *w)
{
	enum cold_start mode = w->s->arb.policy.cold_start;
	struct names missing;

	if (w->s->arb.reason == REASON_COLD_START)
		add_fact(w, FACT_WARNING, "cold-start", 0,
			 "cold_start = %s: no vote until %s; missing: %s; to start without them, "
			 "make sure that they are off, set cold_start: any and reload",
			 config_key_word(KEY_cold_start, mode),
			 mode == COLD_START_ALL ? "all nodes are up"
						: "a node is up that had the vote last",
			 name_missing(&missing, w->s)[0] != 0 ? missing.text : "none");
}

/* The heuristics of this node. */
static void look_at_fitness(const struct where *w)
{
	const struct ipc_status *s = w->s;
	const struct fitness *f = &s->fitness;

	if (f->known && !f->fit)
		add_fact(w, s->arb.outdone ? FACT_ERROR : FACT_WARNING, "not-fit", s->arb.node_id,
			 "this node is not fit: score %u of %u, needed are %u; failing: %s%s",
			 f->score, f->score_max, f->min_score, s->failing,
			 s->arb.outdone ? "; other nodes are fit" : "");
	else if (s->failing[0] != 0)
		add_fact(
			w, FACT_WARNING, "check-fails", s->arb.node_id,
			"checks of this node fail: %s; it is fit with a score of %u, needed are %u",
			s->failing, f->score, f->min_score);
}

static void look_at_peers(const struct where *w)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const struct peer_status *p = &d->peer[i];
		char score[48] = ""; /* a qarbd of the first release does not report it */

		if (p->node_id != w->s->arb.node_id && status_lacks_corosync(w->s, d, i))
			add_fact(w, FACT_INFO, "peer-without-corosync", p->node_id,
				 "node %u (%s) runs qarbd, but its corosync is not running",
				 p->node_id, status_node_name(w->s, p->node_id));
		if (p->node_id == 0 || !p->live || p->fit || p->node_id == w->s->arb.node_id)
			continue;
		if (p->score_max != 0)
			(void)snprintf(score, sizeof(score), ": score %u of %u", p->score,
				       p->score_max);
		add_fact(w, FACT_WARNING, "not-fit", p->node_id, "node %u (%s) is not fit%s",
			 p->node_id, status_node_name(w->s, p->node_id), score);
	}
}

/* The disk does not answer, and this node keeps the vote because no other node can have it. */
static void add_outage(const struct where *w, uint64_t since_ms)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];

	add_fact(w, FACT_WARNING, "outage", 0,
		 "the disk has not answered for %" PRIu64
		 " ms; no other node can have the vote, so "
		 "this node keeps it for %" PRIu64 " ms more (outage_ms)",
		 since_ms, d->hold_until_ms - w->s->arb.now_ms);
}

/* The slots that do not verify on this arbiter, although another one shows them. */
static uint64_t slots_lacking(const struct where *w)
{
	const struct arb_status *a = &w->s->arb;
	uint64_t lacking = 0;

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const struct peer_status *p = &a->disk[w->index].peer[i];

		if (p->node_id != 0 && p->silent_ms == UINT64_MAX &&
		    status_silent_ms(w->s, &a->disk[w->index], i) != UINT64_MAX)
			lacking |= slot_bit(i);
	}
	return lacking;
}

/* Such an arbiter has its heartbeats, so nothing else shows that redundancy is lost. */
static void look_at_slots(const struct where *w)
{
	uint64_t lacking = slots_lacking(w);
	struct names names;

	if (lacking != 0)
		add_fact(w, FACT_WARNING, "slot-unreadable", 0,
			 "it has no valid slot of these nodes: %s; it cannot make up for the loss "
			 "of another arbiter",
			 name_slots(&names, w, lacking));
}

static void look_at_arbiter(const struct where *w)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];
	enum rc rc = w->s->disk[w->index].rc;
	uint32_t hold_ms = w->s->arb.policy.hold_ms;
	const char *hint = witnessaddr_is(w->s->disk[w->index].device)
				   ? "; check the witness, the firewall and the key (see the log)"
				   : "";

	if (d->phase == DISK_OUT)
		add_fact(w, FACT_ERROR, "out-of-use", 0,
			 "the disk is out of use until the daemon restarts (see the log)");
	else if (d->phase == DISK_CLOSED)
		add_fact(w, FACT_ERROR, "not-open", 0, "it is not in use: %s%s",
			 rc == RC_OK ? "it was opened just now" : rc_text(rc),
			 rc == RC_OK ? "" : hint);
	else if (!d->shared)
		add_fact(w, FACT_ERROR, "not-shared", 0,
			 "the disk is not shared with the other nodes: it grants nothing here");
	else if (d->casting && d->hold_ms > hold_ms && d->beat_age_ms > hold_ms &&
		 d->hold_until_ms > w->s->arb.now_ms)
		add_outage(w, d->beat_age_ms);
	else if (d->write_outstanding && d->write_age_ms > hold_ms)
		add_fact(w, FACT_ERROR, "write-unanswered", 0,
			 "the disk has not answered a write for %" PRIu64 " ms%s", d->write_age_ms,
			 hint);
	else if (d->phase == DISK_BEATING && d->beat_age_ms > hold_ms)
		add_fact(w, FACT_ERROR, "no-beat", 0,
			 "no heartbeat was complete within hold_ms (%u ms)%s", hold_ms, hint);
	else if (d->phase == DISK_BEATING)
		look_at_slots(w);
}

static void look_at_wait(const struct where *w)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];
	uint64_t left_ms = d->waiting_until_ms > w->s->arb.now_ms
				   ? d->waiting_until_ms - w->s->arb.now_ms
				   : 0;
	struct names names;
	const char *nodes = name_slots(&names, w, d->waiting_slots);

	switch (d->waiting) {
	case WAIT_NONE:
		if (d->phase == DISK_BEATING && !d->leading && d->leader_node_id == 0)
			add_fact(w, FACT_INFO, "electing", 0, "a leader is being elected");
		break;
	case WAIT_CLASSIFY:
		add_fact(w, FACT_INFO, "classifying", 0,
			 "waits to know whether these nodes are live: %s", nodes);
		break;
	case WAIT_RESTART:
		add_fact(w, FACT_INFO, "holder-restarts", 0,
			 "waits for the qarbd of a node that has the vote and is restarting");
		break;
	case WAIT_SETTLE:
		add_fact(w, FACT_INFO, "settling", 0,
			 "waits until all live nodes report the same membership, at most %" PRIu64
			 " ms more",
			 left_ms);
		break;
	case WAIT_CONTENDER:
		if (w->s->arb.reason == REASON_COLD_START)
			break;
		add_fact(w, FACT_WARNING, "no-contender", 0,
			 "no partition may be granted the vote: %s",
			 w->s->arb.policy.algorithm == ALGORITHM_FFSPLIT
				 ? "none has half of all votes in live nodes that can use it"
				 : "none has a live node whose quorum device is registered");
		break;
	case WAIT_HELLO:
		add_fact(w, FACT_INFO, "hello", 0,
			 "waits until the other members have shown that they use this disk");
		break;
	case WAIT_HOLDERS:
		add_fact(w, FACT_WARNING, "old-holders", 0,
			 "waits until these nodes can have no older vote any more: %s; at most "
			 "%" PRIu64 " ms more",
			 nodes, left_ms);
		break;
	}
}

/* returns: why a member cannot use the vote that it was granted; NULL: it can. */
static const char *cannot_cast(const struct ipc_status *s, const struct disk_status *d, uint8_t i)
{
	const struct peer_status *p = &d->peer[i];
	const struct grant *g = &d->accepted.grant;

	/* With several arbiters another one may have shown the slot. */
	if (p->silent_ms == UINT64_MAX && p->state == SLOT_NEVER)
		return "its slot was never read";
	if (p->state == SLOT_NEVER)
		return "no qarbd ever ran there";
	if (p->state == SLOT_LEAVING)
		return "its qarbd has left";
	if (p->state == SLOT_STARTING)
		return "its qarbd is starting";
	if (!p->classified)
		return "it is not known to be live yet";
	if (status_lacks_corosync(s, d, i))
		return "its corosync is not running";
	if (!p->live)
		return "its slot is silent";
	if (!p->registered)
		return "its quorum device is not registered";
	if (!p->available)
		return "it is not available";
	if (!ring_same(&p->ring, &g->ring))
		return "it reports another membership";
	if ((g->set & slot_bit(i)) == 0)
		return "it is not in the grant yet";
	return NULL;
}

/* Is a live node in the granted ring now? */
static bool grant_is_current(const struct disk_status *d)
{
	for (uint32_t i = 0; i < NODES_MAX; i++) {
		if (d->peer[i].live && ring_same(&d->peer[i].ring, &d->accepted.grant.ring))
			return true;
	}
	return false;
}

static void look_at_members(const struct where *w)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];
	const struct grant *g = &d->accepted.grant;

	if (g->set == 0 || !grant_is_current(d))
		return;
	for (uint32_t i = 0; i < g->members.count; i++) {
		uint32_t node_id = g->members.node_id[i];
		uint8_t slot = slot_map_find(&d->accepted.map, node_id);
		const char *why = slot == SLOT_NONE ? "it has no slot on this disk"
						    : cannot_cast(w->s, d, slot);

		if (why != NULL)
			add_fact(w, FACT_ERROR, "impaired", node_id,
				 "node %u (%s) is a member and cannot use the vote: %s", node_id,
				 status_node_name(w->s, node_id), why);
	}
}

static void look_at_configurations(const struct where *w)
{
	const struct disk_status *d = &w->s->arb.disk[w->index];

	for (uint32_t i = 0; i < NODES_MAX; i++) {
		const struct peer_status *p = &d->peer[i];

		if (p->node_id == 0 || p->config_hash == 0 || p->state != SLOT_RUNNING ||
		    !p->live || p->config_hash == w->s->arb.policy.hash)
			continue;
		add_fact(w, FACT_WARNING, "configuration-differs", p->node_id,
			 "node %u (%s) runs with another configuration of quorum.device",
			 p->node_id, status_node_name(w->s, p->node_id));
	}
}

/* Arbiters that decide together show the same nodes and the same decision: it is reported once. */
static bool is_news(const struct ipc_status *s, uint32_t index)
{
	const struct disk_status *d = s->arb.disk;

	for (uint32_t i = 0; i < index; i++) {
		if (d[i].phase == DISK_BEATING &&
		    number_compare(&d[i].accepted_bal, &d[index].accepted_bal) == 0)
			return false;
	}
	return true;
}

const struct facts *statusfacts_collect(const struct ipc_status *s)
{
	static struct facts facts;
	struct where w = { s, &facts, ARBITERS_MAX };

	facts.count = 0;
	look_at_corosync(&w);
	look_at_cold_start(&w);
	look_at_times(&w);
	look_at_fitness(&w);
	if (s->config_refused)
		add_fact(
			&w, FACT_WARNING, "configuration-refused", 0,
			"the last reload of corosync.conf was refused, and the old settings are in "
			"force: see the log before you restart qarbd");
	if (s->arb.arbiter_count == 0)
		add_fact(&w, FACT_WARNING, "no-arbiter", 0,
			 "no arbiter is configured: waiting, the vote is \"no\"");
	for (w.index = 0; w.index < s->arb.arbiter_count && w.index < ARBITERS_MAX; w.index++) {
		look_at_arbiter(&w);
		if (s->arb.disk[w.index].phase != DISK_BEATING || !is_news(s, w.index))
			continue;
		look_at_wait(&w);
		look_at_members(&w);
		look_at_peers(&w);
		look_at_configurations(&w);
	}
	return &facts;
}
