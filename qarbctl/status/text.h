/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What the status of qarbd means, and the words for it. */
#ifndef QARBCTL_STATUS_TEXT_H
#define QARBCTL_STATUS_TEXT_H

#include "cli/field.h"
#include "cli/text.h"
#include "wire/ipcwire.h"

const char *status_reason(enum vote_reason reason);
/* returns: why this node has the vote or lacks it, as text_make(). */
const char *status_vote_reason(const struct ipc_status *s);
/* Whether the arbiter answered within hold_ms. The phase alone does not show a lost arbiter. */
bool status_usable(const struct ipc_status *s, uint32_t index);
/* Whether a majority of the arbiters is usable. If not, the data about the nodes is old. */
bool status_current(const struct ipc_status *s);
/* The longest heartbeat that keeps the vote. The lease counts from the start of the last complete
 * heartbeat, so two of them must fit into it. */
uint32_t status_answer_limit_ms(const struct ipc_status *s);
/* Why this node cannot use an arbiter. FAILURE_NONE if it can, or if it is still opening it. */
enum arbiter_failure status_failure(const struct ipc_status *s, uint32_t index);
/* When this daemon evicts, to follow "evictions: on, ". */
const char *status_eviction_times(const struct ipc_response *r);
/* Follows the countdown of an eviction. `set evict=off` would wait for the disk of the target. */
#define STATUS_STOP_COUNTDOWN "; maintenance mode stops this countdown"

/* What becomes of a member that hangs, to follow its name: "will be fenced in 40 s, unless ...". */
const char *status_hang_text(const struct ipc_status *s, const struct evict_item *t);
uint64_t status_takeover_ms(const struct policy *p);
const char *status_phase(const struct ipc_status *s, uint32_t index);
const char *status_rank(enum rank_step step);
/* returns: how much time was left before until_ms when the status was taken, or 0. */
uint64_t status_left(const struct ipc_status *s, uint64_t until_ms);
/* Without corosync, qarbd knows no members, and does not log in to a qnetd. */
bool status_has_corosync(const struct ipc_status *s);
bool status_has_vote(const struct ipc_status *s);
/* Whether arbiters that answer give that vote, and not only a lease or `qarbctl alone`. */
bool status_is_granted(const struct ipc_status *s);
/* A lone node that may have older data does not log in to a qnetd, so it knows nothing of it. */
static inline bool status_is_unasked(const struct ipc_status *s)
{
	return !policy_has_slots(&s->arb.policy) && s->arb.reason == REASON_COLD_START;
}
/* For a text that also has the ID. returns: "-" for a node without a name. */
const char *status_node_name(const struct ipc_status *s, uint32_t node_id);
/* For a sentence. returns: "node ID" for a node without a name. */
const char *status_node_called(const struct ipc_status *s, uint32_t node_id);
/* An arbiter for a sentence, such as "witness w1": its kind, and its address without the usual port
 * or export.  in: device, empty for a disk that is found by its label. */
const char *status_arbiter_called(const char *device, const char *label, const char *cluster);

/* returns: the nodes in a set of slots, or "nobody", as text_make(). node_id is by slot. */
const char *status_nodes(const uint32_t *node_id, uint64_t set);
/* Print a line if qarbd is from an earlier release. */
void status_print_release(const struct ipc_response *r);

/* How long slot i has been silent. If the slot is corrupt on arbiter d, the other arbiters are
 * used. returns: UINT64_MAX if no arbiter has a valid slot. */
uint64_t status_silent_ms(const struct ipc_status *s, const struct disk_status *d, uint32_t i);

/* returns: how long the heartbeats take, of this node or a partner, for which the times are
 * lengthened; 0 if they are not. */
uint32_t status_slow_beat_ms(const struct ipc_status *s);

/* Whether a long lease of this node holds only as long as the members stay the same. */
bool status_shares_lease(const struct ipc_status *s);

/* What keeps a cluster with rest_ms from resting. */
struct hindrance {
	const char *cause;
	const char *remedy; /* nullptr: the cause is a problem of its own */
};

/* returns: nullptr if this node rests, is about to, or is not meant to. */
const struct hindrance *status_hindrance(const struct ipc_status *s);
/* Whether the node in slot i writes heartbeats although its corosync is down. Such a node does not
 * count as live. */
bool status_lacks_corosync(const struct ipc_status *s, const struct disk_status *d, uint32_t i);

/* The errors, warnings and notices ("facts") in a status, for all output formats. */
enum fact_level { FACT_INFO = 0, FACT_WARNING, FACT_ERROR };

enum { FACTS_MAX = 512, FACT_TEXT_SIZE = 480 };

enum fact_kind {
#define FACT(name, ...) KIND_##name,
#include "qarbctl/status/facts.def"
#undef FACT
};

struct fact {
	enum fact_kind kind;
	enum fact_level level;
	const char *id;	     /* does not change between releases */
	const char *arbiter; /* empty if the fact is about the whole node */
	uint32_t node_id;    /* the node concerned, or 0 */
	char text[FACT_TEXT_SIZE];
};

struct facts {
	uint32_t count;
	struct fact fact[FACTS_MAX];
};

extern const char *const fact_level_words[FACT_ERROR + 1];

/* The result is valid until the next call. */
const struct facts *facts_collect(const struct ipc_status *s);
/* returns: the text with the name of its arbiter, as text_make(). */
const char *facts_line(const struct fact *f);

/* returns: why a node cannot run resources, or "" if it can. */
const char *status_unable(enum unable unable);
/* Whether a live node runs with other settings of quorum.device than this one. */
bool status_has_other_settings(const struct ipc_status *s, const struct peer_status *p);
/* returns: the votes of the fit nodes of a partition. */
uint64_t status_fit_votes(const struct decision_status *n, const struct decision_view *v);
/* returns: why a partition was not ranked, or "" if it was. */
const char *status_not_ranked(const struct decision_status *n, const struct decision_view *v);

#endif
