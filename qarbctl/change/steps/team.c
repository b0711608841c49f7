/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/steps/team.h"

#include <string.h>
#include <unistd.h>

#include "qarbctl/change/steps/cpg_barrier.h"
#include "qarbctl/change/steps/transport.h"
#include "rules/timing.h"
#include "sys/clock.h"

enum { TEAM_MOMENT_MS = 3000 };

/* in: n, an index in the node list of the new file. */
static struct change_node *team_add(struct change *change, uint32_t n)
{
	const struct node_file *file = &change->job.after;
	struct config *cluster = &change->cluster;
	uint32_t at = change->node_count++;

	cluster->nodes.count = change->node_count;
	cluster->nodes.node_id[at] = file->cluster.nodes.node_id[n];
	cluster->nodes.votes[at] = file->cluster.nodes.votes[n];
	memcpy(cluster->node_name[at], file->cluster.node_name[n], sizeof(cluster->node_name[at]));
	change->node[at] = (struct change_node){ .id = cluster->nodes.node_id[at],
						 .name = cluster->node_name[at],
						 .address = file->address[n] };
	return &change->node[at];
}

void team_refuse_removed_members(const struct job *job)
{
	struct members removed = job_removed(job);

	for (uint32_t i = 0; i < removed.count; i++) {
		const struct change_node node = { .id = removed.node_id[i] };

		if (transport_is_member(&node))
			COMMAND_FAIL(COMMAND_UNSAFE,
				     "%s is a member: stop the cluster and qarbd there, and run "
				     "this command on another node",
				     node_name(job_source(job), node.id));
	}
}

bool team_gather(struct change *change)
{
	struct members present = job_present(&change->job);
	const struct nodelist *nodes = &change->job.after.cluster.nodes;
	const char *hint = change->options->of_arbiters
				   ? " (if it is switched off, give --others-are-off)"
				   : "";

	team_refuse_removed_members(&change->job);
	change->cluster = change->job.after.cluster;
	change->node_count = 0;
	for (uint32_t n = 0; n < nodes->count; n++) {
		const struct change_node *node;

		if (!members_contain(&present, nodes->node_id[n]))
			continue;
		node = team_add(change, n);
		if (!transport_is_member(node))
			COMMAND_FAIL(COMMAND_UNSAFE,
				     "all nodes must be up, and %s is not a member%s", node->name,
				     hint);
	}
	return cpg_barrier_join(&change->cluster.nodes, &change->self);
}

uint32_t team_lock(const struct change *change)
{
	uint32_t self;

	if (cpg_barrier_join(&change->job.after.cluster.nodes, &self))
		COMMAND_FAIL(COMMAND_UNSAFE, "another node is changing the cluster");
	return self;
}

bool team_pair(struct change *change, uint32_t self, uint32_t other)
{
	change->cluster = change->job.after.cluster;
	change->node_count = 0;
	change->self = 0;
	(void)team_add(change, self);
	(void)team_add(change, other);
	change->transport = &transport_ssh;
	return change->transport->open(change);
}

static void team_refuse_if_one_has_left(const struct change *change)
{
	for (uint32_t n = 0; n < change->node_count; n++)
		if (n != change->self && !transport_is_member(&change->node[n]))
			COMMAND_FAIL(COMMAND_FAILED,
				     "%s has just left the membership: nothing was changed: run "
				     "the command again",
				     change->node[n].name);
}

/* A node that was just switched off is a member until corosync has noticed that. */
static void team_await_departure(const struct change *change)
{
	uint64_t wait_ms = timing_detection_ms(&change->cluster.policy) + TEAM_MOMENT_MS;

	(void)puts("Waiting whether a node that was just switched off leaves the membership.");
	for (uint64_t ms = 0; ms < wait_ms; ms += TASK_POLL_MS) {
		team_refuse_if_one_has_left(change);
		clock_sleep_ms(TASK_POLL_MS);
	}
}

/* ssh does not reach some node. Only an administrator who is watching can start the other commands.
 * A script that has started them at the same time needs only a moment. */
static void team_give_up_ssh(const struct change *change)
{
	for (uint32_t n = 0; n < change->node_count; n++)
		if (change->node[n].lacks_program && !cpg_barrier_another_joins(TEAM_MOMENT_MS))
			COMMAND_FAIL(
				COMMAND_FAILED,
				"nothing was changed: first install qarb on %s. If it is "
				"installed, run this command with --no-ssh on all nodes at once",
				change->node[n].name);
	if (isatty(STDIN_FILENO))
		(void)puts("Either press Ctrl-C and make ssh work (see above), or run the "
			   "same command on every other node now.");
	else if (!cpg_barrier_another_joins(TEAM_MOMENT_MS))
		COMMAND_FAIL(COMMAND_FAILED,
			     "nothing was changed: make ssh work (see above), or run this "
			     "command with --no-ssh on all nodes at once");
}

void team_connect(struct change *change, bool try_ssh)
{
	change->transport = &transport_ssh;
	if (try_ssh && change->transport->open(change)) {
		cpg_barrier_claim();
		return;
	}
	cpg_barrier_refuse_if_claimed(&change->cluster);
	if (try_ssh && change->options->others_are_off)
		team_await_departure(change);
	if (try_ssh)
		team_give_up_ssh(change);
	else
		(void)puts("The same command must run on every node at the same time.");
	change->transport = &transport_corosync;
	(void)change->transport->open(change);
}

/* returns: a bit for the index of each node that has dropped out. */
static uint64_t team_lost(const struct change *change)
{
	uint64_t lost = 0;

	for (uint32_t n = 0; n < change->node_count; n++)
		if (change->node[n].lost)
			lost |= 1ULL << n;
	return lost;
}

bool team_is_complete(const struct change *change)
{
	return team_lost(change) == 0;
}

/* in: lost_before, team_lost() from before the task. */
static enum team_result team_conclude(struct change *change, bool failed, uint64_t lost_before)
{
	uint64_t newly_lost;

	/* The way back is never interrupted. */
	if (local_signal != 0 && !change->job.flags.back)
		change->interrupted = true;
	failed = change->transport->meet(change, failed);
	newly_lost = team_lost(change) & ~lost_before;
	for (uint32_t n = 0; n < change->node_count; n++)
		if ((newly_lost & 1ULL << n) != 0)
			command_warn("%s has dropped out", change->node[n].name);
	if (newly_lost != 0) {
		change->job.flags.node_lost = true;
		return TEAM_NODE_LOST;
	}
	return failed ? TEAM_FAILED : TEAM_DONE;
}

enum team_result team_meet(struct change *change, bool failed)
{
	return team_conclude(change, failed, team_lost(change));
}

bool team_is_in_step(struct change *change)
{
	if (!change->transport->sides_can_differ)
		return true;
	return team_meet(change, false) == TEAM_DONE;
}

/* A signal cuts short only the wait for the vote, and only if the change can then be undone. */
static bool team_may_interrupt(const struct change *change, enum task task)
{
	bool waits = task == TASK_AWAIT_VOTE || task == TASK_AWAIT_QUORUM;

	return waits && !change->job.flags.back && !change->committed;
}

bool team_ask(const struct change *change, const struct change_node *node, enum task task,
	      struct task_reply *reply)
{
	const struct task_call call = { .job = &change->job,
					.task = task,
					.node_id = node->id,
					.interruptible = team_may_interrupt(change, task) };

	if (!change->transport->serves(change, node))
		return false;
	*reply = change->transport->call(change, node, &call);
	return true;
}

static bool team_includes(const struct change *change, enum team_scope scope,
			  const struct change_node *node)
{
	if (node->lost)
		return false;
	if (scope == ON_ONE_NODE)
		return node == change->transport->leader(change);
	return true;
}

enum team_result team_do(struct change *change, enum task task, enum team_scope scope)
{
	uint32_t first = scope == ON_ALL_NODES_THIS_ONE_LAST ? change->self + 1 : change->self;
	uint64_t lost_before = team_lost(change);
	bool starts_old_device = task == TASK_START && change->job.flags.back;
	bool failed = false;

	for (uint32_t i = 0; i < change->node_count; i++) {
		struct change_node *node = &change->node[(first + i) % change->node_count];
		struct task_reply reply;

		if (!team_includes(change, scope, node) || !team_ask(change, node, task, &reply))
			continue;
		transport_show_reply(node, &reply);
		if (reply.result == TASK_SUCCEEDED)
			continue;
		if (reply.result == TASK_UNANSWERED || reply.result == TASK_NOT_RUN) {
			node->lost = true;
			break;
		}
		failed = true;
		change->unsafe = reply.result == TASK_REFUSED;
		if (!starts_old_device)
			break;
	}
	return team_conclude(change, failed, lost_before);
}
