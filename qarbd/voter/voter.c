/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/voter/voter.h"

#include <errno.h>
#include <poll.h>
#include <string.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "base/mutant.h"
#include "base/util.h"
#include "sys/clock.h"
#include "qarbd/voter/corosync_instance.h"
#include "qarbd/shared/proc.h"
#include "qarbd/shared/log.h"
#include "qarbd/voter/refusal.h"
#include "qarbd/voter/ringtest.h"
#include "qarbd/voter/vq.h"

static const char voter_device[] = "qarb";

enum {
	VOTER_RETRY_MS = 200,	  /* between attempts to connect or to register */
	VOTER_LOST_MS = 2000,	  /* for this long after a connection was lost, retry faster: */
	VOTER_LOST_RETRY_MS = 20, /* other nodes may wait for what this one finds out */
	VOTER_POLL_RETRY_MS = 20, /* after a poll that corosync did not take */
	VOTER_INFO_MS = 1000,	  /* between looks at the flags of all members */
	VOTER_END_MS = 2000,	  /* for the ring at a stop; the supervisor waits for 3 s */
	VOTER_AHEAD_US = 250,	  /* between two polls for the ring that is expected next */
};

struct voter {
	struct shm *m;
	struct voter_state state;
	struct voter_report report;
	bool connected;
	struct refusal refusal;
	bool said_stranger;
	uint64_t lost_ms;  /* when the last connection was lost */
	uint64_t info_ms;  /* next look at the flags */
	uint64_t retry_ms; /* next attempt to connect or to register */
	uint64_t start_ms;
	uint32_t node_id;
	uint32_t hold_ms;
	uint32_t poll_ms;
	struct publication pub;
	bool ahead;		 /* the ring that is expected next is being polled for */
	uint64_t ahead_until_ms; /* no longer than this */
	uint32_t ahead_polls;
};

static void voter_publish(struct voter *v)
{
	LATEST_PUT(&v->m->voter, &v->report);
	shm_wake(v->m, PROC_DECIDER);
}

/* A broken connection proves nothing, because the registration belongs to the device's name and
 * survives the connection. A host life ends with the corosync process, and before that with its
 * votequorum. An orderly corosync unloads votequorum first of all, with its listener, and never
 * loads it again. It may then take long to exit while the other nodes wait. So corosync is gone if
 * a listener that existed in this host life does not exist now. */
static bool voter_corosync_gone(const struct voter_report *r)
{
	uint64_t ticks;

	if (r->listened && vq_probe() == RC_NOTFOUND)
		return true;
	/* Unknown is not gone. */
	return r->corosync_pid != 0 && r->corosync_start != 0 &&
	       proc_start_ticks(r->corosync_pid, &ticks) && ticks != r->corosync_start;
}

/* A predecessor was killed while its poll was outstanding. Until corosync has answered this
 * process, it may still take that poll, and the decider holds back its writes. Then a yes counts as
 * polled, and a "no" proves nothing. */
static void voter_end_open_poll(struct voter *v)
{
	struct event_poll e = v->m->open_poll;

	if (atomic_load(&v->m->poll_started_ms) == 0)
		return;
	e.end_ms = clock_now_ms();
	e.ok = e.answer == ANSWER_YES;
	queue_put(&v->m->polls.queue, &e, sizeof(e));
	atomic_store(&v->m->poll_started_ms, 0);
	shm_wake(v->m, PROC_DECIDER);
}

static void voter_check_gone(struct voter *v)
{
	if (v->report.host_life == 0 || !voter_corosync_gone(&v->report))
		return;
	memset(&v->report, 0, sizeof(v->report));
	voter_publish(v);
	voter_end_open_poll(v);
}

static void voter_disconnect(struct voter *v)
{
	vq_close();
	v->connected = false;
	memset(&v->state, 0, sizeof(v->state));
	v->lost_ms = clock_now_ms();
	v->retry_ms = v->lost_ms + VOTER_LOST_RETRY_MS;
	v->report.connected = false;
	voter_publish(v);
	voter_check_gone(v);
}

/* A node that stays a member keeps its flag until it is looked at again. */
static void voter_take_members(struct voter *v, const struct members *members)
{
	struct voter_report before = v->report;

	v->report.members = *members;
	for (uint32_t i = 0; i < members->count; i++) {
		v->report.peer_registered[i] = false;
		for (uint32_t k = 0; k < before.members.count; k++)
			if (before.members.node_id[k] == members->node_id[i])
				v->report.peer_registered[i] = before.peer_registered[k];
	}
	for (uint32_t i = members->count; i < NODES_MAX; i++)
		v->report.peer_registered[i] = false;
}

/* returns: false when the connection is gone. */
static bool voter_take_news(struct voter *v)
{
	struct vq_news news = { 0 };

	if (vq_dispatch(&news) != RC_OK)
		return false;
	if (news.ring_changed && !ring_same(&news.ring, &v->state.ring)) {
		v->state.ring = news.ring;
		v->state.members = news.members;
		v->state.polled = false;
		v->report.ring = news.ring;
		ringtest_new_ring();
	}
	if (news.ring_changed) {
		voter_take_members(v, &news.members);
		v->info_ms = 0;
	}
	if (news.quorate_changed) {
		v->report.quorate = news.quorate;
		v->info_ms = 0;
	}
	/* votequorum takes the vote of its own node from its own messages, too. Those of a broken
	 * ring arrive after the synchronisation of the next one, and replace a newer poll. That
	 * shows as a change of the quorum, so repeat the answer at once. */
	if (news.quorate_changed)
		v->state.polled = false;
	if (news.ring_changed || news.quorate_changed)
		voter_publish(v);
	ringtest_dispatch();
	return true;
}

static void voter_explain_busy(struct voter *v)
{
	if (v->report.other_device[0] == 0) {
		refusal_other_name(v->report.other_device);
		voter_publish(v);
	}
	refusal_explain_busy(&v->refusal, v->report.other_device);
}

/* A registration during a synchronisation aborts each corosync that has never heard of this node.
 * One in a broken ring waits, and corosync writes to freed memory if this process is killed
 * meanwhile. If a device is registered already, corosync answers at once and sends nothing. */
static bool voter_may_register(const struct voter *v)
{
	struct vq_info info;

	return !RULE(registration_waits_for_the_ring) ||
	       (vq_getinfo(0, &info) == RC_OK && info.registered) ||
	       ringtest_ask(v->node_id) == RING_TEST_PASSED;
}

/* returns: false when the connection is gone. */
static bool voter_register(struct voter *v)
{
	enum rc rc = RC_BUSY;

	atomic_store(&v->m->registering, 1);
	if (!v->refusal.said_busy || RULE(a_registration_is_retried))
		rc = vq_register(voter_device);
	atomic_store(&v->m->registering, 0);
	v->retry_ms = clock_now_ms() + VOTER_RETRY_MS;
	if (rc == RC_GONE)
		return false;
	if (rc == RC_BUSY)
		voter_explain_busy(v);
	if (rc == RC_REFUSED)
		refusal_explain(&v->refusal);
	if (rc != RC_OK)
		return true;
	refusal_end(&v->refusal);
	v->state.registered = true;
	v->report.registered = true;
	v->report.other_device[0] = 0;
	v->info_ms = 0;
	voter_publish(v);
	return true;
}

static void voter_connect(struct voter *v)
{
	uint64_t life = 0;
	struct vq_info info;
	enum rc rc;

	v->retry_ms = clock_now_ms();
	v->retry_ms += v->report.host_life != 0 && v->retry_ms < v->lost_ms + VOTER_LOST_MS
			       ? VOTER_LOST_RETRY_MS
			       : VOTER_RETRY_MS;
	if (!RULE(corosync_is_retried))
		v->retry_ms = UINT64_MAX;
	rc = vq_connect();
	if (rc == RC_REFUSED && !v->said_stranger)
		log_err("a process that is not root's listens in the place of corosync's "
			"votequorum: it is ignored");
	v->said_stranger = rc == RC_REFUSED;
	if (rc != RC_OK) {
		voter_check_gone(v);
		return;
	}
	/* The answer to getinfo proves that this corosync existed before the number was read, and
	 * still does. So the number belongs to this very process. */
	if (corosync_instance_get(proc_random(), &life) != RC_OK || vq_getinfo(0, &info) != RC_OK ||
	    vq_track() != RC_OK) {
		vq_close();
		return;
	}
	v->connected = true;
	voter_end_open_poll(v);
	memset(&v->state, 0, sizeof(v->state));
	v->state.host_life = life;
	v->state.unguided_ms = vote_unguided_ms(v->start_ms, v->hold_ms, clock_now_ms(),
						v->poll_ms);
	if (v->report.host_life != life)
		memset(&v->report, 0, sizeof(v->report));
	v->report.host_life = life;
	v->report.connected = true;
	v->report.listened = vq_probe() == RC_OK;
	v->report.corosync_pid = vq_server_pid();
	if (!proc_start_ticks(v->report.corosync_pid, &v->report.corosync_start))
		v->report.corosync_start = 0;
	v->retry_ms = 0;
	voter_publish(v);
	if (!voter_take_news(v))
		voter_disconnect(v);
}

/* Poll once and report it.  returns: whether corosync took it. */
static bool voter_poll(struct voter *v, enum answer answer, bool forced_no, enum rc *rc)
{
	struct event_poll e = { .generation = v->pub.generation,
				.ring = v->state.ring,
				.answer = answer,
				.turning_on = vote_turning_on(&v->state),
				.start_ms = clock_now_ms() };
	bool repeated = answer == ANSWER_YES && v->state.polled &&
			v->state.polled_answer == ANSWER_YES &&
			v->state.polled_generation == v->pub.generation;

	/* If this process is killed during the poll, its successor reports this copy. */
	v->m->open_poll = e;
	*rc = vq_poll(voter_device, answer == ANSWER_YES, &v->state.ring);
	e.end_ms = clock_now_ms();
	e.ok = *rc == RC_OK;
	if (e.ok && answer == ANSWER_YES)
		vote_yes_returned(&v->pub, &v->state, e.start_ms, e.end_ms);
	e.turning_on = vote_turning_on(&v->state); /* a slow poll changes it */
	v->state.polled = e.ok;
	v->state.polled_generation = v->pub.generation;
	v->state.polled_answer = answer;
	v->state.polled_ms = e.start_ms;
	v->state.forced_no = forced_no;
	/* If a report does not fit while the decider stands still, it is a "no" (voter_has_room()),
	 * and another "no" follows. */
	queue_put(&v->m->polls.queue, &e, sizeof(e));
	if (e.ok)
		refusal_end(&v->refusal);
	/* A yes that was repeated in time changes nothing: the decider finds it in its next
	 * round. */
	if (!repeated || !e.ok || e.end_ms > e.start_ms + v->pub.poll_ms)
		shm_wake(v->m, PROC_DECIDER);
	return e.ok;
}

/* Is there room for the reports of another yes and of the "no" that may have to follow? If the
 * decider missed a yes, that yes would be counted for longer than the decider assumes. */
static bool voter_has_room(const struct voter *v)
{
	const struct queue *r = &v->m->polls.queue;

	return queue_waiting(r) + 4 * (sizeof(struct event_poll) + sizeof(uint32_t)) <= r->size;
}

/* The hold may have ended, or the answer may have changed, while the yes was being polled.
 * returns: false when the connection is gone. */
static bool voter_check_again(struct voter *v)
{
	enum rc rc;

	(void)LATEST_GET(&v->m->publication, &v->pub);
	return !RULE(a_late_yes_is_withdrawn) || !vote_overran(&v->pub, clock_now_ms()) ||
	       voter_poll(v, ANSWER_NO, true, &rc) || rc != RC_GONE;
}

/* What to poll now by the newest publication. */
static struct voter_order voter_order(struct voter *v)
{
	struct voter_state *s = &v->state;
	enum ring_test test = RING_TEST_WAIT;
	struct voter_order order;
	struct vq_info info;
	uint64_t now;

	if (vote_awaits_test(s) && ringtest_ask(v->node_id) == RING_TEST_PASSED)
		vote_confirmed(s);
	memset(&v->pub, 0, sizeof(v->pub));
	(void)LATEST_GET(&v->m->publication, &v->pub);
	now = clock_now_ms();
	order = vote_judge(&v->pub, s, now);
	if (order.answer == ANSWER_YES && !voter_has_room(v)) {
		order.answer = ANSWER_NO;
		order.forced_no = true;
	}
	/* An old message or its timer may have turned the vote off, so ask votequorum. */
	if (order.answer != ANSWER_YES || vq_getinfo(0, &info) != RC_OK || info.cast_vote) {
		s->asks_cover = false;
	} else {
		if (vote_needs_test(&v->pub, s, now))
			test = ringtest_ask(v->node_id);
		order = vote_turn_on(&v->pub, s, test, now);
		order.again_ms = min_u64(order.again_ms, now + VOTER_POLL_RETRY_MS);
	}
	if (vote_awaits_test(s))
		order.again_ms = min_u64(order.again_ms, now + VOTER_POLL_RETRY_MS);
	return order;
}

/* Judge and poll until nothing is due.  out: again_ms, when to judge again.
 * returns: false when the connection is gone. */
static bool voter_judge_polls(struct voter *v, uint64_t *again_ms)
{
	for (int round = 0; round < 4; round++) {
		struct voter_order order = voter_order(v);
		enum rc rc;

		*again_ms = order.again_ms;
		if (order.answer == ANSWER_SILENT)
			return true;
		if (!voter_poll(v, order.answer, order.forced_no, &rc)) {
			if (rc == RC_NOTFOUND) {
				v->state.registered = v->report.registered = false;
				voter_publish(v);
			}
			if (rc == RC_REFUSED)
				refusal_explain(&v->refusal);
			*again_ms = clock_now_ms() +
				    (rc == RC_REFUSED ? VOTER_RETRY_MS : VOTER_POLL_RETRY_MS);
			return rc != RC_GONE;
		}
		if (order.answer == ANSWER_YES && !voter_check_again(v))
			return false;
	}
	return true;
}

/* Poll yes for the ring that is expected next. votequorum refuses each poll until it has that ring,
 * and then finds the answer at once, so that corosync's sync does not wait.
 * returns: false when the connection is gone. */
static bool voter_poll_ahead(struct voter *v)
{
	uint64_t now = clock_now_ms();
	struct event_poll e = { .generation = v->pub.generation,
				.answer = ANSWER_YES,
				.ahead = true,
				.turning_on = vote_turning_on(&v->state),
				.start_ms = now };
	bool may = vote_ahead(&v->pub, &v->state, now, &e.ring);
	enum rc rc;

	if (may && !v->ahead) {
		v->ahead_until_ms = now + v->pub.ahead_ms;
		v->ahead_polls = 0;
	}
	if (!may && v->ahead && v->ahead_polls != 0)
		log_info("polled-ahead times=%u", v->ahead_polls);
	v->ahead = may;
	if (!may || now >= v->ahead_until_ms || !voter_has_room(v))
		return true;
	v->m->open_poll = e;
	rc = vq_poll(voter_device, true, &e.ring);
	v->ahead_polls++;
	if (rc != RC_OK)
		return rc != RC_GONE;
	e.end_ms = clock_now_ms();
	e.ok = true;
	queue_put(&v->m->polls.queue, &e, sizeof(e));
	shm_wake(v->m, PROC_DECIDER);
	/* The news of that ring is on its way. */
	v->ahead_until_ms = now;
	return voter_check_again(v);
}

/* For the decider a poll is outstanding from before the publication is read. It ends after a yes
 * was checked once more and, if late, taken back. After poll_ms the decider holds back its
 * writes. So wherever this process is stopped in between, the takeover time of the other nodes
 * still covers it. */
static bool voter_judge(struct voter *v, uint64_t *again_ms)
{
	uint64_t start_ms = clock_now_ms();
	bool connected;

	atomic_store(&v->m->poll_started_ms, start_ms);
	connected = voter_judge_polls(v, again_ms) && voter_poll_ahead(v);
	atomic_store(&v->m->poll_started_ms, 0);
	/* A write that waits for this can be held back only after poll_ms. */
	if (clock_now_ms() >= start_ms + v->pub.poll_ms)
		shm_wake(v->m, PROC_DECIDER);
	return connected;
}

/* Look at the flags of all members.  returns: false when the connection is gone. */
static bool voter_look(struct voter *v)
{
	struct voter_report before = v->report;
	struct vq_info info;
	enum rc rc;

	v->info_ms = clock_now_ms() + VOTER_INFO_MS;
	ringtest_open();
	for (uint32_t i = 0; i < v->report.members.count; i++) {
		uint32_t id = v->report.members.node_id[i];

		rc = vq_getinfo(id, &info);
		if (rc == RC_GONE)
			return false;
		if (rc != RC_OK)
			continue;
		v->report.peer_registered[i] = info.registered;
		if (id != v->node_id)
			continue;
		v->report.cast_vote = info.cast_vote;
		v->report.total_votes = info.total_votes;
		v->report.quorum_votes = info.quorum_votes;
		v->report.expected_votes = info.expected_votes;
		v->report.device_votes = info.device_votes;
		/* The flag may belong to another device. */
		info.registered = info.registered && strcmp(info.device_name, voter_device) == 0;
		if (v->state.registered != info.registered) {
			v->state.registered = v->report.registered = info.registered;
			v->retry_ms = 0;
		}
	}
	if (memcmp(&before, &v->report, sizeof(before)) != 0)
		voter_publish(v);
	return true;
}

static void voter_wait(struct voter *v, uint64_t until_ms)
{
	struct pollfd p[4] = {
		{ .fd = v->m->wake_fd[PROC_VOTER], .events = POLLIN },
		{ .fd = v->m->life_fd, .events = POLLIN },
		{ .fd = v->connected ? vq_fd() : -1, .events = POLLIN },
		{ .fd = ringtest_fd(), .events = POLLIN },
	};
	uint64_t now = clock_now_ms();
	uint64_t ms = until_ms > now ? until_ms - now : 0;
	struct timespec t = { .tv_nsec = VOTER_AHEAD_US * 1000L };

	ms = ms > 1000 ? 1000 : ms;
	if (!v->ahead || now >= v->ahead_until_ms) {
		t.tv_sec = (time_t)(ms / 1000);
		t.tv_nsec = (long)(ms % 1000) * 1000000L;
	}
	if (ppoll(p, 4, &t, NULL) > 0 && p[0].revents != 0)
		shm_drain(v->m->wake_fd[PROC_VOTER]);
}

/* Unregister only in a ring that carries messages. Otherwise a poll that waits in the broken ring
 * arrives after the unregistration, and leaves a device without a name. */
static void voter_unregister(struct voter *v)
{
	uint64_t until_ms = clock_now_ms() + VOTER_END_MS;
	enum rc rc;

	while (RULE(unregistration_waits_for_the_ring) &&
	       ringtest_ask(v->node_id) != RING_TEST_PASSED) {
		struct pollfd p = { .fd = ringtest_fd(), .events = POLLIN };

		if (clock_now_ms() >= until_ms) {
			log_notice("the quorum device stays registered, because corosync "
				   "forms a new ring");
			return;
		}
		(void)poll(&p, 1, VOTER_POLL_RETRY_MS);
		if (!voter_take_news(v))
			return;
		/* The synchronisation of a new ring waits for this. */
		if (!v->state.polled)
			(void)voter_poll(v, ANSWER_NO, true, &rc);
	}
	rc = vq_unregister(voter_device);
}

/* The daemon ends, or its supervisor is gone: none of our yes may remain counted. */
static void voter_finish(struct voter *v)
{
	enum rc rc;

	if (!v->connected)
		return;
	if (v->state.registered && !ring_none(&v->state.ring))
		(void)voter_poll(v, ANSWER_NO, true, &rc);
	if (atomic_load(&v->m->left) != 0 && v->state.registered)
		voter_unregister(v);
	vq_close();
}

/* One round of the loop while connected.  returns: false when the connection is gone. */
static bool voter_round(struct voter *v, uint64_t *again_ms)
{
	uint64_t now;

	if (!voter_take_news(v))
		return false;
	if (!voter_judge(v, again_ms))
		return false;
	now = clock_now_ms();
	/* Registering waits for a message to return through the ring, so never do it
	 * before judging. */
	if (!v->state.registered && now >= v->retry_ms && voter_may_register(v)) {
		if (!voter_register(v))
			return false;
		*again_ms = now;
	} else if (now >= v->info_ms) {
		if (!voter_look(v))
			return false;
	}
	if (!v->state.registered)
		*again_ms = min_u64(*again_ms,
				    v->retry_ms > now ? v->retry_ms : now + VOTER_POLL_RETRY_MS);
	/* The next look comes with the next poll and needs no wake-up of its own. */
	return true;
}

void voter_run(struct shm *m)
{
	static struct voter voter;
	struct voter *v = &voter;
	static struct config config;
	uint64_t config_count;

	v->m = m;
	atomic_store(&m->registering, 0); /* of a predecessor that was killed */
	while ((config_count = LATEST_GET(&m->config, &config)) == 0) {
		if (shm_must_end(m))
			return;
		voter_wait(v, clock_now_ms() + 1000);
	}
	shm_keep_buffers(m, 0, ARBITERS_MAX);
	proc_realtime(&config, &m->warned);
	v->start_ms = clock_now_ms();
	v->node_id = config.own_node_id;
	v->hold_ms = config.policy.hold_ms;
	v->poll_ms = config.policy.poll_ms;
	(void)LATEST_GET(&m->voter, &v->report);
	v->report.connected = false;
	while (!shm_must_end(m)) {
		uint64_t again_ms = v->retry_ms;

		if (LATEST_COUNT(&m->config) != config_count) {
			config_count = LATEST_GET(&m->config, &config);
			proc_schedule(&config, &m->warned);
			v->hold_ms = config.policy.hold_ms;
			v->poll_ms = config.policy.poll_ms;
		}
		if (v->connected && !voter_round(v, &again_ms))
			voter_disconnect(v);
		if (!v->connected)
			ringtest_dispatch();
		if (!v->connected && clock_now_ms() >= v->retry_ms) {
			voter_connect(v);
			again_ms = v->connected ? 0 : v->retry_ms;
		}
		voter_wait(v, again_ms);
	}
	voter_finish(v);
}
