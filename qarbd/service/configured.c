/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qarbd/service/configured.h"

#include <string.h>

#include "model/limits.h"

static const char configured_file[] = "configured";

bool configured_before(const char *directory, const char *cluster_name)
{
	char name[NAME_SIZE + 1];

	return statefile_read(directory, configured_file, name, sizeof(name)) == RC_OK &&
	       strcmp(name, cluster_name) == 0;
}

enum rc configured_mark(const char *directory, const char *cluster_name)
{
	return statefile_write(directory, configured_file, cluster_name);
}
