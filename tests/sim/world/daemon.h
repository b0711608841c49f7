/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sim: the processes of qarbd on one node.  process.c starts and ends them.  decider.c runs the
 * production core.  voter.c runs the production voting rules and polls votequorum.  The processes
 * that read and write the disks are in disk.h.
 */
#ifndef QARB_SIM_DAEMON_H
#define QARB_SIM_DAEMON_H

#include "core/arb.h"
#include "rules/feed.h"
#include "tests/sim/world/clock.h"

struct ev;
struct node;
struct worker;
struct world;

/* One worker for each arbiter.  PROC_WORKER is that of the first one, the others follow
 * PROC_SUPERVISOR. */
enum proc_id {
	PROC_DECIDER,
	PROC_VOTER,
	PROC_WORKER,
	PROC_SERVICE,
	PROC_SUPERVISOR,
	PROC_COUNT,
	PROCS_MAX = PROC_COUNT + ARBITERS_MAX - 1
};
extern const char *const proc_name[PROCS_MAX];

static inline enum proc_id proc_worker(uint32_t arbiter)
{
	return arbiter == 0 ? PROC_WORKER : (enum proc_id)(PROC_COUNT + arbiter - 1);
}

struct proc {
	bool alive, stopped;
	uint32_t epoch; /* counts starts and exits; events of an earlier epoch are ignored */
};

/* Messages on their way to deciders. */
struct mail {
	struct event *event;
	uint32_t *free;
	uint32_t capacity, free_count;
};

enum { KEPT_MAX = 16 };

struct decider {
	struct arb *arb;
	struct world *world;
	struct feed feed;
	bool has_disk;			      /* it has been told of an open arbiter */
	bool started;			      /* feed_start() has returned */
	bool config_changed, fitness_changed; /* since the feed last saw them */
	uint64_t timer_at;
	uint64_t deadline_ms, deadline_at; /* the last one that was computed */
	uint32_t *inbox;		   /* of w->mail.event, while the process is stopped */
	uint32_t inbox_count, inbox_capacity;
	uint64_t channel_at[2 + 2 * ARBITERS_MAX];
	uint64_t hello_lost_until;
	struct event_poll kept[KEPT_MAX]; /* reports of the voter that wait for the next decider */
	uint32_t kept_count;
	struct slot_read *shown;     /* the slots of the read that is being delivered */
	uint32_t content[NODES_MAX]; /* blob.content of each of them; 0: unknown */
};

/* The last publication of the voter, for a decider that restarts. */
struct known {
	uint64_t life;
	int ring;
	bool registered, quorate;
	uint64_t peers_registered;
};

struct poll {
	bool active, send_due, handling, handle_due, return_due;
	struct ring_id ring;
	enum answer answer;
	bool forced, ok, ahead, turning_on;
	uint64_t generation, start_ms, start_us, end_us, until_ms;
};

struct voter {
	struct publication page; /* by the decider */
	struct voter_state vs;
	struct known known;
	struct poll poll;
	bool poll_marked; /* in shared memory: a poll is outstanding since poll_mark_us */
	uint64_t poll_mark_us;
	bool notify_due, notify_sent, connect_due, orphan, left;
	uint64_t wake_at;
	uint64_t started_at;
	uint64_t on_at;	     /* it went on after it was stopped, or after corosync kept it out */
	uint64_t hung_until; /* end of what was armed while its last call hung */
	uint64_t ipc_hang_until;
	uint64_t probe_at;	/* the ring test under way began; 0: there is none */
	uint64_t probe_back_at; /* 0: its message is not back yet */
	uint32_t cut_at_yes;	/* OP_CUT_AT_YES: its param + 1; 0: nothing happens */
};

/* process.c */
bool proc_runs(const struct node *n, enum proc_id p);
void proc_power(struct world *w, struct node *n, bool on);
void proc_kill(struct world *w, struct node *n, enum proc_id p);
void proc_kill_all(struct world *w, struct node *n);
void proc_stop(struct world *w, struct node *n, enum proc_id p, uint64_t for_us);
void proc_stop_all(struct world *w, struct node *n, uint64_t for_us);
void proc_freeze(struct world *w, struct node *n, enum still still, uint64_t for_us);
void proc_cont(struct world *w, struct node *n, enum proc_id p);
void proc_start_daemon(struct world *w, struct node *n);
void proc_leave(struct world *w, struct node *n);
void proc_left(struct world *w, struct node *n); /* the clean leave is complete */
void proc_corosync_restart(struct world *w, struct node *n, uint64_t after_us);
void proc_worker_died(struct world *w, struct node *n);
void proc_event(struct world *w, const struct ev *e);

/* decider.c */
/* Messages of one channel arrive in order.  Each worker has two channels. */
enum channel { CHANNEL_WRITE, CHANNEL_READ, CHANNEL_STATE, CHANNEL_POLL };
void decider_post(struct world *w, struct node *n, struct event *e, enum channel channel);
struct voter_report decider_voter_report(const struct world *w, const struct node *n);
void decider_start(struct world *w, struct node *n);
void decider_continue(struct world *w, struct node *n);
void decider_step(struct world *w, struct node *n, struct event *e);
void decider_tick(struct world *w, struct node *n);
/* A state that the decider reads has changed. */
void decider_wake(struct world *w, struct node *n);
void decider_event(struct world *w, struct node *n, const struct ev *e);
/* Open the arbiter for a new decider if nothing of its predecessor can land any more. */
void decider_try_open(struct world *w, struct worker *k);
void decider_open_disk(struct world *w, struct worker *k, uint32_t epoch);
void decider_take_hello(struct world *w, struct node *n, uint32_t post);
void decider_flush_hello(struct world *w, struct node *n);
void decider_drop_inbox(struct world *w, struct node *n);

/* voter.c */
void voter_start(struct world *w, struct node *n);
void voter_continue(struct world *w, struct node *n);
void voter_wake(struct world *w, struct node *n);
void voter_notify(struct world *w, struct node *n); /* something at votequorum changed */
void voter_event(struct world *w, struct node *n, const struct ev *e);
void voter_poll_handled(struct world *w, struct node *n, const struct ev *e);
void voter_probe_back(struct world *w, struct node *n, uint64_t sent_at);
void voter_poll_over(struct world *w, struct node *n);
/* votequorum has taken n's next ring: a poll for it may have been on its way already. */
void voter_poll_ahead(struct world *w, struct node *n);

#endif
