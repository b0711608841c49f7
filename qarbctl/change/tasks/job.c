/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/job.h"

#include <stdlib.h>
#include <sys/mman.h>
#include <unistd.h>

#include "qarbctl/node/outdated.h"

/* The index is the number of the flag's bit. */
static const size_t flag_offsets[] = {
	offsetof(struct job_flags, pause),	   offsetof(struct job_flags, initialise),
	offsetof(struct job_flags, maintenance),   offsetof(struct job_flags, one_way),
	offsetof(struct job_flags, resumed),	   offsetof(struct job_flags, back),
	offsetof(struct job_flags, node_lost),	   offsetof(struct job_flags, others_off),
	offsetof(struct job_flags, too_few),	   offsetof(struct job_flags, unretired),
	offsetof(struct job_flags, catch_up),	   offsetof(struct job_flags, dropped),
	offsetof(struct job_flags, reverts),	   offsetof(struct job_flags, old_taken),
	offsetof(struct job_flags, new_taken),	   offsetof(struct job_flags, voteless),
	offsetof(struct job_flags, lacks_history), offsetof(struct job_flags, adds_delay),
	offsetof(struct job_flags, drops_delay),   offsetof(struct job_flags, temporary),
};

static_assert(ARRAY_SIZE(flag_offsets) * sizeof(bool) == sizeof(struct job_flags),
	      "every flag needs a row");
static_assert(ARRAY_SIZE(flag_offsets) <= JOB_FLAG_BITS, "too many flags");

const struct node_file *job_source(const struct job *job)
{
	return job->flags.back ? &job->after : &job->before;
}

const struct node_file *job_goal(const struct job *job)
{
	return job->flags.back ? &job->before : &job->after;
}

bool job_leaves(const struct job *job)
{
	return job->before.device == NODE_QARB && job->after.device != NODE_QARB;
}

bool job_keeps_file(const struct job *job)
{
	return job->before.suits_qdevice && node_same(job->before.text, job->after.text);
}

bool job_outdates_absent(const struct job *job)
{
	if (job->flags.dropped || !node_same(job->before.text, job->after.text))
		return true;
	/* A witness that was reinstalled has a new key. */
	return job->flags.initialise && policy_remote(&job->after.config.policy) != 0;
}

bool job_lowers_quorum(const struct job *job)
{
	return job->after.quorum < job->before.quorum &&
	       config_total_votes(&job->after.cluster) == config_total_votes(&job->before.cluster);
}

static bool job_file_has(const struct node_file *file, uint32_t node_id)
{
	return nodelist_find(&file->cluster.nodes, node_id) < file->cluster.nodes.count;
}

static struct members job_only_in(const struct node_file *file, const struct node_file *other)
{
	const struct nodelist *nodes = &file->cluster.nodes;
	struct members only = {};

	for (uint32_t n = 0; n < nodes->count; n++)
		if (!job_file_has(other, nodes->node_id[n]))
			(void)members_add(&only, nodes->node_id[n]);
	return only;
}

struct members job_added(const struct job *job)
{
	return job_only_in(job_goal(job), job_source(job));
}

struct members job_removed(const struct job *job)
{
	return job_only_in(job_source(job), job_goal(job));
}

bool job_removes_for_good(const struct job *job)
{
	return job_removed(job).count != 0 && !job->flags.back && !job->flags.temporary;
}

bool job_resizes(const struct job *job)
{
	return job_added(job).count != 0 || job_removed(job).count != 0;
}

struct members job_present(const struct job *job)
{
	const struct nodelist *nodes = &job->after.cluster.nodes;
	struct members present = {};

	for (uint32_t n = 0; n < nodes->count; n++)
		if (job_file_has(&job->before, nodes->node_id[n]) &&
		    !members_contain(&job->absent, nodes->node_id[n]))
			(void)members_add(&present, nodes->node_id[n]);
	return present;
}

uint32_t job_pack_flags(const struct job_flags *flags)
{
	uint32_t packed = 0;

	for (size_t bit = 0; bit < ARRAY_SIZE(flag_offsets); bit++)
		if (*(const bool *)((const char *)flags + flag_offsets[bit]))
			packed |= 1U << bit;
	return packed;
}

void job_merge_flags(struct job_flags *flags, uint32_t packed)
{
	for (size_t bit = 0; bit < ARRAY_SIZE(flag_offsets); bit++)
		if ((packed & 1U << bit) != 0)
			*(bool *)((char *)flags + flag_offsets[bit]) = true;
}

static void job_write_text(int fd, const char *text)
{
	if (dprintf(fd, "%s%c", text != nullptr ? text : "", 0) < 0)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
}

int job_write_texts(const struct job *job)
{
	int fd = memfd_create("change", MFD_CLOEXEC);

	job_write_text(fd, job->before.text);
	job_write_text(fd, job->after.text);
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		job_write_text(fd, job->key[i]);
		job_write_text(fd, job->ca[i]);
	}
	job_write_text(fd, outdated_format(&job->absent));
	job_write_text(fd, text_make("%u", job->sender_id));
	(void)lseek(fd, 0, SEEK_SET);
	return fd;
}

static const char *job_read_text(void)
{
	char *text = nullptr;
	size_t size = 0;
	ssize_t length = getdelim(&text, &size, 0, stdin);

	if (length <= 0 || text[length - 1] != 0)
		COMMAND_FAIL(COMMAND_USAGE, "step: the input is incomplete");
	return text;
}

static const char *job_read_optional(void)
{
	const char *text = job_read_text();

	return text[0] != 0 ? text : nullptr;
}

void job_read_texts(struct job *job)
{
	node_parse_as(&job->before, job_read_text(), job->flags.old_taken);
	node_parse_as(&job->after, job_read_text(), job->flags.new_taken);
	for (uint32_t i = 0; i < ARBITERS_MAX; i++) {
		job->key[i] = job_read_optional();
		job->ca[i] = job_read_optional();
	}
	outdated_parse(job_read_text(), &job->absent);
	job->sender_id = (uint32_t)strtoul(job_read_text(), nullptr, 10);
}
