/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/statedir.h"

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
#include <unistd.h>

#include "base/bytes.h"
#include "base/util.h"
#include "sys/clock.h"
#include "sys/smallfile.h"
#include "wire/exportname.h"

#define DISK ".disk"
#define SEEN ".seen"

enum {
	STATEDIR_NAME_SIZE = NAME_SIZE + 8,
	STATEDIR_ID_SIZE = 80,
	PROGRESS_SIZE = 8 * NODES_MAX,
};

static void file_name(const char *cluster, const char *ending, char name[STATEDIR_NAME_SIZE])
{
	(void)snprintf(name, STATEDIR_NAME_SIZE, "%s%s", cluster, ending);
}

int statedir_open(const char *path, int *fd)
{
	int dir = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	int error;

	*fd = -1;
	if (dir < 0)
		return errno;
	while (flock(dir, LOCK_EX | LOCK_NB) != 0) {
		/* A shared lock is not a service, but `qarb-witness status`, which looks for one.
		 */
		if (errno != EWOULDBLOCK || flock(dir, LOCK_SH | LOCK_NB) != 0) {
			error = errno;
			(void)close(dir);
			return error;
		}
		(void)flock(dir, LOCK_UN);
		clock_sleep_ms(10);
	}
	*fd = dir;
	return 0;
}

uint8_t *statedir_image_make(void)
{
	/* Pages that stay zero take no memory, and a cluster uses few of the 64 slots. */
	void *p = mmap(NULL, HEADWIRE_DISK_SIZE, PROT_READ | PROT_WRITE,
		       MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);

	if (p == MAP_FAILED)
		return NULL;
	(void)madvise(p, HEADWIRE_DISK_SIZE, MADV_NOHUGEPAGE);
	return p;
}

void statedir_image_free(uint8_t *image)
{
	if (image != NULL)
		(void)munmap(image, HEADWIRE_DISK_SIZE);
}

/* ---- the identity of a file ---- */

/* A copy has another inode, or the same inode with another birth time. */
static int id_of(int fd, char id[STATEDIR_ID_SIZE])
{
	struct statx st;

	if (statx(fd, "", AT_EMPTY_PATH, STATX_INO | STATX_BTIME, &st) != 0)
		return errno;
	if ((st.stx_mask & STATX_BTIME) == 0)
		memset(&st.stx_btime, 0, sizeof(st.stx_btime));
	(void)snprintf(id, STATEDIR_ID_SIZE, "%" PRIu64 " %" PRId64 ".%09" PRIu32 "\n",
		       (uint64_t)st.stx_ino, (int64_t)st.stx_btime.tv_sec,
		       (uint32_t)st.stx_btime.tv_nsec);
	return 0;
}

static bool id_is_known(int dir, const char *cluster, int disk)
{
	char known[STATEDIR_ID_SIZE];
	char name[STATEDIR_NAME_SIZE];
	char id[STATEDIR_ID_SIZE];
	ssize_t n;

	file_name(cluster, ".id", name);
	n = smallfile_read(dir, name, O_NOFOLLOW, known, sizeof(known) - 1);
	if (n <= 0 || id_of(disk, id) != 0)
		return false;
	known[n] = 0;
	return strcmp(known, id) == 0;
}

static int write_id(int dir, const char *cluster, int disk)
{
	char name[STATEDIR_NAME_SIZE];
	char id[STATEDIR_ID_SIZE];
	int error = id_of(disk, id);

	if (error != 0)
		return error;
	file_name(cluster, ".id", name);
	return smallfile_replace(dir, name, id, 0600) && fsync(dir) == 0 ? 0 : errno;
}

/* ---- progress ---- */

void progress_save(int dir, const char *cluster, const uint64_t sequence[NODES_MAX])
{
	uint8_t bytes[PROGRESS_SIZE];
	char name[STATEDIR_NAME_SIZE];
	int fd;

	for (uint32_t i = 0; i < NODES_MAX; i++)
		bytes_store_u64(bytes + (size_t)8 * i, sequence[i]);
	file_name(cluster, SEEN, name);
	fd = openat(dir, name, O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
	if (fd < 0)
		return;
	if (pwrite(fd, bytes, sizeof(bytes), 0) != (ssize_t)sizeof(bytes))
		(void)unlinkat(dir, name, 0);
	(void)close(fd);
}

void progress_read(int dir, const char *cluster, uint64_t sequence[NODES_MAX])
{
	uint8_t bytes[PROGRESS_SIZE];
	char name[STATEDIR_NAME_SIZE];
	ssize_t n;

	memset(sequence, 0, NODES_MAX * sizeof(*sequence));
	file_name(cluster, SEEN, name);
	n = smallfile_read(dir, name, O_NOFOLLOW, bytes, sizeof(bytes));
	for (uint32_t i = 0; i < NODES_MAX && n == (ssize_t)sizeof(bytes); i++)
		sequence[i] = bytes_load_u64(bytes + (size_t)8 * i);
}

static void progress_forget(int dir, const char *cluster)
{
	char name[STATEDIR_NAME_SIZE];

	file_name(cluster, SEEN, name);
	(void)unlinkat(dir, name, 0);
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
	char name[STATEDIR_NAME_SIZE];
	struct stat st;
	int error = 0;

	*why = NULL;
	d->fd = -1;
	d->image = statedir_image_make();
	if (d->image == NULL)
		return ENOMEM;
	file_name(cluster, DISK, name);
	d->fd = openat(dir, name, O_RDWR | O_CLOEXEC | O_NOFOLLOW);
	if (d->fd < 0 && errno == ENOENT)
		return 0;
	if (d->fd < 0 || fstat(d->fd, &st) != 0)
		error = errno;
	else if (!S_ISREG(st.st_mode) || st.st_size != HEADWIRE_DISK_SIZE)
		*why = "it is not a regular file of 532480 bytes";
	else if (!id_is_known(dir, cluster, d->fd))
		*why = "it is a copy, for example from a backup, and may lack later writes; create "
		       "the disk again with qarbctl disk init";
	else
		error = read_image(d->fd, d->image);
	if (error != 0) {
		statedir_unload(d);
	} else if (*why != NULL) {
		(void)close(d->fd);
		d->fd = -1;
	}
	return error;
}

void statedir_unload(struct statedir_disk *d)
{
	if (d->fd >= 0)
		(void)close(d->fd);
	statedir_image_free(d->image);
	d->fd = -1;
	d->image = NULL;
}

bool statedir_is_linked(const struct statedir_disk *d)
{
	struct stat st;

	return fstat(d->fd, &st) == 0 && st.st_nlink != 0;
}

bool statedir_has(int dir, const char *cluster)
{
	char name[STATEDIR_NAME_SIZE];
	struct stat st;

	file_name(cluster, DISK, name);
	return fstatat(dir, name, &st, AT_SYMLINK_NOFOLLOW) == 0 || errno != ENOENT;
}

int statedir_write(int fd, const uint8_t *data, size_t size, uint64_t offset)
{
	size_t done = 0;

	while (done < size) {
		ssize_t n = pwrite(fd, data + done, size - done, (off_t)(offset + done));

		if (n < 0 && errno != EINTR)
			return errno;
		if (n == 0)
			return EIO;
		done += n > 0 ? (size_t)n : 0;
	}
	return 0;
}

void statedir_write_out(int dir, const char *cluster)
{
	static const char *const endings[] = { DISK, SEEN };
	char name[STATEDIR_NAME_SIZE];

	for (size_t i = 0; i < ARRAY_SIZE(endings); i++) {
		int fd;

		file_name(cluster, endings[i], name);
		fd = openat(dir, name, O_RDONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
		if (fd < 0)
			continue;
		(void)sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE);
		(void)close(fd);
	}
}

/* ---- the directory ---- */

int statedir_walk(int dir, statedir_see *see, void *context)
{
	struct dirent **entry = NULL;
	int count = scandirat(dir, ".", &entry, NULL, alphasort);

	if (count < 0)
		return errno;
	for (int i = 0; i < count; i++) {
		char *name = entry[i]->d_name;
		size_t length = strlen(name);

		if (length > strlen(DISK) && length < STATEDIR_NAME_SIZE &&
		    strcmp(name + length - strlen(DISK), DISK) == 0) {
			name[length - strlen(DISK)] = 0;
			if (exportname_cluster_allowed(name))
				see(context, name);
		}
		free(entry[i]);
	}
	free(entry);
	return 0;
}

static void count_disk(void *count, const char *cluster)
{
	(void)cluster;
	++*(uint32_t *)count;
}

int statedir_count(int dir, uint32_t *count)
{
	*count = 0;
	return statedir_walk(dir, count_disk, count);
}

/* Write the image durably to a new file. out: fd. */
static int write_new(int dir, const char *name, const uint8_t *image, int *fd)
{
	struct statedir_disk d = { .image = NULL };
	int error;

	(void)unlinkat(dir, name, 0);
	d.fd = openat(dir, name, O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC | O_NOFOLLOW, 0600);
	*fd = d.fd;
	if (d.fd < 0)
		return errno;
	/* Reserve the space now, so that later writes cannot run out of it. */
	error = posix_fallocate(d.fd, 0, HEADWIRE_DISK_SIZE);
	if (error == 0)
		error = statedir_write(d.fd, image, HEADWIRE_DISK_SIZE, 0);
	if (error == 0 && fsync(d.fd) != 0)
		error = errno;
	return error;
}

int statedir_create(int dir, const char *cluster, uint8_t *image, uint32_t clusters_max,
		    struct statedir_disk *d)
{
	uint32_t count;
	char name[STATEDIR_NAME_SIZE];
	char part[STATEDIR_NAME_SIZE];
	int error = statedir_count(dir, &count);
	int fd = -1;

	if (error != 0)
		return error;
	file_name(cluster, DISK, name);
	/* A disk that is replaced does not count. */
	if (count - statedir_has(dir, cluster) >= clusters_max)
		return EDQUOT;
	file_name(cluster, ".new", part);
	error = write_new(dir, part, image, &fd);
	if (error == 0 && renameat(dir, part, dir, name) != 0)
		error = errno;
	/* The file is not used as a disk until its id is written. After a crash before that, disk
	 * init must be repeated. */
	if (error == 0)
		progress_forget(dir, cluster);
	if (error == 0)
		error = write_id(dir, cluster, fd);
	if (error != 0) {
		if (fd >= 0)
			(void)close(fd);
		(void)unlinkat(dir, part, 0);
		return error;
	}
	d->fd = fd;
	d->image = image;
	return 0;
}

int statedir_remove(int dir, const char *cluster)
{
	char name[STATEDIR_NAME_SIZE];

	file_name(cluster, DISK, name);
	if (unlinkat(dir, name, 0) != 0)
		return errno;
	progress_forget(dir, cluster);
	file_name(cluster, ".id", name);
	if (unlinkat(dir, name, 0) != 0 && errno != ENOENT)
		return errno;
	return fsync(dir) == 0 ? 0 : errno;
}
