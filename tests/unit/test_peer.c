/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Which process answers in the place of corosync. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "base/util.h"
#include "client/peer.h"
#include "qarbctl/disk/disk.h"
#include "qarbctl/node/totem.h"
#include "qarbd/service/service.h"
#include "qarbd/voter/voter.h"
#include "tests/unit/fixture_mock_server.h"

static enum rc connect_votes(void)
{
	enum rc rc = vq_connect();

	vq_close();
	return rc;
}

static enum rc connect_map(void)
{
	enum rc rc = cmap_config_connect();

	cmap_config_close();
	return rc;
}

static enum rc connect_group(void)
{
	enum rc rc = cpg_messages_connect(nullptr, nullptr);

	cpg_messages_close();
	return rc;
}

static enum rc ask_for_life(void)
{
	uint64_t life;

	return corosync_instance_get(1, &life);
}

static enum rc ask_for_times(void)
{
	uint32_t token_ms;
	uint32_t consensus_ms;

	return totem_ask(&token_ms, &consensus_ms);
}

static enum rc ask_for_ring(void)
{
	struct disk_ring ring;

	return disk_ring_ask(1, &ring);
}

/* A call that trusts the listener sends a request, and waits forever. */
static void assert_refused(const char *name, enum rc (*connect)(void))
{
	pid_t asker;
	pid_t pid;

	mock_server_name = name;
	pid = mock_server_start(mock_server_serve_as_nobody);
	asker = fork();
	if (asker == 0)
		_exit(connect() == RC_OK);
	assert_true(ipc_ended(asker));
	mock_server_end(pid);
}

static void what_another_user_runs_is_not_corosync(void **)
{
	assert_refused("votequorum", connect_votes);
	assert_refused("cmap", connect_map);
	assert_refused("cmap", ask_for_life);
	assert_refused("cpg", connect_group);
	assert_refused("cmap", ask_for_times);
	assert_refused("cmap", ask_for_ring);
}

static void a_socket_without_a_peer_is_not_trusted(void **)
{
	int ends[2];

	assert_false(peer_trusted(-1));
	ends[0] = socket(AF_UNIX, SOCK_DGRAM, 0);
	assert_false(peer_trusted(ends[0]));
	(void)close(ends[0]);
	assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, ends), 0);
	assert_true(peer_trusted(ends[0]));
	(void)close(ends[0]);
	(void)close(ends[1]);
}

static void listen_as(const char *name)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	(void)snprintf(a.sun_path + 1, sizeof(a.sun_path) - 1, "%s", name);
	if (bind(fd, (struct sockaddr *)&a, sizeof(a)) != 0 || listen(fd, 16) != 0)
		_exit(1);
	for (;;)
		ipc_pause(1000);
}

static void listen_as_root(void)
{
	listen_as(mock_server_name);
}

static void listen_as_nobody(void)
{
	if (!ipc_become_nobody())
		_exit(1);
	listen_as(mock_server_name);
}

/* As libqb gives one for each service of a corosync that has `qb_ipc_type: socket`. */
static void whom_a_datagram_socket_does_not_name_is_asked_for_by_name(void **)
{
	int32_t number = 1;
	int ends[2];
	pid_t pid;

	mock_server_name = "service";
	assert_int_equal(socketpair(AF_UNIX, SOCK_DGRAM, 0, ends), 0);
	assert_int_equal(peer_find("service", &number), RC_NOTFOUND);
	assert_int_equal(number, 0);
	assert_int_equal(peer_check(ends[0], "service"), RC_AGAIN);
	pid = mock_server_start(listen_as_root);
	assert_int_equal(peer_check(ends[0], "service"), RC_OK);
	assert_int_equal(peer_find("service", &number), RC_OK);
	assert_int_equal(number, pid);
	mock_server_end(pid);
	pid = mock_server_start(listen_as_nobody);
	assert_int_equal(peer_check(ends[0], "service"), RC_REFUSED);
	assert_int_equal(peer_check(-1, "service"), RC_REFUSED);
	mock_server_end(pid);
	(void)close(ends[0]);
	(void)close(ends[1]);
}

/* The library would wait for its answer forever. */
static void a_silent_untrusted_listener_blocks_nobody(void **)
{
	static const struct {
		const char *name;
		enum rc (*connect)(void);
	} table[] = {
		{ "votequorum", connect_votes }, { "cmap", connect_map },  { "cmap", ask_for_life },
		{ "cmap", ask_for_times },	 { "cmap", ask_for_ring }, { "cpg", connect_group },
	};

	for (size_t i = 0; i < ARRAY_SIZE(table); i++) {
		pid_t pid;
		pid_t asker;

		mock_server_name = table[i].name;
		pid = mock_server_start(listen_as_nobody);
		asker = fork();
		if (asker == 0)
			_exit(table[i].connect() == RC_OK);
		assert_true(ipc_ended(asker));
		mock_server_end(pid);
	}
}

/* The process of that user has no pid here. */
static void a_user_in_another_pid_namespace_is_the_same_user(void **)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX, .sun_path = "\0listener" };
	int here = socket(AF_UNIX, SOCK_STREAM, 0);
	pid_t asker;

	assert_int_equal(bind(here, (struct sockaddr *)&a, sizeof(a)), 0);
	assert_int_equal(listen(here, 1), 0);
	asker = fork();
	if (asker == 0) {
		int fd = socket(AF_UNIX, SOCK_STREAM, 0);
		pid_t inner = unshare(CLONE_NEWPID) == 0 ? fork() : -1;

		if (inner == 0)
			_exit(connect(fd, (struct sockaddr *)&a, sizeof(a)) != 0 ||
			      !peer_trusted(fd));
		_exit(inner < 0 || !ipc_ended(inner));
	}
	assert_true(ipc_ended(asker));
	(void)close(here);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_socket_without_a_peer_is_not_trusted),
		cmocka_unit_test(a_user_in_another_pid_namespace_is_the_same_user),
		cmocka_unit_test(whom_a_datagram_socket_does_not_name_is_asked_for_by_name),
		cmocka_unit_test(what_another_user_runs_is_not_corosync),
		cmocka_unit_test(a_silent_untrusted_listener_blocks_nobody),
	};

	if (!ipc_permitted(tests, ARRAY_SIZE(tests)))
		return 0;
	return cmocka_run_group_tests(tests, nullptr, nullptr);
}
