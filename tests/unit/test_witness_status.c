/* SPDX-License-Identifier: GPL-2.0-or-later */
/* `qarb-witness status` and `remove`, with the real service or with a mock of another release. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/file.h>

#include <cmocka.h>

#include "fixture_witness_command.h"
#include "witness/storage/journal.h"
#include "witness/options.h"
#include "witness/server/control_socket.h"
#include "witness/storage/statedir.h"

enum { SLOT0 = HEADWIRE_SLOT_OFFSET, NOBODY = 65534 };

static int dir = -1;

static int begin(void **)
{
	assert_true(fixture_folder_make());
	fixture_path("state", witness_state);
	assert_int_equal(mkdir(witness_state, 0700), 0);
	dir = open(witness_state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	return commands_prepare();
}

static int end(void **)
{
	witness_kill();
	(void)close(dir);
	return run("rm -r \"$T\"");
}

static void start_with_a_disk(void)
{
	static uint8_t disk[HEADWIRE_DISK_SIZE];
	struct nbd_handle *h;

	witness_start();
	h = raw_connect("demo/init");
	assert_non_null(h);
	witness_image(1, disk);
	assert_int_equal(raw_write(h, disk + SLOT0, sizeof(disk) - SLOT0, SLOT0), 0);
	assert_int_equal(raw_write(h, disk, SLOT0, 0), 0);
	nbd_close(h);
}

static struct nbd_handle *connect_node(const char *export)
{
	uint8_t block[SLOTWIRE_SIZE];
	struct nbd_handle *h = raw_connect(export);

	assert_non_null(h);
	assert_int_equal(raw_read(h, block, sizeof(block), SLOT0), 0);
	return h;
}

/* Be a service that holds the lock and gives this answer to everybody. */
static void start_mock(const char *answer)
{
	struct sockaddr_un a = control_socket_address(dir);
	int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_int_equal(flock(dir, LOCK_EX), 0);
	assert_int_equal(bind(listener, (const struct sockaddr *)&a, sizeof(a)), 0);
	assert_int_equal(listen(listener, 1), 0);
	witness_pid = fork();
	while (witness_pid == 0) {
		int fd;

		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		fd = accept(listener, nullptr, nullptr);
		(void)send(fd, answer, strlen(answer), MSG_NOSIGNAL);
		(void)close(fd);
	}
	(void)close(listener);
}

static void connections_end_with_the_service(void **)
{
	struct nbd_handle *h;

	start_with_a_disk();
	h = connect_node("demo/node/2/0000000000000001");
	assert_int_equal(witness("status"), 0);
	assert_printed("/state: served, disks of 1 clusters\nCLUSTER ");
	assert_printed("\ndemo                 2          local ");
	assert_printed("capacity: 1 of 256 disks, ");
	assert_int_equal(witness("remove demo"), 4);
	assert_printed("1 node of cluster demo is connected");
	witness_kill();
	nbd_close(h);
	assert_int_equal(witness("status"), 1);
	assert_printed(": not served, disks of 1 clusters\n");
	witness_start();
	assert_int_equal(witness("status"), 0);
	assert_printed("\nnobody is connected\n");
	assert_printed("\ninfo: cluster demo has no connected node\n");
	assert_int_equal(witness("remove demo"), 0);
}

static void the_path_of_the_directory_may_be_long(void **)
{
	witness_start();
	assert_int_equal(run("long=$T/$(printf %0200d 0) && mv \"$S\" \"$long\" && "
			     "\"$W\" status --state=\"$long\""),
			 0);
	assert_printed("\ncapacity: ");
}

static void a_stopped_process_does_not_answer(void **)
{
	struct control_socket s;

	witness_start();
	assert_int_equal(kill(witness_pid, SIGSTOP), 0);
	assert_int_equal(waitpid(witness_pid, nullptr, WUNTRACED), witness_pid);
	/* Often enough to fill the socket's backlog, so that connect() blocks too. */
	for (int i = 0; i < 20; i++) {
		assert_int_equal(control_socket_ask(dir, 1, &s), 0);
		assert_int_equal(s.state, SERVICE_SILENT);
	}
	assert_int_equal(kill(witness_pid, SIGCONT), 0);
	assert_int_equal(witness("status"), 0);
}

static void half_an_answer_is_none(void **)
{
	start_mock("flushes=1\n");
	assert_int_equal(run("touch \"$S/demo.disk\""), 0);
	assert_int_equal(witness("status"), 1);
	assert_printed(": not answering, ");
	assert_int_equal(witness("status --output-as=prometheus"), 1);
	assert_printed("\nqarb_witness_up 1\n");
	assert_printed("\nqarb_witness_served 0\n");
	assert_null(strstr(out, "cluster=\"demo\""));
	assert_int_equal(witness("remove demo"), 4);
	assert_int_equal(witness("remove --force demo"), 0);
}

static void a_service_without_a_socket_is_recognised(void **)
{
	assert_int_equal(flock(dir, LOCK_EX), 0);
	assert_int_equal(run("touch \"$S/demo.disk\""), 0);
	assert_int_equal(witness("status"), 0);
	assert_printed(": served, disks of 1 clusters\ninfo: no details");
	assert_int_equal(witness("remove demo"), 4);
	assert_int_equal(flock(dir, LOCK_UN), 0);
	assert_int_equal(witness("status"), 1);
	assert_int_equal(witness("remove demo"), 0);
}

/* The shared lock stands for a `status` that is interrupted while it looks at the lock. */
static void status_is_not_mistaken_for_a_service(void **)
{
	pid_t holder;

	assert_int_equal(flock(dir, LOCK_SH), 0);
	assert_int_equal(witness("status"), 1);
	holder = fork();
	if (holder == 0)
		_exit(usleep(300000) | flock(dir, LOCK_UN));
	witness_start();
	assert_int_equal(waitpid(holder, nullptr, 0), holder);
	assert_int_equal(witness("status"), 0);
}

static void a_user_without_access_gets_no_verdict(void **)
{
	struct witness_options c = { .state = witness_state };
	int status;
	pid_t pid;

	witness_start();
	assert_int_equal(fchmod(dir, 0444), 0);
	pid = fork();
	if (pid == 0) {
		(void)close(2);
		_exit(geteuid() == 0 && setuid(NOBODY) != 0 ? 77 : commands_status(&c, dir));
	}
	assert_int_equal(waitpid(pid, &status, 0), pid);
	assert_int_equal(fchmod(dir, 0700), 0);
	if (WEXITSTATUS(status) == 77)
		skip_because("needs a user other than root");
	assert_int_equal(WEXITSTATUS(status), COMMAND_NOT_PERMITTED);
}

static struct journal_stats storage;

void __wrap_journal_stats(struct journal_stats *stats);
void __wrap_journal_stats(struct journal_stats *stats)
{
	*stats = storage;
}

/* Run the part of the service that answers, with these figures of its storage. */
static int status_with(struct journal_stats stats)
{
	int exit_code;
	int ready[2];
	char byte;

	storage = stats;
	assert_int_equal(pipe(ready), 0);
	witness_pid = fork();
	if (witness_pid == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		control_socket_listen(dir);
		(void)control_socket_start_answering();
		(void)close(ready[1]);
		_exit(pause());
	}
	(void)close(ready[1]);
	assert_int_equal(read(ready[0], &byte, 1), 0);
	(void)close(ready[0]);
	exit_code = witness("status");
	witness_kill();
	return exit_code;
}

static void storage_that_fails_or_hangs_is_an_error(void **)
{
	assert_int_equal(status_with((struct journal_stats){ .errors = 2, .last_error = EIO }), 1);
	assert_printed("error: the last write to the storage failed: Input/output error; no ");
	assert_int_equal(status_with((struct journal_stats){ .flush_us_running = 7000000 }), 1);
	assert_printed("error: a write to the storage has been hanging for 7 s; no failover ");
	assert_printed(": see the kernel log, and repair or replace the storage\n");
	assert_int_equal(
		status_with((struct journal_stats){ .errors = 2, .flush_us_recent_max = 7000000 }),
		0);
	assert_printed(" 2 errors\n");
	assert_printed("warning: the storage is slow");
}

static struct nbd_handle *late_writer;

int __real_statedir_walk(int fd, statedir_see *see, void *context);
int __wrap_statedir_walk(int fd, statedir_see *see, void *context);
int __wrap_statedir_walk(int fd, statedir_see *see, void *context)
{
	uint8_t block[SLOTWIRE_SIZE];

	witness_slot(1, 1, 1, 1, block);
	if (late_writer != nullptr &&
	    raw_write(late_writer, block, sizeof(block), SLOT0 + SLOTWIRE_SIZE) != 0)
		return EIO;
	return __real_statedir_walk(fd, see, context);
}

static void a_disk_that_is_not_used_is_an_error(void **)
{
	start_with_a_disk();
	assert_int_equal(witness("status"), 0);
	assert_int_equal(run("cd \"$S\" && cp -a demo.disk copy && mv copy demo.disk"), 0);
	assert_int_equal(witness("status"), 1);
	assert_printed("error: the disk of cluster demo is not used: it is a copy");
	assert_printed("; see qarbctl health on a node");
}

static void two_corrupt_headers_are_an_error(void **)
{
	start_with_a_disk();
	assert_int_equal(run("dd if=/dev/zero of=\"$S/demo.disk\" bs=8k count=1 conv=notrunc 2>&1"),
			 0);
	assert_int_equal(witness("list"), 0);
	assert_printed("\ndemo                 both copies of the header are corrupt\n");
	assert_int_equal(witness("status"), 1);
	assert_printed(
		"error: the disk of cluster demo is not used: both copies of the header are");
}

/* Run a command in this process. returns: its exit code; `out` has the output. */
static int call(int (*command)(const struct witness_options *c, int dir))
{
	struct witness_options c = { .state = witness_state };
	char path[BLKDEV_PATH_SIZE];
	int saved = dup(1);
	int exit_code;
	int fd;

	fixture_path("output", path);
	fd = open(path, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	assert_true(fflush(stdout) == 0 && dup2(fd, 1) == 1);
	exit_code = command(&c, dir);
	assert_true(fflush(stdout) == 0 && dup2(saved, 1) == 1);
	(void)close(fd);
	(void)close(saved);
	assert_int_equal(run("cat \"$T/output\""), 0);
	return exit_code;
}

static int journal_reads;

int __real_journal_open(int fd);
int __wrap_journal_open(int fd);
int __wrap_journal_open(int fd)
{
	journal_reads++;
	return __real_journal_open(fd);
}

static void status_reads_the_journal_only_to_check_a_disk(void **)
{
	struct nbd_handle *h;

	start_with_a_disk();
	journal_reads = 0;
	assert_int_equal(call(commands_status), 0);
	assert_int_equal(journal_reads, 1);
	h = connect_node("demo/node/1/0000000000000001");
	assert_int_equal(call(commands_status), 0);
	nbd_close(h);
	assert_int_equal(journal_reads, 1);
}

/* A node writes its first block after `list` has read the journal. */
static void list_does_not_take_a_new_block_for_a_lost_one(void **)
{
	int exit_code;

	start_with_a_disk();
	late_writer = connect_node("demo/node/1/0000000000000001");
	exit_code = call(commands_list);
	witness_kill();
	nbd_close(late_writer);
	late_writer = nullptr;
	assert_int_equal(exit_code, 0);
	assert_printed("\ndemo                 w1 ");
	assert_int_equal(run("rm \"$S\"/journal.*"), 0);
	assert_int_equal(witness("list"), 0);
	assert_printed("not used: its newest blocks were in the journal");
	assert_printed("; see qarbctl health on a node");
}

static const char troubled[] = "clusters_max=2\nfrom_a_later_release=1\nflush_last_us=1500\n"
			       "overloaded=1\nwarning=renew it\n"
			       "error=\"keys.psk\" is unreadable\n"
			       "web/node/2/0000000000000001 [::1]:1 100 9000 old key\n"
			       "web/node/1/0000000000000001 [::1]:2 100 10 web@1\n"
			       "web/repair [::1]:4 100 0 \n"
			       "web/node/2/0000000000000001 [::1]:3 100 250 web@1\n"
			       "key=1 web web@1\nkey=3 db \nkey=9 db of a later release\n"
			       "refusal=2 100 [::1]:5: refused: \"no\"\n"
			       "end\n";

static void trouble_shows_in_every_form(void **)
{
	struct control_socket s;

	start_mock(troubled);
	assert_int_equal(run("touch \"$S/web.disk\" \"$S/db.disk\""), 0);
	assert_int_equal(witness("status"), 1);
	assert_null(strstr(out, "served"));
	assert_printed(" 9.0s old key\n");
	assert_printed("info: cluster db has no connected node\n"
		       "warning: no further cluster can create a disk: raise --clusters\n"
		       "warning: renew it\n"
		       "error: \"keys.psk\" is unreadable\n");
	assert_int_equal(witness("status --output-as=prometheus"), 1);
	assert_printed("\nqarb_witness_served 0\n");
	assert_printed("\nqarb_witness_storage_flush_last_seconds 0.001500\n");
	assert_printed("{cluster=\"db\"} 0\nqarb_witness_cluster_nodes{cluster=\"web\"} 2\n");
	assert_printed("\nqarb_witness_overloaded 1\n");
	assert_int_equal(witness("status --output-as=json >\"$T/a.json\"; cat \"$T/a.json\""), 0);
	assert_printed("\"state\": \"failing\"");
	assert_printed("\"key_name\": \"old key\"");
	assert_int_equal(run("tests/tools/schema-validate json witness-status \"$T/a.json\""), 0);
	assert_int_equal(control_socket_ask(dir, SERVICE_WAIT_MS, &s), 0);
	assert_int_equal(control_socket_count_nodes(&s, "web", "web@1"), 1);
}

static void a_witness_that_never_ran_has_json_and_metrics(void **)
{
	assert_int_equal(rmdir(witness_state), 0);
	assert_int_equal(witness("status --output-as=prometheus"), 1);
	assert_printed("\nqarb_witness_up 0\n");
	assert_int_equal(witness("status --output-as=json >\"$T/a.json\""), 1);
	assert_int_equal(run("tests/tools/schema-validate json witness-status \"$T/a.json\""), 0);
	assert_int_equal(witness("list --output-as=json"), 2);
}

/* A rule over a name that nothing prints never raises an alarm. */
static void alerts_name_what_is_printed(void **)
{
	witness_start();
	assert_int_equal(witness("status --output-as=prometheus >\"$T/metrics\""), 0);
	assert_int_equal(run("grep -o 'qarb_[a-z_]*' monitoring/qarb-witness.rules.yml | "
			     "while read -r m; do grep -c \"^# TYPE $m \" \"$T/metrics\"; done | "
			     "sort -u"),
			 0);
	assert_string_equal(out, "1\n");
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)
	const struct CMUnitTest tests[] = {
		TEST(connections_end_with_the_service),
		TEST(the_path_of_the_directory_may_be_long),
		TEST(a_stopped_process_does_not_answer),
		TEST(half_an_answer_is_none),
		TEST(a_service_without_a_socket_is_recognised),
		TEST(status_is_not_mistaken_for_a_service),
		TEST(a_user_without_access_gets_no_verdict),
		TEST(storage_that_fails_or_hangs_is_an_error),
		TEST(a_disk_that_is_not_used_is_an_error),
		TEST(two_corrupt_headers_are_an_error),
		TEST(status_reads_the_journal_only_to_check_a_disk),
		TEST(list_does_not_take_a_new_block_for_a_lost_one),
		TEST(trouble_shows_in_every_form),
		TEST(a_witness_that_never_ran_has_json_and_metrics),
		TEST(alerts_name_what_is_printed),
	};

	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
