/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/configured.h"

#include <string.h>

#include "model/limits.h"

static const char configured_file[] = "configured";

bool configured_before(const char *folder, const char *cluster_name)
{
	char name[NAME_SIZE + 1];

	return statefile_read(folder, configured_file, name, sizeof(name)) == RC_OK &&
	       strcmp(name, cluster_name) == 0;
}

enum rc configured_mark(const char *folder, const char *cluster_name)
{
	return statefile_write(folder, configured_file, cluster_name);
}
