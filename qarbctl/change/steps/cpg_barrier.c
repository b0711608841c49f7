/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Without ssh the same command runs on every node, and they wait for each other after each task.
 * corosync delivers the messages and the departures of a group in the same order everywhere, so all
 * commands come to the same conclusions, except about the last meeting before a split.
 */
#include "qarbctl/change/steps/cpg_barrier.h"

#include <arpa/inet.h>
#include <string.h>
#include <unistd.h>

#include "client/cpg_link.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/shared/ctl.h"
#include "sys/clock.h"

#define PEERS_GROUP "qarbctl-change"
/* A command that works by ssh is also a member of this group. */
#define PEERS_CLAIM "qarbctl-claim"

enum { PEERS_POLL_MS = 20, PEERS_NOTE_MS = 3000, PEERS_AWAIT_MS = 600000 };

static struct cpg_link commands;
static const struct nodelist *nodelist;
static uint64_t self_bit, members, arrived; /* a bit for each index of a node */
static uint32_t meeting;		    /* a digest of the change, plus 1 for each meeting */
static uint32_t gathered;
static bool started; /* from now on, a node that leaves the group cannot return */
/* Set from cpg_barrier_await() until the first meeting has shown that all commands take part. */
static const struct config *awaited;
static const struct config *named; /* from cpg_barrier_await(), for the names of the nodes */

static uint64_t bit_of(uint32_t node_id)
{
	uint32_t i = nodelist_find(nodelist, node_id);

	return i < nodelist->count ? 1ULL << i : 0;
}

static void deliver(cpg_handle_t h, const struct cpg_name *group, uint32_t node_id, uint32_t pid,
		    void *data, size_t size)
{
	uint32_t word[2];

	(void)h, (void)group, (void)pid;
	if (size != sizeof(word) || (bit_of(node_id) & members) == 0)
		return;
	memcpy(word, data, size);
	if (ntohl(word[0]) != meeting)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "node %u makes another change, or has another file or another release "
			     "of qarb",
			     node_id);
	arrived |= bit_of(node_id);
	gathered |= ntohl(word[1]);
}

static void regroup(cpg_handle_t h, const struct cpg_name *group, const struct cpg_address *member,
		    size_t count, const struct cpg_address *left, size_t left_count,
		    const struct cpg_address *joined, size_t joined_count)
{
	uint64_t now = 0;

	(void)h, (void)group, (void)left, (void)left_count, (void)joined, (void)joined_count;
	for (size_t i = 0; i < count; i++) {
		if (members == 0 && bit_of(member[i].nodeid) == self_bit &&
		    member[i].pid != (uint32_t)getpid())
			COMMAND_FAIL(COMMAND_UNSAFE, "process %u is already changing the cluster",
				     member[i].pid);
		now |= bit_of(member[i].nodeid);
	}
	members = started ? members & now : now;
}

static void require(cs_error_t error)
{
	if (error == CS_ERR_TRY_AGAIN)
		clock_sleep_ms(PEERS_POLL_MS);
	else if (error != CS_OK)
		COMMAND_FAIL(
			COMMAND_FAILED, "corosync does not answer (error %d): %s", error,
			started ? "if a step has begun, the change is unfinished: run the same "
				  "command again when all nodes are up"
				: "nothing was changed");
}

static void connect_to_corosync(struct cpg_link *l, cpg_callbacks_t *callbacks)
{
	cs_error_t error;

	do
		require(error = cpg_link_open(l, callbacks));
	while (error != CS_OK);
}

static uint32_t ask_own_id(void)
{
	unsigned int id;
	cs_error_t error;

	do {
		cpg_link_await(&commands);
		require(error = cpg_local_get(commands.handle, &id));
	} while (error != CS_OK);
	return id;
}

static void join(const struct cpg_link *l, const struct cpg_name *group)
{
	cs_error_t error;

	do {
		cpg_link_await(l);
		require(error = cpg_join(l->handle, group));
	} while (error != CS_OK);
}

/* Handle one event of the group, or sleep for a moment. */
static void dispatch(void)
{
	if (awaited != nullptr)
		cpg_barrier_refuse_if_claimed(awaited);
	corosync_timeout_begin();
	require(cpg_dispatch(commands.handle, CS_DISPATCH_ONE_NONBLOCKING));
	corosync_timeout_end();
}

bool cpg_barrier_join(const struct nodelist *nodes, uint32_t *self)
{
	uint32_t id;
	cpg_callbacks_t callbacks = { deliver, regroup };
	const struct cpg_name group = { sizeof(PEERS_GROUP) - 1, PEERS_GROUP };

	nodelist = nodes;
	corosync_timeout_begin();
	connect_to_corosync(&commands, &callbacks);
	id = ask_own_id();
	self_bit = bit_of(id);
	if (self_bit == 0)
		COMMAND_FAIL(COMMAND_FAILED, "this node, %u, is not in " CTL_CONFIG, id);
	*self = (uint32_t)__builtin_ctzll(self_bit);
	join(&commands, &group);
	while ((members & self_bit) == 0)
		dispatch();
	corosync_timeout_end();
	return members != self_bit;
}

bool cpg_barrier_another_joins(uint32_t wait_ms)
{
	uint64_t end_ms = clock_now_ms() + wait_ms;

	while (members == self_bit && clock_now_ms() < end_ms)
		dispatch();
	return members != self_bit;
}

/* A handle can be in only one group. This one stays open until the program ends. */
void cpg_barrier_claim(void)
{
	const struct cpg_name group = { sizeof(PEERS_CLAIM) - 1, PEERS_CLAIM };
	cpg_callbacks_t callbacks = { nullptr, nullptr };
	static struct cpg_link claim;

	corosync_timeout_begin();
	connect_to_corosync(&claim, &callbacks);
	join(&claim, &group);
	corosync_timeout_end();
}

void cpg_barrier_refuse_if_claimed(const struct config *c)
{
	struct cpg_name group = { sizeof(PEERS_CLAIM) - 1, PEERS_CLAIM };
	struct cpg_address member[CPG_MEMBERS_MAX];
	int count = CPG_MEMBERS_MAX;
	cs_error_t error;
	uint32_t n;

	corosync_timeout_begin();
	cpg_link_await(&commands);
	error = cpg_membership_get(commands.handle, &group, member, &count);
	corosync_timeout_end();
	if (error != CS_OK || count == 0)
		return;
	n = nodelist_find(&c->nodes, member[0].nodeid);
	if (n < c->nodes.count)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "a change is under way (process %u on %s): wait until it ends",
			     member[0].pid, c->node_name[n]);
}

void cpg_barrier_await(const struct config *c, uint32_t digest)
{
	uint64_t end_ms = clock_now_ms() + PEERS_AWAIT_MS;

	meeting = digest;
	awaited = named = c;
	for (uint32_t i = 0; i < c->nodes.count; i++)
		if ((members >> i & 1) == 0)
			(void)printf("Waiting for the same command on: %s (for up to %d minutes)\n",
				     c->node_name[i], PEERS_AWAIT_MS / 60000);
	while ((uint32_t)__builtin_popcountll(members) < c->nodes.count) {
		if (clock_now_ms() > end_ms)
			COMMAND_FAIL(COMMAND_FAILED, "gave up waiting: nothing was changed");
		dispatch();
	}
	started = true;
}

/* Another command may wait for its administrator, for any time. */
static void await_the_others(void)
{
	uint64_t note_ms = clock_now_ms() + PEERS_NOTE_MS;

	while ((members & ~arrived) != 0 && clock_now_ms() < note_ms)
		dispatch();
	for (uint32_t i = 0; i < nodelist->count; i++)
		if (((members & ~arrived) >> i & 1) != 0)
			(void)printf("note: waiting for the command on %s\n", named->node_name[i]);
	while ((members & ~arrived) != 0)
		dispatch();
}

uint32_t cpg_barrier_meet(uint32_t flags, uint64_t *lost)
{
	uint32_t word[] = { htonl(meeting), htonl(flags) };
	const struct iovec message = { word, sizeof(word) };
	cs_error_t error;

	arrived = gathered = 0;
	corosync_timeout_begin();
	do
		require(error = cpg_mcast_joined(commands.handle, CPG_TYPE_AGREED, &message, 1));
	while (error != CS_OK);
	while ((members & self_bit & ~arrived) != 0)
		dispatch();
	corosync_timeout_end();
	await_the_others();
	meeting++;
	awaited = nullptr;
	*lost |= ~members & (UINT64_MAX >> (64 - nodelist->count));
	return gathered;
}
