/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of the heuristics: checks of what a node needs in order to be useful. */
#include <stdio.h>
#include <string.h>

#include "base/util.h"
#include "config/parser.h"
#include "model/gateway.h"
#include "rules/timing.h"

/* A run of `qarb-check gateway` that gets no answer, with time for its start. */
enum { CONFIG_GATEWAY_RUN_MS = GATEWAY_WAIT_MS + 150 };

/* A file may have a heuristic of corosync-qdevice that was converted without its longer limit for a
 * split. Such a check is known by that program's defaults. */
static uint32_t config_split_timeout_ms(const struct check_config *c)
{
	bool has_exec_times = c->interval_ms == config_keys[KEY_exec_interval].fallback &&
			      c->timeout_ms == config_keys[KEY_exec_timeout].fallback;

	if (has_exec_times && c->tko == 1)
		return config_keys[KEY_exec_sync_timeout].fallback;
	return c->timeout_ms;
}

static void config_take_check(struct config_parser *p)
{
	struct heuristics *h = &p->c->heuristics;
	struct check_config c = {};
	const char *program = config_text(p, KEY_check_program);
	uint32_t before = p->problems->count;

	if (h->count == CHECKS_MAX) {
		config_complain(p, KEY_check_program, "there must be at most %d checks",
				CHECKS_MAX);
		return;
	}
	if (!config_copy_name(c.name, p->section)) {
		config_problem(p->problems,
			       QARB "heuristics.%s = (section): the name must have at most %d "
				    "characters without blanks",
			       p->section, NAME_SIZE - 1);
		return;
	}
	c.shell = config_value(p, KEY_check_shell);
	if (program == nullptr || program[0] == 0)
		config_complain(p, KEY_check_program,
				"must be the program that the check runs, with its arguments");
	else if (!c.shell)
		config_check_program(p, KEY_check_program);
	(void)snprintf(c.program, sizeof(c.program), "%s", program != nullptr ? program : "");
	c.score = config_value(p, KEY_check_score);
	c.interval_ms = config_value(p, KEY_check_interval_ms);
	c.timeout_ms = config_value(p, KEY_check_timeout_ms);
	c.tko = config_value(p, KEY_check_tko);
	if (c.timeout_ms == 0)
		c.timeout_ms = c.interval_ms / 2;
	c.split_timeout_ms = config_split_timeout_ms(&c);
	if (c.timeout_ms > c.interval_ms)
		config_complain(p, KEY_check_timeout_ms,
				"must be at most %u (interval_ms): a run must end before the next "
				"one begins",
				c.interval_ms);
	if (p->problems->count == before)
		memcpy(&h->check[h->count++], &c, sizeof(c));
}

/* With a second fault, end_consensus decides a split when the default times would. */
static uint64_t soonest_split_ms(const struct policy *policy)
{
	if (!policy->end_consensus)
		return timing_detection_ms(policy);
	return min_u64(timing_detection_ms(policy), timing_default_detection_ms(policy, 2));
}

/* The check fails within three quarters of the time that corosync needs for a split: the interval
 * is shortened first, then tko. Nodes compare these times, so they must stay. */
static void config_fit_gateway_times(struct check_config *c, const struct policy *policy)
{
	uint64_t allowed_ms = soonest_split_ms(policy) * 3 / 4;
	uint64_t intervals_ms = allowed_ms - min_u64(allowed_ms, GATEWAY_WAIT_MS);

	while (c->tko > 1 && intervals_ms / c->tko < CONFIG_GATEWAY_RUN_MS)
		c->tko--;
	c->interval_ms = (uint32_t)min_u64(c->interval_ms, intervals_ms / c->tko);
	c->interval_ms = max_u32(c->interval_ms, CONFIG_GATEWAY_RUN_MS);
	c->timeout_ms = min_u32(c->timeout_ms, c->interval_ms);
}

/* `gateway: ADDRESS...` is short for a check with the name gateway. */
static void config_take_gateway(struct config_parser *p, const char *text)
{
	static const char command[] = "qarb-check gateway ";
	struct check_config *c = &p->c->heuristics.check[0];

	if (text[strspn(text, " ,")] == 0 ||
	    text[strspn(text, LETTERS_AND_DIGITS ".:%_- ,")] != 0 || text[0] == '-' ||
	    strstr(text, " -") != nullptr || strstr(text, ",-") != nullptr) {
		config_complain(p, KEY_gateway,
				"must be auto, or names or addresses, separated by commas: one of "
				"them must answer a ping");
		return;
	}
	if ((size_t)snprintf(c->program, sizeof(c->program), "%s%s", command, text) >=
	    sizeof(c->program)) {
		config_complain(p, KEY_gateway, "must have at most %zu characters",
				sizeof(c->program) - sizeof(command));
		return;
	}
	for (char *comma = strchr(c->program, ','); comma != nullptr; comma = strchr(comma, ','))
		*comma = ' ';
	(void)snprintf(c->name, sizeof(c->name), "gateway");
	c->score = config_keys[KEY_check_score].fallback;
	c->interval_ms = config_keys[KEY_check_interval_ms].fallback;
	c->timeout_ms = c->interval_ms / 2;
	c->tko = config_keys[KEY_check_tko].fallback;
	if (strcmp(text, GATEWAY_AUTO) == 0)
		config_fit_gateway_times(c, &p->c->policy);
	c->split_timeout_ms = c->timeout_ms;
	p->c->heuristics.count = 1;
}

void config_take_fitness(struct config_parser *p)
{
	struct heuristics *h = &p->c->heuristics;
	const char *gateway = config_text(p, KEY_gateway);
	uint32_t before = p->problems->count;
	uint32_t sum = 0;
	uint32_t at = 0;

	if (gateway != nullptr)
		config_take_gateway(p, gateway);
	while (config_next_section(p, QARB "heuristics.", &at)) {
		if (gateway != nullptr && strcmp(p->section, "gateway") == 0)
			config_complain(p, KEY_gateway,
					"remove this key or the section heuristics.gateway: both "
					"define a check with that name");
		else
			config_take_check(p);
	}
	if (policy_suits_qdevice(&p->c->policy))
		config_take_execs(p);
	config_sort(h->check, h->count, sizeof(h->check[0]));
	for (uint32_t i = 0; i < h->count; i++) {
		sum += h->check[i].score;
		p->c->policy.fitness_only_ranks |= check_is_exec(&h->check[i]);
	}
	h->holder_stays = gateway != nullptr && h->count == 1;
	h->min_score = config_value(p, KEY_min_score);
	/* If a check was refused, the sum is not known. */
	if (h->min_score > sum && p->problems->count == before)
		config_complain(
			p, KEY_min_score,
			"must be at most %u, the sum of all scores: otherwise no node is ever fit",
			sum);
	/* For corosync-qdevice, a node has passed only if all its heuristics have. */
	if (h->min_score == 0)
		h->min_score = p->c->policy.fitness_only_ranks ? sum : (sum + 1) / 2;
}
