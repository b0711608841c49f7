/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "model/unable.h"

const char *const unable_words[UNABLE_COUNT] = {
	[UNABLE_NO] = "no",
	[UNABLE_STANDBY] = "standby",
	[UNABLE_MAINTENANCE] = "maintenance",
	[UNABLE_SHUTDOWN] = "shutdown",
	[UNABLE_STOPPED] = "stopped",
	[UNABLE_UNHEALTHY] = "unhealthy",
};
