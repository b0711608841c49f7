/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Whether a filesystem is fit for the state directory. */
#ifndef WITNESS_STORAGE_FILESYSTEM_H
#define WITNESS_STORAGE_FILESYSTEM_H

struct filesystem_flaw {
	bool refused; /* otherwise it is worth a warning */
	char text[256];
};

/* in: dir, the open state directory. out: flaw. returns: whether its filesystem has one. */
bool filesystem_find_flaw(int dir, struct filesystem_flaw *flaw);

#endif
