/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A mock cluster of two nodes for the commands that change one. The command runs in a real
 * process. Their files, and the programs that they call, are in shared memory. After each
 * change of that state the mock checks that a split could not give quorum to both nodes.
 */
#ifndef QARB_TESTS_FIXTURE_CHANGE_H
#define QARB_TESTS_FIXTURE_CHANGE_H

#include "fixture_change_arbiters.h"
#include "fixture_change_programs.h"
#include "fixture_change_services.h"

uid_t __wrap_geteuid(void);
void __wrap_clock_sleep_ms(uint64_t ms);
[[noreturn]] void __wrap_command_exit(int exit_code);
int __wrap_isatty(int fd);

uid_t __wrap_geteuid(void)
{
	return 0;
}

void __wrap_clock_sleep_ms(uint64_t ms)
{
	if (mock != nullptr)
		mock->slept_ms += ms;
}

void __wrap_command_exit(int exit_code)
{
	mock_code = exit_code;
	if (mock_exit != nullptr && getpid() == mock->command)
		longjmp(*mock_exit, 1);
	(void)fflush(nullptr);
	_exit(exit_code);
}

int __wrap_isatty(int)
{
	return mock != nullptr && mock->terminal;
}

static inline void mock_reset(const char *text)
{
	if (mock == nullptr)
		mock = mmap(nullptr, sizeof(*mock), PROT_READ | PROT_WRITE,
			    MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	memset(mock, 0, sizeof(*mock));
	for (int n = 0; n < 2; n++) {
		mock_put(n, CTL_CONFIG, text);
		mock_put(n, "/usr/sbin/corosync-qdevice", "");
		mock_put(n, "/usr/share/qarb/corosync-qdevice.service", "Wants=qarbd.service");
		mock_put(n, "/usr/share/qarb/corosync-qdevice.conf", "Wants=qarbd.service");
		(void)snprintf(mock->node[n].loaded, MOCK_TEXT_SIZE, "%s", text);
		mock->node[n].qdevice = strstr(text, "model: net") != nullptr;
		mock->node[n].qarbd = mock->node[n].enabled = strstr(text, "model: qarb") !=
							      nullptr;
	}
}

static int (*mock_main)(int argc, char **argv);

static inline int mock_command(int argc, char **argv)
{
	static char buffer[BUFSIZ];

	/* A command may change the buffering, which works only with a buffer that is unused. */
	(void)setvbuf(stdout, buffer, _IOFBF, sizeof(buffer));
	mock->command = getpid();
	return mock_main(argc, argv);
}

/* Run a command on node mock_here.  returns: its exit code; mock_output has its output. */
static inline int mock_run(int (*run)(int argc, char **argv), const char *const argv[])
{
	const struct child_options o = { .function = mock_command, .timeout_ms = 120000 };
	int code;

	free(mock_output);
	mock_main = run;
	code = __real_child_run(argv, &o, &mock_output);
	if (mock->violation[0] != 0)
		fail_msg("%s:\n%s%s", mock->violation, mock->log, mock_output);
	assert_null(strstr(mock_output, MOCK_SECRET));
	assert_null(strstr(mock->log, MOCK_SECRET));
	return code;
}

#endif
