/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The nbdkit plugin of the witness. nbdkit provides the sockets, TLS and the protocol. */
#define NBDKIT_API_VERSION 2
#include <nbdkit-plugin.h>

#include <errno.h>
#include <fcntl.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "sys/clock.h"
#include "sys/notify.h"
#include "witness/clusters.h"
#include "witness/gate.h"
#include "witness/keyring.h"
#include "witness/log.h"
#include "witness/service.h"
#include "witness/storage_watch.h"

#define THREAD_MODEL NBDKIT_THREAD_MODEL_SERIALIZE_REQUESTS

enum { PLUGIN_STACK_SIZE = 256 * 1024 };

static char *plugin_state;
static char *plugin_keys;
static int plugin_parent = -1; /* the pipe to a qarb-witness that waits for the start */

static int plugin_config(const char *key, const char *value)
{
	if (strcmp(key, "state") == 0 || strcmp(key, "keys") == 0) {
		char **path = strcmp(key, "state") == 0 ? &plugin_state : &plugin_keys;

		free(*path);
		*path = nbdkit_absolute_path(value);
		return *path != NULL ? 0 : -1;
	}
	if (strcmp(key, "background") == 0) {
		/* qarb-witness always gives this parameter. If its LD_PRELOAD has failed, nbdkit
		 * has asked to exit with the parent. Otherwise preload_prctl() ignores this call,
		 * too. */
		(void)prctl(PR_SET_PDEATHSIG, 0);
		return nbdkit_parse_int("background", value, &plugin_parent);
	}
	if (strcmp(key, "clusters") == 0) {
		if (nbdkit_parse_uint32_t("clusters", value, &clusters.disks_max) != 0)
			return -1;
		if (clusters.disks_max >= 1 && clusters.disks_max <= STATEDIR_CLUSTERS_MAX)
			return 0;
		log_error("clusters = %s: must be from 1 to %d", value, STATEDIR_CLUSTERS_MAX);
		return -1;
	}
	log_error("%s: unknown parameter: must be one of state, keys, clusters, background", key);
	return -1;
}

static int plugin_get_ready(void)
{
	int error;

	if (plugin_state == NULL) {
		log_error("state=DIRECTORY is needed");
		return -1;
	}
	clusters.dir = open(plugin_state, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	error = clusters.dir < 0 ? errno : statedir_lock(clusters.dir);
	if (error != 0) {
		log_error("%s: %s", plugin_state,
			  error == EWOULDBLOCK ? "in use by another qarb-witness"
					       : strerror(error));
		return -1;
	}
	service_listen(clusters.dir);
	if (plugin_keys != NULL && !keyring_open(plugin_keys, preload_init()))
		return -1;
	error = journal_open(clusters.dir);
	if (error != 0)
		log_error("%s: the journal cannot be read: %s", plugin_state,
			  error == EPROTONOSUPPORT ? "a later release has written it"
						   : strerror(error));
	return error == 0 ? 0 : -1;
}

/* nbdkit would wait for every connection to close, even idle ones, and serve no client meanwhile.
 * So save the state and exit. */
static void *wait_for_stop(void *signals)
{
	int number;

	(void)sigwait(signals, &number);
	clusters_stop();
	_exit(0);
}

/* With the usual 8 MiB for each connection's thread, a 32-bit machine runs out of addresses. */
static void use_small_stacks(void)
{
	pthread_attr_t attributes;

	(void)pthread_attr_init(&attributes);
	(void)pthread_attr_setstacksize(&attributes, PLUGIN_STACK_SIZE);
	(void)pthread_setattr_default_np(&attributes);
	(void)pthread_attr_destroy(&attributes);
}

static bool report_ready(void)
{
	int null;

	while (!notify_ready())
		clock_sleep_ms(100);
	if (plugin_parent < 0)
		return true;
	log_to_syslog();
	null = open("/dev/null", O_RDWR | O_CLOEXEC);
	for (int fd = 0; fd <= STDERR_FILENO; fd++)
		(void)dup2(null, fd);
	(void)close(null);
	return write(plugin_parent, "", 1) == 1 && close(plugin_parent) == 0;
}

/* All later threads inherit the blocked signals. So this must come before any thread starts. */
static int plugin_after_fork(void)
{
	static sigset_t signals;
	pthread_t thread;
	int error;

	(void)sigemptyset(&signals);
	(void)sigaddset(&signals, SIGTERM);
	(void)sigaddset(&signals, SIGINT);
	(void)pthread_sigmask(SIG_BLOCK, &signals, NULL);
	use_small_stacks();
	error = pthread_create(&thread, NULL, wait_for_stop, &signals);
	if (error == 0)
		error = clusters_start();
	if (error == 0)
		error = storage_watch_start();
	if (error == 0)
		error = gate_start(plugin_keys != NULL);
	if (error == 0)
		error = service_start_answering();
	if (error != 0)
		log_error("cannot start a thread: %s", strerror(error));
	return error == 0 && report_ready() ? 0 : -1;
}

/* An IPv4 client of an IPv6 socket is shown with its IPv4 address. */
static void peer_text(char text[SESSION_PEER_SIZE])
{
	struct sockaddr_storage peer;
	socklen_t size = sizeof(peer);
	char host[SESSION_PEER_SIZE - 8];
	char port[6];

	if (nbdkit_peer_name((struct sockaddr *)&peer, &size) != 0 || peer.ss_family == AF_UNIX ||
	    getnameinfo((struct sockaddr *)&peer, size, host, sizeof(host), port, sizeof(port),
			NI_NUMERICHOST | NI_NUMERICSERV) != 0)
		(void)snprintf(text, SESSION_PEER_SIZE, "local");
	else if (strchr(host, '.') != NULL && strchr(host, '%') == NULL)
		(void)snprintf(text, SESSION_PEER_SIZE, "%s:%s",
			       peer.ss_family == AF_INET6 ? strrchr(host, ':') + 1 : host, port);
	else
		(void)snprintf(text, SESSION_PEER_SIZE, "[%s]:%s", host, port);
}

static int plugin_preconnect(int readonly)
{
	(void)readonly;
	peer_text(gate_own.peer);
	return gate_connect(preload_socket) ? 0 : -1;
}

static void *plugin_open(int readonly)
{
	(void)readonly;
	return gate_open(nbdkit_export_name());
}

static void plugin_close(void *handle)
{
	(void)handle;
	gate_close();
}

static const char *plugin_export_description(void *handle)
{
	const struct session *s = handle;

	return s->cluster == NULL ? s->refusal : NULL;
}

static int plugin_can_write(void *handle)
{
	const struct session *s = handle;

	return s->cluster == NULL || s->name.role != EXPORT_READ;
}

static int64_t plugin_get_size(void *handle)
{
	return window_export_size(handle);
}

/* The witness decides itself which blocks must be durable, so a flush does nothing. nbdkit also
 * calls this for a write with FUA. */
static int plugin_flush(void *handle, uint32_t flags)
{
	(void)handle;
	(void)flags;
	return 0;
}

static int plugin_pread(void *handle, void *buffer, uint32_t count, uint64_t offset, uint32_t flags)
{
	(void)flags;
	errno = window_read(handle, buffer, count, offset);
	return errno == 0 ? 0 : -1;
}

static int plugin_pwrite(void *handle, const void *buffer, uint32_t count, uint64_t offset,
			 uint32_t flags)
{
	(void)flags;
	errno = window_write(handle, buffer, count, offset);
	return errno == 0 ? 0 : -1;
}

static struct nbdkit_plugin plugin = {
	.name = "qarb",
	.longname = "qarb witness",
	.version = QARB_VERSION,
	.description = "Quorum disks for clusters without shared storage.",
	.config = plugin_config,
	.config_help = "state=DIRECTORY   (required) where the disks are kept\n"
		       "keys=DIRECTORY    where the keys are; needs the plugin in LD_PRELOAD\n"
		       "background=FD     when ready, write to FD and use the system log\n"
		       "clusters=N        maximum number of clusters (default 256)",
	.get_ready = plugin_get_ready,
	.after_fork = plugin_after_fork,
	.preconnect = plugin_preconnect,
	.open = plugin_open,
	.close = plugin_close,
	.export_description = plugin_export_description,
	.get_size = plugin_get_size,
	.can_write = plugin_can_write,
	.flush = plugin_flush,
	.pread = plugin_pread,
	.pwrite = plugin_pwrite,
	.errno_is_preserved = 1,
};

/* nbdkit's macro defines this function without a prototype, and in 1.24 does not export it. */
__attribute__((visibility("default"))) struct nbdkit_plugin *plugin_init(void);
NBDKIT_REGISTER_PLUGIN(plugin)
