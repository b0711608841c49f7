/* SPDX-License-Identifier: GPL-2.0-or-later */
/* crm-snippets: texts for people and shells, and the names and ids that users chose in them.  Each
 * text lives until the program ends: one run has little to say, and equal texts are one. */
#ifndef QARB_CRM_TEXT_H
#define QARB_CRM_TEXT_H

#include <stdarg.h>
#include <stdbool.h>

/* As asprintf(). */
const char *text_make(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* The same, kept on its line: each byte of a control character becomes "?". */
const char *text_line(const char *format, va_list ap) __attribute__((format(printf, 1, 0)));

/* Append an item to a list, with the separator in between unless the list is empty. */
const char *text_join(const char *list, const char *separator, const char *item);

/* For both of these, text may be NULL. */
bool text_starts_with(const char *text, const char *prefix);
#define text_is_one_of(text, ...) text_is_in(text, (const char *const[]){ __VA_ARGS__, NULL })
bool text_is_in(const char *text, const char *const words[]);

/* A text as one word of a shell command: unchanged if all of its characters are harmless, else in
 * single quotes. */
const char *text_word(const char *text);
/* Can a command contain this name?  Not if the name begins with "-", because tools take it for an
 * option then, and not if it has control characters, because a line may end at one of them. */
bool text_is_usable(const char *name);
/* Does crm take this name?  It splits its arguments again, and may then change another object. */
bool text_suits_crmsh(const char *name);

#endif
