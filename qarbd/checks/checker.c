/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/checks/checker.h"

#include <errno.h>
#include <string.h>
#include <sys/wait.h>

#include "base/util.h"
#include "sys/clock.h"
#include "qarbd/shared/log.h"

enum { CHECKER_SOON_MS = 5 };

static void checker_log_change(const struct check_state *s)
{
	char what[96];

	checkrun_describe(&s->last, what, sizeof(what));
	if (s->passes)
		log_notice("check=%s passes again and regains its score of %u", s->name, s->score);
	else
		log_warning("check=%s fails and loses its score of %u: %s%s%s", s->name, s->score,
			    what, s->last.output[0] != 0 ? ": " : "", s->last.output);
}

static void checker_publish(struct checker *c)
{
	struct fitness f;

	/* No checks are configured: the process only runs for on_arbiter. */
	if (c->now.count == 0 && LATEST_COUNT(&c->m->fitness) == 0)
		return;
	LATEST_PUT(&c->m->checks, &c->states);
	fitness_compute(&c->now, &c->states, &f);
	if (LATEST_COUNT(&c->m->fitness) != 0 && memcmp(&f, &c->published, sizeof(f)) == 0)
		return;
	/* Log nothing until every check has a first result, because that result may change the
	 * verdict. */
	if (f.known && (f.fit != c->published.fit || !c->published.known) && f.count != 0) {
		if (!f.fit)
			log_warning("this node is not fit: score=%u of %u, minimum %u", f.score,
				    f.score_max, f.min_score);
		else if (c->published.known)
			log_notice("this node is fit again: score=%u of %u", f.score, f.score_max);
	}
	c->published = f;
	LATEST_PUT(&c->m->fitness, &f);
	shm_wake(c->m, PROC_DECIDER);
}

static void checker_record(struct checker *c, uint32_t i, const struct check_outcome *o,
			   uint64_t now_ms)
{
	if (fitness_take(&c->states.check[i], &c->now.check[i], o, now_ms))
		checker_log_change(&c->states.check[i]);
}

/* returns: ms until the check is due again. */
static uint32_t checker_start_check(struct checker *c, uint32_t i, uint64_t now_ms)
{
	struct check_outcome o = { .result = CHECK_NOT_STARTED };

	/* The previous run is about to finish or time out. */
	if (c->run[i].pid != 0 && !c->run[i].outcome_taken)
		return CHECKER_SOON_MS;
	if (c->run[i].pid != 0) {
		/* A run that cannot be killed counts as another failure. */
		o = (struct check_outcome){
			.result = CHECK_LATE,
			.took_ms = c->now.check[i].timeout_ms,
			.output = "the previous run was killed, but has not ended yet"
		};
		checker_record(c, i, &o, now_ms);
	} else if (!checkrun_start(&c->now.check[i], NULL, &c->run[i])) {
		o.code = errno;
		checker_record(c, i, &o, now_ms);
	}
	return c->now.check[i].interval_ms;
}

void checker_round(struct checker *c, uint64_t now_ms)
{
	struct check_outcome o;

	for (uint32_t i = 0; i < c->now.count; i++) {
		while (c->run[i].pid != 0 && checkrun_take(&c->run[i], &o))
			checker_record(c, i, &o, now_ms);
		if (now_ms < c->due_ms[i])
			continue;
		/* If this process was paused, skip the runs that it missed. */
		c->due_ms[i] = now_ms + checker_start_check(c, i, now_ms);
	}
	checker_publish(c);
}

uint64_t checker_due_ms(const struct checker *c)
{
	uint64_t due_ms = UINT64_MAX;

	for (uint32_t i = 0; i < c->now.count; i++)
		due_ms = min_u64(due_ms, c->due_ms[i]);
	return due_ms;
}

/* returns: whether both run the same program; scores and times may differ. */
static bool checker_same_program(const struct check_config *a, const struct check_config *b)
{
	return strcmp(a->name, b->name) == 0 && strcmp(a->program, b->program) == 0 &&
	       a->shell == b->shell;
}

void checker_take(struct checker *c, const struct heuristics *next, uint64_t now_ms)
{
	struct checker old = *c;

	memset(&c->states, 0, sizeof(c->states));
	memset(c->run, 0, sizeof(c->run));
	memset(c->due_ms, 0, sizeof(c->due_ms));
	c->now = *next;
	c->states.count = next->count;
	for (uint32_t i = 0; i < next->count; i++) {
		fitness_begin(&c->states.check[i], &next->check[i]);
		c->due_ms[i] = now_ms;
		for (uint32_t k = 0; k < old.now.count; k++) {
			if (!checker_same_program(&next->check[i], &old.now.check[k]))
				continue;
			c->states.check[i] = old.states.check[k];
			c->states.check[i].score = next->check[i].score;
			c->run[i] = old.run[k];
			old.run[k].pid = 0;
			if (old.due_ms[k] < now_ms + next->check[i].interval_ms)
				c->due_ms[i] = old.due_ms[k];
		}
	}
	for (uint32_t k = 0; k < old.now.count; k++)
		checkrun_drop(&old.run[k]);
}

static void checker_update_config(struct checker *c)
{
	struct config config;

	if (LATEST_TAKE(&c->m->config, c->config_count, &config) &&
	    memcmp(&c->now, &config.heuristics, sizeof(config.heuristics)) != 0)
		checker_take(c, &config.heuristics, clock_now_ms());
}

/* Keep the previous process's results for unchanged checks, so that they need not pass again. */
static void checker_inherit(struct checker *c)
{
	struct check_states previous;

	if (LATEST_GET(&c->m->fitness, &c->published) == 0 ||
	    LATEST_GET(&c->m->checks, &previous) == 0)
		return;
	for (uint32_t i = 0; i < c->states.count; i++)
		for (uint32_t k = 0; k < previous.count; k++)
			if (strcmp(c->states.check[i].name, previous.check[k].name) == 0)
				c->states.check[i] = previous.check[k];
}

static void checker_wait(const struct checker *c, const struct arbhook *h)
{
	struct pollfd p[3 + CHECKS_MAX] = {
		{ .fd = c->m->wake_fd[PROC_CHECKS], .events = POLLIN },
		{ .fd = c->m->life_fd, .events = POLLIN },
		{ .fd = h->run.pid != 0 ? h->run.fd : -1, .events = POLLIN },
	};

	for (uint32_t i = 0; i < CHECKS_MAX; i++)
		p[3 + i] = (struct pollfd){ c->run[i].pid != 0 ? c->run[i].fd : -1, POLLIN, 0 };
	shm_wait(p, ARRAY_SIZE(p), min_u64(checker_due_ms(c), arbhook_due_ms(h)));
}

void checker_run(struct shm *m)
{
	struct checker c = { .m = m };
	struct arbhook h;

	arbhook_open(&h, m);
	checker_update_config(&c);
	checker_inherit(&c);
	while (!shm_must_end(m)) {
		checker_update_config(&c);
		checker_round(&c, clock_now_ms());
		arbhook_round(&h, clock_now_ms());
		checker_wait(&c, &h);
		/* Reap the runners of checks that a reload has removed. */
		while (waitpid(-1, NULL, WNOHANG) > 0)
			;
	}
	/* Running checks need no cleanup: each runner kills its check when this process exits. */
}
