/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/ipc/server.h"
#include "qarbd/service/service.h"
#include "rules/weight.h"

static struct shm *shm;
static struct ipc_response answer;

static int open_shm(void **)
{
	shm = shm_create();
	return shm == nullptr;
}

static enum rc ask(enum ipc_type type, const char *name, uint32_t value, uint32_t lease_ms,
		   uint64_t now_ms)
{
	struct ipc_request q;

	memset(&q, 0, sizeof(q));
	q.type = type;
	(void)snprintf(q.u.weight.name, sizeof(q.u.weight.name), "%s", name);
	q.u.weight.value = value;
	q.u.weight.lease_ms = lease_ms;
	ipc_weight_answer(shm, &q, now_ms, &answer);
	return answer.rc;
}

/* The sum that the deciding process reads. */
static uint32_t published_sum(uint64_t now_ms)
{
	struct weight_table t;

	memset(&t, 0, sizeof(t));
	(void)LATEST_GET(&shm->leases, &t);
	return weight_table_sum(&t, now_ms);
}

static void a_refusal_says_why_and_publishes_nothing(void **)
{
	char name[NAME_SIZE];

	assert_int_equal(ask(IPC_WEIGHT, "two words", 1, 0, 0), RC_BADVALUE);
	assert_string_not_equal(answer.text, "");
	assert_int_equal(LATEST_COUNT(&shm->leases), 0);
	for (int i = 0; i < WEIGHTS_MAX; i++) {
		(void)snprintf(name, sizeof(name), "service-%d", i);
		assert_int_equal(ask(IPC_WEIGHT, name, 1, 0, 0), RC_OK);
	}
	assert_int_equal(ask(IPC_WEIGHT, "one-more", 1, 0, 0), RC_TOOSMALL);
	assert_non_null(strstr(answer.text, "64"));
	assert_int_equal(published_sum(0), WEIGHTS_MAX);
}

static void what_is_set_and_cleared_reaches_the_decider(void **)
{
	uint64_t count;

	assert_int_equal(ask(IPC_WEIGHT, "web", 10, 3000, 1000), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT, "db", 5, 0, 1000), RC_OK);
	assert_int_equal(published_sum(1000), 15);
	assert_int_equal(published_sum(4000), 5);
	assert_int_equal(ask(IPC_WEIGHT_CLEAR, "db", 0, 0, 1000), RC_OK);
	assert_int_equal(published_sum(1000), 10);
	count = LATEST_COUNT(&shm->leases);
	assert_int_equal(ask(IPC_WEIGHT_CLEAR, "db", 0, 0, 1000), RC_OK);
	assert_int_equal(LATEST_COUNT(&shm->leases), count);
}

static void the_list_names_what_holds(void **)
{
	assert_int_equal(ask(IPC_WEIGHT, "web", 10, 3000, 1000), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT, "gone", 7, 500, 1000), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT, "db", 5, 0, 1000), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT_LIST, "", 0, 0, 2000), RC_OK);
	assert_int_equal(answer.weights.count, 2);
	assert_int_equal(answer.weights.sum, 15);
	assert_string_equal(answer.weights.weight[0].name, "web");
	assert_int_equal(answer.weights.weight[0].left_ms, 2000);
	assert_string_equal(answer.weights.weight[1].name, "db");
	assert_true(answer.weights.weight[1].left_ms == UINT64_MAX);
}

static void a_killed_service_forgets_nothing(void **)
{
	pid_t service = fork();
	int status;

	if (service == 0)
		_exit((int)ask(IPC_WEIGHT, "web", 10, 3000, 1000));
	assert_int_equal(waitpid(service, &status, 0), service);
	assert_int_equal(status, RC_OK);
	assert_int_equal(ask(IPC_WEIGHT, "db", 5, 0, 1000), RC_OK);
	assert_int_equal(published_sum(1000), 15);
}

static void the_automatic_weight_is_listed_if_it_counts(void **)
{
	static struct bridge_record bridge = { .facts.weight = 4 };
	static struct config config;

	LATEST_PUT(&shm->bridge, &bridge);
	LATEST_PUT(&shm->config, &config);
	assert_int_equal(ask(IPC_WEIGHT, "db", 5, 0, 1000), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT_LIST, "", 0, 0, 1000), RC_OK);
	assert_int_equal(answer.weights.sum, 5);
	config.policy.workload_auto = true;
	LATEST_PUT(&shm->config, &config);
	assert_int_equal(ask(IPC_WEIGHT_LIST, "", 0, 0, 1000), RC_OK);
	assert_int_equal(answer.weights.sum, 9);
	assert_int_equal(answer.weights.count, 2);
	assert_int_equal(answer.weights.weight[1].value, 4);
	assert_false(name_is_valid(answer.weights.weight[1].name));
}

static void a_new_daemon_has_the_weights_without_a_lease(void **state)
{
	static char path[] = "/tmp/qarb-weights.XXXXXX";
	int fd = mkstemp(path);

	assert_true(dprintf(fd, "no-number\nold 1\nlarge 4294967296\n") > 0);
	assert_int_equal(close(fd), 0);
	weight_file_load(shm, path);
	assert_int_equal(published_sum(0), 1);
	assert_int_equal(ask(IPC_WEIGHT, "kept", 20, 0, 0), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT, "leased", 300, 3000, 0), RC_OK);
	assert_int_equal(ask(IPC_WEIGHT_CLEAR, "old", 0, 0, 0), RC_OK);
	assert_int_equal(open_shm(state), 0);
	weight_file_load(shm, path);
	assert_int_equal(unlink(path), 0);
	assert_int_equal(published_sum(0), 20);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup(a_refusal_says_why_and_publishes_nothing, open_shm),
		cmocka_unit_test_setup(what_is_set_and_cleared_reaches_the_decider, open_shm),
		cmocka_unit_test_setup(the_list_names_what_holds, open_shm),
		cmocka_unit_test_setup(a_killed_service_forgets_nothing, open_shm),
		cmocka_unit_test_setup(the_automatic_weight_is_listed_if_it_counts, open_shm),
		cmocka_unit_test_setup(a_new_daemon_has_the_weights_without_a_lease, open_shm),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
