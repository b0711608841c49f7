/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The same command runs on every node, and cpg_barrier.c lets them meet after each task. A node is
 * lost when its command ends or it leaves the membership. The other commands go on without it.
 */
#include <string.h>

#include "base/crc32c.h"
#include "qarbctl/change/steps/cpg_barrier.h"
#include "qarbctl/change/steps/transport.h"

/* What a command says at a meeting, in addition to the flags of the job. */
enum { NEWS_FAILED = 1 << JOB_FLAG_BITS, NEWS_INTERRUPTED = 2 << JOB_FLAG_BITS };

/* The commands go on only if all of them have the same digest. */
static uint32_t corosync_digest(const struct job *job)
{
	uint32_t release = crc32c_sum(QARB_VERSION, strlen(QARB_VERSION));
	uint32_t file = crc32c_sum(job->after.text, strlen(job->after.text));
	const struct job_flags direction = { .back = job->flags.back,
					     .old_taken = job->flags.old_taken,
					     .new_taken = job->flags.new_taken };

	return release + file + job_pack_flags(&direction);
}

static bool corosync_open(struct change *change)
{
	cpg_barrier_await(&change->cluster, corosync_digest(&change->job));
	return true;
}

static bool corosync_serves(const struct change *change, const struct change_node *node)
{
	return node == &change->node[change->self];
}

/* The first node that remains. This node is never lost, so there is one. */
static const struct change_node *corosync_leader(const struct change *change)
{
	const struct change_node *node = change->node;

	while (node->lost)
		node++;
	return node;
}

static struct task_reply corosync_call(const struct change *change, const struct change_node *node,
				       const struct task_call *call)
{
	(void)change, (void)node;
	return task_run_here(call);
}

static bool corosync_meet(struct change *change, bool failed)
{
	uint32_t news = job_pack_flags(&change->job.flags);
	uint64_t gone = 0;

	if (failed)
		news |= NEWS_FAILED;
	if (change->interrupted)
		news |= NEWS_INTERRUPTED;
	news = cpg_barrier_meet(news, &gone);
	job_merge_flags(&change->job.flags, news);
	change->interrupted = (news & NEWS_INTERRUPTED) != 0;
	for (uint32_t n = 0; n < change->node_count; n++)
		if (n != change->self && (gone & 1ULL << n) != 0)
			change->node[n].lost = true;
	return (news & NEWS_FAILED) != 0;
}

const struct transport transport_corosync = {
	.open = corosync_open,
	.serves = corosync_serves,
	.leader = corosync_leader,
	.call = corosync_call,
	.meet = corosync_meet,
	.sides_can_differ = true,
	.when_reached = "On all nodes at once",
};
