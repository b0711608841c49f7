/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The server of witness/nbd in a child process on the loopback device, with a disk in memory, and
 * clients that send single bytes. The names of its exports:
 *
 *   ro        read-only
 *   refused   refused; the description names the client's key
 *   errors    each request fails with its offset as the errno
 *   slow      each request takes longer than the server's patience
 *   large     as large as the export of a node, and all zeros beyond the disk
 *   others    the disk
 */
#ifndef QARB_TESTS_FIXTURE_NBD_H
#define QARB_TESTS_FIXTURE_NBD_H

#include "fixture_connect.h"

#include <netinet/tcp.h>
#include <poll.h>

#include "sys/clock.h"
#include "sys/smallfile.h"
#include "wire/witness/windowwire.h"
#include "witness/nbd/server.h"

enum { NBD_WAIT_MS = 60000 };

static struct server_config nbd_config; /* for the next server */
static void (*nbd_prepare)(void);	/* runs in the next server before it serves */
static uint32_t nbd_port;
static uint8_t nbd_disk[HEADWIRE_DISK_SIZE];

struct test_export {
	char name[16];
	char refusal[256];
};

static inline bool export_open(const struct channel *c, const char *name, struct dialogue_export *e)
{
	struct test_export *t = calloc(1, sizeof(*t));

	if (t == nullptr)
		return false;
	(void)snprintf(t->name, sizeof(t->name), "%.15s", name);
	(void)snprintf(t->refusal, sizeof(t->refusal), "refused: not for '%s'", c->key.name);
	e->handle = t;
	e->size = strcmp(name, "large") == 0 ? WINDOWWIRE_END : sizeof(nbd_disk);
	e->read_only = strcmp(name, "ro") == 0;
	e->refusal = strcmp(name, "refused") == 0 ? t->refusal : nullptr;
	return true;
}

static inline int export_begin(const struct test_export *t, uint64_t offset)
{
	if (strcmp(t->name, "slow") == 0)
		clock_sleep_ms(5 * nbd_config.patience_ms / 4);
	return strcmp(t->name, "errors") == 0 ? (int)offset : 0;
}

static inline int export_read(void *handle, uint8_t *to, uint32_t size, uint64_t offset)
{
	if (offset + size <= sizeof(nbd_disk))
		memcpy(to, nbd_disk + offset, size);
	else
		memset(to, 0, size);
	return export_begin(handle, offset);
}

static inline int export_write(void *handle, const uint8_t *data, uint32_t size, uint64_t offset)
{
	if (offset + size <= sizeof(nbd_disk))
		memcpy(nbd_disk + offset, data, size);
	return export_begin(handle, offset);
}

static inline void report_to_log(const char *peer, const char *text)
{
	char line[1024];

	(void)!write(1, line, (size_t)snprintf(line, sizeof(line), "%s: %s\n", peer, text));
}

static inline bool find_key_a(const char *name, struct keyfile_key *key)
{
	*key = (struct keyfile_key){ .size = 16, .name = "a" };
	for (uint32_t i = 0; i < key->size; i++)
		key->secret[i] = (uint8_t)(0x11 * i);
	return strcmp(name, key->name) == 0;
}

enum nbd_login { NO_TLS, BY_KEY, BY_CERTIFICATE };

/* A server with keys knows KEY_A. One with certificates has them in the directory "w". */
static inline void nbd_serve(enum nbd_login login)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr = { htonl(INADDR_LOOPBACK) } };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	char why[CHANNEL_WHY_SIZE];
	pid_t pid;

	assert_true(bind(fd, (const struct sockaddr *)&a, sizeof(a)) == 0 && listen(fd, 256) == 0 &&
		    getsockname(fd, (struct sockaddr *)&a, &(socklen_t){ sizeof(a) }) == 0);
	assert_int_equal(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){ 1 }, sizeof(int)), 0);
	nbd_port = ntohs(a.sin_port);
	save("log", "");
	pid = servers[server_count++] = fork();
	assert_true(pid >= 0);
	if (pid > 0) {
		(void)close(fd);
		return;
	}
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)signal(SIGPIPE, SIG_DFL);
	(void)signal(SIGSEGV, SIG_DFL);
	(void)dup2(open(test_path("log"), O_WRONLY | O_APPEND | O_CLOEXEC), 1);
	if (login == BY_KEY)
		nbd_config.login = channel_login_by_key(find_key_a, why);
	if (login == BY_CERTIFICATE)
		nbd_config.login = channel_login_by_certificate(test_path("w"), why);
	if (login != NO_TLS && nbd_config.login == nullptr)
		_exit(1);
	nbd_config.listener[nbd_config.listener_count++] = fd;
	if (nbd_prepare != nullptr)
		nbd_prepare();
	server_run(&nbd_config);
}

static inline const char *nbd_log(void)
{
	static char text[65536];
	ssize_t n = smallfile_read(AT_FDCWD, test_path("log"), 0, text, sizeof(text) - 1);

	text[n > 0 ? n : 0] = 0;
	return text;
}

static inline void await_log(const char *phrase)
{
	for (int ms = 0; strstr(nbd_log(), phrase) == nullptr; ms += 5) {
		if (ms > NBD_WAIT_MS)
			fail_msg("no '%s' in the log:\n%s", phrase, nbd_log());
		clock_sleep_ms(5);
	}
}

/* ---- libnbd ---- */

/* A handle that also sends requests that the server is to refuse. */
static inline struct nbd_handle *handle_for(const char *export)
{
	struct nbd_handle *h = nbd_create();

	assert_non_null(h);
	assert_int_equal(nbd_set_strict_mode(h, 0) | nbd_set_export_name(h, export), 0);
	return h;
}

static inline bool handle_connects(struct nbd_handle *h)
{
	char port[16];

	(void)snprintf(port, sizeof(port), "%u", nbd_port);
	return nbd_connect_tcp(h, "127.0.0.1", port) == 0;
}

static inline struct nbd_handle *connected_to(const char *export)
{
	struct nbd_handle *h = handle_for(export);

	if (!handle_connects(h))
		fail_msg("%s\n%s", nbd_get_error(), nbd_log());
	return h;
}

static inline void assert_serves(struct nbd_handle *h)
{
	static uint8_t round;
	uint8_t written[100], got[sizeof(written)];

	memset(written, ++round, sizeof(written));
	assert_int_equal(nbd_pwrite(h, written, sizeof(written), 7, LIBNBD_CMD_FLAG_FUA), 0);
	assert_int_equal(raw_read(h, got, sizeof(got), 7), 0);
	assert_memory_equal(got, written, sizeof(got));
}

/* ---- single bytes, as the specification has them ---- */

#define GREETING "NBDMAGICIHAVEOPT\0\3"
#define FLAGS "\0\0\0\3"
/* The arguments are the last bytes of 32-bit numbers. */
#define OPTION(type, size) "IHAVEOPT\0\0\0" type "\0\0\0" size
#define ANSWER(option, type, size) "\0\3\xe8\x89\x04\x55\x65\xa9\0\0\0" option type "\0\0\0" size
#define ACK(option) ANSWER(option, "\0\0\0\1", "\0")
#define ERROR(option, code) ANSWER(option, "\x80\0\0" code, "\0")
#define INFO(option, size) ANSWER(option, "\0\0\0\3", size)
#define DISK_SIZE "\0\0\0\0\0\x08\x20\0"
/* At offset 0. The type has 8 bits, and the size 32. */
#define REQUEST(type, size) "\x25\x60\x95\x13\0\0\0" type "cookie!!\0\0\0\0\0\0\0\0" size
#define REPLY(error) "\x67\x44\x66\x98\0\0\0" error "cookie!!"

#define SEND(fd, text)                                                                             \
	assert_int_equal(send(fd, text, sizeof(text) - 1, MSG_NOSIGNAL), sizeof(text) - 1)
#define EXPECT(fd, text) expect_bytes(fd, text, sizeof(text) - 1)

static inline void expect_bytes(int fd, const char *bytes, size_t size)
{
	char got[512];

	assert_int_equal(recv(fd, got, size, MSG_WAITALL), size);
	assert_memory_equal(got, bytes, size);
}

static inline int plain_connect(void)
{
	struct sockaddr_in a = { .sin_family = AF_INET,
				 .sin_port = htons((uint16_t)nbd_port),
				 .sin_addr = { htonl(INADDR_LOOPBACK) } };
	struct timeval limit = { .tv_sec = NBD_WAIT_MS / 1000 };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &limit, sizeof(limit)), 0);
	assert_int_equal(connect(fd, (const struct sockaddr *)&a, sizeof(a)), 0);
	return fd;
}

static inline int plain_greeted(void)
{
	int fd = plain_connect();

	EXPECT(fd, GREETING);
	return fd;
}

/* returns: a connection to the export "large". */
static inline int plain_admitted(void)
{
	int fd = plain_greeted();

	SEND(fd, FLAGS OPTION("\1", "\5") "large");
	EXPECT(fd, "\0\0\2\0\0\0\0\0\0\x0d");
	return fd;
}

/* The server hangs up without another byte. This closes the socket. */
static inline void expect_end(int fd)
{
	char byte;
	ssize_t n = recv(fd, &byte, 1, 0);

	assert_true(n == 0 || (n < 0 && errno == ECONNRESET));
	(void)close(fd);
}

static inline int nbd_begin(void **state)
{
	static const struct dialogue_exports exports = { export_open, free, export_read,
							 export_write };

	(void)signal(SIGPIPE, SIG_IGN);
	nbd_prepare = nullptr;
	nbd_config = (struct server_config){ .exports = &exports,
					     .patience_ms = 10 * NBD_WAIT_MS,
					     .waiting_max = 100,
					     .threads_max = 200,
					     .report = report_to_log };
	return connect_begin(state);
}

/* No test may end a server. */
static inline int nbd_end(void **state)
{
	int ended = 0;

	for (uint32_t i = 0; i < server_count; i++) {
		siginfo_t info = {};

		(void)waitid(P_PID, (id_t)servers[i], &info, WEXITED | WNOHANG | WNOWAIT);
		ended |= info.si_pid != 0;
	}
	return connect_end(state) | ended;
}

#define NBD_TEST(test) cmocka_unit_test_setup_teardown(test, nbd_begin, nbd_end)

/* The code of the nodes gets as far as the disk, which is empty. */
static inline void node_connects(void)
{
	refused(disk("dump", target("127.0.0.1", nbd_port), nullptr), 1, "no quorum disk");
}

static inline void node_fails(enum arbiter_failure failure, const char *cause, const char *logged)
{
	refused(disk("dump", target("127.0.0.1", nbd_port), nullptr), 1, cause);
	assert_int_equal(access_failure(), failure);
	await_log(logged);
}

#endif
