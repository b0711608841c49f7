/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A heuristic of corosync-qdevice sees what it saw there, and other checks do not. */
#include <poll.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/wait.h>

#include "fixture_tool.h"
#include "fixture_skip.h"
#include "sys/checkrun.h"

enum { PATIENCE_MS = 30000 };

/* in: script, which starts in the test's directory. */
static struct checkrun start(const char *name, const char *script)
{
	struct check_config c = { .shell = true, .timeout_ms = PATIENCE_MS };
	char here[BLKDEV_PATH_SIZE];
	struct checkrun r;

	fixture_path(".", here);
	(void)snprintf(c.name, sizeof(c.name), "%s", name);
	(void)snprintf(c.program, sizeof(c.program), "cd %.100s; %.150s", here, script);
	assert_true(checkrun_start(&c, nullptr, &r));
	return r;
}

static bool passes(const char *name, const char *script)
{
	struct checkrun r = start(name, script);
	struct check_outcome o = {};

	while (r.pid != 0 && poll(&(struct pollfd){ r.fd, POLLIN, 0 }, 1, -1) > 0)
		(void)checkrun_take(&r, &o);
	return o.result == CHECK_PASSED;
}

static void assert_only_exec_passes(const char *script)
{
	if (!passes("exec_a", script) || passes("a", script))
		fail_msg("%s", script);
}

static void the_process_is_like_that_of_qdevice(void **)
{
	assert_int_equal(unsetenv("HOME") | unsetenv("LC_ALL"), 0);
	assert_int_equal(setenv("SITE", "a", 1) | setenv("NOTIFY_SOCKET", "/none", 1), 0);
	assert_only_exec_passes("[ $SITE$HOME$LC_ALL$NOTIFY_SOCKET = a ]");
	assert_only_exec_passes("kill -PIPE $$");
	assert_only_exec_passes("kill -INT $$");
	assert_only_exec_passes("[ /dev/stdout -ef /dev/null ] && [ /dev/stderr -ef /dev/null ]");
	assert_false(passes("exec_a", "exec setsid false"));
}

static void what_a_finished_run_has_started_stays(void **)
{
	assert_true(passes("exec_a", "mkfifo fifo; timeout 60 cat fifo &"));
	assert_true(passes("a", "echo x >fifo"));
}

static void an_unfinished_run_can_remove_its_lock(void **)
{
	struct checkrun r = start("exec_a",
				  "trap 'rmdir lock' TERM; mkdir lock; while :; do sleep 1; done");
	pid_t runner = r.pid;

	assert_true(passes("a", "until [ -d lock ]; do sleep 0.1; done"));
	checkrun_drop(&r);
	assert_int_equal(waitpid(runner, nullptr, 0), runner);
	assert_true(passes("a", "[ ! -d lock ]"));
}

#define EDITS "/etc/systemd/system/corosync-qdevice.service.d"

static void put(const char *path, const char *text)
{
	FILE *f = fopen(path, "we");

	assert_non_null(f);
	assert_true(fputs(text, f) >= 0 && fclose(f) == 0);
}

static void the_variables_of_its_unit_are_set(void **)
{
	if (unshare(CLONE_NEWNS) != 0 ||
	    mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0)
		skip_without("a mount namespace", errno);
	assert_int_equal(mount("none", "/etc", "tmpfs", 0, nullptr), 0);
	assert_true(passes("a", "mkdir -p /etc/sysconfig " EDITS));
	put("/etc/sysconfig/corosync-qdevice",
	    "A = 'a '\r\nB=b b  \n#C=1\nexport C=2\nD=file\nE=1");
	put(EDITS "/override.conf", "[Service]\nEnvironmentFile=-/etc/more\n#Environment=C=3\n"
				    " Environment = D=unit \\\n \"F=f f\"\n");
	put("/etc/more", "E=e\\ \n");
	assert_only_exec_passes("[ \"$A|$B|$C|$D|$E|$F\" = 'a |b b||file|e |f f' ]");
	assert_int_equal(umount("/etc"), 0);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_process_is_like_that_of_qdevice),
		cmocka_unit_test(what_a_finished_run_has_started_stays),
		cmocka_unit_test(an_unfinished_run_can_remove_its_lock),
		cmocka_unit_test(the_variables_of_its_unit_are_set),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
