/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The weights without a lease, for a restarted daemon. Each line has a name, a blank and a number.
 * An agent renews its lease itself, and its service may have stopped while no daemon ran.
 */
#include "qarbd/service/service.h"
#include "rules/weight.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

enum { WEIGHT_FILE_SIZE = WEIGHTS_MAX * (NAME_SIZE + sizeof(" 4294967295")) };

static const char *weight_file_path;

static bool weight_file_parse(char *line, struct weight_table *t)
{
	char *blank = strchr(line, ' ');
	uint64_t weight;

	if (blank == nullptr || !number_read(blank + 1, UINT32_MAX, &weight))
		return false;
	*blank = 0;
	return weight_table_set(t, line, (uint32_t)weight, 0, 0) == RC_OK;
}

void weight_file_load(struct shm *m, const char *path)
{
	char text[WEIGHT_FILE_SIZE] = "";
	struct weight_table t = {};
	bool good = true;

	weight_file_path = path;
	if (smallfile_read(AT_FDCWD, path, O_NOFOLLOW, text, sizeof(text) - 1) <= 0)
		return;
	for (char *rest = text; rest != nullptr && rest[0] != 0;) {
		if (!weight_file_parse(strsep(&rest, "\n"), &t))
			good = false;
	}
	if (!good)
		(void)fprintf(stderr, "qarbd: %s is corrupt; check 'qarbctl weight list'\n", path);
	LATEST_PUT(&m->leases, &t);
}

static void weight_file_format(const struct weight_table *t, char text[WEIGHT_FILE_SIZE])
{
	size_t used = 0;

	text[0] = 0;
	for (const struct weight_entry *e = t->lease; e < t->lease + t->count; e++) {
		if (e->until_ms == UINT64_MAX)
			used += (size_t)snprintf(text + used, WEIGHT_FILE_SIZE - used, "%s %u\n",
						 e->name, e->weight);
	}
}

void weight_file_follow(const struct weight_table *before, const struct weight_table *now)
{
	char old_text[WEIGHT_FILE_SIZE], text[WEIGHT_FILE_SIZE];

	weight_file_format(before, old_text);
	weight_file_format(now, text);
	if (weight_file_path == nullptr || strcmp(old_text, text) == 0)
		return;
	if (smallfile_replace(AT_FDCWD, weight_file_path, text, 0600))
		return;
	log_warning("%s cannot be written: %s; set the weights again after a restart of qarbd",
		    weight_file_path, strerror(errno));
	(void)unlink(weight_file_path);
}
