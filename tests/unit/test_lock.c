/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The lock that allows one daemon a node: which process has it, and which one waits for it. */
#include "fixture_tool.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>

#include "base/util.h"
#include "qarbd/supervisor/supervisor.h"

enum { TAKEN = 100, PATIENCE_MS = 30000 };

/* A process that asks for the lock. */
struct asker {
	pid_t pid;
	int stderr_fd; /* its standard error */
	int outcome;   /* one byte when lock_take() has returned: TAKEN and its rc */
};

static void ask(struct asker *a, const char *name, bool wait, bool leads)
{
	int stderr_fd[2];
	int outcome[2];

	assert_int_equal(pipe(stderr_fd), 0);
	assert_int_equal(pipe(outcome), 0);
	a->pid = fork();
	assert_true(a->pid >= 0);
	if (a->pid == 0) {
		char byte;

		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		(void)prctl(PR_SET_NAME, (unsigned long)name, 0, 0, 0);
		(void)dup2(stderr_fd[1], STDERR_FILENO);
		(void)close(stderr_fd[1]);
		(void)close(outcome[0]);
		byte = (char)(TAKEN + (int)lock_take(fixture_folder, wait, &(int){}));
		if (leads && lock_write_pid(fixture_folder) != RC_OK)
			_exit(1);
		if (write(outcome[1], &byte, 1) != 1)
			_exit(1);
		for (;;)
			(void)pause();
	}
	(void)close(stderr_fd[1]);
	(void)close(outcome[1]);
	a->stderr_fd = stderr_fd[0];
	a->outcome = outcome[0];
}

/* returns: TAKEN + enum rc; 0: it waits. */
static int outcome(const struct asker *a, int ms)
{
	struct pollfd p = { .fd = a->outcome, .events = POLLIN };
	char byte;

	return poll(&p, 1, ms) == 1 && read(a->outcome, &byte, 1) == 1 ? byte : 0;
}

/* The output of the process; an empty text if none comes. */
static const char *read_stderr(const struct asker *a)
{
	static char text[512];
	struct pollfd p = { .fd = a->stderr_fd, .events = POLLIN };
	ssize_t n = poll(&p, 1, PATIENCE_MS) == 1 ? read(a->stderr_fd, text, sizeof(text) - 1) : 0;

	text[n > 0 ? n : 0] = 0;
	return text;
}

static void end(struct asker *a, int number)
{
	int status = 0;

	assert_int_equal(kill(a->pid, number), 0);
	assert_int_equal(waitpid(a->pid, &status, 0), a->pid);
	assert_true(WIFSIGNALED(status) && WTERMSIG(status) == number);
	(void)close(a->stderr_fd);
	(void)close(a->outcome);
}

static void assert_names(const char *line, const char *begin, const struct asker *process,
			 const char *name)
{
	char holder[PROC_NAME_SIZE];

	(void)snprintf(holder, sizeof(holder), ": %s (pid %d) holds ", name, (int)process->pid);
	if (strstr(line, begin) == nullptr || strstr(line, holder) == nullptr ||
	    strchr(line, '\n') != line + strlen(line) - 1)
		fail_msg("'%s': not one line with '%s' and '%s'", line, begin, holder);
}

static void a_second_daemon_waits_only_if_it_is_asked_to(void **)
{
	struct asker daemon;
	struct asker second;
	struct asker waiting;

	ask(&daemon, "qarbd", false, true);
	assert_int_equal(outcome(&daemon, PATIENCE_MS), TAKEN + RC_OK);
	ask(&waiting, "qarbd", true, false);
	assert_names(read_stderr(&waiting), "waiting: another qarbd runs", &daemon, "qarbd");
	ask(&second, "qarbd", false, false);
	assert_names(read_stderr(&second), "already running", &daemon, "qarbd");
	assert_int_equal(outcome(&second, PATIENCE_MS), TAKEN + RC_BUSY);
	end(&second, SIGKILL);
	assert_int_equal(outcome(&waiting, 200), 0);
	end(&daemon, SIGKILL);
	assert_int_equal(outcome(&waiting, PATIENCE_MS), TAKEN + RC_OK);
	end(&waiting, SIGKILL);
}

static void what_is_left_of_a_daemon_is_named_and_waited_for(void **)
{
	struct asker first;
	struct asker left;
	struct asker waiting;

	/* The pid file of a killed daemon remains. */
	ask(&first, "qarbd", false, true);
	assert_int_equal(outcome(&first, PATIENCE_MS), TAKEN + RC_OK);
	end(&first, SIGKILL);
	ask(&left, "qarbd-disk1", false, false);
	assert_int_equal(outcome(&left, PATIENCE_MS), TAKEN + RC_OK);
	ask(&waiting, "qarbd", false, false);
	assert_names(read_stderr(&waiting), "waiting: a process of another qarbd still runs", &left,
		     "qarbd-disk1");
	assert_int_equal(outcome(&waiting, 200), 0);
	end(&left, SIGKILL);
	assert_int_equal(outcome(&waiting, PATIENCE_MS), TAKEN + RC_OK);
	end(&waiting, SIGKILL);
}

static void a_waiting_daemon_can_be_ended(void **)
{
	static const int numbers[] = { SIGTERM, SIGINT };
	struct asker left;

	ask(&left, "qarbd-disk0", false, false);
	assert_int_equal(outcome(&left, PATIENCE_MS), TAKEN + RC_OK);
	for (size_t i = 0; i < ARRAY_SIZE(numbers); i++) {
		struct asker waiting;

		ask(&waiting, "qarbd", true, false);
		assert_string_not_equal(read_stderr(&waiting), "");
		end(&waiting, numbers[i]);
	}
	end(&left, SIGKILL);
}

static void a_disk_worker_is_named_first_and_a_waiting_daemon_never(void **)
{
	struct asker one[4];

	ask(&one[0], "qarbd-decider", true, false);
	assert_int_equal(outcome(&one[0], PATIENCE_MS), TAKEN + RC_OK);
	ask(&one[1], "qarbd", true, false);
	assert_names(read_stderr(&one[1]), "still runs", &one[0], "qarbd-decider");
	ask(&one[2], "qarbd-disk2", true, false);
	assert_names(read_stderr(&one[2]), "still runs", &one[0], "qarbd-decider");
	ask(&one[3], "qarbd", true, false);
	assert_names(read_stderr(&one[3]), "still runs", &one[2], "qarbd-disk2");
	for (int i = 4; i-- > 0;)
		end(&one[i], SIGKILL);
	ask(&one[0], "flock", true, false);
	assert_int_equal(outcome(&one[0], PATIENCE_MS), TAKEN + RC_OK);
	ask(&one[1], "qarbd", true, false);
	assert_non_null(strstr(read_stderr(&one[1]), "still runs: an unknown process holds "));
	end(&one[1], SIGKILL);
	end(&one[0], SIGKILL);
}

static int remove_files(void **state)
{
	char path[BLKDEV_PATH_SIZE];

	(void)snprintf(path, sizeof(path), "%s/qarbd.lock", fixture_folder);
	(void)unlink(path);
	lock_remove_pid(fixture_folder);
	return remove_folder(state);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_second_daemon_waits_only_if_it_is_asked_to),
		cmocka_unit_test(what_is_left_of_a_daemon_is_named_and_waited_for),
		cmocka_unit_test(a_waiting_daemon_can_be_ended),
		cmocka_unit_test(a_disk_worker_is_named_first_and_a_waiting_daemon_never),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_files);
}
