/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What qarbd takes from the reports of the fence bridge. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "qarbd/service/ipc/server.h"
#include "wire/evictwire.h"

static struct shm *shm;

void __wrap_ipc_server_reply(qb_ipcs_connection_t *c, int32_t id, uint8_t *body, size_t size);

void __wrap_ipc_server_reply(qb_ipcs_connection_t *, int32_t, uint8_t *, size_t)
{
}

/* returns: the facts that the decider then reads. */
static struct bridge_facts report(const struct evict_sync *s)
{
	static struct bridge_record record;
	static uint8_t bytes[EVICTWIRE_SIZE];
	static max_align_t connection;

	ipc_bridge_sync((qb_ipcs_connection_t *)&connection, bytes,
			evictwire_encode_sync(s, bytes, sizeof(bytes)), true);
	assert_true(LATEST_GET(&shm->bridge, &record) != 0);
	return record.facts;
}

/* It would show a primary without a weight. */
static void a_bridge_that_knows_no_node_yet_reports_no_facts(void **)
{
	static struct evict_sync s = { .facts.known = true };
	static qb_loop_t *loop;

	shm = shm_create();
	loop = qb_loop_create();
	assert_int_equal(ipc_bridge_open(shm, loop), RC_OK);
	assert_false(report(&s).known);
	s.facts.count = 1;
	s.facts.node[0].node_id = 1;
	assert_true(report(&s).known);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_bridge_that_knows_no_node_yet_reports_no_facts),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
