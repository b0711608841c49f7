/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Splits a command line into words, with the quoting rules of sh. Nothing is expanded: no
 * variables, patterns or substitutions.
 */
#ifndef QARB_SYS_ARGWORDS_H
#define QARB_SYS_ARGWORDS_H

#include <stddef.h>

enum { ARGWORDS_MAX = 64 };

/* in: buffer, which must be larger than the text.
 * out: word, pointers into buffer, ended by NULL.
 * returns: NULL, or why the text is not a command line. */
const char *argwords_split(const char *text, char *buffer, size_t size,
			   char *word[ARGWORDS_MAX + 1]);

#endif
