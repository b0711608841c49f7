/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * `qarbctl rehearse UNIT FLAGS` is not for administrators. Standard input has the files and keys of
 * the change (tasks/job.h). The output has a line for each check, and ends with PROBE_PASSED or
 * with the cause of a failure.
 */
#include "qarbctl/change/preflight/rehearsal.h"

#include <stdio_ext.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbctl/change/tasks/corosync_timeout.h"
#include "qarbctl/change/preflight/find_qnetd.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/change/preflight/unit_copy.h"
#include "qarbctl/node/unit.h"
#include "sys/checkrun.h"
#include "sys/child.h"

#define PROBE_CHECK "check:"
#define PROBE_PASSED "passed"

enum { PROBE_WAIT_MS = 300000 };

/* ---- within the unit ---- */

static void rehearsal_print(uint32_t index, const struct check_outcome *o)
{
	(void)printf(PROBE_CHECK " %u %d %d %u %s\n", index, (int)o->result, o->code, o->took_ms,
		     o->output);
}

static void require_rights(const char *unit)
{
	struct disk_ring ring;

	if (geteuid() != 0)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s.service runs as user %u, but qarb needs root there: remove User=",
			     unit, geteuid());
	if (corosync_timeout_ask_ring(0, &ring) != RC_OK || !ring.runs)
		COMMAND_FAIL(COMMAND_FAILED,
			     "corosync cannot be reached from %s.service: see 'systemctl cat %s'",
			     unit, unit);
}

/* qarbd reads all options before it prints its version. */
static void rehearsal_options(void)
{
	if (getenv("OPTIONS") != nullptr && !LOCAL_ASK("sh", "-fc", "qarbd --version $OPTIONS"))
		COMMAND_FAIL(COMMAND_FAILED, "qarbd would not start with OPTIONS=%s: %s",
			     getenv("OPTIONS"), local_output);
}

static void rehearsal_qnetd(const struct config *c)
{
	struct qnetd_trial trial = find_qnetd_try(c);

	if (trial.failure != FAILURE_NONE)
		COMMAND_FAIL(COMMAND_FAILED, "qarbd could not use the qnetd: %s", trial.why);
}

/* Arbiters that were initialised give their first vote only when all of them answer. */
static void rehearsal_slots(const struct job *job)
{
	const struct config *c = &job->after.config;
	const struct arbiter_config *missed = nullptr;
	uint32_t reached = 0;

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		if (task_reaches(job, i))
			reached |= 1U << i;
		else
			missed = &c->arbiter[i];
	}
	if (missed == nullptr)
		return;
	if (job->flags.initialise)
		COMMAND_FAIL(COMMAND_FAILED,
			     "qarbd could not open %s%s, although this command can: see 'systemctl "
			     "cat qarbd'",
			     missed->device, missed->label);
	if (!arbiters_are_majority(reached, c->policy.arbiter_count))
		COMMAND_FAIL(COMMAND_FAILED, "qarbd could not open %s%s: see 'qarbctl health'",
			     missed->device, missed->label);
}

static void rehearsal_arbiters(const struct job *job)
{
	/* A qarbd that only reloads keeps its connections. */
	if (!job->flags.pause && corosync_timeout_ask_quorum().device_votes)
		return;
	if (job->after.suits_qdevice)
		rehearsal_qnetd(&job->after.config);
	else
		rehearsal_slots(job);
}

static void rehearsal_checks(const struct job *job)
{
	static struct check_outcome outcome[CHECKS_MAX];
	static struct heuristics h;

	h = job->after.config.heuristics;
	for (uint32_t i = 0; i < h.count; i++)
		h.check[i].timeout_ms = h.check[i].split_timeout_ms;
	checkrun_all(&h, false, outcome);
	for (uint32_t i = 0; i < h.count; i++)
		rehearsal_print(i, &outcome[i]);
}

/* The default of corosync-qdevice follows the device's sync_timeout. That of qarbd does not. */
static uint32_t heuristic_ms(const struct node_file *file)
{
	static struct conf f;

	conf_begin(&f, file->text);
	if (config_find(&f.items, config_keys[KEY_exec_sync_timeout].name) != nullptr)
		return node_time_ms(file, KEY_exec_sync_timeout);
	return node_time_ms(file, KEY_sync_timeout_ms) / 2;
}

/* corosync-qdevice hands on all that it has got from its unit. So qarbd's runner must not be used.
 */
static void rehearsal_heuristic(uint32_t index, const struct check_config *k, uint32_t limit_ms)
{
	const struct child_options o = { .drop_stdout = true,
					 .drop_stderr = true,
					 .timeout_ms = limit_ms };
	struct check_outcome outcome = { .result = CHECK_FAILED };
	char buffer[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1], *output;

	if (!check_is_exec(k) ||
	    argwords_split(k->program, buffer, sizeof(buffer), word) != nullptr)
		return;
	if (child_run((const char *const *)word, &o, &output) == 0)
		outcome.result = CHECK_PASSED;
	free(output);
	rehearsal_print(index, &outcome);
}

int rehearse_main(int argc, char **argv)
{
	static struct job job;
	const struct heuristics *h = &job.after.config.heuristics;
	uint64_t flags;

	if (argc != 3 || !number_read(argv[2], UINT32_MAX, &flags))
		return command_refuse(COMMAND_USAGE, "rehearse is only for qarbctl itself: use "
						     "--dry-run with a command");
	job.flags = (struct job_flags){};
	job_merge_flags(&job.flags, (uint32_t)flags);
	__fpurge(stdin);
	job_read_texts(&job);
	corosync_timeout_fit(&job.before.cluster.policy);
	require_rights(argv[1]);
	if (strcmp(argv[1], QDEVICE) == 0) {
		for (uint32_t i = 0; i < h->count; i++)
			rehearsal_heuristic(i, &h->check[i], heuristic_ms(&job.before));
	} else {
		rehearsal_options();
		rehearsal_arbiters(&job);
		rehearsal_checks(&job);
	}
	(void)puts(PROBE_PASSED);
	return COMMAND_DONE;
}

/* ---- outside ---- */

/* in: at, the numbers and the output of rehearsal_print(). */
static void read_check(char *at, struct check_outcome outcome[CHECKS_MAX])
{
	unsigned long index = strtoul(at, &at, 10), result = strtoul(at, &at, 10);
	struct check_outcome o = { .result = (enum check_result)result };

	o.code = (int32_t)strtol(at, &at, 10);
	o.took_ms = (uint32_t)strtoul(at, &at, 10);
	(void)snprintf(o.output, sizeof(o.output), "%s", at + strspn(at, " "));
	if (index < CHECKS_MAX && result < CHECK_RESULT_COUNT)
		outcome[index] = o;
}

static void rehearsal_read(char *rest, struct check_outcome outcome[CHECKS_MAX])
{
	const char *last = "the rehearsal has ended without a result";

	for (char *line; (line = strsep(&rest, "\n")) != nullptr;) {
		if (strcmp(line, PROBE_PASSED) == 0)
			return;
		if (strncmp(line, PROBE_CHECK, strlen(PROBE_CHECK)) == 0)
			read_check(line + strlen(PROBE_CHECK), outcome);
		else if (line[0] != 0)
			last = line;
	}
	(void)fprintf(stderr, "%s\n", last);
	command_exit(COMMAND_FAILED);
}

/* returns: false if there can be no copy of the unit. */
static bool in_copy(const char *unit, const struct job *job,
		    struct check_outcome outcome[CHECKS_MAX])
{
	int input_fd = job_write_texts(job);
	char *text = unit_copy_run(
		unit, text_make("rehearse %s %u", unit, job_pack_flags(&job->flags)), input_fd);

	(void)close(input_fd);
	memset(outcome, 0, CHECKS_MAX * sizeof(outcome[0]));
	if (text != nullptr)
		rehearsal_read(text, outcome);
	return text != nullptr;
}

void rehearsal_qarbd(const struct job *job, struct check_outcome outcome[CHECKS_MAX])
{
	const char *const words[] = { "rehearse", "qarbd",
				      text_make("%u", job_pack_flags(&job->flags)), nullptr };
	struct child_options o = { .function = rehearse_main, .timeout_ms = PROBE_WAIT_MS };
	char *text;

	if (in_copy("qarbd", job, outcome))
		return;
	o.input_fd = job_write_texts(job);
	(void)child_run(words, &o, &text);
	(void)close(o.input_fd);
	rehearsal_read(text, outcome);
	free(text);
}

/* That unit may have another user, who must not get the keys. */
void rehearsal_qdevice(const struct job *job, struct check_outcome outcome[CHECKS_MAX])
{
	static struct job keyless;

	keyless = *job;
	for (uint32_t i = 0; i < ARBITERS_MAX; i++)
		keyless.key[i] = nullptr;
	(void)in_copy(QDEVICE, &keyless, outcome);
}
