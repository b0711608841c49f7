/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config/samedisk.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "config/config_check.h"
#include "disk/blkdev.h"
#include "wire/witnessaddr.h"

static bool samedisk(const char *a, const char *b)
{
	struct stat x;
	struct stat y;

	if (a[0] == 0 || b[0] == 0 || stat(a, &x) != 0 || stat(b, &y) != 0)
		return false;
	if (S_ISBLK(x.st_mode) && S_ISBLK(y.st_mode))
		return x.st_rdev == y.st_rdev;
	return x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

/* returns: why this path cannot be a quorum disk; NULL: no reason is known. */
static const char *samedisk_unusable(const char *device)
{
	struct stat st;

	if (device[0] == 0 || witnessaddr_is(device))
		return NULL;
	if (stat(device, &st) == 0)
		return S_ISBLK(st.st_mode) || S_ISREG(st.st_mode)
			       ? NULL
			       : "it is not a block device on this node";
	if (errno != ENOENT && errno != ENOTDIR)
		return NULL;
	/* The path may be copied from a manual, or have a comment behind it. */
	if (strpbrk(device, " \t#") == NULL)
		return "there is no such device on this node";
	return "there is no such device on this node: corosync.conf has no comments behind a value";
}

void samedisk_warn(const struct config *c, struct config_problems *warnings)
{
	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		const char *device = c->arbiter[i].device;
		const char *why = samedisk_unusable(device);
		uint32_t j = 0;

		if (why != NULL)
			config_problem(warnings, QARB "arbiter.%s.device = %s: %s",
				       c->arbiter[i].name, device, why);

		while (j < i && !samedisk(c->arbiter[i].device, c->arbiter[j].device))
			j++;
		if (j == i)
			continue;
		config_problem(warnings,
			       QARB "arbiter.%s.device = %s: the same disk as that of arbiter %s, "
				    "%s: the second one is not used",
			       c->arbiter[i].name, c->arbiter[i].device, c->arbiter[j].name,
			       c->arbiter[j].device);
	}
}

void samedisk_warn_of_labels(const struct config *c, struct config_problems *warnings)
{
	static const struct blkdev_known unknown;
	char path[BLKDEV_PATH_SIZE];
	char other[BLKDEV_PATH_SIZE];

	for (uint32_t i = 0; i < c->policy.arbiter_count; i++) {
		const struct arbiter_config *a = &c->arbiter[i];

		if (a->device[0] == 0 && blkdev_find_label("", a->label, &unknown, path, other,
							   sizeof(path)) == RC_NOTFOUND)
			config_problem(warnings,
				       QARB "arbiter.%s: no disk of this node has the label %s: "
					    "'qarbctl disk init --label %s DEVICE' gives it to one",
				       a->name, a->label, a->label);
	}
}
