/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A replicated database under a small model of Pacemaker, for both simulators (README.md). */
#ifndef QARB_DATA_DATA_H
#define QARB_DATA_DATA_H

#include "base/util.h"
#include "rules/hold.h"
#include "tests/sim/data/host.h"

#define NO_TIME UINT64_MAX

enum { DATA_NODES_MAX = 4, DATA_BATCHES_MAX = 128, SECOND_MS = 1000 };

enum pacemaker {
	PACEMAKER_OFF,
	PACEMAKER_LATE, /* it is to start, and waits for another unit */
	PACEMAKER_HELD,
	PACEMAKER_STARTED,
	PACEMAKER_JOINED,
	PACEMAKER_STOPPING,
};

enum role { ROLE_NONE, ROLE_STANDBY, ROLE_PRIMARY };

/* Each of these lasts until its time in struct machine. */
enum trouble_kind {
	NO_POWER,
	NO_CLUSTER,   /* the administrator stops it */
	NO_PACEMAKER, /* or only Pacemaker */
	NO_DAEMON,
	NO_BRIDGE,
	ISOLATED,
	CUT_OFF,
	READ_ONLY,  /* qarbd cannot change its files */
	NO_RING_ID, /* nor can corosync, which then ends with its next ring */
	LAGGING,
	LATE, /* Pacemaker does not come to its hold */
	SLOW_PROMOTION,
	/* These are the same for all machines. */
	NO_ARBITER,
	NO_FENCING,
	TROUBLE_KINDS
};

struct machine {
	uint64_t until_ms[TROUBLE_KINDS];
	uint32_t
		quorum; /* its members in this tick, even if it then lost power; 0 without quorum */
	bool on;
	bool cluster_is_wanted; /* corosync and qarbd were started, and not stopped since */
	struct host_view view;
	/* pacemaker.c */
	enum pacemaker pacemaker;
	uint64_t pacemaker_ms; /* since when it is in that state */
	uint64_t due_ms;       /* when that state ends */
	struct hold hold;
	bool has_followed; /* another Pacemaker ran when this one started */
	uint32_t has_met;  /* the nodes that were about to start or ran in its ring, since its start
			    */
	uint32_t may_run;  /* the other nodes that must be fenced unless they have joined */
	uint64_t action_ms; /* as the DC: when its fencing or promotion ends; 0: there is none */
	bool was_replaced;  /* as the primary, and has not replicated since */
	enum role role;
	uint64_t role_ms;
	/* bridge.c */
	uint64_t bridge_ms;  /* since when the bridge is connected */
	enum unable unable;  /* its last result */
	uint64_t reports_ms; /* when it next reports */
	uint64_t looks_ms;   /* when qarbd next looks for other Pacemakers */
	uint32_t others_running;
};

/* What the judge of commits knows of a node that lacks a batch. */
struct lack {
	bool met;	   /* its Pacemaker has run beside that of a node with the batch */
	bool has_run_on;   /* and has not ended since */
	bool ran_apart;	   /* it has run without such a node in its ring */
	bool came_first;   /* it was running when such a node came into its ring */
	bool was_cut_off;  /* it ran, and could not know that the batch was written */
	bool has_waited;   /* it was held for five minutes beside such a node, or without one */
	bool by_previous;  /* the previous release has let its Pacemaker start */
	bool had_previous; /* it had that release when the batch was written */
	bool declared;	   /* `qarbctl alone` */
	bool could_know;   /* that the writer has gone on, by the arbiter or as its member */
	uint64_t idle_ms;  /* since when it is that member, without Pacemaker */
	uint64_t alone_ms; /* since when it could have seen such a node return */
	uint64_t held_ms;  /* since when it is held beside one */
};

/* Commits that one primary has acknowledged under the same circumstances. */
struct batch {
	uint32_t writer;
	uint32_t holders;
	uint32_t beside; /* the nodes whose Pacemaker ran in the writer's ring */
	uint64_t promoted_ms, begin_ms, end_ms;
	bool by_previous;	 /* the writer had the previous release, which keeps no record */
	bool is_shown;		 /* the writer could tell the others that it is the primary */
	bool may_be_lost;	 /* a cost or a limit excuses it */
	const char *known_fault; /* or else this explains its loss */
	struct lack lack[DATA_NODES_MAX];
};

struct commits {
	uint32_t count;
	struct batch batch[DATA_BATCHES_MAX];
	uint32_t seen_running; /* the nodes whose Pacemaker ran when the primary last heard them */
	uint32_t stale;	       /* the nodes whose qarbd could not change its files beside a peer */
	uint32_t given_up;     /* by `qarbctl alone` on another node, until they can learn that */
	uint32_t shown;	       /* the primaries that could tell the others */
	uint64_t writes_ms[DATA_NODES_MAX]; /* since when */
	uint32_t running;   /* the nodes whose Pacemaker goes on, or is about to start */
	uint32_t just_died; /* those of the last tick whose Pacemaker has ended in this one */
	uint64_t learns_ms[DATA_NODES_MAX]; /* since when it can record that another Pacemaker runs
					     */
	uint64_t beside_ms[DATA_NODES_MAX]; /* when its Pacemaker last ran beside the primary's */
	uint64_t cut_ms[DATA_NODES_MAX];    /* when it last could not ask the arbiter */
	uint64_t mute_ms[DATA_NODES_MAX];   /* when it last did not write there */
	uint64_t reach_ms[DATA_NODES_MAX];  /* and when it could */
};

/* What the judge of waits knows of a node. */
struct right {
	bool now;		/* it may serve at once */
	bool after_boot;	/* also after a stop or a boot */
	bool after_wait;	/* it may serve after five minutes */
	bool is_ahead;		/* it was the primary until its standby's Pacemaker ended */
	bool was_primary;	/* and no other node has been since */
	bool has_lost;		/* another side has had quorum, and it has not been back */
	bool was_previous;	/* its release in the last tick */
	bool is_unmet;		/* since its upgrade, it has not met its peer */
	bool peer_is_joining;	/* when it was last seen */
	const char *known_wait; /* the known fault that would explain a wait, or nullptr */
	uint32_t partition;	/* the nodes that it can talk to */
	uint64_t reach_ms;	/* since when it reaches the arbiter beside the primary */
	uint64_t quiet_ms;	/* since when no qarbd or bridge has been restarted */
	uint64_t behind_ms;	/* since when it is held beside a Pacemaker that runs */
	uint64_t holds_ms;	/* until then, a qnetd may keep its lone vote for it */
	uint64_t last_ms;	/* since when it has been the last node */
	uint64_t away_ms;	/* since when it is off, while the last primary is on */
	uint64_t blind_ms;	/* since when it has had neither the primary nor quorum */
	uint64_t ready_ms;	/* since when nothing keeps it from serving */
	uint64_t meets_ms;	/* since when its qarbd has a ring that works */
	uint64_t leads_ms;	/* since when its standby could record that it is the primary */
	uint64_t late_ms;	/* since when it waits only for that standby's Pacemaker */
	uint64_t able_ms;	/* the same, except for a member whose Pacemaker is late */
};

struct data {
	struct rng rng;
	bool verbose;
	bool has_previous; /* some nodes have begun with the previous release */
	uint32_t nodes;
	bool fences_first; /* otherwise fencing is slow and never fails, as with sbd */
	uint64_t now_ms;
	uint64_t changed_ms; /* when anything last happened */
	bool calm;	     /* nothing is late by chance */
	uint32_t last_primary;
	uint32_t preferred; /* the nodes that a constraint prefers for the promoted role */
	struct machine machine[DATA_NODES_MAX];
	struct commits commits;
	struct right right[DATA_NODES_MAX];
	uint64_t whole_ms; /* since when all nodes are ready, and none is the primary */
	char violation[160];
	const char *known_fault;
};

#define EACH_NODE(i, d)                                                                            \
	uint32_t i = 0;                                                                            \
	(i) < (d)->nodes;                                                                          \
	(i)++
#define PICK(d, table) ((table)[rng_below(&(d)->rng, ARRAY_SIZE(table))])

static inline uint32_t bit_of(uint32_t i)
{
	return 1U << i;
}

static inline bool has(const struct data *d, uint32_t i, enum trouble_kind kind)
{
	return d->now_ms < d->machine[i].until_ms[kind];
}

/* Keep since_ms at the time from which a condition has held, or at 0. returns: for how long. */
static inline uint64_t track(const struct data *d, uint64_t *since_ms, bool holds)
{
	if (!holds || *since_ms == 0)
		*since_ms = holds ? d->now_ms : 0;
	return holds ? d->now_ms - *since_ms : 0;
}

enum who {
	NOBODY,
	PRIMARY,
	STANDBY,
	ONE_STANDBY
}; /* when the story began; STANDBY means all of them */
enum story_arbiter { ANY_ARBITER, QNETD, SLOTS };

/* A trouble begins, or time passes. */
struct data_step {
	enum who who;
	enum trouble_kind kind;
	uint32_t for_ms;
	uint32_t after_ms;
	bool (*until)(const struct data *d); /* ends that time early */
};

struct data_story {
	const char *rule;
	enum story_arbiter arbiter;
	uint32_t nodes;
	struct data_step step[24]; /* one more than any story has */
	uint64_t seed;		   /* of a random schedule, for a fault that needs too many steps */
};

/* Each text is nullptr, or valid until the next schedule. */
struct outcome {
	const char *violation;	 /* the first one */
	const char *known_fault; /* it explains a loss or a wait that no cost or limit excuses */
};

/* stories.c. The last one has no rule. */
extern const struct data_story data_stories[];

/* schedule.c */
bool schedule_ring_is_whole(const struct data *d);
bool schedule_all_have_started(const struct data *d);
bool schedule_all_have_joined(const struct data *d);
bool schedule_has_a_primary(const struct data *d);
/* in: story, nullptr for random events; previous, the release of some nodes, or nullptr. */
struct outcome schedule_play(const struct data_story *story, uint64_t seed,
			     const struct release *previous, bool verbose);

/* machines.c */
[[gnu::format(printf, 3, 4)]]
void data_say(struct data *d, uint32_t i, const char *format, ...);
[[gnu::format(printf, 2, 3)]]
void data_blame(struct data *d, const char *format, ...);
uint32_t machines_all(const struct data *d);
/* returns: the nodes whose Pacemaker is at least in that state. */
uint32_t machines_with(const struct data *d, enum pacemaker least);
/* returns: the members of node i's announced ring that have announced the same. */
uint32_t machines_ring(const struct data *d, uint32_t i);
bool machines_can_talk(const struct data *d, uint32_t i, uint32_t k);
bool machines_reach_arbiter(const struct data *d, uint32_t i);
/* The same, and its qarbd has begun to write there. */
bool machines_use_arbiter(const struct data *d, uint32_t i);
void machines_run(struct data *d);

/* pacemaker.c */
void pacemaker_enter(struct data *d, uint32_t i, enum pacemaker state, uint64_t for_ms);
/* Has the partition of node i quorum, and nobody to fence? */
bool pacemaker_may_promote(const struct data *d, uint32_t i);
/* returns: the nodes with a promoted role. */
uint32_t pacemaker_primaries(const struct data *d);
void pacemaker_run(struct data *d);

/* bridge.c */
void bridge_run(struct data *d, uint32_t i);

/* commits.c: the copies, and the judge "no commit is lost" */
/* returns: the node of that set with the newest copy. */
uint32_t commits_newest(const struct data *d, uint32_t set);
/* Has a node of that set a commit that node i lacks? */
bool commits_are_newer(const struct data *d, uint32_t set, uint32_t i);
bool commits_replicate(const struct data *d, uint32_t primary, uint32_t standby);
void commits_declare(struct data *d, uint32_t i);
void commits_promote(struct data *d, uint32_t i);
void commits_run(struct data *d);

/* waits.c: the judge "no node waits needlessly" */
void waits_run(struct data *d);

#endif
