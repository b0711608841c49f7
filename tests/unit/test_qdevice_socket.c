/* SPDX-License-Identifier: GPL-2.0-or-later */
/* qarbd in the place of corosync-qdevice: its status socket, and its lock file. */
#include <fcntl.h>
#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cmocka.h>

#include "qarbd/service/ipc/qdevice_socket.h"
#include "client/qdevice.h"
#include "qarbd/voter/voter.h"
#include "sys/clock.h"

static char dir[32], lock_path[64];
static struct sockaddr_un address = { .sun_family = AF_UNIX };
static struct qdevice_facts facts;
static struct shm *shm;
static pid_t child;
static char text[4096];

static int start(void **)
{
	const struct members both = { .count = 2, .node_id = { 1, 2 } };

	assert_non_null(mkdtemp(strcpy(dir, "/tmp/qarb-qdevice-XXXXXX")));
	(void)snprintf(address.sun_path, sizeof(address.sun_path), "%s/" QDEVICE_SOCKET, dir);
	(void)snprintf(lock_path, sizeof(lock_path), "%s/" QDEVICE_LOCK, dir);
	facts = (struct qdevice_facts){
		.config = { .model_net = true,
			    .own_node_id = 2,
			    .cluster_name = "lab",
			    .nodes = { .count = 2, .node_id = { 1, 2 } },
			    .net = { .host = "third", .port = 5403, .tls = NET_TLS_ON },
			    .policy = { .qnetd = true,
					.arbiter_count = 1,
					.algorithm = ALGORITHM_FFSPLIT,
					.timeout_ms = 750,
					.sync_timeout_ms = 1500 } },
		.arb = { .arbiter_count = 1,
			 .publication = { .answer = ANSWER_YES, .until_ms = UINT64_MAX },
			 .disk = { { .phase = DISK_BEATING, .shared = true } } },
		.voter = { .quorate = true, .members = both, .ring = { .node_id = 1, .seq = 26 } },
	};
	shm = shm_create();
	child = 0;
	return 0;
}

static void end_child(void)
{
	(void)kill(child, SIGKILL);
	(void)waitpid(child, nullptr, 0);
	child = 0;
}

static void remove_directory(void)
{
	(void)unlink(address.sun_path);
	(void)unlink(lock_path);
	(void)rmdir(dir);
}

static int end(void **)
{
	if (child > 0)
		end_child();
	remove_directory();
	return 0;
}

/* The decider reports at once. */
static int32_t on_wake(int32_t fd, int32_t revents, void *user)
{
	(void)revents, (void)user;
	shm_drain(fd);
	atomic_store(&shm->report_done, atomic_load(&shm->report_wanted));
	qdevice_socket_wake();
	return 0;
}

static void serve(bool decider_answers)
{
	LATEST_PUT(&shm->config, &facts.config);
	LATEST_PUT(&shm->report, &facts.arb);
	LATEST_PUT(&shm->voter, &facts.voter);
	child = fork();
	if (child == 0) {
		qb_loop_t *loop = qb_loop_create();

		if (decider_answers)
			(void)qb_loop_poll_add(loop, QB_LOOP_MED, shm->wake_fd[PROC_DECIDER],
					       POLLIN, nullptr, on_wake);
		qdevice_socket_open(shm, loop, dir);
		qb_loop_run(loop);
		_exit(0);
	}
}

static int connect_within(uint64_t ms)
{
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	uint64_t until = clock_now_ms() + ms;

	while (connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0) {
		assert_true(clock_now_ms() < until);
		(void)usleep(1000);
	}
	return fd;
}

static const char *ask(const char *line)
{
	int fd = connect_within(10000);
	size_t length = 0;
	ssize_t got;

	assert_int_equal(write(fd, line, strlen(line)), strlen(line));
	while ((got = read(fd, text + length, sizeof(text) - 1 - length)) > 0)
		length += (size_t)got;
	text[length] = 0;
	(void)close(fd);
	return text;
}

static bool prints(const char *line)
{
	FILE *out = fmemopen(text, sizeof(text), "w");

	qdevice_text_print(out, &facts, true);
	(void)fclose(out);
	return strstr(text, line) != nullptr;
}

static void the_tool_gets_the_lines_of_corosync_qdevice(void **)
{
	serve(true);
	assert_string_equal(ask("status \n"),
			    "OK\nQdevice information\n-------------------\nModel:\t\t\tNet\n"
			    "Node ID:\t\t2\nConfigured node list:\n    0\tNode ID = 1\n"
			    "    1\tNode ID = 2\nMembership node list:\t1, 2\n\n"
			    "Qdevice-net information\n----------------------\n"
			    "Cluster name:\t\tlab\nQNetd host:\t\tthird:5403\n"
			    "Algorithm:\t\tFifty-Fifty split\n"
			    "Tie-breaker:\t\tNode with lowest node ID\nState:\t\t\tConnected\n\n"
			    "The device is qarbd: see 'qarbctl health'.\nvote: YES\n");
	assert_non_null(strstr(ask("status verbose\n"), "\nSync HB interval:\t1500ms\n"));
	assert_non_null(strstr(text, "\nRing ID:\t\t1.1a\n"));
	assert_non_null(strstr(text, "\nLast poll call:\t\tNever\n"));
	assert_non_null(strstr(text, "\nPoll timer running:\tNo\n"));
	assert_non_null(strstr(text, "\nTLS active:\t\tNo\n"));
}

static void the_state_follows_the_majority_of_the_arbiters(void **)
{
	facts.polled_ms = 1;
	facts.polled_yes = true;
	assert_true(prints(" (cast vote)\n"));
	facts.arb.disk[0].beat_age_ms = 1;
	assert_false(prints("TLS active"));
	assert_true(prints("State:\t\t\tConnect failed\n"));
	facts.arb.arbiter_count = 3;
	facts.arb.disk[1] = (struct disk_status){ .phase = DISK_BEATING, .shared = true };
	assert_true(prints("State:\t\t\tConnect failed\n"));
	facts.arb.disk[2] = facts.arb.disk[1];
	assert_true(prints("State:\t\t\tConnected\n"));
	facts.arb.publication.until_ms = 0;
	assert_true(prints("\nvote: NO\n"));
	facts.config.policy.qnetd = false;
	(void)strcpy(facts.config.arbiter[0].device, "witness:third/lab");
	assert_true(prints("QNetd host:\t\twitness:third/lab\n"));
}

static void other_commands_and_silent_clients_do_no_harm(void **)
{
	int silent;

	serve(true);
	silent = connect_within(10000);
	assert_memory_equal(ask("shutdown \n"), "Error\n", 6);
	assert_memory_equal(ask("\n"), "Error\n", 6);
	assert_memory_equal(ask("status\n"), "OK\n", 3);
	assert_int_equal(read(silent, text, 1), 0);
	(void)close(silent);
}

static void a_decider_that_hangs_is_an_error(void **)
{
	serve(false);
	assert_non_null(strstr(ask("status\n"), "Error\nthe deciding process"));
}

static void the_socket_of_another_program_stays_until_that_ends(void **)
{
	int other = socket(AF_UNIX, SOCK_STREAM, 0);

	assert_int_equal(bind(other, (struct sockaddr *)&address, sizeof(address)), 0);
	assert_int_equal(listen(other, 5), 0);
	serve(true);
	(void)close(accept(other, nullptr, nullptr)); /* the service has looked */
	(void)close(connect_within(0));
	(void)close(accept(other, nullptr, nullptr));
	/* The service has inherited the descriptor. */
	(void)shutdown(other, SHUT_RDWR);
	(void)close(other);
	assert_memory_equal(ask("status\n"), "OK\n", 3);
	remove_directory();
	assert_memory_equal(ask("status\n"), "OK\n", 3);
}

/* Lock the file in another process, as corosync-qdevice does.  returns: whether that works. */
static bool another_process_locks(void)
{
	int ends[2];
	bool locked = false;

	assert_int_equal(pipe(ends), 0);
	child = fork();
	if (child == 0) {
		const struct flock whole = { .l_type = F_WRLCK };

		locked = fcntl(open(lock_path, O_WRONLY | O_CREAT, 0640), F_SETLK, &whole) == 0;
		(void)!write(ends[1], &locked, sizeof(locked));
		(void)pause();
	}
	assert_int_equal(read(ends[0], &locked, sizeof(locked)), sizeof(locked));
	(void)close(ends[0]);
	(void)close(ends[1]);
	return locked;
}

static void only_one_of_the_two_programs_has_the_lock(void **)
{
	assert_false(qdevice_is_locked(dir));
	assert_true(another_process_locks());
	assert_true(qdevice_is_locked(dir));
	assert_false(qdevice_lock_hold(dir));
	end_child();
	assert_false(qdevice_is_locked(dir));
	assert_true(qdevice_lock_hold(dir));
	assert_true(qdevice_lock_hold(dir));
	assert_false(another_process_locks());
	end_child();
	assert_int_equal(unlink(lock_path), 0);
	assert_true(another_process_locks());
	assert_false(qdevice_lock_hold(dir));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, start, end)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(the_tool_gets_the_lines_of_corosync_qdevice),
		TEST(the_state_follows_the_majority_of_the_arbiters),
		TEST(other_commands_and_silent_clients_do_no_harm),
		TEST(a_decider_that_hangs_is_an_error),
		TEST(the_socket_of_another_program_stays_until_that_ends),
		TEST(only_one_of_the_two_programs_has_the_lock),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
