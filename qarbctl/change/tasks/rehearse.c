/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The rehearsal: a node tries what qarbd will do with the new file, while its device goes on. */
#include <string.h>

#include "cib/fencing/fences_first.h"
#include "qarbctl/change/plan/harmful_settings.h"
#include "qarbctl/change/preflight/unloaded_edits.h"
#include "qarbctl/change/preflight/rehearsal.h"
#include "qarbctl/change/preflight/live_settings.h"
#include "qarbctl/change/tasks/task.h"
#include "qarbctl/change/preflight/unit_check.h"
#include "rules/fitness.h"
#include "rules/recheck.h"
#include "rules/timing.h"
#include "sys/checkrun.h"

/* The outcome of each check of the new file. */
struct rehearsal {
	struct check_outcome qarbd[CHECKS_MAX];
	struct check_outcome qdevice[CHECKS_MAX];
};

static const char *rehearse_describe(const struct check_outcome *o)
{
	char text[CHECK_OUTPUT_SIZE];

	checkrun_describe(o, text, sizeof(text));
	return text_make("%s%s%s", text, o->output[0] != 0 ? ": " : "", o->output);
}

/* Whether the node has this check already, and does not give it more time. */
static bool rehearse_is_known(const struct job *job, const struct check_config *k)
{
	const struct heuristics *h = &job->before.config.heuristics;

	if (job->before.device == NODE_QDEVICE && check_is_exec(k))
		return true;
	for (const struct check_config *old = h->check; old < h->check + h->count; old++)
		if (strcmp(old->program, k->program) == 0 && old->shell == k->shell)
			return old->split_timeout_ms <= k->split_timeout_ms;
	return false;
}

/* A check that fails may be right, as on a standby. And one that is already broken must not keep
 * the administrator from other changes.  returns: why the check forbids the change, or nullptr. */
static const char *rehearse_judge(const struct job *job, const struct rehearsal *r, uint32_t i)
{
	const struct check_config *k = &job->after.config.heuristics.check[i];
	enum check_result now = r->qdevice[i].result, then = r->qarbd[i].result;

	if (now != CHECK_NONE && (now == CHECK_PASSED) != (then == CHECK_PASSED))
		return text_make("heuristic %s %s under corosync-qdevice, but not under qarbd "
				 "(%s): set heuristics.sync_timeout, or give both units the same "
				 "settings (see 'systemctl cat corosync-qdevice qarbd')",
				 k->name, now == CHECK_PASSED ? "passes" : "fails",
				 rehearse_describe(&r->qarbd[i]));
	if (rehearse_is_known(job, k))
		return nullptr;
	if (then == CHECK_NOT_STARTED)
		return text_make("check %s: %s: %s", k->name, k->program,
				 rehearse_describe(&r->qarbd[i]));
	if (then == CHECK_LATE)
		return text_make("check %s does not end within its %u ms: give it more time, or "
				 "let it give up sooner",
				 k->name, k->split_timeout_ms);
	return nullptr;
}

/* out: r.  returns: why a check forbids the change, or nullptr. */
static const char *rehearse_once(const struct job *job, struct rehearsal *r)
{
	const char *why = nullptr;

	memset(r, 0, sizeof(*r));
	if (job->before.device == NODE_QDEVICE)
		rehearsal_qdevice(job, r->qdevice);
	rehearsal_qarbd(job, r->qarbd);
	for (uint32_t i = 0; i < job->after.config.heuristics.count && why == nullptr; i++)
		why = rehearse_judge(job, r, i);
	return why;
}

/* How long a split certainly waits for a run that begins at the loss of the token. */
static uint32_t rehearse_split_waits_ms(const struct config *c)
{
	uint32_t sbd_ms = sbd_sync_limit_ms(nullptr);

	if (fences_first_decide(FENCES_FIRST_SAVED).fences_first)
		return c->policy.consensus_ms + min_u32(sbd_ms, STRETCH_MS);
	return c->policy.consensus_ms +
	       recheck_time_ms(&c->policy, fitness_run_ms(&c->heuristics), sbd_ms < STRETCH_MS);
}

static void rehearse_report(const struct job *job, const struct check_config *k,
			    const struct check_outcome *o)
{
	const struct config *c = &job->after.config;
	uint32_t waits_ms;

	if (o->result != CHECK_PASSED && !rehearse_is_known(job, k))
		(void)fprintf(stderr, "check %s would fail here: %s\n", k->name,
			      rehearse_describe(o));
	else if (o->result != CHECK_PASSED)
		(void)fprintf(stderr, SURVEY_NOTE "check %s fails here: %s\n", k->name,
			      rehearse_describe(o));
	else
		(void)fprintf(stderr, SURVEY_DETAIL "check %s passes in %u ms.\n", k->name,
			      o->took_ms);
	if (o->took_ms <= c->policy.consensus_ms)
		return;
	waits_ms = rehearse_split_waits_ms(c);
	if (o->took_ms > waits_ms)
		(void)fprintf(
			stderr,
			"check %s takes %u ms, but a split waits only %u ms for it, and can "
			"then go by its previous result: make it faster, or raise the token\n",
			k->name, o->took_ms, waits_ms);
}

static void rehearse_qarbd(const struct job *job)
{
	static struct rehearsal r;
	const struct heuristics *h = &job->after.config.heuristics;
	const char *why = rehearse_once(job, &r);

	/* A packet may have been lost, or a service may have moved between two runs. */
	if (why != nullptr)
		why = rehearse_once(job, &r);
	if (why != nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s", why);
	for (uint32_t i = 0; i < h->count; i++)
		rehearse_report(job, &h->check[i], &r.qarbd[i]);
}

bool task_rehearse(const struct job *job)
{
	/* A takeover by the package has no other check. */
	harmful_settings_require_takeover(job);
	unit_check_require(job);
	if (!job_leaves(job))
		rehearse_qarbd(job);
	unloaded_edits_rehearse(job);
	return true;
}
