/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fence-bridge/ocfquery.h"

#include <stdatomic.h>
#include <stdio.h>
#include <sys/mman.h>

#include "cib/cibsim.h"
#include "sys/child.h"
#include "sys/clock.h"

enum {
	OCFQUERY_RECORDS = 2048,
	OCFQUERY_RENEW_MS = 1000, /* of one answer, for the successes that are known */
	OCFQUERY_OUTPUT_MAX = 256 * 1024,
};

struct record {
	uint64_t digest; /* of the query and the text, so that a torn copy is not used */
	uint64_t ended_ms;
	struct ocfquery_result result;
};

static struct {
	atomic_bool behind; /* the last answer has not renewed everything */
	uint64_t since_ms;  /* older results need that */
	struct record record[OCFQUERY_RECORDS];
} * shared;

static struct {
	uint64_t since_ms, began_ms, deadline_ms;
	uint64_t renewing_ms;	/* how long the agents that passed have taken */
	const char *parameters; /* for the next child */
} answer;

bool ocfquery_init(void)
{
	shared = mmap(NULL, sizeof(*shared), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1,
		      0);
	return shared != MAP_FAILED;
}

void ocfquery_begin(uint64_t age_ms, uint64_t deadline_ms)
{
	answer.began_ms = clock_now_ms();
	answer.renewing_ms = 0;
	answer.deadline_ms = deadline_ms;
	if (!atomic_exchange(&shared->behind, false))
		shared->since_ms = answer.began_ms - min_u64(age_ms, answer.began_ms);
	answer.since_ms = shared->since_ms;
}

/* Without Pacemaker's variables, the agent writes to no log. */
static void ocfquery_prepare_child(void)
{
	static char *lines;

	lines = strdup(answer.parameters);
	(void)clearenv();
	cibsim_prepare_child();
	(void)setenv("OCF_ROOT", OCFQUERY_ROOT, 1);
	(void)setenv("OCF_RESOURCE_INSTANCE", "qarb-inquiry", 1);
	while (lines != NULL && lines[0] != 0)
		(void)putenv(strsep(&lines, "\n"));
}

static struct ocfquery_result ocfquery_execute(const struct ocfquery *q, uint32_t timeout_ms)
{
	/* With this the agent gets a process group, so a timeout also ends its children. */
	static const volatile sig_atomic_t never = 0;
	const struct child_options o = { .prepare = ocfquery_prepare_child,
					 .drop_stderr = true,
					 .output_max = OCFQUERY_OUTPUT_MAX,
					 .timeout_ms = timeout_ms,
					 .interrupt = &never };
	struct ocfquery_result r = { .known = false };
	char path[PATH_MAX], *output;
	int code;

	(void)snprintf(path, sizeof(path), OCFQUERY_ROOT "/resource.d/heartbeat/%s", q->type);
	answer.parameters = q->parameters;
	code = child_run((const char *const[]){ path, q->action, NULL }, &o, &output);
	r.known = code != CHILD_TIMED_OUT;
	r.passed = code == 0;
	if (r.passed && q->extract != NULL)
		q->extract(output, r.text);
	free(output);
	return r;
}

struct ocfquery_result ocfquery_run(const struct ocfquery *q)
{
	uint64_t key = cibsim_digest(q->type) + cibsim_digest(q->action) +
		       cibsim_digest(q->parameters);
	struct record *place = &shared->record[key / 2 % OCFQUERY_RECORDS], r = *place;
	uint64_t now_ms = clock_now_ms();

	if (r.digest != key + cibsim_digest(r.result.text))
		r = (struct record){ 0 };
	/* A failure counts for only one answer, so a repair shows at once. */
	if (r.result.known && r.ended_ms > (r.result.passed ? answer.since_ms : answer.began_ms))
		return r.result;
	if (now_ms >= answer.deadline_ms)
		return r.result;
	if (r.result.passed && answer.renewing_ms >= OCFQUERY_RENEW_MS) {
		atomic_store(&shared->behind, true);
		return r.result;
	}
	r.result = ocfquery_execute(q, (uint32_t)(answer.deadline_ms - now_ms));
	r.ended_ms = clock_now_ms();
	if (r.result.passed)
		answer.renewing_ms += r.ended_ms - now_ms;
	r.digest = key + cibsim_digest(r.result.text);
	if (r.result.known)
		*place = r;
	return r.result;
}
