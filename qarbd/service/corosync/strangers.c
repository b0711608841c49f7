/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/corosync/strangers.h"

#include <stdio.h>
#include <string.h>

#include "base/crc32c.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

/* A file in the state directory. It names the qnetd that this node has given up. The node may be
 * fenced in the next split, and boot where it meets no member. */
#define STRANGERS_MARK "superseded"
#define STRANGERS_NO_MARK "none"

enum {
	/* A qarbd joins the process group as it starts, and yields at the first hello. */
	STRANGERS_ECHOES = 5,
	/* A qarbd may have died just before this one began to listen, and its "yes" has a grace. */
	STRANGERS_FIRST_ECHOES = 60,
	STRANGERS_DIGEST_SIZE = sizeof("01234567"),
};

static void forget(struct members *set, uint32_t node_id)
{
	struct members kept = {};

	for (uint32_t i = 0; i < set->count; i++)
		if (set->node_id[i] != node_id)
			(void)members_add(&kept, set->node_id[i]);
	*set = kept;
}

static void note(struct members *set, uint32_t node_id)
{
	(void)members_add(set, node_id);
}

static void publish(struct strangers *s)
{
	bool withholds = s->known.yields || s->known.voting.count != 0;
	struct shm_strangers before = {};

	(void)LATEST_GET(&s->m->strangers, &before);
	if (memcmp(&before, &s->known, sizeof(before)) != 0)
		LATEST_PUT(&s->m->strangers, &s->known);
	if (atomic_exchange(&s->m->withholds_vote, withholds) == withholds)
		return;
	if (!withholds)
		log_notice("no member is known to vote with another arbiter: this node may vote "
			   "again");
	shm_wake(s->m, PROC_VOTER);
}

static void befriend(struct strangers *s, uint32_t node_id)
{
	forget(&s->known.differing, node_id);
	forget(&s->known.yielding, node_id);
	forget(&s->known.voting, node_id);
}

void strangers_init(struct strangers *s, struct shm *m, const struct config *config,
		    const char *dir)
{
	*s = (struct strangers){ .m = m, .config = config, .dir = dir };
	(void)LATEST_GET(&m->strangers, &s->known);
}

/* ---- a node with a qnetd ---- */

static uint32_t address_digest(const struct config *c)
{
	return crc32c_sum(c->arbiter[0].device, strlen(c->arbiter[0].device));
}

static void write_mark(const struct strangers *s, const char *text)
{
	if (statefile_write(s->dir, STRANGERS_MARK, text) != RC_OK)
		log_warning("%s/" STRANGERS_MARK " cannot be written: the next start will not know "
			    "whether the other node uses the same arbiter",
			    s->dir);
}

static void format_mark(const struct config *c, char text[STRANGERS_DIGEST_SIZE])
{
	(void)snprintf(text, STRANGERS_DIGEST_SIZE, "%08x", address_digest(c));
}

static void set_yields(struct strangers *s, bool yields)
{
	char text[STRANGERS_DIGEST_SIZE];

	if (s->known.yields == yields)
		return;
	s->known.yields = yields;
	s->owes_notice = true;
	publish(s);
	format_mark(s->config, text);
	write_mark(s, yields ? text : STRANGERS_NO_MARK);
}

static void yield_to(struct strangers *s, uint32_t node_id)
{
	if (!s->known.yields)
		log_err("node %u uses another arbiter than the qnetd in this node's corosync.conf: "
			"this node gives up its vote; see 'qarbctl health'",
			node_id);
	set_yields(s, true);
}

void strangers_configure(struct strangers *s, const struct config *next)
{
	char own[STRANGERS_DIGEST_SIZE], marked[NAME_SIZE];

	/* The arbiters change only with a restart of the daemon. */
	if (s->known.is_configured)
		return;
	s->known.is_configured = true;
	format_mark(next, own);
	if (statefile_read(s->dir, STRANGERS_MARK, marked, sizeof(marked)) == RC_OK &&
	    strcmp(marked, STRANGERS_NO_MARK) != 0) {
		s->known.yields = !policy_has_slots(&next->policy) && strcmp(marked, own) == 0;
		if (s->known.yields)
			log_err("the other node had another arbiter when the two last met: this "
				"node gives up its vote; see 'qarbctl health'");
		else
			write_mark(s, STRANGERS_NO_MARK);
	}
	publish(s);
}

struct qnetd_notice strangers_own_notice(const struct strangers *s)
{
	return (struct qnetd_notice){ s->known.yields };
}

/* ---- messages ---- */

void strangers_take_notice(struct strangers *s, uint32_t node_id, const struct qnetd_notice *n)
{
	befriend(s, node_id);
	if (!policy_has_slots(&s->config->policy)) {
		set_yields(s, false);
	} else {
		note(&s->known.differing, node_id);
		if (n->yields)
			note(&s->known.yielding, node_id);
	}
	publish(s);
}

/* A change that leaves a witness or a disk empties it. So a node that still writes a slot has the
 * present configuration. */
void strangers_take_hello(struct strangers *s, uint32_t node_id, bool uses_slot)
{
	if (policy_has_slots(&s->config->policy)) {
		befriend(s, node_id);
	} else {
		note(&s->known.differing, node_id);
		if (uses_slot)
			yield_to(s, node_id);
	}
	publish(s);
}

void strangers_take_pair_hello(struct strangers *s, uint32_t node_id)
{
	if (!policy_has_slots(&s->config->policy))
		return;
	note(&s->known.differing, node_id);
	publish(s);
}

/* Another program may take the place of a qarbd that has left the group. */
void strangers_take_group(struct strangers *s, const struct members *listeners)
{
	for (uint32_t i = 0; i < s->listeners.count; i++) {
		uint32_t id = s->listeners.node_id[i];

		if (!members_contain(listeners, id) && !members_contain(&s->known.voting, id))
			befriend(s, id);
	}
	s->listeners = *listeners;
	for (uint32_t i = 0; i < listeners->count; i++)
		note(&s->listened, listeners->node_id[i]);
	s->owes_notice = listeners->count > 1;
	publish(s);
}

/* ---- a node with slots, beside a device that does not yield ---- */

/* corosync-qdevice never joins the group, and a qarbd of release 1.1.0 never yields. */
static bool is_suspect(const struct strangers *s, uint32_t node_id)
{
	if (node_id == s->config->own_node_id || members_contain(&s->known.yielding, node_id) ||
	    members_contain(&s->known.voting, node_id))
		return false;
	return members_contain(&s->known.differing, node_id) ||
	       !members_contain(&s->listened, node_id);
}

bool strangers_watch(struct strangers *s)
{
	struct members was_registered = s->registered;
	struct voter_report voter = {};

	(void)LATEST_GET(&s->m->voter, &voter);
	if (!ring_same(&voter.ring, &s->ring)) {
		s->is_first_ring = ring_none(&s->ring);
		s->ring = voter.ring;
		s->listened = s->listeners;
		was_registered = (struct members){};
		s->echoes = 0;
	}
	s->registered = s->suspects = (struct members){};
	if (!s->known.is_configured || !policy_has_slots(&s->config->policy))
		return false;
	for (uint32_t i = 0; i < voter.members.count; i++) {
		uint32_t id = voter.members.node_id[i];

		if (voter.peer_registered[i])
			note(&s->registered, id);
		else if (members_contain(&was_registered, id))
			befriend(s, id); /* Its device was stopped. */
		if (voter.peer_casts[i] && is_suspect(s, id))
			note(&s->suspects, id);
	}
	if (s->suspects.count == 0)
		s->echoes = 0;
	publish(s);
	return s->suspects.count != 0;
}

/* Time would not do: while a ring forms, the group is not up to date, and no message goes round. */
void strangers_take_echo(struct strangers *s)
{
	if (!strangers_watch(s))
		return;
	s->echoes++;
	for (uint32_t i = 0; i < s->suspects.count; i++) {
		uint32_t id = s->suspects.node_id[i];
		bool may_be_ours = s->is_first_ring && !members_contain(&s->known.differing, id);

		if (s->echoes < (may_be_ours ? STRANGERS_FIRST_ECHOES : STRANGERS_ECHOES))
			continue;
		log_err("node %u has the vote of another arbiter: this node withholds its own, so "
			"that a split cannot give quorum to both; see 'qarbctl health'",
			id);
		note(&s->known.differing, id);
		note(&s->known.voting, id);
	}
	publish(s);
}
