/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Selects the deliberate faults of a test build. */
#include "base/mutant.h"

#include <stddef.h>

/* Bounds of the section that MUTANT() fills; the linker provides them. Weak, because a program
 * may be linked without any faulty code. */
[[gnu::weak, gnu::visibility("hidden")]]
extern const char __start_qarb_mutants[];
[[gnu::weak, gnu::visibility("hidden")]]
extern const char __stop_qarb_mutants[];

const char *mutant_selected;

/* returns: the end of name in a comma-separated list, or nullptr if the list begins differently. */
static const char *skip_name(const char *list, const char *name)
{
	while (*name && *list == *name) {
		list++;
		name++;
	}
	return *name == '\0' && (*list == '\0' || *list == ',') ? list : nullptr;
}

bool mutant_is(const char *name)
{
	const char *p = mutant_selected;

	while (p) {
		if (skip_name(p, name))
			return true;
		while (*p && *p != ',')
			p++;
		p = *p ? p + 1 : nullptr;
	}
	return false;
}

const char *mutant_next(const char *name)
{
	const char *p = __start_qarb_mutants;

	if (name) {
		for (p = name; *p; p++)
			;
	}
	/* The linker pads between the strings. */
	while (p < __stop_qarb_mutants && !*p)
		p++;
	return p < __stop_qarb_mutants ? p : nullptr;
}

bool mutant_select(const char *names)
{
	const char *known, *end = names;

	mutant_selected = nullptr;
	if (!names)
		return true;
	do {
		const char *name = end;

		end = nullptr;
		for (known = mutant_next(nullptr); known && !end; known = mutant_next(known))
			end = skip_name(name, known);
	} while (end && *end++ == ',');
	if (!end)
		return false;
	mutant_selected = names;
	return true;
}
