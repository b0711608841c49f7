/* SPDX-License-Identifier: GPL-2.0-or-later */
/* When corosync listens but refuses a connection to cmap, the daemon logs the cause. */
#include <corosync/cmap.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "qarbd/voter/voter.h"

static cs_error_t refusal;

enum rc __wrap_peer_name_check(const char *name);
cs_error_t __wrap_cmap_initialize(cmap_handle_t *handle);

enum rc __wrap_peer_name_check(const char *name)
{
	assert_string_equal(name, "cmap");
	return RC_OK;
}

cs_error_t __wrap_cmap_initialize(cmap_handle_t *handle)
{
	*handle = 0;
	return refusal;
}

static const char *next_line(struct shm *m)
{
	static struct log_record r;

	return queue_take(&m->log_lines[PROC_VOTER].queue, &r, sizeof(r)) != 0 ? r.text : "";
}

static void each_cause_is_logged_once(void **)
{
	struct shm *m = shm_create();
	uint64_t instance;

	assert_non_null(m);
	log_init(m, PROC_VOTER);
	refusal = CS_ERR_ACCESS;
	for (int i = 0; i < 2; i++)
		assert_int_equal(corosync_instance_get(1, &instance), RC_GONE);
	assert_string_equal(next_line(m),
			    "corosync-call-failed call=cmap_initialize error=CS_ERR_ACCESS "
			    "msg=\"corosync refused a request\"");
	assert_string_equal(next_line(m), "");
	refusal = CS_ERR_NO_MEMORY;
	assert_int_equal(cmap_config_connect(), RC_GONE);
	assert_string_equal(next_line(m),
			    "corosync-call-failed call=cmap_initialize error=CS_ERR_NO_MEMORY "
			    "msg=\"corosync refused a request\"");
}

int main(void)
{
	const struct CMUnitTest tests[] = { cmocka_unit_test(each_cause_is_logged_once) };

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
