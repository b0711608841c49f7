/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "arbiter/renewal_record.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "sys/smallfile.h"
#include "wire/line_codec.h"

enum { RECORD_LINE_SIZE = 192 };

/* All that precedes the name of the cluster. */
static void record_walk(struct line_codec *l, struct disk_id *disk)
{
	line_codec_text(l, "format=1");
	line_codec_u64(l, "generation", &disk->generation);
	line_codec_key(l, "uuid");
	line_codec_bytes(l, disk->uuid, UUID_SIZE);
	line_codec_key(l, "cluster");
}

static bool record_parse(const char *line, struct renewal_record *r)
{
	struct line_codec l = line_codec_reader(line, strlen(line));

	record_walk(&l, &r->disk);
	if (l.failed || strlen(line + l.at) >= NAME_SIZE)
		return false;
	memcpy(r->cluster_name, line + l.at, strlen(line + l.at));
	return true;
}

/* The writer may have been killed before its flush. If the flush fails here, the filesystem is
 * usually read-only, and the disk must still be usable. */
void renewal_record_read(const char *dir, struct renewal_record *r)
{
	char line[RECORD_LINE_SIZE];

	memset(r, 0, sizeof(*r));
	errno = 0;
	if (statefile_read(dir, RENEWAL_RECORD_FILE, line, sizeof(line)) != RC_OK)
		r->unreadable = errno != ENOENT && errno != ENOTDIR;
	else if (!record_parse(line, r))
		*r = (struct renewal_record){ .unreadable = true };
	else
		(void)statefile_flush(dir);
}

enum rc renewal_record_write(const char *dir, const struct renewal_record *r)
{
	char line[RECORD_LINE_SIZE];
	struct line_codec l = line_codec_writer(line, sizeof(line) - 1);
	struct disk_id disk = r->disk;

	record_walk(&l, &disk);
	line_codec_text(&l, r->cluster_name);
	line[l.at] = 0;
	return statefile_write(dir, RENEWAL_RECORD_FILE, line);
}

struct disk_id renewal_record_disk(const struct renewal_record *r, const char *cluster_name)
{
	return strcmp(r->cluster_name, cluster_name) == 0 ? r->disk : (struct disk_id){};
}
