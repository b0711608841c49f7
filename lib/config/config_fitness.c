/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys about heuristics, checks of what a node needs to be useful. */
#include <stdio.h>
#include <string.h>

#include "sys/argwords.h"
#include "config/config_check.h"

#define HEURISTICS QARB "heuristics."

enum {
	FITNESS_SCORE_MAX = 1000000,
	FITNESS_INTERVAL_DEFAULT = 2000,
	FITNESS_INTERVAL_MIN = 100,
	FITNESS_TKO_DEFAULT = 3,
	FITNESS_TKO_MAX = 1000,
};

static const char *config_check_key_of(char *key, size_t size, const char *name, const char *last)
{
	(void)snprintf(key, size, HEURISTICS "%s.%s", name, last);
	return key;
}

/* The program is run without a shell. returns: why it cannot be run; NULL: it can. */
static const char *config_program_fault(const char *text)
{
	char room[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1];
	const char *why = argwords_split(text, room, sizeof(room), word);

	if (why == NULL && word[0][0] != '/' && strchr(word[0], '/') != NULL)
		why = "the program has a relative path";
	return why;
}

void config_take_hook(struct config_parser *p)
{
	const char *text = config_find(p->items, QARB "on_arbiter");
	const char *why = text != NULL ? config_program_fault(text) : NULL;

	if (why != NULL)
		config_problem(p->problems,
			       QARB "on_arbiter = %s: allowed is a program by a path that begins "
				    "with /, or by its name alone, with its arguments: %s",
			       text, why);
}

void config_hook(const struct config_items *items, struct config_hook *hook)
{
	const char *text = config_find(items, QARB "on_arbiter");

	memset(hook, 0, sizeof(*hook));
	(void)snprintf(hook->program, sizeof(hook->program), "%s", text != NULL ? text : "");
}

/* returns: whether it is a command line that can be run. */
static bool config_take_program(struct config_parser *p, struct check_config *c, const char *key,
				const char *text)
{
	const char *why;

	if (text == NULL || text[0] == 0) {
		config_problem(p->problems,
			       "%s = (not given): allowed is a program with its arguments: it is "
			       "what the check runs",
			       key);
		return false;
	}
	(void)snprintf(c->program, sizeof(c->program), "%s", text);
	if (c->shell)
		return true;
	why = config_program_fault(text);
	if (why == NULL)
		return true;
	config_problem(p->problems,
		       "%s = %s: allowed is a program by a path that begins with /, or by its name "
		       "alone, with its arguments: %s",
		       key, text, why);
	return false;
}

static void config_take_check(struct config_parser *p, const char *name)
{
	struct heuristics *h = &p->c->heuristics;
	struct check_config *c = &h->check[h->count];
	char key[CONFIG_KEY_SIZE + 96];
	uint32_t before = p->problems->count;

	(void)config_check_key_of(key, sizeof(key), name, "program");
	if (h->count == CHECKS_MAX) {
		config_problem(p->problems, "%s = %s: allowed are %d checks", key,
			       config_find(p->items, key), CHECKS_MAX);
		return;
	}
	memset(c, 0, sizeof(*c));
	if (!config_copy_name(c->name, sizeof(c->name), name)) {
		config_problem(p->problems,
			       HEURISTICS "%s = (section): allowed is a name of up to %d "
					  "characters without blanks",
			       name, NAME_SIZE - 1);
		return;
	}
	c->shell = config_get_word(p, config_check_key_of(key, sizeof(key), name, "shell"),
				   "no|yes", 0, "whether sh runs the program") == 1;
	(void)config_check_key_of(key, sizeof(key), name, "program");
	(void)config_take_program(p, c, key, config_find(p->items, key));
	c->score = config_get_number(p, config_check_key_of(key, sizeof(key), name, "score"), 1,
				     FITNESS_SCORE_MAX, 1, "what the node loses with this check");
	c->interval_ms = config_get_number(
		p, config_check_key_of(key, sizeof(key), name, "interval_ms"), FITNESS_INTERVAL_MIN,
		CONFIG_MS_MAX, FITNESS_INTERVAL_DEFAULT, "milliseconds from run to run");
	c->timeout_ms = config_get_number(p,
					  config_check_key_of(key, sizeof(key), name, "timeout_ms"),
					  1, c->interval_ms, c->interval_ms / 2,
					  "milliseconds, and no more than interval_ms: a run ends "
					  "before the next one begins");
	c->tko = config_get_number(p, config_check_key_of(key, sizeof(key), name, "tko"), 1,
				   FITNESS_TKO_MAX, FITNESS_TKO_DEFAULT,
				   "failures in a row until the score is lost");
	if (p->problems->count == before)
		h->count++;
}

/* The addresses of `gateway: ADDRESS...`, a short form for a section of its own. */
static void config_take_gateway(struct config_parser *p)
{
	const char *text = config_find(p->items, QARB "gateway");
	struct heuristics *h = &p->c->heuristics;
	struct check_config *c = &h->check[h->count];

	if (text == NULL)
		return;
	if (text[strspn(text, " ,")] == 0 ||
	    text[strspn(text, "0123456789abcdefghijklmnopqrstuvwxyz"
			      "ABCDEFGHIJKLMNOPQRSTUVWXYZ.:_- ,")] != 0 ||
	    text[0] == '-' || strstr(text, " -") != NULL || strstr(text, ",-") != NULL) {
		config_problem(p->problems,
			       QARB "gateway = %s: must be names or addresses, separated by "
				    "commas: one of them must answer a ping",
			       text);
		return;
	}
	memset(c, 0, sizeof(*c));
	(void)snprintf(c->name, sizeof(c->name), "gateway");
	if ((size_t)snprintf(c->program, sizeof(c->program), "qarb-check gateway %s", text) >=
	    sizeof(c->program)) {
		config_problem(p->problems, QARB "gateway = %s: allowed are %d characters", text,
			       CHECK_PROGRAM_SIZE - 1 - (int)sizeof("qarb-check gateway"));
		return;
	}
	for (char *comma = strchr(c->program, ','); comma != NULL; comma = strchr(comma, ','))
		*comma = ' ';
	c->score = 1;
	c->interval_ms = FITNESS_INTERVAL_DEFAULT;
	c->timeout_ms = FITNESS_INTERVAL_DEFAULT / 2;
	c->tko = FITNESS_TKO_DEFAULT;
	h->count++;
}

/* Sort the checks, so that their order is the same on all nodes. */
static void config_sort_checks(struct heuristics *h)
{
	for (uint32_t i = 1; i < h->count; i++) {
		for (uint32_t j = i; j > 0 && strcmp(h->check[j - 1].name, h->check[j].name) > 0;
		     j--) {
			struct check_config swap = h->check[j];

			h->check[j] = h->check[j - 1];
			h->check[j - 1] = swap;
		}
	}
}

void config_take_fitness(struct config_parser *p)
{
	struct heuristics *h = &p->c->heuristics;
	char name[CONFIG_KEY_SIZE];
	uint32_t before = p->problems->count;
	uint32_t sum = 0;
	uint32_t at = 0;

	config_take_gateway(p);
	while (config_next_name(p->items, HEURISTICS, &at, name, sizeof(name))) {
		char key[CONFIG_KEY_SIZE + 64];

		(void)snprintf(key, sizeof(key), HEURISTICS "%s", name);
		/* This is min_score, or a key in the place of a name, which
		 * config_check_keys() refused. */
		if (config_find(p->items, key) != NULL)
			continue;
		if (strcmp(name, "gateway") == 0 && config_find(p->items, QARB "gateway") != NULL)
			config_problem(p->problems,
				       QARB "gateway = %s: leave it out, or heuristics.gateway: "
					    "both make a check of that name",
				       config_find(p->items, QARB "gateway"));
		else
			config_take_check(p, name);
	}
	config_sort_checks(h);
	for (uint32_t i = 0; i < h->count; i++)
		sum += h->check[i].score;
	/* If a check was refused, the sum is not known. */
	h->min_score = config_get_number(p, HEURISTICS "min_score", 0,
					 p->problems->count == before ? sum : UINT32_MAX, 0,
					 "at most the sum of all scores, else no node is ever fit; "
					 "0 is half of it, rounded up");
	if (h->min_score == 0)
		h->min_score = (sum + 1) / 2;
}
