/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Builds messages and shell commands. The strings are interned and never freed, because qarb-crm
 * runs only briefly. */
#ifndef QARB_CRM_TEXT_H
#define QARB_CRM_TEXT_H

#include <stdarg.h>
#include <stdbool.h>

/* Intern a string from the heap, and free it. */
const char *text_keep(char *text);
/* Format a string like asprintf(). */
const char *text_make(const char *format, ...) __attribute__((format(printf, 1, 2)));
/* Format a string, and replace each byte of a control character with "?". */
const char *text_line(const char *format, va_list ap) __attribute__((format(printf, 1, 0)));

/* The text up to the first of these characters. */
const char *text_before(const char *text, const char *ends);
/* Append an item to a list, with the separator in between unless the list is empty. */
const char *text_join(const char *list, const char *separator, const char *item);

/* In text_starts_with() and text_is_one_of(), text may be NULL. */
bool text_starts_with(const char *text, const char *prefix);
#define text_is_one_of(text, ...) text_is_in(text, (const char *const[]){ __VA_ARGS__, NULL })
bool text_is_in(const char *text, const char *const words[]);

/* Quote a string for the shell, unless all of its characters are safe. */
const char *text_word(const char *text);
/* Can this name be used in a command? It must not begin with "-" like an option, and must not
 * contain control characters, which could end the line. */
bool text_is_usable(const char *name);
/* Is this name safe for crmsh? crmsh splits its arguments again, and might change the wrong
 * object. */
bool text_suits_crmsh(const char *name);

#endif
