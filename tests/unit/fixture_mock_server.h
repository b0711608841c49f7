/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * A mock that listens under the name of qarbd's IPC, or another name. It is a process of an
 * ordinary user that accepts every connection, or one of our own user, or one that accepts
 * connections and never answers.
 */
#ifndef QARB_TESTS_UNIT_FIXTURE_MOCK_SERVER_H
#define QARB_TESTS_UNIT_FIXTURE_MOCK_SERVER_H

#include <dirent.h>
#include <qb/qbdefs.h>
#include <qb/qbipcs.h>
#include <qb/qbloop.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "tests/unit/fixture_ipc.h"

static qb_loop_t *mock_server_loop;
static qb_ipcs_service_t *mock_server_service;
static const char *mock_server_name = "qarb"; /* whose place it takes */
/* The answer to every request, including its header; nullptr: none. */
static const void *mock_server_answer;
static size_t mock_server_answer_size;
/* called before the answer; nullptr: nothing is done */
static void (*mock_server_hears)(const void *data);
static int32_t mock_server_verdict; /* -errno: every connection is refused */

static int32_t mock_server_accept(qb_ipcs_connection_t *, uid_t, gid_t)
{
	return mock_server_verdict;
}

static int32_t mock_server_hear(qb_ipcs_connection_t *c, void *data, size_t)
{
	if (mock_server_hears != nullptr)
		mock_server_hears(data);
	if (mock_server_answer != nullptr)
		(void)qb_ipcs_response_send(c, mock_server_answer, mock_server_answer_size);
	return 0;
}

static int32_t mock_server_job(enum qb_loop_priority p, void *data, qb_loop_job_dispatch_fn fn)
{
	return qb_loop_job_add(mock_server_loop, p, data, fn);
}

static int32_t mock_server_add(enum qb_loop_priority p, int32_t fd, int32_t events, void *data,
			       qb_ipcs_dispatch_fn_t fn)
{
	return qb_loop_poll_add(mock_server_loop, p, fd, events, data, fn);
}

static int32_t mock_server_mod(enum qb_loop_priority p, int32_t fd, int32_t events, void *data,
			       qb_ipcs_dispatch_fn_t fn)
{
	return qb_loop_poll_mod(mock_server_loop, p, fd, events, data, fn);
}

static int32_t mock_server_del(int32_t fd)
{
	return qb_loop_poll_del(mock_server_loop, fd);
}

static inline void mock_server_serve(void)
{
	struct qb_ipcs_service_handlers handlers = {
		.connection_accept = mock_server_accept,
		.msg_process = mock_server_hear,
	};
	struct qb_ipcs_poll_handlers poll = {
		.job_add = mock_server_job,
		.dispatch_add = mock_server_add,
		.dispatch_mod = mock_server_mod,
		.dispatch_del = mock_server_del,
	};
	qb_ipcs_service_t *s;

	mock_server_loop = qb_loop_create();
	s = qb_ipcs_create(mock_server_name, 0, QB_IPC_SOCKET, &handlers);
	if (mock_server_loop == nullptr || s == nullptr)
		_exit(1);
	if (mock_server_answer != nullptr)
		qb_ipcs_enforce_buffer_size(s, (uint32_t)mock_server_answer_size);
	mock_server_service = s;
	qb_ipcs_poll_handlers_set(s, &poll);
	if (qb_ipcs_run(s) != 0)
		_exit(1);
	qb_loop_run(mock_server_loop);
}

static inline void mock_server_serve_as_nobody(void)
{
	if (!ipc_become_nobody())
		_exit(1);
	mock_server_serve();
}

static inline void mock_server_stand_still(void)
{
	struct sockaddr_un a = { .sun_family = AF_UNIX, .sun_path = "\0qarb" };
	int fd = socket(AF_UNIX, SOCK_STREAM, 0);

	if (bind(fd, (struct sockaddr *)&a, sizeof(a)) != 0 || listen(fd, 16) != 0)
		_exit(1);
	for (;;)
		ipc_pause(1000);
}

/* Wait until the mock listens. Between bind() and listen() the name exists, but a client is
 * refused. returns: whether it listens. */
static inline bool mock_server_there(pid_t pid)
{
	static const char listens[] = " 00010000 "; /* in the column Flags */
	char name[64];

	(void)snprintf(name, sizeof(name), "@%s", mock_server_name);
	for (int i = 0; i < IPC_PATIENCE_MS / 20 && ipc_alive(pid); i++) {
		FILE *f = fopen("/proc/net/unix", "re");
		char line[512];
		bool found = false;

		while (f != nullptr && fgets(line, sizeof(line), f) != nullptr)
			found = found ||
				(strstr(line, name) != nullptr && strstr(line, listens) != nullptr);
		if (f != nullptr)
			(void)fclose(f);
		if (found)
			return true;
		ipc_pause(20);
	}
	return false;
}

static inline pid_t mock_server_start(void (*run)(void))
{
	pid_t pid = ipc_spawn(run);

	assert_true(mock_server_there(pid));
	return pid;
}

static inline uint32_t mock_server_descriptors(void)
{
	DIR *d = opendir("/proc/self/fd");
	uint32_t count = 0;

	while (d != nullptr && readdir(d) != nullptr)
		count++;
	if (d != nullptr)
		(void)closedir(d);
	return count;
}

static inline void mock_server_end(pid_t pid)
{
	(void)kill(pid, SIGKILL);
	(void)waitpid(pid, nullptr, 0);
}

#endif
