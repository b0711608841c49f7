/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Texts that the caller need not free. */
#ifndef QARB_CLI_TEXT_H
#define QARB_CLI_TEXT_H

#include <stddef.h>
#include <stdint.h>

#include "sys/quote.h"

enum { TEXT_SENTENCE_SIZE = 1024 }; /* for a sentence in a struct */

/* Format a text. It lasts until the command ends. */
[[gnu::format(printf, 1, 2)]]
char *text_make(const char *format, ...);
/* A loop without an end takes a mark, and after each round frees the texts that were made since. */
size_t text_mark(void);
void text_release(size_t mark);
/* returns: the word for a shell, as text_make(). */
const char *text_quote(const char *word, enum quote_form form);
/* The same for a command in a message. A harmless word gets no quotes. */
const char *text_argument(const char *word);
/* returns: a time for people, such as "3 min", as text_make(). */
const char *text_time(uint64_t ms);
/* returns: a time with tenths, such as "6.6 s", as text_make(). It is rounded down. */
const char *text_seconds(uint64_t ms);

#endif
