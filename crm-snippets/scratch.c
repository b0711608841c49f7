/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/crm.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

static const char scratch_prefix[] = "/proc/self/fd/";

/* A trial keeps up to three files for each node. */
static void allow_more_files(void)
{
	struct rlimit files;

	if (getrlimit(RLIMIT_NOFILE, &files) != 0)
		return;
	files.rlim_cur = files.rlim_max;
	(void)setrlimit(RLIMIT_NOFILE, &files);
}

const char *scratch_name(void)
{
	int fd;

	allow_more_files();
	fd = memfd_create("qarb-crm", 0);
	if (fd < 0)
		crm_end(COMMAND_FAILED, "cannot create a file in memory: %s", strerror(errno));
	return text_make("%s%d", scratch_prefix, fd);
}

const char *scratch_save(const xmlNode *root)
{
	const char *path = scratch_name();

	if (xmlSaveFile(path, root->doc) < 0)
		crm_end(COMMAND_FAILED, "%s: cannot be written", path);
	return path;
}

xmlNode *scratch_read(const char *path)
{
	xmlNode *root = cibxml_read(path);

	if (root == nullptr)
		crm_end(COMMAND_FAILED, "%s: cannot be read", path);
	return root;
}

void scratch_free(const char *path)
{
	(void)close((int)strtol(path + strlen(scratch_prefix), nullptr, 10));
}
