/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/supervisor/supervisor.h"

#include <poll.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/signalfd.h>
#include <unistd.h>

#include "base/mutant.h"
#include "base/util.h"
#include "sys/clock.h"
#include "qarbd/supervisor/children.h"
#include "qarbd/supervisor/notify.h"
#include "qarbd/shared/proc.h"
#include "qarbd/shared/log.h"
#include "qarbd/supervisor/self_fence.h"
#include "qarbd/supervisor/watchdog.h"

enum {
	SUPERVISOR_LEAVE_MS = 10000,   /* for the clean stop, at least */
	SUPERVISOR_END_MS = 3000,      /* for processes to end by themselves */
	SUPERVISOR_ANSWER_MS = 120000, /* for corosync, which forms a ring before it answers */
	SUPERVISOR_FEED_MS = 250,      /* between looks whether the watchdog may be fed */
	SUPERVISOR_RETRY_MS = 5000,    /* between attempts to arm it */
	SUPERVISOR_WATCHDOG_MS = 5000, /* its timeout at least */
};

struct supervisor {
	struct shm *m;
	int life_fd;
	int signal_fd;
	int ready_fd; /* who started the daemon waits at its other end; -1: nobody does */
	sigset_t signals_before;
	struct children children;
	uint64_t stop_ms; /* 0: running; else when the clean stop began */
	bool stopped_late;
	struct self_fence self;
	struct watchdog watchdog;
	uint64_t watchdog_retry_ms;
	char watchdog_said[160];
};

static struct supervisor supervisor;

static void supervisor_after_fork(void)
{
	const struct supervisor *g = &supervisor;

	(void)close(g->life_fd);
	(void)close(g->signal_fd);
	/* Kept, it would have who waits go on waiting when the supervisor is gone. */
	if (g->ready_fd >= 0)
		(void)close(g->ready_fd);
	if (g->self.sysrq_fd >= 0)
		(void)close(g->self.sysrq_fd);
	if (g->watchdog.fd >= 0)
		(void)close(g->watchdog.fd);
	(void)sigprocmask(SIG_SETMASK, &g->signals_before, NULL);
}

/* ---- the watchdog and the own end ---- */

static void supervisor_arm(struct supervisor *g, const struct config *c, uint64_t now)
{
	uint32_t wanted_ms = max_u32(2 * c->policy.dead_ms, SUPERVISOR_WATCHDOG_MS);
	char why[sizeof(g->watchdog_said)];
	enum rc rc;

	g->watchdog_retry_ms = now + SUPERVISOR_RETRY_MS;
	rc = watchdog_arm(&g->watchdog, c->watchdog, wanted_ms, why, sizeof(why));
	if (rc == RC_OK) {
		log_notice("watchdog=%s armed timeout_ms=%u", c->watchdog, g->watchdog.timeout_ms);
		g->watchdog_said[0] = 0;
		atomic_store(&g->m->watchdog_ms, g->watchdog.timeout_ms);
		shm_wake(g->m, PROC_DECIDER);
	} else if (strcmp(why, g->watchdog_said) != 0) {
		log_err("watchdog=%s: %s: this node is not watched", c->watchdog, why);
		(void)snprintf(g->watchdog_said, sizeof(g->watchdog_said), "%s", why);
	}
}

/* Armed by the first beat, fed until the hold of the last one is over: a node whose beats stopped
 * is reset within the timeout after it.  returns: ms until the next look, -1: no need. */
static int supervisor_watch(struct supervisor *g, const struct config *c)
{
	uint64_t now = clock_now_ms();
	bool fresh = now < atomic_load(&g->m->alive_until_ms);

	if (c->watchdog[0] == 0)
		return -1;
	if (g->watchdog.fd < 0 && fresh && g->stop_ms == 0 && now >= g->watchdog_retry_ms)
		supervisor_arm(g, c, now);
	else if (g->watchdog.fd >= 0 && fresh && g->self.phase != SELF_FENCE_FENCE)
		watchdog_feed(&g->watchdog);
	return SUPERVISOR_FEED_MS;
}

/* returns: ms until something is due, -1: nothing is. */
static int supervisor_self(struct supervisor *g)
{
	static struct config config;
	uint32_t act = atomic_load(&g->m->self_wanted);
	uint64_t due;
	uint64_t now;
	int watch;

	if (LATEST_GET(&g->m->config, &config) == 0)
		return -1;
	watch = supervisor_watch(g, &config);
	now = clock_now_ms();
	if (act == SELF_STOP || act == SELF_REBOOT)
		self_fence_begin(&g->self, (enum self_act)act, now);
	due = self_fence_step(&g->self, &config, now);
	if (due != UINT64_MAX && (watch < 0 || due < now + (uint64_t)watch))
		return due > now ? (int)(due - now) : 0;
	return watch;
}

/* returns: whether a signal asks for the end. */
static bool supervisor_take_signals(struct supervisor *g)
{
	struct signalfd_siginfo info;
	bool end = false;

	while (read(g->signal_fd, &info, sizeof(info)) == (ssize_t)sizeof(info)) {
		if (info.ssi_signo == SIGTERM || info.ssi_signo == SIGINT)
			end = true;
	}
	children_reap(&g->children, g->stop_ms != 0);
	return end;
}

static void supervisor_wait(struct supervisor *g, int timeout_ms)
{
	int self_ms = supervisor_self(g);
	struct pollfd p[2] = {
		{ .fd = g->signal_fd, .events = POLLIN },
		{ .fd = g->m->wake_fd[PROC_SUPERVISOR], .events = POLLIN },
	};

	if (self_ms >= 0 && (timeout_ms < 0 || self_ms < timeout_ms))
		timeout_ms = self_ms;
	if (poll(p, 2, timeout_ms) > 0 && p[1].revents != 0)
		shm_drain(p[1].fd);
}

/* How long the clean stop may take: the decider first has to say "no" and to write it down. */
static uint64_t supervisor_leave_ms(const struct supervisor *g)
{
	struct config config;

	if (LATEST_GET(&g->m->config, &config) == 0 || LATEST_COUNT(&g->m->publication) == 0)
		return 0; /* nothing was ever decided */
	return 2 * (uint64_t)config.policy.dead_ms + SUPERVISOR_LEAVE_MS;
}

static void supervisor_end_all(struct supervisor *g)
{
	uint64_t until = clock_now_ms() + SUPERVISOR_END_MS;

	atomic_store(&g->m->ending, 1);
	for (uint32_t i = 0; i < PROC_SOURCES; i++)
		shm_wake(g->m, i);
	while (!children_all_ended(&g->children) && clock_now_ms() < until) {
		(void)supervisor_take_signals(g);
		supervisor_wait(g, 100);
	}
	/* A worker that hangs in the kernel stays behind with the lock until its device answers. */
	children_kill(&g->children, PROC_COUNT);
}

/* Is this node the only one of its ring, and quorate by the device's vote?  Then nobody is left
 * whom a "no" would help, and it would cost quorum, and the services, at each restart. */
static bool supervisor_sole_holder(const struct supervisor *g)
{
	struct voter_report r;

	return RULE(a_sole_holder_keeps_its_vote) && LATEST_GET(&g->m->voter, &r) != 0 &&
	       r.connected && r.members.count == 1 && r.cast_vote && r.quorate;
}

/* Only who has said on the disks that nothing watches it goes unwatched: others take the silence of
 * a watched node for its death. */
static void supervisor_disarm(struct supervisor *g)
{
	if (g->watchdog.fd < 0)
		return;
	if (atomic_load(&g->m->unwatched) == 0)
		log_crit("the disk still says that this node has an armed watchdog: it will reset "
			 "the node");
	else if (watchdog_disarm(&g->watchdog) != RC_OK)
		log_crit("the watchdog cannot be disarmed (nowayout): it resets this node in %u ms "
			 "unless qarbd is started again before",
			 g->watchdog.timeout_ms);
}

/* Wait until the decider has answered, with everybody at work as before. */
static void supervisor_wait_for_slots(struct supervisor *g, const _Atomic uint32_t *say_so,
				      uint64_t until)
{
	shm_wake(g->m, PROC_DECIDER);
	while (atomic_load(say_so) == 0 && clock_now_ms() < until) {
		(void)supervisor_take_signals(g);
		(void)children_start_missing(&g->children);
		supervisor_wait(g, 10);
	}
}

static void supervisor_unwatch(struct supervisor *g, uint64_t until)
{
	if (g->watchdog.fd < 0)
		return;
	atomic_store(&g->m->watchdog_ms, 0);
	atomic_store(&g->m->unwatched, 0); /* what was answered before the request is none */
	supervisor_wait_for_slots(g, &g->m->unwatched, until);
	supervisor_disarm(g);
}

/* End as if all processes were killed. That is safe: corosync counts the last yes for `timeout`,
 * the slot goes on naming the grant, and a successor that comes in time takes both over. */
static void supervisor_end_silently(struct supervisor *g)
{
	log_notice("this node holds the vote alone: it keeps the vote if qarbd is started "
		   "again within quorum.device.timeout");
	/* The service, which has lines to write, ends by itself. */
	children_kill(&g->children, PROC_SERVICE);
	supervisor_end_all(g);
}

/* A quorum device is registered when the ring has formed. corosync 3.1 then writes its answer to
 * the voter's connection without a look whether that still exists: if the voter was killed
 * meanwhile, corosync may crash. */
static void supervisor_let_register(struct supervisor *g)
{
	uint64_t since_ms = clock_now_ms();
	bool said = false;

	while (RULE(a_registration_is_awaited) && atomic_load(&g->m->registering) != 0 &&
	       atomic_load(&g->m->proc[PROC_VOTER].pid) != 0 &&
	       clock_now_ms() < since_ms + SUPERVISOR_ANSWER_MS) {
		if (!said && clock_now_ms() >= since_ms + 1000) {
			log_notice("the stop waits until corosync has formed a ring");
			said = true;
		}
		(void)supervisor_take_signals(g);
		supervisor_wait(g, 100);
	}
}

static void supervisor_stop(struct supervisor *g)
{
	uint64_t until = clock_now_ms() + supervisor_leave_ms(g);

	g->stop_ms = clock_now_ms();
	notify_stopping();
	if (supervisor_sole_holder(g)) {
		/* The next holder waits for the lease in this node's slot, even after both nodes
		 * have rebooted. So return from the extended lease to the normal one. */
		atomic_store(&g->m->brief_wanted, 1);
		supervisor_wait_for_slots(g, &g->m->brief, until);
		supervisor_unwatch(g, until);
		/* Somebody may have come meanwhile. */
		if (supervisor_sole_holder(g)) {
			supervisor_end_silently(g);
			return;
		}
		until = clock_now_ms() + supervisor_leave_ms(g);
	}
	atomic_store(&g->m->leaving, 1);
	supervisor_wait_for_slots(g, &g->m->left, until);
	g->stopped_late = atomic_load(&g->m->left) == 0 && supervisor_leave_ms(g) != 0;
	if (g->stopped_late)
		log_err("the clean stop took too long: the other nodes wait for the takeover time");
	supervisor_disarm(g);
	supervisor_let_register(g);
	supervisor_end_all(g);
}

/* It feeds the watchdog and ends the node: neither a busy machine nor dead storage, from which a
 * page would have to come back, must keep it from that.  What is forked starts as an ordinary
 * process again. */
static void supervisor_urgent(struct shm *m)
{
	struct sched_param p = { .sched_priority = 1 };

	(void)sched_setscheduler(0, SCHED_RR | SCHED_RESET_ON_FORK, &p);
	proc_lock_memory(&m->warned);
}

int supervisor_run(struct shm *m, int life_fd, int ready_fd)
{
	bool ready = false;
	struct supervisor *g = &supervisor;
	sigset_t signals;
	bool contained;

	g->m = m;
	g->life_fd = life_fd;
	g->ready_fd = ready_fd;
	log_init(m, PROC_SUPERVISOR);
	log_notice("started version=%s", QARB_VERSION);
	(void)sigemptyset(&signals);
	(void)sigaddset(&signals, SIGTERM);
	(void)sigaddset(&signals, SIGINT);
	(void)sigaddset(&signals, SIGHUP);
	(void)sigaddset(&signals, SIGCHLD);
	(void)sigprocmask(SIG_BLOCK, &signals, &g->signals_before);
	g->signal_fd = signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC);
	if (g->signal_fd < 0)
		return 1;
	contained = self_fence_contained();
	self_fence_open(&g->self, contained ? NULL : "/proc/sysrq-trigger");
	if (contained)
		log_notice("this is a container: it never reboots itself by sysrq, because "
			   "that would reboot the host");
	g->watchdog.fd = -1;
	supervisor_urgent(m);
	g->children = (struct children){ .m = m, .after_fork = supervisor_after_fork };
	(void)children_start_missing(&g->children);
	/* Who waited for the start may be gone. */
	(void)signal(SIGPIPE, SIG_IGN);
	if (ready_fd >= 0) {
		(void)!write(ready_fd, "", 1);
		(void)close(ready_fd);
		g->ready_fd = -1;
	}
	for (;;) {
		bool waiting;

		if (supervisor_take_signals(g) || g->self.phase == SELF_FENCE_STOPPED)
			break;
		ready = ready || notify_ready();
		waiting = children_start_missing(&g->children);
		supervisor_wait(g, waiting || !ready ? 100 : -1);
	}
	supervisor_stop(g);
	return g->stopped_late ? 1 : 0;
}
