/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When a node of a pair records that its peer may have newer data. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "model/weight.h"
#include "qarbd/service/service.h"

static char stored[NAME_SIZE]; /* empty: there is no file */
static uint32_t writes;

enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *line);
int __wrap_unlink(const char *path);

enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size)
{
	(void)dir, (void)name;
	(void)snprintf(line, size, "%s", stored);
	return stored[0] != 0 ? RC_OK : RC_NOTFOUND;
}

enum rc __wrap_statefile_write(const char *, const char *name, const char *line)
{
	assert_string_equal(name, "awaited-primary");
	(void)snprintf(stored, sizeof(stored), "%s", line);
	writes++;
	return RC_OK;
}

int __wrap_unlink(const char *path)
{
	assert_string_equal(path, "/var/lib/qarb/awaited-primary");
	stored[0] = 0;
	return 0;
}

/* This is node 7, and its peer is node 3. */
struct moment {
	bool qnetd, primary, alone;
	bool lost, undecided; /* the split */
	const char *before, *after;
};

static void play(const struct moment *c)
{
	static struct shm m;
	static struct config config = { .own_node_id = 7 };
	struct voter_report voter = { .ring.seq = 8, .quorate = true };
	struct publication publication = { .answer = c->lost ? ANSWER_NO : ANSWER_YES,
					   .ring.seq = c->undecided ? 4 : 8 };
	struct bridge_record bridge = { .facts.weight = c->primary ? WEIGHT_PROMOTED : 1 };

	config.policy.qnetd = c->qnetd;
	assert_true(members_add(&voter.members, 7));
	assert_true(c->alone || members_add(&voter.members, 3));
	LATEST_PUT(&m.config, &config);
	LATEST_PUT(&m.voter, &voter);
	LATEST_PUT(&m.publication, &publication);
	LATEST_PUT(&m.bridge, &bridge);
	(void)snprintf(stored, sizeof(stored), "%s", c->before);
	writes = 0;
	awaited_primary_follow(&m);
	awaited_primary_follow(&m);
	assert_string_equal(stored, c->after);
	assert_true(writes <= 1);
}

static void only_with_a_qnetd_each_node_records_its_peer(void **)
{
	static const struct moment cases[] = {
		{ .qnetd = true, .before = "", .after = "3" },
		{ .qnetd = true, .before = "7", .after = "3" },
		{ .qnetd = true, .primary = true, .before = "", .after = "3" },
		/* A stop of the whole cluster demotes the primary. A witness knows who served. */
		{ .before = "", .after = "" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		play(&cases[i]);
}

static void only_a_primary_that_has_the_vote_removes_the_record(void **)
{
	static const struct moment cases[] = {
		{ .primary = true, .before = "3", .after = "" },
		{ .qnetd = true, .alone = true, .primary = true, .before = "3", .after = "" },
		{ .qnetd = true, .alone = true, .before = "3", .after = "3" },
		{ .alone = true, .primary = true, .lost = true, .before = "3", .after = "3" },
		{ .alone = true, .primary = true, .undecided = true, .before = "3", .after = "3" },
	};

	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		play(&cases[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_with_a_qnetd_each_node_records_its_peer),
		cmocka_unit_test(only_a_primary_that_has_the_vote_removes_the_record),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
