/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Tries a write before a change depends on it. */
#ifndef QARBCTL_NODE_WRITABLE_H
#define QARBCTL_NODE_WRITABLE_H

/* in: path, absolute, of a file to replace or of a directory to fill. It need not exist yet.
 * returns: as text_make(), a sentence on why that would fail; or nullptr. */
const char *writable_why_not(const char *path);

#endif
