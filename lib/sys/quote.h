/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Writes a word so that a shell takes it literally. The caller decides whether it needs that. */
#ifndef QARB_SYS_QUOTE_H
#define QARB_SYS_QUOTE_H

#include <stddef.h>

/* A message puts a whole command between single quotes, so its words take another form. */
enum quote_form { QUOTE_SINGLE, QUOTE_DOUBLE, QUOTE_BACKSLASHES };

/* The size of a buffer that any word of this length fits into. */
#define QUOTE_SIZE(length) (4 * (length) + 3)

/* Append the word to the text in `line`. What does not fit is cut off. */
void quote_append(char *line, size_t size, const char *word, enum quote_form form);

#endif
