/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/tasks/key_files.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "qarbctl/node/local.h"

/* The directory of the borrowed files, or nullptr. */
static char *borrowed;

const char *key_files_load(const struct arbiter_config *a, enum access_file file)
{
	const struct access_ops *ops = access_ops_of(a->device);

	return ops->key_dir != nullptr ? ops->key_text(a, file, node_load) : nullptr;
}

const char *key_files_path(const char *dir, const char *device, enum access_file file)
{
	const struct access_ops *ops = access_ops_of(device);
	char path[ACCESS_PATH_SIZE];

	if (dir == nullptr)
		dir = ops->key_dir;
	if (ops->key_dir == nullptr || !ops->key_path(device, file, dir, path))
		return "";
	return text_make("%s", path);
}

static void key_files_put(const char *device, enum access_file file, const char *text)
{
	if (text != nullptr && !local_write(key_files_path(borrowed, device, file), text, 0600))
		command_exit(COMMAND_FAILED);
}

void key_files_borrow(const struct job *job, uint32_t arbiter)
{
	const struct arbiter_config *a = &job->after.config.arbiter[arbiter];

	borrowed = mkdtemp(text_make("/run/qarbctl.XXXXXX"));
	if (borrowed == nullptr || atexit(key_files_return) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "no directory in /run: %s", strerror(errno));
	key_files_put(a->device, ACCESS_KEY, job->key[arbiter]);
	key_files_put(a->device, ACCESS_CA,
		      job->ca[arbiter] != nullptr ? job->ca[arbiter]
						  : key_files_load(a, ACCESS_CA));
	access_use_keys(borrowed);
}

void key_files_return(void)
{
	if (borrowed == nullptr)
		return;
	access_use_keys(nullptr);
	(void)local_remove_directory(borrowed);
	borrowed = nullptr;
}
