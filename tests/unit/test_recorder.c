/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of the flight recorder: their lines in addition to those of the trace. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/types.h>

#include "fixture_tool.h"

#include "sys/clock.h"
#include "qarbd/service/service.h"
#include "qarbctl/shared/ctl.h"

static struct shm *m;
static uint64_t day_ms;

FILE *__real_fopen(const char *path, const char *mode);
FILE *__wrap_fopen(const char *path, const char *mode);
uint64_t __wrap_clock_day_ms(void);

/* The recorder writes to the test's directory. */
FILE *__wrap_fopen(const char *path, const char *mode)
{
	char file[BLKDEV_PATH_SIZE];

	if (strncmp(path, "/var/lib/qarb/trace-", 20) != 0)
		return __real_fopen(path, mode);
	fixture_path("disk", file);
	return __real_fopen(file, mode);
}

uint64_t __wrap_clock_day_ms(void)
{
	return day_ms;
}

static void record(const char *line)
{
	assert_true(queue_put(&m->trace.queue, line, (uint32_t)strlen(line)));
	recorder_take();
}

static void the_time_of_day_stands_before_what_it_is_for(void **state)
{
	char file[BLKDEV_PATH_SIZE];
	char text[1000];
	FILE *f;

	(void)state;
	m = shm_create();
	assert_non_null(m);
	recorder_open(m);
	day_ms = 1766000000000;
	record("begin format=1 node=1 incarnation=0x1f start=5000\n");
	record("event tick now=5001 entropy=0x1 arbiter=0\n");
	/* The clocks are read one after the other. */
	day_ms += 1;
	record("event tick now=5002 entropy=0x1 arbiter=0\n");
	day_ms += 3600000;
	record("event tick now=5003 entropy=0x1 arbiter=0\n");
	recorder_close();
	fixture_path("disk", file);
	assert_int_equal(call(replay_main, "replay", file, NULL), 0);
	assert_non_null(strstr(out, "all actions match: 3 events"));
	f = fopen(file, "re");
	assert_non_null(f);
	text[fread(text, 1, sizeof(text) - 1, f)] = 0;
	(void)fclose(f);
	assert_string_equal(text, "# day_ms=1766000000000\n"
				  "begin format=1 node=1 incarnation=0x1f start=5000\n"
				  "event tick now=5001 entropy=0x1 arbiter=0\n"
				  "event tick now=5002 entropy=0x1 arbiter=0\n"
				  "# day_ms=1766003600001\n"
				  "event tick now=5003 entropy=0x1 arbiter=0\n");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_time_of_day_stands_before_what_it_is_for,
						make_folder, remove_folder),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
