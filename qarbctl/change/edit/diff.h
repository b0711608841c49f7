/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Compares texts line by line. A line end is a part of its line. */
#ifndef QARBCTL_CHANGE_EDIT_DIFF_H
#define QARBCTL_CHANGE_EDIT_DIFF_H

#include <stdio.h>

/* Print the hunks of a unified diff, or nothing if the texts are the same. */
void diff_print(FILE *out, const char *old, const char *new);
/* returns: as text_make(), the first line in which a text is not as expected; "" if none. */
const char *diff_describe(const char *text, const char *expected);
/* Combine two edits of one text. A line goes if either edit removes it, and the added lines of both
 * are kept. So the caller must check that the result makes sense.
 * returns: the text, for the caller to free. */
char *diff_merge(const char *base, const char *one, const char *other);

#endif
