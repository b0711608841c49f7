/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Which disk of a witness a node may use, and when the nodes make a new one
 * (protocol.md#renewal). Safety rests only on renewal_judge(), and on the rules of the core for a
 * renewed disk. The poll makes sure that a renewal is useful, because it takes all nodes to end it.
 */
#ifndef QARB_RULES_RENEWAL_H
#define QARB_RULES_RENEWAL_H

#include "model/config.h"
#include "model/renewal.h"
#include "model/report/storage_state.h"

enum {
	RENEWAL_ASK_MS = 1000,	  /* between two questions; also how long a question is valid */
	RENEWAL_PAUSE_MS = 10000, /* after an order, because the witness may refuse it */
};

enum renewal_verdict {
	DISK_MAY_BE_USED,
	DISK_MUST_BE_RECORDED, /* durably, before this node writes there */
	DISK_WAS_GIVEN_UP,
};

bool renewal_same_disk(const struct disk_id *a, const struct disk_id *b);
/* returns: a number that stands for the UUID, and is never 0. */
uint64_t renewal_short_uuid(const uint8_t uuid[UUID_SIZE]);
/* in: recorded, the newest disk that this node has recorded; found, the disk of the witness. */
enum renewal_verdict renewal_judge(const struct disk_id *recorded, const struct disk_id *found);

/* Whether a node agrees to a new disk, although its witness answers with one that the node can
 * use. */
enum renewal_stance renewal_stance_with_disk(enum storage_state storage, bool has_watchdog);

/* This node's last question. It begins as zeros. */
struct renewal_poll {
	struct renewal_order order; /* asked_ms is 0 unless the question is open */
	struct members consents;
	uint64_t due_ms; /* of the next question */
};

/* What the functions below need to know of this node. */
struct renewal_facts {
	uint64_t now_ms;
	uint32_t node_id;
	const struct nodelist *nodes;
	const struct members *ring;
	struct renewal_sight sight;
	uint64_t recorded; /* the generation that this node has recorded */
};

/* out: question, for all nodes of the ring, including this one.  returns: whether to send it. */
bool renewal_ask(struct renewal_poll *p, const struct renewal_facts *f,
		 struct renewal_message *question);
/* out: consent, for all nodes of the ring.  returns: whether to send it. */
bool renewal_answer(struct renewal_poll *p, const struct renewal_facts *f,
		    const struct renewal_message *question, struct renewal_message *consent);
/* Count the consent of a node.  out: order.  returns: whether all nodes have now consented. */
bool renewal_count(struct renewal_poll *p, const struct renewal_facts *f, uint32_t node_id,
		   const struct renewal_message *consent, struct renewal_order *order);
/* May this node still carry out the order? */
bool renewal_is_due(const struct renewal_order *order, const struct renewal_sight *sight,
		    uint64_t now_ms);

#endif
