/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands that make and end keys. witness/keyring.h describes the files.
 *
 * These commands run as root in a directory of the service's user, so they follow no link in it.
 * A running service may read the directory between any two steps.
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/file.h>
#include <sys/fsuid.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sys/smallfile.h"
#include "witness/keyring.h"
#include "witness/options.h"
#include "witness/service.h"

enum { KEYS_SECRET_SIZE = 32 };

struct keys {
	const struct witness_options *options;
	const char *cluster;
	int state; /* the open directories */
	int dir;
	struct stat owner; /* of new files */
	char current[KEYRING_FILE_SIZE], old[KEYRING_FILE_SIZE], shared[KEYRING_FILE_SIZE];
	char key_name[KEYFILE_NAME_SIZE]; /* empty if the cluster has no key of its own */
};

static int refuse_file(const struct keys *k, const char *file)
{
	return command_refuse(errno == EACCES || errno == EPERM ? COMMAND_NOT_PERMITTED
								: COMMAND_FAILED,
			      "%s/%s: %s", k->options->keys, file, strerror(errno));
}

static bool exists(int dir, const char *file)
{
	return fstatat(dir, file, &(struct stat){ 0 }, AT_SYMLINK_NOFOLLOW) == 0;
}

static bool has_disk(const struct keys *k)
{
	char file[KEYRING_FILE_SIZE];

	(void)snprintf(file, sizeof(file), "%s.disk", k->cluster);
	return exists(k->state, file);
}

/* Only for root: the systemd unit kills a service that makes these calls. */
static void act_as(uid_t user, gid_t group)
{
	if (geteuid() == 0) {
		(void)setfsgid(group);
		(void)setfsuid(user);
	}
}

/* Write as the directory's owner, so that the service can read the file as soon as it appears. */
static bool write_file(const struct keys *k, const char *file, const char *text)
{
	bool good;

	(void)umask(k->options->own_keys ? 077 : 027);
	act_as(k->owner.st_uid, k->owner.st_gid);
	good = smallfile_replace(k->dir, file, text, 0600 | (k->owner.st_mode & S_IRGRP)) &&
	       fsync(k->dir) == 0;
	act_as(0, getegid());
	return good;
}

/* in: cluster, NULL for a shared key. */
static bool write_key(const struct keys *k, const char *file, const char *cluster)
{
	struct keyfile_key key = { .size = KEYS_SECRET_SIZE, .name = "qarb" };
	char line[KEYFILE_LINE_SIZE];
	uint32_t id;

	if (getentropy(key.secret, key.size) != 0 || getentropy(&id, sizeof(id)) != 0)
		return false;
	/* Nodes of release 0.2.0 accept names of up to 63 characters. */
	if (cluster != NULL)
		(void)snprintf(key.name, sizeof(key.name), "%.54s@%08x", cluster, id);
	keyfile_format(&key, line);
	return write_file(k, file, line);
}

static bool delete_previous(const struct keys *k)
{
	return (unlinkat(k->dir, k->old, 0) == 0 || errno == ENOENT) &&
	       (unlinkat(k->dir, k->shared, 0) == 0 || errno == ENOENT) && fsync(k->dir) == 0;
}

/* Open the directory of keys, and lock it against other commands until the program exits. */
static bool open_directory(struct keys *k)
{
	if (k->options->own_keys) {
		if (fstat(k->state, &k->owner) != 0 ||
		    (mkdirat(k->state, "tls", 0700) != 0 && errno != EEXIST))
			return false;
		k->dir = openat(k->state, "tls", O_RDONLY | O_DIRECTORY | O_CLOEXEC | O_NOFOLLOW);
		return k->dir >= 0 && flock(k->dir, LOCK_EX) == 0 &&
		       (geteuid() != 0 || fchown(k->dir, k->owner.st_uid, k->owner.st_gid) == 0);
	}
	k->dir = open(k->options->keys, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	return k->dir >= 0 && flock(k->dir, LOCK_EX) == 0 && fstat(k->dir, &k->owner) == 0;
}

int keys_generate_shared(const struct witness_options *c, int dir)
{
	struct keys k = { .options = c, .state = dir };
	bool good = open_directory(&k) &&
		    (exists(k.dir, KEYRING_SHARED) || write_key(&k, KEYRING_SHARED, NULL));

	if (!good)
		return refuse_file(&k, KEYRING_SHARED);
	(void)close(k.dir);
	(void)fprintf(stderr, "qarb-witness: generated a key that clusters can share: %s/%s\n",
		      c->keys, KEYRING_SHARED);
	return COMMAND_DONE;
}

static void take_name(const struct keyfile_key *key, void *name)
{
	if (*(char *)name == 0)
		memcpy(name, key->name, KEYFILE_NAME_SIZE);
}

/* returns: whether the cluster's file has a key, or only says that the key was revoked. */
static bool read_current(struct keys *k)
{
	char why[KEYFILE_WHY_SIZE], path[32];
	int fd = openat(k->dir, keyring_file(k->cluster, KEYRING_CURRENT, k->current),
			O_PATH | O_NOFOLLOW | O_CLOEXEC);
	bool good;

	(void)keyring_file(k->cluster, KEYRING_OLD, k->old);
	(void)keyring_file(k->cluster, KEYRING_STILL_SHARED, k->shared);
	(void)snprintf(path, sizeof(path), "/proc/self/fd/%d", fd);
	good = fd >= 0 && (keyfile_read(path, take_name, k->key_name, why) || errno == ENODATA);
	if (fd >= 0)
		(void)close(fd);
	return good;
}

/* in: strict, refuse to go on if the cluster's file is unusable. */
static int begin(struct keys *k, bool strict)
{
	const struct witness_options *c = k->options;
	struct service service;
	int error = service_ask(k->state, SERVICE_WAIT_MS, &service);
	bool runs = service.state != SERVICE_STOPPED;

	if (error != 0)
		return commands_refuse_state(c, error);
	if (!c->tls)
		return command_refuse(COMMAND_USAGE, "a witness with --tls=off uses no keys");
	if (!open_directory(k))
		return errno == ENOTDIR && c->own_keys
			       ? command_refuse(COMMAND_FAILED,
						"%s is not a directory; if it is a link, name its "
						"target with --keys",
						c->keys)
			       : refuse_file(k, "");
	if (keyring_has_certificates(k->dir))
		return command_refuse(COMMAND_FAILED,
				      "this witness uses the certificates in %s, so clusters "
				      "cannot have keys of their own",
				      c->keys);
	if (runs && !keyring_is_watched(k->dir))
		return command_refuse(COMMAND_FAILED,
				      "the running witness does not read keys of clusters from %s: "
				      "it has --tls=off or other --keys, or it needs a restart",
				      c->keys);
	if (!read_current(k) && strict && exists(k->dir, k->current))
		return command_refuse(
			COMMAND_FAILED,
			"%s/%s is not a usable key file: repair it, or use revoke and "
			"then add",
			c->keys, k->current);
	return COMMAND_DONE;
}

/* in: previous, the key that goes on working, or NULL. */
static int make_key(const struct keys *k, const char *previous)
{
	char host[HOST_NAME_MAX + 1] = "WITNESS";

	if (!write_key(k, k->current, k->cluster))
		return refuse_file(k, k->current);
	(void)gethostname(host, sizeof(host));
	(void)printf("Made a new key for cluster %s. Run this on each of its nodes, with this\n"
		     "machine's name as corosync.conf has it in place of %s:\n\n"
		     "    mkdir -p /etc/qarb/tls\n"
		     "    scp root@%s:%s/%s /etc/qarb/tls/%s.psk\n",
		     k->cluster, host, host, k->options->keys, k->current, host);
	if (previous != NULL)
		(void)printf("\n%s still opens the cluster's disk. When all nodes have the new\n"
			     "key, run this here:\n\n    qarb-witness revoke --old %s\n",
			     previous, k->cluster);
	return COMMAND_DONE;
}

int keys_add(const struct witness_options *c, int dir, const char *cluster)
{
	struct keys k = { .options = c, .cluster = cluster, .state = dir };
	int exit_code = begin(&k, true);
	bool shared;

	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (k.key_name[0] != 0)
		return command_refuse(COMMAND_FAILED,
				      "cluster %s already has a key, %s/%s. If this is another "
				      "cluster, choose another name: names must differ",
				      cluster, c->keys, k.current);
	shared = has_disk(&k) && !exists(k.dir, k.current);
	if (!delete_previous(&k) || (shared && !write_file(&k, k.shared, "")))
		return refuse_file(&k, k.shared);
	if (has_disk(&k))
		command_warn(
			"cluster %s already has a disk here. If the key is for another cluster, "
			"do not copy it: names must differ",
			cluster);
	return make_key(&k, shared ? "The shared key" : NULL);
}

int keys_rotate(const struct witness_options *c, int dir, const char *cluster)
{
	struct keys k = { .options = c, .cluster = cluster, .state = dir };
	int exit_code = begin(&k, true);

	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (k.key_name[0] == 0)
		return command_refuse(COMMAND_FAILED,
				      "cluster %s has no key of its own: make one with add",
				      cluster);
	if (exists(k.dir, k.old) || exists(k.dir, k.shared))
		return command_refuse(
			COMMAND_UNSAFE,
			"the previous key of cluster %s is still valid: copy %s/%s to "
			"all nodes, and run revoke --old first",
			cluster, c->keys, k.current);
	if (linkat(k.dir, k.current, k.dir, k.old, 0) != 0)
		return refuse_file(&k, k.old);
	return make_key(&k, "The previous key");
}

int keys_revoke(const struct witness_options *c, int dir, const char *cluster)
{
	struct keys k = { .options = c, .cluster = cluster, .state = dir };
	const char *which = c->old ? "previous key" : "key";
	int exit_code = begin(&k, c->old);
	uint32_t nodes = 0;

	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (c->old ? !exists(k.dir, k.old) && !exists(k.dir, k.shared)
		   : !exists(k.dir, k.current) && !has_disk(&k))
		return command_refuse(COMMAND_FAILED, "cluster %s has no %s here", cluster, which);
	exit_code = commands_count_nodes(c, dir, cluster, c->old ? k.key_name : NULL, &nodes);
	if (exit_code != COMMAND_DONE)
		return exit_code;
	if (nodes != 0)
		return command_refuse(COMMAND_UNSAFE,
				      "the %s of cluster %s is in use by %u of its nodes, which "
				      "would lose the vote (status shows them; --force revokes the "
				      "key anyway)",
				      which, cluster, nodes);
	if (!delete_previous(&k) ||
	    (!c->old && !write_file(&k, k.current, "# Revoked. No key opens this disk.\n")))
		return refuse_file(&k, k.current);
	(void)printf("revoked the %s of cluster %s\n", which, cluster);
	return COMMAND_DONE;
}

/* A valid key outlives the disk, because a disk is also removed to create it again. */
int keys_remove(const struct witness_options *c, int dir, const char *cluster)
{
	struct keys k = { .options = c, .cluster = cluster, .state = dir };
	bool has_file = access(c->keys, F_OK) == 0 && open_directory(&k) && read_current(&k);
	bool revoked = has_file && k.key_name[0] == 0;
	int exit_code = revoked && !has_disk(&k) ? COMMAND_DONE : commands_remove(c, dir, cluster);

	if (exit_code != COMMAND_DONE || !has_file)
		return exit_code;
	if (revoked && (unlinkat(k.dir, k.current, 0) != 0 || !delete_previous(&k)))
		return refuse_file(&k, k.current);
	(void)printf(revoked ? "removed the revoked key of cluster %s; the name is free again\n"
			     : "the key of cluster %s stays valid until you revoke it\n",
		     cluster);
	return COMMAND_DONE;
}
