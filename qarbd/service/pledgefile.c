/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The pledge that release 0.5.0 may have left (lib/core/bond.c). Its line begins with the heir. */
#include "qarbd/service/service.h"

#include <errno.h>
#include <string.h>
#include <unistd.h>

#include "base/number.h"
#include "qarbd/shared/log.h"
#include "sys/smallfile.h"

enum { PLEDGE_LINE_SIZE = 40 };

uint32_t pledgefile_read(const char *path)
{
	char line[PLEDGE_LINE_SIZE];
	uint64_t heir_id = 0;

	if (access(path, F_OK) != 0 && (errno == ENOENT || errno == ENOTDIR))
		return 0;
	if (!smallfile_read_line(path, line, sizeof(line)) || strchr(line, ' ') == NULL)
		return PLEDGE_UNREADABLE;
	line[strcspn(line, " ")] = 0;
	if (!number_read(line, UINT32_MAX, &heir_id) || heir_id == 0)
		return PLEDGE_UNREADABLE;
	return (uint32_t)heir_id;
}

void pledgefile_delete(const char *path)
{
	if (unlink(path) != 0 && errno != ENOENT)
		log_warning("%s cannot be deleted: %s; at its next start, qarbd waits for the "
			    "other node",
			    path, strerror(errno));
}
