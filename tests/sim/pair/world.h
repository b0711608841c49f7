/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * pairsim: two nodes and a corosync-qnetd in simulated time (README.md). Nodes have the indices 0
 * and 1, and the ids 1 and 2. Times are milliseconds of the world, unless they come from lib/pair.
 */
#ifndef QARB_PAIRSIM_WORLD_H
#define QARB_PAIRSIM_WORLD_H

#include "base/check.h"
#include "base/util.h"
#include "pair/pair.h"
#include "rules/feed.h"
#include "rules/qnetd_model.h"
#include "tests/sim/beside/previous.h"
#include "tests/sim/judges/margins.h"
#include "tests/sim/judges/promise.h"
#include "tests/sim/world/random.h"

#define NEVER UINT64_MAX

enum {
	PIPE_SIZE = 64,
	CONNECTIONS = 12,
	HELLOS = 128,
	POLLS = 256,
	STEPS_MAX = 32,
	STOCK_TIMEOUT_MS = 10000,
	STOCK_SYNC_MS = 30000,
	/* What timing_qnetd_sbd_cover_s() allows for, without sbd's lag and with 4 s to spare. */
	SBD_OVERLAP_MS = 25000,
};

/* ---- what a schedule or a story says ---- */

/* clang-format off */
#define FAULTS(X) \
	X(END, "end") \
	X(SPLIT, "split") X(JOIN, "join") /* the network between the nodes */ \
	X(SHATTER, "shatter") /* a split that totem notices at once */ \
	X(CUT, "cut") X(MEND, "mend") /* between a node and the server */ \
	X(SLOW, "slow") /* that path takes `value` each way */ \
	X(RESET, "reset") /* the server loses a node's connection, and the node is not told */ \
	X(FLOW_DIES, "flow-dies") /* a firewall drops the present connection, but no new one */ \
	X(SERVER_OFF, "server-off") X(SERVER_ON, "server-on") \
	X(POWER_OFF, "power-off") X(POWER_ON, "power-on") \
	X(FENCE, "fence") /* by the other node, if that has the vote alone */ \
	X(FENCE_STORAGE, "fence-storage") /* the same, but the node goes on running */ \
	X(KILL, "kill") X(STOP, "stop") X(START, "start") /* the client */ \
	X(KILL_DECIDER, "kill-decider") \
	X(STALL_DECIDER, "stall-decider") X(STALL_VOTER, "stall-voter") /* for `value` */ \
	X(STALL_SERVICE, "stall-service") \
	X(COROSYNC_STOP, "corosync-stop") X(COROSYNC_START, "corosync-start") \
	X(LATE_RING, "late-ring") /* totem needs `value` more to notice the next split */ \
	X(NEW_RING, "new-ring") /* with the same members */ \
	X(SWAP, "swap") /* the next START runs the other kind of client */ \
	X(WEIGHT, "weight") X(FIT, "fit") /* becomes `value` */ \
	X(FENCES, "fences-first") /* what the node knows of its Pacemaker becomes `value` */ \
	X(SBD, "sbd") /* whether sbd covers the node becomes `value` */ \
	X(ALONE, "alone") /* one request of `qarbctl alone`; only in stories */ \
	X(CABLES, "cables") /* become `value`, an enum cables; only without checks, or after the last FIT */ \
	X(STANDBY, "standby") /* only in stories */ \
	X(NO_QUORUM, "no-quorum") /* no fault: the node must have no quorum now */ \
	X(NO_VOTE, "no-vote") /* no fault: it must not have had the vote since it is alone */ \
	X(STEADY, "steady") /* no fault: from now on the node must not lose quorum */
/* clang-format on */
enum fault { FAULTS(ROW_ID) FAULT_COUNT };

enum cables { PLUGGED, LINKS_DOWN, UNPLUGGED };

struct fault_step {
	uint32_t at_ms;
	enum fault fault;
	uint32_t node_id;
	uint32_t value;
};

struct plan {
	bool stock[2];
	const struct release *previous[2]; /* not nullptr: the node begins with that release */
	bool lms;
	enum tie_breaker tie_breaker; /* TIE_NODE names node 2 */
	bool forgets_active;	      /* keep_active_partition_tie_breaker is off */
	bool checks;
	bool gateway;	   /* their only one is that of this key */
	uint32_t check_ms; /* not 0: they take so long, and have no regular runs */
	bool waits_for_all;
	bool fences[2];	    /* Pacemaker fences first, as each node knows it at the start */
	bool sbd[2];	    /* sbd covers the node, unless Pacemaker fences first */
	bool needs_fencing; /* a holder that the server forgets may be left to fencing */
	uint32_t token_ms;  /* 0: 3000 */
	bool has_data;	    /* data_host.c sets node.facts */
	bool no_workload;
	/* The last one is END, and its time ends the run. */
	struct fault_step step[STEPS_MAX];
};

/* ---- the network ---- */

struct packet {
	uint64_t at_ms;
	bool closes;
	struct qnet_request request;
	struct qnet_reply reply;
};

struct pipe {
	uint32_t first, count;
	uint64_t sent_ms, arrives_ms; /* of the last packet */
	struct packet packet[PIPE_SIZE];
};

struct connection {
	uint32_t node;
	bool at_client, at_server; /* that end is open */
	bool dead;
	struct pipe up, down;
};

/* ---- the server ---- */

struct server {
	bool on;
	struct qnetd_model model;
	struct connection *connection[2]; /* nullptr: the node is not logged in */
};

/* ---- a node ---- */

struct corosync {
	uint64_t life; /* 0: not running */
	struct ring_id ring;
	bool together;
	uint64_t alone_ms; /* when it will notice that its ring is broken */
	uint32_t late_ms;
	bool syncing, awaits_poll, quorate;
	bool awaits_peer; /* because of wait_for_all */
	bool registered, alive, cast;
	bool cast_here; /* the yes was polled in the present ring */
	bool prolonged; /* a new ring has restarted the timer since the last poll */
	bool declared;	/* `qarbctl alone` was typed since the last common ring */
	bool met_peer;	/* a qarbd has heard from its peer since this corosync started */
	uint64_t timer_ms;
	uint64_t ring_ms, polled_ms; /* when the last ring came, and the last poll */
	uint32_t timeout_ms, sync_timeout_ms;
	enum pair_timeouts timeouts; /* which a qarbd has chosen for those */
	uint32_t unsent_count;
	struct pair_hello unsent[HELLOS];
};

/* A run of the checks. It sees the state from its start. */
struct check_run {
	uint64_t ends_ms; /* 0: there is none */
	bool passes;
};

struct daemon {
	union {
		struct pair pair;
		char room[2 * sizeof(struct pair)]; /* for the state of the previous release */
	};
	struct pair_seen seen; /* after the last step */
	struct feed feed;
	struct policy policy;
	struct publication publication;
	struct voter_state voter;
	struct voter_report report;
	bool reported;
	bool told_sbd;
	struct bridge_facts told_facts;
	bool leaves;
	struct check_run check;
	uint64_t asked_ms;	       /* the request that started it */
	uint64_t noticed_ms;	       /* the world.broken_ms for which a lost token was reported */
	uint64_t decider_ms, voter_ms; /* when each has to run next */
	uint64_t decider_stall_ms, voter_stall_ms, service_stall_ms;
	bool saw_join;	 /* of the peer to the CPG group, since the last hello */
	uint64_t number; /* of the connection */
	bool has_hello;
	bool peer_listens; /* when the last hello was sent */
	struct pair_hello hello;
	uint32_t poll_count, heard_count;
	struct event_poll poll[POLLS];
	struct pair_heard heard[HELLOS];
};

struct stock {
	bool logged_in, awaits_echo, syncing;
	enum answer answer;
	struct ring_id ring;
	bool fit;
	uint64_t poll_ms, echo_ms, connect_ms;
	struct check_run check;
};

/* What the judges of announced quorum have seen of a node. */
struct announced {
	uint64_t at_ms; /* when votequorum last announced other members or another quorum */
	bool alone;	/* those members */
	/* When each of these was last true: */
	uint64_t joined_ms;	 /* it can reach its peer */
	uint64_t answer_ms;	 /* it gets a message from the server */
	uint64_t together_ms;	 /* its corosync has the peer in its ring */
	uint64_t unrivalled_ms;	 /* the peer has no later quorum alone */
	uint64_t troubled_ms;	 /* its daemon is dead or hangs */
	uint64_t fencing_ms;	 /* Pacemaker fences first */
	uint64_t sbd_ms;	 /* it may rely on sbd */
	uint64_t client_ms;	 /* the server has a connection to it */
	uint64_t no_client_ms;	 /* it has none */
	uint64_t only_client_ms; /* the server answers it, and no longer its peer */
};

struct node {
	bool on, runs, is_stock, next_is_stock;
	const struct release *release; /* of its qarbd */
	bool upgraded;
	bool cut;
	uint32_t latency_ms;
	int32_t drift; /* in thousandths */
	bool fit;
	uint32_t weight;
	struct connection *connection;
	uint64_t opens_ms, gives_up_ms; /* of an attempt to connect; 0: there is none */
	struct pair_past memory;
	struct decree_scope decree; /* as the decider has left it */
	struct corosync corosync;
	struct stock stock;
	struct daemon daemon;
	struct announced announced;
	struct bridge_facts facts; /* only with data */
	bool steady;
	bool fences_first;
	bool sbd;
	bool met_sbd;	       /* sbd covered both nodes at the last hello of its peer */
	uint64_t sbd_until_ms; /* its peer has taken the vote, and sbd covers an overlap so long */
	uint64_t forgotten_until_ms; /* it may have a vote that the server does not know of */
	uint64_t lost_until_ms;	     /* the same, and not because it was silent */
	bool doomed;		     /* its peer has taken the vote then, and fences it first */
	uint64_t voted_ms;	     /* when it last began to vote alone */
};

struct world {
	const struct plan *plan;
	struct rng rng;
	bool verbose;
	uint64_t now_ms;
	uint64_t next_ms; /* the earliest time at which anything is due */
	uint64_t lives;
	bool split;
	uint64_t broken_ms; /* since when the common ring does not work; 0: it does */
	uint64_t merge_ms;
	uint64_t disturbed_ms; /* the end of the last fault that only two qarbds are safe against */
	uint64_t sbd_overlap_ms; /* the longest time of two quorums that was left to sbd */
	bool stale_sbd;		 /* and the holder no longer had sbd */
	bool left_to_fencing;	 /* both nodes have had the vote, and one was doomed */
	const char *violation;
	struct excused excused;
	struct server server;
	struct node node[2];
	struct connection connection[CONNECTIONS];
};

static inline uint32_t world_token_ms(const struct plan *plan)
{
	return plan->token_ms != 0 ? plan->token_ms : TOTEM_TOKEN_MS;
}

static inline bool has_sbd(const struct node *n)
{
	return n->sbd && !n->fences_first;
}

static inline bool may_rely_on_sbd(const struct node *n)
{
	return has_sbd(n) && n->met_sbd && !n->is_stock;
}

static inline bool is_left_to_sbd(const struct world *w, const struct node *n)
{
	return w->now_ms < n->sbd_until_ms;
}

/* Has this time come? If not, the world stops there. */
static inline bool world_due(struct world *w, uint64_t at_ms)
{
	if (w->now_ms < at_ms)
		w->next_ms = min_u64(w->next_ms, at_ms);
	return w->now_ms >= at_ms;
}

/* Something has changed that others must see. */
static inline void world_stir(struct world *w)
{
	w->next_ms = w->now_ms;
}

static inline void check_begin(const struct world *w, uint32_t i, struct check_run *run)
{
	*run = (struct check_run){ w->now_ms + w->plan->check_ms, w->node[i].fit };
}

static inline bool check_ends(struct world *w, struct check_run *run)
{
	if (run->ends_ms == 0 || !world_due(w, run->ends_ms))
		return false;
	run->ends_ms = 0;
	return true;
}

/* world.c. The nodes begin without power. */
void world_open(struct world *w, const struct plan *plan, uint64_t seed, bool verbose);
void world_apply(struct world *w, const struct fault_step *s);
void world_run_until(struct world *w, uint64_t until_ms);
/* Play all steps of the plan. returns: the first violation, or nullptr. */
const char *world_run(struct world *w, const struct plan *plan, uint64_t seed, bool verbose);
[[gnu::format(printf, 3, 4)]]
void world_say(const struct world *w, uint32_t i, const char *format, ...);
void world_blame(struct world *w, const char *violation);
/* From now on, the server may drop node i while votequorum still counts its lone vote. */
void world_forgets(struct world *w, uint32_t i);
/* The same after its silence, which a short lease does not outlast. */
void world_drops(struct world *w, uint32_t i);
/* May this node gain the vote beside its peer, because one of them runs corosync-qdevice? */
bool world_stock_excuses(const struct world *w, uint32_t gainer);
/* Node i has just decided to vote alone. */
void world_judge_claim(struct world *w, uint32_t i);
/* Node i has just polled yes. */
void world_judge_yes(struct world *w, uint32_t i);
/* returns: one bit for each node whose yes for its present ring is counted. */
uint32_t world_voters(const struct world *w);

/* announced.c. Call it when time has passed, before anything else happens. */
void announced_judge(struct world *w);

/* network.c */
void net_open(struct world *w, uint32_t i);
/* returns: whether the attempt has ended. Then node.connection shows the result. */
bool net_opened(struct world *w, uint32_t i);
void net_close(struct world *w, uint32_t i);
void net_send(struct world *w, struct connection *c, struct pipe *pipe, struct packet packet);
bool net_receive(struct world *w, struct connection *c, struct pipe *pipe, struct packet *packet);

/* qnetd.c */
void qnetd_start(struct world *w);
void qnetd_run(struct world *w);
void qnetd_drop(struct world *w, struct connection *c, bool tell);
void qnetd_stop(struct world *w);

/* corosync.c */
void corosync_start(struct world *w, uint32_t i);
void corosync_end(struct world *w, uint32_t i, bool cleanly);
void corosync_new_ring(struct world *w, uint32_t i);
void corosync_run(struct world *w);
bool corosync_poll(struct world *w, uint32_t i, bool yes, const struct ring_id *ring);
enum ring_test corosync_test(const struct world *w, uint32_t i);

/* daemon.c: qarbd */
void daemon_start(struct world *w, uint32_t i);
void daemon_remember(struct world *w, uint32_t i);
void daemon_start_decider(struct world *w, uint32_t i);
void daemon_tell(struct world *w, uint32_t i, struct event *e);
void daemon_tell_fenced(struct world *w, uint32_t i);
void daemon_deliver(struct world *w, uint32_t i, const struct pair_hello *hello);
void daemon_run(struct world *w, uint32_t i);

/* stock.c: corosync-qdevice */
void stock_start(struct world *w, uint32_t i);
void stock_run(struct world *w, uint32_t i);

/* excuses.c and newcomer.c need a build in which rules can be switched off.
 * out: name, of the fault; noticed, whether a judge fails in spite of it.
 * returns: false if there is no trial with this number. */
bool excuses_try(struct world *w, uint32_t number, const char **name, bool *noticed);

struct newcomer_counts {
	uint32_t survivor_loses, survivor_loses_without; /* that rule */
	uint32_t serving_newly_loses;
	uint32_t other_winner;
};

struct newcomer_counts newcomer_compare(struct world *w, uint64_t runs);

extern bool schedule_has_sbd; /* sbd comes and goes in each schedule */

/* schedule.c and stories.c. Each returns the first violation, or nullptr. */
const char *schedule_run(struct world *w, const struct release *previous, uint64_t seed,
			 bool verbose);
/* out: name, of the story. returns: false if there is none with this number. */
bool story_run(struct world *w, uint32_t number, uint64_t seed, bool verbose, const char **name,
	       const char **violation);

#endif
