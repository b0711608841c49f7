/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What promotion scores mean, and their correction for a simulation, in which no agent runs. */
#ifndef QARB_CIB_SCHEDULER_SCORE_H
#define QARB_CIB_SCHEDULER_SCORE_H

#include "cib/running.h"
#include "model/node.h"

/* What the scores in the configuration show, where PAF keeps them. */
struct cibscore_kept {
	struct members primaries;
	struct members replaced;     /* these were primaries before another node */
	struct members disconnected; /* the primary has found that these do not replicate */
};

/* Which copies of a promotable resource are good enough to take over. */
enum cibscore_copies {
	COPIES_CURRENT = 0,
	COPIES_DISCONNECTED, /* also one that has lost its link, as is normal if the primary hangs
			      */
	COPIES_ALL,
};

/* Set the score of a primitive in a node_state. */
void cibscore_set(xmlNode *state, const xmlNode *rsc, const char *score);
/* Set the scores that the agents would set, or that they mean.
 * in: live, the cluster before a loss; c, a copy of its CIB after the loss, which is changed. */
void cibscore_correct(const struct cibrunning *live, const struct cibservices_cluster *c,
		      enum cibscore_copies copies);
/* returns: how long the scores of a primitive may hide a broken link; 0 unless it is DRBD. */
uint64_t cibscore_lag_ms(const struct cibrunning *live, const xmlNode *rsc);
/* Let all nodes promote a primitive. returns: whether a member had no such score. */
bool cibscore_allow(const struct cibservices_cluster *c, const xmlNode *rsc);
/* in: path, of a saved CIB. */
struct cibscore_kept cibscore_read_kept(const char *path);
/* returns: how many instances of a primitive are to run. */
long long cibscore_copy_count(const struct cibservices_cluster *c, const xmlNode *rsc);
/* Does a copy get its score only when the promoted one is gone? */
bool cibscore_comes_late(const struct cibservices_cluster *c, const xmlNode *rsc);
bool cibscore_is_drbd(const struct cibservices_cluster *c, const xmlNode *rsc);
/* A DRBD primary whose disk has failed or is being resynchronised works with the data of a peer.
 * in: primary, a node_state. returns: the node_state of the only such peer, or nullptr. */
const xmlNode *cibscore_data_source(const struct cibservices_cluster *c, const xmlNode *primary,
				    const xmlNode *rsc);

#endif
