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
	OCFQUERY_LATE_MAX = 16,	  /* of one answer; the next answers find the rest */
	OCFQUERY_OUTPUT_MAX = 256 * 1024,
};

struct record {
	uint64_t digest; /* of the query and the text, so that a torn copy is not used */
	uint64_t ended_ms;
	struct ocfquery_result result;
};

/* A query that got no result in time, with copies of the caller's texts. */
struct late_query {
	struct ocfquery query;
	char type[NAME_MAX + 1], parameters[OCFQUERY_TEXT_SIZE];
};

static struct {
	atomic_bool behind; /* the last answer has not renewed everything */
	uint64_t since_ms;  /* older results need that */
	struct record record[OCFQUERY_RECORDS];
	/* Only one child at a time runs late queries. */
	_Atomic uint32_t busy_until_s;
} * shared;

static struct {
	uint64_t since_ms, began_ms, deadline_ms;
	uint64_t renewing_ms;	/* how long the agents that passed have taken */
	const char *parameters; /* for the next child */
	struct late_query late[OCFQUERY_LATE_MAX];
	uint32_t late_count;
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
	answer.late_count = 0;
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

static uint64_t ocfquery_key(const struct ocfquery *q)
{
	return cibsim_digest(q->type) + cibsim_digest(q->action) + cibsim_digest(q->parameters);
}

static struct record *ocfquery_place(const struct ocfquery *q)
{
	return &shared->record[ocfquery_key(q) / 2 % OCFQUERY_RECORDS];
}

static void ocfquery_store(const struct ocfquery *q, const struct ocfquery_result *result)
{
	*ocfquery_place(q) = (struct record){
		.digest = ocfquery_key(q) + cibsim_digest(result->text),
		.ended_ms = clock_now_ms(),
		.result = *result,
	};
}

static void ocfquery_put_off(const struct ocfquery *q)
{
	struct late_query *late;

	for (uint32_t i = 0; i < answer.late_count; i++)
		if (ocfquery_key(&answer.late[i].query) == ocfquery_key(q))
			return;
	if (answer.late_count == OCFQUERY_LATE_MAX)
		return;
	late = &answer.late[answer.late_count++];
	(void)snprintf(late->type, sizeof(late->type), "%s", q->type);
	(void)snprintf(late->parameters, sizeof(late->parameters), "%s", q->parameters);
	late->query = *q;
	late->query.type = late->type;
	late->query.parameters = late->parameters;
}

struct ocfquery_result ocfquery_run(const struct ocfquery *q)
{
	struct record r = *ocfquery_place(q);
	struct ocfquery_result fresh = { .known = false };
	uint64_t now_ms = clock_now_ms();

	if (r.digest != ocfquery_key(q) + cibsim_digest(r.result.text))
		r = (struct record){ 0 };
	/* A failure counts for only one answer, so a repair shows at once. */
	if (r.result.known && r.ended_ms > (r.result.passed ? answer.since_ms : answer.began_ms))
		return r.result;
	if (r.result.passed && answer.renewing_ms >= OCFQUERY_RENEW_MS) {
		atomic_store(&shared->behind, true);
		return r.result;
	}
	if (now_ms < answer.deadline_ms)
		fresh = ocfquery_execute(q, (uint32_t)(answer.deadline_ms - now_ms));
	if (!fresh.known) {
		ocfquery_put_off(q);
		if (r.result.passed)
			atomic_store(&shared->behind, true);
		return r.result;
	}
	if (fresh.passed)
		answer.renewing_ms += clock_now_ms() - now_ms;
	ocfquery_store(q, &fresh);
	return fresh;
}

void ocfquery_finish(void)
{
	uint32_t until_s = atomic_load(&shared->busy_until_s);
	uint32_t now_s = (uint32_t)(clock_now_ms() / 1000);
	uint64_t last_start_ms = clock_now_ms() + OCFQUERY_LATE_MS;

	if (answer.late_count == 0 || now_s < until_s)
		return;
	if (!atomic_compare_exchange_strong(&shared->busy_until_s, &until_s,
					    now_s + OCFQUERY_FINISH_S))
		return;
	for (uint32_t i = 0; i < answer.late_count && clock_now_ms() < last_start_ms; i++) {
		const struct ocfquery *q = &answer.late[i].query;
		struct ocfquery_result result = ocfquery_execute(q, OCFQUERY_LATE_MS);

		/* A timeout is stored too, so that an agent that hangs loses its last result. */
		ocfquery_store(q, &result);
	}
	atomic_store(&shared->busy_until_s, 0);
}
