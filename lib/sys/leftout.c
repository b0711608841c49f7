/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/leftout.h"

#include <fcntl.h>
#include <unistd.h>

bool leftout_mark(void)
{
	int dir = open(STATE_DIR, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	bool stored;

	if (dir < 0)
		return false;
	stored = smallfile_replace(AT_FDCWD, LEFTOUT_PATH, "", 0640) && fsync(dir) == 0;
	(void)close(dir);
	return stored;
}

bool leftout_is_marked(void)
{
	return access(LEFTOUT_PATH, F_OK) == 0;
}
