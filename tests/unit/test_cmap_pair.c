/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a pair with a qnetd stores about sbd. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "qarbd/service/service.h"

static char stored[NAME_SIZE]; /* empty: there is no file */
static uint32_t writes;

enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *line);

enum rc __wrap_statefile_read(const char *, const char *name, char *line, size_t size)
{
	assert_string_equal(name, "peer");
	(void)snprintf(line, size, "%s", stored);
	return stored[0] != 0 ? RC_OK : RC_NOTFOUND;
}

enum rc __wrap_statefile_write(const char *, const char *name, const char *line)
{
	assert_string_equal(name, "peer");
	(void)snprintf(stored, sizeof(stored), "%s", line);
	writes++;
	return RC_OK;
}

static struct shm m;
static struct cmap_pair map;

/* returns: the pact that the decider gets. */
static uint32_t boot(void)
{
	map = (struct cmap_pair){};
	atomic_store(&m.sbd_pact, SBD_PACT_NONE);
	cmap_pair_recall(&map, &m);
	(void)cmap_pair_follow(&map, &m);
	return atomic_load(&m.sbd_pact);
}

static void other_words_are_no_pact_and_stay(void **)
{
	static const char *const words[] = { "current", "", "older", "sbd?" };

	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		(void)snprintf(stored, sizeof(stored), "%s", words[i]);
		assert_int_equal(boot(), SBD_PACT_NONE);
	}
	assert_int_equal(writes, 0);
}

static void each_pact_outlasts_a_boot(void **)
{
	static const enum sbd_pact pacts[] = { SBD_PACT_BOUND, SBD_PACT_AGREED, SBD_PACT_NONE };

	for (size_t i = 0; i < ARRAY_SIZE(pacts); i++) {
		atomic_store(&m.sbd_pact, pacts[i]);
		(void)cmap_pair_follow(&map, &m);
		assert_int_equal(boot(), pacts[i]);
	}
	assert_string_equal(stored, "current");
	assert_int_equal(writes, ARRAY_SIZE(pacts));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(other_words_are_no_pact_and_stay),
		cmocka_unit_test(each_pact_outlasts_a_boot),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
