/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/plan/nodes_off.h"

#include <unistd.h>

#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/tasks/park.h"
#include "qarbctl/change/steps/transport.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/node/declare.h"
#include "qarbctl/node/outdated.h"
#include "qarbctl/node/votes.h"
#include "qarbctl/status/text.h"

/* The administrator has said that these nodes are off: now, to `qarbctl alone`, or to the run that
 * left this change unfinished. A node that has dropped out of that run may be only cut off. */
static bool is_declared(const struct change *change, uint32_t node_id)
{
	struct members earlier;

	if (change->options->others_are_off)
		return true;
	if (change->job.flags.resumed && outdated_load(NODE_SAVED_ABSENT, &earlier))
		return members_contain(&earlier, node_id);
	return declare_is_in_force();
}

static bool is_meant(const struct change *change)
{
	const struct change_options *o = change->options;

	if (change->job.flags.resumed && access(NODE_SAVED_ABSENT, F_OK) == 0)
		return true;
	if (declare_is_in_force() && !o->of_arbiters)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "this node runs alone: first run 'qarbctl alone --undo'");
	return o->others_are_off || declare_is_in_force();
}

void nodes_off_choose(struct change *change)
{
	struct job *job = &change->job;
	const struct nodelist *nodes = &job->after.cluster.nodes;
	struct members present;

	if (!is_meant(change))
		return;
	job->flags.others_off = true;
	for (uint32_t n = 0; n < nodes->count; n++) {
		const struct change_node node = { .id = nodes->node_id[n] };

		if (!transport_is_member(&node) && is_declared(change, node.id))
			(void)members_add(&job->absent, node.id);
	}
	present = job_present(job);
	job->flags.dropped = job->flags.resumed &&
			     outdated_also_in(&job->absent, NODE_SAVED_ABSENT).count !=
				     job->absent.count;
	job->flags.too_few = !votes_suffice(&job->after.config, &present, true);
	if (job->absent.count != 0)
		(void)puts("Asking the old arbiters whether they still answer.");
	job->flags.unretired = task_leaves_old_majority(job);
	if (job->flags.too_few && access(NODE_PVE_CONFIG, F_OK) == 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "these nodes have no quorum even with the arbiter, so " NODE_PVE_CONFIG
			     " could not be written: first start more nodes");
}

static const char *nodes_off_names(const struct job *job)
{
	const struct config *c = &job->after.cluster;
	const char *names = "";

	for (uint32_t n = 0; n < c->nodes.count; n++)
		if (members_contain(&job->absent, c->nodes.node_id[n]))
			names = text_make("%s%s%s", names, names[0] != 0 ? ", " : "",
					  c->node_name[n]);
	return names;
}

static void print_danger(const struct job *job)
{
	if (job_outdates_absent(job))
		(void)puts("note: if 'qarbctl alone' is in force on a missing node, keep corosync "
			   "stopped there until\n  'qarbctl arbiter sync' has succeeded.");
	if (votes_suffice(&job->after.config, &job->absent, false))
		(void)puts("warning: the missing nodes have quorum by themselves, without an "
			   "arbiter. Start "
			   "corosync\n  on only one of them, and on the next one when it has "
			   "joined these nodes.");
	if (!job->flags.unretired)
		return;
	(void)printf(
		"warning: the old arbiter cannot be reached, so it is not retired. If it "
		"returns, it can give\n"
		"  quorum to %s while these nodes have quorum, too, or cost all nodes the vote.\n"
		"  Keep it off until 'qarbctl arbiter sync' has succeeded.\n",
		nodes_off_names(job));
}

static void print_way_back(const struct job *job)
{
	const struct config *old = &job->before.config;
	uint32_t reached = 0;

	for (uint32_t i = 0; i < old->policy.arbiter_count; i++)
		if (disk_look(old, i) != DISK_UNREACHABLE)
			reached |= 1U << i;
	if (!arbiters_are_majority(reached, old->policy.arbiter_count))
		(void)puts("warning: the old arbiter cannot be reached, so these nodes can lose "
			   "quorum, or keep it\n  only by 'qarbctl alone'. Finish the change "
			   "instead.");
}

/* returns: how long the vote lasts that this node holds without the arbiters; 0 if it holds none
 * that runs out. */
static uint64_t held_vote_ms(void)
{
	const struct ipc_status *s = local_ask_qarbd();

	if (s == nullptr || !status_has_vote(s) || status_current(s))
		return 0;
	return status_left(s, s->arb.publication.until_ms);
}

bool nodes_off_warn_of_quorum(const struct job *job)
{
	const struct config *usual = &job->before.config;
	uint64_t held_ms;

	if (!park_is_needed(job))
		return false;
	held_ms = held_vote_ms();
	if (!corosync_timeout_ask_quorum().quorate) {
		(void)puts("warning: these nodes have no quorum until the change is done.");
		return true;
	}
	if (park_may_drop_quorum(job)) {
		(void)puts(
			"warning: these nodes can lose quorum for some seconds during the change.");
		return true;
	}
	if (held_ms == 0 || declare_is_in_force() || votes_find_taker(usual, 0) != 0)
		return false;
	(void)printf("warning: the arbiter does not answer, and the vote runs out in %u s. If the "
		     "change "
		     "begins later,\n  the services stop until it is done.\n",
		     (unsigned int)(held_ms / 1000));
	return true;
}

void nodes_off_warn_of_dropouts(const struct change *change)
{
	const struct job *job = &change->job;
	bool keeps_device = job->before.device != NODE_NO_DEVICE &&
			    job->after.device != NODE_NO_DEVICE;

	if (!job->flags.pause || change->node_count < 2)
		return;
	if (keeps_device && !change->transport->sides_can_differ)
		(void)puts("A split meanwhile is won by the node on which you type this command.\n"
			   "So if the services run on another node, type it there instead.");
	if (change->node_count == 2 && access(NODE_PVE_CONFIG, F_OK) == 0)
		(void)puts("warning: if a node fails while the device is stopped, /etc/pve can be "
			   "read-only until it\n  is back, and Proxmox resets a node with HA "
			   "guests that has no quorum.");
}

void nodes_off_print_plan(const struct job *job)
{
	if (job->absent.count == 0)
		return;
	(void)printf("Left out: %s. If such a node runs, or starts before the change is finished, "
		     "this destroys\nthe data of the services.\n",
		     nodes_off_names(job));
	if (job->flags.back) {
		print_way_back(job);
		return;
	}
	votes_warn_if_outdated();
	print_danger(job);
	if (job->flags.too_few)
		(void)puts("note: these nodes have too few votes even with the arbiter, so they "
			   "end with 'qarbctl alone'\n  in force. They lose quorum for about a "
			   "second in the reload.");
}

void nodes_off_print_rest(const struct job *job)
{
	struct members present = job_present(job);

	if (job_outdates_absent(job))
		(void)printf("Not changed: %s. When such a node has booted, run 'qarbctl arbiter "
			     "sync' here.\n",
			     nodes_off_names(job));
	print_danger(job);
	if (!job->flags.too_few) {
		(void)puts("vote: YES on all members");
		return;
	}
	(void)puts(
		"The arbiters are changed. 'qarbctl alone' is in force until more nodes are back. "
		"If "
		"a member\nleaves or reboots before that, run 'qarbctl alone --others-are-off'.");
	votes_print_keep_off(&job->after, &present);
}
