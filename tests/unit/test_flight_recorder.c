/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The files of the flight recorder: what is in them, when they are saved, and which are kept. The
 * tests are one story, because the recorder is opened once in a process. */
#include <sys/time.h>

#include "fixture_sysfs.h"
#include "fixture_tool.h"

#include "qarbctl/shared/ctl.h"
#include "qarbd/service/service.h"
#include "qarbd/shared/log.h"
#include "sys/clock.h"
#include "sys/tracefile.h"

#define BEGIN "begin format=1 node=1 incarnation=0x1f start=5000\n"
#define TICK "event tick now=5001 entropy=0x1 arbiter=0\n"

enum { PATIENCE_MS = 60000, MIB = 1 << 20 };

static struct shm *m;
static uint64_t day_ms = 1766000000000;
static _Atomic uint64_t ahead_ms;
static atomic_uint flushes;
static atomic_bool disk_hangs;
static char live_dir[BLKDEV_PATH_SIZE], saved_dir[BLKDEV_PATH_SIZE];

uint64_t __wrap_clock_day_ms(void);
uint64_t __real_clock_now_ms(void);
uint64_t __wrap_clock_now_ms(void);
int __wrap_sync_file_range(int fd, off_t offset, off_t count, unsigned int flags);

uint64_t __wrap_clock_day_ms(void)
{
	return day_ms;
}

uint64_t __wrap_clock_now_ms(void)
{
	return __real_clock_now_ms() + ahead_ms;
}

int __wrap_sync_file_range(int fd, off_t offset, off_t count, unsigned int flags)
{
	(void)fd, (void)offset, (void)count;
	assert_int_equal(flags, SYNC_FILE_RANGE_WRITE);
	flushes++;
	while (disk_hangs)
		(void)usleep(1000);
	return 0;
}

#define WAIT_UNTIL(condition)                                                                      \
	for (int waited = 0; !(condition); waited++) {                                             \
		assert_true(waited < PATIENCE_MS);                                                 \
		(void)usleep(1000);                                                                \
	}

static void record(const char *line)
{
	assert_true(queue_put(&m->trace.queue, line, (uint32_t)strlen(line)));
	flight_recorder_take();
}

static void record_event(void)
{
	atomic_store(&m->trace_event, true);
	record(TICK);
}

/* Record until the recorder asks for a snapshot, and give it a line that begins a file. */
static void fill_file(void)
{
	uint64_t wanted = atomic_load(&m->snapshot_wanted);
	static char line[MIB / 8];

	memset(line, '#', sizeof(line) - 2);
	line[sizeof(line) - 2] = '\n';
	while (atomic_load(&m->snapshot_wanted) == wanted)
		record(line);
	record(BEGIN);
}

/* returns: a path that is valid until the next call. */
static const char *path_of(const char *dir, uint32_t number)
{
	static char path[2 * BLKDEV_PATH_SIZE];

	(void)snprintf(path, sizeof(path), "%s/" TRACEFILE_NAME, dir, number);
	return path;
}

/* returns: -1 if there is no such file. */
static off_t size_of(const char *dir, uint32_t number)
{
	struct stat st;

	return stat(path_of(dir, number), &st) == 0 ? st.st_size : -1;
}

static bool is_saved(uint32_t number)
{
	return size_of(saved_dir, number) == size_of(live_dir, number);
}

static size_t count_of(const char *dir)
{
	glob_t files;
	size_t count;

	tracefile_find(dir, &files);
	count = files.gl_pathc;
	globfree(&files);
	return count;
}

static bool logged_by(uint32_t process, const char *phrase)
{
	struct log_record r;

	return queue_take(&m->log_lines[process].queue, &r, sizeof(r)) != 0 &&
	       strstr(r.text, phrase) != nullptr;
}

static bool logged(const char *phrase)
{
	return logged_by(PROC_SAVER, phrase);
}

/* An earlier release and an earlier boot have left files, and so has an administrator. */
static int start(void **state)
{
	assert_int_equal(make_root(state), 0);
	make_directory("run");
	make_directory("lib");
	in_root("run", live_dir);
	in_root("lib", saved_dir);
	tracefile_live_dir = live_dir;
	tracefile_saved_dir = saved_dir;
	text("lib/trace-1.txt", "old\n");
	text("lib/trace-000000100.txt", "before the boot\n");
	text("lib/trace-1-kept.txt", "mine\n");
	m = shm_create();
	assert_non_null(m);
	log_init(m, PROC_SERVICE);
	flight_recorder_open(m);
	return 0;
}

static void the_time_of_day_stands_before_what_it_is_for(void **)
{
	char file[BLKDEV_PATH_SIZE];
	char content[1000];
	FILE *f;

	record(BEGIN);
	record(TICK);
	/* The clocks are read one after the other. */
	day_ms += 1;
	record(TICK);
	day_ms += 3600000;
	record(TICK);
	assert_int_equal(flight_recorder_flush(file, sizeof(file)), RC_OK);
	assert_string_equal(file, path_of(live_dir, 101));
	assert_int_equal(call(replay_main, "replay", file, nullptr), 0);
	assert_non_null(strstr(out, "all actions match: 3 events"));
	f = fopen(file, "re");
	assert_non_null(f);
	content[fread(content, 1, sizeof(content) - 1, f)] = 0;
	(void)fclose(f);
	assert_string_equal(content, "# day_ms=1766000000000\n" BEGIN TICK TICK
				     "# day_ms=1766003600001\n" TICK);
}

static void a_step_of_the_clock_is_logged_once(void **)
{
	assert_true(logged_by(PROC_SERVICE, "the clock was set forward by 3600001 ms"));
	day_ms -= 900;
	record(TICK);
	assert_false(logged_by(PROC_SERVICE, ""));
	day_ms -= 900;
	record(TICK);
	assert_true(logged_by(PROC_SERVICE, "the clock was set back by 1800 ms"));
}

static void an_idle_node_keeps_two_files_and_saves_none(void **)
{
	for (int i = 0; i < 3; i++)
		fill_file();
	(void)usleep(100000);
	assert_int_equal(count_of(live_dir), 2);
	assert_int_equal(count_of(saved_dir), 2);
	assert_true(flight_recorder_retry_ms() == UINT64_MAX);
}

static void an_event_is_saved_with_what_came_before_and_after(void **)
{
	record_event();
	WAIT_UNTIL(flushes == 2);
	assert_true(size_of(saved_dir, 103) >= MIB && is_saved(103) && is_saved(104));
	record(TICK);
	assert_false(is_saved(104));
	ahead_ms += flight_recorder_retry_ms() - clock_now_ms();
	flight_recorder_take();
	WAIT_UNTIL(flushes == 4);
	assert_true(is_saved(104) && flight_recorder_retry_ms() == UINT64_MAX);
	assert_int_equal(call(replay_main, "replay", path_of(saved_dir, 104), nullptr), 0);
	assert_non_null(strstr(out, "all actions match: 2 events"));
}

static void note(void *list, const char *path)
{
	(void)snprintf(strchr(list, 0), 100, "%s ", path + strlen(fixture_folder) + 1);
}

static void the_tools_read_each_file_once(void **)
{
	char list[1000] = "";

	tracefile_visit(note, list);
	assert_string_equal(list, "run/trace-000000103.txt run/trace-000000104.txt lib/trace-1.txt "
				  "lib/trace-000000100.txt ");
}

static void a_disk_that_hangs_does_not_hold_up_the_service(void **)
{
	disk_hangs = true;
	record_event();
	WAIT_UNTIL(flushes == 5);
	record_event();
	disk_hangs = false;
	WAIT_UNTIL(flushes == 8);
	assert_true(is_saved(104));
}

static void a_failure_to_save_is_logged_and_made_good(void **)
{
	char away[BLKDEV_PATH_SIZE];

	in_root("away", away);
	assert_int_equal(rename(saved_dir, away), 0);
	record_event();
	WAIT_UNTIL(logged("events are not saved"));
	assert_int_equal(rename(away, saved_dir), 0);
	record_event();
	WAIT_UNTIL(logged("recording again"));
	assert_true(is_saved(104));
}

static void files_stay_until_they_are_saved_but_not_for_ever(void **)
{
	char away[BLKDEV_PATH_SIZE];

	in_root("away", away);
	assert_int_equal(rename(saved_dir, away), 0);
	record_event();
	WAIT_UNTIL(logged("events are not saved"));
	for (int i = 0; i < 7; i++)
		fill_file();
	assert_true(size_of(live_dir, 104) > 0);
	assert_int_equal(count_of(live_dir), 8);
	assert_int_equal(rename(away, saved_dir), 0);
	record_event();
	WAIT_UNTIL(logged("recording again"));
	assert_true(is_saved(104) && is_saved(111));
	fill_file();
	assert_int_equal(count_of(live_dir), 2);
}

static void a_long_flapping_keeps_its_beginning_and_its_end(void **)
{
	const struct timeval long_ago[2] = { { 1000, 0 }, { 1000, 0 } };
	char path[BLKDEV_PATH_SIZE];
	off_t total = 0;

	in_root("lib/trace-1.txt", path);
	assert_int_equal(utimes(path, long_ago), 0);
	for (uint32_t number = 113; number <= 190; number++) {
		fill_file();
		record_event();
		WAIT_UNTIL(is_saved(number));
	}
	assert_int_equal(access(path, F_OK), -1);
	for (uint32_t number = 100; number <= 190; number++) {
		off_t size = size_of(saved_dir, number);

		assert_true(size > 0 || number < 103 || (number > 125 && number < 168));
		total += size;
	}
	assert_in_range(total, 60 * MIB, 66 * MIB);
	in_root("lib/trace-1-kept.txt", path);
	assert_int_equal(access(path, F_OK), 0);
}

static void a_clean_stop_saves_the_rest(void **)
{
	record(TICK);
	atomic_store(&m->ending, 1);
	flight_recorder_close();
	assert_true(is_saved(190));
}

static void a_start_saves_what_a_crash_has_left(void **)
{
	text("run/trace-000000191.txt", BEGIN);
	atomic_store(&m->ending, 0);
	flight_recorder_open(m);
	WAIT_UNTIL(is_saved(191));
	assert_int_equal(size_of(saved_dir, 191), strlen(BEGIN));
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_time_of_day_stands_before_what_it_is_for),
		cmocka_unit_test(a_step_of_the_clock_is_logged_once),
		cmocka_unit_test(an_idle_node_keeps_two_files_and_saves_none),
		cmocka_unit_test(an_event_is_saved_with_what_came_before_and_after),
		cmocka_unit_test(the_tools_read_each_file_once),
		cmocka_unit_test(a_disk_that_hangs_does_not_hold_up_the_service),
		cmocka_unit_test(a_failure_to_save_is_logged_and_made_good),
		cmocka_unit_test(files_stay_until_they_are_saved_but_not_for_ever),
		cmocka_unit_test(a_long_flapping_keeps_its_beginning_and_its_end),
		cmocka_unit_test(a_clean_stop_saves_the_rest),
		cmocka_unit_test(a_start_saves_what_a_crash_has_left),
	};

	return cmocka_run_group_tests(tests, start, remove_root);
}
