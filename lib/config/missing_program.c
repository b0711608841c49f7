/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/missing_program.h"

#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "sys/argwords.h"
#include "config/config_check.h"
#include "sys/checkrun.h"

static bool missing_program_found(const char *program)
{
	const char *at = CHECKRUN_PATH;

	if (program[0] == '/')
		return access(program, X_OK) == 0;
	while (at != NULL) {
		char path[PATH_MAX];

		(void)snprintf(path, sizeof(path), "%.*s/%s", (int)strcspn(at, ":"), at, program);
		if (access(path, X_OK) == 0)
			return true;
		at = strchr(at, ':');
		at = at != NULL ? at + 1 : NULL;
	}
	return false;
}

void missing_program_warn(const struct config *c, struct config_problems *warnings)
{
	for (uint32_t i = 0; i < c->heuristics.count; i++) {
		const struct check_config *k = &c->heuristics.check[i];
		char room[CHECK_PROGRAM_SIZE];
		char *word[ARGWORDS_MAX + 1];

		if (k->shell || argwords_split(k->program, room, sizeof(room), word) != NULL ||
		    missing_program_found(word[0]))
			continue;
		config_problem(warnings,
			       QARB "heuristics.%s.program = %s: cannot be run on this node: the "
				    "check fails here",
			       k->name, word[0]);
	}
}

void missing_program_warn_hook(const struct config_hook *hook, struct config_problems *warnings)
{
	char room[CHECK_PROGRAM_SIZE];
	char *word[ARGWORDS_MAX + 1];

	if (hook->program[0] == 0 ||
	    argwords_split(hook->program, room, sizeof(room), word) != NULL ||
	    missing_program_found(word[0]))
		return;
	config_problem(warnings,
		       QARB "on_arbiter = %s: cannot be run on this node: nothing happens here "
			    "when an arbiter is lost",
		       word[0]);
}
