/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A cluster with the default times, for tests of what qarbctl shows. Each node runs the deciding
 * code. It has a path to each arbiter that a test can cut, gets the hellos of its ring, and counts
 * its quorum as votequorum does.
 */
#ifndef QARB_TESTS_FIXTURE_CLUSTER_H
#define QARB_TESTS_FIXTURE_CLUSTER_H

#include "fixture_scores.h"
#include "fixture_status.h"

enum { ARBITERS = 3 };

struct shape {
	uint32_t nodes, arbiters;
	enum algorithm algorithm;
	bool disks; /* in place of witnesses */
	bool line;  /* the times follow slow heartbeats, and a whole cluster shares a lease */
	uint32_t rest_ms;
};

static struct {
	struct disk_facts facts;
	struct slot_read slot[ARBS_MAX];
} arbiters[ARBITERS];

static struct path {
	bool cut, busy;
	bool unopened;	     /* a daemon that starts cannot open it; not for the first arbiter */
	const char *failure; /* as the I/O process reports it */
	enum arbiter_failure code;
	enum storage_state storage;
	uint32_t leads_further; /* to the arbiter whose index is higher by this much */
	uint32_t delay_ms;	/* of each request */
	uint32_t reconnect_ms;	/* the part of that delay that went into handshakes */
	uint64_t since_ms;
	struct action request;
	struct slot block;
} paths[ARBS_MAX][ARBITERS];

static struct shape shape;
static struct voter_report corosync[ARBS_MAX];
static uint64_t ring_seq;

static inline void cluster_submit(struct lab *l, struct one *n, const struct action *x)
{
	struct path *p = &paths[n - l->node][x->arbiter_index];

	p->busy = true;
	p->since_ms = l->now_ms;
	p->request = *x;
	p->block = n->out.block[x->arbiter_index];
}

static inline void cluster_io(struct lab *l, struct one *n, uint32_t k)
{
	struct path *p = &paths[n - l->node][k];
	struct event e = { .type = EVENT_WRITE_DONE, .arbiter_index = k };

	k += p->leads_further;
	p->busy = false;
	e.u.io.token = p->request.token;
	e.u.io.start_ms = p->since_ms;
	e.u.io.end_ms = l->now_ms;
	e.u.io.reconnect_ms = p->reconnect_ms;
	if (p->request.type == ACTION_WRITE_SLOT) {
		arbiters[k].slot[p->request.u.write.slot_index] = (struct slot_read){
			RC_OK, p->request.u.write.copy, p->block
		};
	} else {
		memcpy(l->read, arbiters[k].slot, sizeof(arbiters[k].slot));
		e.type = EVENT_READ_DONE;
		e.u.io.mask = p->request.u.mask;
		e.u.io.slots = l->read;
	}
	lab_step(l, n, &e);
}

static inline void cluster_complete(struct lab *l, struct one *n)
{
	uint32_t i = (uint32_t)(n - l->node);
	uint32_t device = shape.algorithm == ALGORITHM_LMS ? shape.nodes - 1 : 1;
	uint32_t votes = corosync[i].members.count + (n->last_poll == ANSWER_YES ? device : 0);

	if (corosync[i].quorate != (2 * votes > shape.nodes + device)) {
		corosync[i].quorate = !corosync[i].quorate;
		feed_corosync(&n->feed, &corosync[i]);
	}
	for (uint32_t k = 0; k < shape.arbiters; k++)
		if (paths[i][k].busy && !paths[i][k].cut &&
		    l->now_ms > paths[i][k].since_ms + paths[i][k].delay_ms)
			cluster_io(l, n, k);
	for (; n->hellos != 0; n->hellos--) {
		const struct action *x = &n->hello[n->hellos - 1];
		struct event e = { .type = EVENT_HELLO,
				   .arbiter_index = x->arbiter_index,
				   .u.hello = x->u.hello };

		for (uint32_t to = 0; to < shape.nodes; to++)
			if (to != i && l->node[to].up &&
			    members_contain(&corosync[i].members, to + 1))
				lab_step(l, &l->node[to], &e);
	}
}

/* in: nodes, one bit for each index. */
static inline void cluster_ring(struct lab *l, uint64_t nodes)
{
	struct members m = {};

	ring_seq += 4;
	for (uint8_t i = slot_first(nodes); i < NODES_MAX; i = slot_next(nodes, i))
		(void)members_add(&m, i + 1U);
	for (uint8_t i = slot_first(nodes); i < NODES_MAX; i = slot_next(nodes, i)) {
		struct one *n = &l->node[i];

		n->voter.ring = corosync[i].ring = (struct ring_id){ ring_seq, m.node_id[0], 0 };
		n->voter.members = corosync[i].members = m;
		n->voter.polled = false;
		if (n->up)
			feed_corosync(&n->feed, &corosync[i]);
	}
}

static inline void cluster_bridge(struct lab *l, uint32_t i, enum unable unable)
{
	struct event e = { .type = EVENT_BRIDGE };

	e.u.bridge = (struct bridge_facts){ .connected = true,
					    .fencer = true,
					    .known = true,
					    .fencing_enabled = true,
					    .unable = unable };
	lab_step(l, &l->node[i], &e);
}

/* Start qarbd. A corosync with another host life is in no ring yet. */
static inline void corosync_thread_start(struct lab *l, uint32_t i, uint64_t host_life)
{
	if (corosync[i].host_life != host_life) {
		corosync[i] = (struct voter_report){ .host_life = host_life, .registered = true };
		l->node[i].last_poll = ANSWER_NO;
	}
	for (uint32_t k = 0; k < shape.arbiters; k++)
		paths[i][k].busy = false;
	l->facts = arbiters[paths[i][0].leads_further].facts;
	lab_start(l, i, host_life);
	feed_corosync(&l->node[i].feed, &corosync[i]);
	for (uint32_t k = 1; k < shape.arbiters; k++)
		if (!paths[i][k].unopened)
			lab_step(l, &l->node[i],
				 &(struct event){ .type = EVENT_DISK_OPENED,
						  .arbiter_index = k,
						  .u.facts = arbiters[k].facts });
	for (uint32_t other = 1; other <= shape.nodes; other++)
		lab_step(l, &l->node[i],
			 &(struct event){ .type = EVENT_PEER_DEVICE,
					  .u.device = { .node_id = other, .registered = true } });
	cluster_bridge(l, i, UNABLE_NO);
}

/* As `qarbctl disk init` does. */
static inline void cluster_initialise(struct lab *l, uint32_t k)
{
	static uint8_t count;

	arbiters[k].facts = l->facts;
	arbiters[k].facts.uuid[0] = ++count;
	for (uint32_t i = 0; i < shape.nodes; i++)
		arbiters[k].slot[i] = (struct slot_read){ .slot = l->disk[i] };
}

/* All nodes are in one ring and have the vote. */
static inline struct lab *cluster_new(struct shape wanted)
{
	struct lab *l = lab_new(wanted.nodes);

	shape = wanted;
	ring_seq = 0;
	memset(paths, 0, sizeof(paths));
	memset(corosync, 0, sizeof(corosync));
	l->policy = (struct policy){ .algorithm = shape.algorithm,
				     .workload = true,
				     .timeout_ms = 1125,
				     .sync_timeout_ms = 2250,
				     .token_ms = 3000,
				     .consensus_ms = 3600,
				     .outage_ms = OUTAGE_MS_DEFAULT,
				     .arbiter_count = shape.arbiters,
				     .evict = true,
				     .cold_start = COLD_START_LAST,
				     .witnesses = shape.disks ? 0 : (1U << shape.arbiters) - 1 };
	l->policy.rest_ms = shape.rest_ms;
	timing_derive(&l->policy);
	if (shape.line)
		timing_derive_line(&l->policy);
	l->facts.timings = timing_of(&l->policy);
	l->submit = cluster_submit;
	l->complete = cluster_complete;
	for (uint32_t k = 0; k < shape.arbiters; k++)
		cluster_initialise(l, k);
	for (uint32_t i = 0; i < shape.nodes; i++)
		corosync_thread_start(l, i, 101 + i);
	cluster_ring(l, slot_bit(shape.nodes) - 1);
	lab_run(l, 4000);
	for (uint32_t i = 0; i < shape.nodes; i++)
		assert_int_equal(l->node[i].last_poll, ANSWER_YES);
	return l;
}

static inline void cluster_cut(uint32_t i, uint32_t k, const char *failure)
{
	paths[i][k].cut = true;
	paths[i][k].failure = failure;
	paths[i][k].code = failure != nullptr ? FAILURE_NO_ANSWER : FAILURE_NONE;
}

/* The arbiter has another disk than the one that node index i has opened. */
static inline void cluster_replace(uint32_t i, uint32_t k)
{
	cluster_cut(i, k, "another disk");
	paths[i][k].code = FAILURE_REPLACED;
}

/* Put the status of node index i into `shown`, as a daemon of this IPC version sends it. */
static inline void cluster_ask(struct lab *l, uint32_t i, uint32_t version)
{
	static uint8_t message[IPCWIRE_RESPONSE_SIZE];
	struct ipc_status *s = &shown.status;
	size_t size;

	ask(l, i, IPC_STATUS);
	(void)snprintf(s->cluster_name, NAME_SIZE, "web");
	s->device_votes = shape.algorithm == ALGORITHM_FFSPLIT ? 1 : 0;
	for (uint32_t k = 0; k < shape.nodes; k++)
		(void)snprintf(s->node[k].name, NAME_SIZE, "node%u", k + 1);
	for (uint32_t k = 0; k < shape.arbiters; k++) {
		struct ipc_disk *d = &s->disk[k];

		(void)snprintf(d->name, NAME_SIZE, "%s%u", shape.disks ? "san" : "w", k + 1);
		if (!shape.disks)
			(void)snprintf(d->device, sizeof(d->device), "witness:w%u/web", k + 1);
		d->storage = paths[i][k].storage;
		d->failure_code = paths[i][k].cut ? paths[i][k].code : FAILURE_NONE;
		if (paths[i][k].cut && paths[i][k].failure != nullptr)
			(void)snprintf(d->failure, sizeof(d->failure), "%s", paths[i][k].failure);
	}
	shown.version = version;
	size = ipcwire_encode_response(&shown, message, sizeof(message));
	assert_int_equal(ipcwire_decode_response(message, size, &shown), RC_OK);
}

struct health;
void __wrap_inquiry_ask(struct health *h);

/* These nodes have no fence bridge that could be asked. */
void __wrap_inquiry_ask(struct health *)
{
}

/* What cibadmin answers. */
static const char *cluster_cib = "<cib><configuration/><status/></cib>";

static unsigned int cluster_cib_fetches;

char *__wrap_crmcheck_cib(uint32_t timeout_ms);

char *__wrap_crmcheck_cib(uint32_t timeout_ms)
{
	assert_in_range(timeout_ms, 1, 5000);
	cluster_cib_fetches++;
	return strdup(cluster_cib);
}

#endif
