/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands add, rotate, revoke and remove. witness/server/keyring.h describes the files.
 *
 * These commands run as root in a directory of the service's user, so they follow no link in it.
 * A running service may read the directory between any two steps.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/fsuid.h>
#include <sys/mman.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sys/child.h"
#include "sys/smallfile.h"
#include "witness/server/keyring.h"
#include "witness/options.h"
#include "witness/server/control_socket.h"
#include "witness/storage/statedir.h"

enum { KEYS_SECRET_SIZE = 32, KEYS_START_MS = 120000 };

static const char *keys_path;
static int keys_dir;
static struct stat keys_owner; /* of new files */

/* What the witness has for one cluster. */
struct cluster_keys {
	char current[KEYRING_FILE_SIZE], old[KEYRING_FILE_SIZE], shared[KEYRING_FILE_SIZE];
	char name[KEYFILE_NAME_SIZE]; /* of its current key; empty if it has none */
	bool has_disk, has_file, has_previous;
	bool revoked; /* its file has neither a key nor an error */
};

/* Exit with errno's message unless a call has succeeded. */
static void need(bool good, const char *file)
{
	if (!good)
		COMMAND_FAIL(errno == EACCES || errno == EPERM ? COMMAND_NOT_PERMITTED
							       : COMMAND_FAILED,
			     "%s/%s: %s", keys_path, file, strerror(errno));
}

static bool exists(int dir, const char *file)
{
	return fstatat(dir, file, &(struct stat){}, AT_SYMLINK_NOFOLLOW) == 0;
}

static void delete_file(const char *file)
{
	need((unlinkat(keys_dir, file, 0) == 0 || errno == ENOENT) && fsync(keys_dir) == 0, file);
}

/* Write as the directory's owner, so that the service can read the file as soon as it appears. */
static void write_file(const char *file, const char *text)
{
	/* The systemd unit kills a service that makes these calls. */
	if (geteuid() == 0) {
		(void)setfsgid(keys_owner.st_gid);
		(void)setfsuid(keys_owner.st_uid);
	}
	need(smallfile_replace(keys_dir, file, text, 0600 | (keys_owner.st_mode & S_IRGRP)), file);
	need(fsync(keys_dir) == 0, file);
	if (geteuid() == 0)
		(void)setfsuid(0);
}

/* in: cluster, nullptr for a shared key. */
static void write_key(const char *file, const char *cluster)
{
	struct keyfile_key key = { .size = KEYS_SECRET_SIZE, .name = "qarb" };
	char line[KEYFILE_LINE_SIZE];
	uint32_t id = 0;

	need(getentropy(key.secret, key.size) == 0 && getentropy(&id, sizeof(id)) == 0, file);
	/* The name stays below 64 characters. */
	if (cluster != nullptr)
		(void)snprintf(key.name, sizeof(key.name), "%.54s@%08x", cluster, id);
	keyfile_format(&key, line);
	write_file(file, line);
}

/* Open the directory of keys, and lock it against other commands until the program exits. */
static void open_directory(const struct witness_options *c, int state)
{
	int flags = O_RDONLY | O_DIRECTORY | O_CLOEXEC;

	keys_path = c->keys;
	(void)umask(c->own_keys ? 077 : 027);
	need(!c->own_keys || mkdirat(state, "tls", 0700) == 0 || errno == EEXIST, "");
	keys_dir = c->own_keys ? openat(state, "tls", flags | O_NOFOLLOW) : open(c->keys, flags);
	if (keys_dir < 0 && errno == ENOTDIR)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: not a directory; for a link, name its target with --keys",
			     c->keys);
	need(keys_dir >= 0 && flock(keys_dir, LOCK_EX) == 0, "");
	need(fstat(c->own_keys ? state : keys_dir, &keys_owner) == 0, "");
	if (c->own_keys && geteuid() == 0)
		need(fchown(keys_dir, keys_owner.st_uid, keys_owner.st_gid) == 0, "");
}

void keys_generate_shared(const struct witness_options *c, int dir)
{
	open_directory(c, dir);
	if (!exists(keys_dir, KEYRING_SHARED))
		write_key(KEYRING_SHARED, nullptr);
	(void)close(keys_dir);
	(void)fprintf(stderr, "qarb-witness: generated a key that clusters can share: %s/%s\n",
		      c->keys, KEYRING_SHARED);
}

static void take_name(const struct keyfile_key *key, void *name)
{
	if (*(char *)name == 0)
		memcpy(name, key->name, KEYFILE_NAME_SIZE);
}

static struct cluster_keys look_up(const struct witness_options *c, int state, const char *cluster)
{
	struct cluster_keys k = {};
	char why[KEYFILE_WHY_SIZE], file[KEYRING_FILE_SIZE];
	int fd;

	open_directory(c, state);
	k.has_disk = statedir_has(state, cluster);
	k.has_previous = exists(keys_dir, keyring_file(cluster, "old", k.old));
	k.has_previous |= exists(keys_dir, keyring_file(cluster, "shared", k.shared));
	fd = openat(keys_dir, keyring_file(cluster, "psk", k.current),
		    O_PATH | O_NOFOLLOW | O_CLOEXEC);
	k.has_file = fd >= 0;
	(void)snprintf(file, sizeof(file), "/proc/self/fd/%d", fd);
	k.revoked = !keyfile_read(file, take_name, k.name, why) && errno == ENODATA;
	return k;
}

/* Like look_up(), but exit if the witness would ignore a change of the cluster's keys. */
static struct cluster_keys begin(const struct witness_options *c, int state, const char *cluster)
{
	struct cluster_keys k = look_up(c, state, cluster);
	bool runs = flock(state, LOCK_SH | LOCK_NB) != 0;

	(void)flock(state, LOCK_UN);
	if (keyring_has_certificates(c->keys))
		COMMAND_FAIL(COMMAND_FAILED, "this witness uses the certificates in %s, not keys",
			     c->keys);
	if (!c->tls || (runs && !keyring_is_watched(keys_dir)))
		COMMAND_FAIL(
			COMMAND_FAILED,
			"the witness does not read keys of clusters from %s: it has --tls=off or "
			"other --keys, or it needs a restart",
			c->keys);
	return k;
}

/* Enable and start the service, if systemd can run it with these directories. */
static void start_service(const struct witness_options *c, int state)
{
	const char *const argv[] = { "systemctl", "enable", "--now", "qarb-witness", nullptr };
	bool usual = strcmp(c->state, WITNESS_STATE) == 0 && c->own_keys;
	char *output;

	if ((!c->of_unit && !usual) || !exists(AT_FDCWD, "/run/systemd/system") ||
	    flock(state, LOCK_SH | LOCK_NB) != 0)
		return;
	(void)flock(state, LOCK_UN);
	(void)close(keys_dir);
	if (child_run(argv, &(struct child_options){ .timeout_ms = KEYS_START_MS }, &output) == 0)
		(void)puts("Enabled and started qarb-witness.");
	else
		command_warn("the service does not start: see 'systemctl status qarb-witness'");
	free(output);
}

/* in: previous, the key that goes on working, or nullptr. */
static int make_key(const struct witness_options *c, const char *file, const char *cluster,
		    const char *previous)
{
	char host[HOST_NAME_MAX + 1] = "WITNESS";
	char port[8] = "";

	write_key(file, cluster);
	(void)gethostname(host, sizeof(host));
	if (c->port != WITNESS_PORT)
		(void)snprintf(port, sizeof(port), ":%u", (uint16_t)c->port);
	if (previous == nullptr) {
		(void)printf(
			"Made a new key for cluster %s. Run this on one of its nodes, with a name\n"
			"or address that all nodes can reach in place of %s:\n\n"
			"    qarbctl setup witness:%s%s/%s\n\n"
			"It fetches the key by ssh. Without ssh to this machine, first copy\n"
			"%s/%s to /etc/qarb/tls/%s.psk on that node.\n",
			cluster, host, host, port, cluster, keys_path, file, host);
		return COMMAND_DONE;
	}
	(void)printf("Made a new key for cluster %s. Run this on each of its nodes, with this\n"
		     "machine's name as corosync.conf has it in place of %s:\n\n"
		     "    mkdir -p /etc/qarb/tls\n"
		     "    scp root@%s:%s/%s /etc/qarb/tls/%s.psk\n",
		     cluster, host, host, keys_path, file, host);
	(void)printf("\n%s still opens the cluster's disk. When all nodes have the new\n"
		     "key, run this here:\n\n    qarb-witness revoke --old %s\n",
		     previous, cluster);
	return COMMAND_DONE;
}

static void take_first(const struct keyfile_key *key, void *first)
{
	if (((struct keyfile_key *)first)->size == 0)
		*(struct keyfile_key *)first = *key;
}

/* keyfile_read() does not wait for a pipe, so it gets a copy.  out: key, the first one. */
static void read_given_key(const char *from, struct keyfile_key *key)
{
	static char text[KEYFILE_SIZE_MAX];
	bool is_input = strcmp(from, "-") == 0;
	FILE *file = is_input ? stdin : fopen(from, "re");
	size_t size = file != nullptr ? fread(text, 1, sizeof(text), file) : 0;
	int copy = file != nullptr && !ferror(file) ? memfd_create("key", MFD_CLOEXEC) : -1;
	char why[KEYFILE_WHY_SIZE], path[KEYRING_FILE_SIZE];

	if (copy < 0 || write(copy, text, size) != (ssize_t)size)
		COMMAND_FAIL(COMMAND_FAILED, "--from=%s: %s", from, strerror(errno));
	if (!is_input)
		(void)fclose(file);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", copy);
	if (!keyfile_read(path, take_first, key, why))
		COMMAND_FAIL(COMMAND_FAILED, "--from=%s: not a file of keys, with lines NAME:HEX",
			     from);
	(void)close(copy);
}

struct namesake {
	const struct keyfile_key *key;
	bool found;  /* a key has its name, but another secret */
	bool in_use; /* another cluster may use the shared key */
	const char *cluster;
};

static void find_namesake(const struct keyfile_key *other, void *context)
{
	struct namesake *n = context;

	if (strcmp(other->name, n->key->name) == 0 && memcmp(other, n->key, sizeof(*other)) != 0)
		n->found = true;
}

static void find_user_of_shared_key(void *context, const char *cluster)
{
	struct namesake *n = context;
	char file[KEYRING_FILE_SIZE];

	if (strcmp(cluster, n->cluster) != 0 &&
	    !exists(keys_dir, keyring_file(cluster, "psk", file)))
		n->in_use = true;
}

/* A login finds its key by the name, and all generated shared keys have the same name. */
static void check_namesake(const struct witness_options *c, int dir, struct namesake n)
{
	char why[KEYFILE_WHY_SIZE], path[PATH_MAX];
	struct dirent **files = nullptr;
	int count = scandir(c->keys, &files, keyring_is_key_file, alphasort);

	need(count >= 0, "");
	(void)statedir_walk(dir, find_user_of_shared_key, &n);
	for (int i = 0; i < count; i++) {
		const char *file = files[i]->d_name;

		(void)snprintf(path, sizeof(path), "%s/%s", c->keys, file);
		if (n.in_use || strcmp(file, KEYRING_SHARED) != 0)
			(void)keyfile_read(path, find_namesake, &n, why);
		if (n.found)
			COMMAND_FAIL(
				COMMAND_FAILED,
				"this key has the name of another key, in %s, and would lock out "
				"its users: run add without --from, and copy the new key to the "
				"nodes",
				file);
		free(files[i]);
	}
	free(files);
}

/* Bring back the key of a cluster after a new installation. A revoked key must not come back. */
static int add_given_key(const struct witness_options *c, int dir, const char *cluster)
{
	struct keyfile_key key = {};
	char line[KEYFILE_LINE_SIZE];
	struct cluster_keys k;

	read_given_key(c->from, &key);
	k = begin(c, dir, cluster);
	if (k.has_file)
		COMMAND_FAIL(
			COMMAND_FAILED,
			k.revoked ? "the key of cluster %s was revoked in %s/%s: run add without "
				    "--from, and copy the new key to the nodes"
				  : "cluster %s already has a key: copy %s/%s to the nodes",
			cluster, c->keys, k.current);
	check_namesake(c, dir, (struct namesake){ .key = &key, .cluster = cluster });
	keyfile_format(&key, line);
	write_file(k.current, line);
	(void)printf("Added the key of cluster %s. Its nodes need no further command.\n", cluster);
	start_service(c, dir);
	return COMMAND_DONE;
}

static int add_new_key(const struct witness_options *c, int dir, const char *cluster)
{
	struct cluster_keys k = begin(c, dir, cluster);
	bool shared = k.has_disk && !k.has_file;

	if (k.has_file && !k.revoked)
		COMMAND_FAIL(
			COMMAND_FAILED,
			"cluster %s already has a key, %s/%s. If this is another cluster, choose "
			"another name: names must differ",
			cluster, c->keys, k.current);
	if (k.has_disk)
		command_warn("cluster %s already has a disk here. Do not copy the key to another "
			     "cluster: names must differ",
			     cluster);
	delete_file(k.old);
	if (shared)
		write_file(k.shared, "");
	else
		delete_file(k.shared);
	(void)make_key(c, k.current, cluster, shared ? "The shared key" : nullptr);
	start_service(c, dir);
	return COMMAND_DONE;
}

int keys_add(const struct witness_options *c, int dir, const char *cluster)
{
	return c->from != nullptr ? add_given_key(c, dir, cluster) : add_new_key(c, dir, cluster);
}

int keys_rotate(const struct witness_options *c, int dir, const char *cluster)
{
	struct cluster_keys k = begin(c, dir, cluster);

	if (k.name[0] == 0)
		COMMAND_FAIL(COMMAND_FAILED, "%s/%s has no usable key: make one with add", c->keys,
			     k.current);
	if (k.has_previous)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the previous key of cluster %s is still valid: copy %s/%s to all "
			     "nodes, and "
			     "run revoke --old first",
			     cluster, c->keys, k.current);
	need(linkat(keys_dir, k.current, keys_dir, k.old, 0) == 0, k.old);
	return make_key(c, k.current, cluster, "The previous key");
}

/* Ask the service before a command that may cost nodes their vote, and exit if it does not answer.
 * in: except_key, as for control_socket_count_nodes().  returns: the connected nodes; 0 with
 * --force. */
static uint32_t count_nodes(const struct witness_options *c, int dir, const char *cluster,
			    const char *except_key)
{
	struct control_socket s = {};
	int error = c->force ? 0 : control_socket_ask(dir, SERVICE_WAIT_MS, &s);

	if (error != 0)
		command_exit(commands_refuse_state(c, error));
	if (!service_knows_nodes(&s))
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the service runs but does not answer, so nodes of cluster %s "
			     "may be connected (--force skips this check)",
			     cluster);
	return control_socket_count_nodes(&s, cluster, except_key);
}

int keys_revoke(const struct witness_options *c, int dir, const char *cluster)
{
	struct cluster_keys k = begin(c, dir, cluster);
	const char *which = c->old ? "previous key" : "key";
	uint32_t nodes = count_nodes(c, dir, cluster, c->old ? k.name : nullptr);

	if (c->old ? !k.has_previous : !k.has_file && !k.has_disk)
		COMMAND_FAIL(COMMAND_FAILED, "cluster %s has no %s here", cluster, which);
	if (nodes != 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the %s of cluster %s is in use by %u of its nodes, which would lose "
			     "the vote "
			     "(status shows them; --force revokes the key anyway)",
			     which, cluster, nodes);
	delete_file(k.old);
	delete_file(k.shared);
	if (!c->old)
		write_file(k.current, "# Revoked. No key opens this disk.\n");
	(void)printf("revoked the %s of cluster %s\n", which, cluster);
	return COMMAND_DONE;
}

static void remove_disk(const struct witness_options *c, int dir, const char *cluster)
{
	uint32_t nodes = count_nodes(c, dir, cluster, nullptr);
	int error;

	if (nodes != 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%u %s of cluster %s %s connected and would lose the "
			     "vote (--force removes the disk anyway)",
			     nodes, nodes == 1 ? "node" : "nodes", cluster,
			     nodes == 1 ? "is" : "are");
	error = statedir_remove(dir, cluster);
	if (error != 0)
		COMMAND_FAIL(COMMAND_FAILED, "cluster %s: %s", cluster,
			     error == ENOENT ? "has no disk here" : strerror(error));
	(void)printf("removed the disk of cluster %s\n", cluster);
}

/* A valid key outlives the disk, because a disk is also removed to create it again. */
int keys_remove(const struct witness_options *c, int dir, const char *cluster)
{
	struct cluster_keys k = {};
	char path[PATH_MAX];

	(void)snprintf(path, sizeof(path), "%s/%s", c->keys,
		       keyring_file(cluster, "psk", k.current));
	if (exists(AT_FDCWD, path))
		k = look_up(c, dir, cluster);
	if (!k.revoked || k.has_disk)
		remove_disk(c, dir, cluster);
	if (!k.has_file)
		return COMMAND_DONE;
	if (k.revoked)
		delete_file(k.current);
	(void)printf(k.revoked ? "removed the revoked key of cluster %s; the name is free again\n"
			       : "the key of cluster %s stays valid until you revoke it\n",
		     cluster);
	return COMMAND_DONE;
}
