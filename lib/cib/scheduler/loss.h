/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Asks Pacemaker's scheduler what is lost with a node. It compares what runs once the cluster has
 * settled with what runs after the node was fenced. Both simulations have quorum, and are not in
 * maintenance mode. These functions wait for crm_simulate.
 */
#ifndef QARB_CIB_SCHEDULER_LOSS_H
#define QARB_CIB_SCHEDULER_LOSS_H

#include "cib/scheduler/obstacle.h"
#include "cib/scheduler/score.h"
#include "model/node.h"

enum { CIBLOSS_FAILURE_SIZE = 48, CIBLOSS_NAMES_SIZE = 256 };

/* One CIB, for several questions. */
struct cibloss_cluster {
	struct cibrunning live;
	struct cibrunning settled; /* empty before the first question */
	bool is_assumed;	   /* `settled` is only a copy of `live` */
	uint64_t deadline_ms;
	const char *failure; /* why a simulation has failed, or nullptr */
};

/* Why services would stay down, apart from the intended ones. Each kind of obstacle that matters is
 * listed, but only the first few of a kind. */
struct cibloss_causes {
	uint32_t count;
	struct cibloss_cause {
		struct cibobstacle obstacle;
		char names[CIBLOSS_NAMES_SIZE]; /* of the services that it keeps down */
	} cause[CIBOBSTACLE_PICKS_MAX];
};

/* The copies that would be promoted. The caller frees the items. */
struct cibloss_successors {
	size_t count;
	struct cibloss_successor {
		char rsc[CIBSERVICES_ID_SIZE]; /* the primitive */
		char node[CIBSERVICES_ID_SIZE];
	} *item;
};

struct cibloss_question {
	struct members nodes; /* they are lost together */
	enum cibscore_copies copies;
	struct cibloss_causes *causes;	       /* out, or nullptr: they take more simulations */
	struct cibloss_successors *successors; /* out, or nullptr; it must be empty */
};

/* It has no pointers, so it can be sent through a pipe. */
struct cibloss {
	bool known;
	char failure[CIBLOSS_FAILURE_SIZE]; /* why not */
	/* The nodes have a promoted role now, and such a role would stay down. If that is not
	 * known: they have one, and some copy is not ready. */
	bool primary;
	bool unseen;	   /* this node's DRBD cannot show that their primary has a current copy */
	uint64_t lag_ms;   /* a copy may be stale for this long before the CIB shows it */
	uint32_t down;	   /* resources that would stay down */
	uint32_t intended; /* how many of them are pinned or unmanaged */
	bool some_move;	   /* a service of these nodes would be recovered */
	bool total;	   /* there are services, and none would run anywhere */
	/* For people. The intended ones are named only if there are no others. */
	char names[CIBLOSS_NAMES_SIZE];
};

/* in: text, a CIB with its status; timeout_ms, for all questions together. */
void cibloss_open(struct cibloss_cluster *l, const char *text, uint32_t timeout_ms);
void cibloss_close(struct cibloss_cluster *l);
/* Let all later questions heed this node's DRBD. That wait does not count against the timeout.
 * returns: as cibdrbd_mark_stale(). */
uint64_t cibloss_ask_drbd(struct cibloss_cluster *l, uint32_t own_node_id);
struct cibloss cibloss_of(struct cibloss_cluster *l, const struct cibloss_question *q);
/* Add the instances that are promoted only in `after`. */
void cibloss_list_successors(const struct cibrunning *live, const struct cibrunning *after,
			     struct cibloss_successors *all);
/* Spare a simulation, if the caller knows that each enabled service runs. A question still makes it
 * before it answers that a service would stay down. */
void cibloss_assume_settled(struct cibloss_cluster *l);
/* Fill l->settled, unless a question has done that. */
void cibloss_settle(struct cibloss_cluster *l);
/* Simulate transitions on a copy of the CIB, which the caller may have edited, until they no longer
 * change what runs. If a simulation fails, the copy is closed and l->failure says why. */
void cibloss_advance(struct cibloss_cluster *l, struct cibrunning *a);
/* Would obstacles keep all services from this node if it were alone, even with current data?
 * returns: false if that is not known. */
bool cibloss_is_banned(struct cibloss_cluster *l, uint32_t node_id);

#endif
