/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "sys/stdfds.h"

#include <fcntl.h>
#include <unistd.h>

bool stdfds_fill(int flags)
{
	int fd;

	do
		fd = open("/dev/null", flags);
	while (fd >= 0 && fd <= STDERR_FILENO);
	return fd >= 0 && close(fd) == 0;
}
