/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A model of what corosync-qnetd decides for two nodes, with ffsplit and lms. qarbctl's predictions
 * and tests/sim/pair both run it. tests/unit/test_qnetd.c checks the real server.
 *
 * The caller provides the connections. Node 0 is the one with the lower id.
 */
#ifndef QARB_RULES_QNETD_MODEL_H
#define QARB_RULES_QNETD_MODEL_H

#include "model/qnet.h"

struct qnetd_session {
	bool logged_in;
	enum qnet_algorithm algorithm;
	uint32_t heartbeat_ms;
	bool keep_active;
	bool wins_ties;
	uint64_t heard_ms;
	bool has_nodes, has_members, together;
	struct ring_id ring;
	enum qnet_heuristics heuristics;
	enum qnet_vote due; /* ffsplit: the vote that is not confirmed yet. lms: the last result */
	uint32_t number;    /* of the last vote */
	uint64_t retry_ms;  /* lms: when to call qnetd_model_retry(); 0: never */
};

/* Zero it, and set `send` and `user`. */
struct qnetd_model {
	/* Must queue a message for node i, which is logged in. */
	void (*send)(void *user, uint32_t i, const struct qnet_reply *reply);
	void *user;
	enum qnet_vote sending; /* ffsplit */
	bool active[2];
	struct qnetd_session session[2];
};

/* Take a QNET_INIT. returns: the reply. Without an error, node i is now logged in. */
struct qnet_reply qnetd_model_login(struct qnetd_model *m, uint32_t i, const struct qnet_request *r,
				    uint64_t now_ms);
/* Take any other request of a node that is logged in. */
void qnetd_model_take(struct qnetd_model *m, uint32_t i, const struct qnet_request *r,
		      uint64_t now_ms);
void qnetd_model_retry(struct qnetd_model *m, uint32_t i, uint64_t now_ms);

/* When the server ends the connection of a silent node. UINT64_MAX: it is not logged in. */
uint64_t qnetd_model_overdue_ms(const struct qnetd_model *m, uint32_t i);
/* The connection of node i has ended. */
void qnetd_model_drop(struct qnetd_model *m, uint32_t i);

#endif
