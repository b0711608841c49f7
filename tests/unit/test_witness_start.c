/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where the witness refuses to start, and what does not end it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/vfs.h>

#include <cmocka.h>

#include "fixture_witness_disk.h"
#include "witness/options.h"

static uint32_t filesystem_type;
static char out[4096];

int __wrap_fstatfs(int fd, struct statfs *fs);
int __wrap_fstatfs(int, struct statfs *fs)
{
	*fs = (struct statfs){ .f_type = (typeof(fs->f_type))filesystem_type };
	return 0;
}

/* The name with _FILE_OFFSET_BITS=64. */
int __wrap_fstatfs64(int fd, struct statfs *fs);
int __wrap_fstatfs64(int fd, struct statfs *fs)
{
	return __wrap_fstatfs(fd, fs);
}

static int make_state(void **)
{
	fixture_path("state", witness_state);
	return mkdir(witness_state, 0700);
}

/* Run a command on a filesystem of this type. A service that gets past its check fails, because
 * its address is none.  returns: the exit code; `out` has the output. */
static int run_on(uint32_t type, int (*command)(const struct witness_options *c, int dir))
{
	struct witness_options c = { .state = witness_state, .keys = witness_state };
	int ends[2];
	int status;
	pid_t pid;

	c.listen.value[c.listen.count++] = "none";
	filesystem_type = type;
	assert_true(fflush(nullptr) == 0 && pipe(ends) == 0);
	pid = fork();
	if (pid == 0) {
		(void)dup2(ends[1], 1);
		(void)dup2(ends[1], 2);
		status = command(&c, open(witness_state, O_RDONLY | O_CLOEXEC));
		(void)fflush(nullptr);
		_exit(status);
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	(void)close(ends[1]);
	memset(out, 0, sizeof(out));
	assert_true(read(ends[0], out, sizeof(out) - 1) > 0);
	(void)close(ends[0]);
	return WEXITSTATUS(status);
}

static void assert_printed(const char *text)
{
	if (strstr(out, text) == nullptr)
		fail_msg("no '%s' in:\n%s", text, out);
}

static void a_network_filesystem_is_refused(void **)
{
	assert_int_equal(run_on(0x6969, serve_run), COMMAND_UNSAFE);
	assert_printed("/state: the state directory is on NFS, ");
	assert_printed(": it must be on a local filesystem\n");
	assert_int_equal(run_on(0xfe534d42, serve_run), COMMAND_UNSAFE);
	assert_printed(" is on SMB, ");
	(void)run_on(0x6969, commands_status);
	assert_printed("error: the state directory is on NFS, ");
}

static void a_doubtful_filesystem_gets_a_warning(void **)
{
	static const uint32_t types[] = { 0x65735546, 0x01021994, 0x794c7630 };
	static const char *const names[] = { "on FUSE, ", "on tmpfs, ", "on overlay, " };

	for (size_t i = 0; i < ARRAY_SIZE(types); i++) {
		(void)run_on(types[i], serve_run);
		assert_printed(names[i]);
		assert_printed("--listen=none");
	}
	(void)run_on(0xef53, serve_run);
	assert_null(strstr(out, "state directory"));
	witness_start();
	assert_int_equal(run_on(0x01021994, commands_status), COMMAND_DONE);
	assert_printed("\nwarning: the state directory is on tmpfs, ");
}

/* In a child of the test: start a witness in the foreground, and exit when it serves. */
static void be_parent(uint32_t port, int signal_number, int to_test)
{
	char program[BLKDEV_PATH_SIZE];
	char words[2][BLKDEV_PATH_SIZE + 16];
	pid_t pid = fork();

	witness_built("qarb-witness", program);
	(void)snprintf(words[0], sizeof(words[0]), "--state=%s", witness_state);
	(void)snprintf(words[1], sizeof(words[1]), "--port=%u", port);
	if (pid == 0) {
		(void)prctl(PR_SET_PDEATHSIG, signal_number);
		(void)dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), 2);
		(void)execl(program, program, "-f", "--listen=127.0.0.1", "--tls=off", words[0],
			    words[1], nullptr);
		_exit(127);
	}
	(void)!write(to_test, &pid, sizeof(pid));
	for (int i = 0; i < WITNESS_START_TRIES; i++) {
		struct control_socket s;
		int dir = open(witness_state, O_RDONLY | O_CLOEXEC);

		if (control_socket_ask(dir, SERVICE_WAIT_MS, &s) == 0 && s.state == SERVICE_ANSWERS)
			_exit(0);
		(void)close(dir);
		(void)usleep(10000);
	}
	_exit(1);
}

/* The witness then becomes a child of the test. in: signal_number, which it asks for if orphaned.
 */
static void orphan_a_witness(int signal_number)
{
	uint32_t port = witness_free_port();
	int status = -1;
	int ends[2];
	pid_t parent;

	assert_true(prctl(PR_SET_CHILD_SUBREAPER, 1) == 0 && pipe2(ends, O_CLOEXEC) == 0);
	parent = fork();
	if (parent == 0)
		be_parent(port, signal_number, ends[1]);
	assert_int_equal(read(ends[0], &witness_pid, sizeof(witness_pid)), sizeof(witness_pid));
	assert_true(waitpid(parent, &status, 0) == parent && status == 0);
	(void)close(ends[0]);
	(void)close(ends[1]);
}

static void a_witness_in_the_foreground_outlives_its_parent(void **)
{
	orphan_a_witness(0);
	(void)usleep(500000);
	assert_int_equal(run_on(0xef53, commands_status), COMMAND_DONE);
	stop();
}

/* As with setpriv --pdeathsig, and in the other tests. */
static void a_witness_ends_with_its_parent_if_the_parent_wants_that(void **)
{
	int status;

	orphan_a_witness(SIGKILL);
	for (int i = 0; waitpid(witness_pid, &status, WNOHANG) == 0; i++) {
		assert_true(i < WITNESS_START_TRIES);
		(void)usleep(10000);
	}
	witness_pid = 0;
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, make_state, end)
	const struct CMUnitTest tests[] = {
		TEST(a_network_filesystem_is_refused),
		TEST(a_doubtful_filesystem_gets_a_warning),
		TEST(a_witness_in_the_foreground_outlives_its_parent),
		TEST(a_witness_ends_with_its_parent_if_the_parent_wants_that),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
