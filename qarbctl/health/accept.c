/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/health/accept.h"

#include <string.h>

#include "model/config_key.h"
#include "qarbctl/health/healthfile.h"
#include "qarbctl/shared/ctl.h"

#define SEPARATORS ", \t"

static bool added[PROBLEM_COUNT];

bool accept_list_has(const char *list, const char *code)
{
	while (list != NULL && list[0] != 0) {
		size_t length = strcspn(list, SEPARATORS);

		if (length == strlen(code) && strncmp(list, code, length) == 0)
			return true;
		list += length;
		list += strspn(list, SEPARATORS);
	}
	return false;
}

void accept_require_valid(const char *source, const char *list)
{
	for (list += strspn(list, SEPARATORS); list[0] != 0; list += strspn(list, SEPARATORS)) {
		int length = (int)strcspn(list, SEPARATORS);
		const char *code = status_text("%.*s", length, list);
		enum problem_id id = problem_find(code);

		if (id == PROBLEM_NO_QUORUM || strcmp(code, "no-quorum") == 0)
			COMMAND_FAIL(COMMAND_USAGE, "%s: a lost quorum cannot be accepted", source);
		if (id == PROBLEM_NONE)
			COMMAND_FAIL(COMMAND_USAGE,
				     "%s: no problem has the code '%s': 'qarbctl health "
				     "--output-as=json' shows the codes",
				     source, code);
		list += length;
	}
}

void accept_add(const char *list)
{
	for (enum problem_id id = 0; id < PROBLEM_COUNT; id++)
		if (accept_list_has(list, problem_types[id].code))
			added[id] = true;
}

bool accept_covers(enum problem_id id)
{
	const struct config_items *items = health_file()->items;
	const char *list = items != NULL ? config_find(items, config_keys[KEY_accept].name) : NULL;

	return added[id] || accept_list_has(list, problem_types[id].code);
}
