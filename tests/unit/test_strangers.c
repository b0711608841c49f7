/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Who withholds its vote beside a member that uses another arbiter. This node is node 1. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/corosync/strangers.h"

enum device { NO_DEVICE, SILENT_DEVICE, VOTING_DEVICE };

static char dir[] = "/tmp/qarb-strangers.XXXXXX";
static const struct members both = { .count = 2, .node_id = { 1, 2 } };
static const struct members alone = { .count = 1, .node_id = { 1 } };
static struct config config;
static struct strangers s;
static struct shm *m;

static void ring(uint64_t seq, const struct members *members, enum device peer)
{
	struct voter_report r = { .ring = { .node_id = 1, .seq = seq }, .members = *members };

	r.peer_registered[0] = r.peer_casts[0] = true;
	r.peer_registered[1] = peer != NO_DEVICE;
	r.peer_casts[1] = peer == VOTING_DEVICE;
	LATEST_PUT(&m->voter, &r);
	(void)strangers_watch(&s);
}

static void echoes(int count)
{
	while (count-- > 0)
		strangers_take_echo(&s);
}

/* A new daemon. in: qnetd, its address, or nullptr for a witness. */
static void start(const char *qnetd)
{
	memset(&m->strangers, 0, sizeof(m->strangers));
	atomic_store(&m->withholds_vote, false);
	config = (struct config){ .own_node_id = 1, .policy.arbiter_count = 1 };
	config.policy.qnetd = qnetd != nullptr;
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device), "%s",
		       qnetd != nullptr ? qnetd : "witness:w");
	strangers_init(&s, m, &config, dir);
	strangers_configure(&s, &config);
	strangers_take_group(&s, &alone);
}

static bool withholds(void)
{
	return atomic_load(&m->withholds_vote);
}

static int forget_mark(void **)
{
	char path[sizeof(dir) + sizeof("/superseded")];

	(void)snprintf(path, sizeof(path), "%s/superseded", dir);
	(void)unlink(path);
	return 0;
}

static void a_node_with_a_qnetd_yields_to_a_slot_also_after_a_boot(void **)
{
	start("qnetd:a:5403");
	strangers_take_group(&s, &both);
	strangers_take_hello(&s, 2, false);
	assert_false(withholds());
	strangers_take_hello(&s, 2, true);
	assert_true(withholds() && s.owes_notice && strangers_own_notice(&s).yields);
	strangers_take_group(&s, &alone);
	assert_true(withholds());
	start("qnetd:a:5403");
	assert_true(withholds());
	/* It gets the present file, and is later moved back. */
	start(nullptr);
	assert_false(withholds());
	start("qnetd:a:5403");
	assert_false(withholds());
}

/* The peer may just have got a new address of the same qnetd, or a wrong one. */
static void no_node_yields_to_another_qnetd(void **)
{
	start("qnetd:a:5403");
	strangers_take_notice(&s, 2, &(struct qnetd_notice){});
	assert_false(withholds());
	assert_int_equal(s.known.differing.count, 0);
	strangers_take_hello(&s, 2, true);
	assert_true(withholds());
	strangers_take_notice(&s, 2, &(struct qnetd_notice){});
	assert_false(withholds());
	start("qnetd:a:5403");
	assert_false(withholds());
}

static void corosync_qdevice_costs_the_vote_until_it_is_stopped(void **)
{
	start(nullptr);
	ring(4, &alone, NO_DEVICE);
	ring(8, &both, SILENT_DEVICE);
	echoes(100);
	assert_false(withholds());
	ring(8, &both, VOTING_DEVICE);
	echoes(4);
	assert_false(withholds());
	echoes(1);
	assert_true(withholds());
	/* A split, a restart of the service process, and a qnetd that is away change nothing. */
	ring(12, &alone, NO_DEVICE);
	strangers_init(&s, m, &config, dir);
	ring(16, &both, NO_DEVICE);
	ring(16, &both, SILENT_DEVICE);
	assert_true(withholds());
	ring(16, &both, NO_DEVICE);
	assert_false(withholds());
}

static void a_qarbd_with_a_qnetd_costs_the_vote_unless_it_yields(void **)
{
	start(nullptr);
	strangers_take_group(&s, &both);
	ring(4, &both, VOTING_DEVICE);
	strangers_take_pair_hello(&s, 2);
	echoes(5);
	assert_true(withholds());
	strangers_take_notice(&s, 2, &(struct qnetd_notice){ .yields = true });
	echoes(100);
	assert_false(withholds());
	strangers_take_notice(&s, 2, &(struct qnetd_notice){ .yields = false });
	echoes(5);
	assert_true(withholds());
	strangers_take_hello(&s, 2, true);
	echoes(100);
	assert_false(withholds());
}

static void the_yes_of_a_qarbd_that_has_died_is_no_stranger(void **)
{
	start(nullptr);
	ring(4, &both, VOTING_DEVICE);
	echoes(45);
	assert_false(withholds());
	strangers_take_group(&s, &both);
	strangers_take_group(&s, &alone);
	echoes(100);
	assert_false(withholds());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_teardown(a_node_with_a_qnetd_yields_to_a_slot_also_after_a_boot,
					  forget_mark),
		cmocka_unit_test_teardown(no_node_yields_to_another_qnetd, forget_mark),
		cmocka_unit_test(corosync_qdevice_costs_the_vote_until_it_is_stopped),
		cmocka_unit_test(a_qarbd_with_a_qnetd_costs_the_vote_unless_it_yields),
		cmocka_unit_test(the_yes_of_a_qarbd_that_has_died_is_no_stranger),
	};
	int failed;

	m = shm_create();
	if (m == nullptr || mkdtemp(dir) == nullptr)
		return 1;
	failed = cmocka_run_group_tests(tests, nullptr, nullptr);
	return rmdir(dir) == 0 ? failed : 1;
}
