/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Servers on the loopback device, and a node's directory of keys, for tests of connecting. */
#ifndef QARB_TESTS_FIXTURE_CONNECT_H
#define QARB_TESTS_FIXTURE_CONNECT_H

#include "fixture_tool.h"

#include "fixture_witness.h"
#include "arbiter/access.h"
#include "arbiter/witness/witness.h"
#include "qarbctl/disk/disk.h"

#define KEY_A "a:00112233445566778899aabbccddeeff\n"
#define KEY_B "b:ffeeddccbbaa99887766554433221100\n"
#define KEY_C "c:0123456789abcdef0123456789abcdef\n"

/* Run `qarbctl disk` with these words, ended by nullptr. */
#define disk(...) call(disk_main, "disk", __VA_ARGS__)

static char node_keys[BLKDEV_PATH_SIZE];
static pid_t servers[4];
static uint32_t server_count;

/* returns: the path of a file of this test, valid until the next call. */
static inline const char *test_path(const char *name)
{
	static char path[2 * BLKDEV_PATH_SIZE];

	(void)snprintf(path, sizeof(path), "%s/net/%s", fixture_folder, name);
	return path;
}

/* Write a file of this test, and make its directories. */
static inline void save(const char *name, const char *text)
{
	char path[2 * BLKDEV_PATH_SIZE];
	FILE *f;

	(void)snprintf(path, sizeof(path), "%s", test_path(name));
	for (char *at = path + strlen(fixture_folder); (at = strchr(at + 1, '/')) != nullptr;) {
		*at = 0;
		(void)mkdir(path, 0700);
		*at = '/';
	}
	f = fopen(path, "we");
	assert_true(f != nullptr && fputs(text, f) >= 0 && fclose(f) == 0);
}

/* in: argv, of a server; port_word, one of its words, which gets the option for a free port.
 * returns: the port, once the server listens. */
static inline uint32_t serve(const char *const *argv, char port_word[32])
{
	uint32_t port = witness_free_port();
	pid_t pid;

	(void)snprintf(port_word, 32, "--port=%u", port);
	pid = servers[server_count++] = fork();
	assert_true(pid >= 0);
	if (pid == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (getenv("WITNESS_LOG") == nullptr)
			(void)dup2(open("/dev/null", O_WRONLY | O_CLOEXEC), 2);
		(void)execvp(argv[0], (char *const *)(uintptr_t)argv);
		_exit(127);
	}
	for (int i = 0; !witness_answers_at(port); i++) {
		assert_int_equal(waitpid(pid, nullptr, WNOHANG), 0);
		assert_true(i < WITNESS_START_TRIES);
		(void)usleep(10000);
	}
	return port;
}

/* Move to a network namespace with only a loopback device, so that a witness can listen on all its
 * addresses.  returns: whether that is permitted. */
static inline bool isolate_network(void)
{
	/* NOLINTNEXTLINE(cert-env33-c): a fixed command */
	return unshare(CLONE_NEWNET) == 0 && system("ip link set lo up") == 0;
}

/* Start a witness with this state directory.  in: option, one more.  returns: its port. */
static inline uint32_t serve_witness(const char *state, const char *option)
{
	char program[BLKDEV_PATH_SIZE], state_word[3 * BLKDEV_PATH_SIZE], port_word[32];
	const char *const argv[] = { program, "-f", state_word, port_word, option, nullptr };

	witness_built("qarb-witness", program);
	(void)snprintf(state_word, sizeof(state_word), "--state=%s", test_path(state));
	return serve(argv, port_word);
}

/* returns: the address of the export demo, valid until the next call. */
static inline const char *target(const char *host, uint32_t port)
{
	static char text[BLKDEV_PATH_SIZE];

	(void)snprintf(text, sizeof(text), "witness:%s:%u/demo", host, port);
	return text;
}

static inline int connect_begin(void **)
{
	save("node/README", "");
	(void)snprintf(node_keys, sizeof(node_keys), "%.200s", test_path("node"));
	access_use_keys(node_keys);
	return 0;
}

static inline int connect_end(void **)
{
	while (server_count > 0) {
		(void)kill(servers[--server_count], SIGKILL);
		(void)waitpid(servers[server_count], nullptr, 0);
	}
	return nftw(test_path(""), remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}

#define CONNECT_TEST(test) cmocka_unit_test_setup_teardown(test, connect_begin, connect_end)

#endif
