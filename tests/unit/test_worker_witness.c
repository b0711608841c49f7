/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The requests of a disk worker to its witness: what it reports to the deciding process, and that a
 * short absence of the witness costs nothing. */
#include "fixture_worker_witness.h"

#include "fixture_witness.h"
#include "qarbd/worker/worker.h"

static void blocks_are_written_and_read(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	make_disk("demo", nullptr);
	/* No write of a former daemon can land late on a witness, so there is no wait. */
	worker_start();
	wait_open(&disk);
	assert_true(atomic_load(&p->write_failed_ms) == 0);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
	submit(&shm->diskio[0].read, disk.slots_offset, SHM_PAIR_SIZE);
	assert_true(ended(&p->read, PATIENCE_MS));
	assert_int_equal(p->read.rc, RC_OK);
	assert_memory_equal(shm->buffer[0] + SHM_WRITE_SIZE + SLOTWIRE_SIZE, shm->buffer[0],
			    SLOTWIRE_SIZE);
	/* A block that the witness refuses counts as a failed write. */
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	shm->buffer[0][100] ^= 1;
	submit(&shm->diskio[0].write, disk.slots_offset, SLOTWIRE_SIZE);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_IO);
	expect_logged("write failed: the witness refuses the block: see its log");
	assert_true(atomic_load(&p->write_failed_ms) == 0);
}

static enum storage_state storage_in_status(void)
{
	struct shm_trouble trouble = { .storage = STORAGE_WORKS };

	(void)LATEST_GET(&shm->diskio[0].trouble, &trouble);
	return trouble.storage;
}

static void read_header(void)
{
	submit(&shm->diskio[0].read, 0, HEADWIRE_SLOT_OFFSET);
	assert_true(ended(&shm->diskio[0].read, PATIENCE_MS));
	assert_int_equal(shm->diskio[0].read.rc, RC_OK);
}

/* The journal is created by the first block, which a directory in its place lets fail. */
static void fail_to_store_a_block(struct shm_disk *disk, char journal[BLKDEV_PATH_SIZE])
{
	start_with_disk(disk);
	fixture_path("state/journal.0", journal);
	assert_int_equal(mkdir(journal, 0700), 0);
	submit_block(disk, 1);
	assert_true(ended(&shm->diskio[0].write, PATIENCE_MS));
	assert_int_equal(shm->diskio[0].write.rc, RC_IO);
}

static void the_state_of_the_storage_reaches_the_status(void **)
{
	struct shm_disk disk = { .open = false };
	char journal[BLKDEV_PATH_SIZE];

	fail_to_store_a_block(&disk, journal);
	expect_logged("write failed: the storage of the witness has failed");
	read_header();
	assert_int_equal(storage_in_status(), STORAGE_FAILS);
	assert_int_equal(rmdir(journal), 0);
	submit_block(&disk, 2);
	assert_true(ended(&shm->diskio[0].write, PATIENCE_MS));
	read_header();
	assert_int_equal(storage_in_status(), STORAGE_WORKS);
	expect_logged("the storage of the witness works again");
}

/* The worker finds both requests when it wakes up. */
static void submit_round(const struct shm_disk *disk, uint64_t sequence)
{
	stop(child);
	submit_block(disk, sequence);
	submit(&shm->diskio[0].read, disk->slots_offset, 2 * SHM_PAIR_SIZE);
	assert_int_equal(kill(child, SIGCONT), 0);
}

static void expect_round(uint64_t sequence)
{
	const struct shm_diskio *p = &shm->diskio[0];

	assert_true(ended(&p->read, PATIENCE_MS) && ended(&p->write, 0));
	assert_int_equal(p->write.rc, RC_OK);
	assert_int_equal(p->read.rc, RC_OK);
	assert_int_equal(p->read.start_ms, p->write.start_ms);
	assert_memory_equal(shm->buffer[0] + SHM_WRITE_SIZE + sequence % 2 * SLOTWIRE_SIZE,
			    shm->buffer[0], SLOTWIRE_SIZE);
}

/* returns: the size of the read. */
static unsigned int round_without_waiting(void)
{
	struct shm_disk disk = { .open = false };

	start_with_disk(&disk);
	stop(witness_pid);
	submit_round(&disk, 1);
	wait_for_count(&spy->reads);
	assert_int_equal(spy->reads, 1);
	assert_int_equal(kill(witness_pid, SIGCONT), 0);
	expect_round(1);
	/* Both are repeated on a new connection. */
	witness_kill();
	submit_round(&disk, 2);
	witness_start_at(port, "off");
	expect_round(2);
	return spy->read_size;
}

static void the_read_does_not_wait_for_the_reply_to_the_write(void **)
{
	assert_in_range(round_without_waiting(), 1, SLOTWIRE_SIZE / 2);
}

static void a_server_without_a_window_gets_plain_blocks(void **)
{
	spy->no_window = true;
	assert_int_equal(round_without_waiting(), 2 * SHM_PAIR_SIZE);
}

static void a_slow_witness_keeps_its_connection(void **)
{
	struct shm_disk disk = { .open = false };

	config.policy.hold_ms = 2000;
	start_with_disk(&disk);
	stop(witness_pid);
	submit_round(&disk, 1);
	wait_for_count(&spy->probes);
	assert_false(ended(&shm->diskio[0].write, 650));
	assert_int_equal(kill(witness_pid, SIGCONT), 0);
	expect_round(1);
	assert_int_equal(spy->connections, 0);
	/* Each probe would add to the load of an overloaded witness. */
	assert_in_range(spy->probes, 1, 7);
}

static void a_refused_block_costs_no_connection(void **)
{
	struct shm_disk disk = { .open = false };

	config.policy.hold_ms = PATIENCE_MS; /* a slow flush must not cost one either */
	start_with_disk(&disk);
	submit_round(&disk, 4);
	expect_round(4);
	(void)usleep(1000000); /* a device is opened again at most once per second */
	submit_round(&disk, 2);
	assert_true(ended(&shm->diskio[0].read, PATIENCE_MS));
	assert_int_equal(shm->diskio[0].write.rc, RC_IO);
	submit_round(&disk, 6);
	expect_round(6);
	assert_int_equal(spy->connections, 0);
}

static void a_witness_that_ends_every_connection_is_not_flooded(void **)
{
	struct shm_disk disk = { .open = false };
	uint64_t start_ms = clock_now_ms();

	spy->wrong_step = true;
	start_with_disk(&disk);
	submit_round(&disk, 1);
	expect_logged("does not answer: the witness closed the session");
	spy->wrong_step = false;
	expect_round(1);
	assert_in_range(spy->connections, 1, 6 + (clock_now_ms() - start_ms) / 500);
}

static void a_witness_that_restarts_during_a_rest_is_connected_again(void **)
{
	struct shm_disk disk = { .open = false };

	config.policy.rest_ms = 30000;
	start_with_disk(&disk);
	spy->connections = 0;
	witness_kill();
	wait_for_count(&spy->connections);
	witness_start_at(port, "off");
	submit_block(&disk, 1);
	assert_true(ended(&shm->diskio[0].write, PATIENCE_MS));
	assert_int_equal(shm->diskio[0].write.rc, RC_OK);
}

static void a_witness_that_restarts_costs_no_request(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	uint64_t start_ms;

	start_with_disk(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	witness_kill();
	spy->connections = 0;
	submit_block(&disk, 2);
	wait_for_count(&spy->connections);
	start_ms = clock_now_ms();
	assert_false(ended(&p->write, 700));
	witness_start_at(port, "off");
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
	/* The lease counts from the first attempt. */
	assert_true(p->write.start_ms <= start_ms);
	expect_logged("does not answer: ");
	expect_logged("answers again after ");
}

/* Relay bytes between two connections until one of them ends. After a SIGUSR1, the next reply to
 * the client is delayed. */
static volatile sig_atomic_t late;

static void be_late(int)
{
	late = 1;
}

static void relay(int client, int server)
{
	struct pollfd p[2] = { { .fd = client, .events = POLLIN },
			       { .fd = server, .events = POLLIN } };
	char bytes[65536];

	for (;;) {
		if (poll(p, 2, -1) < 0)
			continue;
		for (int i = 0; i < 2; i++) {
			ssize_t n = p[i].revents != 0 ? read(p[i].fd, bytes, sizeof(bytes)) : -1;

			if (p[i].revents == 0)
				continue;
			if (i == 1 && late != 0) {
				late = 0;
				(void)usleep(1500000);
			}
			if (n <= 0 || write(p[1 - i].fd, bytes, (size_t)n) != n)
				_exit(0);
		}
	}
}

/* A proxy to the witness that accepts one connection. out: at, its port. */
static pid_t one_connection(uint32_t *at)
{
	struct sockaddr_in a = { .sin_family = AF_INET };
	int listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	int server = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	socklen_t size = sizeof(a);
	pid_t pid;

	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_true(listener >= 0 && bind(listener, (const struct sockaddr *)&a, size) == 0 &&
		    getsockname(listener, (struct sockaddr *)&a, &size) == 0 &&
		    listen(listener, 8) == 0);
	*at = ntohs(a.sin_port);
	pid = fork();
	assert_true(pid >= 0);
	if (pid != 0) {
		(void)close(listener);
		(void)close(server);
		return pid;
	}
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGUSR1, be_late);
	a.sin_port = htons((uint16_t)port);
	if (connect(server, (const struct sockaddr *)&a, sizeof(a)) == 0)
		relay(accept(listener, nullptr, nullptr), server);
	_exit(1);
}

/* The worker tries a new connection meanwhile, but does not get one. */
static void an_answer_that_is_late_is_taken(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];
	uint32_t at;
	pid_t way = one_connection(&at);

	make_disk("demo", nullptr);
	(void)snprintf(config.arbiter[0].device, sizeof(config.arbiter[0].device),
		       "witness:127.0.0.1:%u/demo?tls=off", at);
	worker_start();
	wait_open(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(kill(way, SIGUSR1), 0);
	submit_block(&disk, 2);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
	submit_block(&disk, 3);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
	(void)kill(way, SIGKILL);
	(void)waitpid(way, nullptr, 0);
}

static void a_worker_that_dies_is_followed_by_one_that_goes_on(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	start_with_disk(&disk);
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	worker_end();
	witness_kill();
	submit_block(&disk, 2);
	worker_start();
	assert_false(ended(&p->write, 300));
	witness_start_at(port, "off");
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_OK);
}

static void another_disk_is_not_taken_for_the_one_that_was_used(void **)
{
	struct shm_disk disk = { .open = false };
	const struct shm_diskio *p = &shm->diskio[0];

	start_with_disk(&disk);
	make_disk("demo", "--force");
	submit_block(&disk, 1);
	assert_true(ended(&p->write, PATIENCE_MS));
	assert_int_equal(p->write.rc, RC_IO);
	expect_logged("this is not the quorum disk that was used before, so it is ignored until "
		      "qarbd restarts");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		with_witness(blocks_are_written_and_read),
		with_witness(the_state_of_the_storage_reaches_the_status),
		with_witness(the_read_does_not_wait_for_the_reply_to_the_write),
		with_witness(a_server_without_a_window_gets_plain_blocks),
		with_witness(a_slow_witness_keeps_its_connection),
		with_witness(a_refused_block_costs_no_connection),
		with_witness(a_witness_that_ends_every_connection_is_not_flooded),
		with_witness(a_witness_that_restarts_costs_no_request),
		with_witness(a_witness_that_restarts_during_a_rest_is_connected_again),
		with_witness(an_answer_that_is_late_is_taken),
		with_witness(a_worker_that_dies_is_followed_by_one_that_goes_on),
		with_witness(another_disk_is_not_taken_for_the_one_that_was_used),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
