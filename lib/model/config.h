/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The validated and complete configuration. lib/config parses it, and timing_derive() fills
 * in the times that were not given. Most members are declared by the rows of config_keys.def.
 */
#ifndef QARB_MODEL_CONFIG_H
#define QARB_MODEL_CONFIG_H

#include "model/evict.h"
#include "model/fitness.h"
#include "model/slot.h"

/* Limits and defaults of times in the table of keys. */
enum {
	DEAD_MS_MIN = 250,
	DEAD_MS_MAX = 120000,
	/* A multipath device needs 5 to 30 s to switch to another path. */
	OUTAGE_MS_DEFAULT = 30000,
	OUTAGE_MS_MAX = 600000,
	REST_MS_MAX = 600000,
};

enum {
	CONFIG_MS_MAX = 3600000, /* the maximum of any configured time */
	CONFIG_VOTES_MAX = 1000000,
};

enum algorithm { ALGORITHM_LMS = 0, ALGORITHM_FFSPLIT };
enum tie_breaker { TIE_LOWEST = 0, TIE_HIGHEST, TIE_NODE };
enum workload_source { WORKLOAD_AGENT = 0, WORKLOAD_AUTO, WORKLOAD_ON, WORKLOAD_OFF };
/* Whether to evict a member that still answers but has lost its arbiters. With AUTO it is evicted
 * if it has lost a disk. */
enum cut_off { CUT_OFF_AUTO = 0, CUT_OFF_ON, CUT_OFF_OFF };
/* Which partition may get the first vote after the whole cluster was down. */
enum cold_start { COLD_START_ANY = 0, COLD_START_LAST, COLD_START_ALL };
/* How long a node waits for another one that may have newer data, if that is not known. */
enum { COLD_WAIT_MS = 300000 };

struct nodelist {
	uint32_t count;
	uint32_t node_id[NODES_MAX]; /* ascending */
	uint32_t votes[NODES_MAX];
	uint32_t device_votes; /* as votequorum counts them, also if the key is left out */
};

/* The quorum of votequorum.  in: the votes of all nodes, and those of the device. */
static inline uint32_t quorum_of_votes(uint32_t nodes, uint32_t device)
{
	return (nodes + device) / 2 + 1;
}

static inline uint32_t nodelist_total_votes(const struct nodelist *nodes)
{
	uint32_t total = 0;

	for (uint32_t i = 0; i < nodes->count; i++)
		total += nodes->votes[i];
	return total;
}

static inline uint32_t nodelist_quorum(const struct nodelist *nodes)
{
	return quorum_of_votes(nodelist_total_votes(nodes), nodes->device_votes);
}

/* Do nodes with so many votes have quorum together with the device? */
static inline bool nodelist_votes_suffice(const struct nodelist *nodes, uint64_t votes)
{
	return votes + nodes->device_votes >= nodelist_quorum(nodes);
}

/* The votes that votequorum gives the device. It has a default only if each node has one vote.
 * in: configured, quorum.device.votes, or 0 if that key is left out, as pcs does with lms. */
static inline uint32_t nodelist_device_votes(const struct nodelist *nodes, uint32_t configured)
{
	if (configured != 0 || nodes->count == 0 || nodelist_total_votes(nodes) != nodes->count)
		return configured;
	return nodes->count - 1;
}

/* returns: the index of a node, or nodes->count if it is not listed. */
static inline uint32_t nodelist_find(const struct nodelist *nodes, uint32_t node_id)
{
	uint32_t i = 0;

	while (i < nodes->count && nodes->node_id[i] != node_id)
		i++;
	return i;
}

/* What knet's timers mean for a silence of the other node. Both are 0 if they are not known. */
struct link_times {
	uint32_t kept_ms;   /* a link stays up for at least this long */
	uint32_t return_ms; /* afterwards, one that went down is up within this time */
};

/* The part of the configuration that the core needs. */
struct policy {
#define POLICY(type, member, ...) typeof(type) member;
#define CONFIG(...)
#define KEY(...)
#include "model/config_keys.def"
};

/* The abilities of the arbiters (model/kind.h), as a policy carries them. The members have the
 * names of kinds, because those names are part of the hash and the trace. */

/* Without slots, there is one arbiter, and lib/pair decides instead of the core. */
static inline bool policy_has_slots(const struct policy *p)
{
	return !p->qnetd;
}

/* The arbiter is that of the section net, so corosync-qdevice could use it too. */
static inline bool policy_suits_qdevice(const struct policy *p)
{
	return p->qnetd;
}

/* returns: a bit for each remote arbiter with slots. */
static inline uint32_t policy_remote(const struct policy *p)
{
	return p->witnesses;
}

/* returns: a bit for each arbiter that refuses a second daemon of a node. */
static inline uint32_t policy_refusing_twins(const struct policy *p)
{
	return p->witnesses & ~p->buckets;
}

/* The extras: what qarbd adds to the configured times of votequorum, in cmap. */
struct extras {
	uint32_t stretch_ms; /* to sync_timeout */
	uint32_t wait_ms;    /* to sync_timeout too, but no slot publishes it */
	uint32_t grace_ms;   /* to timeout */
};

static inline struct extras policy_extras(const struct policy *p)
{
	return (struct extras){ .stretch_ms = p->stretch_ms,
				.wait_ms = p->wait_ms,
				.grace_ms = p->grace_ms };
}

static inline void policy_set_extras(struct policy *p, struct extras e)
{
	p->stretch_ms = e.stretch_ms;
	p->wait_ms = e.wait_ms;
	p->grace_ms = e.grace_ms;
}

static inline bool extras_same(struct extras a, struct extras b)
{
	return a.stretch_ms == b.stretch_ms && a.wait_ms == b.wait_ms && a.grace_ms == b.grace_ms;
}

/* in: arbiters, one bit for each.  returns: whether they are more than half of all. */
static inline bool arbiters_are_majority(uint32_t arbiters, uint32_t all_count)
{
	return 2 * (uint32_t)__builtin_popcount(arbiters) > all_count;
}

enum { DEVICE_SIZE = 256 };

struct arbiter_config {
	char name[NAME_SIZE];
	char device[DEVICE_SIZE]; /* a path or an address; empty for a search by label */
	char label[NAME_SIZE];
	char key[256]; /* a witness's key file, or empty; the only member that a reload may change
			*/
};

/* The end of every line that refuses a feature because a qnetd has no slots. */
#define NEEDS_WITNESS "that needs a witness, not a qnetd: see 'qarbctl setup witness:HOST'"

enum { QNETD_PORT_DEFAULT = 5403, NET_HOST_SIZE = 128 };
/* A qnetd has no slots, so only the rules of lib/pair can decide with it. */
enum { QNETD_NODES_MAX = 2 };
/* With NET_TLS_ON, TLS is used if the server offers it. */
enum net_tls { NET_TLS_OFF = 0, NET_TLS_ON, NET_TLS_REQUIRED };

/* How a corosync-qnetd is reached. */
struct net_config {
	char host[NET_HOST_SIZE];
	uint32_t port;
	enum net_tls tls;
	uint32_t ip_version; /* 4 or 6; 0: both */
	uint32_t connect_timeout_ms;
};

/* How a node reboots itself. The methods are tried in the configured order. */
enum self_fence_method { SELF_FENCE_SYSRQ = 0, SELF_FENCE_REBOOT, SELF_FENCE_MAX };

enum scheduler { SCHEDULER_RR = 0, SCHEDULER_FIFO, SCHEDULER_OTHER };

struct config {
	struct policy policy;
#define POLICY(...)
#define CONFIG(type, member, ...) typeof(type) member;
#define KEY(...)
#include "model/config_keys.def"
	uint32_t self_fence_count;
	uint32_t hashed_evict_after_ms; /* is hashed instead of policy.evict_after_ms */
	uint32_t own_node_id;
	struct nodelist nodes;
	char node_name[NODES_MAX][NAME_SIZE]; /* of nodes.node_id[i]; may be empty */
	struct arbiter_config arbiter[ARBITERS_MAX];
	struct heuristics heuristics;
};

#endif
