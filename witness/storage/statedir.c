/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/storage/statedir.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>
#ifndef STATX_BTIME
#include <linux/stat.h> /* musl before 1.2.5 has no statx() */
#endif

#include "base/bytes.h"
#include "base/util.h"
#include "sys/clock.h"
#include "sys/smallfile.h"
#include "wire/witness/exportname.h"

#define DISK ".disk"
#define ID ".id"
#define NEW ".new"
#define SEEN ".seen"

enum {
	STATEDIR_NAME_SIZE = NAME_SIZE + 8,
	STATEDIR_ID_SIZE = 80,
};

struct file_name {
	char text[STATEDIR_NAME_SIZE];
};

static struct file_name name_of(const char *cluster, const char *ending)
{
	struct file_name name;

	(void)snprintf(name.text, sizeof(name.text), "%s%s", cluster, ending);
	return name;
}

int statedir_lock(int dir)
{
	while (flock(dir, LOCK_EX | LOCK_NB) != 0) {
		/* A shared lock is not a service, but a command that looks for one. */
		if (errno != EWOULDBLOCK || flock(dir, LOCK_SH | LOCK_NB) != 0)
			return errno;
		(void)flock(dir, LOCK_UN);
		clock_sleep_ms(10);
	}
	return 0;
}

int statedir_block(int dir, const char *why)
{
	return smallfile_replace(dir, STATEDIR_BLOCK, why, 0600) && fsync(dir) == 0 ? 0 : errno;
}

int statedir_unblock(int dir)
{
	return unlinkat(dir, STATEDIR_BLOCK, 0) == 0 && fsync(dir) == 0 ? 0 : errno;
}

bool statedir_is_blocked(int dir, char why[STATEDIR_BLOCK_SIZE])
{
	ssize_t n = smallfile_read(dir, STATEDIR_BLOCK, O_NOFOLLOW | O_NONBLOCK, why,
				   STATEDIR_BLOCK_SIZE - 1);

	if (n < 0 && errno == ENOENT)
		return false;
	if (n > 0)
		why[n] = 0;
	else
		(void)snprintf(why, STATEDIR_BLOCK_SIZE,
			       "the file '" STATEDIR_BLOCK "' exists, or cannot be read");
	return true;
}

uint8_t *statedir_image_make(void)
{
	/* Pages that stay zero take no memory, and a cluster uses few of the 64 slots. */
	void *p = mmap(nullptr, HEADWIRE_DISK_SIZE, PROT_READ | PROT_WRITE,
		       MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (p == MAP_FAILED)
		return nullptr;
	(void)madvise(p, HEADWIRE_DISK_SIZE, MADV_NOHUGEPAGE);
	return p;
}

void statedir_image_free(uint8_t *image)
{
	if (image != nullptr)
		(void)munmap(image, HEADWIRE_DISK_SIZE);
}

/* ---- the identity of a file ---- */

/* A copy has another inode, or the same inode with another birth time. */
static bool id_of(int fd, char id[STATEDIR_ID_SIZE])
{
	struct statx st;

	if (syscall(SYS_statx, fd, "", AT_EMPTY_PATH, STATX_INO | STATX_BTIME, &st) != 0)
		return false;
	if ((st.stx_mask & STATX_BTIME) == 0)
		memset(&st.stx_btime, 0, sizeof(st.stx_btime));
	(void)snprintf(id, STATEDIR_ID_SIZE, "%" PRIu64 " %" PRId64 ".%09" PRIu32 "\n",
		       (uint64_t)st.stx_ino, (int64_t)st.stx_btime.tv_sec,
		       (uint32_t)st.stx_btime.tv_nsec);
	return true;
}

/* out: same, whether this is the file that was recorded. returns: EIO if the storage cannot tell.
 */
static int id_compare(int dir, const char *cluster, int disk, bool *same)
{
	char known[STATEDIR_ID_SIZE] = "";
	char id[STATEDIR_ID_SIZE];
	ssize_t n = smallfile_read(dir, name_of(cluster, ID).text, O_NOFOLLOW, known,
				   sizeof(known) - 1);

	if (n < 0 && errno == EIO)
		return EIO;
	*same = id_of(disk, id) && strcmp(known, id) == 0;
	return 0;
}

/* ---- progress ---- */

bool statedir_save_progress(int dir, const char *cluster, const uint64_t sequence[NODES_MAX])
{
	struct file_name name = name_of(cluster, SEEN);
	int fd = openat(dir, name.text, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	uint64_t stored[NODES_MAX];
	bool good;

	if (fd < 0)
		return false;
	for (uint32_t i = 0; i < NODES_MAX; i++)
		stored[i] = htole64(sequence[i]);
	good = pwrite(fd, stored, sizeof(stored), 0) == (ssize_t)sizeof(stored);
	if (!good)
		(void)unlinkat(dir, name.text, 0);
	(void)close(fd);
	return good;
}

void statedir_read_progress(int dir, const char *cluster, uint64_t sequence[NODES_MAX])
{
	uint64_t stored[NODES_MAX];
	ssize_t n = smallfile_read(dir, name_of(cluster, SEEN).text, O_NOFOLLOW, stored,
				   sizeof(stored));

	for (uint32_t i = 0; i < NODES_MAX; i++)
		sequence[i] = n == (ssize_t)sizeof(stored) ? le64toh(stored[i]) : 0;
}

/* ---- disks ---- */

/* Skip blocks of zeros, so that their pages take no memory. */
static int read_image(int fd, uint8_t *image)
{
	uint8_t block[HEADWIRE_BLOCK_SIZE];

	for (size_t at = 0; at < HEADWIRE_DISK_SIZE; at += sizeof(block)) {
		ssize_t n = pread(fd, block, sizeof(block), (off_t)at);

		if (n != (ssize_t)sizeof(block))
			return n < 0 ? errno : EIO;
		if (!bytes_all_zero(block, sizeof(block)))
			memcpy(image + at, block, sizeof(block));
	}
	return 0;
}

int statedir_load(int dir, const char *cluster, struct statedir_disk *d, const char **why)
{
	struct stat st;
	bool same = false;
	int error = 0;

	*why = nullptr;
	d->fd = -1;
	d->image = statedir_image_make();
	if (d->image == nullptr)
		return ENOMEM;
	d->fd = openat(dir, name_of(cluster, DISK).text, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	if (d->fd < 0 && errno == ENOENT)
		return 0;
	if (d->fd < 0 || fstat(d->fd, &st) != 0)
		error = errno;
	else if (!S_ISREG(st.st_mode) || st.st_size != HEADWIRE_DISK_SIZE)
		*why = "it is not a regular file of 532480 bytes";
	else if (id_compare(dir, cluster, d->fd, &same) != 0)
		error = EIO;
	else if (!same)
		*why = "it is a copy, for example from a backup, and may lack later "
		       "writes; " STATEDIR_REMEDY;
	else
		error = read_image(d->fd, d->image);
	if (error != 0)
		statedir_unload(d);
	return error;
}

void statedir_unload(struct statedir_disk *d)
{
	if (d->fd >= 0)
		(void)close(d->fd);
	statedir_image_free(d->image);
	d->fd = -1;
	d->image = nullptr;
}

bool statedir_is_linked(const struct statedir_disk *d)
{
	struct stat st;

	/* XFS fails even this call after an error of the storage. That has not removed the file. */
	if (fstat(d->fd, &st) != 0)
		return errno == EIO;
	return st.st_nlink != 0;
}

bool statedir_has(int dir, const char *cluster)
{
	struct stat st;

	return fstatat(dir, name_of(cluster, DISK).text, &st, AT_SYMLINK_NOFOLLOW) == 0 ||
	       errno != ENOENT;
}

int statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset)
{
	for (size_t done = 0; done < size;) {
		ssize_t n = pwrite(fd, data + done, size - done, (off_t)(offset + done));

		if (n < 0 && errno == EINTR)
			continue;
		if (n <= 0)
			return n < 0 ? errno : EIO;
		done += (size_t)n;
	}
	return 0;
}

void statedir_write_out(int dir, const char *cluster)
{
	static const char *const endings[] = { DISK, SEEN };

	for (size_t i = 0; i < ARRAY_SIZE(endings); i++) {
		int fd = openat(dir, name_of(cluster, endings[i]).text,
				O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);

		if (fd < 0)
			continue;
		(void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE);
		(void)close(fd);
	}
}

/* ---- the directory ---- */

/* out: cluster. returns: whether this is the name of a disk's file. */
static bool is_disk(const char *file, struct file_name *cluster)
{
	const char *ending = strrchr(file, '.');

	if (ending == nullptr || strcmp(ending, DISK) != 0 || ending - file >= NAME_SIZE)
		return false;
	(void)snprintf(cluster->text, sizeof(cluster->text), "%.*s", (int)(ending - file), file);
	return exportname_cluster_allowed(cluster->text);
}

/* out: names, to be freed, and their count. */
static int find_disks(DIR *list, struct file_name **names, size_t *count)
{
	const struct dirent *entry;

	for (errno = 0; (entry = readdir(list)) != nullptr; errno = 0) {
		struct file_name cluster, *more;

		if (!is_disk(entry->d_name, &cluster))
			continue;
		more = reallocarray(*names, *count + 1, sizeof(*more));
		if (more == nullptr)
			return ENOMEM;
		more[(*count)++] = cluster;
		*names = more;
	}
	return errno;
}

static int compare_names(const void *a, const void *b)
{
	return strcmp(((const struct file_name *)a)->text, ((const struct file_name *)b)->text);
}

int statedir_walk(int dir, statedir_see *see, void *context)
{
	int fd = openat(dir, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *list = fd >= 0 ? fdopendir(fd) : nullptr;
	struct file_name *names = nullptr;
	size_t count = 0;
	int error = list != nullptr ? find_disks(list, &names, &count) : errno;

	if (list != nullptr)
		(void)closedir(list);
	else if (fd >= 0)
		(void)close(fd);
	if (count != 0)
		qsort(names, count, sizeof(*names), compare_names);
	for (size_t i = 0; i < count && error == 0; i++)
		see(context, names[i].text);
	free(names);
	return error;
}

static void count_disk(void *count, const char *)
{
	++*(uint32_t *)count;
}

int statedir_check_room(int dir, const char *cluster, uint32_t clusters_max)
{
	uint32_t count = 0;
	int error = statedir_walk(dir, count_disk, &count);

	/* A disk that is replaced does not count. */
	return error == 0 && count - statedir_has(dir, cluster) >= clusters_max ? EDQUOT : error;
}

/* returns: errno, which is also kept. */
static int discard(int dir, const char *cluster, int fd)
{
	int error = errno;

	(void)close(fd);
	(void)unlinkat(dir, name_of(cluster, NEW).text, 0);
	errno = error;
	return error;
}

int statedir_prepare(int dir, const char *cluster, const uint8_t *image)
{
	struct file_name part = name_of(cluster, NEW);
	int fd;

	(void)unlinkat(dir, part.text, 0);
	fd = openat(dir, part.text, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return fd;
	/* Reserve the space now, so that later writes cannot run out of it. */
	if ((errno = posix_fallocate(fd, 0, HEADWIRE_DISK_SIZE)) == 0 &&
	    (errno = statedir_write(fd, image, HEADWIRE_DISK_SIZE, 0)) == 0 && fsync(fd) == 0)
		return fd;
	(void)discard(dir, cluster, fd);
	return -1;
}

int statedir_install(int dir, const char *cluster, int fd)
{
	char id[STATEDIR_ID_SIZE];

	if (renameat(dir, name_of(cluster, NEW).text, dir, name_of(cluster, DISK).text) != 0)
		return discard(dir, cluster, fd);
	/* The file is not used as a disk until its id is written. After a crash before that, the
	 * disk must be made again. */
	(void)unlinkat(dir, name_of(cluster, SEEN).text, 0);
	if (id_of(fd, id) && smallfile_replace(dir, name_of(cluster, ID).text, id, 0600) &&
	    fsync(dir) == 0)
		return 0;
	return discard(dir, cluster, fd);
}

int statedir_create(int dir, const char *cluster, const uint8_t *image)
{
	int fd = statedir_prepare(dir, cluster, image);

	return fd >= 0 && statedir_install(dir, cluster, fd) == 0 ? fd : -1;
}

int statedir_remove(int dir, const char *cluster)
{
	if (unlinkat(dir, name_of(cluster, DISK).text, 0) != 0)
		return errno;
	(void)unlinkat(dir, name_of(cluster, SEEN).text, 0);
	if (unlinkat(dir, name_of(cluster, ID).text, 0) != 0 && errno != ENOENT)
		return errno;
	return fsync(dir) == 0 ? 0 : errno;
}
