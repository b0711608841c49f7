/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The limits of the witness's NBD server: time, connections, threads and memory. */
#include "fixture_nbd.h"

#include <gnutls/gnutls.h>
#include <pthread.h>

#include "sys/clock.h" /* so that the libraries of the fixture are linked */
#include "witness/nbd/server.h"

static void clients_that_are_silent_or_slow_are_closed(void **)
{
	int silent, in_option, in_tls, turned_away, in_write;

	nbd_config.patience_ms = 2000;
	nbd_serve(BY_KEY);
	SEND((in_tls = plain_greeted()), FLAGS OPTION("\5", "\0") "\x16\3\1");
	EXPECT(in_tls, ACK("\5"));
	nbd_serve(NO_TLS);
	silent = plain_greeted();
	SEND((turned_away = plain_greeted()), FLAGS OPTION("\1", "\7") "refused");
	SEND(turned_away, REQUEST("\0", "\0\0\0\1"));
	EXPECT(turned_away, DISK_SIZE "\0\x0d" REPLY("\x16"));
	SEND((in_write = plain_admitted()), REQUEST("\1", "\0\0\0\2") "x");
	/* A byte now and then does not extend the time. */
	SEND((in_option = plain_greeted()), FLAGS "IHAVEOPT\0\0\0\7\0\0\x10\0");
	for (int i = 0; poll(&(struct pollfd){ in_option, POLLIN, 0 }, 1, 50) == 0; i++) {
		(void)send(in_option, "x", 1, MSG_NOSIGNAL);
		assert_true(i < NBD_WAIT_MS / 50);
	}
	expect_end(in_option);
	expect_end(silent);
	EXPECT(in_tls, "\x15\3\3\0\2\2\x50"); /* the alert internal_error */
	expect_end(in_tls);
	expect_end(turned_away);
	expect_end(in_write);
	await_log("closed: no handshake within 2 s");
	await_log("closed: it has no session");
	await_log("closed: it does not finish a request");
}

static void an_idle_client_and_slow_storage_have_any_time(void **)
{
	struct nbd_handle *idle, *waiting;
	uint8_t byte = 0;

	nbd_config.patience_ms = 2000;
	nbd_serve(NO_TLS);
	assert_serves(idle = connected_to("demo"));
	waiting = connected_to("slow");
	assert_int_equal(raw_write(waiting, &byte, 1, 0), 0);
	assert_serves(idle);
	nbd_close(idle);
	nbd_close(waiting);
	assert_string_equal(nbd_log(), "");
}

static void the_oldest_waiting_connection_makes_room(void **)
{
	struct nbd_handle *served, *late;
	int silent[12];

	nbd_config.waiting_max = 4;
	nbd_serve(NO_TLS);
	served = connected_to("demo");
	for (size_t i = 0; i < ARRAY_SIZE(silent); i++) {
		silent[i] = plain_greeted();
		if (i >= 4)
			expect_end(silent[i - 4]);
	}
	assert_serves(late = connected_to("demo"));
	assert_serves(served);
	await_log("closed: too many connections have not finished their handshake");
	nbd_close(served);
	nbd_close(late);
	for (size_t i = 8; i < ARRAY_SIZE(silent); i++)
		(void)close(silent[i]);
}

static void a_full_server_refuses_at_once_and_recovers(void **)
{
	int first, second, fd;
	char byte;

	nbd_config.threads_max = 2;
	nbd_serve(NO_TLS);
	first = plain_admitted();
	second = plain_admitted();
	expect_end(plain_connect());
	await_log("refused: the witness has no room for more connections");
	SEND(first, REQUEST("\2", "\0\0\0\0"));
	expect_end(first);
	fd = plain_connect();
	assert_int_equal(recv(fd, &byte, 1, 0), 1);
	(void)close(fd);
	(void)close(second);
}

static int threads_left = -1; /* that may still be started; -1: any number */

int __real_pthread_create(pthread_t *t, const pthread_attr_t *a, void *(*run)(void *), void *with);
int __wrap_pthread_create(pthread_t *t, const pthread_attr_t *a, void *(*run)(void *), void *with);
int __wrap_pthread_create(pthread_t *t, const pthread_attr_t *a, void *(*run)(void *), void *with)
{
	if (threads_left == 0)
		return EAGAIN;
	threads_left -= threads_left > 0;
	return __real_pthread_create(t, a, run, with);
}

static void allow_one_thread(void)
{
	threads_left = 1;
}

static void a_lack_of_threads_is_logged_and_harms_no_client(void **)
{
	struct nbd_handle *served;

	nbd_prepare = allow_one_thread;
	nbd_serve(NO_TLS);
	served = connected_to("demo");
	expect_end(plain_connect());
	await_log("refused: the witness cannot start a thread");
	assert_serves(served);
	nbd_close(served);
}

static int error_without_memory; /* of each handshake, or 0 */
/* If set, it stands in for the handshake of the server. */
static void (*instead_of_handshake)(struct channel *c);

int __real_gnutls_handshake(gnutls_session_t tls);
int __wrap_gnutls_handshake(gnutls_session_t tls);
int __wrap_gnutls_handshake(gnutls_session_t tls)
{
	if (instead_of_handshake != nullptr) {
		instead_of_handshake(gnutls_transport_get_ptr(tls));
		return GNUTLS_E_PREMATURE_TERMINATION;
	}
	if (error_without_memory == 0)
		return __real_gnutls_handshake(tls);
	errno = ENOMEM;
	return error_without_memory;
}

static void a_lack_of_memory_is_no_wrong_key(void **)
{
	static const int errors[] = { GNUTLS_E_MEMORY_ERROR, GNUTLS_E_RECEIVED_ILLEGAL_PARAMETER };

	save("node/keys.psk", KEY_A);
	for (size_t i = 0; i < ARRAY_SIZE(errors); i++) {
		error_without_memory = errors[i];
		nbd_serve(BY_KEY);
		error_without_memory = 0;
		node_fails(FAILURE_REFUSED, "out of memory", "the witness is out of memory");
	}
}

static void await_hello(const struct channel *c)
{
	(void)poll(&(struct pollfd){ .fd = c->fd, .events = POLLIN }, 1, NBD_WAIT_MS);
}

/* The next client finds no thread, so the server closes this connection to make room. */
static void be_crowded_out(struct channel *c)
{
	struct sockaddr_in own;
	socklen_t size = sizeof(own);
	int next = socket(AF_INET, SOCK_STREAM, 0);
	char hello[4096];

	await_hello(c);
	if (getsockname(c->fd, (struct sockaddr *)&own, &size) != 0 ||
	    connect(next, (struct sockaddr *)&own, size) != 0)
		abort();
	while (recv(c->fd, hello, sizeof(hello), 0) > 0)
		continue;
	(void)close(next);
}

static void be_cut_after_the_hello(struct channel *c)
{
	uint8_t head[16], rest[256];

	/* After a whole option, the node waits for the answer. */
	c->secure = __real_gnutls_handshake(c->tls) == 0;
	if (!channel_receive(c, head, sizeof(head)) || !channel_receive(c, rest, head[15]))
		abort();
	(void)channel_cut(c);
}

static void die_without_memory(struct channel *c)
{
	await_hello(c);
	(void)raise(SIGKILL);
}

static void a_login_that_is_cut_short_is_no_wrong_key(void **)
{
	static const struct {
		void (*event)(struct channel *c);
		enum arbiter_failure failure;
		const char *cause, *logged;
	} cases[] = {
		{ be_crowded_out, FAILURE_REFUSED, "has given up the login",
		  "too many connections" },
		{ be_cut_after_the_hello, FAILURE_REFUSED, "has given up the login", "" },
		{ die_without_memory, FAILURE_OTHER, "the handshake failed", "" },
	};

	save("node/keys.psk", KEY_A);
	nbd_prepare = allow_one_thread;
	for (size_t i = 0; i < 2 * ARRAY_SIZE(cases); i++) {
		instead_of_handshake = cases[i / 2].event;
		nbd_serve(BY_KEY);
		instead_of_handshake = nullptr;
		node_fails(cases[i / 2].failure, cases[i / 2].cause, cases[i / 2].logged);
		(void)kill(servers[--server_count], SIGKILL);
		assert_true(waitpid(servers[server_count], nullptr, 0) > 0);
	}
}

static void a_client_that_has_given_up_gets_no_thread(void **)
{
	const struct linger reset = { .l_onoff = 1, .l_linger = 0 };
	int fd;

	nbd_prepare = allow_one_thread;
	nbd_serve(NO_TLS);
	assert_int_equal(kill(servers[0], SIGSTOP), 0);
	assert_int_equal(waitpid(servers[0], nullptr, WUNTRACED), servers[0]);
	fd = plain_connect();
	assert_int_equal(setsockopt(fd, SOL_SOCKET, SO_LINGER, &reset, sizeof(reset)), 0);
	assert_int_equal(close(fd) | kill(servers[0], SIGCONT), 0);
	(void)close(plain_admitted());
}

static void large_requests_share_a_limited_memory(void **)
{
	static uint8_t data[DIALOGUE_PAYLOAD_MAX];
	int fd[DIALOGUE_LARGE_TOTAL / DIALOGUE_PAYLOAD_MAX + 1];
	struct nbd_handle *h;

	nbd_serve(NO_TLS);
	for (size_t i = 0; i < ARRAY_SIZE(fd); i++)
		SEND((fd[i] = plain_admitted()), REQUEST("\1", "\0\x10\0\0"));
	await_log("closed: too many large requests are in progress");
	h = connected_to("large");
	assert_int_equal(raw_read(h, data, DIALOGUE_SMALL_MAX, 0), 0);
	for (size_t i = 0; i < ARRAY_SIZE(fd); i++) {
		(void)shutdown(fd[i], SHUT_WR);
		expect_end(fd[i]);
	}
	assert_int_equal(raw_read(h, data, sizeof(data), 0), 0);
	nbd_close(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		NBD_TEST(clients_that_are_silent_or_slow_are_closed),
		NBD_TEST(an_idle_client_and_slow_storage_have_any_time),
		NBD_TEST(the_oldest_waiting_connection_makes_room),
		NBD_TEST(a_full_server_refuses_at_once_and_recovers),
		NBD_TEST(a_lack_of_threads_is_logged_and_harms_no_client),
		NBD_TEST(a_lack_of_memory_is_no_wrong_key),
		NBD_TEST(a_login_that_is_cut_short_is_no_wrong_key),
		NBD_TEST(a_client_that_has_given_up_gets_no_thread),
		NBD_TEST(large_requests_share_a_limited_memory),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
