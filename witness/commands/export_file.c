/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "witness/commands/export_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/crc32c.h"
#include "cli/command.h"
#include "sys/smallfile.h"
#include "wire/witness/exportname.h"
#include "witness/storage/journal.h"
#include "witness/storage/statedir.h"

/* The last character is the format. */
#define SEAL "QARBMOV1"
#define SEAL_UNFINISHED "QARBMOV-"
#define SEAL_USED "QARBMOV."

enum { SEAL_SIZE = 8, ITEM_HEAD = 10, ITEM_SUM = 4 };

static const char *unsealed; /* the file to remove at the exit */

static void need(const struct export_file *p, int error)
{
	if (error != 0)
		COMMAND_FAIL(error == EACCES ? COMMAND_NOT_PERMITTED : COMMAND_FAILED, "%s: %s",
			     p->path, strerror(error));
}

static uint8_t *make_buffer(struct export_file *p, size_t size)
{
	free(p->buffer);
	p->buffer = malloc(size);
	if (p->buffer == nullptr)
		COMMAND_FAIL(COMMAND_FAILED, "out of memory");
	return p->buffer;
}

static void write_seal(const struct export_file *p, const char *seal)
{
	need(p, statedir_write(p->fd, (const uint8_t *)seal, SEAL_SIZE, 0));
	need(p, fsync(p->fd) != 0 ? errno : 0);
}

/* ---- writing ---- */

static void remove_unsealed(void)
{
	if (unsealed != nullptr)
		(void)unlink(unsealed);
}

void export_file_create(struct export_file *p, const char *path)
{
	*p = (struct export_file){ .path = path, .offset = SEAL_SIZE };
	p->fd = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	need(p, p->fd < 0 ? errno : 0);
	unsealed = path;
	(void)atexit(remove_unsealed);
	write_seal(p, SEAL_UNFINISHED);
}

void export_file_add(struct export_file *p, enum export_file_kind kind, const char *name,
		     const uint8_t *data, size_t size)
{
	size_t length = strlen(name);
	size_t end = ITEM_HEAD + length + size;
	uint8_t *item = make_buffer(p, end + ITEM_SUM);

	item[0] = (uint8_t)kind;
	item[1] = (uint8_t)length;
	bytes_store_u32(item + 2, (uint32_t)size);
	bytes_store_u32(item + 6, p->count++);
	memcpy(item + ITEM_HEAD, name, length);
	memcpy(item + ITEM_HEAD + length, data, size);
	bytes_store_u32(item + end, crc32c_sum(item, end));
	need(p, statedir_write(p->fd, item, end + ITEM_SUM, p->offset));
	p->offset += end + ITEM_SUM;
}

void export_file_finish(struct export_file *p)
{
	uint8_t now[8];

	bytes_store_u64(now, (uint64_t)time(nullptr));
	export_file_add(p, PARCEL_END, "", now, sizeof(now));
	need(p, fsync(p->fd) == 0 && smallfile_flush_name(AT_FDCWD, p->path) ? 0 : errno);
}

void export_file_seal(struct export_file *p)
{
	unsealed = nullptr;
	write_seal(p, SEAL);
}

/* ---- reading ---- */

[[noreturn]] static void refuse(const struct export_file *p, const char *why)
{
	COMMAND_FAIL(COMMAND_FAILED, "%s: %s", p->path, why);
}

/* returns: whether the file is long enough. */
static bool read_at(const struct export_file *p, void *data, size_t size, uint64_t offset)
{
	ssize_t n = pread(p->fd, data, size, (off_t)offset);

	need(p, n < 0 ? errno : 0);
	return (size_t)n == size;
}

void export_file_open(struct export_file *p, const char *path)
{
	char seal[SEAL_SIZE + 1] = "";

	*p = (struct export_file){ .path = path, .offset = SEAL_SIZE };
	p->fd = open(path, O_RDWR | O_CLOEXEC | O_NONBLOCK);
	if (p->fd < 0 && (errno == EROFS || errno == EACCES))
		refuse(p, "the file must be writable, because import uses it up");
	need(p, p->fd < 0 || flock(p->fd, LOCK_EX) != 0 ? errno : 0);
	if (!read_at(p, seal, SEAL_SIZE, 0) || memcmp(seal, SEAL, SEAL_SIZE - 1) != 0)
		refuse(p, "not a file of qarb-witness export");
	if (strcmp(seal, SEAL_UNFINISHED) == 0)
		refuse(p, "unfinished: export the witness again");
	if (strcmp(seal, SEAL_USED) == 0)
		COMMAND_FAIL(COMMAND_UNSAFE,
			     "%s: already imported: export the witness again from where it is now",
			     path);
	if (strcmp(seal, SEAL) != 0)
		refuse(p, "a later release has written it");
}

static bool is_valid(const struct export_file_item *item)
{
	const char *name = item->name;

	switch (item->kind) {
	case PARCEL_END:
		return item->size == 8;
	case PARCEL_DISK:
		return exportname_cluster_allowed(name) &&
		       item->size == HEADWIRE_DISK_SIZE + 8 * NODES_MAX;
	case PARCEL_JOURNAL:
		return strcmp(name, journal_file_name[0]) == 0 ||
		       strcmp(name, journal_file_name[1]) == 0;
	case PARCEL_KEY:
		return name[0] != 0 && strchr(name, '/') == nullptr && strcmp(name, ".") != 0 &&
		       strcmp(name, "..") != 0;
	}
	return false;
}

bool export_file_next(struct export_file *p, struct export_file_item *item)
{
	static const char damaged[] = "the file is damaged or incomplete: copy it again";
	uint8_t head[ITEM_HEAD];
	uint8_t *bytes;
	size_t end;

	if (!read_at(p, head, sizeof(head), p->offset) ||
	    bytes_load_u32(head + 2) > JOURNAL_FILE_MAX || bytes_load_u32(head + 6) != p->count)
		refuse(p, damaged);
	*item = (struct export_file_item){ .kind = head[0], .size = bytes_load_u32(head + 2) };
	end = ITEM_HEAD + (size_t)head[1] + item->size;
	bytes = make_buffer(p, end + ITEM_SUM);
	if (!read_at(p, bytes, end + ITEM_SUM, p->offset) ||
	    crc32c_sum(bytes, end) != bytes_load_u32(bytes + end))
		refuse(p, damaged);
	memcpy(item->name, bytes + ITEM_HEAD, head[1]);
	item->data = bytes + ITEM_HEAD + head[1];
	if (!is_valid(item))
		refuse(p, damaged);
	p->offset += end + ITEM_SUM;
	p->count++;
	if (item->kind != PARCEL_END)
		return true;
	p->offset = SEAL_SIZE;
	p->count = 0;
	return false;
}

void export_file_use_up(struct export_file *p)
{
	write_seal(p, SEAL_USED);
}
