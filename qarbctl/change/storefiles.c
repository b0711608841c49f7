/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbctl/change/storefiles.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "arbiter/bucket/blkbucket.h"
#include "arbiter/bucket/storekey.h"
#include "qarbctl/change/local.h"
#include "wire/bucketaddr.h"

/* The directory of the borrowed files, or NULL. */
static char *borrowed;

const char *storefiles_load(const char *device, const char *ending)
{
	char path[STOREKEY_PATH_SIZE];
	struct bucket_address a;

	if (!bucketaddr_is(device) || bucketaddr_parse(device, &a) != NULL ||
	    !storekey_find(STOREKEY_DIR, a.bucket, ending, path))
		return NULL;
	return node_load(path);
}

const char *storefiles_path(const char *dir, const char *device, const char *ending)
{
	struct bucket_address a;
	const char *why = bucketaddr_parse(device, &a);

	if (why != NULL)
		COMMAND_FAIL(COMMAND_FAILED, "%s: %s", device, why);
	return status_text("%s/%s.%s", dir, a.bucket, ending);
}

static void storefiles_put(const char *device, const char *ending, const char *text)
{
	if (text != NULL && !change_write(storefiles_path(borrowed, device, ending), text, 0600))
		command_exit(COMMAND_FAILED);
}

void storefiles_borrow(const struct job *job, uint32_t arbiter)
{
	const char *device = job->after.config.arbiter[arbiter].device;

	borrowed = mkdtemp(status_text("/run/qarbctl.XXXXXX"));
	if (borrowed == NULL || atexit(storefiles_return) != 0)
		COMMAND_FAIL(COMMAND_FAILED, "no directory in /run: %s", strerror(errno));
	storefiles_put(device, STOREKEY_CREDENTIALS, job->key[arbiter]);
	storefiles_put(device, STOREKEY_CA,
		       job->ca[arbiter] != NULL ? job->ca[arbiter]
						: storefiles_load(device, STOREKEY_CA));
	blkbucket_dir = borrowed;
}

void storefiles_return(void)
{
	if (borrowed == NULL)
		return;
	blkbucket_dir = STOREKEY_DIR;
	(void)CHANGE_RUN("rm", "-rf", borrowed);
	borrowed = NULL;
}
