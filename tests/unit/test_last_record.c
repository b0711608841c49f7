/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The thread for files keeps the record of the last node as the decider orders, on a mock disk. */
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "qarbd/service/service.h"
#include "sys/smallfile.h"

enum { PATIENCE_MS = 30000 };

static _Atomic bool is_stored = true, is_outdated, is_read_only;
static _Atomic uint32_t refusals;
static struct shm *m;

enum rc __wrap_statefile_read(const char *dir, const char *name, char *line, size_t size);
enum rc __wrap_statefile_write(const char *dir, const char *name, const char *text);
enum rc __wrap_statefile_remove(const char *dir, const char *name);

static _Atomic bool *file_of(const char *name)
{
	return strcmp(name, OLD_DATA_FILE) == 0 ? &is_outdated : &is_stored;
}

enum rc __wrap_statefile_read(const char *, const char *name, char *, size_t)
{
	return *file_of(name) ? RC_OK : RC_AGAIN;
}

static enum rc store(const char *name, bool present)
{
	if (is_read_only) {
		refusals++;
		return RC_AGAIN;
	}
	*file_of(name) = present;
	return RC_OK;
}

enum rc __wrap_statefile_write(const char *, const char *name, const char *)
{
	return store(name, true);
}

enum rc __wrap_statefile_remove(const char *, const char *name)
{
	return store(name, false);
}

#define AWAIT(condition)                                                                           \
	for (int ms = 0; !(condition); ms++)                                                       \
	assert_true(ms < PATIENCE_MS && poll(nullptr, 0, 1) == 0)

static void order(enum record_order record)
{
	shm_order_record(m, &m->last_node, record);
}

static void the_record_is_known_before_the_decider_starts(void **)
{
	m = shm_create();
	assert_int_equal(saved_cib_start(m), RC_OK);
	AWAIT(LATEST_COUNT(&m->fences_first_reason) != 0);
	assert_true(m->last_node.is_stored);
}

static void each_order_is_stored_and_then_reported(void **)
{
	order(RECORD_REMOVE);
	AWAIT(!m->last_node.is_stored);
	assert_false(is_stored);
	order(RECORD_WRITE);
	AWAIT(m->last_node.is_stored);
	assert_true(is_stored);
}

static void a_record_counts_until_its_removal_has_succeeded(void **)
{
	is_read_only = true;
	order(RECORD_REMOVE);
	AWAIT(refusals >= 2);
	assert_true(m->last_node.is_stored);
	is_read_only = false;
	shm_wake(m, PROC_FILES);
	AWAIT(!m->last_node.is_stored);
	assert_false(is_stored);
}

static void an_outdated_node_has_another_file(void **)
{
	shm_order_record(m, &m->outdated, RECORD_WRITE);
	AWAIT(m->outdated.is_stored);
	assert_true(is_outdated);
	assert_false(is_stored);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_record_is_known_before_the_decider_starts),
		cmocka_unit_test(each_order_is_stored_and_then_reported),
		cmocka_unit_test(a_record_counts_until_its_removal_has_succeeded),
		cmocka_unit_test(an_outdated_node_has_another_file),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
