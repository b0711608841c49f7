/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The commands export and import. To the nodes, a move is a restart of the witness.
 *
 * A disk must never be usable in two places, not even after a crash of a command. So export blocks
 * the state directory before it seals the file, and import removes the seal before it unblocks its
 * directory. Both may run as root in a directory of the service's user, and follow no link in it.
 */
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/fsuid.h>
#include <time.h>
#include <unistd.h>

#include "base/bytes.h"
#include "sys/smallfile.h"
#include "witness/storage/filesystem.h"
#include "witness/server/keyring.h"
#include "witness/options.h"
#include "witness/commands/export_file.h"
#include "witness/storage/store.h"

enum { MOVE_DAY_S = 24 * 3600, MOVE_DISK_SIZE = HEADWIRE_DISK_SIZE + 8 * NODES_MAX };

struct move {
	const struct witness_options *options;
	int dir;
	int keys; /* "tls" in the state directory; -1 if there is none */
	struct export_file parcel;
	uint32_t disks, key_files;
};

/* Exit unless error is 0.  in: what, a file of the state directory or a cluster. */
static void need(const struct move *m, int error, const char *what)
{
	if (error != 0)
		COMMAND_FAIL(error == EACCES || error == EPERM ? COMMAND_NOT_PERMITTED
							       : COMMAND_FAILED,
			     "%s: %s: %s", m->options->state, what, strerror(error));
}

static int errno_unless(bool good)
{
	return good ? 0 : errno;
}

/* Keep the service out until the program exits. */
static struct move begin(const struct witness_options *c, int dir)
{
	struct move m = { .options = c, .dir = dir };
	int error = statedir_lock(dir);

	if (error == EWOULDBLOCK)
		COMMAND_FAIL(COMMAND_UNSAFE, "%s is in use: stop the service first", c->state);
	if (error != 0)
		command_exit(commands_refuse_state(c, error));
	(void)umask(077);
	m.keys = openat(dir, "tls", O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
	if (m.keys < 0 && (errno == ENOTDIR || errno == ELOOP) && c->own_keys)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s: not a directory; for a link, name its target with --keys",
			     c->keys);
	need(&m, errno_unless(m.keys >= 0 || errno == ENOENT || !c->own_keys), "tls");
	return m;
}

/* The service must be able to read new files. */
static void become_owner(const struct move *m)
{
	struct stat st;

	need(m, errno_unless(fstat(m->dir, &st) == 0), ".");
	if (geteuid() == 0) {
		(void)setfsgid(st.st_gid);
		(void)setfsuid(st.st_uid);
	}
}

static void become_self(void)
{
	(void)setfsuid(geteuid());
	(void)setfsgid(getegid());
}

static void block(const struct move *m, const char *why)
{
	become_owner(m);
	need(m, statedir_block(m->dir, why), STATEDIR_BLOCK);
	become_self();
}

static void walk_keys(struct move *m, void (*see)(struct move *m, const char *file))
{
	const struct dirent *entry;
	DIR *list;

	if (m->keys < 0)
		return;
	list = fdopendir(openat(m->keys, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
	if (list == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "%s/tls: %s", m->options->state, strerror(errno));
	for (errno = 0; (entry = readdir(list)) != nullptr; errno = 0) {
		if (strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0)
			see(m, entry->d_name);
	}
	need(m, errno, "tls");
	(void)closedir(list);
}

static void remove_key(struct move *m, const char *file)
{
	need(m, errno_unless(unlinkat(m->keys, file, 0) == 0), file);
}

static void remove_disk(void *move, const char *cluster)
{
	const struct move *m = move;

	need(m, statedir_remove(m->dir, cluster), cluster);
}

static void remove_state(struct move *m, bool with_keys)
{
	need(m, statedir_walk(m->dir, remove_disk, m), ".");
	for (uint32_t i = 0; i < JOURNAL_FILES; i++)
		need(m,
		     errno_unless(unlinkat(m->dir, journal_file_name[i], 0) == 0 ||
				  errno == ENOENT),
		     journal_file_name[i]);
	if (with_keys)
		walk_keys(m, remove_key);
}

/* ---- export ---- */

/* The files are taken as they are, so the new place finds what a restart would have found. */
static void add_disk(void *move, const char *cluster)
{
	static uint8_t data[MOVE_DISK_SIZE];
	struct move *m = move;
	uint64_t seen[NODES_MAX];
	struct store store;
	const char *why = commands_load_disk(&store, m->dir, cluster, nullptr);

	statedir_unload(&store.disk);
	if (why != nullptr && !m->options->force)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "the disk of cluster %s is not used: %s (--force exports the others, "
			     "and deletes it)",
			     cluster, why);
	if (why != nullptr) {
		command_warn("the disk of cluster %s is left out: %s", cluster, why);
		return;
	}
	need(m, statedir_load(m->dir, cluster, &store.disk, &why), cluster);
	need(m, why != nullptr || store.disk.fd < 0 ? ESTALE : 0, cluster);
	memcpy(data, store.disk.image, HEADWIRE_DISK_SIZE);
	statedir_unload(&store.disk);
	statedir_read_progress(m->dir, cluster, seen);
	for (uint32_t i = 0; i < NODES_MAX; i++)
		bytes_store_u64(data + HEADWIRE_DISK_SIZE + 8 * i, seen[i]);
	export_file_add(&m->parcel, PARCEL_DISK, cluster, data, sizeof(data));
	m->disks++;
}

static void add_journal(struct move *m, const char *file)
{
	uint8_t *data = nullptr;
	size_t size = 0;

	need(m, journal_read_file(file, &data, &size), file);
	if (data != nullptr)
		export_file_add(&m->parcel, PARCEL_JOURNAL, file, data, size);
	free(data);
}

/* No file may be left out: without that of a cluster, the shared keys would open its disk. */
static void add_key(struct move *m, const char *file)
{
	static uint8_t data[KEYFILE_SIZE_MAX];
	struct stat st, parcel;
	ssize_t n;

	need(m,
	     errno_unless(fstatat(m->keys, file, &st, AT_SYMLINK_NOFOLLOW) == 0 &&
			  fstat(m->parcel.fd, &parcel) == 0),
	     file);
	if (st.st_dev == parcel.st_dev && st.st_ino == parcel.st_ino)
		COMMAND_FAIL(COMMAND_USAGE, "%s: must be outside the directory of keys",
			     m->parcel.path);
	if (!S_ISREG(st.st_mode) || st.st_size > KEYFILE_SIZE_MAX)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s/%s: must be a regular file of at most 1 MiB; with --keys, no key "
			     "is exported",
			     m->options->keys, file);
	n = smallfile_read(m->keys, file, O_NOFOLLOW | O_NONBLOCK, data, sizeof(data));
	need(m, n < 0 ? errno : n != st.st_size ? EIO : 0, file);
	export_file_add(&m->parcel, PARCEL_KEY, file, data, (size_t)n);
	m->key_files++;
}

int move_export(const struct witness_options *c, int dir, const char *file)
{
	struct move m = begin(c, dir);
	char why[STATEDIR_BLOCK_SIZE];
	int error;

	if (statedir_is_blocked(dir, why))
		return command_refuse(COMMAND_UNSAFE, "%s: %s", c->state, why);
	error = journal_open(dir);
	if (error != 0)
		return commands_refuse_state(c, error);
	export_file_create(&m.parcel, file);
	need(&m, statedir_walk(dir, add_disk, &m), ".");
	for (uint32_t i = 0; i < JOURNAL_FILES; i++)
		add_journal(&m, journal_file_name[i]);
	if (c->own_keys)
		walk_keys(&m, add_key);
	export_file_finish(&m.parcel);
	block(&m, "an export has not finished: import its file. Only if that is refused as "
		  "unfinished, remove the file '" STATEDIR_BLOCK "'");
	export_file_seal(&m.parcel);
	remove_state(&m, c->own_keys);
	block(&m, "this witness was exported: import it, or remove the file '" STATEDIR_BLOCK
		  "' to begin a new witness here");
	(void)printf("Moved the disks of %u clusters and %u key files to %s.\n"
		     "This directory serves no more, so disable its service.\n"
		     "Move the file to the new place, keep no copy, and run 'qarb-witness import' "
		     "there.\n",
		     m.disks, m.key_files, file);
	if (!c->own_keys)
		command_warn("the keys in %s are not exported: copy them yourself", c->keys);
	return COMMAND_DONE;
}

/* ---- import ---- */

/* Read the whole file before anything is changed. */
static void check_parcel(struct move *m)
{
	struct export_file_item item;

	while (export_file_next(&m->parcel, &item)) {
		m->disks += item.kind == PARCEL_DISK;
		m->key_files += item.kind == PARCEL_KEY;
	}
	if (!m->options->force && (uint64_t)time(nullptr) > bytes_load_u64(item.data) + MOVE_DAY_S)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s: exported more than a day ago. If it was ever imported elsewhere, "
			     "two nodes could get the vote (--force imports it anyway)",
			     m->parcel.path);
	if (m->key_files != 0 && !m->options->own_keys)
		COMMAND_FAIL(COMMAND_FAILED,
			     "%s has keys, which go into the state directory: run import with "
			     "--state, and without --keys",
			     m->parcel.path);
}

static void refuse_disk(void *move, const char *cluster)
{
	const struct move *m = move;

	COMMAND_FAIL(COMMAND_UNSAFE,
		     "%s has a disk of cluster %s: import needs a witness without disks",
		     m->options->state, cluster);
}

/* The service makes a shared key at its first start, so that one alone means nothing. */
static void refuse_key(struct move *m, const char *file)
{
	if (strcmp(file, KEYRING_SHARED) != 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s/%s would be deleted, because import replaces all keys (--force "
			     "allows that)",
			     m->options->keys, file);
}

static void check_place(struct move *m)
{
	struct filesystem_flaw flaw;
	char why[STATEDIR_BLOCK_SIZE];

	if (filesystem_find_flaw(m->dir, &flaw) && flaw.refused)
		COMMAND_FAIL(COMMAND_UNSAFE, "--state=%s: %s", m->options->state, flaw.text);
	/* Whatever a blocked directory holds was left by a command that did not finish. */
	if (statedir_is_blocked(m->dir, why))
		return;
	need(m, statedir_walk(m->dir, refuse_disk, m), ".");
	if (m->key_files != 0 && !m->options->force)
		walk_keys(m, refuse_key);
}

static int put_disk(const struct move *m, const struct export_file_item *item)
{
	uint64_t seen[NODES_MAX];
	int fd = statedir_create(m->dir, item->name, item->data);

	if (fd < 0)
		return errno;
	(void)close(fd);
	for (uint32_t i = 0; i < NODES_MAX; i++)
		seen[i] = bytes_load_u64(item->data + HEADWIRE_DISK_SIZE + 8 * i);
	return statedir_save_progress(m->dir, item->name, seen) ? 0 : EIO;
}

static int put_file(int dir, const struct export_file_item *item)
{
	int fd = openat(dir, item->name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	int error;

	if (fd < 0)
		return errno;
	if (item->kind == PARCEL_JOURNAL)
		journal_prepare_file(fd);
	error = statedir_write(fd, item->data, item->size, 0);
	if (error == 0)
		error = errno_unless(fsync(fd) == 0);
	(void)close(fd);
	return error;
}

static void put_all(struct move *m)
{
	struct export_file_item item;

	if (m->keys < 0 && m->key_files != 0) {
		need(m, errno_unless(mkdirat(m->dir, "tls", 0700) == 0), "tls");
		m->keys = openat(m->dir, "tls", O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
		need(m, errno_unless(m->keys >= 0), "tls");
	}
	while (export_file_next(&m->parcel, &item)) {
		if (item.kind == PARCEL_DISK)
			need(m, put_disk(m, &item), item.name);
		else
			need(m, put_file(item.kind == PARCEL_KEY ? m->keys : m->dir, &item),
			     item.name);
	}
	need(m, errno_unless(syncfs(m->dir) == 0), ".");
}

int move_import(const struct witness_options *c, int dir, const char *file)
{
	struct move m = begin(c, dir);

	export_file_open(&m.parcel, file);
	check_parcel(&m);
	check_place(&m);
	block(&m, "an import has not finished: repeat it. Only if that is refused as already "
		  "imported, remove the file '" STATEDIR_BLOCK "'");
	become_owner(&m);
	remove_state(&m, m.key_files != 0);
	put_all(&m);
	become_self();
	export_file_use_up(&m.parcel);
	need(&m, statedir_unblock(dir), STATEDIR_BLOCK);
	if (unlink(file) != 0)
		command_warn("%s: %s: remove this file, because it has the keys", file,
			     strerror(errno));
	(void)printf(
		"Imported the disks of %u clusters and %u key files. Delete every copy of %s.\n"
		"Start the service here, under the name or address that the nodes know.\n",
		m.disks, m.key_files, file);
	return COMMAND_DONE;
}
