/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The real witness with keys on the loopback device, its commands, and clients that log in. */
#ifndef QARB_TESTS_FIXTURE_WITNESS_KEYS_H
#define QARB_TESTS_FIXTURE_WITNESS_KEYS_H

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <limits.h>
#include <poll.h>
#include <sys/resource.h>

#include "fixture_witness.h"
#include "sys/smallfile.h"

enum {
	TEXT_SIZE = 16384,
	PATIENCE = 6000,
	PAUSE_US = 10000,
	OTHER_USER = 64123,
	FILES = 64,
	MANY_FILES = 1024
};

#define SHARED "tls/keys.psk"
#define WEB "tls/cluster-web.psk"
#define NODE_1 "web/node/1/00000000000000a1"
#define NODE_2 "web/node/2/00000000000000a2"

static char program[PATH_MAX];
static char text[TEXT_SIZE]; /* the output of a command, a file, or a refusal */
static uint32_t port;
static bool unprivileged; /* run the service as OTHER_USER */
static rlim_t memory;	  /* limit on the data of the service; 0: none */

static inline int setup(void **)
{
	port = witness_free_port();
	unprivileged = false;
	memory = 0;
	return fixture_folder_make() && chdir(fixture_folder) == 0 ? 0 : -1;
}

static inline int teardown(void **)
{
	witness_kill();
	return unsetenv("GNUTLS_SYSTEM_PRIORITY_FILE") | unsetenv("NOTIFY_SOCKET") | chdir("/") |
	       fixture_folder_remove();
}

static inline const char *load(const char *file)
{
	ssize_t n = smallfile_read(AT_FDCWD, file, 0, text, sizeof(text) - 1);

	text[n > 0 ? n : 0] = 0;
	return text;
}

static inline void save(const char *file, const char *content)
{
	assert_true(smallfile_replace(AT_FDCWD, file, content, 0600));
}

/* Run qarb-witness with the current directory as its state, and few file descriptors. */
static inline pid_t spawn(const char *words, const char *output, bool other_user)
{
	char copy[256], option[32], *rest = copy;
	char state[] = "--state=.", listen[] = "--listen=127.0.0.1";
	char *argv[16] = { program, state, listen, option };
	int fd = open(output, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
	rlim_t files = memory != 0 ? MANY_FILES : FILES;
	pid_t pid = fork();

	assert_true(fd >= 0 && pid >= 0);
	if (pid > 0) {
		(void)close(fd);
		return pid;
	}
	(void)snprintf(copy, sizeof(copy), "%s", words);
	(void)snprintf(option, sizeof(option), "--port=%u", port);
	for (int n = 4; rest != nullptr; n++)
		argv[n] = strsep(&rest, " ");
	if (dup2(fd, 1) < 0 || dup2(fd, 2) < 0 ||
	    setrlimit(RLIMIT_NOFILE, &(struct rlimit){ files, files }) != 0 ||
	    (memory != 0 && setrlimit(RLIMIT_DATA, &(struct rlimit){ memory, memory }) != 0) ||
	    (other_user && (setgid(OTHER_USER) != 0 || setuid(OTHER_USER) != 0)))
		_exit(126);
	(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
	(void)execv(program, argv);
	_exit(127);
}

static inline int run_as(bool other_user, const char *words)
{
	int status = -1;

	assert_true(waitpid(spawn(words, "out", other_user), &status, 0) > 0);
	(void)load("out");
	return WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}

static inline void expect(const char *phrase)
{
	if (strstr(text, phrase) == nullptr)
		fail_msg("no '%s' in: %s", phrase, text);
}

static inline void run(const char *words, int exit_code, const char *phrase)
{
	int got = run_as(false, words);

	if (got != exit_code)
		fail_msg("%s: exit code %d, not %d: %s", words, got, exit_code, text);
	expect(phrase);
}

static inline void await_status(int exit_code, const char *phrase)
{
	for (int i = 0; i < PATIENCE && run_as(false, "status") != exit_code; i++)
		(void)usleep(PAUSE_US);
	run("status", exit_code, phrase);
}

static inline void await_log(const char *phrase)
{
	for (int i = 0; i < PATIENCE && strstr(load("log"), phrase) == nullptr; i++)
		(void)usleep(PAUSE_US);
	expect(phrase);
}

/* Start the service as systemd does, and wait until it reports that it is ready. */
static inline void start(const char *words)
{
	struct sockaddr_un a = { AF_UNIX, "notify" };
	struct pollfd p = { socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0), POLLIN, 0 };
	char message[16] = "";

	(void)unlink(a.sun_path);
	assert_int_equal(bind(p.fd, (const struct sockaddr *)&a, sizeof(a)), 0);
	assert_int_equal(chmod(a.sun_path, 0666) | setenv("NOTIFY_SOCKET", a.sun_path, 1), 0);
	witness_pid = spawn(words, "log", unprivileged);
	if (poll(&p, 1, PATIENCE * PAUSE_US / 1000) != 1)
		fail_msg("the witness is not ready: %s", load("log"));
	assert_true(recv(p.fd, message, sizeof(message) - 1, 0) > 0);
	assert_string_equal(message, "READY=1");
	assert_int_equal(close(p.fd) | unsetenv("NOTIFY_SOCKET"), 0);
}

static inline bool works(struct nbd_handle *h)
{
	uint8_t block[HEADWIRE_BLOCK_SIZE];

	return nbd_pread(h, block, sizeof(block), HEADWIRE_SLOT_OFFSET, 0) == 0;
}

/* in: key, a file whose first key is used; nullptr for no TLS.
 * returns: nullptr if the client is refused. text then has the reason that the client was given. */
static inline struct nbd_handle *connect_with(const char *key, const char *export)
{
	struct nbd_handle *h = nbd_create();
	char service[16], *description;

	assert_non_null(h);
	if (key != nullptr) {
		text[strcspn(load(key), ":")] = 0;
		assert_int_equal(nbd_set_tls(h, LIBNBD_TLS_REQUIRE) | nbd_set_tls_psk_file(h, key) |
					 nbd_set_tls_username(h, text),
				 0);
	}
	(void)snprintf(service, sizeof(service), "%u", port);
	(void)snprintf(text, sizeof(text), "no connection");
	assert_int_equal(nbd_set_export_name(h, export) | nbd_set_full_info(h, true), 0);
	if (nbd_connect_tcp(h, "127.0.0.1", service) == 0) {
		description = nbd_get_export_description(h);
		if (description == nullptr)
			return h;
		(void)snprintf(text, sizeof(text), "%s", description);
		free(description);
		assert_false(works(h));
	}
	nbd_close(h);
	return nullptr;
}

static inline struct nbd_handle *admit(const char *key, const char *export)
{
	struct nbd_handle *h = connect_with(key, export);

	if (h == nullptr)
		fail_msg("%s does not open %s: %s", key, export, text);
	if (!works(h))
		fail_msg("%s cannot be read: %s\n%s", export, nbd_get_error(), load("log"));
	return h;
}

static inline void opens(const char *key, const char *export)
{
	nbd_close(admit(key, export));
}

static inline void is_refused(const char *key, const char *export, const char *phrase)
{
	assert_null(connect_with(key, export));
	expect(phrase);
}

static inline void await_end(struct nbd_handle *h)
{
	struct pollfd p = { nbd_aio_get_fd(h), POLLRDHUP, 0 };

	assert_int_equal(poll(&p, 1, PATIENCE * PAUSE_US / 1000), 1);
	assert_false(works(h));
	nbd_close(h);
}

static inline void create_disk(const char *key)
{
	static uint8_t image[HEADWIRE_DISK_SIZE];
	struct nbd_handle *h = admit(key, "web/init");

	witness_image(1, image);
	assert_int_equal(raw_write(h, image + HEADWIRE_SLOT_OFFSET,
				   sizeof(image) - HEADWIRE_SLOT_OFFSET, HEADWIRE_SLOT_OFFSET),
			 0);
	assert_int_equal(raw_write(h, image, HEADWIRE_SLOT_OFFSET, 0), 0);
	nbd_close(h);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)

#endif
