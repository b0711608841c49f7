/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The worker of a qnetd in outages. The server, the packet filter and the resolver are real, in
 * the namespaces of fixture_qnetd.h. The test plays the decider. */
#include "fixture_qnetd.h"
#include "qarbd/worker/worker.h"
#include "sys/child.h"
#include "sys/clock.h"
#include "wire/qnetlink.h"

enum {
	SOON_MS = 300,
	PATIENCE_MS = 20000,
	SILENT_MS = 400, /* after this time without an answer, a connection counts as silent */
};

static struct shm *shm;
static struct config config;
static pid_t worker;
static uint64_t connection;

static bool shell(const char *command)
{
	const char *const argv[] = { "sh", "-c", command, nullptr };
	char *output = nullptr;
	int code = child_run(argv, &(struct child_options){ .timeout_ms = PATIENCE_MS }, &output);

	free(output);
	return code == 0;
}

static void filter(const char *verdict)
{
	char command[128];

	(void)snprintf(command, sizeof(command), "nft add rule ip lab in tcp dport %d %s",
		       QNETD_PORT, verdict);
	assert_true(shell(command));
}

static void heal(void)
{
	assert_true(shell("nft flush chain ip lab in"));
}

/* A name that is not in /run/hosts goes to a name server that never answers. */
static int start_server(void **state)
{
	const struct sockaddr_in dns = { .sin_family = AF_INET,
					 .sin_port = htons(53),
					 .sin_addr.s_addr = htonl(INADDR_LOOPBACK) };
	int result = qnetd_start(state);

	if (result != 0 || qnetd.lacks != nullptr)
		return result;
	if (!shell("nft 'add table ip lab; add chain ip lab in "
		   "{ type filter hook input priority 0; }'"))
		qnetd.lacks = "needs nftables";
	if (mount("tmpfs", "/etc", "tmpfs", 0, nullptr) != 0 ||
	    !shell("echo hosts: files dns >/etc/nsswitch.conf && "
		   "echo nameserver 127.0.0.1 >/etc/resolv.conf && ln -s /run/hosts /etc"))
		return -1;
	return bind(socket(AF_INET, SOCK_DGRAM, 0), (const struct sockaddr *)&dns, sizeof(dns));
}

static void fork_worker(void)
{
	worker = fork();
	if (worker == 0) {
		(void)prctl(PR_SET_PDEATHSIG, SIGKILL);
		qnetd_worker_run(shm, 0);
		_exit(0);
	}
}

static void start_worker(void)
{
	config = (struct config){
		.scheduler = SCHEDULER_OTHER,
		.policy.hold_ms = 1000,
		.net = { .host = "third", .port = QNETD_PORT, .connect_timeout_ms = 1000 },
	};
	(void)snprintf(config.cluster_name, NAME_SIZE, "cluster%u", qnetd.clusters);
	heal();
	assert_true(shell("echo 127.0.0.1 third >/run/hosts"));
	shm = shm_create();
	shm->life_fd = -1;
	LATEST_PUT(&shm->config, &config);
	fork_worker();
}

static int end_worker(void **)
{
	if (worker > 0 && kill(worker, SIGKILL) == 0)
		(void)waitpid(worker, nullptr, 0);
	worker = 0;
	return 0;
}

static void order(enum qnet_order_type type, const struct qnet_request *request)
{
	struct qnet_order o = { .type = type };

	if (type == QNET_OPEN)
		connection++;
	o.connection = connection;
	if (request != nullptr)
		o.request = *request;
	assert_true(queue_put(&shm->qnet_orders.queue, &o, sizeof(o)));
	shm_wake(shm, PROC_DISK0);
}

static struct qnet_reply await_news(enum qnet_news_type type, uint32_t within_ms)
{
	struct qnet_news news = {};

	/* Count the naps, so that a pause of the whole machine does not fail the test. */
	for (uint32_t ms = 0; news.connection != connection;) {
		if (queue_take(&shm->qnet_news.queue, &news, sizeof(news)) == sizeof(news))
			continue;
		assert_true(ms++ < within_ms);
		clock_sleep_ms(1);
	}
	assert_int_equal(news.type, type);
	return news.reply;
}

static void log_in(uint32_t within_ms)
{
	(void)await_news(QNET_OPENED, within_ms);
	qnetd.init.init.node_id = 1;
	order(QNET_SEND, &qnetd.init);
	assert_int_equal(await_news(QNET_RECEIVED, PATIENCE_MS).error, QNET_NO_ERROR);
}

static void start_logged_in(void)
{
	start_worker();
	order(QNET_OPEN, nullptr);
	log_in(PATIENCE_MS);
}

static void fall_silent(void)
{
	filter("drop");
	order(QNET_SEND, &(struct qnet_request){ .type = QNET_ECHO });
	clock_sleep_ms(SILENT_MS);
}

static void await_failure(enum arbiter_failure failure)
{
	struct shm_trouble trouble = {};

	for (uint32_t ms = 0; trouble.code != failure; ms += 10) {
		assert_true(ms < PATIENCE_MS);
		clock_sleep_ms(10);
		(void)LATEST_GET(&shm->diskio[0].trouble, &trouble);
	}
}

static void a_connection_stands_as_soon_as_the_path_is_back(void **state)
{
	static const struct {
		const char *verdict;
		enum arbiter_failure failure;
	} rows[] = {
		{ "drop", FAILURE_NO_ANSWER },
		{ "reject with tcp reset", FAILURE_NOT_LISTENING },
		{ "reject with icmp type host-unreachable", FAILURE_NO_ANSWER },
	};

	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		new_cluster();
		start_worker();
		filter(rows[i].verdict);
		order(QNET_OPEN, nullptr);
		await_failure(rows[i].failure);
		heal();
		log_in(SOON_MS);
		(void)end_worker(state);
	}
}

static void a_silent_name_server_does_not_delay_the_known_address(void **state)
{
	new_cluster();
	start_logged_in();
	assert_true(shell(": >/run/hosts"));
	fall_silent();
	order(QNET_OPEN, nullptr);
	clock_sleep_ms(2000);
	heal();
	log_in(SOON_MS);
	(void)end_worker(state);
	fork_worker();
	(void)await_news(QNET_CLOSED, PATIENCE_MS);
	order(QNET_OPEN, nullptr);
	log_in(SOON_MS);
}

static void a_changed_address_is_found(void **)
{
	new_cluster();
	start_worker();
	assert_true(shell("echo 127.0.0.2 third >/run/hosts"));
	order(QNET_OPEN, nullptr);
	await_failure(FAILURE_NOT_LISTENING);
	assert_true(shell("echo 127.0.0.1 third >/run/hosts"));
	log_in(PATIENCE_MS);
}

static void the_greeting_may_take_longer_than_connect_timeout(void **)
{
	new_cluster();
	start_worker();
	assert_int_equal(kill(qnetd.pid, SIGSTOP), 0);
	order(QNET_OPEN, nullptr);
	clock_sleep_ms(1500);
	assert_int_equal(kill(qnetd.pid, SIGCONT), 0);
	log_in(PATIENCE_MS);
}

static void a_silent_connection_does_not_block_the_next_login(void **)
{
	new_cluster();
	start_logged_in();
	for (int outage = 0; outage < 2; outage++) {
		fall_silent();
		for (int i = 0; i < 3; i++) {
			order(QNET_CLOSE, nullptr);
			clock_sleep_ms(50);
			order(QNET_OPEN, nullptr);
			clock_sleep_ms(400);
		}
		heal();
		log_in(SOON_MS);
	}
}

static void a_close_without_an_open_ends_the_session(void **state)
{
	struct client other;

	for (int silent = 0; silent < 2; silent++) {
		new_cluster();
		start_logged_in();
		if (silent)
			fall_silent();
		order(QNET_CLOSE, nullptr);
		clock_sleep_ms(50);
		heal();
		clock_sleep_ms(silent ? 2000 : SOON_MS);
		assert_int_equal(client_open(&other, 1).error, QNET_NO_ERROR);
		client_close(&other);
		(void)end_worker(state);
	}
}

#define TEST(name) cmocka_unit_test_teardown(name, end_worker)

int main(void)
{
	const struct CMUnitTest tests[] = {
		TEST(a_connection_stands_as_soon_as_the_path_is_back),
		TEST(a_silent_name_server_does_not_delay_the_known_address),
		TEST(a_changed_address_is_found),
		TEST(the_greeting_may_take_longer_than_connect_timeout),
		TEST(a_silent_connection_does_not_block_the_next_login),
		TEST(a_close_without_an_open_ends_the_session),
	};

	return cmocka_run_group_tests(tests, start_server, qnetd_stop);
}
