/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The NBD server of the witness: its bytes and its logins. */
#include "fixture_nbd.h"

#include "fixture_certificate.h"
#include "sys/child.h"
#include "witness/nbd/server.h"

static struct issued ca, other_ca;

/* ---- the protocol ---- */

static void the_handshake_has_the_bytes_of_the_specification(void **)
{
	int fd;

	nbd_serve(NO_TLS);
	fd = plain_greeted();
	SEND(fd, FLAGS OPTION("\3", "\0"));
	EXPECT(fd, ACK("\3"));
	/* Name, description, block size, and a kind of information that does not exist. */
	SEND(fd, OPTION("\6", "\x10") "\0\0\0\2ro\0\4\0\1\0\2\0\3\x7f\x7f");
	EXPECT(fd, INFO("\6", "\x0c") "\0\0" DISK_SIZE "\0\x0f");
	EXPECT(fd, INFO("\6", "\4") "\0\1ro");
	EXPECT(fd, INFO("\6", "\x0e") "\0\3\0\0\0\1\0\0\x10\0\0\x10\0\0" ACK("\6"));
	SEND(fd, OPTION("\7", "\6") "\0\0\0\0\0\0");
	EXPECT(fd, INFO("\7", "\x0c") "\0\0" DISK_SIZE "\0\x0d" ACK("\7"));
	SEND(fd, REQUEST("\1", "\0\0\0\2") "hi");
	SEND(fd, REQUEST("\0", "\0\0\0\3") REQUEST("\3", "\0\0\0\0") REQUEST("\2", "\0\0\0\0"));
	EXPECT(fd, REPLY("\0") REPLY("\0") "hi\0" REPLY("\0"));
	expect_end(fd);
	assert_string_equal(nbd_log(), "");
}

static void a_wrong_option_is_refused_and_the_next_is_understood(void **)
{
	static const char filler[0x2000];
	int fd;

	nbd_serve(NO_TLS);
	fd = plain_greeted();
	SEND(fd, FLAGS OPTION("\x08", "\0") OPTION("\x63", "\3") "xyz" OPTION("\5", "\0"));
	EXPECT(fd, ERROR("\x08", "\1") ERROR("\x63", "\1") ERROR("\5", "\2"));
	SEND(fd, OPTION("\3", "\1") "x" OPTION("\5", "\1") "x");
	EXPECT(fd, ERROR("\3", "\3") ERROR("\5", "\3"));
	/* Too short; a name beyond the data; a wrong count; a NUL in the name. */
	SEND(fd, OPTION("\7", "\5") "\0\0\0\0\0");
	SEND(fd, OPTION("\7", "\6") "\xff\xff\xff\xff\0\0");
	SEND(fd, OPTION("\7", "\6") "\0\0\0\0\0\1");
	SEND(fd, OPTION("\7", "\x09") "\0\0\0\3r\0o\0\0");
	for (int i = 0; i < 4; i++)
		EXPECT(fd, ERROR("\7", "\3"));
	SEND(fd, "IHAVEOPT\0\0\0\7\0\0\x20\0");
	assert_int_equal(send(fd, filler, sizeof(filler), 0), sizeof(filler));
	EXPECT(fd, ERROR("\7", "\x09"));
	SEND(fd, OPTION("\2", "\1") "x");
	EXPECT(fd, ACK("\2"));
	expect_end(fd);
}

static void a_client_that_breaks_the_protocol_is_closed_at_once(void **)
{
	int fd;

	nbd_serve(NO_TLS);
	SEND((fd = plain_greeted()), "GET / HTTP/1.1\r\n\r\n");
	expect_end(fd);
	await_log("127.0.0.1:");
	await_log(": refused: the client does not speak NBD\n");
	SEND((fd = plain_greeted()), FLAGS "IHAVENOT\0\0\0\3\0\0\0\0");
	expect_end(fd);
	SEND((fd = plain_greeted()), FLAGS OPTION("\1", "\3") "r\0o");
	expect_end(fd);
	SEND((fd = plain_greeted()), FLAGS "IHAVEOPT\0\0\0\7\x02\0\0\1");
	expect_end(fd);
	await_log("too much data");
	SEND((fd = plain_admitted()), REQUEST("\1", "\xff\xff\xff\xff"));
	expect_end(fd);
	SEND((fd = plain_admitted()), "This line is not any request");
	expect_end(fd);
	await_log("not a request");
	SEND((fd = plain_greeted()), FLAGS);
	for (int i = 0; i < 32; i++) {
		SEND(fd, OPTION("\3", "\0"));
		EXPECT(fd, ACK("\3"));
	}
	expect_end(fd);
	await_log("too many options");
}

static void libnbd_connects_with_each_kind_of_handshake(void **)
{
	nbd_serve(NO_TLS);
	for (uint32_t flags = 0; flags <= LIBNBD_HANDSHAKE_FLAG_MASK; flags++) {
		struct nbd_handle *h = handle_for("demo");

		assert_int_equal(nbd_set_handshake_flags(h, flags), 0);
		assert_true(handle_connects(h));
		assert_int_equal(nbd_get_size(h), HEADWIRE_DISK_SIZE);
		assert_serves(h);
		assert_int_equal(nbd_flush(h, 0) | nbd_shutdown(h, 0), 0);
		nbd_close(h);
	}
	assert_string_equal(nbd_log(), "");
}

static void a_wrong_request_fails_and_the_next_is_served(void **)
{
	static uint8_t data[DIALOGUE_PAYLOAD_MAX + 1];
	struct nbd_handle *h;

	nbd_serve(NO_TLS);
	h = connected_to("large");
	assert_int_equal(raw_read(h, data, 2, WINDOWWIRE_END - 1), EINVAL);
	assert_int_equal(raw_write(h, data, 2, WINDOWWIRE_END - 1), ENOSPC);
	assert_int_equal(raw_read(h, data, 2, UINT64_MAX), EINVAL);
	assert_int_equal(raw_read(h, data, 0, 0), EINVAL);
	assert_int_equal(raw_read(h, data, sizeof(data), 0), EINVAL);
	assert_int_equal(raw_write(h, data, sizeof(data), 0), EINVAL);
	assert_true(nbd_pwrite(h, data, 1, 0, 0x100) < 0 && nbd_get_errno() == EINVAL);
	assert_true(nbd_zero(h, 1, 0, 0) < 0 && nbd_get_errno() == EINVAL);
	assert_true(nbd_trim(h, 1, 0, 0) < 0 && nbd_get_errno() == EINVAL);
	assert_int_equal(raw_write(h, data, DIALOGUE_PAYLOAD_MAX, 0), 0);
	assert_int_equal(raw_read(h, data, 1, WINDOWWIRE_END - 1), 0);
	assert_serves(h);
	nbd_close(h);
	h = connected_to("ro");
	assert_int_equal(raw_write(h, data, 1, 0), EPERM);
	assert_int_equal(raw_read(h, data, 1, 0), 0);
	nbd_close(h);
}

/* To a node, EPERM and EINVAL mean that a block was refused. So no other error may become these. */
static void the_errors_of_an_export_reach_the_client(void **)
{
	static const int errors[][2] = { { EPERM, EPERM },   { EINVAL, EINVAL },
					 { ENOSPC, ENOSPC }, { ESHUTDOWN, ESHUTDOWN },
					 { ENOMEM, ENOMEM }, { EIO, EIO },
					 { EROFS, EIO },     { EBADF, EIO } };
	struct nbd_handle *h;
	uint8_t byte = 0;

	nbd_serve(NO_TLS);
	h = connected_to("errors");
	for (size_t i = 0; i < ARRAY_SIZE(errors); i++) {
		assert_int_equal(raw_read(h, &byte, 1, (uint64_t)errors[i][0]), errors[i][1]);
		assert_int_equal(raw_write(h, &byte, 1, (uint64_t)errors[i][0]), errors[i][1]);
	}
	nbd_close(h);
}

/* ---- logins ---- */

static void save_certificates(void)
{
	save_pair("node/ca", ca);
	save_issued("node/client", &ca, "node1", 100);
	save_pair("w/ca", ca);
	save_issued("w/server", &ca, nullptr, 100);
}

static void a_node_logs_in_with_a_key_or_learns_why_not(void **)
{
	char address[64];

	nbd_serve(BY_KEY);
	save_certificates();
	node_fails(FAILURE_BAD_KEY, "the witness uses keys, but this node has a certificate",
		   "refused: this witness needs TLS with a pre-shared key");
	save("node/keys.psk", KEY_B);
	node_fails(FAILURE_BAD_KEY, "rejects this node's key", "refused: unknown key 'b'");
	save("node/keys.psk", "a:ffeeddccbbaa99887766554433221100\n");
	node_fails(FAILURE_BAD_KEY, "rejects this node's key", "refused: wrong key");
	save("node/keys.psk", KEY_A);
	node_connects();
	(void)snprintf(address, sizeof(address), "witness:127.0.0.1:%u/refused", nbd_port);
	refused(disk("dump", address, nullptr), 1, "the witness refuses: not for 'a'");
	(void)snprintf(address, sizeof(address), "witness:127.0.0.1:%u/demo?tls=off", nbd_port);
	refused(disk("dump", address, nullptr), 1, "the witness requires TLS");
	await_log("refused: the client does not use TLS");
	nbd_serve(NO_TLS);
	node_fails(FAILURE_TLS_DIFFERS, "the witness runs without TLS", "");
}

static void a_node_logs_in_with_a_certificate_or_learns_why_not(void **)
{
	struct nbd_handle *h = handle_for("demo");

	save_certificates();
	nbd_serve(BY_CERTIFICATE);
	node_connects();
	save_issued("node/client", &other_ca, "node1", 100);
	node_fails(FAILURE_BAD_CERTIFICATE, "the witness rejects this node's certificate",
		   "refused: ");
	save("node/keys.psk", KEY_A);
	node_fails(FAILURE_BAD_KEY, "the witness uses certificates, but this node has a key",
		   "may have a pre-shared key");
	/* A client that trusts the witness, and has no certificate of its own. */
	save_pair("anonymous/ca", ca);
	assert_int_equal(nbd_set_tls(h, LIBNBD_TLS_REQUIRE) |
				 nbd_set_tls_certificates(h, test_path("anonymous")),
			 0);
	assert_false(handle_connects(h));
	nbd_close(h);
	await_log("refused: this witness needs TLS with a certificate from its authority");
}

static void a_revoked_certificate_is_refused(void **)
{
	struct issued client = issue(&ca, "node1", 100);
	gnutls_x509_crl_t list;
	char pem[4096];
	size_t size = sizeof(pem);

	save_certificates();
	save_pair("node/client", client);
	assert_int_equal(gnutls_x509_crl_init(&list), 0);
	assert_int_equal(gnutls_x509_crl_set_version(list, 2) |
				 gnutls_x509_crl_set_this_update(list, time(nullptr) - 1000) |
				 gnutls_x509_crl_set_next_update(list, time(nullptr) + 100000) |
				 gnutls_x509_crl_set_crt(list, client.certificate,
							 time(nullptr) - 1000),
			 0);
	assert_int_equal(gnutls_x509_crl_sign2(list, ca.certificate, ca.key, GNUTLS_DIG_SHA256, 0),
			 0);
	assert_int_equal(gnutls_x509_crl_export(list, GNUTLS_X509_FMT_PEM, pem, &size), 0);
	gnutls_x509_crl_deinit(list);
	discard(client);
	save("w/ca-crl.pem", pem);
	nbd_serve(BY_CERTIFICATE);
	node_fails(FAILURE_BAD_CERTIFICATE, "the witness rejects this node's certificate",
		   "revoked");
}

static void an_unusable_certificate_is_named(void **)
{
	static const char *const files[] = { "w/ca-cert.pem", "w/server-cert.pem",
					     "w/server-key.pem", "w/ca-crl.pem" };
	char why[CHANNEL_WHY_SIZE];

	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		save_certificates();
		save(files[i], "half a file");
		assert_null(channel_login_by_certificate(test_path("w"), why));
		assert_non_null(strstr(why, files[i] + 2));
	}
}

/* A client with libnbd's defaults asks for structured replies, and for no description.
 * It lets libnbd check the certificate, and reads and writes whole blocks. */
static void a_plain_nbd_client_is_served(void **)
{
	static uint8_t written[HEADWIRE_DISK_SIZE], got[HEADWIRE_DISK_SIZE];

	save_certificates();
	save("key", KEY_A);
	for (size_t i = 0; i < sizeof(written); i++)
		written[i] = (uint8_t)(i % 251);
	for (enum nbd_login login = BY_KEY; login <= BY_CERTIFICATE; login++) {
		struct nbd_handle *h = handle_for("demo/node/1/00000000000000a1");
		int rc = nbd_set_tls(h, LIBNBD_TLS_REQUIRE);

		if (login == BY_KEY)
			rc |= nbd_set_tls_psk_file(h, test_path("key")) |
			      nbd_set_tls_username(h, "a");
		else
			rc |= nbd_set_tls_certificates(h, test_path("node"));
		assert_int_equal(rc | nbd_set_strict_mode(h, LIBNBD_STRICT_MASK), 0);
		nbd_serve(login);
		assert_true(handle_connects(h));
		assert_int_equal(nbd_pwrite(h, written, sizeof(written), 0, LIBNBD_CMD_FLAG_FUA),
				 0);
		assert_int_equal(raw_read(h, got, sizeof(got), 0), 0);
		assert_memory_equal(got, written, sizeof(got));
		assert_int_equal(nbd_shutdown(h, 0), 0);
		nbd_close(h);
	}
}

static void nothing_is_served_before_the_login(void **)
{
	int fd;

	nbd_serve(BY_KEY);
	SEND((fd = plain_greeted()), FLAGS OPTION("\3", "\0") OPTION("\7", "\6") "\0\0\0\0\0\0");
	EXPECT(fd, ERROR("\3", "\5") ERROR("\7", "\5"));
	SEND(fd, OPTION("\1", "\2") "ro");
	expect_end(fd);
	/* An option that was sent behind STARTTLS must not count as encrypted. */
	SEND((fd = plain_greeted()), FLAGS OPTION("\5", "\0") OPTION("\1", "\2") "ro");
	EXPECT(fd, ACK("\5"));
	expect_end(fd);
}

/* in: option, of nbdinfo; key, the name of a file, or nullptr. */
static void nbdinfo_prints(const char *option, const char *export, const char *key,
			   const char *phrase)
{
	char uri[3 * BLKDEV_PATH_SIZE];
	const char *const argv[] = { "nbdinfo", option, uri, nullptr };
	char *output;

	if (key == nullptr)
		(void)snprintf(uri, sizeof(uri), "nbd://127.0.0.1:%u/%s", nbd_port, export);
	else
		(void)snprintf(uri, sizeof(uri), "nbds://a@127.0.0.1:%u/%s?tls-psk-file=%s",
			       nbd_port, export, test_path(key));
	if (child_run(argv, &(struct child_options){ .timeout_ms = NBD_WAIT_MS }, &output) != 0 ||
	    strstr(output, phrase) == nullptr)
		fail_msg("nbdinfo %s %s: no '%s' in:\n%s", option, uri, phrase, output);
	free(output);
}

static void nbdinfo_talks_to_the_server(void **)
{
	/* NOLINTNEXTLINE(cert-env33-c): a fixed command */
	if (system("command -v nbdinfo >/dev/null") != 0)
		skip_because("needs nbdinfo");
	nbd_serve(NO_TLS);
	nbdinfo_prints("--size", "demo", nullptr, "532480");
	nbdinfo_prints("--list", "", nullptr, "newstyle-fixed without TLS");
	nbd_serve(BY_KEY);
	save("key", KEY_A);
	nbdinfo_prints("--content", "ro", "key", "is_read_only: true");
	nbdinfo_prints("--no-content", "refused", "key", "description: refused: not for 'a'");
	assert_string_equal(nbd_log(), "");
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
		NBD_TEST(the_handshake_has_the_bytes_of_the_specification),
		NBD_TEST(a_wrong_option_is_refused_and_the_next_is_understood),
		NBD_TEST(a_client_that_breaks_the_protocol_is_closed_at_once),
		NBD_TEST(libnbd_connects_with_each_kind_of_handshake),
		NBD_TEST(a_wrong_request_fails_and_the_next_is_served),
		NBD_TEST(the_errors_of_an_export_reach_the_client),
		NBD_TEST(a_node_logs_in_with_a_key_or_learns_why_not),
		NBD_TEST(a_node_logs_in_with_a_certificate_or_learns_why_not),
		NBD_TEST(a_revoked_certificate_is_refused),
		NBD_TEST(an_unusable_certificate_is_named),
		NBD_TEST(a_plain_nbd_client_is_served),
		NBD_TEST(nothing_is_served_before_the_login),
		NBD_TEST(nbdinfo_talks_to_the_server),
	};

	return cmocka_run_group_tests(tests, begin_all, end_all);
}
