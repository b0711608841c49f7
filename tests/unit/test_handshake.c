/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connecting to a witness that falls silent while the keys are negotiated. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <poll.h>
#include <sys/resource.h>

#include "fixture_witness.h"
#include "arbiter/witness/witness.h"
#include "sys/clock.h"

static uint32_t port;
static pid_t silent;
static int turns[2]; /* a pipe: the silent server speaks when a byte comes */

/* The first bytes of an NBD server, and its consent to TLS. */
static const uint8_t first_words[] = { 'N', 'B', 'D', 'M', 'A', 'G', 'I', 'C', 'I',
				       'H', 'A', 'V', 'E', 'O', 'P', 'T', 0,   3 };
static const uint8_t consent[] = { 0, 3, 0xe8, 0x89, 4, 0x55, 0x65, 0xa9, 0, 0,
				   0, 5, 0,    0,    0, 1,    0,    0,	  0, 0 };

/* Words that are there as soon as the connection is let libnbd go on to agree on keys, while it
 * should only connect.  No machine but this one is that fast.  So the server waits until that call
 * has returned. */
static bool wait_for_turn(void)
{
	struct pollfd p = { .fd = turns[0], .events = POLLIN };
	char bytes[64];

	while (poll(&p, 1, 0) == 1)
		if (read(turns[0], bytes, sizeof(bytes)) <= 0)
			return false;
	return read(turns[0], bytes, 1) == 1;
}

/* Called between the steps of connecting.  returns: whether to end. */
static bool give_turn(void *)
{
	return write(turns[1], "", 1) != 1;
}

static void serve_silence(int listener)
{
	uint8_t asked[20];

	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	for (;;) {
		int fd = accept(listener, nullptr, nullptr);

		if (fd < 0 || !wait_for_turn() || write(fd, first_words, sizeof(first_words)) < 0 ||
		    recv(fd, asked, sizeof(asked), MSG_WAITALL) != sizeof(asked) ||
		    write(fd, consent, sizeof(consent)) < 0)
			_exit(1);
	}
}

static int begin(void **)
{
	struct sockaddr_in a = { .sin_family = AF_INET };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	port = witness_free_port();
	witness_start_at(port, "on");
	a.sin_port = htons((uint16_t)port);
	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK + 1);
	assert_true(fd >= 0 && bind(fd, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
		    listen(fd, 8) == 0);
	assert_int_equal(pipe2(turns, O_CLOEXEC), 0);
	silent = fork();
	assert_true(silent >= 0);
	if (silent == 0)
		serve_silence(fd);
	(void)close(fd);
	return 0;
}

static int end(void **)
{
	if (silent > 0) {
		(void)kill(silent, SIGKILL);
		(void)waitpid(silent, nullptr, 0);
		(void)close(turns[0]);
		(void)close(turns[1]);
	}
	witness_kill();
	witness_remove_state();
	return 0;
}

static int make_folder(void **)
{
	return fixture_folder_make() ? 0 : -1;
}

static int remove_folder(void **)
{
	(void)fixture_folder_remove();
	return 0;
}

static uint64_t used_ms(void)
{
	struct rusage u;

	assert_int_equal(getrusage(RUSAGE_SELF, &u), 0);
	return (uint64_t)(u.ru_utime.tv_sec + u.ru_stime.tv_sec) * 1000 +
	       (uint64_t)(u.ru_utime.tv_usec + u.ru_stime.tv_usec) / 1000;
}

/* in: hosts; ms, that it may take. */
static enum rc try_to_connect(struct witness *w, const struct net_hosts *hosts, uint32_t ms)
{
	static const struct export_name name = { .cluster = "demo", .role = EXPORT_READ };
	const struct witness_address address = { .port = port, .tls = true };
	struct credentials credentials;
	char keys[BLKDEV_PATH_SIZE + 8];
	struct witness_params asked = {
		.hosts = hosts,
		.address = &address,
		.credentials = &credentials,
		.name = &name,
		.timeout_ms = ms,
		.again_ms = 100,
		.must_end = give_turn,
	};

	(void)snprintf(keys, sizeof(keys), "%s/tls", witness_state);
	assert_true(credentials_load(&credentials, keys, "", &address, w->why));
	return witness_connect(w, &asked);
}

static void silence_costs_no_time_of_the_cpu_and_ends(void **)
{
	static const struct net_hosts hosts = { .count = 1, .address = { "127.0.0.2" } };
	uint64_t start_ms = clock_now_ms();
	uint64_t before_ms = used_ms();
	struct witness w = {};

	assert_int_equal(try_to_connect(&w, &hosts, 1000), RC_NOTFOUND);
	assert_null(w.nbd);
	assert_in_range(clock_now_ms() - start_ms, 1000, 5000);
	assert_in_range(used_ms() - before_ms, 0, 300);
}

static void another_address_is_taken_meanwhile(void **)
{
	static const struct net_hosts hosts = { .count = 2,
						.address = { "127.0.0.2", "127.0.0.1" } };
	uint64_t start_ms = clock_now_ms();
	struct witness w = {};

	assert_int_equal(try_to_connect(&w, &hosts, 20000), RC_OK);
	assert_in_range(clock_now_ms() - start_ms, 0, 10000);
	witness_close(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(silence_costs_no_time_of_the_cpu_and_ends, begin,
						end),
		cmocka_unit_test_setup_teardown(another_address_is_taken_meanwhile, begin, end),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
