/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "rules/fitness.h"

#include <string.h>

#include "base/util.h"

uint32_t fitness_run_ms(const struct heuristics *h)
{
	uint32_t run_ms = 0;

	for (uint32_t i = 0; i < h->count; i++)
		run_ms = max_u32(run_ms, h->check[i].split_timeout_ms);
	return run_ms;
}

void fitness_begin(struct check_state *s, const struct check_config *c)
{
	memset(s, 0, sizeof(*s));
	memcpy(s->name, c->name, sizeof(s->name));
	s->score = c->score;
	s->passes = true;
}

bool fitness_take(struct check_state *s, const struct check_config *c,
		  const struct check_outcome *outcome, uint64_t now_ms)
{
	bool passed = outcome->result == CHECK_PASSED;

	s->last = *outcome;
	s->ended_ms = now_ms;
	s->runs++;
	s->failures += passed ? 0 : 1;
	if (passed == s->passes) {
		s->row = 0;
		return false;
	}
	s->row++;
	if (s->runs > 1 && s->row < c->tko)
		return false;
	s->passes = passed;
	s->row = 0;
	return true;
}

void fitness_compute(const struct heuristics *h, const struct check_states *s, struct fitness *f)
{
	memset(f, 0, sizeof(*f));
	f->count = h->count;
	f->min_score = h->min_score;
	f->known = true;
	f->holder_stays = h->holder_stays;
	f->run_ms = fitness_run_ms(h);
	for (uint32_t i = 0; i < h->count && i < s->count; i++) {
		const struct check_config *c = &h->check[i];

		f->score_max += c->score;
		if (s->check[i].passes)
			f->score += c->score;
		if (s->check[i].runs == 0)
			f->known = false;
		/* One node may have started its last run just before the failure, another node
		 * just after it. */
		if (c->interval_ms + c->timeout_ms > f->spread_ms)
			f->spread_ms = c->interval_ms + c->timeout_ms;
	}
	f->fit = f->score >= f->min_score;
}
