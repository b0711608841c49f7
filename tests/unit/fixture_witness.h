/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A witness for a test: the program that was built, without TLS on a Unix socket in the fixture's
 * directory, and connections to it by libnbd. Include this after cmocka.h.
 */
#ifndef QARB_TESTS_FIXTURE_WITNESS_H
#define QARB_TESTS_FIXTURE_WITNESS_H

#include <errno.h>
#include <ftw.h>
#include <libnbd.h>
#include <netinet/in.h>
#include <sched.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "fixture_device.h"
#include "base/util.h"
#include "wire/headwire.h"
#include "wire/slotwire.h"

enum { WITNESS_START_TRIES = 6000 };

static char witness_socket[BLKDEV_PATH_SIZE];
static char witness_state[BLKDEV_PATH_SIZE];
static char witness_log[BLKDEV_PATH_SIZE] = "/dev/null"; /* of a witness on a Unix socket */
static pid_t witness_pid;
static rlim_t witness_files; /* limit for the next witness on a Unix socket; 0: none */

static inline void witness_built(const char *name, char path[BLKDEV_PATH_SIZE])
{
	const char *build = getenv("BUILD");

	(void)snprintf(path, BLKDEV_PATH_SIZE, "%s/witness/%s", build ? build : "build", name);
}

/* Pass a listening socket on to the next program, as systemd does. */
static inline void witness_pass_socket(void)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);
	char pid[16];

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%.100s", witness_socket);
	(void)snprintf(pid, sizeof(pid), "%d", (int)getpid());
	if (bind(fd, (const struct sockaddr *)&a, sizeof(a)) != 0 || listen(fd, 128) != 0 ||
	    dup2(fd, 3) != 3 || setenv("LISTEN_PID", pid, 1) != 0 ||
	    setenv("LISTEN_FDS", "1", 1) != 0)
		_exit(126);
}

/* Runs in the child process.
 * in: option, one more or nullptr; small, put the state directory on an almost full filesystem that
 * only this process sees. */
static inline void witness_exec(const char *option, bool small)
{
	char program[BLKDEV_PATH_SIZE];
	char state[BLKDEV_PATH_SIZE + 8];
	int to = open(witness_log, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	if (small && (unshare(CLONE_NEWNS) != 0 ||
		      mount(nullptr, "/", nullptr, MS_REC | MS_PRIVATE, nullptr) != 0 ||
		      mount("none", witness_state, "tmpfs", 0, "size=64k") != 0))
		_exit(77);
	if (witness_files != 0)
		(void)setrlimit(RLIMIT_NOFILE, &(struct rlimit){ witness_files, witness_files });
	witness_built("qarb-witness", program);
	(void)snprintf(state, sizeof(state), "--state=%s", witness_state);
	if (getenv("WITNESS_LOG") == nullptr)
		(void)dup2(to, 2);
	witness_pass_socket();
	(void)execl(program, program, "-f", "--tls=off", state, option, nullptr);
	_exit(127);
}

/* The socket exists before the witness is ready, so wait for its greeting. */
static inline bool witness_answers(void)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	char first;
	bool good;

	(void)snprintf(a.sun_path, sizeof(a.sun_path), "%.100s", witness_socket);
	good = fd >= 0 && connect(fd, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
	       read(fd, &first, 1) == 1;
	if (fd >= 0)
		(void)close(fd);
	return good;
}

/* returns: 0, or the exit status of a witness that does not start to serve. */
static inline int witness_start_with(const char *option, bool small)
{
	fixture_path("socket", witness_socket);
	fixture_path("state", witness_state);
	(void)unlink(witness_socket);
	(void)mkdir(witness_state, 0700);
	witness_pid = fork();
	assert_true(witness_pid >= 0);
	if (witness_pid == 0)
		witness_exec(option, small);
	for (int i = 0; i < WITNESS_START_TRIES; i++) {
		int status;

		if (witness_answers())
			return 0;
		if (waitpid(witness_pid, &status, WNOHANG) == witness_pid) {
			witness_pid = 0;
			return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
		}
		(void)usleep(10000);
	}
	fail_msg("the witness does not serve");
	return -1;
}

static inline void witness_start(void)
{
	assert_int_equal(witness_start_with(nullptr, false), 0);
}

/* A port of the loopback device that is free at this moment. */
static inline uint32_t witness_free_port(void)
{
	struct sockaddr_in a = { .sin_family = AF_INET };
	socklen_t size = sizeof(a);
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	assert_true(fd >= 0 && bind(fd, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
		    getsockname(fd, (struct sockaddr *)&a, &size) == 0);
	(void)close(fd);
	return ntohs(a.sin_port);
}

static inline bool witness_answers_at(uint32_t port)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_port = htons((uint16_t)port) };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	bool good;

	a.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
	good = fd >= 0 && connect(fd, (const struct sockaddr *)&a, sizeof(a)) == 0;
	if (fd >= 0)
		(void)close(fd);
	return good;
}

/* Start the program itself on the loopback device, like a service manager.
 * in: tls, "on" or "off". */
static inline void witness_start_at(uint32_t port, const char *tls)
{
	char program[BLKDEV_PATH_SIZE];
	char words[3][BLKDEV_PATH_SIZE + 16];

	fixture_path("state", witness_state);
	(void)mkdir(witness_state, 0700);
	witness_built("qarb-witness", program);
	(void)snprintf(words[0], sizeof(words[0]), "--state=%s", witness_state);
	(void)snprintf(words[1], sizeof(words[1]), "--port=%u", port);
	(void)snprintf(words[2], sizeof(words[2]), "--tls=%s", tls);
	witness_pid = fork();
	assert_true(witness_pid >= 0);
	if (witness_pid == 0) {
		int to = open("/dev/null", O_WRONLY | O_CLOEXEC);

		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		if (getenv("WITNESS_LOG") == nullptr)
			(void)dup2(to, 2);
		(void)execl(program, program, "-f", "--listen=127.0.0.1", words[0], words[1],
			    words[2], nullptr);
		_exit(127);
	}
	for (int i = 0; !witness_answers_at(port); i++) {
		assert_int_equal(waitpid(witness_pid, nullptr, WNOHANG), 0);
		assert_true(i < WITNESS_START_TRIES);
		(void)usleep(10000);
	}
}

/* A witness that is killed may leave files of any name. */
static inline void witness_remove_state(void)
{
	(void)nftw(witness_state, remove_entry, 8, FTW_DEPTH | FTW_PHYS);
}

/* Kill the witness, as a loss of power would. */
static inline void witness_kill(void)
{
	if (witness_pid > 0) {
		(void)kill(witness_pid, SIGKILL);
		(void)waitpid(witness_pid, nullptr, 0);
	}
	witness_pid = 0;
}

/* returns: a connection to this export, nullptr if it is refused. */
static inline struct nbd_handle *raw_connect(const char *export)
{
	struct nbd_handle *h = nbd_create();

	assert_non_null(h);
	/* Let libnbd send requests that the server is to refuse. */
	assert_int_equal(nbd_set_strict_mode(h, 0), 0);
	assert_int_equal(nbd_set_full_info(h, true), 0);
	if (nbd_set_export_name(h, export) == 0 && nbd_connect_unix(h, witness_socket) == 0)
		return h;
	nbd_close(h);
	return nullptr;
}

/* returns: 0 or the error that the server answers with. */
static inline int raw_write(struct nbd_handle *h, const void *data, size_t size, uint64_t offset)
{
	return nbd_pwrite(h, data, size, offset, 0) == 0 ? 0 : nbd_get_errno();
}

static inline int raw_read(struct nbd_handle *h, void *data, size_t size, uint64_t offset)
{
	return nbd_pread(h, data, size, offset, 0) == 0 ? 0 : nbd_get_errno();
}

/* A slot as a running daemon writes it. */
static inline void witness_slot(uint8_t number, uint32_t node_id, uint64_t sequence, uint32_t copy,
				uint8_t block[SLOTWIRE_SIZE])
{
	uint8_t uuid[UUID_SIZE];
	struct slot s;

	memset(uuid, number, sizeof(uuid));
	memset(&s, 0, sizeof(s));
	s.node_id = node_id;
	s.state = SLOT_RUNNING;
	s.sequence = sequence;
	slotwire_encode(&s, uuid, node_id - 1, copy, block);
}

/* The image that disk init writes for the nodes 1 and 2.
 * in: number, from which its UUID is made. */
static inline void witness_image(uint8_t number, uint8_t *disk)
{
	struct disk_header h;
	struct slot s;

	memset(disk, 0, HEADWIRE_DISK_SIZE);
	memset(&h, 0, sizeof(h));
	h.version = h.version_oldest = HEADWIRE_VERSION;
	(void)snprintf(h.label, sizeof(h.label), "w%u", number);
	(void)snprintf(h.cluster_name, sizeof(h.cluster_name), "demo");
	h.block_size = HEADWIRE_BLOCK_SIZE;
	h.slot_offset = HEADWIRE_SLOT_OFFSET;
	memset(h.facts.uuid, number, UUID_SIZE);
	h.facts.slot_count = NODES_MAX;
	h.facts.map.count = 2;
	for (uint32_t copy = 0; copy < 2; copy++) {
		for (uint32_t i = 0; i < 2; i++) {
			h.facts.map.node_id[i] = i + 1;
			memset(&s, 0, sizeof(s));
			s.node_id = i + 1;
			s.cast = CAST_UNKNOWN;
			slotwire_encode(&s, h.facts.uuid, i, copy,
					disk + headwire_slot_offset(i, copy));
		}
		headwire_encode(&h, copy, disk + (size_t)copy * HEADWIRE_SIZE);
	}
}

#endif
