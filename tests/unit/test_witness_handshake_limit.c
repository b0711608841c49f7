/* SPDX-License-Identifier: GPL-2.0-or-later */
/* How many connections a witness lets wait for their handshake. */
#include "fixture_witness_keys.h"
#include "sys/smallfile.h"
#include "witness/server/handshake_limit.h"

static void silent_connections_do_not_keep_a_node_out(void **)
{
	struct sockaddr_in a = {
		AF_INET, htons((uint16_t)port), { htonl(INADDR_LOOPBACK) }, { 0 }
	};
	struct nbd_handle *served;
	int silent[2 * FILES];

	start("-f");
	served = admit(SHARED, "web");
	for (size_t i = 0; i < ARRAY_SIZE(silent); i++) {
		silent[i] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
		assert_int_equal(connect(silent[i], (const struct sockaddr *)&a, sizeof(a)), 0);
		assert_int_equal(poll(&(struct pollfd){ silent[i], POLLIN, 0 }, 1, 10000), 1);
	}
	opens(SHARED, "db");
	assert_true(works(served));
	await_log("too many connections have not finished their handshake");
	nbd_close(served);
	for (size_t i = 0; i < ARRAY_SIZE(silent); i++)
		(void)close(silent[i]);
}

static void silent_connections_do_not_use_up_a_limit_on_memory(void **state)
{
	memory = 24 << 20;
	silent_connections_do_not_keep_a_node_out(state);
	assert_null(strstr(load("log"), "memory"));
}

/* The control group of this test. Its files are those of systemd's MemoryMax. */
static const char *memory_max;

bool __wrap_smallfile_read_line(const char *path, char *line, size_t size);
bool __wrap_smallfile_read_line(const char *path, char *line, size_t size)
{
	bool own = strcmp(path, "/sys/fs/cgroup/a.slice/w.service/memory.max") == 0;

	(void)snprintf(line, size, "%s", own ? memory_max : "0::/a.slice/w.service");
	return true;
}

static void a_control_group_limits_the_waiting_connections(void **)
{
	struct rlimit data, addresses;

	assert_int_equal(getrlimit(RLIMIT_DATA, &data) | getrlimit(RLIMIT_AS, &addresses), 0);
	if (data.rlim_cur != RLIM_INFINITY || addresses.rlim_cur != RLIM_INFINITY ||
	    sysconf(_SC_OPEN_MAX) < MANY_FILES)
		skip_because("needs 1024 files, and no limit on memory");
	memory_max = "max";
	assert_in_range(handshake_limit(), 128, 512);
	memory_max = "33554432";
	assert_int_equal(handshake_limit(), 64);
	memory_max = "1";
	assert_int_equal(handshake_limit(), 8);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(silent_connections_do_not_keep_a_node_out),
		TEST(silent_connections_do_not_use_up_a_limit_on_memory),
		TEST(a_control_group_limits_the_waiting_connections),
	};
	char path[BLKDEV_PATH_SIZE];

	witness_built("qarb-witness", path);
	if (realpath(path, program) == nullptr)
		return 1;
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
