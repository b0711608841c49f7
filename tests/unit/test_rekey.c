/* SPDX-License-Identifier: GPL-2.0-or-later */
/* A worker whose key file changes, against a real witness that has the keys A and B. */
#include "fixture_connect.h"

#include "fixture_witness.h"
#include "qarbd/shared/log.h"
#include "qarbd/worker/witness.h"
#include "qarbd/worker/worker.h"

static struct witness_link uplink;
static uint32_t port;
static uint64_t sequence;
static struct disk_header header;

static bool never(void *)
{
	return false;
}

static void start_witness(void)
{
	save("w/tls/keys.psk", KEY_A KEY_B);
	save("node/keys.psk", KEY_A);
	port = serve_witness("w", "--listen=127.0.0.1");
	if (disk("init", "--label", "w1", "--cluster", "demo", "--config", conf,
		 target("127.0.0.1", port), nullptr) != 0)
		fail_msg("%s", err);
}

/* A heartbeat of node 1, after which the key file is due for another look. */
static void beat(void)
{
	struct slot s = { .node_id = 1, .state = SLOT_RUNNING, .sequence = ++sequence };
	uint8_t block[SLOTWIRE_SIZE];
	struct witness_request request = { .part[REQUEST_WRITE] = {
						   block, sizeof(block),
						   headwire_slot_offset(0, sequence % 2) } };

	slotwire_encode(&s, header.facts.uuid, 0, sequence % 2, block);
	assert_int_equal(witness_link_do(&uplink, &request), RC_OK);
	assert_int_equal(request.rc[REQUEST_WRITE], RC_OK);
	uplink.rekey.next_look_ms = 0;
	(void)usleep(5000);
}

#define BEAT_UNTIL(condition)                                                                      \
	for (int beats = 0; !(condition); beats++) {                                               \
		assert_true(beats < 2000);                                                         \
		beat();                                                                            \
	}

static bool warns(const char *words)
{
	return strstr(uplink.rekey.warning, words) != nullptr;
}

static void assert_another_disk_is_noticed(void)
{
	static const uint8_t other[UUID_SIZE] = { 1 };
	static uint8_t head[HEADWIRE_SLOT_OFFSET];
	struct witness w = {};

	assert_true(witness_link_peek(&uplink, &w, &uplink.hosts, &uplink.rekey.working, head));
	uplink.uuid = other;
	assert_false(witness_link_peek(&uplink, &w, &uplink.hosts, &uplink.rekey.working, head));
	assert_int_equal(w.failure, FAILURE_REPLACED);
	uplink.uuid = header.facts.uuid;
}

/* The threads of a uplink never end, so this is one story, and the last test that forks. */
static void a_key_is_replaced_only_by_one_that_the_witness_accepts(void **)
{
	const struct nbd_handle *first;

	start_witness();
	uplink = (struct witness_link){ .name = { .node_id = 1, .start = 7 },
					.hold_ms = 60000,
					.must_end = never,
					.rekey = { .dir = node_keys, .key_file = "" } };
	assert_true(witness_link_start(&uplink, target("127.0.0.1", port)));
	for (int i = 0; witness_link_open(&uplink, &header) != RC_OK; i++)
		assert_true(i < 5);
	uplink.uuid = header.facts.uuid;
	first = uplink.w.nbd;
	assert_another_disk_is_noticed();

	save("node/keys.psk", KEY_C);
	BEAT_UNTIL(warns("the witness rejects this node's key"));
	assert_ptr_equal(uplink.w.nbd, first);
	witness_close(&uplink.w);
	beat();
	assert_string_equal(uplink.rekey.working.key.name, "a");
	assert_int_equal(unlink(test_path("node/keys.psk")), 0);
	BEAT_UNTIL(warns("no keys in"));

	/* The worker moves to the thread's connection, and makes none of its own. */
	first = uplink.w.nbd;
	uplink.lost_ms = 0;
	save("node/127.0.0.1.psk", KEY_B);
	BEAT_UNTIL(strcmp(uplink.rekey.working.key.name, "b") == 0);
	assert_ptr_not_equal(uplink.w.nbd, first);
	assert_string_equal(uplink.rekey.warning, "");
	beat();
	assert_int_equal(uplink.lost_ms, 0);

	/* The witness no longer knows the key that has worked. */
	witness_close(&uplink.w);
	uplink.rekey.working.key.secret[0] ^= 1;
	beat();
	assert_int_equal(uplink.rekey.working.key.secret[0], 0xff);
	witness_close(&uplink.w);
}

/* Agree to TLS, read the client's hello, and stop, as a witness does that is being restarted. */
static void stop_in_the_handshake(int listener)
{
	static const char greeting[] = "NBDMAGICIHAVEOPT\0\3";
	static const uint8_t consent[20] = { 0,	   3,	 0xe8, 0x89,	 4,
					     0x55, 0x65, 0xa9, [11] = 5, [15] = 1 };
	char bytes[4096];
	int fd = accept(listener, nullptr, nullptr);

	(void)close(listener);
	_exit(write(fd, greeting, sizeof(greeting) - 1) < 0 ||
	      recv(fd, bytes, 20, MSG_WAITALL) < 0 || write(fd, consent, sizeof(consent)) < 0 ||
	      read(fd, bytes, sizeof(bytes)) < 0);
}

static void a_witness_that_stops_is_not_said_to_reject_the_key(void **)
{
	static const struct export_name name = { .cluster = "demo", .role = EXPORT_READ };
	static const struct net_hosts hosts = { .count = 1, .address = { "127.0.0.1" } };
	const struct witness_address address = { .port = witness_free_port(), .tls = true };
	const struct sockaddr_in a = { .sin_family = AF_INET,
				       .sin_port = htons((uint16_t)address.port),
				       .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	struct witness_params params = {
		.address = &address, .hosts = &hosts, .name = &name, .timeout_ms = 5000
	};
	struct witness_link r = { .address = address,
				  .rekey = { .dir = node_keys, .key_file = "" } };
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);

	save("node/keys.psk", KEY_A);
	assert_true(credentials_load(&r.rekey.working, node_keys, "", &address, r.w.why));
	assert_true(fd >= 0 && bind(fd, (const struct sockaddr *)&a, sizeof(a)) == 0 &&
		    listen(fd, 1) == 0);
	servers[server_count] = fork();
	if (servers[server_count] == 0)
		stop_in_the_handshake(fd);
	assert_true(servers[server_count++] > 0);
	(void)close(fd);
	assert_int_equal(rekey_connect(&r, &params), RC_NOTFOUND);
	assert_non_null(strstr(r.w.why, "connection refused"));
}

static void wait_for_failure(const struct shm *m, const char *words)
{
	struct shm_trouble t = { .failure = "?" };

	for (int i = 0; words[0] != 0 ? strstr(t.failure, words) == nullptr : t.failure[0] != 0;
	     i++) {
		if (i == 6000)
			fail_msg("'%s' is not '%s'", t.failure, words);
		(void)usleep(10000);
		(void)LATEST_GET(&m->diskio[0].trouble, &t);
	}
}

static void the_status_gets_the_reason_and_a_reload_brings_another_key(void **)
{
	static struct config config = { .own_node_id = 1,
					.scheduler = SCHEDULER_OTHER,
					.cluster_name = "demo",
					.policy = { .arbiter_count = 1, .hold_ms = 450 } };
	struct arbiter_config *a = &config.arbiter[0];
	struct shm *m = shm_create();

	start_witness();
	save("c.psk", KEY_C);
	(void)snprintf(a->device, sizeof(a->device), "%s", target("127.0.0.1", port));
	(void)snprintf(a->key, sizeof(a->key), "%.255s", test_path("c.psk"));
	assert_non_null(m);
	m->life_fd = -1;
	LATEST_PUT(&m->config, &config);
	servers[server_count] = fork();
	if (servers[server_count] == 0) {
		log_init(m, PROC_DISK0);
		worker_run(m, 0);
		_exit(0);
	}
	assert_true(servers[server_count++] > 0);
	wait_for_failure(m, "/c.psk)");
	(void)snprintf(a->key, sizeof(a->key), "%.255s", test_path("node/keys.psk"));
	LATEST_PUT(&m->config, &config);
	wait_for_failure(m, "");
}

static void a_daemon_that_is_refused_until_it_restarts_stops_trying(void **)
{
	static const struct export_name name = { .cluster = "demo", .role = EXPORT_READ };
	static const struct net_hosts hosts = { .count = 1, .address = { "127.0.0.1" } };
	char port_word[32];
	const char *const argv[] = { "nbdkit",
				     "-f",
				     "-i",
				     "127.0.0.1",
				     port_word,
				     "--tls=off",
				     "--filter=exportname",
				     "null",
				     "exportdesc=fixed:refused until restart: a clone",
				     nullptr };
	const struct witness_address address = { .port = serve(argv, port_word) };
	struct witness_params params = {
		.address = &address, .hosts = &hosts, .name = &name, .timeout_ms = 5000
	};
	struct witness_link r = { .address = address };

	for (int i = 0; i < 2; i++) {
		r.w = (struct witness){};
		assert_int_equal(rekey_connect(&r, &params), RC_NOTFOUND);
		assert_non_null(strstr(r.w.why, "refuses this node until qarbd restarts: a clone"));
		assert_int_equal(r.w.failure, FAILURE_BANNED);
		assert_int_equal(kill(servers[0], SIGSTOP), 0);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		CONNECT_TEST(a_daemon_that_is_refused_until_it_restarts_stops_trying),
		CONNECT_TEST(a_witness_that_stops_is_not_said_to_reject_the_key),
		CONNECT_TEST(the_status_gets_the_reason_and_a_reload_brings_another_key),
		CONNECT_TEST(a_key_is_replaced_only_by_one_that_the_witness_accepts),
	};

	return cmocka_run_group_tests(tests, make_folder, remove_folder);
}
