/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "crm-snippets/scratch.h"

#include <errno.h>
#include <ftw.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crm-snippets/crm.h"
#include "crm-snippets/text.h"

enum { SCRATCH_FILES = 8, SCRATCH_SIZE = 224 };

static char scratch_path[SCRATCH_SIZE]; /* "" until it is created */

const char *scratch_directory(void)
{
	const char *parent = secure_getenv("TMPDIR");
	char path[sizeof(scratch_path)];

	if (scratch_path[0] != 0)
		return scratch_path;
	if (parent == NULL || parent[0] != '/')
		parent = "/tmp";
	if (snprintf(path, sizeof(path), "%s/qarb-crm.XXXXXX", parent) >= (int)sizeof(path))
		crm_end(COMMAND_FAILED, "TMPDIR is too long");
	if (mkdtemp(path) == NULL)
		crm_end(COMMAND_FAILED, "%s: %s", path, strerror(errno));
	return memcpy(scratch_path, path, sizeof(path));
}

const char *scratch_name(void)
{
	static unsigned int count;

	return text_make("%s/%u.xml", scratch_directory(), count++);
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
	xmlDoc *doc = xmlReadFile(path, NULL, CRM_XML);

	if (doc == NULL)
		crm_end(COMMAND_FAILED, "%s: cannot be read", path);
	return xmlDocGetRootElement(doc);
}

static int remove_one(const char *path, const struct stat *unused, int type, struct FTW *place)
{
	(void)unused;
	(void)type;
	(void)place;
	return remove(path);
}

void scratch_remove(void)
{
	if (scratch_path[0] != 0 &&
	    nftw(scratch_path, remove_one, SCRATCH_FILES, FTW_DEPTH | FTW_PHYS | FTW_MOUNT) != 0)
		crm_message("%s cannot be removed (%s): it contains copies of the CIB",
			    scratch_path, strerror(errno));
	scratch_path[0] = 0;
}
