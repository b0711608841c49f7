/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Rules that a test can switch off, to show that something fails without them. RULE(name) is 1
 * unless that name was selected at startup. Without -DMUTANT_ENABLE it is the constant 1, so an
 * installed program contains none of this code. The lint stage checks that with nm.
 *
 *	if (RULE(old_holders_are_awaited))
 *		value.pending = owners;
 *
 * MUTANT(name) is the inverse, for a deliberate fault that is not a missing rule.
 *
 * Names are collected at link time, so a misspelt --mutant is refused.
 */
#ifndef QARB_BASE_MUTANT_H
#define QARB_BASE_MUTANT_H

#include <stddef.h>

#ifdef MUTANT_ENABLE

/* The selected names, with commas between them, or nullptr. Not for use outside the macro. */
extern const char *mutant_selected;

/* in: name, one of those compiled in. returns: whether it is selected. */
bool mutant_is(const char *name);

/* Select faults for this process, or none with nullptr. `names` is one name, or a comma-separated
 * list for rules that prevent the same failure. The string must outlive all checks.
 * returns: false, with nothing selected, if a name does not occur in this binary. */
bool mutant_select(const char *names);

/* Is any fault selected? */
#define MUTANT_SELECTED (mutant_selected != nullptr)

/* Iterate over the names compiled in, including duplicates. Pass nullptr to begin, then the
 * previous name.  returns: the next name, or nullptr at the end. */
const char *mutant_next(const char *name);

#define MUTANT(name)                                                                               \
	(__extension__({                                                                           \
		[[gnu::section("qarb_mutants"), gnu::used]]                                        \
		static const char mutant_name_[] = #name;                                          \
		mutant_selected &&mutant_is(mutant_name_);                                         \
	}))

#else

#define MUTANT(name) (0)
#define MUTANT_SELECTED (false)

#endif

#define RULE(name) (!MUTANT(name))

#endif
