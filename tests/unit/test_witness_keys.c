/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The keys of a witness and its admission of clients, with the real program on the loopback device.
 */
#include "fixture_witness_keys.h"

#include <gnutls/x509.h>

#include "sys/smallfile.h"

static void a_key_opens_only_the_disk_of_its_cluster(void **)
{
	static const char *const roles[] = { "web",	 NODE_1,	   "web/repair",
					     "web/init", "web/init/force", "web/renew" };
	char secret[80];

	run("add web", 0, "tls/cluster-web.psk to /etc/qarb/tls/");
	(void)snprintf(secret, sizeof(secret), "%.64s", strchr(load(WEB), ':') + 1);
	assert_null(strstr(load("out"), secret));
	start("-f");
	create_disk(WEB);
	run("add db", 0, "cluster db");
	for (size_t i = 0; i < ARRAY_SIZE(roles); i++) {
		is_refused("tls/cluster-db.psk", roles[i],
			   "belongs to cluster db and does not open the disk of cluster web");
		is_refused(SHARED, roles[i], "refused: cluster web has its own key");
		opens(WEB, roles[i]);
	}
	is_refused(WEB, "other/init", "belongs to cluster web");
	opens(SHARED, "other/init");
	await_log("cluster web, node 1 at 127.0.0.1:");
	run("add web", 1, "names must differ");
	assert_non_null(strstr(load(WEB), secret));
}

static void the_key_of_the_nodes_is_taken_back_unless_it_was_revoked(void **)
{
	start("-f");
	save("garbage", "no key\n");
	run("add --from=garbage web", 1, "not a file of keys");
	run("add --from=missing web", 1, "No such file");
	save("nodes", "qarb:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff\n");
	run("add --from=nodes web", 0, "need no further command");
	opens("nodes", "web/init");
	is_refused("nodes", "db/init", "belongs to cluster web");
	run("add --from=nodes web", 1, "already has a key");
	run("revoke --force web", 0, "");
	run("add --from=nodes web", 1, "was revoked");
}

/* The shared keys of all witnesses have the same name, and a login finds its key by the name. */
static void a_given_key_locks_out_no_other_cluster(void **)
{
	start("-f");
	save("one", "qarb:00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff\n");
	save("two", "qarb:ffeeddccbbaa99887766554433221100ffeeddccbbaa99887766554433221100\n");
	run("add --from=one web", 0, "");
	run("add --from=two db", 1, "has the name of another key, in cluster-web.psk");
	opens("one", "web/init");
	run("rotate web", 0, "");
	run("add --from=two db", 1, "has the name of another key, in cluster-web.old");
	opens("one", "web/init");
	run("add --from=one mail", 0, "");
	opens("one", "mail/init");
	opens("one", "web/init");
}

static void each_failure_has_its_cause_in_the_log(void **)
{
	char line[128];

	start("-f");
	run("add web", 0, "");
	save("unknown", "stranger:00112233445566778899aabbccddeeff\n");
	is_refused("unknown", "web", "no connection");
	await_log("unknown key 'stranger'");
	/* The name of the cluster's key with the shared secret. */
	text[strcspn(load(WEB), ":")] = 0;
	(void)snprintf(line, sizeof(line), "%.40s", text);
	(void)strncat(line, strchr(load(SHARED), ':'), 80);
	save("wrong", line);
	is_refused("wrong", "web", "no connection");
	await_log("wrong key");
	is_refused(nullptr, "web", "no connection");
	await_log("the client does not use TLS");
	opens(WEB, "web");
	is_refused(WEB, "db", "belongs to cluster web");
}

static void tls_1_2_gives_the_same_results(void **state)
{
	save("gnutls", "[overrides]\ndisabled-version = tls1.3\n");
	assert_int_equal(setenv("GNUTLS_SYSTEM_PRIORITY_FILE", "gnutls", 1), 0);
	each_failure_has_its_cause_in_the_log(state);
}

/* Both nodes have `previous`, and the file of the cluster has its successor. */
static void change_over(const char *previous, const char *later)
{
	struct nbd_handle *one = admit(previous, NODE_1), *two = admit(previous, NODE_2);
	struct nbd_handle *reader = admit(previous, "web");

	run("rotate web", 4, "run revoke --old first");
	run("revoke --old web", 4, "in use by 2 of its nodes");
	nbd_close(one);
	one = admit(WEB, NODE_1);
	run("revoke --old web", 4, "in use by 1 of its nodes");
	nbd_close(two);
	two = admit(WEB, NODE_2);
	run("revoke --old web", 0, "revoked the previous key");
	is_refused(previous, "web", later);
	await_end(reader);
	assert_true(works(one) && works(two));
	run("revoke --old web", 1, "has no previous key");
	nbd_close(one);
	nbd_close(two);
}

static void a_cluster_moves_to_its_own_key_and_to_the_next(void **)
{
	start("-f");
	create_disk(SHARED);
	run("rotate web", 1, "make one with add");
	run("add web", 0, "qarb-witness revoke --old web");
	expect("already has a disk here");
	change_over(SHARED, "has its own key");
	save("previous", load(WEB));
	run("rotate web", 0, "qarb-witness revoke --old web");
	change_over("previous", "no connection");
}

static void a_revoked_key_ends_its_connections(void **)
{
	struct nbd_handle *node, *gone, *stays;

	assert_int_equal(mkdir("tls", 0700), 0);
	save("a", "a:00112233445566778899aabbccddeeff\n");
	save("b", "b:ffeeddccbbaa99887766554433221100\n");
	save(SHARED, "\xef\xbb\xbf# two keys\r\n\r\na:00112233445566778899aabbccddeeff \r\n"
		     "b:ffeeddccbbaa99887766554433221100");
	run("add web", 0, "");
	start("-f");
	create_disk(WEB);
	node = admit(WEB, NODE_1);
	gone = admit("a", "db");
	stays = admit("b", "db");
	run("revoke typo", 1, "has no key here");
	run("revoke web", 4, "would lose the vote");
	save("revoked", load(WEB));
	run("revoke --force web", 0, "revoked the key");
	save(SHARED, load("b"));
	await_end(node);
	await_end(gone);
	assert_true(works(stays));
	nbd_close(stays);
	is_refused("revoked", "web", "no connection");
	is_refused("b", "web", "cluster web has no valid key: it was revoked");
	await_log("closed: key 'a' was revoked");

	run("add web", 0, "");
	is_refused("b", "web", "has its own key");
	run("remove --force web", 0, "stays valid");
	opens(WEB, "web/init");
	run("revoke web", 0, "");
	run("remove web", 0, "the name is free");
	opens("b", "web/init");
}

static void status_shows_every_key_and_no_secret(void **)
{
	char secret[80];

	start("-f");
	create_disk(SHARED);
	run("add web", 0, "");
	run("add db", 0, "");
	run("rotate db", 0, "");
	run("add gone", 0, "");
	run("revoke gone", 0, "");
	(void)snprintf(secret, sizeof(secret), "%.64s", strchr(load(WEB), ':') + 1);
	run("status", 0, "\nkey: qarb is shared\n");
	expect(" is for cluster web\n");
	expect("\nkey: each shared key still opens the disk of cluster web, until revoke --old "
	       "web\n");
	expect(" is for cluster db, which has no disk\n");
	expect(" still opens the disk of cluster db, ");
	expect("\nkey: cluster gone has none: ");
	assert_null(strstr(text, secret));
	run("status --output-as=json", 0, "\"use\": \"revoked\"");
	assert_null(strstr(text, secret));
}

static void no_more_pairs_are_taken_than_have_connections(void **)
{
	enum { PAIRS = FILES / 4 * 3 / 4 / 2 };
	struct nbd_handle *h[2 * PAIRS];
	char file[32];

	start("-f --clusters=4096");
	await_log("connections for only 6 pairs");
	create_disk(SHARED);
	witness_kill();
	start("-f");
	for (size_t i = 0; i < ARRAY_SIZE(h); i++)
		h[i] = admit(SHARED, "db");
	run("status", 0, "served");
	is_refused(SHARED, NODE_1, "no room");
	run("status", 1, "error: nodes are turned away");
	for (size_t i = 0; i < ARRAY_SIZE(h); i++)
		nbd_close(h[i]);
	witness_kill();
	start("-f");
	for (int i = 1; i < PAIRS; i++) {
		opens(SHARED, "other/init");
		(void)snprintf(file, sizeof(file), "c%d.disk", i);
		save(file, "");
	}
	is_refused(SHARED, "other/init", "connections for only 6 pairs");
	opens(SHARED, "web/init/force");
}

static void a_disk_that_the_shared_key_opens_is_named(void **)
{
	run("add web", 0, "");
	start("-f");
	create_disk(WEB);
	run("status", 0, "is for cluster web");
	assert_null(strstr(text, "only the shared key"));
	assert_int_equal(unlink(WEB), 0);
	await_log("cluster-web.psk was deleted, so the shared key now opens");
	run("status", 0, "key: cluster web has only the shared key");
	run("revoke web", 0, "");
	is_refused(SHARED, "web", "has no valid key");
}

static void status_shows_who_was_turned_away(void **)
{
	char export[32];

	run("add web", 0, "");
	start("-f");
	run("status --output-as=prometheus", 0, "\nqarb_witness_refusals_total 0\n");
	save("unknown", "str\033[2Janger:00112233445566778899aabbccddeeff\n");
	for (int i = 0; i < 3; i++)
		is_refused(SHARED, NODE_1, "has its own key");
	is_refused("unknown", "web", "no connection");
	await_log("unknown key");
	run("status", 0, ": refused: unknown key 'str?[2Janger'");
	expect(" s ago, 3 in all: cluster web, node 1 at 127.0.0.1:");
	run("status --output-as=prometheus", 0, "\nqarb_witness_refusals_total 4\n");
	run("status --output-as=json", 0, "\"count\": 3");
	for (int i = 0; i < 8; i++) {
		(void)snprintf(export, sizeof(export), "other%d", i);
		is_refused(WEB, export, "belongs to cluster web");
	}
	run("status", 0, "in all: cluster other0, ");
	assert_null(strstr(text, "unknown key"));
}

static void a_broken_file_locks_nobody_out(void **)
{
	run("add web", 0, "");
	start("-f");
	save("good", load(WEB));
	save(WEB, "");
	run("status", 1, "cluster-web.psk: the file contains no key");
	opens("good", "web");
	save(WEB, "half a line");
	opens("good", "web");
	is_refused(SHARED, "web", "has its own key");
	run("status", 1, "cluster-web.psk:1: expected a key");
	run("add web", 1, "already has a key");
	witness_kill();
	/* The other clusters are served after a restart, too. */
	start("-f");
	opens(SHARED, "db");
	is_refused(SHARED, "web", "has no valid key");
	run("status", 1, "cluster-web.psk:1: expected a key");
	save(WEB, load("good"));
	await_status(0, ": served");
}

static void root_works_beside_the_user_of_the_service(void **)
{
	if (geteuid() != 0 || chown(".", OTHER_USER, OTHER_USER) != 0 || run_as(true, "-V") != 0)
		skip_because("needs root, and a build that another user may run");
	unprivileged = true;
	run("add web", 0, "");
	start("-f");
	run("rotate web", 0, "");
	opens(WEB, "web");
	await_status(0, ": served");
	save(SHARED, load(SHARED));
	await_status(1, "keys.psk: the witness runs as user 64123 and cannot read this (owner 0");
	opens(SHARED, "db");
	witness_kill();
	assert_int_equal(run_as(true, "-f"), 1);
	expect("cannot read this (owner 0, mode 600): give it to that user");
}

static void commands_follow_no_link(void **)
{
	assert_int_equal(mkdir("elsewhere", 0700) | symlink("elsewhere", "tls"), 0);
	run("add web", 1, "name its target with --keys");
	assert_int_equal(rmdir("elsewhere") | unlink("tls") | mkdir("tls", 0700), 0);
	save("precious", "other:00112233\n");
	assert_int_equal(symlink("../precious", WEB) | symlink("../precious", WEB ".tmp"), 0);
	run("rotate web", 1, "has no usable key");
	run("revoke web", 0, "");
	assert_string_equal(load("precious"), "other:00112233\n");
}

static void keys_can_come_from_outside(void **)
{
	assert_int_equal(mkdir("outside", 0700), 0);
	run("-f --keys=outside", 1, "holds no keys");
	run("-f --keys=missing", 1, "missing: No such file");
	run("add --keys=outside web", 0, "outside/cluster-web.psk");
	start("-f --keys=outside");
	opens("outside/cluster-web.psk", "web");
	assert_int_equal(access("outside/keys.psk", F_OK), -1);
	run("add db", 1, "other --keys");
}

static void keys_of_clusters_need_a_witness_that_uses_them(void **)
{
	start("-f --tls=off");
	run("add web", 1, "--tls=off");
	witness_kill();
	save("tls/server-cert.pem", "");
	run("add web", 1, "uses the certificates");
	run("-f", 1, "server-key.pem: No such file");
}

static void save_pem(const char *file, gnutls_datum_t pem)
{
	(void)snprintf(text, sizeof(text), "%.*s", (int)pem.size, (const char *)pem.data);
	save(file, text);
	gnutls_free(pem.data);
}

/* A new certificate that is its own authority. */
static void make_certificate(time_t days)
{
	gnutls_x509_privkey_t key;
	gnutls_x509_crt_t c;
	gnutls_datum_t pem;

	assert_int_equal(gnutls_x509_privkey_init(&key) | gnutls_x509_crt_init(&c), 0);
	assert_int_equal(gnutls_x509_privkey_generate(key, GNUTLS_PK_ECDSA, 256, 0), 0);
	assert_int_equal(gnutls_x509_crt_set_key(c, key) | gnutls_x509_crt_set_version(c, 3) |
				 gnutls_x509_crt_set_serial(c, "1", 1) |
				 gnutls_x509_crt_set_dn(c, "CN=witness", nullptr) |
				 gnutls_x509_crt_set_activation_time(c, 86400) |
				 gnutls_x509_crt_set_expiration_time(c,
								     time(nullptr) + days * 86400),
			 0);
	assert_int_equal(gnutls_x509_crt_sign2(c, c, key, GNUTLS_DIG_SHA256, 0), 0);
	assert_int_equal(gnutls_x509_privkey_export2(key, GNUTLS_X509_FMT_PEM, &pem), 0);
	save_pem("tls/server-key.pem", pem);
	assert_int_equal(gnutls_x509_crt_export2(c, GNUTLS_X509_FMT_PEM, &pem), 0);
	save_pem("tls/server-cert.pem", pem);
	save("tls/ca-cert.pem", text);
	gnutls_x509_crt_deinit(c);
	gnutls_x509_privkey_deinit(key);
}

static void status_reports_the_certificate_that_is_served(void **)
{
	assert_int_equal(mkdir("tls", 0700), 0);
	make_certificate(-1);
	start("-f");
	run("status", 1, "server-cert.pem: expired on");
	make_certificate(10);
	await_log("restart the witness to use the new files");
	run("status", 1, "server-cert.pem: expired on");
	witness_kill();
	start("-f");
	run("status", 0, "server-cert.pem: expires on");
	save("key", "qarb:00112233445566778899aabbccddeeff\n");
	is_refused("key", "web", "no connection");
	await_log("it may not trust this witness's certificate");
}

static void a_start_in_the_background_reports_its_result(void **)
{
	struct sockaddr_un a = { AF_UNIX, "status.socket" };
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	struct ucred service;

	/* Adopt the service, so that teardown() can wait for it. */
	assert_int_equal(prctl(PR_SET_CHILD_SUBREAPER, 1), 0);
	run("--clusters=1", 0, "generated a key");
	assert_int_equal(connect(fd, (const struct sockaddr *)&a, sizeof(a)), 0);
	assert_int_equal(getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &service,
				    &(socklen_t){ sizeof(service) }) |
				 close(fd),
			 0);
	witness_pid = service.pid;
	opens(SHARED, "web");
	run("--clusters=1", 1, "Address already in use");
	port = witness_free_port();
	run("--clusters=1", 1, "in use by another qarb-witness");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_key_opens_only_the_disk_of_its_cluster),
		TEST(the_key_of_the_nodes_is_taken_back_unless_it_was_revoked),
		TEST(a_given_key_locks_out_no_other_cluster),
		TEST(each_failure_has_its_cause_in_the_log),
		TEST(tls_1_2_gives_the_same_results),
		TEST(a_cluster_moves_to_its_own_key_and_to_the_next),
		TEST(a_revoked_key_ends_its_connections),
		TEST(status_shows_every_key_and_no_secret),
		TEST(no_more_pairs_are_taken_than_have_connections),
		TEST(a_disk_that_the_shared_key_opens_is_named),
		TEST(status_shows_who_was_turned_away),
		TEST(a_broken_file_locks_nobody_out),
		TEST(root_works_beside_the_user_of_the_service),
		TEST(commands_follow_no_link),
		TEST(keys_can_come_from_outside),
		TEST(keys_of_clusters_need_a_witness_that_uses_them),
		TEST(status_reports_the_certificate_that_is_served),
		TEST(a_start_in_the_background_reports_its_result),
	};
	char path[BLKDEV_PATH_SIZE];

	witness_built("qarb-witness", path);
	if (realpath(path, program) == nullptr)
		return 1;
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
