/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/nowayout.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/config_parser.h"
#include "sys/smallfile.h"

bool nowayout_is(const char *class, const char *device)
{
	char real[PATH_MAX];
	char path[2 * PATH_MAX];
	const char *name;
	char line[8];

	if (realpath(device, real) == NULL)
		(void)snprintf(real, sizeof(real), "%s", device);
	name = strrchr(real, '/');
	name = name != NULL ? name + 1 : real;
	/* /dev/watchdog is the legacy name of the first watchdog. */
	if (strcmp(name, "watchdog") == 0)
		name = "watchdog0";
	(void)snprintf(path, sizeof(path), "%s/%s/nowayout",
		       class != NULL ? class : "/sys/class/watchdog", name);
	return smallfile_read_line(path, line, sizeof(line)) && line[0] == '1';
}

void nowayout_warn(const char *class, const struct config *c, struct config_problems *warnings)
{
	if (c->watchdog[0] == 0 || !nowayout_is(class, c->watchdog))
		return;
	config_problem(
		warnings,
		QARB
		"watchdog = %s: cannot be disarmed (nowayout), so it resets this node even after a "
		"clean stop of qarbd, unless qarbd is started again within the timeout",
		c->watchdog);
}
