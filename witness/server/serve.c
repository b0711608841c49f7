/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The start and the end of the service. */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <malloc.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/util.h"
#include "sys/clock.h"
#include "sys/notify.h"
#include "witness/storage/clusters.h"
#include "witness/storage/filesystem.h"
#include "witness/server/admission.h"
#include "witness/server/keyring.h"
#include "witness/log.h"
#include "witness/nbd/server.h"
#include "witness/options.h"
#include "witness/server/refusals.h"
#include "witness/storage/watch.h"
#include "witness/server/handshake_limit.h"

enum {
	SERVE_FILES = 16384, /* one for each connection and each disk, with room to spare */
	SERVE_PATIENCE_MS = 10000,
};

/* ---- before the service has a thread; an error ends the program ---- */

static void check_block(const struct witness_options *c, int dir)
{
	char why[STATEDIR_BLOCK_SIZE];

	if (statedir_is_blocked(dir, why))
		COMMAND_FAIL(COMMAND_UNSAFE, "%s: %s", c->state, why);
}

/* Can the service only keep renewed disks in memory? */
static bool has_failed_storage(const struct witness_options *c)
{
	return access(c->state, W_OK | X_OK) != 0 && errno == EROFS;
}

static void check_state(const struct witness_options *c, int dir)
{
	struct filesystem_flaw flaw;

	if (has_failed_storage(c))
		command_warn("--state=%s: %s; disks that the nodes renew stay in memory", c->state,
			     strerror(EROFS));
	else if (access(c->state, W_OK | X_OK) != 0)
		command_exit(commands_refuse_state(c, errno));
	check_block(c, dir);
	if (!filesystem_find_flaw(dir, &flaw))
		return;
	if (flaw.refused)
		COMMAND_FAIL(COMMAND_UNSAFE, "--state=%s: %s", c->state, flaw.text);
	command_warn("--state=%s: %s", c->state, flaw.text);
}

/* returns: nullptr without TLS. */
static const struct channel_login *prepare_login(const struct witness_options *c, int dir)
{
	const struct channel_login *login;
	char why[CHANNEL_WHY_SIZE];
	char shared[PATH_MAX];

	if (!c->tls) {
		command_warn(
			"--tls=off: anyone who can reach port %u can read and write every disk",
			(uint32_t)c->port);
		return nullptr;
	}
	(void)snprintf(shared, sizeof(shared), "%s/" KEYRING_SHARED, c->keys);
	if (c->own_keys && !keyring_has_certificates(c->keys) && access(shared, F_OK) != 0 &&
	    errno == ENOENT && !has_failed_storage(c))
		keys_generate_shared(c, dir);
	if (!keyring_open(c->keys))
		command_exit(COMMAND_FAILED);
	login = keyring_uses_psk() ? channel_login_by_key(keyring_find, why)
				   : channel_login_by_certificate(c->keys, why);
	if (login == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s", why);
	return login;
}

static void open_state(const struct witness_options *c, int dir)
{
	int error = statedir_lock(dir);

	if (error == EWOULDBLOCK)
		COMMAND_FAIL(COMMAND_FAILED, "%s: in use by another qarb-witness", c->state);
	if (error != 0)
		command_exit(commands_refuse_state(c, error));
	check_block(c, dir); /* an export may have had the lock until now */
	clusters.dir = dir;
	clusters.disks_max = (uint32_t)c->clusters;
	control_socket_listen(dir);
	error = journal_open(dir);
	if (has_failed_storage(c) && (error == EROFS || error == EIO))
		journal_abandon(error);
	else if (error != 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s: the journal cannot be read: %s", c->state,
			     error == EPROTONOSUPPORT ? "a later release has written it"
						      : strerror(error));
	if (has_failed_storage(c))
		journal_flush_if_idle(0);
}

static void raise_file_limit(void)
{
	struct rlimit files;

	if (getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < SERVE_FILES) {
		files.rlim_cur = min_u64(files.rlim_max, SERVE_FILES);
		(void)setrlimit(RLIMIT_NOFILE, &files);
	}
}

/* The parent waits until report_ready() writes to a pipe, and exits. Until then errors go to
 * standard error.  returns: in the child, its end of the pipe. */
static int go_background(void)
{
	int ends[2];
	pid_t pid = pipe2(ends, O_CLOEXEC) == 0 ? fork() : -1;
	char byte;

	if (pid < 0)
		COMMAND_FAIL(COMMAND_FAILED, "fork: %s", strerror(errno));
	if (pid > 0) {
		(void)close(ends[1]);
		command_exit(read(ends[0], &byte, 1) == 1 ? COMMAND_DONE : COMMAND_FAILED);
	}
	(void)setsid();
	(void)close(ends[0]);
	return ends[1];
}

/* ---- the threads ---- */

/* Connections may be idle for any time, so do not wait for them. */
static void *wait_for_stop(void *signals)
{
	int number;

	(void)sigwait(signals, &number);
	clusters_stop();
	_exit(0);
}

/* With the usual 8 MiB each, stacks would use up much of a limit on memory. */
static void use_small_stacks(void)
{
	pthread_attr_t attributes;

	(void)pthread_attr_init(&attributes);
	(void)pthread_attr_setstacksize(&attributes, SERVER_STACK_SIZE);
	(void)pthread_setattr_default_np(&attributes);
	(void)pthread_attr_destroy(&attributes);
}

/* glibc would make eight heaps for each processor. Each keeps what a handshake has freed, and
 * reserves 64 MiB of addresses. */
static void use_one_heap(void)
{
#ifdef M_ARENA_MAX
	(void)mallopt(M_ARENA_MAX, 1);
#endif
}

/* All threads inherit the blocked signals. returns: 0 or an errno. */
static int start_threads(void)
{
	static sigset_t signals;
	pthread_t thread;
	int error;

	(void)signal(SIGPIPE, SIG_IGN); /* the reader of the log may end */
	(void)sigemptyset(&signals);
	(void)sigaddset(&signals, SIGTERM);
	(void)sigaddset(&signals, SIGINT);
	(void)sigaddset(&signals, SIGHUP);
	(void)sigaddset(&signals, SIGQUIT);
	(void)pthread_sigmask(SIG_BLOCK, &signals, nullptr);
	use_small_stacks();
	use_one_heap();
	error = pthread_create(&thread, nullptr, wait_for_stop, &signals);
	if (error == 0)
		error = clusters_start();
	if (error == 0)
		error = storage_watch_start();
	if (error == 0)
		error = admission_start();
	return error != 0 ? error : control_socket_start_answering();
}

/* in: parent, from go_background(), or -1. */
static bool report_ready(int parent)
{
	int null;

	while (!notify_ready())
		clock_sleep_ms(100);
	if (parent < 0)
		return true;
	log_to_syslog();
	null = open("/dev/null", O_RDWR | O_CLOEXEC);
	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		(void)dup2(null, fd);
	(void)close(null);
	return write(parent, "", 1) == 1 && close(parent) == 0;
}

static void log_refusal(const char *peer, const char *text)
{
	refusals_add(LOG_WARNING, peer, text);
}

int serve_run(const struct witness_options *c, int dir)
{
	struct server_config server = { .exports = &admission_exports,
					.patience_ms = SERVE_PATIENCE_MS,
					.report = log_refusal };
	int parent;
	int error;

	(void)umask(077);
	check_state(c, dir);
	server.login = prepare_login(c, dir);
	raise_file_limit();
	listen_all(c, &server);
	parent = c->foreground ? -1 : go_background();
	open_state(c, dir);
	error = start_threads();
	if (error != 0)
		return command_refuse(COMMAND_FAILED, "cannot start a thread: %s", strerror(error));
	if (c->clusters != STATEDIR_CLUSTERS_DEFAULT && c->clusters > clusters_pairs_max())
		command_warn("--clusters=%u: there are connections for only %u pairs, so no more "
			     "clusters are taken",
			     clusters.disks_max, clusters_pairs_max());
	server.waiting_max = handshake_limit();
	/* A connection that was closed to make room needs a moment to end, so it counts twice. */
	server.threads_max = clusters.connections_max + 2 * server.waiting_max;
	if (!report_ready(parent))
		return COMMAND_FAILED;
	server_run(&server);
}
