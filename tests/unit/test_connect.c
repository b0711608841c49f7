/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Connecting to real witnesses: addresses, keys, certificates, and the cause of each failure. */
#include "fixture_connect.h"

#include <linux/filter.h>
#include <netdb.h>
#include <netinet/tcp.h>

#include "fixture_certificate.h"
#include "fixture_witness.h"
#include "arbiter/access.h"
#include "arbiter/witness/witness.h"

#define LOOPBACK "--listen=127.0.0.1"

static bool names_fail;	     /* the name service does not answer */
static uint32_t slow_rtt_ms; /* TCP reports this round trip */
static int lookups;

int __real_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list);
int __real_getsockopt(int fd, int level, int name, void *value, socklen_t *size);
int __wrap_getsockopt(int fd, int level, int name, void *value, socklen_t *size);

/* NAME.test is 127.0.0.1, except that six.test is ::1 and many.test has more addresses. */
int __wrap_getaddrinfo(const char *host, const char *service, const struct addrinfo *hints,
		       struct addrinfo **list)
{
	if (strstr(host, ".test") == nullptr)
		return __real_getaddrinfo(host, service, hints, list);
	lookups++;
	if (names_fail || strcmp(host, "none.test") == 0)
		return names_fail ? EAI_AGAIN : EAI_NONAME;
	if (strcmp(host, "many.test") != 0)
		return __real_getaddrinfo(strcmp(host, "six.test") == 0 ? "::1" : "127.0.0.1",
					  service, hints, list);
	for (int i = 9; i > 0; i--, list = &(*list)->ai_next) {
		char address[32];

		(void)snprintf(address, sizeof(address), "127.0.1.%d", i);
		assert_int_equal(__real_getaddrinfo(address, service, hints, list), 0);
	}
	return 0;
}

int __wrap_getsockopt(int fd, int level, int name, void *value, socklen_t *size)
{
	int result = __real_getsockopt(fd, level, name, value, size);

	if (slow_rtt_ms != 0 && level == IPPROTO_TCP && name == TCP_INFO)
		((struct tcp_info *)value)->tcpi_rtt = slow_rtt_ms * 1000;
	return result;
}

/* The witness has let us in, and has no disk yet. */
static void connects(const char *host, uint32_t port)
{
	refused(disk("dump", target(host, port), nullptr), 1, "no quorum disk");
}

static void fails(const char *host, uint32_t port, enum arbiter_failure failure, const char *cause)
{
	refused(disk("dump", target(host, port), nullptr), 1, cause);
	assert_int_equal(access_failure(), failure);
}

static uint32_t serve_key(const char *state, const char *key, const char *option)
{
	char name[64];

	(void)snprintf(name, sizeof(name), "%s/tls/keys.psk", state);
	save(name, key);
	return serve_witness(state, option);
}

/* ---- certificates ---- */

static struct issued ca, other_ca;

/* Start a witness with a certificate, and give the node one.  in: name and days, as for issue(). */
static uint32_t serve_certificate(const char *state, const char *name, int days, const char *option)
{
	char prefix[32];

	save_pair("node/ca", ca);
	save_issued("node/client", &ca, "node1", 100);
	(void)snprintf(prefix, sizeof(prefix), "%s/tls/ca", state);
	save_pair(prefix, ca);
	(void)snprintf(prefix, sizeof(prefix), "%s/tls/server", state);
	save_issued(prefix, &ca, name, days);
	return serve_witness(state, option);
}

static void a_certificate_must_name_the_configured_host(void **)
{
	uint32_t port = serve_certificate("w", "third.test", 100, LOOPBACK);

	lookups = 0;
	connects("third.test", port);
	assert_int_equal(lookups, 1);
	connects("third.test.", port);
	connects("127.0.0.1,third.test", port);
	fails("other.test", port, FAILURE_BAD_CERTIFICATE,
	      "the certificate of the witness does not name the configured host");
	fails("127.0.0.1", port, FAILURE_BAD_CERTIFICATE,
	      "the certificate of the witness does not name the configured host");
}

static void a_certificate_for_the_address_works_as_in_earlier_releases(void **)
{
	uint32_t port = serve_certificate("w", nullptr, 100, LOOPBACK);

	connects("127.0.0.1", port);
	connects("third.test", port);
}

/* qarbd reads its files again after a failed handshake, and then reports that failure. */
static void reading_certificates_keeps_the_reason_of_an_earlier_failure(void **)
{
	struct witness_address address;
	struct credentials c;
	char why[KEYFILE_WHY_SIZE] = "expired";

	(void)serve_certificate("w", "third.test", 100, LOOPBACK);
	assert_null(witnessaddr_parse("witness:third.test/demo", &address));
	assert_true(credentials_load(&c, node_keys, "", &address, why));
	assert_string_equal(why, "expired");
}

static void each_fault_of_a_certificate_is_named(void **)
{
	uint32_t expired = serve_certificate("old", "third.test", -1, LOOPBACK);
	uint32_t port = serve_certificate("w", "third.test", 100, LOOPBACK);

	fails("third.test", expired, FAILURE_BAD_CERTIFICATE,
	      "the certificate of the witness has expired");
	save_issued("node/client", &other_ca, "node1", 100);
	fails("third.test", port, FAILURE_BAD_CERTIFICATE,
	      "the witness rejects this node's certificate");
	save_issued("node/client", &ca, "node1", -1);
	fails("third.test", port, FAILURE_BAD_CERTIFICATE,
	      "client-cert.pem: this node's certificate expired on");
	save_issued("node/client", &ca, "node1", 100);
	save_pair("node/ca", other_ca);
	fails("third.test", port, FAILURE_BAD_CERTIFICATE,
	      "of the witness was not signed by the CA in ca-cert.pem");
	save("node/client-key.pem", KEY_A);
	fails("third.test", port, FAILURE_BAD_CERTIFICATE,
	      "client-cert.pem and client-key.pem are invalid");
	assert_int_equal(unlink(test_path("node/client-key.pem")), 0);
	fails("third.test", port, FAILURE_BAD_CERTIFICATE, "client-key.pem: No such file");
}

static void an_invalid_file_of_the_authority_is_named(void **)
{
	uint32_t port = serve_certificate("w", "third.test", 100, LOOPBACK);

	save("node/ca-crl.pem", "-----BEGIN X509 CRL-----\nAAAA\n-----END X509 CRL-----\n");
	fails("third.test", port, FAILURE_BAD_CERTIFICATE, "this node's ca-crl.pem is invalid");
	save("node/ca-cert.pem", "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n");
	fails("third.test", port, FAILURE_BAD_CERTIFICATE, "this node's ca-cert.pem is invalid");
}

/* ---- keys ---- */

static void sides_that_are_set_up_differently_are_told_so(void **)
{
	uint32_t certificate = serve_certificate("c", nullptr, 100, LOOPBACK);
	uint32_t key = serve_key("k", KEY_A, LOOPBACK);
	char port_word[32];
	const char *const plain[] = { "nbdkit",	 "-f",	      "-i",   "127.0.0.1",
				      port_word, "--tls=off", "null", nullptr };

	fails("127.0.0.1", key, FAILURE_BAD_KEY,
	      "the witness uses keys, but this node has a certificate");
	save("node/keys.psk", KEY_A);
	fails("127.0.0.1", certificate, FAILURE_BAD_KEY,
	      "the witness uses certificates, but this node has a key");
	fails("127.0.0.1", serve(plain, port_word), FAILURE_TLS_DIFFERS,
	      "the witness runs without TLS");
}

static void a_rejected_key_is_named_with_its_file(void **)
{
	uint32_t port = serve_key("w", KEY_A, LOOPBACK);

	fails("third.test", port, FAILURE_NO_KEY, "as third.test.psk or keys.psk");
	save("node/keys.psk",
	     "\xef\xbb\xbf# the witness\r\n\r\n a:00112233445566778899AABBCCDDEEFF \r\n");
	connects("third.test", port);
	save("node/third.test.psk", KEY_B);
	fails("third.test", port, FAILURE_BAD_KEY,
	      "the witness rejects this node's key as unknown or wrong");
	assert_non_null(strstr(err, test_path("node/third.test.psk")));
	save("node/third.test.psk", "a:0011223344556677\n8899aabbccddeeff\n");
	fails("third.test", port, FAILURE_BAD_KEY,
	      "third.test.psk:2: expected a key of the form NAME:HEX");
	assert_null(strstr(err, "8899"));
	save("node/third.test.psk", "a=00\n" KEY_A);
	fails("third.test", port, FAILURE_BAD_KEY, "third.test.psk:1: expected a key");
	save("node/third.test.psk", "a:00\n");
	fails("third.test", port, FAILURE_BAD_KEY, "this node's key is shorter than 8 digits");
}

static void three_witnesses_have_three_keys(void **)
{
	uint32_t ports[] = { serve_key("a", KEY_A, LOOPBACK), serve_key("b", KEY_B, LOOPBACK),
			     serve_key("c", KEY_C, LOOPBACK) };
	static const char *const hosts[] = { "a.test", "127.0.0.1", "c.test" };
	char text[2048], config[2 * BLKDEV_PATH_SIZE];

	save("elsewhere", KEY_A);
	save("node/a.test.psk", KEY_C);
	save("node/b.test.psk", KEY_B);
	save("node/keys.psk", KEY_C);
	(void)snprintf(
		text, sizeof(text),
		"totem {\ncluster_name: demo\n}\nnodelist {\nnode {\nnodeid: 1\n}\n}\n"
		"quorum {\ndevice {\nmodel: qarb\nqarb {\nwitness: 127.0.0.1,b.test:%u\n"
		"arbiter {\na {\ntype: witness\nhost: a.test\nport: %u\nkey: %s\n}\n}\n}\n}\n}\n",
		ports[1], ports[0], test_path("elsewhere"));
	save("corosync.conf", text);
	(void)snprintf(config, sizeof(config), "%s", test_path("corosync.conf"));
	for (int i = 0; i < 3; i++) {
		if (disk("init", "--label", "w", "--config", config, target(hosts[i], ports[i]),
			 nullptr) != 0)
			fail_msg("%s", err);
	}
	assert_int_equal(unlink(test_path("elsewhere")), 0);
	refused(disk("init", "--label", "w", "--config", config, target(hosts[0], ports[0]),
		     nullptr),
		1, "elsewhere: No such file");
}

/* ---- names and paths ---- */

static void a_name_keeps_its_addresses_while_its_lookup_fails(void **)
{
	struct net_hosts hosts = {};
	struct witness_address a;

	assert_null(witnessaddr_parse("witness:many.test,127.0.0.3", &a));
	for (int i = 0; i < 2; i++) {
		names_fail = i == 1;
		witness_resolve(&a, &hosts);
		assert_int_equal(hosts.count, NET_ADDRESSES_MAX);
		assert_string_equal(hosts.address[0], "127.0.1.3");
		assert_string_equal(hosts.address[NET_ADDRESSES_MAX - 1], "127.0.0.3");
	}
	fails("third.test", 1, FAILURE_NO_NAME,
	      "host third.test: the name service does not answer");
	names_fail = false;
	fails("none.test", 1, FAILURE_NO_NAME, "host none.test: no such name");
}

static void the_address_that_got_furthest_gives_the_cause(void **)
{
	uint32_t port = serve_key("w", KEY_A, LOOPBACK);

	save("node/keys.psk", KEY_A);
	connects("many.test,127.0.0.1", port);
	save("node/keys.psk", KEY_B);
	fails("many.test,127.0.0.1", port, FAILURE_BAD_KEY, "the witness rejects this node's key");
}

/* Connect to the first server.  in: tick, called while waiting. */
static enum rc dial(struct witness *w, uint32_t port, uint32_t timeout_ms, bool (*tick)(void *))
{
	static const struct export_name name = { .cluster = "demo", .role = EXPORT_READ };
	static const struct net_hosts hosts = { .count = 1, .address = { "127.0.0.1" } };
	const struct witness_address address = { .port = port, .tls = true };
	struct credentials c;
	int ticks = 0;
	const struct witness_params params = { .address = &address,
					       .hosts = &hosts,
					       .credentials = &c,
					       .name = &name,
					       .timeout_ms = timeout_ms,
					       .must_end = tick,
					       .context = &ticks };

	save("node/keys.psk", KEY_A);
	assert_true(credentials_load(&c, node_keys, "", &address, w->why));
	return witness_connect(w, &params);
}

/* Each tick takes 50 ms. */
static bool continue_server(void *context)
{
	int *ticks = context;

	return ++*ticks == 8 && kill(servers[0], SIGCONT) != 0;
}

static void the_time_for_the_handshake_follows_the_round_trip(void **)
{
	uint32_t port = serve_key("w", KEY_A, LOOPBACK);
	struct witness w = {};
	enum rc rc;

	assert_int_equal(kill(servers[0], SIGSTOP), 0);
	assert_int_equal(waitpid(servers[0], nullptr, WUNTRACED), servers[0]);
	assert_int_equal(dial(&w, port, 100, nullptr), RC_NOTFOUND);
	assert_non_null(strstr(w.why, "although the port is open: the witness hangs"));
	assert_int_equal(w.failure, FAILURE_NO_ANSWER);
	slow_rtt_ms = 1000;
	rc = dial(&w, port, 100, continue_server);
	slow_rtt_ms = 0;
	assert_int_equal(rc, RC_OK);
	witness_close(&w);
}

static void the_loss_of_large_packets_is_named(void **)
{
	static struct sock_filter only_small[] = { BPF_STMT(BPF_LD | BPF_W | BPF_LEN, 0),
						   BPF_JUMP(BPF_JMP | BPF_JGT | BPF_K, 1200, 0, 1),
						   BPF_STMT(BPF_RET | BPF_K, 0),
						   BPF_STMT(BPF_RET | BPF_K, UINT32_MAX) };
	const struct sock_fprog filter = { ARRAY_SIZE(only_small), only_small };
	static uint8_t head[HEADWIRE_SLOT_OFFSET];
	struct witness w = {};

	assert_int_equal(dial(&w, serve_key("w", KEY_A, LOOPBACK), 5000, nullptr), RC_OK);
	if (setsockopt(nbd_aio_get_fd(w.nbd), SOL_SOCKET, SO_ATTACH_FILTER, &filter,
		       sizeof(filter)) != 0) {
		int error = errno;

		witness_close(&w);
		skip_without("the right to filter a TCP socket", error);
	}
	/* Probes follow the request, and their small replies show the gap. */
	witness_send(&w,
		     &(struct witness_request){ .part[REQUEST_READ] = { head, sizeof(head), 0 } });
	for (int i = 0; i < 100 && strstr(w.why, "large ones are lost") == nullptr; i++)
		assert_int_equal(witness_wait(&w, 50), RC_TIMEOUT);
	assert_non_null(strstr(w.why, "large ones are lost; check the MTU"));
	assert_int_equal(w.failure, FAILURE_LARGE_PACKETS);
	witness_close(&w);
}

static int listener, accepted;
static const char *greeting;

/* Send the greeting, and then nothing more. */
static bool greet(void *)
{
	if (accepted >= 0)
		return false;
	accepted = accept(listener, nullptr, nullptr);
	return write(accepted, greeting, strlen(greeting)) < 0 || shutdown(accepted, SHUT_WR) != 0;
}

static void expect_from_greeting(const char *text, enum arbiter_failure failure, const char *cause)
{
	struct sockaddr_in a = { .sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	socklen_t size = sizeof(a);
	struct witness w = {};

	greeting = text;
	accepted = -1;
	listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	assert_true(bind(listener, (struct sockaddr *)&a, size) == 0 && listen(listener, 1) == 0 &&
		    getsockname(listener, (struct sockaddr *)&a, &size) == 0);
	assert_int_equal(dial(&w, ntohs(a.sin_port), 60000, greet), RC_NOTFOUND);
	if (w.failure != failure || strstr(w.why, cause) == nullptr)
		fail_msg("not '%s': %s", cause, w.why);
	(void)close(accepted);
	(void)close(listener);
}

static void a_server_that_is_no_witness_is_named(void **)
{
	expect_from_greeting("SSH-2.0-another_service\r\n", FAILURE_NOT_A_WITNESS,
			     "the server is not a witness");
	expect_from_greeting("", FAILURE_REFUSED, "the server closed the connection");
}

static void the_reason_of_a_refusal_is_shown_as_plain_text(void **)
{
	char port_word[32], address[64];
	const char *const argv[] = { "nbdkit",
				     "-f",
				     "-i",
				     "127.0.0.1",
				     port_word,
				     "--tls=off",
				     "--filter=exportname",
				     "null",
				     "exportdesc=fixed:refused: too\n\033[2Jmany %s",
				     nullptr };

	(void)snprintf(address, sizeof(address), "witness:127.0.0.1:%u/demo?tls=off",
		       serve(argv, port_word));
	refused(disk("dump", address, nullptr), 1, ": the witness refuses: too??[2Jmany %s\n");
	assert_int_equal(access_failure(), FAILURE_REFUSED);
}

/* This test runs last, because it leaves the process without a network. */
static void ipv6_works_with_keys_and_with_certificates(void **)
{
	static const char *const hosts[] = { "[::1]", "six.test", "[fe80::1%lo]" };
	uint32_t ports[2];

	/* NOLINTNEXTLINE(cert-env33-c): a fixed command */
	if (!isolate_network() || system("ip address add fe80::1/64 dev lo nodad && "
					 "ip address add 2001:db8::1/128 dev lo nodad") != 0)
		skip_because("needs a network namespace with IPv6");
	ports[0] = serve_certificate("c", nullptr, 100, nullptr);
	ports[1] = serve_key("k", KEY_A, nullptr);
	for (size_t i = 0; i < ARRAY_SIZE(hosts); i++)
		connects(hosts[i], ports[0]);
	fails("[2001:db8::1]", ports[0], FAILURE_BAD_CERTIFICATE,
	      "does not name the configured host");
	save("node/keys.psk", KEY_A);
	for (size_t i = 0; i < ARRAY_SIZE(hosts); i++)
		connects(hosts[i], ports[1]);
	connects("[2001:db8::1]", ports[1]);
	fails("[fe80::1]", ports[1], FAILURE_NO_ROUTE,
	      "a link-local address needs its network interface");
	fails("[fe80::1%eth9]", ports[1], FAILURE_NO_ROUTE,
	      "with a network interface of this node");
	fails("[2001:db8::2],127.0.0.1", 1, FAILURE_NO_ROUTE,
	      "port 1: this node has no route to that network; 127.0.0.1 port 1: connection "
	      "refused");
}

static int begin_all(void **state)
{
	ca = issue(nullptr, "ca", 100);
	other_ca = issue(nullptr, "other", 100);
	return make_folder(state);
}

static int end_all(void **state)
{
	discard(ca);
	discard(other_ca);
	return remove_folder(state);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		CONNECT_TEST(a_certificate_must_name_the_configured_host),
		CONNECT_TEST(a_certificate_for_the_address_works_as_in_earlier_releases),
		CONNECT_TEST(each_fault_of_a_certificate_is_named),
		CONNECT_TEST(an_invalid_file_of_the_authority_is_named),
		CONNECT_TEST(reading_certificates_keeps_the_reason_of_an_earlier_failure),
		CONNECT_TEST(sides_that_are_set_up_differently_are_told_so),
		CONNECT_TEST(a_rejected_key_is_named_with_its_file),
		CONNECT_TEST(three_witnesses_have_three_keys),
		CONNECT_TEST(a_name_keeps_its_addresses_while_its_lookup_fails),
		CONNECT_TEST(the_address_that_got_furthest_gives_the_cause),
		CONNECT_TEST(the_time_for_the_handshake_follows_the_round_trip),
		CONNECT_TEST(the_loss_of_large_packets_is_named),
		CONNECT_TEST(a_server_that_is_no_witness_is_named),
		CONNECT_TEST(the_reason_of_a_refusal_is_shown_as_plain_text),
		CONNECT_TEST(ipv6_works_with_keys_and_with_certificates),
	};

	return cmocka_run_group_tests(tests, begin_all, end_all);
}
